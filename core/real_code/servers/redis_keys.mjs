// Starts a private Redis, and runs commands on given keys: it restores the keys, runs the commands
// as a user who can reach nothing else, and reads the keys back. All strings are bytes (resp.js).

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { bulk_array, read_frame } from '../process/resp.js';
import { InputError } from '../project/input.mjs';
import { Server, find_program } from './programs.mjs';

/** @typedef {import('../process/resp.js').Frame} Frame */
/** @typedef {(commands: string[][]) => Promise<{ replies: Frame[], events: string[][] }>} Send */
/**
 * @typedef {object} Value
 * @property {string} type
 * @property {string[][]} items  the arguments that add each member, in a canonical order
 * @property {string} [last_id]  of a stream
 */
/** @typedef {Value & { ttl_ms?: number, has_new_ttl?: boolean }} Key */
/** @typedef {Map<string, Key>} Keys  by id, which is the database, a space and the name */

/** The real milliseconds in a simulated one; see redis_prelude.lua. */
export const slowdown = 100_000;
const step_ms_max = 10_000;
const known_version = 7.2;

// Small hashes and sorted sets have a defined order, so these settings keep all of them small.
const settings = `--port 0 --appendonly no --maxmemory 1gb --notify-keyspace-events KA
  --hash-max-ziplist-entries 1000000 --hash-max-ziplist-value 100000000
  --zset-max-ziplist-entries 1000000 --zset-max-ziplist-value 100000000`.split(/\s+/);

// Consumer groups and functions would see the real clock.
const permissions = `on nopass ~* &* +@read +@write +@transaction -@admin -@dangerous +eval +evalsha
  +eval_ro +evalsha_ro +keys +sort +sort_ro +flushall +flushdb +select +publish +ping +echo +time
  +hello -object -memory -function -xgroup`.split(/\s+/);

/** @type {(words: string[]) => string[][]} */
const pairs = (words) => words.flatMap((word, i) => (i % 2 ? [] : [[word, words[i + 1]]]));
/** @type {(a: [string, ...unknown[]] | string[], b: typeof a) => number} */
export const by_first = ([a], [b]) => (a < b ? -1 : 1);
/** @type {(words: string[]) => string[][]} */
const singles = (words) => words.map((word) => [word]);
/** @param {string} score  versions differ in the number of digits that they write */
const shortest = (score) => (score.endsWith('inf') ? score : String(Number(score)));

/** @type {Record<string, { add: string, read: string, value: (reply: any) => Omit<Value, 'type'> }>} */
const types = {
  string: { add: 'SET', read: 'GET key', value: (text) => ({ items: [[text]] }) },
  list: { add: 'RPUSH', read: 'LRANGE key 0 -1', value: (all) => ({ items: singles(all) }) },
  set: { add: 'SADD', read: 'SMEMBERS key', value: (all) => ({ items: singles(all.sort()) }) },
  hash: {
    add: 'HSET',
    read: 'HGETALL key',
    value: (all) => ({ items: pairs(all).sort(by_first) }),
  },
  zset: {
    add: 'ZADD',
    read: 'ZRANGE key 0 -1 WITHSCORES',
    value: (all) => ({ items: pairs(all.flat()).map(([name, score]) => [shortest(score), name]) }),
  },
  stream: {
    add: 'XADD',
    read: 'XINFO STREAM key FULL COUNT 0',
    value: (info) => ({
      items: info[info.indexOf('entries') + 1].map((/** @type {any[]} */ entry) => entry.flat()),
      last_id: info[info.indexOf('last-generated-id') + 1],
    }),
  },
};

/** @param {string} id */
export const database_and_name = (id) => [id.split(' ', 1)[0], id.slice(id.indexOf(' ') + 1)];

/** @type {(id: string, command: string) => string[][]} */
function on_key(id, command) {
  const [database, name] = database_and_name(id);
  return [['SELECT', database], command.split(' ').map((word) => (word === 'key' ? name : word))];
}

/** @type {(entry: [string, Key]) => string[][]} */
function restoring([id, { type, items, last_id, ttl_ms }]) {
  const [database, name] = database_and_name(id);
  const commands = [['SELECT', database], ...items.map((item) => [types[type].add, name, ...item])];
  if (last_id && items.length === 0) commands.push(['XADD', name, 'MAXLEN', '0', last_id, '', '']);
  if (last_id) commands.push(['XSETID', name, last_id]);
  // Half a simulated millisecond tells this time to live from one that a command sets.
  if (ttl_ms) commands.push(['PEXPIRE', name, String(Math.round((ttl_ms - 0.5) * slowdown))]);
  return commands;
}

/** @type {(path: string) => Promise<Send>} */
async function connect(path) {
  const socket = createConnection(path).setEncoding('latin1');
  await once(socket, 'connect');
  socket.on('timeout', () =>
    socket.destroy(new InputError('Redis does not respond; look for an endless loop in Lua')),
  );
  const chunks = socket[Symbol.asyncIterator]();
  let input = '';
  return async (commands) => {
    /** @type {Awaited<ReturnType<Send>>} */
    const { replies, events } = { replies: [], events: [] };
    socket.setTimeout(step_ms_max).write(commands.map(bulk_array).join(''), 'latin1');
    while (replies.length < commands.length) {
      const frame = read_frame(input);
      if (!frame) {
        const { value, done } = await chunks.next();
        if (done) throw new InputError('the private Redis server has stopped');
        input += value;
        continue;
      }
      input = input.slice(frame.text.length);
      if (frame.type === '>' && frame.value[0] === 'pmessage') events.push(frame.value.slice(2));
      else replies.push(frame);
    }
    socket.setTimeout(0);
    return { replies, events };
  };
}

/** @type {(admin: Send, ids: string[], before: Keys) => Promise<Keys>} */
async function read_keys(admin, ids, before) {
  /** @type {(commands: string[][][]) => Promise<any[]>} */
  const values = async (commands) =>
    (await admin(commands.flat())).replies.filter((_, i) => i % 2).map(({ value }) => value);
  const found = await values(ids.map((id) => on_key(id, 'TYPE key')));
  const present = ids.map((id, i) => [id, found[i]]).filter(([, type]) => type !== 'none');
  const replies = await values(
    present.flatMap(([id, type]) => [on_key(id, types[type].read), on_key(id, 'PTTL key')]),
  );
  return new Map(
    present.map(([id, type], i) => {
      /** @type {Key} */
      const key = { type, ...types[type].value(replies[2 * i]) };
      const left_ms = replies[2 * i + 1] / slowdown;
      if (left_ms < 0) return [id, key];
      key.ttl_ms = Math.ceil(left_ms - 0.1);
      key.has_new_ttl = key.ttl_ms !== before.get(id)?.ttl_ms || key.ttl_ms - left_ms < 0.4;
      return [id, key];
    }),
  );
}

/**
 * A command that is newer than Redis 7.2, or that a module adds, may have a time to live or a type of
 * key that this file does not know.
 * @type {(admin: Send, hello: string[]) => Promise<string[]>}
 */
async function newer_commands(admin, hello) {
  const is_newer = (/** @type {string} */ version) => parseFloat(version) > known_version;
  const { server, version, modules } = Object.fromEntries(pairs(hello));
  if (server === 'redis' && !is_newer(version) && modules.length === 0) return [];
  const {
    replies: [documents],
  } = await admin([['COMMAND', 'DOCS']]);
  if (documents.type === '-') return [];
  return pairs(documents.value).flatMap(([name, document]) => {
    const { since, group } = Object.fromEntries(pairs(/** @type {any} */ (document)));
    return is_newer(since) || group === 'module' ? [name] : [];
  });
}

/** @type {(server: Server, program: string) => Promise<{ admin: Send, handler: Send }>} */
async function connections(server, program) {
  const path = join(server.folder, 'redis');
  server.start(program, ['--unixsocket', path, '--save', '', ...settings]);
  const admin = await server.connected(() => connect(path));
  const { replies } = await admin([
    ['HELLO', '3'],
    ['ACL', 'SETUSER', 'default', 'resetpass', `>${randomUUID()}`],
    ['PSUBSCRIBE', '__keyspace@*'],
    // An older server rejects the rule for a command that it lacks, so each rule is sent alone.
    ...permissions.map((rule) => ['ACL', 'SETUSER', 'handler', rule]),
  ]);
  const newer = await newer_commands(admin, replies[0].value);
  await admin(newer.map((name) => ['ACL', 'SETUSER', 'handler', `-${name}`]));
  const handler = await connect(path);
  const [login] = (await handler([['AUTH', 'handler', '']])).replies;
  const error = [...replies.slice(0, 3), login].find(({ type }) => type === '-');
  if (error) throw new InputError(`Netsplit needs Redis 6.2 or newer: ${error.value}`);
  return { admin, handler };
}

export async function start_server() {
  const program = find_program(['redis-server', 'valkey-server'], 'Redis');
  const server = await Server.create();
  const { admin, handler } = await connections(server, program).catch((error) => {
    server.stop();
    throw error;
  });
  return {
    stop: () => server.stop(),

    /** @param {string[][]} commands  Returns each one's reply to being queued, and runs none. */
    check: async (commands) =>
      (await handler([['MULTI'], ...commands, ['DISCARD']])).replies.slice(1, -1),

    /** @type {(keys: Keys, commands: string[][]) => Promise<Outcome>} */
    async run(keys, commands) {
      await admin([['FLUSHALL'], ...[...keys].flatMap(restoring), ['ACL', 'LOG', 'RESET']]);
      const reply = /** @type {Frame} */ ((await handler(commands)).replies.at(-1));
      const { replies, events } = await admin([['ACL', 'LOG', '1']]);
      const [denial] = replies[0].value;
      const writes = events.map(([channel, event]) => ({
        id: channel.replace(/^__keyspace@(\d+)__:/, '$1 '),
        event,
      }));
      const ids = [...new Set([...keys.keys(), ...writes.map(({ id }) => id)])].sort();
      const denied = denial?.[denial.indexOf('object') + 1];
      return { reply, writes, denied, keys: await read_keys(admin, ids, keys) };
    },
  };
}

/**
 * @typedef {object} Outcome
 * @property {Frame} reply  to the last command
 * @property {{ id: string, event: string }[]} writes  also those that have left a value as it was
 * @property {string} [denied]  a command that a script was not allowed to call
 * @property {Keys} keys
 */
