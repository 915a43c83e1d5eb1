// A doubtful call or option that ran in a release still runs, and gets a warning.
/* global Cache, Client, Database, Locks, Payments, atMostOnce, log */
import assert from 'node:assert/strict';
import test from 'node:test';
import { assert_mistake, simulate } from './harness.mjs';

const nodes = () => ({
  cache: Cache.with({ entries: { n: 1 } }), locks: Locks, api: Payments,
  db: Database.with({ tables: { t: [{ id: 1, n: 10 }, { id: 2, n: null }] } }),
});

for (const [call, result, message] of [
  ['cache.set({ user: 1 }, 5).then(() => cache.get({ user: 2 }))', 5, /key in cache.\w+ is converted to \[object Object\]/],
  ['cache.get(null)', null, /key in cache.get is converted to text/],
  ['cache.delete("n", { ifValue: undefined })', true, /makes the command unconditional/],
  ['cache.increment("n", "2")', 3, /is a string: convert it/],
  ['cache.set("n", 2, { ttl: 45 })', true, /a number means microseconds/],
  ['locks.acquire(true)', { name: true, token: 1 }, /name in locks.acquire is converted/],
  ['api.charge(1, "50")', { action: 'charge', id: 1, amount: 50 }, /is a string: convert it/],
  ['api.charge(1, 5, { idempotencyKey: "" })', { action: 'charge', id: 1, amount: 5 }, /1 to 255 characters/],
  ['api.perform("ship", 1, { id: 2 })', { action: 'ship', id: 1 }, /another action or id, which is ignored/],
  ['api.put(1, null)', {}, /expected an object with fields/],
  ['db.delete("t", { n: {} })', 1, /the condition on n is empty/],
  ['db.delete("t", { n: { not: { a: 1 } } })', 1, /compares with a whole object/],
  ['db.delete("t", new Set([1]))', 2, /matches every row/],
  ['db.get("t", [1, 2])', null, /needs a string or an integer/],
  ['db.insert("t", { n: { add: 1 } }).then((id) => db.get("t", id))', { id: 3, n: { add: 1 } }, /stored as a value/],
  ['db.update("t", 1, { n: { add: "1" } }).then(() => db.get("t", 1))', { id: 1, n: 11 }, /is a string: convert it/],
  ['cache.set("n", 2, { ttl: 0 }).then(async (done) => [done, await cache.get("n")])', [true, null], /at least 1us.*Redis would reject/],
  ['cache.set("m", 2, { ifAbsent: true, ifValue: null })', false, /either ifAbsent or ifValue. Redis would reject/],
  ['cache.increment("n", null)', 1, /amount in cache.increment is null.*Redis would reject/],
  ['cache.increment("n", { ttl: "1s" })', '1[object Object]', /as in increment\(key, 1, { ttl/],
  ['cache.expire("m", -1)', false, /ttl in cache.expire is -1/],
  ['locks.acquire("")', { name: '', token: 1 }, /is empty. etcd would reject/],
  ['locks.acquire("a", { ttl: "500ms" }).then(() => ctx.sleep("1s")).then(() => locks.acquire("a"))', null, /"500ms".*etcd rounds it up/],
  ['api.charge(1, 0)', { action: 'charge', id: 1, amount: 0 }, /is 0: expected a positive integer.*Stripe would reject/],
  ['api.refund(1, -5)', { action: 'refund', id: 1, amount: -5 }, /amount in api.refund is -5/],
  ['api.charge(1, { cents: 5 })', { action: 'charge', id: 1, amount: { cents: 5 } }, /amount in api.charge is {"cents":5}/],
  ['api.charge(1, 5, { idempotencyKey: "k".repeat(256) })', { action: 'charge', id: 1, amount: 5 }, /is 256: expected 1 to 255 characters. Stripe would reject/],
  ['db.insert("t", { id: null })', 3, /the id is null.*PostgreSQL would reject/],
  ['db.insert("t", 7).then((id) => db.get("t", id))', { id: 3 }, /expected an object with columns/],
  ['db.update("t", 1, 7)', 1, /expected an object with columns/],
  ['db.insert(7, { id: 1 }).then(() => db.select(7))', [{ id: 1 }], /must be a table's name/],
  ['db.update("t", 1, { n: { add: "x" } }).then(() => db.get("t", 1))', { id: 1, n: '10x' }, /the addition to n is "x"/],
  ['db.insert("t", { n: { add: "x" } }, { onConflict: "update" }).then((id) => db.get("t", id))', { id: 3, n: '0x' }, /the addition to n is "x"/],
  ['db.insert("t", { id: 3, n: "a" }).then(() => db.update("t", 3, { n: { add: 1 } })).then(() => db.get("t", 3))',
    { id: 3, n: 'a1' }, /does not hold a number. PostgreSQL would reject/],
]) {
  test(call, () => {
    const drive = `async ({ api, cache, db, locks }, ctx) => log(await ${call})`;
    const { log: logged, warnings } = simulate({ nodes, drive });
    assert.deepEqual(logged, [result]);
    assert.match(warnings.join(), /line \d+/);
    assert.match(warnings.join(), message);
  });
}

// The worker logs the bodies or values that it gets, and leaves each message in the queue.
const worker = `class Worker {
  Job(ctx, from, { body, records }) { log(records?.map(({ value }) => value) ?? body); }
}`;
const fifo = 'Queue.with({ fifo: true, maxReceives: 1 })';
const twice = (options) => `Promise.all([1, 2].map(() => part.send("Job", "a", ${options})))`;
const send = 'part.send("Job", "a")';
const insert_two = 'part.insert("t", { n: 1 }).then(() => part.insert("t", { n: 2 })).then(log)';

for (const [part, call, timeline, message] of [
  ['Queue.with({ visibility: "24h" })', send, ['0min "a"', '1440min "a"'], /visibility of Queue is "24h".*SQS would reject/],
  ['Queue.with({ maxReceives: 0 })', send, ['0min "a"'], /maxReceives of Queue is 0/],
  ['Queue.with({ maxReceives: 1001, visibility: "12h" })', send, ['0min "a"', '720min "a"', '1440min "a"'], /expected 1 to 1000. SQS would reject/],
  ['Queue.with({ maxReceives: 1 })', 'part.send("Job", "a", { delay: "1h" })', ['60min "a"'], /at most 15min. SQS would reject/],
  ['Queue.with({ maxReceives: 1 })', 'part.send("Job", "")', ['0min ""'], /body in part.send/],
  ['Queue.with({ maxReceives: 2 })', `${send}.then(() => part.extend("1.1", "13h"))`, ['0min "a"', '780min "a"'], /at most 12h/],
  ['Queue', 'part.delete(7).then(() => log("done"))', ['0min "done"'], /receipt in part.delete is 7/],
  [fifo, twice('{}'), ['0min "a"', '0min "a"'], /group in part.send is undefined.*SQS would reject/],
  [fifo, twice('{ group: 1 }'), ['0min "a"', '0min "a"'], /deduplicationId in part.send is undefined/],
  [fifo, twice('{ group: "a b", deduplicationId: 1 }'), ['0min "a"'], /without spaces/],
  ['Topic.with({ partitions: "2" })', 'part.append("Job", "a")', ['0min ["a"]'], /partitions of Topic is "2".*Kafka would reject/],
  ['Topic.with({ session: 0 })', 'log(1)', ['0min 1'], /session of Topic is 0/],
  ['Locks.with({ ttl: "2500ms" })', 'part.acquire("a").then(({ token }) => log(token))', ['0min 1'], /"2500ms".*etcd rounds it up/],
  ['Api.with({ keyLifetime: Infinity })', 'part.put(1, { n: 1 }).then(log)', ['0min {"n":1}'], /needs this option fails/],
  ['Database.with({ tables: { t: [{ id: 1, n: 1 }, { id: 1, n: 2 }] } })', 'part.select("t").then(log)', ['0min [{"id":1,"n":2}]'], /have the same id/],
  ['Database.with({ tables: { t: [{ id: null }] } })', 'part.select("t").then(log)', ['0min [{"id":null}]'], /has the id null/],
  ['Database.with({ unique: ["n"] })', insert_two, ['0min 2'], /a list for each table/],
  ['Database.with({ unique: { t: [1, []] } })', insert_two, ['0min 2'], /unique keys of t are malformed/],
  ['Database.with({ unique: { t: [{ column: "n" }] } })', insert_two, ['0min 2'], /unique keys of t are malformed/],
]) {
  test(`${part}: ${call}`, () => {
    const { entries, warnings } = simulate({
      source: worker, nodes: `() => ({ part: ${part}, worker: Worker })`, until: '25h',
      drive: `async ({ part }) => { await ${call}; }`,
    });
    assert.deepEqual(entries.map(({ ms, value }) => `${Math.floor(ms / 60_000)}min ${JSON.stringify(value)}`), timeline);
    assert.match(warnings.join(), /line \d+/);
    assert.match(warnings.join(), message);
  });
}

test('a property with a slip keeps its verdict', () => {
  for (const [always, violated, message] of [
    [() => ({ p: atMostOnce(() => [1, 1], { message: 'twice' }) }), ['p'], /atMostOnce ignores the option message/],
    [() => ({ p() { atMostOnce(() => [1, 1]); } }), [], /p creates a helper but never applies it/],
  ]) {
    const { violations, warnings } = simulate({ nodes, always });
    assert.deepEqual(Object.keys(violations), violated);
    assert.match(warnings.join(), message);
  }
});

test('the checks that a part of version 0.4.0 imports still throw', () => {
  for (const check of ['that("x", 1, false, "two")', 'integer("x", "a", "two")', 'count("x", 0)', 'duration("x", "2s", { max: "1s" })'])
    assert_mistake({ source: 'import { checked } from "netsplit/parts";', nodes, drive: `() => checked.${check}` }, /x is .*: expected/);
});

test('a lease may last for a range of times', () => {
  assert.deepEqual(simulate({
    nodes, drive: async ({ locks }) => log(await locks.acquire('a', { ttl: ['3s', '4s'] })),
  }).log, [{ name: 'a', token: 1 }]);
});

test('a schedule that replaces the calls of the clients gets a warning', () => {
  const clients = () => ({ client: Client.with({ call: () => {} }), cache: Cache });
  assert.match(simulate({ nodes: clients, script: [{ at: '1s', crash: 'cache' }] }).warnings.join(),
    /line \d+.*replaces the clients' calls/);
  assert.deepEqual(simulate({ nodes: clients, until: '1s', script: [{ at: '0', traffic: '2/s' }] }).warnings, []);
});
