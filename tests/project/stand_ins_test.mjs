// The stand-ins for Stripe and Next.js follow the documentation of their originals.
import assert from 'node:assert/strict';
import test from 'node:test';
import { broken, netsplit, printed, read, write, write_endpoint, write_handler } from './harness.mjs';

const quiet = 'irregularities: 0, faultModel: {},';
const outcome = (call) => `console.log(await ${call}.then(({ status }) => status, (error) => error.statusCode));`;

test('Stripe refuses what the status of an object forbids, and pages its lists', () => {
  const file = write_handler(`${outcome('stripe.paymentIntents.cancel("pi_1")')}
    const { id } = await stripe.paymentIntents.create({ amount: 5, currency: "usd" });
    ${outcome('stripe.paymentIntents.cancel(id)')} ${outcome('stripe.paymentIntents.capture(id)')}
    await stripe.subscriptions.cancel("sub_1");
    ${outcome('stripe.subscriptions.update("sub_1", { cancel_at_period_end: true })')}
    ${outcome('stripe.subscriptions.update("sub_1", { metadata: { a: "b" } })')}
    console.log((await stripe.paymentIntents.list({ limit: 1 })).has_more);
    console.log((await stripe.paymentIntents.list({ limit: 1 }).autoPagingToArray({ limit: 9 })).length);`,
  { options: `${quiet} responses: { "POST /v1/payment_intents": {} },` });
  assert.deepEqual(printed(file), ['400', 'canceled', '400', '400', 'canceled', 'true', '2']);
});

test('Stripe indents its events, and the session of a subscription has no payment intent', () => {
  const file = (mode) => write_handler(`const text = await request.text(); const { payment_intent, subscription } = JSON.parse(text).data.object;
    console.log(text.startsWith('{\\n  "id"'), payment_intent, subscription); await stripe.customers.update("cus_1", { name: "a" });`,
  { options: `${quiet} objects: { "checkout.session": { mode: "${mode}" } },` });
  assert.deepEqual(printed(file('subscription')), ['true null sub_1']);
  assert.deepEqual(printed(file('payment')), ['true pi_1 null']);
});

test("an update of a subscription's item is seen, so its lost update is found", () => {
  assert.match(broken(write_endpoint(`import Stripe from "stripe"; const stripe = new Stripe("sk_test_key");
    export async function POST() {
      const [item] = (await stripe.subscriptions.retrieve("sub_1")).items.data;
      await stripe.subscriptionItems.update(item.id, { quantity: item.quantity + 1 });
      return new Response();
    }`, 'requests: [{}, {}],')), /stripe\["si_1"\]\.quantity is "2", but would be "3"/);
});

const next_route = (body) => write_endpoint(`import { NextResponse } from "next/server"; import { headers } from "next/headers";
  import { redirect } from "next/navigation"; import { unstable_cache } from "next/cache"; import { save } from "store";
  export async function POST(request, { params }) { await save(); ${body} }`,
'replace: { store: stub() }, requests: [{ params: { id: "7" } }], faultModel: {},');

test('the redirects and the cache of Next.js run', () => {
  const report = netsplit(0, ['verify', '--runs', '20', next_route('redirect(await unstable_cache(async () => "/teams")());')]);
  assert.match(report, /Assumed +unstable_cache\(\) never returns a stale result/);
  assert.deepEqual(printed(next_route(`const url = request.nextUrl.clone(); url.pathname = "/done";
    const response = NextResponse.redirect(url, { headers: { "x-a": "b" } });
    console.log(response.status, response.headers.get("location"), response.headers.get("x-a")); return response;`)),
  ['307 https://example.com/done b']);
});

test('since Next.js 16, the parameters and the headers must be awaited', () => {
  const manifest = JSON.parse(read('package.json'));
  const lines = (next) => {
    write('package.json', JSON.stringify({ ...manifest, dependencies: { next } }));
    return printed(next_route('console.log(params.id, (await params).id, typeof headers().get); return new Response();'));
  };
  assert.deepEqual(lines('^15.2.0'), ['7 7 function']);
  assert.deepEqual(lines('^16.0.1'), ['undefined 7 undefined']);
});
