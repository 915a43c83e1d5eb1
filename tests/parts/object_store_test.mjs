/* global ObjectStore, given, log, outcome */
import assert from 'node:assert/strict';
import test from 'node:test';
import { assert_mistake, reboot, simulate } from './harness.mjs';

const nodes = () => ({ bucket: ObjectStore.with({ objects: { 'a/1': 'old' }, ...given }) });
const inspect = ({ bucket }) => Object.fromEntries(bucket.keys.map((key) => [key, bucket.object(key)]));
const run = (drive, more) => simulate({ nodes, drive, inspect, ...more });

test('the last write replaces the whole object, and survives a crash', () => {
  const result = run(async ({ bucket }) => {
    await bucket.put(1, { a: 1 });
    const { etag } = await bucket.put('1', { b: 2 });
    const object = await bucket.get(1);
    log([object.body, object.etag === etag, await bucket.get('none')]);
    for (const key of ['a/1', 'none']) await bucket.delete(key);
  }, { script: reboot('bucket', 2000) });
  assert.deepEqual([result.log, result.state], [[[{ b: 2 }, true, null]], { 1: { b: 2 } }]);
});

test('a list is ordered, and has pages', () => {
  assert.deepEqual(run(async ({ bucket }) => {
    for (const key of ['b', 'a/2', 'a/10']) await bucket.put(key, '');
    log([await bucket.list(), await bucket.list('a/', { limit: 2 }), await bucket.list('a/', { startAfter: 'a/10' })]);
  }).log, [[['a/1', 'a/10', 'a/2', 'b'], ['a/1', 'a/10'], ['a/2']]]);
});

test('ifNoneMatch lets one writer create a key, and refuses even its own retry', () => {
  const result = run(async ({ bucket }) => {
    for (const body of [1, 1, 2]) log(await outcome(bucket.put('k', body, { ifNoneMatch: '*' }).then(() => 'ok')));
  });
  assert.deepEqual([result.log, result.state.k], [['ok', 'failed: precondition failed', 'failed: precondition failed'], 1]);
});

test('ifMatch compares the content, so it misses a change that was undone', () => {
  assert.deepEqual(run(async ({ bucket }) => {
    const { etag: ifMatch } = await bucket.get('a/1');
    const attempt = async (call) => log(await outcome(call.then(() => 'ok')));
    await attempt(bucket.put('a/1', 'new', { ifMatch }));
    await attempt(bucket.put('a/1', 'newer', { ifMatch }));
    await attempt(bucket.delete('a/1', { ifMatch }));
    await attempt(bucket.put('a/1', 'old', { ifMatch: null }));
    await attempt(bucket.delete('a/1', { ifMatch }));
    await attempt(bucket.put('a/1', 'new', { ifMatch }));
  }).log, ['ok', 'failed: precondition failed', 'failed: precondition failed', 'ok', 'ok', 'failed: not found']);
});

test('with errors, a server error may have an effect, and a conflict has none', () => {
  const result = run(async ({ bucket }) => {
    for (let key = 0; key < 60; ++key)
      log(`${await outcome(bucket.put(key, 1, { ifNoneMatch: '*' }).then(() => 'ok'))}, ${(await bucket.get(key))?.body}`);
  }, { given: { errors: true } });
  assert.deepEqual([...new Set(result.log)].sort(),
    ['failed: conflict, undefined', 'ok, 1', 'unknown: server error, 1', 'unknown: server error, undefined']);
});

test('mistakes in calls are explained', () => {
  for (const [drive, message] of [
    [({ bucket }) => bucket.put(null, 1), /key is null/],
    [({ bucket }) => bucket.put('k'), /the body in this call to bucket is undefined/],
    [({ bucket }) => bucket.put('k', 1, { ifNoneMatch: true }), /ifNoneMatch must be "\*"/],
    [({ bucket }) => bucket.put('k', 1, { ifMatch: { etag: 'x' } }), /ifMatch needs an ETag/],
    [({ bucket }) => bucket.delete('k', { ifNoneMatch: '*' }), /has no option ifNoneMatch/],
    [({ bucket }) => bucket.list({ prefix: 'a' }), /must be strings/],
  ]) assert_mistake({ nodes, drive }, message);
});
