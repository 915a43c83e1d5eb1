// Compares the Cache part with a real Redis server. Both run the same seeded random programs, and
// must agree on each result. The client stores values as JSON.
//
// No result depends on real time: every ttl is half an hour away from a whole hour, and a wait takes
// whole hours off the ttls in the server, which deletes the keys that have none left.
/* global Cache */
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import test from 'node:test';
import { assert_mistake, simulate } from './harness.mjs';
import {
  LoopbackServer, find_program, hour_ms, is_long_run, minute_ms, picker, run_on_part, transcript,
} from './loopback_server.mjs';

// Returns a function that sends a command, and returns its reply: a string, a number, null or an Error.
function client_of({ ports: [port] }) {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true });
  const lines = createInterface({ input: socket }).on('error', () => {})[Symbol.asyncIterator]();
  const next_line = async () => (await lines.next()).value;
  return async (...words) => {
    socket.write(`*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(String(word))}\r\n${word}\r\n`).join('')}`);
    const line = await next_line();
    const text = line.slice(1);
    if (line[0] === '$') return text === '-1' ? null : next_line();
    return { '+': text, ':': Number(text), '-': new Error(text) }[line[0]];
  };
}

const if_value = `if redis.call("GET", KEYS[1]) ~= ARGV[1] then return false end
  return redis.call(ARGV[2], KEYS[1], unpack(ARGV, 3))`;
const increment_with_ttl = `local value = redis.call("INCRBY", KEYS[1], ARGV[1])
  redis.call("PEXPIRE", KEYS[1], ARGV[2], "NX")
  return value`;
const wait = `for _, key in ipairs(redis.call("KEYS", "*")) do
    local left = redis.call("PTTL", key)
    if left >= 0 then redis.call("PEXPIRE", key, left - ARGV[1]) end
  end`;

// The methods of the part, as Redis commands.
function cache_on(redis) {
  const run = async (...words) => {
    const reply = await redis(...words);
    if (!(reply instanceof Error)) return reply;
    assert.match(reply.message, /not an integer/);
    return 'failed: not a number';
  };
  const change = async ({ ifValue }, name, key, ...rest) => ['OK', 1].includes(await (ifValue === undefined
    ? run(name, key, ...rest) : run('EVAL', if_value, 1, key, JSON.stringify(ifValue), name, ...rest)));
  return {
    get: async (key) => JSON.parse(await run('GET', key)),
    set: (key, value, options) => change(options, 'SET', key, JSON.stringify(value),
      ...options.ttl ? ['PX', options.ttl / 1000] : [], ...options.ifAbsent ? ['NX'] : [], ...options.ifPresent ? ['XX'] : []),
    increment: (key, by, { ttl }) => ttl ? run('EVAL', increment_with_ttl, 1, key, by, ttl / 1000) : run('INCRBY', key, by),
    expire: (key, ttl, options) => change(options, 'PEXPIRE', key, ttl / 1000),
    delete: (key, options) => change(options, 'DEL', key),
    wait: (ms) => run('EVAL', wait, 0, ms),
  };
}

const keys = ['a', 'b', 1, '1'];

function random_steps(seed) {
  const pick = picker(seed);
  const key = () => pick(...keys);
  const value = () => pick(0, 1, 1, 2, -1, '1', 'text', null, false, [1], { n: 1 });
  const ttl = () => (pick(0, 1, 2) * hour_ms + 30 * minute_ms) * 1000;
  const expiry = () => pick({}, { ttl: ttl() });
  const condition = () => pick({}, { ifValue: value() });
  const steps = Array.from({ length: 80 }, () => pick(
    ['get', key()], ['get', key()], ['wait', hour_ms], ['delete', key(), condition()],
    ['set', key(), value(), { ...expiry(), ...condition() }], ['set', key(), value(), { ...expiry(), ifAbsent: true }],
    ['set', key(), value(), { ...expiry(), ifPresent: true }],
    ['increment', key(), pick(1, 1, 0, -1), expiry()], ['increment', key(), 1, expiry()],
    ['expire', key(), pick(ttl(), ttl(), 0), condition()]));
  if (seed % 10 === 0) steps[40] = ['crash'];
  // The last steps reveal the expiries that are left.
  const reveal = [...keys.map((one) => ['get', one]), ['wait', hour_ms]];
  return [...steps, ...reveal, ...reveal, ...reveal, ...reveal];
}

const nodes = () => ({ part: Cache });
const program = find_program('redis-server');
if (!program) console.log('SKIPPED: the comparison with Redis needs its server (Debian: redis-server)');

test('the Cache part and Redis', { skip: !program }, async (t) => {
  const server = new LoopbackServer({
    program, port_count: 1, ready: /Ready to accept connections/,
    options_for: ([port]) => ['--bind', '127.0.0.1', '--port', port, '--save', '', '--appendonly', 'no'],
  });
  let redis;
  const restart = async () => {
    await server.kill();
    await server.start();
    redis = client_of(server);
    return null;
  };
  try {
    await restart();

    await t.test('random programs', async () => {
      const seen = new Set();
      for (let seed = 1; seed <= (is_long_run ? 2000 : 30); ++seed) {
        const steps = random_steps(seed);
        const results = [];
        await redis('FLUSHALL');
        for (const [method, ...values] of steps)
          results.push(await (method === 'crash' ? restart() : cache_on(redis)[method](...values)));
        assert.deepEqual({ seed, run: transcript(steps, run_on_part(nodes, steps)) }, { seed, run: transcript(steps, results) });
        steps.forEach(([method], i) => seen.add(`${method} ${results[i]}`));
      }
      const expected = ['set', 'expire', 'delete'].flatMap((method) => [`${method} true`, `${method} false`]);
      assert.deepEqual([...expected, 'increment 3', 'increment failed: not a number'].filter((one) => !seen.has(one)), []);
    });

    await t.test('the part warns of what Redis rejects', async () => {
      for (const [command, drive, message] of [
        [['SET', 'a', 1, 'PX', 0], ({ part }) => part.set('a', 1, { ttl: 0 }), /ttl in part.set is 0/],
        [['INCRBY', 'a', 'one'], ({ part }) => part.increment('a', 'one'), /amount in part.increment is "one"/],
      ]) {
        assert.ok(await redis(...command) instanceof Error, command.join(' '));
        assert.match(simulate({ nodes, drive }).warnings.join(), message);
      }
      assert.ok(await redis('PEXPIRE', 'a', 'soon') instanceof Error);
      assert_mistake({ nodes, drive: ({ part }) => part.expire('a', 'soon') }, /soon/);
    });
  } finally {
    await server.kill();
  }
});
