// `new --for` learns from running a handler what its test needs.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { folder, netsplit, read, write } from './harness.mjs';

let count = 0;

// Writes a project of its own, and returns the path of the test that `new` has written for it.
function generated(code, sql, files = {}) {
  const project = `project${++count}`;
  const all = { 'package.json': '{}', 'route.ts': code, ...(sql && { 'migrations/1.sql': sql }), ...files };
  for (const [name, text] of Object.entries(all)) write(`${project}/${name}`, text);
  netsplit(0, ['new', `${project}/test.ts`, '--for', `${project}/route.ts`]);
  return `${project}/test.ts`;
}

// Otherwise the search for a schema would reach those of the shop.
for (const name of ['prisma', 'supabase']) rmSync(join(folder, name), { recursive: true });

const pg = 'import { Pool } from "pg"; const db = new Pool({ connectionString: process.env.DATABASE_URL });';
const supabase = `import { createClient } from "@supabase/supabase-js";
  const db = createClient(process.env.SUPABASE_URL, process.env.SUPABASE_SERVICE_KEY);`;
const stripe_event = `const event = new Stripe(process.env.STRIPE_KEY).webhooks.constructEvent(
  await request.text(), request.headers.get("stripe-signature"), process.env.STRIPE_WEBHOOK_SECRET);`;

test('a request gets the fields, the types, the header and the rows that the handler needs', () => {
  const file = generated(`${pg}
    export async function POST(request) {
      if (request.headers.get("x-api-key") !== process.env.API_SECRET) return new Response("", { status: 401 });
      const { kind, when, items } = await request.json();
      if (!["pickup", "delivery"].includes(kind)) return new Response("", { status: 400 });
      for (const { ref, count } of items) {
        const { rows: [part] } = await db.query("select * from parts where code = $1 and state = 'listed'", [ref]);
        if (!part?.is_sold || part.left_over < count) return new Response("", { status: 409 });
        await db.query("update parts set left_over = $1, sold_at = $2", [part.left_over - count, new Date(when).toISOString()]);
      }
      return new Response();
    }`, `create table parts (code uuid primary key, state text, is_sold bool not null default false,
      left_over int not null default 0, sold_at timestamptz);`);
  assert.match(read(file), /kind: "pickup", when: "2026-.*items: \[\{ ref: "0{8}-.*count: 5 \}\]/);
  assert.match(read(file), /parts: \[\{ .*state: "listed".* is_sold: true, left_over: 100 \}\]/);
  assert.match(netsplit(1, ['verify', file, '--runs', '60']), /parts\.left_over is 95, but would be 90/);
});

test('a booking ends after its start, and no invented booking gives a wrong lock a row', () => {
  const file = generated(`${pg}
    export async function POST(request) {
      const { roomId, starts, ends } = await request.json();
      const client = await db.connect();
      try {
        await client.query("begin");
        await client.query("select from bookings where room_id = $1 for update", [roomId]);
        const values = [roomId, starts, ends];
        const { rowCount } = await client.query("select from bookings where room_id = $1 and starts < $3 and ends > $2", values);
        if (rowCount === 0) await client.query("insert into bookings (room_id, starts, ends) values ($1, $2, $3)", values);
        return new Response("", { status: rowCount === 0 ? 201 : 409 });
      } finally {
        await client.query("commit").finally(() => client.release());
      }
    }`, `create table rooms (id serial primary key);
    create table bookings (room_id int not null references rooms, starts timestamptz, ends timestamptz, check (starts < ends));`);
  assert.doesNotMatch(read(file), /bookings/);
  assert.match(netsplit(1, ['verify', file, '--runs', '60']), /handles_concurrency \(liveness\): violated/);
});

test('a handler that stops early gets no row that it did not need', () => {
  const file = generated(`${pg}
    export async function POST(request) {
      const { roomId } = await request.json();
      const { rowCount } = await db.query("select from rooms where id = $1", [roomId]);
      if (rowCount === 0) return Response.json({}, { status: 404 });
      await db.query("select from bookings where room_id = $1 for update", [roomId]);
      throw new Error("the calendar is not configured");
    }`, 'create table rooms (id serial primary key); create table bookings (room_id int not null);');
  assert.match(read(file), /TODO: in a trial, the handler stopped at this: .*calendar/);
  assert.match(read(file), /rooms/);
  assert.doesNotMatch(read(file), /bookings/);
});

test('each purchase has its own order, and no row makes an event a duplicate', () => {
  const file = generated(`${pg} import Stripe from "stripe";
    type Unused = "charge.succeeded";
    export async function POST(request) {
      ${stripe_event}
      const { id, metadata } = event.data.object;
      if (event.type === "customer.deleted") throw new Error("not written yet");
      if (event.type !== "checkout.session.completed") return new Response();
      if ((await db.query("select from payments where id = $1", [id])).rowCount) return new Response();
      await db.query("insert into payments values ($1, $2)", [id, metadata.orderId]).catch(async (error) => {
        await fetch("https://alerts.example/messages", { method: "POST" });
        throw error;
      });
      return new Response();
    }`, 'create table orders (id serial primary key); create table payments (id text primary key, "order" int unique references orders);');
  const text = read(file);
  assert.match(text, /rows: \{\n +orders: \[\{ id: 1 \}, \{ id: 2 \}\],\n +\},/);
  assert.match(text, /id: "cs_2", payment_intent: "pi_2", metadata: \{ orderId: "2" \}/);
  assert.match(text, /\/\/ "customer\.deleted", +\/\/ TODO: this failed in a trial: .*not written yet/);
  assert.match(text, /"POST https:\/\/alerts\.example\/messages"/);
  assert.doesNotMatch(text, /charge\.succeeded|ignore|mayRepeat/);
  netsplit(0, ['run', file]);
});

test('the events of another provider are signed as the handler expects', () => {
  const file = generated(`const { createHmac } = require("crypto"); const express = require("express");
    module.exports = express.Router().post("/pay", express.raw({ type: "*/*" }), async (req, res) => {
      const expected = createHmac("sha512", process.env.PAY_SECRET).update(req.body).digest("base64");
      if (req.headers["x-pay-signature"] !== expected) return res.sendStatus(401);
      const { event, data } = JSON.parse(req.body);
      if (event === "charge.success") await fetch("https://courier.example/parcels", { method: "POST", body: data.customer.email });
      res.sendStatus(200);
    });`);
  assert.match(netsplit(1, ['verify', file, '--runs', '30']), /✗ handles_duplicates[^]*provider: POST\(event \d, charge\.success.*duplicate/);
});

test('a Clerk user signs in, and has the role that the handler asks for', () => {
  const file = generated(`import { currentUser } from "@clerk/nextjs/server"; import { notify } from "pager";
    export async function DELETE() {
      if ((await currentUser())?.role !== "admin") return new Response("", { status: 403 });
      await notify();
      return new Response();
    }`);
  assert.match(read(file), /TODO: .* not installed .*: pager\n[^]*user: \{ id: "user_1", .*role: "admin" \}/);
  netsplit(0, ['run', file]);
});

test('a table that the migrations lack is guessed in a new file, and the verdict says so', () => {
  const file = generated(`${supabase}
    export async function POST(request) {
      const { data: { user } } = await db.auth.getUser(request.headers.get("authorization")?.slice(7));
      if (!user) return new Response("", { status: 401 });
      const { data } = await db.from("wallets").select("balance").eq("owner", user.id).single().throwOnError();
      await db.from("wallets").update({ balance: data.balance + 1 }).eq("owner", user.id).throwOnError();
      return new Response();
    }`, undefined, { 'supabase/migrations/1.sql': 'create table notes (id int);', 'test.sql': '-- mine' });
  assert.match(read(file), /schema: \["\.\/supabase\/migrations", "\.\/test\.2\.sql"\]/);
  assert.equal(read(file.replace('.ts', '.sql')), '-- mine');
  assert.match(netsplit(1, ['verify', file, '--runs', '60']), /wallets\.balance is [^]*Assumed .*test\.2\.sql is a guess/);
});

test("a field that may be null is sent, and a package of the project's own is run instead of stubbed", () => {
  const file = generated(`import { db } from "@acme/store";
    export async function POST(request) {
      const { tag } = await request.json();
      await db.query("insert into tags select $1::text where not exists (select from tags where name = $1)", [tag]);
      return new Response();
    }`, 'create table tags (name text);', {
    'packages/store/package.json': '{ "name": "@acme/store", "main": "dist/index.js" }',
    'packages/store/src/index.ts': `${pg} export { db };`,
  });
  assert.match(read(file), /tag: "tag_1"/);
  assert.match(netsplit(1, ['verify', file, '--runs', '20']), /Why: tags has \{name=tag_1\}/);
});

test('a row that no placeholder can stand for is left to the user', () => {
  const file = generated(`${pg}
    export async function POST() {
      await db.query("update coupons set uses = uses + 1");
      return new Response();
    }`, "create table coupons (code text not null check (code ~ '^[A-Z]+$'), uses int);");
  assert.match(read(file), /TODO: the handler looks for a row that you must write: rows: coupons: .*coupons_code_check/);
});

test('a handler that no draft satisfies gets a test that says what stopped it', () => {
  const file = generated('export function POST() { return new Response("closed today", { status: 503 }); }');
  assert.match(read(file), /TODO: in a trial, the handler stopped at this: closed today/);
});
