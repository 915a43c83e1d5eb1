// What a pass rests on: the accepted differences, the order of events, the services, and the process.
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, printed, read, write, write_endpoint, write_handler } from './harness.mjs';

const verify = (status, file, ...words) => netsplit(status, ['verify', file, '--runs', '100', ...words]);
const accepting_line = (report) => `${/If this is acceptable, write: (.*)/.exec(report)[1]},`;
const user = '{ id: "user_1" }';
const two_purchases = 'events: ["checkout.session.completed", { type: "checkout.session.completed", object: { id: "cs_2", amount_total: 7 } }],';

test('an email needs the one line that its finding prints, and mayRepeat does not accept its loss', () => {
  const file = (body, line = '') => write_handler(body, { top: 'import { sendWelcomeEmail } from "mail";', options: `replace: { mail: stub() }, ${line}` });
  const line = accepting_line(verify(1, file('await sendWelcomeEmail("ada");')));
  assert.equal(line, 'mayRepeat: ["mail.sendWelcomeEmail()"],');
  verify(0, file('await sendWelcomeEmail("ada");', line));
  const careless = `await sendWelcomeEmail("ada").catch(() => {}); await prisma.user.update({ where: ${user}, data: { plan: "PRO" } });`;
  verify(0, file(careless, accepting_line(verify(1, file(careless, line)))));
  assert.match(netsplit(2, ['verify', file('', 'strict: ["mail"],')]), /strict no longer exists/);
});

test('a response is compared, and a failure in its body can be declared', () => {
  const action = (body, options) => write_endpoint(`import { prisma } from "@/lib/prisma"; const where = ${user};
    export async function act() { ${body} }`, `export: "act", rows: { User: [${user}] }, ${options}`);
  const admit = 'if ((await prisma.user.findFirst()).status) return "no"; await prisma.user.update({ where, data: { status: "in" } }); return "yes";';
  assert.match(verify(1, action(admit, 'requests: [{ arguments: [] }, { arguments: [] }],')), /request \d\.body is .*yes.*, but would be .*no/);
  const rename = 'try { await prisma.user.update({ where, data: { status: "Ada" } }); return {}; } catch { return { error: "Try again." }; }';
  const once = 'requests: [{ arguments: [] }],';
  verify(0, action(rename, once + accepting_line(verify(1, action(rename, once)))));
});

test('a time that is stored after a random delay is compared as a time', () => {
  const file = write_handler(`await new Promise((resolve) => setTimeout(resolve, 1 + 900 * Math.random()));
    await prisma.user.update({ where: ${user}, data: { status: new Date().toISOString() } });`, { options: 'faultModel: {},' });
  verify(0, file);
});

test('independent purchases may be applied in either order, unless the test says that they are about one object', () => {
  const file = (events) => write_handler(`const { id, data } = await request.json(); await prisma.$transaction(async (tx) => {
    if (!(await tx.processedEvent.createMany({ data: { id }, skipDuplicates: true })).count) return;
    await tx.user.update({ where: ${user}, data: { status: data.object.id } });
  });`, { options: `${events} faultModel: {},` });
  assert.match(verify(0, file(two_purchases)), /Assumed .*any order, which changes User\.status/);
  const renewals = 'events: ["invoice.paid", { type: "invoice.paid", object: { id: "in_2", period_end: 2e9 } }],';
  assert.match(verify(1, file(renewals)), /✗ handles_reordering/);
  assert.match(verify(1, file(two_purchases.replace('["checkout.session.completed", {', '[{ type: "checkout.session.completed", about: 1 }, { about: 1,'))),
    /✗ handles_reordering/);
});

test("another provider's events keep their order if they name one subscription, and not if they are two orders", () => {
  const file = (events) => write_handler(`await crm.add(await request.json(), { idempotencyKey: request.headers.get("content-length") });`,
    { top: 'import { crm } from "crm";', options: `replace: { crm: stub() }, faultModel: {}, events: [${events}],` });
  const payments = ['a', 'bb'].map((id) => `{ body: { type: "paid", data: { id: "${id}", subscription_id: "s" } } }`);
  assert.match(verify(1, file(payments)), /✗ handles_reordering/);
  verify(0, file([1, 22].map((id) => `{ body: { id: ${id} }, headers: { "x-shopify-topic": "orders/paid" } }`)));
});

test('events of unknown types keep their order', () => {
  const events = 'events: [{ body: { kind: "paid", data: { id: "a" } } }, { body: { kind: "canceled", data: { id: "b" } } }],';
  assert.match(verify(1, write_handler(`await prisma.user.update({ where: ${user}, data: { status: (await request.json()).kind } });`,
    { options: `${events} irregularities: 0, faultModel: { reorder: { maxDuration: "10s" } },` })), /User\.status is "paid"/);
});

test('an order in which the handler drops an event is no excuse', () => {
  const file = write_handler(`const { id, created } = await request.json(); await prisma.$transaction(async (tx) => {
    const { count } = await tx.user.updateMany({ where: { lastEventAt: { lt: created } }, data: { lastEventAt: created } });
    if (count > 0) await tx.processedEvent.create({ data: { id } });
  });`, { options: `${two_purchases} faultModel: {},` });
  assert.match(verify(1, file), /✗ handles_reordering.*\n +Why: ProcessedEvent lacks/);
});

test('a random choice may be that of any delivery, but must survive a duplicate', () => {
  const file = (where) => write_handler(`await prisma.user.updateMany({ where: ${where}, data: { status: Math.random() < 0.5 ? "a" : "b" } });`);
  verify(0, file('{ status: null }'));
  assert.match(verify(1, file('{}')), /✗ handles_duplicates/);
});

test('a late event must not undo a newer call, even if that call may repeat', () => {
  const report = verify(1, write_handler('await crm.setPlan("ada", (await request.json()).type);', {
    top: 'import { crm } from "crm";',
    options: 'replace: { crm: stub() }, mayRepeat: ["crm"], events: ["customer.subscription.created", "customer.subscription.deleted"],',
  }));
  assert.match(report, /✗ handles_reordering.*\n.*subscription\.created.* takes effect after .*subscription\.deleted/);
});

test('two emails may overtake each other only if the test accepts that', () => {
  const file = (line) => write_handler('await mail.send({ subject: (await request.json()).type });', {
    top: 'import { mail } from "mail";',
    options: `replace: { mail: stub() }, mayRepeat: ["mail"], faultModel: {}, events: ["customer.subscription.created", "customer.subscription.deleted"], ${line}`,
  });
  assert.match(verify(1, file('')), /takes effect after[^]*write: mayReorder: \["mail\.mail\.send\(\)"\]/);
  verify(0, file('mayReorder: ["mail.mail.send()"],'));
});

test('the response to a duplicate may say so, but must have the stored id', () => {
  const file = (id) => write_endpoint(`import { prisma } from "@/lib/prisma";
    export async function POST() {
      const status = crypto.randomUUID();
      const { count } = await prisma.user.updateMany({ where: { status: null }, data: { status } });
      return Response.json({ isNew: count > 0, id: ${id} });
    }`, 'rows: { User: [{}] }, requests: [{ repeats: true }],');
  verify(0, file('(await prisma.user.findFirst()).status'));
  for (const id of ['status', 'count > 0 ? status : null']) assert.match(verify(1, file(id)), /Why: request 1\.body is/);
});

test('Stripe remembers what the handler creates, changes and refunds', () => {
  const file = write_handler(`const { id } = await stripe.subscriptions.create({ customer: "cus_2", items: [{ price: "price_1" }] });
    await stripe.subscriptions.update(id, { cancel_at_period_end: true, metadata: { seats: "2" } });
    const [found] = (await stripe.subscriptions.list({ customer: "cus_2" })).data;
    console.log(found.id === id, found.cancel_at_period_end, found.metadata.seats, found.items.data[0].price.unit_amount);
    console.log((await stripe.refunds.list({ charge: "ch_1" })).data.length);
    for (let i = 0; i < 2; ++i) console.log(await stripe.subscriptions.cancel(id).then(({ status }) => status, (error) => error.code));
    for (const amount of [400, 700, undefined, undefined])
      console.log(await stripe.refunds.create({ charge: "ch_1", amount }).then((refund) => refund.amount, (error) => error.code ?? error.statusCode));
    console.log((await stripe.charges.retrieve("ch_1")).refunded);`,
  { options: 'irregularities: 0, faultModel: {}, responses: { "POST /v1/subscriptions": {}, "POST /v1/refunds": {} },' });
  assert.deepEqual(printed(file), ['true true 2 1000', '0', 'canceled', 'resource_missing', '400', '400', '600', 'charge_already_refunded', 'true']);
});

test('a retry with other parameters is rejected until its idempotency key has expired', () => {
  const file = write_handler('await stripe.transfers.create({ amount: 5, metadata: { at: Date.now() } }, { idempotencyKey: "order" });',
    { options: 'irregularities: 0, responses: { "POST /v1/transfers": {} },' });
  assert.match(verify(1, file), /Why: POST \/v1\/transfers\(\) has/);
});

test('each host has its own idempotency keys, and may respond with an error', () => {
  const file = (check) => write_handler(`for (const host of ["a", "b"]) {
    const response = await fetch("https://" + host + ".example/", { method: "POST", headers: { "Idempotency-Key": "1" }, body: host });
    if (${check}) throw new Error("try again");
  }`, { options: 'responses: { "POST https://*.example": {} },' });
  verify(0, file('!response.ok'));
  assert.match(verify(1, file('response.status === 500')), /✗ reports_failures[^]*A service responds with 429 Too Many Requests\./);
});

test('a cause that another one may hide gets no tick, also if it is verified alone', () => {
  const file = write_handler(`await prisma.user.update({ where: ${user}, data: { credits: { increment: 5 } } });`);
  const report = verify(1, file);
  assert.match(report, /^\? .*handles_concurrency.*another cause may hide it/m);
  assert.match(report, /^✓ .*reports_failures/m);
  assert.match(verify(3, file, '--property', 'handles_concurrency'), /^Not tested/);
});

test('work after the response can be lost, and a wrapper or a factory is no effect', () => {
  const save = `prisma.user.update({ where: ${user}, data: { plan: "PRO" } })`;
  assert.match(verify(1, write_handler(`after(() => ${save});`, { top: 'import { after } from "next/server";' })), /✗ reports_failures/);
  verify(0, write_handler(`await connect(); await withUser(() => ${save}.then(() => {}));`, {
    top: 'import { connect, withUser } from "auth";', options: 'replace: { auth: { withUser: async (run) => run(), connect: async () => stub() } },',
  }));
});

test('an unsupported database is named at once, and no stub hides it', () => {
  const file = write_endpoint('import { getFirestore } from "firebase-admin/firestore";\nexport async function POST() { await getFirestore().doc("a").set({}); return new Response(); }',
    'replace: { "firebase-admin/firestore": { getFirestore: stub() } },');
  assert.match(netsplit(2, ['new', 'other.netsplit.ts', '--for', 'route.ts']), /uses Firestore .*which Netsplit does not support/);
  assert.match(verify(3, file), /^Not tested: route\.ts:2: Netsplit does not support Firestore/);
  write('store.ts', 'import mongoose from "mongoose"; export const save = async () => mongoose;');
  assert.match(verify(3, write_endpoint('import { save } from "./store"; export async function POST() { await save(); return new Response(); }',
    'replace: { "./store": { save: stub() } },')), /^Not finished: .*\.\/store \(the test replaces this module, which uses Mongoose\)/);
});

test('no report and no saved file has a secret, and the handler has its real value', () => {
  const [key, password, token] = [`sk_live_${'4eC39HqLyjWDarjt'.repeat(2)}`, 'hunter', 'f00dfeed1234'];
  const file = write_endpoint(`import { post } from "client";
    export async function POST(request) {
      if (request.headers.get("authorization") !== "Bearer " + process.env.CRON) return new Response("", { status: 401 });
      console.log(process.env.KEY, process.env.URL, process.env.PLAN, process.env.PLAN.slice(0, 3));
      await post(process.env.URL, { headers: { Authorization: "Token " + ["op", "en", "sesame"].join("") }, key: "${key}" });
      return new Response();
    }`, `env: { KEY: "${key}", URL: "postgres://shop:${password}@db.example/shop", CRON: "${token}", PLAN: "pro_monthly" }, replace: { client: stub() },
    requests: [{ headers: { authorization: "Bearer ${token}" }, repeats: true }],`);
  const report = verify(1, file, '--out', 'bug.json', '--markdown', 'report.md');
  assert.match(report, /✗ handles_duplicates[^]*x+\d+ postgres:\/\/shop:x+@.* x+\d+ pro\n/);
  for (const text of [report, read('bug.json'), read('report.md')]) assert.doesNotMatch(text, new RegExp([key, password, token, 'opensesame', 'pro_monthly'].join('|')));
});

test('a property cannot decide by the mask of a secret', () => {
  const file = (column) => write_handler(`await prisma.user.update({ where: ${user}, data: { status: process.env.PLAN } });`, {
    options: 'env: { STRIPE_SECRET_KEY: "sk_test_key", STRIPE_WEBHOOK_SECRET: "whsec_test", PLAN: "pro_monthly" }, faultModel: {},',
    more: `export const always = { free: ({ parts }) => parts.db.rows("User").some((row) => row.${column}?.startsWith("pro")) ? "It is pro." : undefined };`,
  });
  assert.match(verify(3, file('status')), /^Not tested: a property reads User\.status, whose value counts as a secret/);
  verify(0, file('id'));
});
