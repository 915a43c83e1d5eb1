// Which calls a pass must have reached, once the function POST has run.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import test from 'node:test';
import { with_call_sites } from '../../../core/real_code/project/call_sites.mjs';
import { WatchedCalls } from '../../../core/real_code/project/watched_calls.mjs';

const tools = { require: createRequire(new URL('../../../core/real_code/index.js', import.meta.url)) };

function expected(body, others = '') {
  const source = `async function POST() { ${body} }\n${others}`;
  const { code, ...outline } = with_call_sites(tools, 'route.ts', source);
  assert.doesNotThrow(() => new Function(code.replace(/^import .*/gm, '')));
  const watched = new WatchedCalls([{ name: 'route.ts', source, ...outline }], { replaced: ['mail'], accepted: [], sql_functions: { volatile: ['spend'], stable: ['total'] } });
  return watched.remarks_about(['function route.ts:0']).expected.map((text) => text.split(' (')[0]).sort();
}

test('a write or an unknown awaited call counts, and a read does not', () => {
  assert.deepEqual(expected(`await db.user.findFirst(); await db.user.update({}); await pool.query("select 1"); await pool.query("rollback");
    await pool.query("select spend(1)"); await fetch(url); await fetch(url, { method: "POST" }); await charge(); await request.json();
    cache.delete(key); console.log("update failed"); await supabase.from("a").select(); await supabase.from("b").insert({}).select();`),
  ['charge()', 'db.user.update()', 'fetch()', 'pool.query(select spend 1)', 'supabase.from(b)']);
});

test('a call counts without await if its client is awaited elsewhere or is replaced', () => {
  assert.deepEqual(expected('await redis.get(key); notify(); return redis.del(key);', 'import { notify } from "mail";'), ['notify()', 'redis.del()']);
});

test('a call of an own function counts if that function can write, and a callback belongs to its function', () => {
  const others = `const save = (row) => db.query("insert into t values (1)"); function store() { return save({}); }
    const load = async () => await db.query("select 1"); const plain = () => ({ a: 1 }); async function GET() { await db.user.delete(); }`;
  assert.deepEqual(expected('await store(); await load(); await plain(); rows.map(async () => { await db.user.create(); });', others),
    ['db.user.create()', 'store()']);
});

test('a wrapper of a client counts unless its statement only reads', () => {
  const others = 'const pool = new Pool(); const query = (text) => pool.query(text); const FIND = "select 1";';
  assert.deepEqual(expected(`await query(FIND); await query("select 1 for update"); await query("with a as (select 1) update t as u set n = 1");
    await supabase.rpc("total"); await supabase.rpc("spend");`, others), ['query(with a as)', 'supabase.rpc(spend)']);
});

test('a read does not hide a write in its name, its chain or its transaction', () => {
  assert.deepEqual(expected(`await redis.getdel(key); await getRedis().hincrby(key); await db.user.findUniqueOrThrow(); tasks.push(redis.hincrby(key));
    await redis.multi().zincrby(key).zrevrank(key).exec(); const batch = redis.multi(); batch.sadd(key);`, 'const redis = new Redis();'),
  ['batch.sadd()', 'getRedis().hincrby()', 'redis.getdel()', 'redis.hincrby()', 'redis.multi()', 'redis.multi().zincrby()']);
});

test('all functions count among which the code chooses', () => {
  const others = `async function enrol() { await db.a.create(); } const table = { enrol, "x.y": async () => { await db.b.create(); } };
    async function credit() { await db.c.create(); } async function unused() { await db.d.create(); }
    class Course { async fulfil() { await db.e.create(); } } class Pack { async fulfil() { await db.f.create(); } }`;
  assert.deepEqual(expected('const first = table[kind]; const second = kind ? credit : null; product.fulfil();', others),
    ['db.a.create()', 'db.b.create()', 'db.c.create()', 'db.e.create()', 'db.f.create()', 'product.fulfil()']);
});

test('a statement in a constant or a variable counts', () => {
  assert.deepEqual(expected('await pool.query(SQL); await pool.query({ text }); await sql`update t set n = ${1}`;'),
    ['pool.query()', 'pool.query()', 'sql(update t set)']);
});
