// The node for a real Redis server. Its keys are a hash that core/real_code/servers/redis_server.mjs
// has given to them, and the node's timers decide when they expire.
import { Part } from 'netsplit/parts/part.js';
import { value_of } from '../comparison/redis_values.js';
import { ask, with_record, withhold_proof } from './recorded.js';

const day_ms = 86_400_000;

/** @type {(state: string) => import('../comparison/redis_values.js').RedisKey[]} */
export const keys_of = (state) => ask('redis', { state });

export class RealRedis extends Part {
  static shape = 'storage';
  static options = { initial: '' };
  static reductions = { reads: [] };
  static timers = { expiry: {} };

  /** @type {string} */
  state = this.options.initial;
  /** @type {string[]} Of the inputs of the writes. */
  _records = [];
  _clock = 0; // near a deadline, the latest time of any client
  _has_expired_key = false;
  _is_used_after_expiry = false;

  /** @type {OnRequest} */
  Execute(ctx, from, fields) {
    const { _payload: request, _clock = 0 } = { ...fields };
    this._clock = Math.max(this._clock, _clock);
    this._is_used_after_expiry ||= this._has_expired_key;
    const step = ask('redis', { state: this.state, request });
    const { state, result, summary = null, changes = [], no_proof } = step;
    if (no_proof) withhold_proof(no_proof);
    this.state = state;
    this.noteStep(step);
    for (const { before, after, has_new_ttl } of changes) {
      // A key that lives longer than a day outlasts any run.
      const timer = { key: after.id };
      if (has_new_ttl && after.ttl_ms <= day_ms) ctx.after(`${after.ttl_ms}ms`, 'expiry', timer);
      else if (before.ttl_ms && (has_new_ttl || !after.ttl_ms)) ctx.cancel('expiry', timer);
    }
    return { _payload: result, value: summary, ...(_clock > 0 && { _clock: this._clock }) };
  }

  /** @param {Record<string, any>} step */
  noteStep({ record }) {
    this._records = with_record(this._records, record);
  }

  /** @type {On<{ key: string }>} */
  expiry(ctx, { key }) {
    this.state = ask('redis', { state: this.state, expire: key }).state;
    this._has_expired_key = true;
  }

  /** @type {typeof Part.publicState} */
  static publicState(redis) {
    const keys = keys_of(redis.state).filter(({ has_expired }) => !has_expired);
    return { entries: new Map(keys.map((key) => [key.id, value_of(key)])) };
  }

  /** @type {(redis: Seen<RealRedis>) => ProtocolView[]} */
  static views(redis) {
    const { entries } = this.publicState(redis);
    return [
      this.table(
        redis,
        [...entries].map(([key, value]) => ({ key, value })),
      ),
    ];
  }
}
