// "Done" means that the route's writes have run, if need be in a variation of the test.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { broken, folder, netsplit, passes, write, write_handler, write_sql_endpoint } from './harness.mjs';

const verify = (status, file) => netsplit(status, ['verify', file, '--runs', '200']);
const accepting_line = (report) => `${/If this is acceptable, write: (untested: .*)/.exec(report)[1]},`;
const counter = 'create table counters (n int); insert into counters values (0)';
const increment = 'await query("update counters set n = n + 1");';
const lost_update = 'await query("update counters set n = $1", [(await query("select n from counters"))[0].n + 1]);';
const no_faults = 'faultModel: {}, process: "fresh",';

test('a write that no run reaches leaves the verdict undecided, until the test file accepts it', () => {
  const file = (line = '') => write_sql_endpoint(counter, `if (user === "eve") await reset(); ${increment}`, no_faults + line,
    'const reset = () => pool.query("delete from counters"); export const DELETE = () => pool.query("delete from users");');
  const report = verify(3, file());
  assert.match(report, /^Not finished: no run has reached reset\(\) \(route\.ts:5\)\n/);
  assert.match(verify(0, file(accepting_line(report))), /^Done: proved[^]*Assumed +no run needs to reach reset\(\)/);
});

test('a write that only a fault reaches counts as reached', () => {
  const body = `try { await query("insert into notes values ($1)", [user]); } catch (error) {
    await pool.query("delete from notes where name = 'nobody'"); throw error; }`;
  const file = (options) => write_sql_endpoint('create table notes (name text)', body, `requests: [{ body: {} }], ${options}`);
  assert.match(verify(0, file('')), /^Done: proved/);
  assert.match(verify(3, file(no_faults)), /^Not finished: no run has reached pool\.query\(delete from notes\)/);
});

test('middleware and a replaced database are named', (t) => {
  write('middleware.ts', 'import { NextResponse } from "next/server"; export const middleware = () => NextResponse.next();');
  t.after(() => rmSync(join(folder, 'middleware.ts')));
  write('store.ts', 'import pg from "pg"; export const save = () => new pg.Pool().query("select");');
  const file = (line = '') => write_sql_endpoint(counter, `${increment} await save(); await db.query("insert into t values (1)");`,
    `${no_faults} replace: { "./store": { async save() {} }, "@acme/db": stub() }, ${line}`,
    'import { save } from "./store"; import { db } from "@acme/db";');
  const line = accepting_line(verify(3, file()));
  assert.equal(line, 'untested: ["./store","@acme/db.db.query()","middleware.ts"],');
  verify(0, file(line));
});

test('a rare branch and an equal choice are reached', () => {
  const rare = (options) => write_sql_endpoint(counter, `if (Math.random() < 0.01) { ${lost_update} } else { ${increment} }`, no_faults + options);
  assert.match(broken(rare('')), /counters\.n is 1, but would be 2[^]*Math\.random\(\) is 0\.0002/);
  assert.match(verify(3, rare('variations: false,')), /^Not finished: no run has reached query\(update counters set\)/);
  const vouchers = write_sql_endpoint('create table vouchers as select generate_series(1, 9) as code, false as taken',
    `const [{ code }] = await query("select code from vouchers where not taken order by random() limit 1");
    await query("update vouchers set taken = true where code = $1", [code]);`, no_faults);
  assert.match(broken(vouchers), /equal random\(\) in SQL/);
});

test('two requests never draw the same token', () => {
  passes(write_sql_endpoint('create table tokens (token text primary key)', `await query("insert into tokens values ($1), (md5(random()::text))",
    [Math.random().toString(36).slice(2)]);`, no_faults));
});

test('an initial row that the handler could create is also left out', () => {
  const report = broken(write_sql_endpoint('create table carts (name text primary key, items int)', `const db = await pool.connect();
    await query("begin", [], db);
    const [cart] = await query("select items from carts for update", [], db);
    await query("insert into carts values ('a', $1) on conflict (name) do update set items = $1", [(cart?.items ?? 0) + 1], db);
    await query("commit", [], db);`, `${no_faults} rows: { carts: [{ name: "a", items: 0 }] },`));
  assert.match(report, /carts\.items is 1, but would be 2[^]*request 1, carts is empty/);
});

test('a race that needs only a later start takes no fault', () => {
  const report = broken(write_sql_endpoint('create table counters (id int primary key, n int)',
    `const [row = (await query("insert into counters values (1, 0) returning n"))[0]] = await query("select n from counters");
    await query("update counters set n = $1", [row.n + 1]);`, `${no_faults} mayFail: true,`));
  assert.match(report, /counters\.n is 1, but would be 2[^]*No fault is needed[^]*0\.[23]50 s: users: POST\(.route, request 2/);
});

test('a deadline in the rows is reached, and the clock moves while a request waits', () => {
  const file = (lock) => write_sql_endpoint(`create table auctions (ends timestamptz, winner text); create table bids (name text);
    insert into auctions values ('2026-03-01', null)`, `const db = await pool.connect();
    await query("begin", [], db);
    const [{ ends }] = await query("select ends from auctions ${lock}", [], db);
    const is_open = new Date() < ends;
    if (user === "ada" && is_open) await query("insert into bids values ('ada')", [], db);
    if (user === "ben" && !is_open) await query("update auctions set winner = coalesce((select name from bids), 'none')", [], db);
    await query("commit", [], db);
    if (user === "ada" && !is_open) return new Response(null, { status: 409 });`, 'faultModel: { reorder: { maxDuration: "3s" } }, process: "fresh",');
  assert.match(netsplit(1, ['verify', file(''), '--runs', '400']), /auctions\.winner is "none", but would be "ada"[^]*clock \d+ h ahead/);
  assert.match(netsplit(0, ['verify', file('for update'), '--runs', '400']), /^Done/);
});

test("a handler's own clock moves during a pause", () => {
  const file = (model) => write_sql_endpoint(counter, `const start = Date.now();
    ${increment} if (Date.now() - start > 10_000) await query("delete from counters");`,
  `requests: [{ body: {} }], process: "fresh", faultModel: { ${model} },`);
  assert.match(verify(3, file('')), /^Not finished: no run has reached query\(delete from counters\)/);
  assert.match(verify(0, file('pause: { maxDuration: "30s" }')), /^Done/);
});

test('an interval runs, and a later process sends what a table still holds', () => {
  const file = (top, body) => write_sql_endpoint('create table outbox (name text primary key, is_sent bool)', body,
    'requests: [{ body: { user: "ada" } }], replace: { mail: stub() }, mayRepeat: ["mail"], process: "fresh",',
    `import { mail } from "mail"; ${top}`);
  const insert = 'await query("insert into outbox values ($1, false)", [user]);';
  const in_memory = file('const names = []; setInterval(async () => { for (const name of names.splice(0)) await mail.send(name); }, 30_000);', `${insert} names.push(user);`);
  assert.match(broken(in_memory), /✗ reports_failures.*\n +Why: mail\.mail\.send\(\) lacks/);
  passes(file(`setInterval(async () => { for (const { name } of await query("select name from outbox where not is_sent")) {
    await mail.send(name); await query("update outbox set is_sent = true"); } }, 30_000);`, insert));
});

test("the writes of an SQL function and of a trigger must be reached, and a notification is named", () => {
  const report = verify(3, write_sql_endpoint(`${counter}; create table logs (n int);
    create function count_up(resets bool) returns void language plpgsql as $$ begin
      if resets then delete from counters; end if;
      update counters set n = n + 1;
    end $$;
    create function log() returns trigger language plpgsql as $$ begin insert into logs values (new.n); return new; end $$;
    create trigger log after update on counters for each row when (new.n > 9) execute function log()`,
  `await query("select count_up(false), pg_notify('counters', '')");`, no_faults));
  assert.equal(accepting_line(report), 'untested: ["NOTIFY","count_up(delete from counters)","log(insert into logs)"],');
});

test('two requests may read the same time, and a retry may come on the next day', () => {
  assert.match(broken(write_sql_endpoint('create table notes (id bigint primary key, name text)',
    'await query("insert into notes values ($1, $2) on conflict do nothing", [Date.now(), user]);', no_faults)), /same millisecond/);
  assert.match(broken(write_handler('await prisma.processedEvent.createMany({ data: { id: new Date().toISOString().slice(0, 10) }, skipDuplicates: true });',
    { options: no_faults })), /✗ handles_duplicates[^]*clock 23 h ahead/);
});
