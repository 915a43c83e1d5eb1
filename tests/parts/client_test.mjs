/* global Client, Failure, given, log */
import assert from 'node:assert/strict';
import test from 'node:test';
import { simulate } from './harness.mjs';

// Each attempt logs its n. The shop refuses the orders in `refuses`, and answers `ignores` too late.
const run = (options, { count = 1, refuses = [], ignores = [], ...more } = {}) => simulate({
  given: { options, count, refuses, ignores },
  nodes: () => ({
    client: [Client.with({ call: ({ shop }, n) => { log(n); return shop.Order({ n }); }, ...given.options }), given.count],
    shop: class Shop {
      async Order(ctx, from, { n }) {
        if (given.refuses.includes(n)) throw new Failure('sold out');
        if (given.ignores.includes(n)) await ctx.sleep('4s');
        return 10 * n;
      }
    },
  }),
  inspect: ({ client }) => [client].flat().map((one) => [one.confirmed, one.refused, one.unknown, Object.entries(one.results).map(([n, value]) => [Number(n), value])]),
  ...more,
});
const timeline = ({ entries }) => entries.map(({ ms, node, value }) => `${ms} ${node} ${value}`);

test('by default, a client makes one call after 100 ms', () => {
  const result = run({});
  assert.deepEqual([timeline(result), result.state], [['100 client 1'], [[[1], [], [], [[1, 10]]]]]);
});

test('a client repeats only a call with an unknown outcome', () => {
  const result = run({ calls: 3 }, { refuses: [2], ignores: [3] });
  assert.deepEqual(timeline(result), ['100 client 1', '1100 client 2', '2100 client 3', '5600 client 3']);
  assert.deepEqual(result.state, [[[1], [2], [3], [[1, 10]]]]);
});

test('attempts and backoff set the retries', () => {
  assert.deepEqual(run({ at: 0, attempts: 3, backoff: '2s' }, { ignores: [1] }).entries.map(({ ms }) => ms), [0, 5000, 12_000]);
});

test('the clients of a group start together and share the numbers', () => {
  assert.deepEqual(timeline(run({ calls: 2, at: '1s', every: '2s' }, { count: 2 })),
    ['1000 client1 1', '1000 client2 2', '3000 client1 3', '3000 client2 4']);
});

test('a double submit starts the call twice and counts once', () => {
  const result = run({ doubleSubmit: true });
  assert.deepEqual([timeline(result), result.state], [['100 client 1', '100 client 1'], [[[1], [], [], [[1, 10]]]]]);
});

test('the run is long enough for the last call', () => {
  assert.deepEqual(run({ calls: 2, every: '1min' }, { ignores: [2], until: undefined }).state, [[[1], [], [2], [[1, 10]]]]);
});
