// Answers the questions of core/real_code/simulation/real_redis.js. A step is a pure function from a
// state and a request of process/redis_socket.js to the next state, the reply and the changes.
// A state holds values rather than Redis's encodings, so equal data has an equal hash.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { bytes_of, readable } from '../process/resp.js';
import { by_first, database_and_name, slowdown, start_server } from './redis_keys.mjs';

/** @typedef {import('../process/resp.js').Frame} Frame */
/** @typedef {import('../process/redis_socket.js').RedisRequest} RedisRequest */
/** @typedef {import('./redis_keys.mjs').Keys} Keys */
/** @typedef {import('./redis_keys.mjs').Outcome} Outcome */
/**
 * @typedef {object} Entry
 * @property {import('./redis_keys.mjs').Value} value
 * @property {{ ttl_ms: number, set_s: number }} [expiry]  by the handler's clock
 * @property {true} [has_expired]  its last value is kept for the comparison
 */
/**
 * @typedef {object} State
 * @property {Map<string, Entry>} entries
 * @property {Map<string, number>} versions  of the keys that have been watched
 * @property {Map<string, string>} scripts  by their SHA-1
 */
/** @typedef {Awaited<ReturnType<typeof start_server>>} Redis */

// The prelude takes one line, so an error names the right line of a script.
const prelude = readFileSync(new URL('redis_prelude.lua', import.meta.url), 'utf8')
  .replace(/^--.*/gm, '')
  .replace(/\s+/g, ' ');
const needs_prelude =
  /^(P?(SETEX|EXPIRE(AT|TIME)?|TTL)|SET|GETEX|TIME|XADD|S?SCAN|KEYS|RANDOMKEY|S(POP|RANDMEMBER|MEMBERS|UNION|INTER|DIFF))$/;
// These would change the connection that all steps share, and no permission stops them.
const changes_connection = /^(AUTH|HELLO|RESET|QUIT|SELECT|MULTI|EXEC|DISCARD|WATCH)$/;
const is_unavailable =
  /^-(NOPERM|ERR.*(unknown (redis |sub)?command|command( '.*')? not allowed))/im;

/** @type {(id: string) => string} */
function label_of(id) {
  const [database, name] = database_and_name(id);
  return readable(name) + (database === '0' ? '' : ` (database ${database})`);
}

/** @type {(frame: Frame) => unknown} The simulator's state has no fractions. */
function summary_of({ type, items, value }) {
  if (value === null || Array.isArray(value)) return value && items.slice(0, 7).map(summary_of);
  if (type === ':' && value.length < 16) return Number(value);
  const text = readable(value).replace(/^(.{60}).+/su, '$1…');
  return type === '-' ? { error: text } : text;
}

/** @type {(scripts: State['scripts'], words: string[]) => string[]} Loads or looks up a script. */
function without_script_cache(scripts, words) {
  const [name, first = '', ...rest] = words;
  const action = name === 'SCRIPT' ? first.toUpperCase() : name.replace(/_RO$/, '');
  const source = action === 'LOAD' ? rest[0] : action === 'EVAL' ? first : undefined;
  if (source !== undefined) {
    const hash = createHash('sha1').update(source, 'latin1').digest('hex');
    scripts.set(hash, source);
    return action === 'LOAD' ? ['ECHO', hash] : words;
  }
  if (name === 'SCRIPT' && action === 'EXISTS') {
    const flags = rest.map((hash) => Number(scripts.has(hash.toLowerCase())));
    return ['EVAL', `return {${flags}}`, '0'];
  }
  const known = action === 'EVALSHA' ? scripts.get(first.toLowerCase()) : undefined;
  return known === undefined ? words : [name.replace('SHA', ''), known, ...rest];
}

/** @type {(words: string[], parameters: number[]) => string[]} */
function with_prelude(words, parameters) {
  const [name, source, ...rest] = needs_prelude.test(words[0])
    ? ['EVAL', 'return redis.pcall(unpack(ARGV))', '0', ...words]
    : words;
  if (!/^EVAL(_RO)?$/.test(name)) return words;
  // Upstash's packages begin their scripts with flags that only its own server knows.
  return [name, prelude + source.replace(/^#!.*/, ''), ...rest, ...parameters.map(String)];
}

/** @type {(entries: [string, Entry][], now_ms: number) => Keys} */
const keys_at = (entries, now_ms) =>
  new Map(
    entries.map(([id, { value, expiry }]) => {
      const elapsed_ms = 1000 * Math.max(0, Math.floor(now_ms / 1000) - (expiry?.set_s ?? 0));
      return [id, { ...value, ttl_ms: expiry && Math.max(1, expiry.ttl_ms - elapsed_ms) }];
    }),
  );

/** @type {(first: Outcome, second: Outcome) => boolean} */
function agree(...outcomes) {
  const [first, second] = outcomes.map(({ reply, keys }) => [
    reply.text,
    [...keys].map(([id, key]) => [id, { ...key, ttl_ms: key.has_new_ttl && key.ttl_ms }]),
  ]);
  return isDeepStrictEqual(first, second);
}

/** @typedef {(keys: Keys, choice?: number) => Promise<Outcome>} Run */

/**
 * Runs a step again with other random choices and remaining times, and says what it depends on.
 * @type {(run: Run, keys: Keys, outcome: Outcome) => Promise<string | undefined>}
 */
async function hidden_input(run, keys, outcome) {
  /** @type {Keys} */
  const at_other_time = new Map();
  for (const [id, key] of keys) {
    at_other_time.set(id, { ...key, ttl_ms: key.ttl_ms && (key.ttl_ms > 1 ? 1 : 1e9) });
  }
  if (agree(outcome, await run(at_other_time, 1))) return undefined;
  const is_random = !agree(outcome, await run(keys, 1));
  return is_random ? 'has a random result' : "depends on a key's remaining time to live";
}

/**
 * Applies an outcome to the state, and returns the ids of the keys that it has written.
 * @type {(state: State, run: Run, keys: Keys, outcome: Outcome, now_ms: number) => Promise<string[]>}
 */
async function apply({ entries, versions }, run, keys, outcome, now_ms) {
  // An expired key is forgotten if the step would have deleted it.
  const expired = [...entries].filter(([, entry]) => entry.has_expired);
  if (expired.length > 0) {
    const left = (await run(new Map([...keys, ...keys_at(expired, now_ms)]))).keys;
    for (const [id] of expired) if (!left.has(id)) entries.delete(id);
  }
  const removed = [...keys.keys()].filter((id) => !outcome.keys.has(id));
  const written = [...new Set([...removed, ...outcome.writes.map(({ id }) => id)])].sort();
  for (const id of written) {
    if (versions.has(id)) versions.set(id, Number(versions.get(id)) + 1);
    const [old, key] = [entries.get(id), outcome.keys.get(id)];
    entries.delete(id);
    if (!key) continue;
    const { ttl_ms, has_new_ttl, ...value } = key;
    /** @type {Entry} */
    const entry = { value };
    if (ttl_ms)
      entry.expiry = has_new_ttl ? { ttl_ms, set_s: Math.floor(now_ms / 1000) } : old?.expiry;
    entries.set(id, entry);
  }
  return written;
}

/** @type {(id: string, entry?: Entry) => object} A key as the node sees it. */
function described(id, entry) {
  const { value, expiry, ...flags } = entry ?? {};
  const items = value?.items.map((item) => item.map(readable));
  return { id: label_of(id), type: value?.type, items, ...expiry, ...flags };
}

/**
 * Changes the state. `result` goes to the handler's process, and the rest to the node.
 * @type {(redis: Redis, state: State, request: RedisRequest) => Promise<Record<string, any>>}
 */
async function step(redis, state, { commands, watched, database, protocol, now_ms }) {
  /** @type {(reply: Frame, more?: object) => object} */
  const replying = (reply, more) => ({
    result: { reply: reply.text, ...more },
    summary: summary_of(reply),
  });
  const refusing = (/** @type {string} */ command) => ({ result: { refused: command } });
  const names = [...new Set(commands.map(([name]) => name))].join(', ');
  if (!watched && names === 'WATCH') {
    const ids = commands[0].slice(1).map((name) => `${database} ${name}`);
    const versions = ids.map((id) => [id, state.versions.getOrInsert(id, 0)]);
    return { result: { reply: '+OK\r\n', versions }, summary: 'OK' };
  }
  const forbidden = commands.find(([name]) => changes_connection.test(name));
  if (forbidden) return refusing(`${forbidden[0]}${watched ? ' in a transaction' : ''}`);

  const plain = commands.map((words) => without_script_cache(state.scripts, words));
  const queued = await redis.check(plain);
  const unavailable = queued.findIndex(({ text }) => is_unavailable.test(text));
  if (unavailable >= 0) return refusing(commands[unavailable][0]);
  const invalid = queued.findIndex(({ type }) => type === '-');
  if (invalid >= 0 && !watched) return replying(queued[invalid]);
  if (invalid < 0 && watched?.some(([id, version]) => state.versions.get(id) !== version)) {
    return { result: { reply: protocol === 3 ? '_\r\n' : '*-1\r\n' }, summary: null };
  }

  /** @type {Run} No command blocks in a transaction. */
  const run = (keys, choice = 0) =>
    redis.run(keys, [
      ['HELLO', String(protocol)],
      ['SELECT', String(database)],
      ['MULTI'],
      ...plain.map((words) =>
        invalid < 0 ? with_prelude(words, [choice, now_ms, slowdown]) : words,
      ),
      ['EXEC'],
    ]);
  const keys = keys_at(
    [...state.entries].filter(([, entry]) => !entry.has_expired),
    now_ms,
  );
  const outcome = await run(keys);
  const reply = watched ? outcome.reply : outcome.reply.items[0];
  if (outcome.denied) return refusing(`${outcome.denied.toUpperCase()} in a script`);
  if (is_unavailable.test(reply.text)) return refusing(`${names} that calls an unknown command`);
  const may_block = /^B[LRZ]/.test(names) || (names === 'XREAD' && /,BLOCK,/i.test(`${commands}`));
  if (may_block && !watched && reply.value === null) return refusing(`${names} that has to wait`);

  const reason = /RANDFIELD|ZRANDMEMBER/.test(names)
    ? 'has a random result'
    : await hidden_input(run, keys, outcome);
  const before = new Map(state.entries);
  const written = await apply(state, run, keys, outcome, now_ms);
  return {
    ...replying(reply, { has_written: written.length > 0 }),
    no_proof: reason && `the Redis command ${names} ${reason}`,
    changes: written.map((id) => ({
      before: described(id, keys.has(id) ? before.get(id) : undefined),
      after: described(id, state.entries.get(id)),
      has_new_ttl: outcome.keys.get(id)?.has_new_ttl,
    })),
  };
}

/**
 * @param {{ add: (json: any) => string, get: (hash: string) => any }} contents
 * @param {Record<string, string>} strings  the initial keys
 */
export async function start_redis(contents, strings) {
  const redis = await start_server();
  /** @param {State} state */
  const saved = ({ entries, versions, scripts }) =>
    contents.add([entries, versions, scripts].map((map) => [...map].sort(by_first)));
  /** @type {State['entries']} */
  const entries = new Map();
  for (const [name, text] of Object.entries(strings)) {
    entries.set(`0 ${bytes_of(name)}`, { value: { type: 'string', items: [[bytes_of(text)]] } });
  }
  return {
    initial: saved({ entries, versions: new Map(), scripts: new Map() }),
    stop: redis.stop,

    /**
     * Lists the keys of a state, lets a key expire, or runs a request. One question at a time.
     * @param {{ state: string, expire?: string, request?: string }} question
     */
    async answer({ state: hash, expire, request }) {
      const [entries, versions, scripts] = contents
        .get(hash)
        .map((/** @type {[]} */ all) => new Map(all));
      /** @type {State} */
      const state = { entries, versions, scripts };
      if (request !== undefined) {
        const { result, ...rest } = await step(redis, state, contents.get(request));
        return { state: saved(state), result: contents.add(result), ...rest };
      }
      if (expire === undefined)
        return [...state.entries].map(([id, entry]) => described(id, entry));
      for (const [id, { value }] of state.entries) {
        if (label_of(id) !== expire) continue;
        state.entries.set(id, { value, has_expired: true });
        if (versions.has(id)) versions.set(id, versions.get(id) + 1);
      }
      return { state: saved(state) };
    },
  };
}
