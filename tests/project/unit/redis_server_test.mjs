// The steps of a private Redis server, without the simulator.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { read_frame } from '../../../core/real_code/process/resp.js';
import { start_redis } from '../../../core/real_code/servers/redis_server.mjs';

const sha1 = (text) => createHash('sha1').update(text).digest('hex');
const texts = new Map();
const contents = {
  add(json) {
    const text = JSON.stringify(json);
    texts.set(sha1(text), text);
    return sha1(text);
  },
  get: (hash) => JSON.parse(texts.get(hash)),
};
const start_ms = 1_767_225_600_000;
const redis = await start_redis(contents, { greeting: 'héllo' });
test.after(() => redis.stop());

// A command is a list of words, or a text with spaces between them.
function session(server = redis) {
  return {
    state: server.initial,
    async step(commands, more) {
      const words = commands.map((one) => (Array.isArray(one) ? one : one.split(' ')));
      const request = { commands: words, database: 0, protocol: 2, now_ms: start_ms, ...more };
      const answer = await server.answer({ state: this.state, request: contents.add(request) });
      this.state = answer.state;
      return { ...answer, ...contents.get(answer.result) };
    },
    async send(command, more) {
      const { reply, refused } = await this.step([command], more);
      return refused ? { refused } : read_frame(reply).value;
    },
    async expire(key) {
      this.state = (await server.answer({ state: this.state, expire: key })).state;
    },
    async key(id) {
      return (await server.answer({ state: this.state })).find((key) => key.id === id);
    },
  };
}
const lua = (source, ...keys) => ['EVAL', source, String(keys.length), ...keys];

test('a frame is read only when it is complete', () => {
  const text = '%1\r\n+a\r\n*3\r\n$4\r\n\r\n\xff\0\r\n$-1\r\n:-1\r\n';
  assert.deepEqual(read_frame(`${text}+next`).value, ['a', ['\r\n\xff\0', null, '-1']]);
  for (let end = 0; end < text.length; ++end)
    assert.equal(read_frame(text.slice(0, end)), undefined);
});

test('every type, every byte and every database survives a step', async () => {
  const one = session();
  const writes = [
    'SET s \xff\0',
    'RPUSH l b a',
    'SADD t y x',
    'HSET h b 1 a 2',
    'ZADD z 0.1 m -inf n',
  ];
  await one.step([...writes, 'XADD x * k v', 'XADD e MAXLEN 0 * k v', 'PFADD p a b'], {
    watched: [],
  });
  await one.send('SET s other', { database: 3 });
  assert.equal(await one.send('GET s'), '\xff\0');
  assert.deepEqual((await one.key('s')).items, [['\\xff\0']]);
  assert.deepEqual((await one.key('s (database 3)')).items, [['other']]);
  assert.equal((await one.step(['GET greeting'])).summary, 'héllo');
  assert.deepEqual(await one.send('LRANGE l 0 -1'), ['b', 'a']);
  assert.equal((await one.step(['HGETALL h'], { protocol: 3 })).reply[0], '%');
  assert.deepEqual((await one.key('z')).items.flat(), ['-inf', 'n', '0.1', 'm']);
  assert.equal(await one.send('XADD x MAXLEN ~ 9 * k w'), `${start_ms}-1`);
  assert.equal(await one.send('XADD e * k w'), `${start_ms}-1`);
  assert.equal(await one.send('PFCOUNT p'), '2');
  assert.deepEqual(await one.send('SCAN 0 MATCH [hlt] COUNT 1'), ['0', ['h', 'l', 't']]);
  assert.equal((await one.step(['FLUSHDB'])).changes.length, 9);
});

test('equal data has an equal hash, whatever its history and its server', async () => {
  const other_server = await start_redis(contents, { greeting: 'héllo' });
  const [one, other] = [session(), session(other_server)];
  const members = Array.from({ length: 600 }, (unused, i) => `m${i}`);
  await one.step([['SADD', 's', ...members], ['HSET', 'h', ...members], 'SET n 2'], {
    watched: [],
  });
  for (const command of ['INCR n', 'HSET h m2 x', 'INCR n']) await other.send(command);
  await other.send(['HSET', 'h', ...members]);
  await other.send(['SADD', 's', ...[...members].reverse()]);
  const replies = [await other.send('SMEMBERS s'), await other.send('HKEYS h')];
  other_server.stop();
  assert.equal(one.state, other.state);
  assert.deepEqual([await one.send('SMEMBERS s'), await one.send('HKEYS h')], replies);
});

test("times to live are exact, and follow the handler's clock", async () => {
  const one = session();
  const timer = async (command) => {
    const [{ after, has_new_ttl }] = (await one.step([command])).changes;
    return has_new_ttl ? after.ttl_ms : after.ttl_ms && 'kept';
  };
  assert.equal(await timer('SET k 1 PX 1'), 1);
  assert.equal(await timer('INCR k'), 'kept');
  assert.equal(await timer('PEXPIRE k 1'), 1);
  assert.equal(await timer(`PEXPIREAT k ${start_ms + 1234}`), 1234);
  assert.equal(await timer(`SET k 1 exat ${start_ms / 1000 + 7}`), 7000);
  assert.equal(await timer('SET k EX KEEPTTL'), 'kept');
  assert.equal(await timer('PERSIST k'), undefined);
  assert.equal(await timer(lua('redis.call("expire", KEYS[1], 30 * 2)', 'k')), 60_000);
  assert.equal(await one.send('TTL k', { now_ms: start_ms + 5000 }), '55');
  assert.deepEqual(await one.send(lua('return redis.call("time")')), [`${start_ms / 1000}`, '0']);
  assert.match(await one.send('SET k 1 EX 0'), /invalid expire time/);
  await one.send(`EXPIREAT k ${start_ms / 1000 - 1}`);
  assert.equal(await one.key('k'), undefined);
});

test('only a step that depends on a remaining time or on chance prevents a proof', async () => {
  const one = session();
  const reason = async (command) => (await one.step([command])).no_proof;
  for (const command of ['SET k 1 EX 60', 'INCR k', 'SADD s b a c', 'SMEMBERS s', 'TTL s']) {
    assert.equal(await reason(command), undefined);
  }
  assert.equal(await reason(lua('return redis.call("pttl", KEYS[1]) < 0', 'k')), undefined);
  assert.match(await reason('TTL k'), /TTL depends on a key's remaining time/);
  assert.match(await reason('RENAME k other'), /remaining time/);
  assert.match(await reason('SPOP s'), /SPOP has a random result/);
  assert.deepEqual(await one.send('SMEMBERS s'), ['b', 'c']);
  assert.match(await reason(lua('return math.random(1e9)')), /random/);
});

test('a script is known only in a state that has loaded it', async () => {
  const [one, source] = [session(), '#!lua flags=allow-key-locking\nreturn {#ARGV, ARGV[1]}'];
  const call = `EVALSHA ${sha1(source)} 0 a`;
  assert.equal(await one.send(['SCRIPT', 'load', source]), sha1(source));
  assert.deepEqual(await one.send(call), ['1', 'a']);
  assert.deepEqual(await one.send(`SCRIPT EXISTS ${sha1(source)} ${sha1('')}`), ['1', '0']);
  assert.match(await session().send(call), /^NOSCRIPT/);
  assert.match(await one.send(lua('\n\nreturn missing.field')), /user_script:3/);
});

test('a transaction fails after a write or an expiry of a watched key, or a bad command', async () => {
  const one = session();
  const transaction_after = async (interfere, commands = ['INCR n']) => {
    await one.send('SET k 1 EX 5');
    const { versions } = await one.step(['WATCH k']);
    await interfere();
    return read_frame((await one.step(commands, { watched: versions })).reply).value;
  };
  assert.deepEqual(await transaction_after(() => one.send('SET k 2 NX')), ['1']);
  assert.equal(await transaction_after(() => one.send('SET k 1 KEEPTTL')), null);
  assert.equal(await transaction_after(() => one.expire('k')), null);
  assert.match(await transaction_after(() => {}, ['INCR n', 'SET k']), /^EXECABORT/);
  assert.equal(await one.send('GET n'), '1');
});

test('an expired key is remembered, until a command would have deleted it', async () => {
  const one = session();
  await one.send('SET a 1 NX EX 9');
  await one.expire('a');
  assert.equal(await one.send('GET a'), null);
  assert.equal((await one.key('a')).has_expired, true);
  assert.equal(await one.send('DEL a'), '0');
  assert.equal(await one.key('a'), undefined);
});

test('a command that is newer than Redis 7.2 is refused by name, on any server', async () => {
  for (const command of ['INCREX c BYINT 1 EX 60', 'ARSET a 0 x', 'HEXPIRE h 9 FIELDS 1 f', 'JSON.SET j . 1'])
    assert.equal((await session().send(command)).refused, command.split(' ')[0]);
});

test('commands that leave the keys, or that would wait, are refused by name', async () => {
  const one = session();
  const commands = [
    'CONFIG GET dir',
    'REPLICAOF NO ONE',
    'MIGRATE a b c d e',
    'MODULE LIST',
    'SAVE',
    'DEBUG HELP',
    'SHUTDOWN',
    'ACL WHOAMI',
    'AUTH default x',
    'RESET',
    'SUBSCRIBE a',
    'MONITOR',
    'FUNCTION LIST',
    'XGROUP CREATE s g $ MKSTREAM',
    'BLPOP empty 0',
    'XREAD BLOCK 0 STREAMS s $',
    'NO.SUCH k',
  ];
  for (const command of commands) {
    assert.equal((await one.send(command)).refused?.split(' ')[0], command.split(' ')[0]);
  }
  assert.deepEqual(await one.send(lua('redis.pcall("migrate", "a", "b", "c", "d", "e")')), {
    refused: 'MIGRATE in a script',
  });
  assert.equal(await one.send('PUBLISH news hello'), '0');
  await one.send('RPUSH list a');
  assert.deepEqual(await one.send('BLPOP list 0'), ['list', 'a']);
});
