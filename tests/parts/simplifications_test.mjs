// verify names a part's simplification only if a run has relied on it, and lifts it if the part has
// an option for that.
/* global Cache, Database, Email, Failure, Payments, Queue, Topic, given */
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit } from './harness.mjs';

// The driver catches its failures, because an unhandled one would crash its node.
function verify({ drive, ...description }) {
  if (drive) description.drive = `async (parts) => { try { await (${drive})(parts); } catch {} }`;
  const { stdout, stderr, status } =
    netsplit('verify', description, '--json', '--threads', '1', '--runs', '200');
  assert.notEqual(status, 2, stderr);
  const { variations } = JSON.parse(stdout);
  const named = variations.filter(({ kind }) => kind === 'simplification');
  return { status, stdout, named: named.map((one) => `${one.what}: ${one.status}`).join('\n') };
}

const no_faults = { faultModel: {} };
const holds = () => ({ fine: () => undefined });

test('the order of rows', () => {
  const design = (database, options) => verify({
    given: { database, options },
    nodes: () => ({ db: Database.with({ tables: { t: [{ id: 1, n: 0 }, { id: 2, n: 0 }] }, ...given.database }) }),
    drive: async ({ db }) => db.insert('seen', (await db.select('t', {}, given.options))[0]),
    always: () => ({ first: ({ parts }) => parts.db.row('seen', 2) ? 'The second row came first.' : undefined }),
    ...no_faults,
  });
  for (const options of [{}, { orderBy: 'n' }]) {
    assert.match(design({}, options).named, /^rows of db in another order than by id: failed/);
    assert.equal(design({ rowOrder: 'any' }, options).status, 1);
  }
  assert.equal(design({}, { orderBy: 'id' }).named, '');
  assert.equal(design({ rowOrder: 'any' }, { orderBy: ['n', 'id'] }).status, 0);
});

test('a batch that Kafka may split', () => {
  const design = (options, values) => verify({
    given: { options, values },
    nodes: () => ({
      topic: Topic.with(given.options),
      reader: class Reader {
        split = false;
        Event(ctx, from, { records }) { this.split ||= records.length < given.values.length; }
      },
    }),
    drive: ({ topic }) => topic.append('Event', given.values),
    always: () => ({ whole: ({ parts }) => parts.reader.split ? 'The batch was split.' : undefined }),
    ...no_faults,
  });
  assert.match(design({}, [1, 2]).named, /^a batch of topic .*: failed/);
  assert.equal(design({ splits: true }, [1, 2]).status, 1);
  assert.equal(design({}, [1]).named, '');
});

test('a failed batch that a Kafka consumer commits when it closes', () => {
  const design = (options, failures) => verify({
    given: { options, failures },
    nodes: () => ({
      topic: Topic.with(given.options),
      reader: class Reader {
        attempts = 0;
        Event() { if (++this.attempts <= given.failures) throw new Failure('busy'); }
      },
    }),
    drive: ({ topic }) => topic.append('Event', 1),
    eventually: () => ({ done: ({ parts }) => parts.reader.attempts > given.failures ? undefined : 'It was skipped.' }),
    until: '1min', ...no_faults,
  });
  assert.match(design({}, 1).named, /^a failed batch of topic .*: failed/);
  assert.equal(design({ commitsFailed: true }, 1).status, 1);
  assert.equal(design({ autoCommit: 'off' }, 1).named, '');
  assert.equal(design({}, 0).named, '');
});

test('a webhook that Stripe gives up, which only a liveness property can notice', () => {
  const design = (options, eventually) => verify({
    given: options,
    nodes: () => ({
      pay: Payments.with({ duplicates: false, reorders: false, ...given }),
      shop: class Shop {
        attempts = 0;
        Webhook() { if (++this.attempts < 3) throw new Failure('busy'); }
      },
    }),
    drive: ({ pay }) => pay.charge(1, 5),
    always: holds, eventually, until: '2min', ...no_faults,
  });
  const arrives = () => ({ arrives: ({ parts }) => parts.shop.attempts < 3 ? 'It was lost.' : undefined });
  assert.match(design({}, arrives).named, /^a webhook that pay stops repeating: failed/);
  assert.equal(design({ webhookAttempts: 2 }, arrives).status, 1);
  assert.equal(design({}).named, '');
});

for (const [name, nodes, relies, does_not_rely, message, more] of [
  ['synchronous_commit = off', () => ({ db: Database.with({ synchronous: 'off' }), durable: Database }),
    ({ db }) => db.insert('t', {}), ({ durable }) => durable.insert('t', {}), /^a crash of db that loses commits/],
  ['a failover of Redis', () => ({ cache: Cache.with({ entries: { a: 1 } }) }),
    ({ cache }) => cache.set('a', 2), ({ cache }) => cache.set('b', 2), /^a failover of cache/],
  ['an email with a repeated key', () => ({ mail: Email }),
    async ({ mail }) => { for (const to of 'aa') await mail.send(to, { idempotencyKey: to }); },
    ({ mail }) => mail.send('a', { idempotencyKey: 1 }), /^a provider behind mail/],
  ['the retention of SQS', () => ({
    queue: Queue.with({ duplicates: false }),
    worker: class Worker {
      Job(ctx, from, { body, receipt }) { if (receipt === `1.${body}`) return ctx.parts.queue.delete(receipt); }
    },
  }), ({ queue }) => queue.send('Job', 2), ({ queue }) => queue.send('Job', 1), /retention period of queue/,
  { eventually: holds, until: '1min' }],
]) {
  test(name, () => {
    const named = (drive) => verify({ nodes, drive, always: holds, ...no_faults, ...more }).named;
    assert.match(named(relies), message);
    assert.equal(named(does_not_rely), '');
  });
}

test('comparing a saved constant array, Map or Set by identity is never a pass', () => {
  const design = (constant, initial, value) => verify({
    source: `const OPEN = ${constant};
      class Door {
        state = ${initial};
        entered = false;
        async start(ctx) {
          this.state ??= ${value};
          await ctx.sleep("1s");
          this.entered = this.state === OPEN;
        }
      }`,
    nodes: '() => ({ door: Door })',
    always: () => ({ stays_out: ({ parts }) => parts.door.entered ? 'It entered.' : undefined }),
    ...no_faults,
  });
  for (const [constant, initial] of [['[1]', 'null'], ['new Map()', 'OPEN'], ['new Set([1])', 'null']]) {
    const { status, stdout } = design(constant, initial, 'OPEN');
    assert.equal(status, 3);
    assert.match(stdout, /compares a constant array, Map or Set by identity/);
  }
  assert.equal(design('{}', 'null', 'OPEN').status, 1);
  assert.equal(design('[1]', 'null', '[1]').status, 0);
});
