// The real supabase-js against the simulated PostgREST. No real server is compared: the expected results
// follow PostgREST's documentation and its source (Error.hs, Response.hs and QueryBuilder.hs).
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, printed, write, write_endpoint } from './harness.mjs';

const client = 'import { createClient } from "@supabase/supabase-js"; const db = createClient(process.env.SUPABASE_URL, process.env.KEY);';
const route = (body) => `${client}\nexport async function POST(request) {\n${body}\nreturn new Response("ok");\n}`;

// Each query, and its status with its data, its count or its error's code.
const queries = [
  ['products").insert([{ name: "a", stock: 2 }, { name: "b", stock: 0 }]).select("id, price")', 201, [{ id: 1, price: 1.5 }, { id: 2, price: 1.5 }]],
  ['products").insert([{ name: "c", stock: 2 }, { name: "d" }])', 400, '23502'],
  ['products").insert([{ name: "c", price: 2.345 }, { name: "d" }], { defaultToNull: false }).select("price")', 201, [{ price: 2.35 }, { price: 1.5 }]],
  ['products").insert([{ name: "e" }, { name: "a" }])', 409, '23505'],
  ['products").insert({ name: "e", price: 100 })', 400, '23514'],
  ['products").insert({ name: "e", stock: 1.5 })', 400, '22P02'],
  ['products").select("*", { count: "exact", head: true })', 200, 4],
  ['products").update({ tags: ["x", "y"], details: { size: { cm: 5 } } }).eq("name", "a")', 204, null],
  ['products").select("title:name").contains("tags", ["y"]).eq("details->size->>cm", "5")', 200, [{ title: 'a' }]],
  ['products").select("name").or("stock.gt.1,and(name.ilike.B*,details.is.null)").order("name", { ascending: false })', 200, [{ name: 'b' }, { name: 'a' }]],
  ['products").select("name").not("name", "in", "(a,b)").neq("name", "c")', 200, [{ name: 'd' }]],
  ['products").select("name").order("name").range(1, 2)', 200, [{ name: 'b' }, { name: 'c' }]],
  ['products").select("name").eq("name", "z").single()', 406, 'PGRST116'],
  ['products").select("name").eq("name", "z").maybeSingle()', 200, null],
  ['products").update({ stock: 9 }).lt("stock", 2).select().single()', 406, 'PGRST116'],
  ['products").select("name").eq("stock", 9)', 200, []],
  ['products").update({ stock: 9 })', 400, '21000'],
  ['products").upsert({ name: "a", stock: 7 }, { onConflict: "name" }).select("id, stock, tags").single()', 201, { id: 1, stock: 7, tags: ['x', 'y'] }],
  ['products").upsert({ name: "a", stock: 8 }, { onConflict: "name", ignoreDuplicates: true }).select()', 201, []],
  ['products").upsert({ name: "a" }, { onConflict: "stock" })', 400, '42P10'],
  ['orders").insert({ product_id: 77 })', 409, '23503'],
  ['orders").insert({ product_id: "1", user_id: "u" }).select("state, product:products(name)")', 201, [{ state: 'open', product: { name: 'a' } }]],
  ['orders").insert({ product_id: 1, user_id: "u" })', 409, '23505'],
  ['orders").insert({ product_id: 1, user_id: "u", state: "closed", created_at: "2026-01-02 10:00:00+01" }).select("created_at").single()', 201,
    { created_at: '2026-01-02T09:00:00+00:00' }],
  ['orders").select("state").order("state", { ascending: false })', 200, [{ state: 'closed' }, { state: 'open' }]],
  ['products").select("name, orders!inner(state)").eq("orders.state", "open")', 200, [{ name: 'a', orders: [{ state: 'open' }] }]],
  ['products").delete({ count: "exact" }).in("name", ["a", "x,y"])', 204, 1],
  ['orders").select()', 200, []],
  ['seats").upsert({ hall: "h", seat: 1, holder: "u" }).select()', 201, [{ hall: 'h', seat: 1, holder: 'u' }]],
  ['seats").upsert({ hall: "h", seat: 1, holder: "v" }).select("holder")', 201, [{ holder: 'v' }]],
  ['seats").upsert([{ hall: "h", seat: 2 }, { hall: "h", seat: 2 }])', 500, '21000'],
  ['claims").insert({ email: "Ada", day: "2026-01-02T10:00:00Z" }).select("day")', 201, [{ day: '2026-01-02' }]],
  ['claims").insert({ email: "ada", day: "2026-01-02T11:00:00Z" })', 409, '23505'],
  ['notes").insert({ id: 5, text: { a: [1] } }).select("text")', 201, [{ text: { a: [1] } }]],
  ['notes").select("id").eq("id", 5)', 200, [{ id: 5 }]],
];

test('queries have the results and the errors of PostgREST', () => {
  const file = write_endpoint(route(`for (const query of [${queries.map(([query]) => `() => db.from("${query}`).join(',\n')}]) {
    const { status, data, count, error } = await query();
    console.log(JSON.stringify([status, error?.code ?? count ?? data]));
  }`));
  const results = printed(file).map((line) => JSON.parse(line));
  for (const [i, [query, ...expected]] of queries.entries()) assert.deepEqual(results[i], expected, query);
});

test('a verdict says what was assumed about each table that the handler uses', () => {
  write('lib/database.types.ts', `export type Database = { public: { Tables: { visits: {
    Row: { id: number; page: string; hits: number }; Insert: { id?: number; page: string; hits?: number }; Update: { id?: number }; Relationships: [];
  } } } };`);
  const file = write_endpoint(route(`for (const [table, row] of [["seats", { hall: "h", seat: 1, price: 2 }], ["visits", { page: "/" }], ["notes", {}]])
    await db.from(table).insert(row).throwOnError();`), 'faultModel: {},');
  const [assumed] = /^Assumed .*/m.exec(netsplit(0, ['verify', file, '--runs', '20']));
  for (const text of ['the trigger announce on seats does not run', 'seats has a column price', 'visits.hits defaults to 0', 'notes is in no schema'])
    assert.ok(assumed.includes(text), assumed);
  assert.doesNotMatch(assumed, /products/);
});

test('two buyers race for the last item, also inside a procedure, unless it locks the row', () => {
  const verify = (status, options) => netsplit(status, ['verify', '--runs', '150', write_endpoint(`import { createServerClient } from "@supabase/ssr";
    import { cookies } from "next/headers";
    export async function POST() {
      const db = createServerClient(process.env.SUPABASE_URL, process.env.KEY, { cookies: { getAll: (await cookies()).getAll, setAll() {} } });
      const { data: { user } } = await db.auth.getUser();
      const { error } = await db.rpc("buy", { user_id: user.id });
      return new Response(error?.message, { status: !error ? 200 : error.code === "P0001" ? 409 : 500 });
    }`, `requests: [{ user: { id: "ada" } }, { user: { id: "bob" } }], rows: { products: [{ id: 1 }] }, procedures: { async buy({ user_id }, db) {
      if ((await db.get("products", 1, ${options})).stock < 1) throw new Error("sold out");
      await db.update("products", 1, { stock: { add: -1 } });
      await db.insert("orders", { product_id: 1, user_id });
    } },`)]);
  assert.match(verify(1, '{}'), /✗ handles_concurrency.*\n +Why: products\.stock is -1, but would be 0[^]*route\.ts:6: db\.rpc\("buy"\): update\("products", 1/);
  assert.match(verify(0, '{ forUpdate: true }'), /^Done: proved/);
});

test('what PostgREST would do, but the subset does not, is refused', () => {
  for (const [code, name] of [
    ['db.rpc("buy")', 'the SQL of the stored procedure buy'], ['db.from("products").select().textSearch("name", "a")', 'the filter fts'],
    ['db.from("notes").upsert({ a: 1 }, { onConflict: "a" })', 'an upsert on a without that unique key'],
  ]) assert.ok(netsplit(3, ['verify', write_endpoint(route(`await ${code};`), '', 'app/[a b]/route.ts')])
    .startsWith(`Not tested: app/[a b]/route.ts:3: Netsplit does not support ${name}`), code);
});
