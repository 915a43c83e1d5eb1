// Unique ids, periodic tasks, and the messages for code that would not do what its author expects.
/* global Cache, Client, Failure, Locks, Payments, Queue, atMostOnce, given, log, outcome */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { assert_mistake, folder, netsplit, reboot, run_program, simulate } from './harness.mjs';

// Returns the exit status of each model checker, with one fault of each given kind.
const checked = (description, ...faults) => [['--repeats', '2'], ['--timed']].map((mode) =>
  netsplit('check', description, ...mode, ...faults.flatMap((fault) => [fault, '1']),
    '--threads', '1').status);

function assert_warning(description, message) {
  const { warnings } = simulate({ until: '10s', ...description });
  assert.equal(warnings.length, 1, warnings.join('\n'));
  assert.match(warnings[0], message);
}

test('ids are unique across calls, nodes and crashes', () => {
  const { log: ids } = simulate({
    nodes: () => ({
      app: [class App {
        async start(ctx) {
          log(ctx.uniqueId());
          await ctx.sleep('1s');
          log(ctx.uniqueId());
        }
      }, 2],
    }),
    script: reboot('app1', 500),
  });
  assert.deepEqual(ids, ['app1-1', 'app2-1', 'app1-2', 'app2-2', 'app1-3']);
});

test('the checkers find a double charge with a new key on every retry, and none with one key', () => {
  const design = (is_new_each_time) => ({
    given: is_new_each_time,
    faultModel: { loss: true },
    nodes: () => ({
      payments: Payments,
      shop: class Shop {
        async start(ctx) {
          const key = ctx.uniqueId();
          const charge = () =>
            ctx.parts.payments.charge(1, 50, { idempotencyKey: given ? ctx.uniqueId() : key });
          await outcome(ctx.retry(charge, { attempts: 2 }));
        }
      },
    }),
    always: () => ({ once: atMostOnce(({ payments }) => payments.charged) }),
  });
  assert.deepEqual(checked(design(true), '--drops'), [1, 1]);
  assert.deepEqual(checked(design(false), '--drops'), [0, 0]);
});

test('ids do not repeat after a crash in the checkers', () => {
  const design = (property) => ({
    nodes: () => ({
      app: class App {
        disk = { ids: [] };
        start(ctx) { this.disk.ids.push(ctx.uniqueId()); }
      },
    }),
    always: property,
  });
  const unique = () => ({ unique: atMostOnce(({ app }) => app.disk.ids) });
  const single = () => ({ single: ({ parts }) => parts.app.disk.ids.length > 1 && 'restarted' });
  assert.deepEqual(checked(design(unique), '--crashes'), [0, 0]);
  assert.deepEqual(checked(design(single), '--crashes'), [1, 1]);
});

test('a periodic task outlives a failure, never overlaps, and starts again after a crash', () => {
  const { entries, warnings } = simulate({
    nodes: () => ({
      app: class App {
        start(ctx) {
          ctx.every('1s', async () => {
            log(null);
            await ctx.sleep('2s');
            throw new Failure('busy');
          });
        }
      },
    }),
    script: reboot('app', 5000),
    until: '10s',
  });
  assert.deepEqual(entries.map(({ ms }) => ms), [1000, 4000, 6100, 9100]);
  assert.deepEqual(warnings, []);
});

test('the checkers explore a periodic task', () => {
  const design = (limit) => ({
    given: limit,
    nodes: () => ({
      app: class App {
        n = 0;
        start(ctx) { ctx.every('1s', () => { this.n = Math.min(this.n + 1, 2); }); }
      },
    }),
    always: () => ({ low: ({ parts }) => parts.app.n > given && 'too high' }),
  });
  assert.deepEqual(checked(design(1)), [1, 1]);
  assert.deepEqual(checked(design(2)), [0, 0]);
});

test('a periodic task reports bad arguments and its own errors', () => {
  for (const [drive, message] of [
    [(parts, ctx) => ctx.every(() => {}, '1s'), /needs an interval and a function/],
    [(parts, ctx) => ctx.every(0, () => {}), /above zero/],
    [(parts, ctx) => ctx.every('1s', () => null.n), /cannot read property 'n'/],
  ]) assert_mistake({ nodes: () => ({}), drive }, message);
});

test('the checkers see that a field is identical to a constant', () => {
  assert.deepEqual(checked({
    source: 'const OPEN = { name: "open" };',
    nodes: `() => ({ app: class App { state = null; isOpen = false; async start(ctx) {
      this.state = OPEN; await ctx.sleep("1s"); this.isOpen = this.state === OPEN; } } })`,
    always: '() => ({ closed: ({ parts: { app } }) => app.isOpen && app.state === OPEN && "open" })',
  }), [1, 1]);
});

test('a reply and a client\'s result treat undefined as JSON does', () => {
  const { state } = simulate({
    nodes: () => ({
      client: Client.with({ call: ({ app }) => Promise.all([app.Nothing({}), app.Some({})]) }),
      app: class App {
        Nothing() {}
        Some() { return { list: [undefined, { a: undefined }] }; }
      },
    }),
    inspect: ({ client }) => client.results,
  });
  assert.deepEqual(state, { 1: [null, { list: [null, {}] }] });
});

test('ctx.retry keeps the class of a failure whose outcome becomes unknown', () => {
  assert.deepEqual(simulate({
    nodes: () => ({}),
    drive: async (parts, ctx) => {
      class Declined extends Failure { reason = 7; }
      const failures = [new Failure('timeout', { unknown: true }), new Declined('declined')];
      const failure = await ctx.retry(() => { throw failures.shift(); }).catch((thrown) => thrown);
      log([failure instanceof Declined, failure.reason, failure.unknown]);
    },
  }).log, [[true, 7, true]]);
});

test('a failure that nothing handles, or whose fields are lost, gets a warning', () => {
  const nodes = () => ({
    app: class App {
      async Refuse() { throw new Failure('no'); }
      Explain() { throw Object.assign(new Failure('no'), { retryAfter: 1 }); }
    },
  });
  assert_warning({ nodes, drive: ({ app }) => { app.Refuse({}); }, restartAfter: 'never' },
    /Driver does not handle a failure of its call Refuse/);
  assert_warning({ nodes, drive: ({ app }) => outcome(app.Explain({})) }, /not its retryAfter/);
  for (const drive of [
    ({ app }) => { outcome(app.Refuse({})); },
    (parts, ctx) => ctx.send(ctx.handlersOf('Refuse')[0], 'Refuse'),
  ]) assert.deepEqual(simulate({ nodes, drive }).warnings, []);
});

test('times that cannot mean what they say get a warning', () => {
  const nodes = () => ({ cache: Cache });
  for (const [drive, message] of [
    [({ cache }) => outcome(cache.get(1, { timeout: 5000 })), /line \d+.*always times out.*microseconds/],
    [({ cache }) => outcome(cache.get(1, { timeout: '80ms' })), /a round trip takes 100 ms/],
    [({ cache }) => cache.set(1, 2, { ttl: 30000 }), /the ttl in cache.set has no unit/],
    [(parts, ctx) => ctx.sleep(1000), /the sleep is shorter/],
    [(parts, ctx) => { ctx.until(() => ctx.clock() > 5); }, /does not wake ctx.until/],
  ]) assert_warning({ nodes, drive }, message);
  assert_warning({ nodes: () => ({ locks: Locks.with({ ttl: 3600000 }) }) }, /the option ttl of locks/);
  const drive = ({ cache }) => cache.get(1, { timeout: 5000 });
  assert.deepEqual(simulate({ nodes, drive, network: { latency: '1ms' } }).warnings, []);
});

test('only a queue that is used and never deleted from gets a warning', () => {
  const nodes = () => ({ queue: Queue, worker: class Worker { Job() {} } });
  assert.deepEqual(simulate({ nodes }).warnings, []);
  assert_warning({ nodes, drive: ({ queue }) => queue.send('Job', {}) }, /nothing deletes/);
});

test('errors name the right part, and the alternative to an Error', () => {
  assert_mistake({
    nodes: () => ({ cache: Cache, payments: Payments }),
    always: () => ({ once: atMostOnce(({ payments }) => payments.charges) }),
  }, /Payments has no charges: did you mean charged/);
  assert_mistake({ nodes: () => ({}), drive: () => { throw new Error('sold out'); } },
    /sold out .*throw new Failure/);
});

function run_files(files) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { status, stdout, stderr } = run_program('run', join(folder, Object.keys(files)[0]));
  return { status, text: `${stderr}${stdout}`.replace(/\s+/g, ' ') };
}

test('text that is no JavaScript module is refused with the cause', () => {
  for (const [text, message] of [
    ['', /the file is empty/],
    ['```js\nexport class A {}\n```\n', /line 1, column 1: ``` is Markdown/],
    ['export class A { name2 = “a”; }', /column 26: “ is a typographic quote/],
    ['export class A { Go(ctx: Context) {} }', /TypeScript/],
    ['export class A { n: number = 0; }', /TypeScript/],
    ['export class A { Go(): void {} }', /TypeScript/],
    ['const n: number = 0; export class A {}', /TypeScript/],
    ['interface B {}\nexport class A {}', /TypeScript/],
    ['const parts = require("netsplit/parts");', /use import and export/],
  ]) assert.match(run_files({ 'pasted.js': text }).text, message, text);
  assert.doesNotMatch(run_files({ 'pasted.js': 'export const a = { b: 1 + , c: d };' }).text, /TypeScript/);
});

test('an imported file can import the script, and its errors lead with its name', () => {
  const main = `import { App } from "./app.js";
    export const title = "Shop";
    export const scenario = { nodes: { app: App } };`;
  const run = (body) => run_files({
    'main.js': main,
    'app.js': `import { title } from "./main.js";\nexport class App { start() { ${body} } }`,
  });
  assert.equal(run('if (title !== "Shop") throw title;').status, 0);
  assert.match(run('oops();').text, /app, app\.js:2: there is no oops/);
});
