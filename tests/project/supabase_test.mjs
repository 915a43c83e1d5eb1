// The real supabase-js on the project's own SQL, from the command line. unit/postgrest_test.mjs has
// the results of single requests.
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, printed, write, write_endpoint } from './harness.mjs';

const [ada, bob] = [1, 2].map((n) => `00000000-0000-4000-8000-00000000000${n}`);

/** Writes the schema, and returns the options of a test that uses it with this key. */
function options(key, lock = '') {
  write(
    'store.sql',
    `create table products (id int primary key, stock int not null default 1);
    create table orders (id serial primary key, product_id int references products, user_id uuid default auth.uid());
    alter table orders enable row level security;
    create policy own on orders using (user_id = auth.uid());
    create function buy(product int) returns void language plpgsql as $$ begin
      if (select stock from products where id = product ${lock}) < 1 then raise 'sold out'; end if;
      update products set stock = stock - 1 where id = product;
      insert into orders (product_id) values (product);
    end $$;`,
  );
  return `schema: "./store.sql", env: { SUPABASE_URL: "https://test.supabase.co", KEY: "${key}" },
    rows: { products: [{ id: 1 }], "auth.users": [{ id: "${ada}", email: "ada@example.com" }] },`;
}

const route = (body) => `import { createClient } from "@supabase/supabase-js";
const db = createClient(process.env.SUPABASE_URL, process.env.KEY);
export async function POST() {
${body}
return new Response("ok");
}`;

// supabase-js warns about old versions of Node.js.
const output = (file) => printed(file).filter((line) => !line.includes('deprecated'));

test('the value of the key decides the role', () => {
  const code = route(`await db.from("products").update({ stock: 2 }).eq("id", 1);
    console.log((await db.from("orders").insert({ product_id: 1 })).status);
    console.log((await db.auth.admin.getUserById("${ada}")).data.user?.email ?? "nobody");`);
  const token = `e30.${Buffer.from('{"role":"service_role"}').toString('base64url')}.${'a1'.repeat(16)}`;
  const results = (key) => output(write_endpoint(code, options(key)));
  assert.deepEqual(results('sb_secret_test'), ['201', 'ada@example.com']);
  assert.deepEqual(results('sb_publishable_test'), ['401', 'nobody']);
  assert.deepEqual(results(`eyJhbGciOiJIUzI1NiJ9${token.slice(3)}`), ['201', 'ada@example.com']);
  const hidden = route('await db.from("orders").update({ product_id: 1 }).eq("id", 1);');
  assert.match(
    netsplit(3, ['verify', write_endpoint(hidden, options('sb_publishable_test'))]),
    /under row-level security as anon, found no row/,
  );
  assert.match(
    netsplit(3, ['verify', write_endpoint(code, options('test'))]),
    /write "sb_secret_test"/,
  );
});

test('two buyers race for the last item inside a function, unless it locks the row', () => {
  const code = `import { createServerClient } from "@supabase/ssr";
    import { cookies } from "next/headers";
    export async function POST() {
      const db = createServerClient(process.env.SUPABASE_URL, process.env.KEY, { cookies: { getAll: (await cookies()).getAll, setAll() {} } });
      if (!(await db.auth.getUser()).data.user) return new Response(null, { status: 401 });
      const { error } = await db.rpc("buy", { product: 1 });
      return new Response(error?.message, { status: !error ? 200 : error.code === "P0001" ? 409 : 500 });
    }`;
  const requests = `requests: [{ user: { id: "${ada}" } }, { user: { id: "${bob}" } }],`;
  const verify = (status, lock) =>
    netsplit(status, [
      'verify',
      '--runs',
      '150',
      write_endpoint(code, options('sb_publishable_test', lock) + requests),
    ]);
  assert.match(
    verify(1, ''),
    /✗ handles_concurrency.*\n +Why: products\.stock is -1, but would be 0[^]*route\.ts:6: db\.rpc\("buy", \{ product: 1 \}\)/,
  );
  assert.match(verify(0, 'for update'), /^Done: proved/);
});

test('single() rolls back a write of two rows', () => {
  const code = route(`await db.from("products").insert({ id: 2 });
    const { error } = await db.from("products").update({ stock: 9 }).gt("id", 0).select().single();
    console.log(error.code, error.details, JSON.stringify((await db.from("products").select("stock")).data));`);
  assert.deepEqual(output(write_endpoint(code, options('sb_secret_test'))), [
    'PGRST116 The result contains 2 rows [{"stock":1},{"stock":1}]',
  ]);
});

test('a verdict "not tested" names the call and its reason', () => {
  for (const [call, reason] of [
    ['db.rpc("sell")', /^Not tested: route\.ts:4: .* the function sell\(\), which the migrations/],
    ['db.from("products").insert({ sku: 1 })', /the column products\.sku, .* the option schema/],
    ['db.from("products").update({ stock: 2 }).eq("id", 7).select().single()', /found no row/],
    ['db.from("products").select().csv()', /does not support the format text\/csv in Supabase/],
    [
      'db.from("products").select().eq("id", 7).single()',
      /db\.from\("products"\)\.select\("\*"\)\.eq\("id", "7"\) in route\.ts:4 found no row/,
    ],
  ])
    assert.match(
      netsplit(3, ['verify', write_endpoint(route(`await ${call};`), options('sb_secret_test'))]),
      reason,
    );
});
