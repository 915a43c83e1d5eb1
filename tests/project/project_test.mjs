// From `new --for` to a finding, its saved file and its regression test.
import assert from 'node:assert/strict';
import test from 'node:test';
import { here, netsplit, read, write, write_handler, write_test } from './harness.mjs';

const route = 'app/api/webhooks/stripe/route.ts';

test('new --for writes a test that finds the bugs, leaks nothing, and keeps a regression test', () => {
  write('.env', 'STRIPE_SECRET_KEY=file-secret\n');
  const env = { RESEND_API_KEY: 'shell-secret' };
  netsplit(0, ['new', 'hook.netsplit.ts', '--for', route], env);
  assert.ok(read('hook.netsplit.ts').split('\n').length <= 30);
  assert.ok(netsplit(0, ['run', 'hook.netsplit.ts']).includes(read('trace_hash.txt').trim()), 'the npm package has this hash too');
  const report = netsplit(1, ['verify', 'hook.netsplit.ts', '--runs', '100', '--property', 'handles_concurrency', '--out', 'bug.json'], env);
  assert.match(report, /User\.credits is 10, but would be 5 if each request ran once/);
  assert.match(report, /route\.ts:13: prisma\.payment\.findFirst\(SELECT .* FROM Payment WHERE sessionId = 'cs_1' LIMIT 1\) → no row/);
  assert.match(report, /Link: none: a share link never contains a project's source/);
  assert.doesNotMatch(read('bug.json'), /file-secret|shell-secret|schema-password|netsplit shop|netsplit-[0-9a-f]{16}/);
  assert.match(read('bug.json'), /prisma\.payment\.findFirst\(\{/);
  assert.doesNotMatch(read('bug.json'), /new PrismaClient|customer\.subscription\.deleted":/, 'only the quoted lines are saved');
  const without_programs = netsplit(0, ['run', 'bug.json'], { PATH: '', NETSPLIT_SERVERS: '' });
  assert.match(without_programs, /violation reproduced/);
  assert.doesNotMatch(without_programs, /differs from the counterexample/);
  assert.match(netsplit(3, ['verify', 'bug.json', '--runs', '50', '--property', 'recovers_on_retry']), /a saved finding has only its own run/);

  netsplit(1, ['verify', 'hook.netsplit.ts', '--runs', '100', '--property', 'handles_concurrency', '--out', 'test.json', '--regression']);
  netsplit(1, ['run', 'test.json']);
  write(route, read('app/api/webhooks/fixed/route.ts'));
  write('hook.netsplit.ts', read('hook.netsplit.ts').replace('  replace:', '  ignore: ["resend"],\n  replace:'));
  netsplit(0, ['run', 'test.json']);
});

test('a finding and a regression test of 0.6.0 still open', () => {
  const replay = netsplit(0, ['run', here('../released/project_finding.json')]);
  assert.match(replay, /violation reproduced[^]*User\.credits is 10/);
  assert.doesNotMatch(replay, /differs from the counterexample/);
  const file = write_handler('await prisma.user.update({ where: { id: "user_1" }, data: { credits: { increment: 5 } } });');
  write('old.json', JSON.stringify({
    netsplit: 2, protocol: 'script', code: { file }, network: { latency: '50ms' }, seed: 1, until: '300ms',
    nodes: [{ name: 'stripe', role: 'stripe' }, { name: 'app', role: 'app' }, { name: 'db', role: 'sql_database' }],
    script: [
      { at: '100ms', request: 'submit', node: 'stripe', arguments: { value: 1 } },
      { at: '200ms', after_step: 7, deliver: { from: 'app', to: 'db', label: 'Update' }, immediate: true },
    ],
    expect: { handles_duplicates: 'holds' }, regression: { property: 'handles_duplicates', uses_own_date: true },
  }));
  assert.match(netsplit(1, ['run', 'old.json']), /User\.credits is 10, but would be 5/);
});

// A change of the simulated nodes must not make them ask a question that such a file cannot answer.
test('a finding with recorded answers still opens', () => {
  const differences = {
    with_answers: /users\.credits is 10/,
    redis: /redis\["stats:webhooks"\]/,
    stripe: /POST \/v1\/subscriptions\/sub_1/,
    format_2: /redis\.publish\(\)/,
  };
  for (const [name, difference] of Object.entries(differences)) {
    const replay = netsplit(0, ['run', here(`../released/project_finding_${name}.json`)]);
    assert.match(replay, /violation reproduced/);
    assert.match(replay, difference);
    assert.doesNotMatch(replay, /differs from the counterexample/);
  }
});

test('no output replaces a file of the project', () => {
  const file = write_handler('await prisma.user.deleteMany();');
  for (const input of ['route.ts', 'lib/prisma.ts', 'prisma/schema.prisma', 'package.json', 'tsconfig.json']) {
    const before = read(input);
    assert.match(netsplit(2, ['verify', file, '--runs', '10', '--markdown', input]), /which the command reads/);
    assert.equal(read(input), before);
  }
  assert.match(netsplit(2, ['run', 'lock-fenced', file, '--junit', 'route.ts']), /which the command reads/);
});

test('a handler that does nothing is not tested, and the verdict names the lookup', () => {
  const file = write_handler('const user = await prisma.user.findUnique({ where: { email: "nobody@example.com" } }); if (user) await prisma.user.delete({ where: { id: user.id } });');
  assert.match(netsplit(3, ['verify', file]),
    /^Not tested: the handler changes nothing, because prisma\.user\.findUnique\(SELECT .* email = 'nobody@example.com'.*\) in route\.ts:3 found no row/);
});

test('a pass lists an update that adds nothing, and top-level calls of a stub are no effects', () => {
  const file = write_handler('await prisma.user.update({ where: { id: "user_1" }, data: { plan: "PRO", credits: { increment: 0 } } });',
    { top: 'import provider from "sign-in"; export const providers = [provider({})];', options: 'replace: { "sign-in": stub() },' });
  assert.match(netsplit(0, ['verify', file, '--runs', '100']), /but read the gaps below[^]*No effect +prisma\.user\.update\(.* in route\.ts:3 adds 0/);
});

test('a mistake in the test file or the project gets one message', () => {
  for (const [file, message] of [
    [() => write_test('missing.ts'), /^netsplit: test\.ts: the route "\.\/missing\.ts" is not a file/],
    [() => write_handler('', { options: 'event: [],' }), /webhook\(\) has no "event": expected one of events, route/],
    [() => write_handler('prisma;', { options: 'rows: { User: [{ plan: "GOLD" }] },' }), /rows: User\.plan is "GOLD".* one of FREE, PRO/],
    [() => write_handler('', { options: 'replace: { resent: {} },' }), /replace lists "resent", which the handler does not import/],
    [() => write_handler('left();', { top: 'import { left } from "left-out";' }), /route\.ts:1: cannot find the module "left-out"/],
    [() => write_handler('', { options: 'procedures: {},' }), /procedures no longer exists, because the functions in your migrations run/],
    [() => write_handler('', { options: 'rows: { User: [Promise.reject(new Error("no fixture"))] },' }), /test\.ts: Error: no fixture/],
    [() => write_handler('const x = ;'), /route\.ts:3: Unexpected ";"/],
  ]) {
    const text = netsplit(2, ['verify', file()]);
    assert.match(text, message);
    assert.equal(text.trim().split('\n').length, 1);
  }
  assert.match(netsplit(2, ['verify', write_handler('prisma;')], { NETSPLIT_SERVERS: here('unit') }), /PostgreSQL, whose server is not installed; install it with: .* install postgresql/);
  assert.match(netsplit(2, ['verify', 'test.ts'], { NETSPLIT_TOOLS: 'tools' }), /install them once with: npm install .*--prefix .*tools" .*esbuild@/);
  assert.match(netsplit(2, ['verify', 'test.ts'], { PATH: here('unit') }), /need Node\.js 26 or newer.*nodejs\.org/);
  write('old_node.cjs', 'Object.defineProperty(process.versions, "node", { value: "24.1.0" });');
  assert.match(netsplit(2, ['verify', 'test.ts'], { NODE_OPTIONS: '--require ./old_node.cjs' }), /need Node\.js 26 or newer, but "node" is version 24\.1\.0/);
});

test('an export that nothing checks is an error', () => {
  const run = (status, more) => netsplit(status, ['run', write_handler('await prisma.user.deleteMany();', { more })]);
  const property = '() => "A user is in debt."';
  for (const [name, value] of [['solvent', property], ['always', property], ['checks', `{ always: { solvent: ${property} } }`]])
    assert.match(run(2, `export const ${name} = ${value};`), new RegExp(`^netsplit: test\\.ts: nothing checks the export ${name}: .*\\n$`));
  assert.match(run(2, `export const properties = { solvent: ${property} };`), /unknown export properties: properties belong in always/);
  assert.match(run(1, `export const solvent = ${property}; export const always = { solvent };`), /A user is in debt/);
});

test('ignore and mayRepeat may list only what exists', () => {
  const run = (status, options) => netsplit(status, ['run', write_handler('await prisma.user.deleteMany();', {
    top: 'import "mail";',
    options: `replace: { mail: {} }, responses: { "POST https://api.example.com/a": {} }, ${options}`,
  })]);
  assert.match(run(2, 'ignore: ["User.credit"]'), /^netsplit: test\.ts: ignore lists "User\.credit", which is no column: expected one of User\.id, .*User\.credits.*\n$/);
  assert.match(run(2, 'mayRepeat: ["Users"]'), /^netsplit: test\.ts: mayRepeat lists "Users", which is no table, .*User, .*mail, api\.example\.com.*\n$/);
  run(0, 'ignore: ["Payment", "User.credits", "api.example.com", "body", "redis.a:*", "stripe"], mayRepeat: ["mail", "mail.send()"]');
});

const design = (key) => `import { Client, Database, Payments, asIfOnce, design } from "netsplit/parts";
import { price } from "./prices";
interface Order {
  id: number;
}
export class Shop {
  async Buy(ctx: Context, from: unknown, { id }: Order): Promise<string> {
    const { db, payments } = ctx.parts;
    await payments.charge(id, price, { idempotencyKey: ${key} });
    await db.insert("orders", { id, token: crypto.randomUUID(), at: Date.now() }, { onConflict: "ignore" });
    return \`paid
in full\`;
  }
}
export const scenario = design({
  user: Client.with({ call: ({ shop }, id: number) => shop.Buy({ id }), calls: 2, at: "1s", every: "1s", attempts: 9 }),
  shop: Shop, db: Database, payments: Payments.with({ errors: false }),
}, { faultModel: { loss: { maxCount: 2 } } });
export const eventually = { once: asIfOnce() };`;

test('a design may be TypeScript, and may use asIfOnce', () => {
  write('prices.ts', 'export const price: number = 50;');
  write('design.ts', design('ctx.uniqueId()'));
  const report = netsplit(1, ['verify', 'design.ts', '--runs', '200']);
  assert.match(report, /payments\.charge\(\) has \{.*amount=50.*\}, which it would not have if each request ran once/);
  assert.match(report, /design\.ts:9: payments\.charge\(/);
  write('design.ts', design('`order-${id}`'));
  assert.match(netsplit(0, ['verify', 'design.ts', '--runs', '500']), /^Done: proved/);
});
