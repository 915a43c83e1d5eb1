// Checks the commands of Redis, and sends them to core/script/parts/app/redis.js.

import project from 'netsplit:data';
import { call_part, host, refuse, replace_advice, shown } from './host.js';

/** @typedef {import('./host.js').Site} Site */

/** @type {Record<string, number>} The number of arguments; a negative one is a minimum. */
const reads = { GET: 1, MGET: -1, EXISTS: -1, TTL: 1, PTTL: 1, WATCH: -1 };
/** @type {Record<string, number>} */
const writes = {
  SET: -2, SETNX: 2, SETEX: 3, PSETEX: 3, GETSET: 2, GETDEL: 1, MSET: -2, DEL: -1, UNLINK: -1,
  INCR: 1, DECR: 1, INCRBY: 2, DECRBY: 2, EXPIRE: -2, PEXPIRE: -2, PERSIST: 1,
};

/** @type {(name: string, given: string[], site?: Site) => string | undefined} Returns the error of Redis, if any. */
export function checked_command(name, given, site) {
  const count = reads[name] ?? writes[name];
  const option = given.slice(2).find((word) => /^(SET|P?EXPIRE)$/.test(name) && /^([EP]XAT|GT|LT|IF[A-Z]+)$/i.test(word));
  if (/^(EVAL|SCRIPT|FCALL|FUNCTION)/.test(name)) refuse(`Lua scripts in Redis (${name})`, replace_advice, site);
  if (count === undefined || option) refuse(`the Redis command ${name}${option ? ` with ${option}` : ''}`, replace_advice, site);
  if (name.endsWith('TTL') && !project.reads_ttl) refuse(`the Redis command ${name} in a package`, replace_advice, site);
  const is_wrong = count < 0 ? given.length < -count : given.length !== count;
  return is_wrong ? `ERR wrong number of arguments for '${name.toLowerCase()}' command` : undefined;
}

/** @type {(message: string, fields: object, commands: string[][], site: Site | undefined, text: string) => Promise<any>} */
async function call_redis(message, fields, commands, site, text) {
  if (commands.some(([name]) => name in writes)) host.request?.report.effects.push('redis');
  const { result = null, failure } = await call_part({ to: 'redis', message, fields },
    site ?? { offset: 0, place: '', callee: `redis.${commands[0]?.[0].toLowerCase()}` }, text);
  if (failure) throw Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' });
  return result;
}

/** @type {(command: string[], site?: Site) => Promise<any>} */
export const execute_command = (command, site) => call_redis('Execute', { command }, [command], site, shown(command.slice(1)).slice(1, -1));

/** @type {(commands: string[][], watched: [string, number][], site?: Site) => Promise<any>} */
export const execute_transaction = (commands, watched, site) =>
  call_redis('Transaction', { commands, watched }, commands, site, commands.map((words) => words.join(' ')).join('; '));

/** @type {import('./network.js').Service} The REST API that @upstash/redis uses. */
export async function upstash_response({ url, headers, body }) {
  const is_batch = /^\/(pipeline|multi-exec)$/.test(url.pathname);
  /** @type {string[][]} */
  const commands = (is_batch ? JSON.parse(body) : [JSON.parse(body)]).map((/** @type {unknown[]} */ [name, ...given]) => [String(name).toUpperCase(), ...given.map(String)]);
  const error = commands.map(([name, ...given]) => checked_command(name, given)).find(Boolean);
  if (error) return Response.json({ error }, { status: 400 });
  const replies = url.pathname === '/multi-exec' ? await execute_transaction(commands, []) : [];
  while (replies.length < commands.length) replies.push(await execute_command(commands[replies.length]));
  /** @type {(reply: any) => unknown} */
  const encoded = (reply) => Array.isArray(reply) ? reply.map(encoded)
    : typeof reply === 'string' && reply !== 'OK' && headers.has('upstash-encoding') ? Buffer.from(reply).toString('base64') : reply;
  const results = replies.map((/** @type {any} */ reply) => reply?.error ? reply : { result: encoded(reply) });
  return Response.json(is_batch ? results : results[0], { status: !is_batch && results[0].error ? 400 : 200 });
}
