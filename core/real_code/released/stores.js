// The stores with what the comparison of 0.7.0 reads: their records, and the random words that they
// have overwritten.
import { value_of } from '../comparison/redis_values.js';
import { changed_rows } from '../comparison/table_rows.js';
import * as postgres from '../simulation/postgres.js';
import * as redis from '../simulation/real_redis.js';
import { with_replaced_words } from './app_outcome.js';

/** @type {(key: import('../comparison/redis_values.js').RedisKey) => unknown[]} Each member is a record of its own. */
const compared_values = (key) => {
  const value = value_of(key);
  if (value instanceof Map) return [...value].map(([name, one]) => ({ [name]: one }));
  return key.type === 'set' ? value : [value];
};

/** @typedef {import('../comparison/redis_values.js').RedisKey & { is_claim?: boolean }} RedisKey */

export class Postgres extends postgres.Postgres {
  static options = { initial: /** @type {any} */ ({ usual: '', other: '' }) };

  disk = {
    data: this.options.initial[netsplitHost.referenceRun === 'other' ? 'other' : 'usual'],
    _has_started: false,
    _clock: 0,
    _records: [],
    _former: /** @type {string[]} */ ([]),
  };

  /** @param {Record<string, any>} step */
  noteStep({ replaced }) {
    for (const [before, after] of replaced)
      this.disk._former = with_replaced_words(this.disk._former, before, after);
  }

  records() {
    return changed_rows(postgres.changed_tables(this));
  }
}

/** @type {(before: RedisKey, after: RedisKey) => string[][]} Each old value with its successor. */
const overwritten = (before, after) => {
  if (before.type !== after.type || !['string', 'hash'].includes(before.type ?? '')) return [];
  const [old, value] = [before, after].map(value_of);
  if (before.type === 'string') return [[old, value]];
  return [...old]
    .filter(([field]) => value.has(field))
    .map(([field, one]) => [one, value.get(field)]);
};

export class RealRedis extends redis.RealRedis {
  /** @type {(link: Link) => any} */
  static connect(link) {
    return { expireAll: () => link.call('ExpireAll', {}, { timeout: '1s' }) };
  }

  /** @type {string[]} */
  _former = [];

  /** @param {Record<string, any>} step */
  noteStep({ changes = [] }) {
    for (const { before, after } of changes) {
      for (const [old, value] of overwritten(before, after))
        this._former = with_replaced_words(this._former, old, value);
    }
  }

  /** @type {OnRequest} The trace hash depends on the order of the handlers. */
  Execute(ctx, from, fields) {
    return super.Execute(ctx, from, fields);
  }

  /** @type {OnRequest} */
  ExpireAll(ctx) {
    for (const { id: key } of redis.keys_of(this.state).filter(({ ttl_ms }) => ttl_ms)) {
      ctx.cancel('expiry', { key });
      this.expiry(ctx, { key });
    }
    return null;
  }

  records() {
    return redis.keys_of(this.state).flatMap((/** @type {RedisKey} */ key) =>
      compared_values(key).map((value) => ({
        id: key.id,
        value,
        expires: Boolean(key.has_expired || key.ttl_ms),
        '#': { is_optional: Boolean(key.has_expired && key.is_claim) },
      })),
    );
  }
}
