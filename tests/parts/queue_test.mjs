/* global Queue, given, log, outcome */
import assert from 'node:assert/strict';
import test from 'node:test';
import { assert_mistake, simulate } from './harness.mjs';

// Two workers log each body, and then call `handle(queue, receipt, body, ctx)`.
const queue_design = (options, drive, handle) => ({
  given: { reorders: false, duplicates: false, ...options },
  source: `const handle = ${handle};`,
  nodes: () => ({
    queue: Queue.with(given),
    worker: [class Worker {
      async Job(ctx, from, { body, receipt }) {
        log(body);
        await handle(ctx.parts.queue, receipt, body, ctx);
      }
    }, 2],
  }),
  drive,
  inspect: ({ queue }) => [queue.messages.length, queue.dead.length],
});
const run = (options, drive, handle, more) => simulate({ ...queue_design(options, drive, handle), ...more });
const timeline = ({ entries }) => entries.map(({ ms, value }) => `${Math.floor(ms / 1000)}s ${value}`);

const send_one = ({ queue }) => queue.send('Job', 'a');
const send_many = ({ queue }) => Promise.all(Array.from({ length: 40 }, (unused, i) => queue.send('Job', i)));
const many = Array.from({ length: 40 }, (unused, i) => i);
const sorted = (numbers) => [...numbers].sort((a, b) => a - b);
const remove = (queue, receipt) => queue.delete(receipt);

test('each message goes to either worker, once if the worker deletes it', () => {
  const result = run({}, send_many, remove);
  assert.deepEqual([result.log, result.state], [many, [0, 0]]);
  assert.equal(new Set(result.entries.map(({ node }) => node)).size, 2);
});

test('an undeleted message returns after 30 s with a new receipt', () => {
  const result = run({}, ({ queue }) => queue.send('Job', { order: 1 }), (queue, receipt) => log(receipt),
    { until: '70s', inspect: ({ queue }) => queue.messages });
  assert.deepEqual(result.entries.filter(({ value }) => value.order === 1).map(({ ms }) => ms), [100, 30_100, 60_100]);
  assert.equal(new Set(result.log.filter((value) => !value.order)).size, 3);
  assert.deepEqual(result.state, [{ order: 1 }]);
});

test('a delay postpones the first delivery', () => {
  assert.deepEqual(timeline(run({}, ({ queue }) => queue.send('Job', 'a', { delay: '5s' }), remove)), ['5s a']);
});

test('a message becomes a dead letter, and redrive starts its count again', () => {
  const result = run({ visibility: '2s', maxReceives: 2 }, async ({ queue }, ctx) => {
    await queue.send('Job', 'a');
    await ctx.sleep('10s');
    await queue.redrive();
  }, () => {}, { inspect: ({ queue }) => [queue.messages, queue.dead] });
  assert.deepEqual([timeline(result), result.state], [['0s a', '2s a', '10s a', '12s a'], [[], ['a']]]);
});

test('extend hides a message from now, but not with an old receipt', () => {
  assert.deepEqual(timeline(run({ visibility: '2s' }, send_one, async (queue, receipt, body, ctx) => {
    await ctx.sleep('1s');
    await queue.extend(receipt, '5s');
    await ctx.sleep('6s');
    log(await outcome(queue.extend(receipt, '5s')));
  }, { until: '10s' })), ['0s a', '6s a', '7s failed: expired receipt']);
});

test('an old receipt deletes some messages and not others', () => {
  const [left] = run({ visibility: '2s' }, send_many,
    (queue, receipt, body, ctx) => ctx.sleep('3s').then(() => queue.delete(receipt)), { until: '3500ms' }).state;
  assert.ok(left > 0 && left < 40, `${left} messages are left`);
});

test('by default, a standard queue reorders messages and repeats deleted ones', () => {
  const result = run({}, send_many, remove, { given: {} });
  assert.ok(result.log.length > 40);
  assert.notDeepEqual([...new Set(result.log)], many);
  assert.deepEqual([sorted(new Set(result.log)), result.state], [many, [0, 0]]);
});

test('a FIFO queue neither reorders nor repeats', () => {
  assert.deepEqual(run({}, ({ queue }) => Promise.all(Array.from({ length: 40 }, (unused, i) =>
    queue.send('Job', i, { group: 1, deduplicationId: i }))), remove, { given: { fifo: true } }).log, many);
});

test('a FIFO queue delivers one message of each group at a time', () => {
  assert.deepEqual(timeline(run({ fifo: true }, async ({ queue }) => {
    for (const body of ['a1', 'a2', 'b1']) await queue.send('Job', body, { group: body[0], deduplicationId: body });
  }, (queue, receipt, body, ctx) => ctx.sleep('2s').then(() => queue.delete(receipt)))), ['0s a1', '0s b1', '2s a2']);
});

test('a FIFO queue discards a repeated deduplicationId for five minutes', () => {
  assert.deepEqual(run({ fifo: true }, async ({ queue }, ctx) => {
    for (const [time, deduplicationId] of [['1s', 7], ['299s', '7'], ['2s', 7]])
      await ctx.sleep(time).then(() => queue.send('Job', time, { group: 1, deduplicationId }));
  }, remove).log, ['1s', '2s']);
});

test('a FIFO queue refuses an old receipt', () => {
  const result = run({ fifo: true, visibility: '2s' }, ({ queue }) => queue.send('Job', 'a', { group: 1, deduplicationId: 1 }),
    async (queue, receipt, body, ctx) => log(await ctx.sleep('3s').then(() => outcome(queue.delete(receipt)))), { until: '3500ms' });
  assert.deepEqual([result.log, result.state], [['a', 'a', 'failed: expired receipt'], [1, 0]]);
});

test('a FIFO queue refuses an expired receipt after the message is gone, but not a repeated deletion', () => {
  const send = ({ queue }) => queue.send('Job', 'a', { group: 1, deduplicationId: 1 });
  const delete_twice = async (queue, receipt, body, ctx) => {
    if (receipt === '1.1') await ctx.sleep('3s');
    log([await outcome(queue.delete(receipt)), await outcome(queue.delete(receipt))]);
  };
  const expired = ['failed: expired receipt', 'failed: expired receipt'];
  assert.deepEqual(run({ fifo: true, visibility: '2s' }, send, delete_twice).log, ['a', 'a', [null, null], expired]);
  assert.deepEqual(run({ fifo: true, visibility: '2s', maxReceives: 1 }, send, delete_twice).log, ['a', expired]);
});

test('a standard queue accepts a group, and delivers its messages concurrently', () => {
  assert.deepEqual(timeline(run({}, async ({ queue }) => {
    for (const body of 'ab') await queue.send('Job', body, { group: 'tenant' });
  }, () => {}, { until: '1s' })), ['0s a', '0s b']);
});

test('a delivery to a crashed worker counts as a receive', () => {
  const result = run({ maxReceives: 1 }, send_one, remove,
    { script: [{ at: '10ms', crash: 'worker' }, { at: '1s', restart: 'worker' }] });
  assert.deepEqual([result.log, result.state], [[], [0, 1]]);
});

test('mistakes are explained', () => {
  assert_mistake(queue_design({}, ({ queue }) => queue.send('Jop', 1), remove), /no service in the scenario has a handler named Jop/);
  assert_mistake(queue_design({}, ({ queue }) => queue.send('Job', 1, { deduplicationId: 1 }), remove), /queue.send .*deduplicationId/);
  assert_mistake(queue_design({ fifo: true }, ({ queue }) => queue.send('Job', 1, { delay: 1 }), remove), /queue.send .*delay/);
});

test('a delay of 15 minutes gets no warning', () => {
  const result = run({}, ({ queue }) => queue.send('Job', 'a', { delay: '15min' }), remove, { until: '1h' });
  assert.deepEqual([timeline(result), result.warnings], [['900s a'], []]);
});
