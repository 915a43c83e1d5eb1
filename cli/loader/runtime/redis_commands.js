// Which commands of Redis are simulated. core/script/parts/app/redis.js executes them.

import project from 'netsplit:data';
import { refuse, replace_advice } from './host.js';

/** @type {Record<string, number>} The number of arguments; a negative one is a minimum. */
const reads = { GET: 1, MGET: -1, EXISTS: -1, TTL: 1, PTTL: 1, WATCH: -1 };
/** @type {Record<string, number>} */
const writes = {
  SET: -2, SETNX: 2, SETEX: 3, PSETEX: 3, GETSET: 2, GETDEL: 1, MSET: -2, DEL: -1, UNLINK: -1,
  INCR: 1, DECR: 1, INCRBY: 2, DECRBY: 2, EXPIRE: -2, PEXPIRE: -2, PERSIST: 1,
};

/** @param {string} name */
export const is_write = (name) => name in writes;

/** @type {(name: string, given: string[], site?: import('./host.js').Site) => string | undefined} Returns the error of Redis, if any. */
export function checked_command(name, given, site) {
  const count = reads[name] ?? writes[name];
  const option = given.slice(2).find((word) => /^(SET|P?EXPIRE)$/.test(name) && /^([EP]XAT|GT|LT|IF[A-Z]+)$/i.test(word));
  if (/^(EVAL|SCRIPT|FCALL|FUNCTION)/.test(name)) refuse(`Lua scripts in Redis (${name})`, replace_advice, site);
  if (count === undefined || option) refuse(`the Redis command ${name}${option ? ` with ${option}` : ''}`, replace_advice, site);
  if (name.endsWith('TTL') && !project.reads_ttl) refuse(`the Redis command ${name} in a package`, replace_advice, site);
  const is_wrong = count < 0 ? given.length < -count : given.length !== count;
  return is_wrong ? `ERR wrong number of arguments for '${name.toLowerCase()}' command` : undefined;
}
