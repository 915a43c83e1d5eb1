// A process is real Node.js with a simulated clock, and refuses what it cannot run.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'node:test';
import { folder, netsplit, printed, write, write_handler } from './harness.mjs';

const save = 'await prisma.user.update({ where: { id: "user_1" }, data: { plan: "PRO" } });';

const language = `
import crypto from "node:crypto";
import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter } from "events";
let calls = 0;
class Account { #cents = 5n; static #count = 0; #double() { return this.#cents * 2n; } get total() { Account.#count++; return this.#double(); } }
async function* numbers() { for (let i = 0; i < 3; ++i) { await null; yield i; } }
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export async function results() {
  const key = Symbol("key"), weak = new WeakMap(), order = [], all = [];
  const proxy = new Proxy({ [key]: 1 }, { get: (target, name) => name in target ? target[name] : String(name) });
  weak.set(proxy, ++calls);
  globalThis.shared = new Map([["b", 1], ["a", 2]]);
  setTimeout(() => order.push("timer"), 20);
  setImmediate(() => order.push("immediate"));
  queueMicrotask(() => order.push("microtask"));
  clearTimeout(setTimeout(() => order.push("cancelled"), 5));
  await pause(200);
  for await (const number of numbers()) all.push(number);
  let overrides = true;
  try { Object.create(Object.freeze({ x: 1 })).x = 2; } catch { overrides = false; }
  const emitter = new EventEmitter().once("a", (value) => all.push(value));
  emitter.emit("a", 7), emitter.emit("a", 8);
  const date = new Date(Date.UTC(2026, 0, 31, 23));
  date.setMonth(date.getMonth() + 1);
  const storage = new AsyncLocalStorage();
  const stored = await storage.run(3, () => pause(1).then(() => storage.getStore()));
  return [
    [stored, 2 ** 0.5, (1234.5).toLocaleString("de-DE"), new Intl.DateTimeFormat("en").format(date)],
    [proxy[key], proxy.other, weak.get(proxy), [...shared.keys()], String(new Account().total), order, all, overrides, 0.1 + 0.2],
    [date.toISOString(), date.getHours(), new Date() instanceof Date, structuredClone(new Set([1])).size, btoa("é"), Buffer.from("é€").toString("base64")],
    [crypto.createHmac("sha256", "k").update("é").update(Buffer.from([255])).digest("hex"), crypto.createHash("md5").update("6869", "hex").digest("base64")],
    [new URL("../b?x=1 2", "https://a.example/c/d").href, new TextDecoder().decode(new TextEncoder().encode("€")), await Response.json({ a: 1 }).text()],
  ].map((one) => JSON.stringify(one));
}`;

test('the language and the built-ins agree with Node.js, in any time zone', () => {
  write('language.mjs', language);
  write('in_node.mjs', 'import { results } from "./language.mjs"; console.log((await results()).join("\\n"));');
  const in_node = execFileSync(process.execPath, [join(folder, 'in_node.mjs')], { env: { TZ: 'UTC' }, encoding: 'utf8' });
  process.env.TZ = 'Asia/Tokyo';
  const file = write_handler(`(await results()).forEach((line) => console.log(line)); ${save}`,
    { top: 'import { results } from "./language.mjs";', options: 'irregularities: 0,' });
  assert.deepEqual(printed(file), in_node.trim().split('\n'));
});

test('each request has a fresh heap and its own random numbers, unless the process is long-lived', () => {
  const lines = (kind) => printed(write_handler(`console.log(++count, id, crypto.randomUUID()); ${save}`, {
    top: 'let count = 0; const id = Math.random();', options: `process: "${kind}", irregularities: 0, events: ["invoice.paid", "invoice.paid"],`,
  })).map((line) => line.split(' '));
  const [first, second] = lines('fresh');
  assert.deepEqual([first[0], second[0]], ['1', '1']);
  assert.ok(first[1] !== second[1] && first[2] !== second[2]);
  const [third, fourth] = lines('long-lived');
  assert.deepEqual([third[0], fourth[0], fourth[1]], ['1', '2', third[1]]);
});

test('a set in memory stops duplicates only in a long-lived process that never fails', () => {
  const file = (options) => write_handler(
    'if (!seen.has(1) && seen.add(1)) await prisma.user.update({ where: { id: "user_1" }, data: { credits: { increment: 5 } } });',
    { top: 'const seen = new Set();', options });
  assert.match(netsplit(1, ['verify', file(''), '--runs', '100']), /✗ handles_duplicates/);
  assert.match(netsplit(0, ['verify', file('process: "long-lived", faultModel: {},'), '--runs', '100']), /one long-lived process/);
  assert.match(netsplit(1, ['verify', file('process: "long-lived",'), '--runs', '100']), /User\.credits is (0|10)/);
});

test('generated ids and times may differ, but a duplicate must not move a deadline', () => {
  const verify = (status, until) => netsplit(status, ['verify', '--runs', '150', write_handler(`await prisma.$transaction(async (tx) => {
    await tx.user.update({ where: { id: "user_1" }, data: { status: "order-" + Date.now().toString(36) } });
    const old = await tx.payment.findFirst();
    const createdAt = new Date(${until});
    if (old) await tx.payment.updateMany({ data: { createdAt } });
    else await tx.payment.create({ data: { sessionId: crypto.randomUUID(), amount: 1.5, userId: "user_1", createdAt } });
  });`)]);
  verify(0, 'Date.now()');
  assert.match(verify(1, 'Date.now() + 600e3'), /Payment\.createdAt was "2026-01-01T00:11.*a duplicate has replaced it/);
});

test("a replacement's calls are effects, which an idempotency key or the option ignore can excuse", () => {
  const verify = (status, key, options = '') => netsplit(status, ['verify', '--runs', '100', write_handler(`await new Courier().ship("order_1", { ${key} });`, {
    top: 'import { Courier } from "courier";', options: `replace: { courier: { Courier: class { id = 1; async ship() { return this.id; } } } }, ${options}`,
  })]);
  assert.match(verify(1, ''), /courier\.Courier\.ship\(\) has \{call="order_1",\{\}\}, which it would not have/);
  verify(0, 'idempotencyKey: "order_1"');
  verify(0, '', 'ignore: ["courier"],');
});

test('what is unsupported is refused with its name, its line and a remedy, even if the error is caught', () => {
  for (const [code, name, top] of [
    ['await stripe.refunds.create({ charge: "ch_1" })', 'the request POST /v1/refunds to Stripe'],
    ['await stripe.subscriptions.list({ price: "price_9" })', 'the filter price'],
    ['await fetch("https://shipping.invalid/")', 'a request to shipping.invalid'],
    ['readFileSync(".env")', 'node:fs.readFileSync', 'import { readFileSync } from "fs";'],
    ['execSync("true")', 'node:child_process.execSync', 'import { execSync } from "node:child_process";'],
  ]) {
    const report = netsplit(3, ['verify', '--runs', '50', write_handler(`try { ${code}; } catch {} ${save}`, { top })]);
    assert.ok(report.startsWith(`Not tested: route.ts:3: Netsplit does not support ${name}`) && report.includes('test file'), report);
  }
});

test('an unsupported call that only a fault reaches prevents a pass', () => {
  const file = write_handler(`try { ${save} } catch (error) { await fetch("https://alarm.invalid/").catch(() => {}); throw error; }`);
  assert.match(netsplit(3, ['verify', file, '--runs', '100']), /^Not tested: route\.ts:3: Netsplit does not support a request to alarm\.invalid/);
});

test('an endless loop and a value that differs in a replay are not tested', () => {
  assert.match(netsplit(3, ['verify', '--runs', '50', write_handler('for (;;) await null;')]), /more than 10 s without waiting/);
  const key = 'generateKeySync("hmac", { length: 64 }).export().toString("hex")';
  const file = write_handler(`await prisma.user.update({ where: { id: "user_1" }, data: { status: ${key} } });`,
    { top: 'import { generateKeySync } from "crypto";' });
  assert.match(netsplit(3, ['verify', '--runs', '50', file]), /the code is not deterministic/);
});
