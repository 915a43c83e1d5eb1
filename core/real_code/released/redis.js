// Only a finding that Netsplit 0.6.0 has saved uses this node. It is the Cache part with some commands
// of Redis. A reply is a string, a number, null, a list or { error }.
import { Cache } from 'netsplit/parts/cache.js';
import { with_replaced_words } from './app_outcome.js';

/** @typedef {(redis: Redis, ctx: Context, given: string[]) => unknown} Command */

const day_ms = 86_400_000;

/** @type {(message: string) => never} */
const fail = (message) => {
  throw new Failure(`ERR ${message}`);
};

/** @param {string} text */
const integer = (text) =>
  /^(0|-?[1-9]\d{0,14})$/.test(text)
    ? Number(text)
    : fail('value is not an integer or out of range');

/** @type {(command: string, text: string, unit_ms: number) => number} */
const lifetime_ms = (command, text, unit_ms) =>
  integer(text) > 0 ? integer(text) * unit_ms : fail(`invalid expire time in '${command}' command`);

/** @type {(sign: number) => Command} */
const increment =
  (sign) =>
  (redis, ctx, [key, by = '1']) => {
    const sum = sign * integer(by) + integer(redis.value(key) ?? '0');
    redis.store(ctx, key, String(sum));
    return sum;
  };

/** @type {(unit_ms: number) => Command} */
const expire =
  (unit_ms) =>
  (redis, ctx, [key, time, ...words]) => {
    const options = words.map((word) => word.toUpperCase());
    const unknown = words.find((word) => !/^(NX|XX)$/i.test(word));
    if (unknown !== undefined) fail(`Unsupported option ${unknown}`);
    const ttl_ms = integer(time) * unit_ms;
    if (!redis.entries.has(key) || options.includes(redis.expires(key) ? 'NX' : 'XX')) return 0;
    if (ttl_ms > 0) redis.expireIn(ctx, key, ttl_ms);
    else remove(redis, ctx, [key]);
    return 1;
  };

/** @type {(unit_ms: number) => Command} */
const time_to_live =
  (unit_ms) =>
  (redis, ctx, [key]) =>
    !redis.entries.has(key)
      ? -2
      : !redis.expires(key)
        ? -1
        : Math.round((Number(redis._deadlines.get(key)) - Date.now()) / unit_ms);

/** @type {Command} */
const set = (redis, ctx, [key, value, ...words]) => {
  const options = words.map((word) => word.toUpperCase());
  const at = options.findIndex((word) => word === 'EX' || word === 'PX');
  const [unit, time] = at < 0 ? [] : options.splice(at, 2);
  const has = (/** @type {string} */ word) => options.includes(word);
  if (
    options.some((word) => !['NX', 'XX', 'GET', 'KEEPTTL'].includes(word)) ||
    (has('NX') && has('XX')) ||
    (unit && (has('KEEPTTL') || time === undefined))
  )
    fail('syntax error');
  const ttl_ms = unit ? lifetime_ms('set', time, unit === 'EX' ? 1000 : 1) : undefined;
  const old = redis.value(key);
  if (has(old === null ? 'XX' : 'NX')) return has('GET') ? old : null;
  redis._former = with_replaced_words(redis._former, old, value);
  redis.store(ctx, key, value);
  if (has('NX')) redis._claims.add(key);
  if (!has('KEEPTTL')) redis.expireIn(ctx, key, ttl_ms);
  return has('GET') ? old : 'OK';
};

/** @type {Command} */
const remove = (redis, ctx, keys) => {
  const present = [...new Set(keys)].filter((key) => redis.entries.has(key));
  for (const key of present) redis.remove(ctx, key);
  for (const key of keys) redis._expired.delete(key);
  return present.length;
};

/** @type {Record<string, Command>} */
const commands = {
  GET: (redis, ctx, [key]) => redis.value(key),
  MGET: (redis, ctx, keys) => keys.map((key) => redis.value(key)),
  EXISTS: (redis, ctx, keys) => keys.filter((key) => redis.entries.has(key)).length,
  SET: set,
  SETNX: (redis, ctx, given) => Number(set(redis, ctx, [...given, 'NX']) === 'OK'),
  SETEX: (redis, ctx, [key, time, value]) =>
    set(redis, ctx, [key, value, 'PX', String(lifetime_ms('setex', time, 1000))]),
  PSETEX: (redis, ctx, [key, time, value]) =>
    set(redis, ctx, [key, value, 'PX', String(lifetime_ms('psetex', time, 1))]),
  GETSET: (redis, ctx, given) => set(redis, ctx, [...given, 'GET']),
  GETDEL: (redis, ctx, [key]) => [redis.value(key), remove(redis, ctx, [key])][0],
  MSET(redis, ctx, given) {
    if (given.length % 2 === 1) fail("wrong number of arguments for 'mset' command");
    for (let i = 0; i < given.length; i += 2) set(redis, ctx, given.slice(i, i + 2));
    return 'OK';
  },
  DEL: remove,
  UNLINK: remove,
  INCR: increment(1),
  INCRBY: increment(1),
  DECR: increment(-1),
  DECRBY: increment(-1),
  EXPIRE: expire(1000),
  PEXPIRE: expire(1),
  TTL: time_to_live(1000),
  PTTL: time_to_live(1),
  PERSIST: (redis, ctx, [key]) => (redis.expires(key) ? (redis.expireIn(ctx, key), 1) : 0),
  WATCH(redis, ctx, keys) {
    for (const key of keys) redis._versions.set(key, redis._versions.get(key) ?? 0);
    return keys.map((key) => [key, redis._versions.get(key)]);
  },
};

export class Redis extends Cache {
  static crashes = false;
  static reductions = { reads: [] };
  // Reading the clock prevents a proof, so deadlines are kept only for code that asks for them.
  static options = { ...Cache.options, readsTtl: false };

  /** @type {(link: Link) => any} Only a reference run of ./users.js has a handle. */
  static connect(link) {
    return { expireAll: () => link.call('ExpireAll', {}, { timeout: '1s' }) };
  }

  /** @type {Map<string, number>} Only a key that has been watched has a version. */
  _versions = new Map();
  /** @type {Map<string, number>} */
  _deadlines = new Map();
  // A run ends only after all keys have expired, so their last values are kept for the comparison.
  /** @type {Map<string, string>} */
  _expired = new Map();
  /** @type {Set<string>} The keys whose latest value was set with NX, as that of a lock is. */
  _claims = new Set();
  /** @type {string[]} */
  _former = [];
  _is_used_after_expiry = false;

  /** @type {OnRequest} */
  Execute(ctx, from, { command: [name, ...given] }) {
    this._is_used_after_expiry ||= this._expired.size > 0;
    try {
      return commands[name](this, ctx, given);
    } catch (failure) {
      if (!(failure instanceof Failure)) throw failure;
      return { error: failure.code };
    }
  }

  /** @type {OnRequest} */
  Transaction(ctx, from, { commands: queued, watched }) {
    if (
      watched.some(
        (/** @type {[string, number]} */ [key, version]) => this._versions.get(key) !== version,
      )
    )
      return null;
    return queued.map((/** @type {string[]} */ command) => this.Execute(ctx, from, { command }));
  }

  /** @type {OnRequest} */
  ExpireAll(ctx) {
    for (const key of [...this._expiring]) this.expiry(ctx, { key });
    return null;
  }

  /** @type {Cache["expiry"]} */
  expiry(ctx, timer) {
    this._expired.set(timer.key, this.value(timer.key));
    super.expiry(ctx, timer);
  }

  /** @type {(ctx: Context, key: string, ttl_ms?: number) => void} */
  expireIn(ctx, key, ttl_ms) {
    this.noteChange(key);
    const is_lasting = Number(ttl_ms) > day_ms;
    this.setExpiry(ctx, key, ttl_ms === undefined || is_lasting ? undefined : `${ttl_ms}ms`);
    if (is_lasting) this._expiring.add(key); // such a key outlasts any run
    if (ttl_ms !== undefined && this.options.readsTtl)
      this._deadlines.set(key, Date.now() + ttl_ms);
  }

  /** @type {Cache["store"]} */
  store(ctx, key, value) {
    this.noteChange(key);
    this._claims.delete(key);
    this.entries.set(key, value);
  }

  /** @type {Cache["remove"]} */
  remove(ctx, key) {
    this.noteChange(key);
    this._deadlines.delete(key);
    super.remove(ctx, key);
  }

  // No code can release its lock after a crash, so a lock that has expired instead is no difference.
  records() {
    return [...new Map([...this._expired, ...this.entries])].map(([id, value]) => {
      const has_expired = !this.entries.has(id);
      return {
        id,
        value,
        expires: has_expired || this.expires(id),
        '#': { is_optional: has_expired && this._claims.has(id) },
      };
    });
  }

  /** @param {string} key */
  noteChange(key) {
    if (this._versions.has(key)) this._versions.set(key, Number(this._versions.get(key)) + 1);
  }
}
