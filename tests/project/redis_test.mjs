// The real packages ioredis and redis, against the simulated Redis and against a real one.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import test from 'node:test';
import { LoopbackServer, find_program, is_long_run } from '../parts/loopback_server.mjs';
import { here, netsplit, printed, write, write_endpoint } from './harness.mjs';
import { clients_of, run_program } from './oracle/redis_programs.mjs';

const program = find_program('redis-server');
if (!program) console.log('SKIPPED: the comparison with Redis needs its server (Debian: redis-server)');

test('random programs have the same results', { skip: !program }, async () => {
  write('programs.mjs', readFileSync(here('oracle/redis_programs.mjs'), 'utf8'));
  const server = new LoopbackServer({
    program, port_count: 1, ready: /Ready to accept connections/, options_for: ([port]) => ['--bind', '127.0.0.1', '--port', port, '--save', ''],
  });
  await server.start();
  const [require, url] = [createRequire(here('shop/package.json')), `redis://127.0.0.1:${server.ports[0]}`];
  const [ioredis, redis] = [new (require('ioredis'))(url), await require('redis').createClient({ url }).connect()];
  try {
    for (let batch = 0; batch < (is_long_run ? 20 : 1); ++batch) {
      const seeds = Array.from({ length: 10 }, (unused, i) => 10 * batch + i + 1);
      const real = [];
      for (const seed of seeds) await run_program(clients_of(ioredis, redis), seed, (line) => real.push(line));
      const file = write_endpoint(`import Redis from "ioredis"; import { createClient } from "redis"; import { after } from "next/server";
        import { clients_of, run_program } from "./programs.mjs";
        const [ioredis, redis] = [new Redis(), await createClient().connect()];
        export function POST() {
          after(async () => { await ioredis.ttl("a"); for (const seed of [${seeds}]) await run_program(clients_of(ioredis, redis), seed, console.log); });
          return new Response();
        }`);
      assert.deepEqual(printed(file, '--until', '5min').join('\n'), real.join('\n'));
      for (const ending of [',null]', 'EXECABORT', 'not an integer']) assert.ok(real.some((line) => line.includes('[["') && line.includes(ending)) || batch > 0, ending);
    }
  } finally {
    ioredis.disconnect();
    redis.destroy();
    await server.kill();
  }
});

const charge = (headers = '{}') => `fetch("https://bank.example/charges", { method: "POST", headers: ${headers}, body: "50" })
  .then((response) => response.ok ? response.text() : Promise.reject(new Error("try again")))`;
const options = 'export: "pay", requests: [{ arguments: [{ key: "k1" }], repeats: true }], responses: { "POST https://bank.example/charges": "paid" },';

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
    export async function act(user) { ${body} }`, `export: "act", requests: ${requests}, faultModel: {},`)]);
  assert.match(verify('await redis.multi().incrby(user, 5).expire(user, 30 * 86400).exec();', '[{ arguments: ["ada"], repeats: true }]'),
    /redis\["ada"\]\.value is "10", but would be "5"/);
  assert.match(verify('if (await redis.get("seat")) return { ok: false }; await redis.set("seat", user); return { ok: true };',
    '[{ arguments: ["ada"] }, { arguments: ["bob"] }]'), /^Broken: handles_concurrency is violated[^]*succeeded is true, but would be false/);
});

test('no lifetime excuses a key, except that of a lock which a crash has left to expire', () => {
  const verify = (status, body, more) => netsplit(status, ['verify', '--runs', '60', write_endpoint(`import { Redis } from "@upstash/redis";
    const redis = new Redis({ url: "https://test.upstash.io", token: "test", retry: false });
    export async function act(user) { ${body} }`, `export: "act", requests: [{ arguments: ["u1"], repeats: true }], ${more}`)]);
  const count = 'await redis.multi().incr("calls:" + user).expire("calls:" + user, 60).set(user, "on").exec();';
  assert.match(verify(1, count, 'faultModel: {},'), /redis\["calls:u1"\]\.value is "2"[^]*write: ignore: \["redis\.calls:\*"\]/);
  verify(0, count, 'faultModel: {}, ignore: ["redis.calls:*"],');
  const locked = (expiry) => `if (!await redis.set("lock", "1", { nx: true, ${expiry} })) throw new Error("busy");
    await redis.set(user, "on"); await redis.del("lock");`;
  verify(0, locked('ex: 600'), 'irregularities: 0,');
  assert.match(verify(1, locked(''), 'irregularities: 0,'), /Why: redis has \{expires=false, id=lock/);
});

test('ioredis sends a transaction again if its replies are lost', () => {
  assert.match(netsplit(1, ['verify', '--runs', '60', write_endpoint(`import Redis from "ioredis"; const redis = new Redis();
    export async function POST() { await redis.multi().incr("used").expire("used", 60).exec(); return new Response(); }`)]), /is "2", but would be "1"/);
});

test('a key may expire between two requests of a reference run', () => {
  netsplit(0, ['verify', '--runs', '300', write_endpoint(`import Redis from "ioredis"; const redis = new Redis();
    export async function POST() { await redis.set("seen", "1", "EX", 1); return new Response(); }`, 'requests: [{ repeats: true }, {}],')]);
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
  assert.match(verify(1, ''), /Why: POST bank\.example\/charges\(\) has .*\n.*\n.*\n +No fault[^]*:lock"/);
  verify(0, 'config.registerLambdaContext({ getRemainingTimeInMillis: () => 900_000 });');
});
