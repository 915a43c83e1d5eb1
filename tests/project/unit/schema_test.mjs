// Finds a project's migrations, applies them to a private PostgreSQL, and inserts the initial rows.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { find_migrations, named_migrations } from '../../../core/real_code/project/migrations.mjs';
import { read_prisma_schema } from '../../../core/real_code/project/prisma_schema.mjs';
import { read_catalog } from '../../../core/real_code/servers/catalog.mjs';
import { start_postgres } from '../../../core/real_code/servers/postgres_server.mjs';
import { create_schema } from '../../../core/real_code/servers/schema.mjs';
import { insert_rows } from '../../../core/real_code/test_file/initial_rows.mjs';

const folder = fileURLToPath(new URL('../../../core/real_code', import.meta.url));
const require = createRequire(join(folder, 'index.js'));
const tools = { folder, require, esbuild: require('esbuild') };
const scratch = mkdtempSync(join(tmpdir(), 'netsplit schema '));
test.after(() => rmSync(scratch, { recursive: true }));

function project(files) {
  const root = mkdtempSync(join(scratch, 'project'));
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

const table = 'create table t (id int);';
const with_tables = (...names) => Object.fromEntries(names.map((name) => [name, table]));
function found(files, route = 'route.ts') {
  const root = project(files);
  return find_migrations(tools, join(root, route)).map(({ file }) => relative(root, file));
}

async function server(t) {
  const postgres = await start_postgres(tools);
  t.after(() => postgres.stop());
  return {
    admin: postgres.admin,
    rows: async (text) => (await postgres.admin.query({ text, rowMode: 'array' })).rows,
    create: (root, options) =>
      create_schema(tools, postgres, { route: join(root, 'route.ts'), ...options }),
  };
}
const uuid = (number) => `00000000-0000-4000-8000-00000000000${number}`;

test('migrations are in the order of their tools, without those that undo others', () => {
  for (const [order, others = []] of [
    [['V1__a.sql', 'V1.1__b.sql', 'V2__c.sql', 'V10__d.sql', 'R__view.sql'], ['U2__c.sql']],
    [['2_a.up.sql', '10_cool_down.sql'], ['2_a.down.sql']],
    [['20240101120000_a/up.sql', '20240102_b/up.sql'], ['20240102_b/down.sql']],
  ].map((lists) => lists.map((names) => names.map((name) => `db/migrations/${name}`))))
    assert.deepEqual(found(with_tables(...order, ...others)), order);
});

test('a migration may be saved in any common way, but an encoding is never guessed', () => {
  assert.deepEqual(found(with_tables('migrations/001.sql', 'migrations/002.SQL', 'migrations/._001.sql')), ['migrations/001.sql', 'migrations/002.SQL']);
  const sql = "-- é\nselect 'é';\n";
  const read = (content) => named_migrations(join(project({ '1.sql': content }), '1.sql'))[0].sql;
  for (const content of [sql.replaceAll('\n', '\r'), Buffer.from(`\ufeff${sql}`, 'utf16le'), `\ufeff${sql}`]) assert.equal(read(content), sql);
  assert.throws(() => read(Buffer.from(`\n${sql}`, 'latin1')), /1\.sql:2: the file is not UTF-8; save it as UTF-8/);
});

test('a migration may manage roles, and may have a vector without pgvector', async (t) => {
  const { create, rows } = await server(t);
  await create(project({
    'supabase/migrations/1.sql': `alter role anon set statement_timeout = '3s'; alter role authenticator set pgrst.db_schemas = 'public';
      create role manager; grant anon to manager; create role app; grant create on schema public to app;
      create table t (id int); alter table t owner to app;
      create extension if not exists vector with schema extensions;
      create table notes (meaning vector(3)); insert into notes values ('[1,2,3]');
      create index on notes using hnsw (meaning vector_cosine_ops);`,
  }));
  assert.deepEqual(await rows('select meaning::text from notes'), [['[1,2,3]']]);
});

test('Supabase grants a table to its API only if its migration is older than 30 October 2026', async (t) => {
  const { create, rows } = await server(t);
  await create(project({
    'supabase/migrations/20261029235959_a.sql': 'create table older (id int);',
    'supabase/migrations/20261030000000_b.sql': 'create table newer (id int); create table granted (id int); grant select on granted to anon;',
  }));
  const privileges = await rows("select has_table_privilege('anon', name, 'select') from unnest('{older,newer,granted}'::text[]) name");
  assert.deepEqual(privileges.flat(), [true, false, true]);
});

test("Drizzle's journal decides, in the folder that its configuration names", () => {
  const files = {
    'drizzle.config.ts': '// out: "old"\nexport default { out: "./made" } satisfies Config;',
    'made/meta/_journal.json': '{ "entries": [{ "tag": "b" }, { "tag": "a" }] }',
    ...with_tables('made/a.sql', 'made/b.sql', 'made/c.sql', 'old/a.sql'),
  };
  assert.deepEqual(found(files), ['made/b.sql', 'made/a.sql']);
});

test('the schema of a monorepo is found, unless several packages have one', () => {
  const files = { 'pnpm-workspace.yaml': '', 'apps/web/package.json': '{}' };
  const first = 'packages/db/migrations/1.sql';
  assert.deepEqual(found({ ...files, [first]: table }, 'apps/web/route.ts'), [first]);
  const both = { ...files, ...with_tables(first, 'packages/logs/schema.sql') };
  assert.throws(() => found(both, 'apps/web/route.ts'), /each have a schema.*option schema/);
});

test('a project without SQL has no migrations, or gets the way out', () => {
  assert.deepEqual(found({ 'queries.sql': 'select 1' }), []);
  assert.throws(() => found({ 'migrations/2024_a.js': '' }), /2024_a\.js: .*option schema/);
  const drizzle = { 'drizzle.config.ts': 'export default { schema: "s.ts" }' };
  assert.throws(() => found(drizzle), /npx drizzle-kit generate/);
  assert.throws(() => named_migrations(project({})), /expected a SQL file/);
});

test("drizzle-kit gets neither the environment nor the project's folder", () => {
  const root = project({
    'drizzle.config.ts': 'throw new Error(); export default { schema: ["tables/*.ts"] };',
    'tables/a.ts': 'import fs from "node:fs"; export const a = typeof fs.readFileSync;',
    'node_modules/drizzle-kit/package.json': '{ "version": "0.31.0" }',
    'node_modules/drizzle-kit/bin.cjs': `const fs = require('fs');
      const seen = [require(process.cwd() + '/schema.cjs').a, process.env.PATH, fs.readdirSync('.')];
      fs.writeFileSync('0000.sql', seen.join());`,
  });
  assert.equal(find_migrations(tools, join(root, 'route.ts'))[0].sql, 'undefined,,schema.cjs');
});

test('a migration that fails names its file, its line, its statement and the way out', async (t) => {
  const { create } = await server(t);
  for (const [sql, message] of [
    [
      '-- é\nselect 1;\n\nalter table\n  gone add a int;',
      /1\.sql:4: .*"gone" does not exist\n {2}alter table gone add a int\n.*pg_dump --schema-only/,
    ],
    ['select 1;\nselec 2;', /1\.sql:2: .*syntax error.*\n {2}selec 2;/],
    ['\nCOPY t (id) FROM stdin;\n1\n\\.', /1\.sql:2: .*COPY is not supported/],
    ['create extension dblink', /dblink could reach/],
    ['create extension no_such', /install the extension for PostgreSQL \d+/],
    ['create role other superuser', /superuser|permission denied/],
    ['select * from cron', /"cron" does not exist/],
  ]) {
    const path = join(project({ '1.sql': sql }), '1.sql');
    await assert.rejects(create(dirname(path), { path }), message);
  }
});

test('a dump and the migrations after it are applied', async (t) => {
  const { create, rows } = await server(t);
  const root = project({
    'migrations/1.sql': `\\restrict 1abc\nSET transaction_timeout = 0;\nCREATE SCHEMA public;
      SELECT pg_catalog.set_config('search_path', '', false);
      BEGIN; CREATE SCHEMA x; CREATE EXTENSION pgcrypto WITH SCHEMA x; COMMIT;
      COMMENT ON EXTENSION pgcrypto IS 'text';
      CREATE TABLE public.a (at timestamptz DEFAULT CURRENT_TIMESTAMP);
      ALTER TABLE public.a OWNER TO shop; GRANT ALL ON public.a TO shop;`,
    'migrations/2.sql': `-- migrate:up\nCREATE EXTENSION citext; SELECT 'a'::citext;
      LOCK a; INSERT INTO a DEFAULT VALUES;\n-- migrate:down\nDROP TABLE a;`,
    'scripts/keys.sql': 'create unique index on a (at);',
  });
  const { files, assumptions } = await create(root);
  assert.equal(files.length, 2);
  assert.match(
    assumptions.join('\n'),
    /^.*keys\.sql was not applied.*\n.*1\.sql:8 uses the role shop.*$/,
  );
  assert.deepEqual(await rows('SELECT at FROM a'), [[new Date('2025-12-31')]]);
  const bytes = () => rows('SELECT setseed(0.5), x.gen_random_bytes(4), x.gen_random_uuid()');
  assert.deepEqual(await bytes(), await bytes());
  assert.equal((await bytes())[0][1].length, 4);
});

test('a migration may drop the schema public and create it again', async (t) => {
  const { create, rows } = await server(t);
  const sql = `DROP SCHEMA public CASCADE;\nCREATE SCHEMA public;\n${table}`;
  await create(project({ 'migrations/1.sql': sql }));
  assert.deepEqual(await rows('SELECT FROM public.t'), []);
});

test('a Supabase project has its roles and users, and what is left out is assumed', async (t) => {
  const { admin, create, rows } = await server(t);
  const { assumptions } = await create(
    project({
      'supabase/migrations/1.sql': `create extension pg_cron;
        select cron.schedule('* * * * *', 'select 1');
        create table profiles (id uuid primary key references auth.users, key uuid default uuid_generate_v4());
        alter table profiles enable row level security;
        create policy own on profiles using (id = auth.uid());
        create policy own on storage.objects using ((storage.foldername(name))[1] = auth.role());
        alter publication supabase_realtime add table profiles;`,
    }),
  );
  assert.match(
    assumptions.join('\n'),
    /^.*:1 was left out: create ext.*\n.*:2 was left out: select cron.*$/,
  );
  const catalog = await read_catalog(admin, null);
  await insert_rows(admin, catalog, { profiles: [{}, {}] }, { users: [uuid(2), uuid(7)] });
  assert.deepEqual((await rows('SELECT id FROM auth.users')).flat(), [2, 7, 1].map(uuid));
  await admin.query(`SET ROLE authenticated; SET request.jwt.claims = '{"sub": "${uuid(2)}"}'`);
  assert.deepEqual(await rows('SELECT id FROM profiles'), [[uuid(2)]]);
});

test('rows get defaults, placeholders and parents, and sequences continue after them', async (t) => {
  const { admin, create, rows } = await server(t);
  await create(
    project({
      'schema.sql': `create table plans (id serial primary key, code varchar(3) not null);
        insert into plans (code) values ('old');
        create table users (id text primary key, email text not null, plan int not null references plans);
        create table orders (id int generated always as identity primary key,
          user_id text not null references users, key uuid, tags text[], data jsonb, stock int not null,
          status text not null check (status in ('new', 'paid')), total int default 7);
        create function fail() returns trigger language plpgsql as 'begin raise ''fired''; end';
        create trigger fail before insert on orders for each row execute function fail();`,
    }),
  );
  const catalog = await read_catalog(admin, null);
  const insert = (given) => insert_rows(admin, catalog, given);
  const tags = ['a"\\', "b,'", null];
  await insert({
    plans: [{}],
    orders: [
      { tags, data: ['x'] },
      { id: 1, user_id: 'u', data: 'y' },
    ],
  });
  assert.deepEqual(await rows('TABLE orders'), [
    [2, 'user_1', null, tags, ['x'], 100, 'new', 7],
    [1, 'u', null, null, 'y', 100, 'new', 7],
  ]);
  assert.deepEqual(
    (await rows('TABLE users')).join(' '),
    'u,user1@example.com,1 user_1,user2@example.com,1',
  );
  assert.deepEqual((await rows('TABLE plans')).join(' '), '1,old 2,e_1');
  assert.deepEqual(await rows("SELECT nextval('orders_id_seq')::int"), [[3]]);

  for (const [given, message] of [
    [
      { orders: [{ key: 'k' }] },
      /rows: orders\.key is "k", but the column is a uuid: write one such as "0/,
    ],
    [{ orders: [{ status: 'lost' }] }, /rows: orders: .*orders_status_check/],
    [{ orders: [{ colour: 1 }] }, /a row of orders has no "colour"/],
    [{ orders: [{ data: new Date(0) }] }, /orders\.data is a Date/],
    [{ orders: {} }, /must be a list of rows/],
    [{ plans: [{ id: 1 }] }, /already exists.*a migration/],
    [{ order: [] }, /has no "order"/],
  ])
    await assert.rejects(insert(given), message);
});

test("Prisma's migrations are completed, and its names are the labels", async (t) => {
  const { admin, create, rows } = await server(t);
  const root = project({
    'prisma/migrations/0_init/migration.sql':
      'create table users (id text primary key, mail text not null);',
    'prisma/schema.prisma': `datasource db {\n provider = "postgresql"\n}
      enum Plan {\n FREE @map("free")\n PRO @map("pro")\n}
      model User {\n id String @id @default(cuid())\n email String @map("mail")\n plan Plan
        seen DateTime? @updatedAt\n tags String[]\n @@map("users")\n}`,
  });
  const prisma_schema = read_prisma_schema(tools, root);
  assert.match((await create(root, { prisma_schema })).assumptions.join(), /lag behind/);
  const catalog = await read_catalog(admin, prisma_schema);
  await insert_rows(admin, catalog, { User: [{ email: 'a', plan: 'PRO' }] }, { prisma_schema });
  assert.deepEqual(await rows('SELECT id, mail, plan, seen::text, tags FROM users'), [
    ['user_1', 'a', 'pro', '2025-12-31 00:00:00', []],
  ]);

  const stale = project({
    'prisma/migrations/0_init/migration.sql':
      'create table "Event" (id int primary key, key text, unique (key, id));',
    'prisma/schema.prisma': `datasource db {\n provider = "postgresql"\n}
      model Event {\n id Int @id\n key String? @unique\n @@unique([id, key])\n}`,
  });
  const { assumptions } = await create(stale, { prisma_schema: read_prisma_schema(tools, stale) });
  assert.match(assumptions.join(), /^Event\(key\) is not unique[^(]*$/);
});
