// Runs the command line in a copy of the project "shop", outside the checkout.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const here = (name) => fileURLToPath(new URL(name, import.meta.url));
export const program = resolve(process.env.NETSPLIT);

export const folder = mkdtempSync(join(tmpdir(), 'netsplit shop '));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
cpSync(here('shop'), folder, { recursive: true, filter: (path) => !path.endsWith('node_modules') });
symlinkSync(here('shop/node_modules'), join(folder, 'node_modules'));

export const read = (name) => readFileSync(join(folder, name), 'utf8');

export function write(name, text) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

export const tools = { NETSPLIT_TOOLS: here('../../core/real_code') };

// Returns both streams as one text.
export function netsplit(status, words, env = {}) {
  const run = spawnSync(program, words, {
    cwd: folder, encoding: 'utf8', maxBuffer: 1 << 28, timeout: 120_000, env: { ...process.env, ...tools, ...env },
  });
  const text = run.stdout + run.stderr;
  assert.equal(run.status, status, `netsplit ${words.join(' ')}\n${text.slice(0, 6000)}`);
  return text;
}

// Writes test.ts. `options` is code, and overrides the defaults.
export function write_test(route, options = '', more = '') {
  write('test.ts', `import { stub, webhook } from "netsplit/app";
export const scenario = webhook({
  route: "./${route}",
  env: { STRIPE_SECRET_KEY: "sk_test_key", STRIPE_WEBHOOK_SECRET: "whsec_test" },
  rows: { User: [{ id: "user_1", stripeCustomerId: "cus_1" }] },
  objects: { "checkout.session": { metadata: { userId: "user_1" } } },
  events: ["checkout.session.completed"],
  ${options}
});
${more}`);
  return 'test.ts';
}

// Writes a route, and a test in which users call it. `options` is code, and overrides the defaults.
export function write_endpoint(code, options = '', route = 'route.ts') {
  write(route, code);
  write('test.ts', `import { endpoint, hmac, signedInUser, stub } from "netsplit/app";
export const scenario = endpoint({
  route: "./${route}",
  env: { SUPABASE_URL: "https://test.supabase.co", KEY: "test" },
  requests: [{ body: { n: 1 } }],
  ${options}
});`);
  return 'test.ts';
}

// Writes a route whose third line is `body`, and a test of it.
export function write_handler(body, { top = '', options, more } = {}) {
  write('route.ts', `import { prisma } from "@/lib/prisma"; import { stripe } from "@/lib/stripe"; ${top}
export async function POST(request: Request) {
  ${body}
  return new Response("ok");
}`);
  return write_test('route.ts', options, more);
}

// The lines that the handler has printed in the test's own run.
export const printed = (file, ...words) => netsplit(0, ['run', file, '--trace', '-', ...words]).split('\n')
  .filter((line) => line.startsWith('{"event"')).flatMap((line) => JSON.parse(line).output?.slice(0, -1).split('\n') ?? []);

// Writes a route that uses pg, its schema, and a test in which two users call it. `query` returns the rows.
export function write_sql_endpoint(schema, body, options = '', top = '') {
  write('schema.sql', schema);
  return write_endpoint(`import pg from "pg"; const pool = new pg.Pool({ max: 2 }); ${top}
const query = async (sql, values, db = pool) => (await db.query(sql, values)).rows;
export async function POST(request) {
  const { user } = await request.json();
  ${body}
  return new Response("ok");
}`, `schema: "schema.sql", requests: [{ body: { user: "ada" } }, { body: { user: "ben" } }], ${options}`);
}

export const broken = (file, ...words) => netsplit(1, ['verify', file, '--runs', '40', ...words]);

// The sample is too small for the verdict "Done", but no property may fail or be left untested.
export function passes(file) {
  const report = netsplit(0, ['verify', file, '--runs', '80', '--allow-undecided']);
  assert.match(report, /^(Done|Not finished: (at least|too few))/);
  return report;
}
