/* global Topic, Failure, given, log, outcome */
import assert from 'node:assert/strict';
import test from 'node:test';
import { assert_mistake, outcomes, reboot, simulate } from './harness.mjs';

// Two readers log the values of each batch, and then call `handle(records, is_first_reader, ctx)`.
const topic_design = (options, drive, handle = () => {}) => ({
  given: options,
  source: `const handle = ${handle};`,
  nodes: () => ({
    topic: Topic.with(given),
    reader: [class Reader {
      async Event(ctx, from, { records }) {
        log(records.map(({ value }) => value));
        await handle(records, ctx.self.name === 'reader1', ctx);
      }
      Other() {}
    }, 2],
  }),
  drive,
});
const run = (options, drive, handle, more) => simulate({ ...topic_design(options, drive, handle), ...more });
const timeline = ({ entries }) => entries.map(({ ms, node, value }) => `${Math.floor(ms / 1000)}s ${node} ${value}`);
const append_three = ({ topic }) => topic.append('Event', ['a', 'b', 'c']);

test('the next batch follows when the handler has returned, and a repeated append adds a record', () => {
  const result = run({}, async ({ topic }) => {
    for (const value of ['a', 'a', 'b']) await topic.append('Event', value);
  }, (records, first, ctx) => ctx.sleep('2s'), { inspect: ({ topic }) => topic.records });
  assert.deepEqual(timeline(result), ['0s reader1 a', '2s reader1 a,b']);
  assert.deepEqual(result.state, ['a', 'a', 'b'].map((value, offset) => ({ partition: 0, offset, value })));
});

test('a key selects the partition, and each partition has one reader', () => {
  const { entries, state } = run({ partitions: 2 }, async ({ topic }) => {
    for (const key of [...'abcdefabcdef', 1, 2, 1, 2]) await topic.append('Event', key, { partitionKey: key });
  }, undefined, { inspect: ({ topic }) => [0, 1].map((i) => topic.records.filter((one) => one.partition === i).map((one) => one.value)) });
  assert.ok(state.every((keys) => keys.length > 2 && keys.every((key) => keys.filter((other) => other === key).length === 2)));
  assert.deepEqual(['reader1', 'reader2'].map((name) => entries.flatMap(({ node, value }) => node === name ? value : [])), state);
});

test('every service with the handler gets every record', () => {
  assert.deepEqual(timeline(run({}, append_three, undefined, {
    nodes: () => ({
      topic: Topic,
      mail: class Mail { Event(ctx, from, { records }) { log(records.map(({ offset }) => offset)); } },
      audit: class Audit { Event(ctx, from, { records }) { log(records.map(({ partition }) => partition)); } },
    }),
  })).sort(), ['0s audit 0,0,0', '0s mail 0,1,2']);
});

const append_slowly = async ({ topic }, ctx) => {
  for (const value of ['a', 'b', 'c']) await topic.append('Event', value).then(() => ctx.sleep('1s'));
};
// The batches that the second reader gets, for some seeds.
const repeated = (options, handle, more) => outcomes(16, (seed) => run(options, append_slowly, handle, { seed, ...more })
  .entries.filter(({ node }) => node === 'reader2').flatMap(({ value }) => value).join('')).map((text) => JSON.parse(text));

test('a failed batch is repeated on the next reader, unless it was committed before', () => {
  const fail = ([{ value }], first) => { if (first && value === 'c') throw new Failure('broken'); };
  assert.deepEqual(repeated({}, fail), ['abc', 'bc', 'c']);
  assert.deepEqual(repeated({ autoCommit: 'before' }, fail).slice(0, 2), ['', 'abc']);
});

test('with commitsFailed, the automatic commit may skip a batch whose handler has failed', () => {
  const timed_out = ([{ value }], first) => { if (first && value === 'c') throw new Failure('timeout', { unknown: true }); };
  const hangs = ([{ value }], first, ctx) => first && value === 'c' && ctx.sleep('1h');
  assert.ok(repeated({ commitsFailed: true }, timed_out).includes(''));
  assert.deepEqual(repeated({ commitsFailed: true, autoCommit: 'off' }, timed_out), ['abc']);
  assert.deepEqual(repeated({ commitsFailed: true, session: '5s' }, hangs), ['abc', 'bc', 'c']);
});

test('the automatic commit is periodic, so a crash repeats any number of recent batches', () => {
  assert.deepEqual(repeated({}, undefined, { script: reboot('reader1', 3000) }), ['', 'abc', 'bc', 'c']);
  assert.deepEqual(repeated({}, undefined, { script: reboot('reader1', 8000) }), ['']);
});

test('a restarted reader gets no batch beyond the committed offset', () => {
  assert.deepEqual(timeline(run({ autoCommit: 'off' }, append_slowly, undefined, { script: reboot('reader1', 500) })),
    ['0s reader1 a', '4s reader2 a,b,c']);
});

test('a commit covers the earlier records, and only a rebalance repeats the others', () => {
  const commit = (records, first, ctx) => ctx.parts.topic.commit(records[first ? 1 : 0]);
  assert.deepEqual(timeline(run({ autoCommit: 'off' }, append_three, commit)), ['0s reader1 a,b,c']);
  assert.deepEqual(timeline(run({ autoCommit: 'off' }, append_three, commit, { script: reboot('reader1', 60_000) })),
    ['0s reader1 a,b,c', '64s reader2 c']);
});

test('a reader discards a delayed batch of an earlier generation', () => {
  assert.deepEqual(timeline(run({ session: '5s' }, append_three, undefined, {
    nodes: () => ({ topic: Topic.with(given), reader: class Reader { Event(ctx, from, { records }) { log(records.length); } } }),
    script: [{ at: '10ms', delay: { label: 'Event' }, by: '20s' }],
  })), ['8s reader 3']);
});

test('a slow reader is expelled and keeps running, but cannot commit', () => {
  assert.deepEqual(timeline(run({ session: '5s' }, append_three, async (records, first, ctx) => {
    if (first) log(await ctx.sleep('10s').then(() => outcome(ctx.parts.topic.commit(records[0]))));
  })), ['0s reader1 a,b,c', '8s reader2 a,b,c', '10s reader1 failed: rebalanced']);
});

test('mistakes are explained', () => {
  assert_mistake(topic_design({}, ({ topic }) => topic.append('Evnt', 1)), /no service in the scenario has a handler named Evnt/);
  assert_mistake(topic_design({}, ({ topic }) => topic.append('Event', 1).then(() => topic.append('Other', 1))),
    /topic carries Event: use another Topic for Other/);
  assert_mistake(topic_design({}, ({ topic }) => topic.commit({ partition: 0, offset: 0 })), /record in topic.commit .* expected one of the records/);
});
