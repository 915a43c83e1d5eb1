// The value of a Redis key, as the simulator shows it and as the comparison reads it.

/**
 * @typedef {object} RedisKey
 * @property {string} id
 * @property {string} [type]  a key that does not exist has none
 * @property {string[][]} items  the arguments that add each member
 * @property {number} [ttl_ms]
 * @property {number} [set_s]  the time at which that lifetime began
 * @property {boolean} [has_expired]
 */

/** @type {(key: RedisKey) => any} The ids of a stream's entries are times, so they are left out. */
export const value_of = ({ type, items }) => {
  if (type === 'string') return items[0][0];
  if (type === 'hash') return new Map(items.map(([field, value]) => [field, value]));
  if (type === 'zset') return new Map(items.map(([score, member]) => [member, score]));
  return type === 'stream' ? items.map((entry) => entry.slice(1)) : items.flat();
};
