// The real packages ioredis, redis and @upstash/redis, against a private Redis server.
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, printed, write_endpoint } from './harness.mjs';

test('each client gets its own types of reply, in both protocols and over REST', () => {
  const file = write_endpoint(`import IoRedis from "ioredis"; import { createClient } from "redis"; import { Redis } from "@upstash/redis";
    export async function POST() {
      const print = (value) => console.log(JSON.stringify(value));
      for (const protocol of [2, 3]) {
        const io = new IoRedis("redis://user:password@cache.example:6380/" + protocol, { protocol });
        const node = await createClient({ url: "rediss://cache.example", database: protocol, RESP: protocol }).connect();
        io.defineCommand("twice", { numberOfKeys: 1, lua: "return redis.call('hincrby', KEYS[1], 'n', 2)" });
        await io.multi().hset("h", "name", "é").zadd("z", 1.5, "m").set("b", Buffer.from([255, 0])).exec();
        await node.watch("h");
        print([await io.twice("h"), await io.twice("h"), await node.hGetAll("h"), await node.zScore("z", "m"),
          [...await io.getBuffer("b")], await node.multi().del("h").exec().catch((error) => error.constructor.name)]);
        await Promise.all([io.quit(), node.close()]);
      }
      const rest = new Redis({ url: "https://test.upstash.io", token: "test" });
      print([await rest.multi().hset("h", { user: { name: "é" } }).hgetall("h").exec(),
        await Promise.all([rest.get("missing"), rest.get("initial"), rest.eval("return {1, ARGV[1]}", [], ["OK"])]),
        await rest.incr("h").catch((error) => /WRONGTYPE/.test(error.message))]);
      return new Response();
    }`, 'redis: { initial: "text" },');
  const over_socket = '[2,4,{"n":"4","name":"é"},1.5,[255,0],"WatchError"]';
  assert.deepEqual(printed(file, '--until', '1min'), [over_socket, over_socket, '[[1,{"user":{"name":"é"}}],[null,"text",[1,"OK"]],true]']);
});

const verify_ioredis = (status, body, options) => netsplit(status, ['verify', '--runs', '60', write_endpoint(`import Redis from "ioredis"; const redis = new Redis();
  export async function act(user) { ${body} }`, `export: "act", process: "fresh", ${options}`)]);

test('a script is atomic, and the same commands without it are not', () => {
  const options = 'requests: [{ arguments: ["ada"] }, { arguments: ["bob"] }], faultModel: {},';
  const script = "redis.call('hset', KEYS[1], 'n', (redis.call('hget', KEYS[1], 'n') or 0) + 1)";
  assert.match(verify_ioredis(0, `await redis.eval("${script}", 1, "visits");`, options), /^Done: proved/);
  assert.match(verify_ioredis(1, 'await redis.hset("visits", "n", Number(await redis.hget("visits", "n")) + 1);', options),
    /redis\["visits"\]\.value\.n is 1, but would be 2[^]*redis\.hset\("visits", "n", "1"\) → 1\n +entries\["visits"\]\["n"\]: null → "1"/);
});

test('a script must release only the lock of its own request', () => {
  const verify = (status, condition) => verify_ioredis(status, `for (let attempt = 0; attempt < 2; ++attempt) try {
      if (!await redis.set("lock", user, "EX", 600, "NX")) continue;
      const count = Number(await redis.get("count"));
      await new Promise((resolve) => setTimeout(resolve, 1000));
      return void await redis.set("count", count + 1);
    } finally { await redis.eval("if ${condition} then redis.call('del', KEYS[1]) end", 1, "lock", user); }
    throw new Error("busy");`, 'requests: [{ arguments: ["ada"] }, { arguments: ["bob"] }], faultModel: {}, mayFail: true,');
  verify(0, "redis.call('get', KEYS[1]) == ARGV[1]");
  assert.match(verify(1, "redis.call('get', KEYS[1])"), /redis\["count"\]/);
});

test('a reply that depends on a remaining time prevents a proof, and a subscription is refused', () => {
  const options = 'requests: [{ arguments: ["ada"] }], faultModel: {},';
  assert.match(verify_ioredis(0, 'await redis.setex(user, 60, "1"); await redis.ttl(user);', options), /^No proof +the Redis command TTL depends on/m);
  assert.match(verify_ioredis(3, 'await redis.subscribe(user);', options), /route\.ts:2: Netsplit does not support the Redis command SUBSCRIBE/);
});

const charge = (headers = '{}') => `fetch("https://bank.example/charges", { method: "POST", headers: ${headers}, body: "50" })
  .then((response) => response.ok ? response.text() : Promise.reject(new Error("try again")))`;
const options = 'export: "pay", process: "fresh", requests: [{ arguments: [{ key: "k1" }], repeats: true }], responses: { "POST https://bank.example/charges": "paid" },';

test("the essay's snippet charges twice because both requests miss the key, and the essay's fix is proved", () => {
  const verify = (status, headers) => netsplit(status, ['verify', '--runs', '60', write_endpoint(`import Redis from "ioredis"; const redis = new Redis();
    export async function pay({ key }) {
      const saved = await redis.get(key);
      if (saved) return saved;
      const paid = await ${charge(headers)};
      await redis.setex(key, 86400, paid);
      return paid;
    }`, options)]);
  assert.match(verify(1), /✗ handles_concurrency.*\n +Why: POST bank\.example\/charges\(\) has .*\n.*\n.*\n +No fault[^]*(route\.ts:3: redis\.get\("k1"\) → null[^]*){2}route\.ts:5: fetch/);
  assert.match(verify(0, '{ "Idempotency-Key": key }'), /^Done: proved/);
});

test('a lasting counter and a refusal with the status 200 are compared too, also over the REST API of Upstash', () => {
  const verify = (body, requests) => netsplit(1, ['verify', '--runs', '20', write_endpoint(`import { Redis } from "@upstash/redis";
    const redis = new Redis({ url: "https://test.upstash.io", token: "test" });
    export async function act(user) { ${body} }`, `export: "act", process: "fresh", requests: ${requests}, faultModel: {},`)]);
  assert.match(verify('await redis.multi().incrby(user, 5).expire(user, 30 * 86400).exec();', '[{ arguments: ["ada"], repeats: true }]'),
    /redis\["ada"\]\.value is 10, but would be 5/);
  assert.match(verify('if (await redis.get("seat")) return { ok: false }; await redis.set("seat", user); return { ok: true };',
    '[{ arguments: ["ada"] }, { arguments: ["bob"] }]'), /^Broken: handles_concurrency is violated[^]*succeeded is true, but would be false/);
});

test('no lifetime excuses a key, except that of a lock which a crash has left to expire', () => {
  const verify = (status, body, more) => netsplit(status, ['verify', '--runs', '60', write_endpoint(`import { Redis } from "@upstash/redis";
    const redis = new Redis({ url: "https://test.upstash.io", token: "test", retry: false });
    export async function act(user) { ${body} }`, `export: "act", process: "fresh", requests: [{ arguments: ["u1"], repeats: true }], ${more}`)]);
  const count = 'await redis.multi().incr("calls:" + user).expire("calls:" + user, 60).set(user, "on").exec();';
  assert.match(verify(1, count, 'faultModel: {},'), /redis\["calls:u1"\]\.value is 2,[^]*write: mayRepeat: \["redis\.calls:\*"\]/);
  verify(0, count, 'faultModel: {}, ignore: ["redis.calls:*"],');
  const locked = (expiry) => `if (!await redis.set("lock", "1", { nx: true, ${expiry} })) throw new Error("busy");
    await redis.set(user, "on"); await redis.del("lock");`;
  verify(0, locked('ex: 600'), 'irregularities: 0,');
  assert.match(verify(1, locked(''), 'irregularities: 0,'), /Why: redis has \{expires=false, id=lock/);
});

test('ioredis sends a transaction again if its replies are lost', () => {
  assert.match(netsplit(1, ['verify', '--runs', '60', write_endpoint(`import Redis from "ioredis"; const redis = new Redis();
    export async function POST() { await redis.multi().incr("used").expire("used", 60).exec(); return new Response(); }`)]), /is 2, but would be 1/);
});

test('a key may expire between two requests of a reference run', () => {
  netsplit(0, ['verify', '--runs', '300', write_endpoint(`import Redis from "ioredis"; const redis = new Redis();
    export async function POST() { await redis.set("seen", "1", "EX", 1); return new Response(); }`, 'process: "fresh", requests: [{ repeats: true }, {}],')]);
});

// https://github.com/aws-powertools/powertools-lambda-typescript/issues/5678
test('Powertools 2.35.0 runs a function twice if its record has no deadline', () => {
  const verify = (status, setup) => netsplit(status, ['verify', '--runs', '20', write_endpoint(`import { createClient } from "redis";
    import { IdempotencyConfig, makeIdempotent } from "@aws-lambda-powertools/idempotency";
    import { CachePersistenceLayer } from "@aws-lambda-powertools/idempotency/cache";
    const [client, config] = [await createClient().connect(), new IdempotencyConfig({})];
    ${setup}
    export const pay = makeIdempotent(async () => ${charge()}, { persistenceStore: new CachePersistenceLayer({ client }), config });`,
  `${options} faultModel: {},`)]);
  assert.match(verify(1, ''), /No fault[^]*:lock"[^]*calls of POST bank\.example\/charges.*: 1 → 2/);
  verify(0, 'config.registerLambdaContext({ getRemainingTimeInMillis: () => 900_000 });');
});
