// A call that ran in a release, and that the real system accepts, still runs and gets a warning.
/* global Cache, Client, Database, Locks, Payments, log */
import assert from 'node:assert/strict';
import test from 'node:test';
import { simulate } from './harness.mjs';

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
]) {
  test(call, () => {
    const drive = `async ({ api, cache, db, locks }) => log(await ${call})`;
    const { log: logged, warnings } = simulate({ nodes, drive });
    assert.deepEqual(logged, [result]);
    assert.match(warnings.join(), /line \d+/);
    assert.match(warnings.join(), message);
  });
}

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
