// A run must leave exactly what a reference run leaves with the same clock readings, draws and serials.
import assert from 'node:assert/strict';
import test from 'node:test';
import { broken, netsplit, passes, write_endpoint, write_handler, write_sql_endpoint } from './harness.mjs';

const once = 'requests: [{ body: { user: "ada" }, repeats: true }],';

test('a number that is derived from a serial id must be the one of some order', () => {
  const schema = 'create table orders (id serial primary key, buyer text, number text)';
  const report = broken(write_sql_endpoint(schema, `const [{ last }] = await query("select coalesce(max(id), 0) as last from orders");
    await query("insert into orders (buyer, number) values ($1, $2)", [user, "ORD-" + (1001 + last)]);`));
  assert.match(report, /orders\[2\]\.number is "ORD-1001", but would be "ORD-1002"/);
  passes(write_sql_endpoint(schema, `const [{ id }] = await query("insert into orders (buyer) values ($1) returning id", [user]);
    return Response.json("INV-" + String(id).padStart(6, "0"));`));
});

test('two functions may draw their serial ids in turns', () => {
  passes(write_sql_endpoint(`create table items (id serial primary key, buyer text, name text);
    create function buy(buyer text) returns void language plpgsql as $$ begin
      insert into items (buyer, name) values (buyer, 'tea'); insert into items (buyer, name) values (buyer, 'mug');
    end $$`, 'await query("select buy($1)", [user]);'));
});

test('a time may be that of its request in any format, and no other', () => {
  const schema = 'create table slots (name text primary key, at timestamptz, note text)';
  const report = broken(write_sql_endpoint(schema, `const [{ last }] = await query("select max(at) as last from slots");
    await query("insert into slots values ($1, $2)", [user, new Date(Math.max(Date.now(), Number(last) + 60_000))]);`));
  assert.match(report, /slots\.at is "2026-01-01T00:00:1.*, but would be "2026-01-01T00:01:1/);
  passes(write_sql_endpoint(schema, `await query("insert into slots values ($1, now(), $2) on conflict (name) do update set at = now()",
    [user, new Date().toLocaleString("en-US")]);`, once));
});

test('each step may have the inputs of another delivery', () => {
  passes(write_sql_endpoint('create table steps (name text primary key, id uuid default gen_random_uuid(), token text, n serial)',
    `await query("insert into steps (name, token) values ('first', $1) on conflict do nothing", [crypto.randomUUID()]);
    await query("insert into steps (name, token) values ('second', $1) on conflict do nothing", [String(Date.now())]);`, once));
});

test('a transaction that is repeated has the inputs of its last attempt', () => {
  passes(write_sql_endpoint('create table seats (id serial, code text, number int)', `for (const db of [await pool.connect()]) {
    for (let attempt = 0; ; ++attempt) {
      try {
        await query("begin isolation level serializable", [], db);
        await query("insert into seats (code, number) select $1, count(*) from seats", [crypto.randomUUID()], db);
        await query("commit", [], db);
        break;
      } catch (error) {
        if (error.code !== "40001") throw error;
        await query("rollback", [], db);
      }
    }
    db.release();
  }`));
});

test('a response to a retry must have the stored time, not its own', () => {
  const file = (reported) => write_sql_endpoint('create table trials (name text primary key, ends timestamptz)', `const own = new Date();
    await query("insert into trials values ($1, $2) on conflict do nothing", [user, own]);
    const [{ ends }] = await query("select ends from trials");
    return Response.json(${reported});`, once);
  passes(file('ends'));
  assert.match(broken(file('own')), /Why: request 1\.body is/);
});

test('a call that may repeat may have new values, but only those that no row has', () => {
  const file = (code) => write_sql_endpoint('create table codes (name text primary key, code text)', `const own = crypto.randomUUID();
    await query("insert into codes values ($1, $2) on conflict do nothing", [user, own]);
    const [{ code }] = await query("select code from codes");
    await mail.send({ code: ${code}, sent: Date.now() });`,
  `${once} replace: { mail: stub() }, mayRepeat: ["mail"],`, 'import { mail } from "mail";');
  passes(file('code'));
  assert.match(broken(file('own')), /Why: mail\.mail\.send\(\) has/);
});

test('an order in which time runs backwards does not excuse a cursor that skips a row', () => {
  const report = broken(write_sql_endpoint(`create table contacts (name text, at timestamptz default now());
    create table copies (name text); create table cursors (at timestamptz); insert into cursors values ('2025-01-01')`,
  `await query(user ? "insert into contacts values ('ada')" : \`with copied as (
      insert into copies select name from contacts where at > (select at from cursors)) update cursors set at = now()\`);`,
  'requests: [{ body: { user: "ada" } }, { body: {} }, { body: {} }], faultModel: {},'));
  assert.match(report, /Why: copies lacks \{name=ada\}/);
  assert.doesNotMatch(report, /Fix:/);
});

test('a request that has ended precedes one that begins later', () => {
  const report = broken(write_sql_endpoint('create table names (name text); insert into names values (null)',
    'await query("update names set name = $1", [user]);', `faultModel: {},
    requests: [{ body: { user: "ada" }, repeats: true }, { body: { user: "ben" } }],`));
  assert.match(report, /✗ handles_duplicates.*\n +Why: names\.name is "ada", but would be "ben"/);
});

test('a server error without a fault is a finding, unless the request would be refused anyway', () => {
  const file = (otherwise, options) => write_sql_endpoint('create table tags (name text primary key)',
    `if ((await query("select from tags")).length > 0) return new Response(null, { status: ${otherwise} });
    await query("insert into tags values ('tea')");`, options);
  assert.match(broken(file(204)), /Why: request \d gets the status 500, although no call has failed\.\n +If this is acceptable, write: mayFail: true/);
  passes(file(204, 'mayFail: true,'));
  passes(file(409));
});

test('a request that waits for ever is a finding', () => {
  const report = broken(write_sql_endpoint('create table orders (name text)', `const db = await pool.connect();
    await query("select 1", [], db).then(() => query("insert into orders values ($1)", [user])).finally(() => db.release());`,
  'process: "long-lived", faultModel: {},'));
  assert.match(report, /Why: request 1 never gets a response/);
});

test('a refusal that writes is compared', () => {
  const file = write_sql_endpoint('create table logins (attempts int); insert into logins values (0)',
    `const [{ attempts }] = await query("select attempts from logins");
    await query("update logins set attempts = $1", [attempts + 1]);
    return new Response("wrong code", { status: 401 });`);
  assert.match(broken(file), /logins\.attempts is 1, but would be 2[^]*request 1 rightly gets the status 401/);
  const stated = write_sql_endpoint('create table logins (name text)', `if (user === "ben") return new Response(null, { status: 403 });
    await query("insert into logins values ($1)", [user]);`, 'requests: [{ body: { user: "ada" } }, { body: { user: "ben" }, status: 403 }],');
  passes(stated);
});

test('an expired key is excused only if a run without faults deletes it', () => {
  const file = (ending) => write_sql_endpoint('create table users (coins int); insert into users values (0)',
    `if (!(await redis.set("bonus", "1", "EX", 600, "NX"))) return new Response(null, { status: 409 });
    await query("update users set coins = coins + 1"); ${ending}`,
    'requests: [{ body: {} }],', 'import Redis from "ioredis"; const redis = new Redis();');
  assert.match(broken(file('')), /✗ fails_cleanly/);
  passes(file('await redis.del("bonus");'));
});

test('a claim may skip a row whose claim fails later', () => {
  passes(write_sql_endpoint('create table tasks (id int, taken bool); insert into tasks values (1, false)', `return Response.json(
    await query("update tasks set taken = true where id = (select id from tasks where not taken for update skip locked) returning id"));`));
});

test("the arguments of a stub's whole chain are compared", () => {
  for (const call of ['sns.publish({ n }).promise()', 'sns.send(new Command({ n }))']) {
    const report = broken(write_sql_endpoint('create table counters (n int); insert into counters values (0)',
      `const [{ n }] = await query("select n from counters"); await query("update counters set n = n + 1"); await ${call};`,
      'replace: { sns: stub() }, faultModel: {},', 'import { sns, Command } from "sns";'));
    assert.match(report, /Why: sns\.sns\.\S+ is .*0.*, but would be .*1/);
  }
});

test('a counter in Redis may count a repeated command if it is listed, and has no advice', () => {
  const file = (options) => write_endpoint(`import Redis from "ioredis"; const redis = new Redis();
    export async function POST() { await redis.incr("hits"); return new Response(); }`, options);
  const report = broken(file());
  assert.match(report, /value is 2, but would be 1.*\n +If this is acceptable, write: mayRepeat: \["redis\.hits"\]/);
  passes(file('mayRepeat: ["redis.hits"],'));
});

test('a failure of one request does not hide the verdict on concurrency', () => {
  const report = netsplit(1, ['verify', '--runs', '200', write_sql_endpoint('create table notes (name text)',
    'await query("insert into notes values ($1)", [user]); await query("insert into notes values ($1)", [user]);')]);
  assert.match(report, /^Broken: fails_cleanly is violated[^]*^✓ handles_concurrency/m);
});

test('two requests may each have created a part of the rows', () => {
  passes(write_sql_endpoint('create table tags (id uuid default gen_random_uuid(), n serial, name text unique, at timestamptz default now())',
    `for (const name of user === "ada" ? ["a", "b"] : ["b", "a"]) await query("insert into tags (name) values ($1) on conflict do nothing", [name]);`,
    'faultModel: {}, process: "fresh",'));
});

test('now() is the start of a transaction, so the newest row may not be the last one', () => {
  const report = broken(write_sql_endpoint('create table ledger (balance int, at timestamptz default now())', `const db = await pool.connect();
    await query("begin", [], db);
    await query("lock table ledger", [], db);
    await query("insert into ledger select coalesce((select balance from ledger order by at desc limit 1), 0) + 1", [], db);
    await query("commit", [], db);`, 'faultModel: {}, process: "fresh",'));
  assert.match(report, /Why: ledger\.at is/);
  assert.doesNotMatch(report, /Fix:/);
});

test('a refused request must have no effect', () => {
  assert.match(broken(write_sql_endpoint('create table wallets (coins int); insert into wallets values (0)', `const read = async () => (await query("select coins from wallets"))[0].coins;
    const before = await read();
    await query("update wallets set coins = coins + 1");
    if (await read() !== before + 1) return new Response(null, { status: 402 });`, 'faultModel: {},')), /is refused with the status 402, although it has taken effect/);
});

test("a duplicate's response must have the stored cookie, and no null instead of a value", () => {
  const file = (response) => write_sql_endpoint('create table tokens (name text primary key, token text)', `const token = crypto.randomUUID();
    const [row] = await query("insert into tokens values ($1, $2) on conflict do nothing returning name", [user, token]);
    return ${response};`, `${once} faultModel: { loss: true },`);
  assert.match(broken(file('new Response(null, { headers: { "set-cookie": "id=" + token } })')), /request 1\.cookies is/);
  assert.match(broken(file('Response.json({ name: row?.name ?? null })')), /request 1\.body is/);
});

test("a service returns what was written to an address, so a lost update there is found", () => {
  assert.match(broken(write_endpoint(`const url = "https://shop.example/products/1";
    export async function POST() {
      const { stock } = await (await fetch(url)).json();
      await fetch(url, { method: "PUT", body: JSON.stringify({ stock: stock - 1 }) });
      return new Response();
    }`, 'requests: [{}, {}], faultModel: {}, responses: { "GET https://shop.example/*": { stock: 10 }, "PUT https://shop.example/*": {} },')),
  /Why: PUT shop\.example.* is .*9.*, but would be .*8/);
});

test('a replacement may report its failure in a field or to a callback', () => {
  const file = (call, replacement) => write_endpoint(`import { send } from "mail"; export async function POST() { ${call}; return new Response(); }`,
    `replace: { mail: { ${replacement} } }, process: "fresh",`);
  assert.match(broken(file('await send()', 'async send() { return { data: 1, error: null }; }')), /✗ reports_failures/);
  assert.match(broken(file('await new Promise((done) => send("a", done))', 'send(to, done) { done(null); }')), /✗ reports_failures/);
});

test('a late event must not shorten the lifetime of a key, and a lost message is found', () => {
  const file = (body, options) => write_handler(`const { type } = await request.json(); ${body}`,
    { top: 'import Redis from "ioredis"; const redis = new Redis();', options: `process: "fresh", ${options}` });
  assert.match(broken(file('await redis.set("access", "on", "EX", type.endsWith("created") ? 86400 * 30 : 86400 * 60);',
    'faultModel: {}, events: ["customer.subscription.created", "customer.subscription.updated"],')), /redis\["access"\]\.expires is "2026-01-31/);
  assert.match(broken(file('if (await redis.setnx("done", 1)) await redis.publish("orders", type);', 'irregularities: 0,')), /redis\.publish\(\) (lacks|has)/);
});
