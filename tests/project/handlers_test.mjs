// Each kind of entry point, and calls to other services.
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, printed, read, write, write_endpoint } from './harness.mjs';

const express = 'import express from "express";';
const hono = 'import { Hono } from "hono"; const app = new Hono().use(async (c, next) => { await next(); c.header("a", "b"); });' +
  'app.post("/items/:id", async (c) => c.json([c.req.param("id"), await c.req.json()], 201));';
const respond = '(req, res) => res.status(201).json([req.params?.id ?? req.query.id, req.body])';
const entry_points = {
  'an app of Express': `${express} const app = express(); app.use(express.json()); app.post("/items/:id", ${respond}); app.listen(3000);`,
  'a router of Express': `${express} export const router = express.Router().post("/items/:id", ${respond});`,
  'a controller of Express': `const { Router } = require("express"); module.exports = ${respond};`,
  'an API route of Next.js': [`export default ${respond};`, 'pages/api/items/[id].ts'],
  'Hono': `${hono} export default app;`,
  'Hono under Deno': `${hono.replace('"hono"', '"npm:hono@4"')} await null; Deno.serve({ port: 1 }, app.fetch);`,
  'the server of Deno\'s library': `import { serve } from "https://deno.land/std@0.177.0/http/server.ts"; import "jsr:@supabase/functions-js/edge-runtime.d.ts";
    import Stripe from "https://esm.sh/stripe@14?target=deno"; new Stripe(Deno.env.get("KEY"));
    serve(async (request) => Response.json(["7", await request.json()], { status: 201 }));`,
};

for (const [name, entry] of Object.entries(entry_points)) {
  test(`${name} gets the request, and its response arrives`, () => {
    const [code, route] = [entry].flat();
    const file = write_endpoint(code, 'requests: [{ params: { id: "7" }, body: { n: 1 } }],', route);
    write(file, `${read(file)}\nexport const always = { answered: ({ parts }) => parts.users.responses[1] && JSON.stringify(parts.users.responses[1]) };`);
    assert.ok(netsplit(1, ['run', file]).includes(String.raw`{"body":"[\"7\",{\"n\":1}]","status":201}`));
  });
}

const responses = 'responses: { "POST https://courier.example/v1/*": ({ body }) => ({ parcel: body.order }), "GET https://courier.example/": "open" },';

test('fetch and axios get the stated responses', () => {
  const file = write_endpoint(`import axios from "axios";
    export async function POST() {
      console.log(await (await fetch("https://courier.example?x=1")).text(), (await axios.post("https://courier.example/v1/parcels", { order: 5 })).data);
      return new Response();
    }`, responses);
  assert.deepEqual(printed(file), ['open { parcel: 5 }']);
});

test('a job that calls another service repeats that effect, unless it sends an idempotency key', () => {
  const verify = (status, headers) => netsplit(status, ['verify', '--runs', '40', write_endpoint(`export async function ship(order) {
    const { ok } = await fetch("https://courier.example/v1/parcels", { method: "POST", headers: ${headers}, body: JSON.stringify({ order }) });
    if (!ok) throw new Error("try again");
  }`, `export: "ship", requests: [{ arguments: [5], repeats: true }], irregularities: 0, faultModel: { loss: { maxCount: 1 } }, ${responses}`)]);
  assert.match(verify(1, '{}'), /Why: POST courier\.example\/v1\/parcels\(\) has /);
  verify(1, '{ "Idempotency-Key": crypto.randomUUID() }');
  assert.match(verify(0, '{ "Idempotency-Key": String(order) }'), /^Done: proved/);
});

test('a retry must send the random value that the first attempt has stored', () => {
  const verify = (status, sent) => netsplit(status, ['verify', '--runs', '40', write_endpoint(`import { prisma } from "@/lib/prisma";
    export async function POST() {
      const key = crypto.randomUUID();
      await prisma.user.updateMany({ where: { stripeCustomerId: null }, data: { stripeCustomerId: key } });
      const body = ${sent};
      return fetch("https://courier.example/v1/keys", { method: "POST", headers: { "Idempotency-Key": "1" }, body });
    }`, `rows: { User: [{}] }, requests: [{ repeats: true }], irregularities: 0, faultModel: { loss: { maxCount: 1 } }, ${responses}`)]);
  assert.match(verify(1, 'key'), /Why: POST courier\.example\/v1\/keys\(\)\.call is /);
  verify(0, '(await prisma.user.findFirst()).stripeCustomerId');
});

test('Mongoose and queues are refused by name', () => {
  for (const [top, call, name] of [
    ['import mongoose from "mongoose";', 'mongoose.connect()', 'Mongoose'],
    ['import { Queue } from "bullmq"; const queue = new Queue();', 'queue.add()', 'queues (bullmq)'],
  ]) {
    const report = netsplit(3, ['verify', write_endpoint(`${top}\nexport async function POST() { try { await ${call}; } catch {} return new Response(); }`)]);
    assert.ok(report.startsWith(`Not tested: route.ts:2: Netsplit does not support ${name}`), report);
  }
});
