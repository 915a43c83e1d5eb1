/* global Locks, log */
import assert from 'node:assert/strict';
import test from 'node:test';
import { assert_mistake, reboot, simulate } from './harness.mjs';

const run = (drive, more) => simulate({ nodes: () => ({ locks: Locks }), drive, ...more });

test('a lock has one holder, and each grant has a larger token', () => {
  const result = run(async ({ locks }) => {
    const first = await locks.acquire('a');
    log([first, await locks.acquire('a'), await locks.acquire('b')]);
    log([await locks.release(first), await locks.release(first), await locks.acquire('a', { ttl: '1h' })]);
    log([await locks.renew(first), await locks.release(first)]);
  }, { inspect: ({ locks }) => [String(locks.holder('a')), locks.holder('b')] });
  assert.deepEqual(result.log, [
    [{ name: 'a', token: 1 }, null, { name: 'b', token: 2 }], [true, false, { name: 'a', token: 3 }], [false, false]]);
  assert.deepEqual(result.state, ['driver', null]);
});

test('a lease expires ten seconds after its last renewal', () => {
  assert.deepEqual(run(async ({ locks }, ctx) => {
    const lease = await locks.acquire('a');
    for (const time of ['9800ms', '9800ms', '10s']) log(await ctx.sleep(time).then(() => locks.renew(lease)));
  }).log, [true, true, false]);
});

test('a restart grants the whole ttl again', () => {
  assert.deepEqual(run(async ({ locks }, ctx) => {
    await locks.acquire('a');
    for (const time of ['3500ms', '1s']) log(await ctx.sleep(time).then(() => locks.acquire('a')));
  }, { nodes: () => ({ locks: Locks.with({ ttl: '2s' }) }), script: reboot('locks', 1900) }).log,
  [null, { name: 'a', token: 2 }]);
});

test('arguments that would be misread are refused', () => {
  for (const [drive, message] of [
    [({ locks }) => locks.release('a'), /lease in locks.release is "a"/],
    [({ locks }) => locks.renew(null), /lease in locks.renew is null/],
  ]) assert_mistake({ nodes: () => ({ locks: Locks }), drive }, message);
});
