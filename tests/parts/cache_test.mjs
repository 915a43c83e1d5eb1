/* global Cache, Client, Failure, given, log, outcome */
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, outcomes, reboot, simulate } from './harness.mjs';

const run = (options, drive, more) => simulate({
  given: options, nodes: () => ({ cache: Cache.with(given) }), drive,
  inspect: ({ cache }) => Object.fromEntries(cache.entries), ...more,
});

test('get, set and increment', () => {
  const result = run({ entries: { price: 5 } }, async ({ cache }) => {
    log([await cache.get('price'), await cache.get('none')]);
    log([await cache.set('price', 6, { ifAbsent: true }), await cache.set(1, { a: [0] }, { ifAbsent: true }), await cache.get('1')]);
    log([await cache.increment('n'), await cache.increment('price', -2), await outcome(cache.increment(1))]);
  }, { inspect: ({ cache }) => [cache.value('price'), cache.value('none')] });
  assert.deepEqual(result.log, [[5, null], [false, true, { a: [0] }], [1, 3, 'failed: not a number']]);
  assert.deepEqual(result.state, [3, null]);
});

test('set compares the value', () => {
  assert.deepEqual(run({ entries: { a: 1 } }, async ({ cache }) =>
    log([await cache.set('a', 2, { ifValue: 0 }), await cache.set('b', 2, { ifValue: 1 }), await cache.set('a', 3, { ifValue: 1 }), await cache.get('a')])).log,
  [[false, false, true, 3]]);
});

test('delete and expire compare the value', () => {
  const result = run({ entries: { a: 1, b: 1, c: 1, d: 1 } }, async ({ cache }) => {
    log([await cache.delete('a', { ifValue: 2 }), await cache.delete('b', { ifValue: 1 }), await cache.delete('b'), await cache.delete('c')]);
    log([await cache.expire('a', '1s', { ifValue: 2 }), await cache.expire('b', '1s'), await cache.expire('d', '1s', { ifValue: 1 })]);
  });
  assert.deepEqual([result.log, result.state], [[[false, true, false, true], [false, false, true]], { a: 1 }]);
});

test('a key expires after its ttl, which set removes and increment keeps', () => {
  const result = run({}, async ({ cache }, ctx) => {
    await Promise.all(['plain', 'set', 'counted'].map((key) => cache.set(key, 1, { ttl: '2s' })));
    await Promise.all([cache.set('set', 2), cache.increment('counted')]);
    await ctx.sleep('1750ms');
    log([await cache.get('plain'), await cache.get('plain')]);
  });
  assert.deepEqual([result.log, result.state], [[[1, null]], { set: 2 }]);
});

test('increment sets a ttl only if the key has none', () => {
  assert.deepEqual(run({}, async ({ cache }, ctx) => {
    for (const time of [0, '1s', '1s', '1s']) log(await ctx.sleep(time).then(() => cache.increment('n', 1, { ttl: '2s' })));
  }).log, [1, 2, 1, 2]);
});

test('a crash loses every key, even the initial ones', () => {
  assert.deepEqual(run({ entries: { a: 1 } }, ({ cache }) => cache.set('b', 1), { script: reboot('cache', 1000) }).state, {});
});

for (const [eviction, expected] of [
  ['any', ['[true,"ac"]', '[true,"bc"]']], ['expiring', ['[true,"ac"]']], ['none', ['["failed: out of memory","ab"]']],
]) {
  test(`a full cache with the eviction "${eviction}"`, () => {
    assert.deepEqual(outcomes(6, (seed) => {
      const result = run({ capacity: 2, eviction, entries: { a: 1 } }, async ({ cache }) => {
        await cache.set('b', 1, { ttl: '1h' });
        await cache.set('a', 2);
        log(await outcome(cache.set('c', 1)));
      }, { seed });
      return [result.log[0], Object.keys(result.state).sort().join('')];
    }), expected);
  });
}

test('a write fails if no key is expiring', () => {
  assert.deepEqual(run({ capacity: 1, eviction: 'expiring', entries: { a: 1 } },
    async ({ cache }) => log(await outcome(cache.increment('b')))).log, ['failed: out of memory']);
});

// A gateway admits one call in each window. `count` returns the number of calls so far.
const verify_rate_limiter = (count) => netsplit('verify', {
  source: `const count = ${count};`,
  nodes: () => ({
    user: Client.with({ calls: 2, attempts: 1, call: ({ gateway }) => gateway.Request({}) }),
    gateway: class Gateway {
      async Request(ctx) { if (await count(ctx.parts.cache) > 1) throw new Failure('too many requests'); }
    },
    cache: class Counters extends Cache { static crashes = false; },
  }),
  always: () => ({ limited: ({ parts: { user } }) => user.confirmed.length > 1 ? 'Two calls were admitted.' : undefined }),
  eventually: () => ({ reset: ({ parts: { cache } }) => cache.value('calls') ? 'The counter never expires.' : undefined }),
  longestFault: '5s',
}, '--runs', '200', '--threads', '1');

test('verify finds the bugs of a rate limiter, and passes an increment with a ttl', () => {
  assert.match(verify_rate_limiter(async (cache) => {
    const calls = await cache.get('calls') + 1;
    await cache.set('calls', calls, { ttl: '30s' });
    return calls;
  }).stdout, /Two calls were admitted/);
  assert.match(verify_rate_limiter(async (cache) => {
    const calls = await cache.increment('calls');
    if (calls === 1) await cache.expire('calls', '30s');
    return calls;
  }).stdout, /The counter never expires/);
  const { status, stdout } = verify_rate_limiter((cache) => cache.increment('calls', 1, { ttl: '30s' }));
  assert.equal(status, 0, stdout);
});
