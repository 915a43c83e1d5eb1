// The node for a real Redis server. Its keys are a hash that core/real_code/servers/redis_server.mjs
// has given to them, and the node's timers decide when they expire.
import { Part } from 'netsplit/parts/part.js';
import { with_replaced_words } from '../comparison/app_outcome.js';
import { ask, withhold_proof } from './recorded.js';

/**
 * @typedef {object} RedisKey
 * @property {string} id
 * @property {string} [type]  a key that does not exist has none
 * @property {string[][]} items  the arguments that add each member
 * @property {number} [ttl_ms]
 * @property {boolean} [is_claim]  it was set only because it was absent, as a lock is
 * @property {boolean} [has_expired]
 */

const day_ms = 86_400_000;

/** @type {(state: string) => RedisKey[]} */
const keys_of = (state) => ask('redis', { state });

/** @type {(key: RedisKey) => any} The ids of a stream's entries are times, so they are left out. */
const value_of = ({ type, items }) => {
  if (type === 'string') return items[0][0];
  if (type === 'hash') return new Map(items.map(([field, value]) => [field, value]));
  if (type === 'zset') return new Map(items.map(([score, member]) => [member, score]));
  return type === 'stream' ? items.map((entry) => entry.slice(1)) : items.flat();
};

// Each member is a record of its own, because generated ids sort differently in each run.
/** @type {(key: RedisKey) => unknown[]} */
const compared_values = (key) => {
  const value = value_of(key);
  if (value instanceof Map) return [...value].map(([name, one]) => ({ [name]: one }));
  return key.type === 'set' ? value : [value];
};

/** @type {(before: RedisKey, after: RedisKey) => string[][]} Each old value with its successor. */
const overwritten = (before, after) => {
  if (before.type !== after.type || !['string', 'hash'].includes(before.type ?? '')) return [];
  const [old, value] = [before, after].map(value_of);
  if (before.type === 'string') return [[old, value]];
  return [...old]
    .filter(([field]) => value.has(field))
    .map(([field, one]) => [one, value.get(field)]);
};

export class RealRedis extends Part {
  static shape = 'storage';
  static options = { initial: '' };
  static reductions = { reads: [] };
  static timers = { expiry: {} };

  /** @type {(link: Link) => any} Only a reference run of ./users.js has a handle. */
  static connect(link) {
    return { expireAll: () => link.call('ExpireAll', {}, { timeout: '1s' }) };
  }

  /** @type {string} */
  state = this.options.initial;
  /** @type {string[]} */
  _former = [];
  _has_expired_key = false;
  _is_used_after_expiry = false;

  /** @type {OnRequest} */
  Execute(ctx, from, { _payload: request }) {
    this._is_used_after_expiry ||= this._has_expired_key;
    const {
      state,
      result,
      summary = null,
      changes = [],
      no_proof,
    } = { ...ask('redis', { state: this.state, request }) };
    if (no_proof) withhold_proof(no_proof);
    this.state = state;
    for (const { before, after, has_new_ttl } of changes) {
      for (const [old, value] of overwritten(before, after))
        this._former = with_replaced_words(this._former, old, value);
      // A key that lives longer than a day outlasts any run.
      const timer = { key: after.id };
      if (has_new_ttl && after.ttl_ms <= day_ms) ctx.after(`${after.ttl_ms}ms`, 'expiry', timer);
      else if (before.ttl_ms && (has_new_ttl || !after.ttl_ms)) ctx.cancel('expiry', timer);
    }
    return { _payload: result, value: summary };
  }

  /** @type {OnRequest} */
  ExpireAll(ctx) {
    for (const { id: key } of keys_of(this.state).filter(({ ttl_ms }) => ttl_ms)) {
      ctx.cancel('expiry', { key });
      this.expiry(ctx, { key });
    }
    return null;
  }

  /** @type {On<{ key: string }>} */
  expiry(ctx, { key }) {
    this.state = ask('redis', { state: this.state, expire: key }).state;
    this._has_expired_key = true;
  }

  // A run ends only after all keys have expired, so their last values are compared. No code can
  // release its lock after a crash, so a lock that has expired instead is no difference.
  records() {
    return keys_of(this.state).flatMap((key) =>
      compared_values(key).map((value) => ({
        id: key.id,
        value,
        expires: Boolean(key.has_expired || key.ttl_ms),
        '#': { is_optional: Boolean(key.has_expired && key.is_claim) },
      })),
    );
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
