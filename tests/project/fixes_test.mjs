// Each fix that a report recommends: a handler that gets this advice, and the handler that follows it.
// Each right handler meets a sample of the single faults, or with NETSPLIT_LONG=1 all of them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { netsplit, read, write, write_test } from './harness.mjs';

const source = readFileSync(new URL('../../core/real_code/comparison/fixes.js', import.meta.url), 'utf8');
const { fixes } = await import(`data:text/javascript,${encodeURIComponent(source)}`);

const imports = {
  prisma: 'import { prisma as db } from "@/lib/prisma"; const where = { id: "user_1" };',
  sql: `import pg from "pg"; const db = new pg.Pool();
    async function transaction(run) {
      const tx = await db.connect();
      try { await tx.query("BEGIN"); await run(tx); await tx.query("COMMIT"); tx.release(); } catch (error) { tx.release(true); throw error; }
    }`,
  supabase: 'import { createClient } from "@supabase/supabase-js"; const db = createClient("https://test.supabase.co", "sb_secret_test");',
  redis: 'import Redis from "ioredis"; const redis = new Redis();',
  replacement: 'import { crm } from "crm";',
};
const fixtures = {
  sql: 'schema: "supabase/migrations", rows: { accounts: [{ id: "a" }] },',
  supabase: 'rows: { accounts: [{ id: "a" }] },',
  redis: 'redis: { plan: "trialing" },',
  stripe: 'responses: { "POST /v1/transfers": {} },',
  fetch: 'responses: { "POST https://courier.example/parcels": {} },',
  replacement: 'replace: { crm: { crm: stub() } },',
};
write('supabase/migrations/9_credit.sql', `create function credit(id text) returns void language plpgsql as $$ begin
  insert into handled values (credit.id) on conflict do nothing;
  if found then update accounts set credits = credits + 5; end if;
end $$;`);
const two_purchases = 'events: ["checkout.session.completed", { type: "checkout.session.completed", object: { id: "cs_2" } }],';
const two_changes = 'events: [{ type: "customer.subscription.updated", object: { status: "past_due" } }, "customer.subscription.deleted"],';

const credit = (db) => `await ${db}.user.update({ where, data: { credits: { increment: 5 } } });`;
const claim = (db) => `(await ${db}.processedEvent.createMany({ data: { id: event.id }, skipDuplicates: true })).count`;
const claimed_credit = `await db.$transaction(async (tx) => { if (${claim('tx')}) ${credit('tx')} });`;
const locked_retrieval = `await db.$transaction(async (tx) => {
  await tx.user.update({ where, data: { updatedAt: new Date() } });
  await tx.user.update({ where, data: { status: (await stripe.subscriptions.retrieve(object.id)).status } });
});`;
const sql_claim = (db) => `(await ${db}.query("INSERT INTO handled VALUES ($1) ON CONFLICT DO NOTHING", [event.id])).rowCount`;
const sql_credit = (db) => `await ${db}.query("UPDATE accounts SET credits = credits + 5");`;
const sql_claimed_credit = `await transaction(async (tx) => { if (${sql_claim('tx')}) ${sql_credit('tx')} });`;
const sql_sum = (lock) => sql_claimed_credit.replace('credits + 5"', () => `$1", [(await tx.query("SELECT * FROM accounts ${lock}")).rows[0].credits + 5]`);
const sql_status = (db) => `await ${db}.query("UPDATE accounts SET plan = $1", [(await stripe.subscriptions.retrieve(object.id)).status]);`;
const first_event = (db) => `if (!(await ${db}.processedEvent.count())) ${claim(db)};`;
const sql_first_event = (db) => `if (!(await ${db}.query("SELECT FROM handled")).rowCount) ${sql_claim(db)};`;
const account = 'db.from("accounts")';
const read_account = `const { data: row } = await ${account}.select().single().throwOnError();`;
const claim_row = 'const { data } = await db.from("handled").upsert({ id: event.id }, { ignoreDuplicates: true }).select().throwOnError();';
const add_credits = `${read_account} await ${account}.update({ credits: row.credits + 5 }).eq("id", "a").throwOnError();`;
const rpc = 'await db.rpc("credit", { id: event.id }).throwOnError();';
const ship = (headers) => `const response = await fetch("https://courier.example/parcels", { method: "POST", headers: ${headers}, body: object.id });`;
const keyed_ship = ship('{ "Idempotency-Key": object.id }');
const checked = 'if (!response.ok) throw new Error("try again");';
const transfer = (options) => `await stripe.transfers.create({ amount: 5, currency: "usd", destination: "acct_1" }, ${options});`;

const cases = [
  { fix: 'prisma.handlesDuplicates', wrong: credit('db'), right: claimed_credit },
  { fix: 'prisma.other', wrong: `if (${claim('db')}) ${credit('db')}`, right: claimed_credit },
  { fix: 'prisma.handlesConcurrency', options: two_purchases, right: claimed_credit,
    wrong: claimed_credit.replace('{ increment: 5 }', '(await tx.user.findFirst()).credits + 5') },
  { fix: 'prisma.phantom', options: two_purchases, wrong: first_event('db'),
    right: `await db.$transaction(async (tx) => { ${first_event('tx')} }, { isolationLevel: "Serializable" });` },
  { fix: 'prisma.handlesReordering', options: two_changes, right: locked_retrieval,
    wrong: 'await db.user.update({ where, data: { status: (await stripe.subscriptions.retrieve(object.id)).status } });' },
  { fix: 'prisma.reportsFailures', wrong: 'db.user.update({ where, data: { plan: "PRO" } }).catch(console.error);',
    right: 'await db.user.update({ where, data: { plan: "PRO" } });' },
  { fix: 'prisma.replaced', wrong: 'if (!(await db.user.findFirst()).status) await db.user.update({ where, data: { status: crypto.randomUUID() } });',
    right: 'await db.user.updateMany({ where: { ...where, status: null }, data: { status: crypto.randomUUID() } });' },

  { fix: 'sql.handlesDuplicates', wrong: sql_credit('db'), right: sql_claimed_credit },
  { fix: 'sql.other', wrong: `if (${sql_claim('db')}) ${sql_credit('db')}`, right: sql_claimed_credit },
  { fix: 'sql.handlesConcurrency', options: two_purchases, wrong: sql_sum(''), right: sql_sum('FOR UPDATE') },
  { fix: 'sql.phantom', options: two_purchases, wrong: sql_first_event('db'),
    right: `await transaction(async (tx) => { await tx.query("SELECT FROM accounts FOR UPDATE"); ${sql_first_event('tx')} });` },
  { fix: 'sql.handlesReordering', options: two_changes, wrong: sql_status('db'),
    right: `await transaction(async (tx) => { await tx.query("SELECT FROM accounts FOR UPDATE"); ${sql_status('tx')} });` },
  { fix: 'sql.replaced', wrong: 'await db.query("UPDATE accounts SET api_key = gen_random_uuid()");',
    right: 'await db.query("UPDATE accounts SET api_key = gen_random_uuid() WHERE api_key IS NULL");' },

  { fix: 'supabase.handlesDuplicates', wrong: add_credits, right: rpc },
  { fix: 'supabase.other', wrong: `${claim_row} if (data.length > 0) { ${add_credits} }`, right: rpc },
  { fix: 'supabase.handlesConcurrency', options: two_purchases,
    wrong: `${read_account} if (row.plan === null) await ${account}.update({ plan: object.id }).eq("id", "a").throwOnError();
      const { data } = await ${account}.select().single().throwOnError();
      if (data.plan === object.id) await db.from("handled").upsert({ id: object.id }).throwOnError();`,
    right: `const { data } = await ${account}.update({ plan: object.id }).or(\`plan.is.null,plan.eq.\${object.id}\`).select().throwOnError();
      if (data.length > 0) await db.from("handled").upsert({ id: object.id }).throwOnError();` },
  { fix: 'supabase.handlesReordering', options: two_changes, right_options: 'ignore: ["accounts.version"],',
    wrong: `await ${account}.update({ plan: object.status }).eq("id", "a").throwOnError();`,
    right: `${read_account} const { status } = await stripe.subscriptions.retrieve(object.id);
      await ${account}.update({ plan: status, version: row.version + 1 }).eq("version", row.version).select().single().throwOnError();` },
  { fix: 'supabase.reportsFailures', wrong: `await ${account}.update({ plan: "pro" }).eq("id", "a");`,
    right: `const { error } = await ${account}.update({ plan: "pro" }).eq("id", "a"); if (error) throw error;` },
  { fix: 'supabase.replaced', wrong: `await ${account}.update({ api_key: crypto.randomUUID() }).eq("id", "a").throwOnError();`,
    right: `await ${account}.update({ api_key: crypto.randomUUID() }).eq("id", "a").is("api_key", null).throwOnError();` },

  { fix: 'redis.other', wrong: 'await redis.incrby("credits", 5);', right: 'await redis.set(`credits:${object.id}`, 5);' },
  { fix: 'redis.handlesReordering', options: two_changes, wrong: 'await redis.set("plan", object.status);', right: 'await redis.del("plan");' },
  { fix: 'redis.replaced', wrong: 'await redis.set("key", crypto.randomUUID());', right: 'await redis.set("key", crypto.randomUUID(), "NX");' },

  { fix: 'stripe.other', wrong: transfer('undefined'), right: transfer('{ idempotencyKey: event.id }') },
  { fix: 'stripe.handlesReordering', options: two_changes, top: imports.prisma, right: locked_retrieval,
    wrong: 'await stripe.customers.update("cus_1", { metadata: { plan: object.status } });' },
  { fix: 'fetch.other', wrong: ship('{}') + checked, right: keyed_ship + checked },
  { fix: 'fetch.reportsFailures', wrong: keyed_ship, right: keyed_ship + checked },
  { fix: 'fetch.failsCleanly', options: 'requests: [{ body: { data: { object: { id: "order_1" } } } }],', top: imports.prisma,
    right_options: 'requests: [{ body: { data: { object: { id: "order_1" } } }, repeats: true }],',
    wrong: `${ship('{}')} ${checked} await db.user.update({ where, data: { plan: "PRO" } });`,
    right: `${keyed_ship} ${checked} await db.user.update({ where, data: { plan: "PRO" } });` },
  { fix: 'replacement.other', wrong: 'await crm.addDeal(object.id);', right: 'await crm.addDeal(object.id, { idempotencyKey: event.id });' },
  { fix: 'process.other', options: two_purchases, top: `${imports.prisma} let id;`,
    wrong: 'id = event.id; await db.user.findFirst(); await db.processedEvent.createMany({ data: { id }, skipDuplicates: true });',
    right: 'const id = event.id; await db.user.findFirst(); await db.processedEvent.createMany({ data: { id }, skipDuplicates: true });' },
];

const text_of = (fix) => fix.split('.').reduce((table, name) => table[name], fixes);

// Several fixes lead to the same handler, which is verified only once.
const verified = new Set();

for (const { fix, wrong, right, top = '', options = '', right_options = '' } of cases) {
  const [client] = fix.split('.');
  const verify = (status, body, more, ...words) => {
    write('route.ts', `import { stripe } from "@/lib/stripe"; ${imports[client] ?? ''} ${top}
      export async function POST(request) { const event = await request.json(), { object } = event.data; ${body} return new Response(); }`);
    const file = write_test('route.ts', `${fixtures[client] ?? ''} ${options} ${more}`);
    if (options.startsWith('requests')) write(file, read(file).replaceAll('webhook', 'endpoint').replace(/events: .*/, ''));
    return netsplit(status, ['verify', file, ...words]);
  };
  test(`the fix ${fix} is recommended, and passes`, () => {
    const report = verify(1, wrong, '', '--runs', '50');
    assert.ok(report.includes(`Fix: ${text_of(fix)}\n`), report);
    const handler = [client, top, options, right_options, right].join();
    if (verified.has(handler)) return;
    if (process.env.NETSPLIT_LONG) {
      verify(0, right, right_options, '--finish');
    } else {
      const sampled = verify(0, right, right_options, '--runs', '60', '--allow-undecided');
      assert.match(sampled, /^(Done|Not finished)/);
      assert.doesNotMatch(sampled, /^[✗?] /m);
    }
    verified.add(handler);
  });
}

test('every fix has a case', () => {
  const all = Object.values(fixes).flatMap((by_cause) => Object.values(by_cause));
  assert.deepEqual(new Set(cases.map(({ fix }) => text_of(fix))), new Set(all));
});
