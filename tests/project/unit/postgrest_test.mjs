// Runs the real client's requests through the translator on a private PostgreSQL. The expected
// results follow PostgREST's documentation and source; no real PostgREST server is compared.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import test from 'node:test';
import { Rejection } from '../../../core/real_code/process/postgrest/query.js';
import { error_response, response_of } from '../../../core/real_code/process/postgrest/response.js';
import { translate } from '../../../core/real_code/process/postgrest/translate.js';
import { read_catalog } from '../../../core/real_code/servers/catalog.mjs';
import { start_postgres } from '../../../core/real_code/servers/postgres_server.mjs';

const require = createRequire(new URL('../../../core/real_code/package.json', import.meta.url));
const { PostgrestClient } = createRequire(new URL('../shop/package.json', import.meta.url))(
  '@supabase/postgrest-js',
);

const schema = `
  set search_path = public;
  create table products (id int generated always as identity primary key, name text not null unique,
    price numeric(8, 2) not null default 1.5 check (price < 100), stock int not null default 1,
    tags text[] default '{}', details jsonb, seen timestamptz);
  create table orders (id serial primary key, product_id int references products, gift_id int references products, buyer text);
  create table shops (id int primary key, city text);
  create table offers (shop_id int references shops, product_id int references products, primary key (shop_id, product_id));
  create view stocked as select name from products where stock > 0;
  create schema billing;
  create table billing.bills (id int);
  create function twice(n int) returns int immutable return 2 * n;
  create function twice(word text, glue text default '') returns text immutable return word || glue || word;
  create function restock(n int) returns setof products language sql as 'update products set stock = stock + n returning *';
  create function fail(code text) returns void language plpgsql as
    $$ begin if code <> '' then raise 'no' using errcode = code, detail = 'why', hint = 'how'; end if; end $$;
  create role anon;
  grant all on orders, orders_id_seq to anon;
  alter table orders enable row level security;
  create policy own on orders for select using (buyer = current_setting('request.jwt.claims')::json ->> 'sub');
  create policy anyone on orders for insert with check (true);
  insert into products (name, stock, tags, details) values ('a', 2, '{x,y}', '{"size":{"cm":5}}'), ('b', 0, '{}', null);
  insert into orders (product_id, gift_id, buyer) values (1, 2, 'ada'), (1, null, 'bob');
  insert into shops values (1, 'Oslo');
  insert into offers values (1, 2);`;

const postgres = await start_postgres({ require });
test.after(() => postgres.stop());
await postgres.admin.query(schema);
const catalog = await read_catalog(postgres.admin, null);

const as_text = { rowMode: 'array', types: { getTypeParser: () => String } };

function client(claims = { role: 'netsplit' }) {
  async function fetch(url, { method, headers, body = '' }) {
    try {
      const request = {
        method,
        url: new URL(url),
        headers: new Headers(headers),
        body,
      };
      const translation = translate(catalog, request, claims);
      const reply = await postgres.admin.query({ text: translation.sql, ...as_text }).then(
        (results) => ({ results }),
        (error) => ({ results: [], error }),
      );
      return response_of(translation, method, reply);
    } catch (error) {
      if (error instanceof Rejection) return error_response(error.status, error);
      return Response.json({ code: error.message, unknown: error.unknown }, { status: 599 });
    }
  }
  return new PostgrestClient('https://test.supabase.co/rest/v1', { fetch });
}

const db = client();
const products = () => db.from('products');
const names = () => products().select('name');
const [a, b] = [{ name: 'a' }, { name: 'b' }];

/** Each case is a query, its status, and its error's code, its count or its data. */
async function check(cases) {
  for (const [query, ...expected] of cases) {
    const { status, data, count, error } = await query;
    assert.deepEqual(
      [status, error?.code ?? count ?? data],
      expected,
      `${query.method} ${query.url}`,
    );
  }
}

// prettier-ignore
test('reads filter, order, count and embed', () => check([
  [products().select('title:name, stock::text, details->size->>cm').contains('tags', ['y']), 200, [{ title: 'a', stock: '2', cm: '5' }]],
  [names().or('details->size->>cm.eq.5,and(name.ilike.B*,details.is.null)').order('name', { ascending: false }), 200, [b, a]],
  [names().not('name', 'in', '(a,"x,y")'), 200, [b]],
  [names().in('name', []), 200, []],
  [names().eq('name', "it's \\"), 200, []],
  [names().likeAnyOf('name', ['b*', 'c*']).textSearch('name', 'b'), 200, [b]],
  [names().order('name').range(1, 2), 200, [b]],
  [products().select('*', { count: 'exact', head: true }).limit(1), 206, 2],
  [names().eq('name', 'z').single(), 406, 'PGRST116'],
  [db.from('stocked').select().single(), 200, a],
  [db.schema('billing').from('bills').select(), 200, []],
  [products().select('orders(id)'), 300, 'PGRST201'],
  [products().select('name, orders!product_id!inner(buyer)').eq('orders.buyer', 'bob'), 200, [{ ...a, orders: [{ buyer: 'bob' }] }]],
  [products().select('orders!gift_id(count)').eq('id', 2), 200, [{ orders: [{ count: 1 }] }]],
  [db.from('orders').select('gift:gift_id(name)').order('id'), 200, [{ gift: b }, { gift: null }]],
  [db.from('shops').select('products(name)'), 200, [{ products: [b] }]],
  [names().eq('shops.id', 1), 400, 'PGRST108'],
]));

// prettier-ignore
test('a write takes effect wholly or not at all', () => check([
  [products().insert([{ name: 'c', stock: 2 }, { name: 'd' }]), 400, '23502'],
  [products().insert([{ name: 'c' }, a]), 409, '23505'],
  [products().insert({ name: 'c', stock: 1.5 }), 400, '22P02'],
  [products().update({ stock: 9 }).lt('stock', 9).select().single(), 406, 'PGRST116'],
  [products().update({ stock: 9 }).lt('stock', 9).maxAffected(1), 400, 'PGRST124'],
  [products().update({ stock: 9 }), 400, '21000'],
  [products().delete(), 400, '21000'],
  [products().select('stock').order('id'), 200, [{ stock: 2 }, { stock: 0 }]],
  [products().insert([{ name: 'c', price: 2.345 }, { name: 'd' }], { defaultToNull: false }).select('price'), 201, [{ price: 2.35 }, { price: 1.5 }]],
  [products().upsert({ name: 'c', tags: ['z'] }, { onConflict: 'name' }).select('price, tags').single(), 200, { price: 2.35, tags: ['z'] }],
  [products().upsert({ name: 'e' }, { onConflict: 'name' }), 201, null],
  [products().upsert(a, { onConflict: 'name', ignoreDuplicates: true }).select(), 201, []],
  [products().upsert(a, { onConflict: 'stock' }), 400, '42P10'],
  [db.from('shops').upsert([{ id: 2 }, { id: 2 }]), 500, '21000'],
  [db.from('orders').insert({ product_id: '1' }).select('product_id(name)'), 201, [{ product_id: a }]],
  [products().delete({ count: 'exact' }).gt('name', 'b'), 204, 3],
]));

test('the text "now" is the simulated time', async () => {
  const [{ now }] = (await postgres.admin.query('select to_json(now()) as now')).rows;
  await check([
    [products().update({ seen: 'now()' }).eq('id', 1).select('seen'), 200, [{ seen: now }]],
    [names().eq('seen', 'now'), 200, [a]],
  ]);
});

// prettier-ignore
test('a function is chosen by its arguments, and keeps its error', async () => {
  await check([
    [db.rpc('twice', { n: 2 }), 200, 4],
    [db.rpc('twice', { word: 'a' }, { get: true }), 200, 'aa'],
    [db.rpc('restock', { n: 1 }, { get: true }), 405, '25006'],
    [db.rpc('restock', { n: 1 }).single(), 406, 'PGRST116'],
    [db.rpc('restock', { n: 1 }).select('stock').eq('name', 'a'), 200, [{ stock: 3 }]],
    [db.rpc('fail', { code: '' }), 204, null],
    [db.rpc('fail', { code: 'PT402' }), 402, 'PT402'],
    [db.rpc('fail', { code: '40001' }), 500, '40001'],
  ]);
  const { error } = await db.rpc('fail', { code: 'P0001' });
  assert.deepEqual({ ...error }, { code: 'P0001', message: 'no', details: 'why', hint: 'how' });
});

test('row-level security applies to the role and the claims', () => {
  const ada = client({ role: 'anon', sub: 'ada' });
  return check([
    [ada.from('orders').select('buyer'), 200, [{ buyer: 'ada' }]],
    [ada.from('orders').insert({ buyer: 'bob' }), 201, null],
    [ada.from('orders').insert({ buyer: 'bob' }).select(), 401, '42501'],
  ]);
});

// prettier-ignore
test('what the schema lacks is described, and what is unsupported is named', async () => {
  const unknown = async (query) => (await query).error.unknown;
  assert.deepEqual(await unknown(db.from('notes').upsert({ n: 1, k: 'x' }, { onConflict: 'k' })), { table: 'notes', columns: { k: 'x', n: 1 }, conflict: ['k'] });
  assert.deepEqual(await unknown(products().update({ stock: 1 }).eq('sku', 's')), { table: 'products', columns: { stock: 1, sku: 's' } });
  assert.deepEqual(await unknown(db.rpc('twice', { m: 1 })), { function: 'twice' });
  await check([
    [names().csv(), 599, 'the format text/csv'],
    [products().select('stock.sum()'), 599, 'the syntax of stock.sum()'],
    [db.from('stocked').select('shops(id)'), 599, "embedding without a foreign key between 'stocked' and 'shops'"],
  ]);
});
