// Reads Prisma schemas, derives their SQL, and resolves the imports of their clients.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { provide_prisma } from '../../../core/real_code/project/prisma_modules.mjs';
import * as prisma from '../../../core/real_code/project/prisma_schema.mjs';
import { start_postgres } from '../../../core/real_code/servers/postgres_server.mjs';

const folder = fileURLToPath(new URL('../../../core/real_code', import.meta.url));
const require = createRequire(join(folder, 'index.js'));
const tools = { folder, require, esbuild: require('esbuild') };
const scratch = mkdtempSync(join(tmpdir(), 'netsplit prisma '));
test.after(() => rmSync(scratch, { recursive: true }));

function project(files) {
  const root = mkdtempSync(join(scratch, 'project'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}
const read = (files, ...more) => prisma.read_prisma_schema(tools, project(files), ...more);
const source = (provider = 'postgresql') =>
  `datasource db { \n provider = "${provider}"\n url = "postgres://a:secret@b/c"\n}\n`;
const generator = (lines) => `generator client {\n provider = "prisma-client-js"\n ${lines}\n}\n`;
const user = `enum Plan {\n FREE @map("free")\n}
model User {\n id Int @id\n plan Plan @default(FREE) @map("tier")\n @@map("users")\n}\n`;

test('a project without a schema has none, even with a folder of that name', () => {
  assert.equal(read({ 'prisma/seed.ts': '', 'package.json': '{}' }), null);
});

test('a schema for Prisma 5 loses its URL and its unknown preview features', async () => {
  const text = `\uFEFF// é😀\n${source()}${generator('previewFeatures = ["gone", "views"]')}${user}`;
  const schema = read({
    'prisma/schema.prisma': text.replaceAll('\n', '\r\n'),
    'package.json': '{ "devDependencies": { "prisma": "^5.2.0" } }',
  });
  assert.doesNotMatch(JSON.stringify(schema), /secret/);
  assert.deepEqual([schema.version, schema.preview_features], [5, ['views']]);
  const [{ table, fields }] = schema.models;
  assert.deepEqual([table, fields[1].column], ['users', 'tier']);
  assert.match(await prisma.prisma_sql(tools, schema), /"tier" "Plan" NOT NULL DEFAULT 'free'/);
});

test('a folder is one schema, unless it has several datasources', () => {
  const names = (files) => read(files).models.map(({ name }) => name);
  const parts = { 'packages/db/prisma/main.prisma': source() };
  assert.deepEqual(names({ ...parts, 'packages/db/prisma/models/a.prisma': user }), ['User']);
  const other = { 'prisma/mysql.prisma': source('mysql') + user };
  assert.deepEqual(names({ ...other, 'prisma/schema.prisma': source() + user }), ['User']);
});

test('an error names its file and line', () => {
  const files = { 'prisma/a.prisma': source(), 'prisma/b.prisma': 'model A {\n id Foo @id\n}' };
  assert.throws(() => read(files), /b\.prisma:2: Type "Foo" is neither/);
});

test('a schema is found through a configuration in a nested folder', () => {
  const files = { 'package.json': '{}', 'src/data/prisma.config.ts': 'export default { schema: "models/" };', 'src/data/models/main.prisma': source() + user };
  assert.equal(read(files).models.length, 1);
});

test('a schema for MySQL can run as PostgreSQL', async () => {
  const model = 'model A {\n id Int @id @db.UnsignedInt\n t String @db.Text @unique(length: 9)\n}';
  const schema = read({ 'schema.prisma': source('mysql') + model }, undefined, true);
  assert.equal(schema.provider, 'mysql');
  assert.match(await prisma.prisma_sql(tools, schema), /"id" INTEGER[^]*UNIQUE INDEX "A_t_key"/);
});

test('stale migrations are completed, and others are left alone', async (t) => {
  const postgres = await start_postgres(tools);
  t.after(() => postgres.stop());
  const client = await postgres.connect();
  const schema = read({ 'schema.prisma': source() + user });
  await client.query('CREATE TABLE users (id int PRIMARY KEY CHECK (id > 0)); CREATE TABLE log ()');
  await client.query(await prisma.prisma_drift(tools, schema, client));
  await client.query('SELECT tier FROM users, log; CREATE UNIQUE INDEX ON users (tier)');
  assert.equal(await prisma.prisma_drift(tools, schema, client), '');
});

test('imports of the custom output get the client, and its neighbours stay', async () => {
  const root = project({
    'prisma/schema.prisma': source() + generator('output = "../src/generated/prisma"') + user,
    'tsconfig.json':
      '{ "compilerOptions": { "paths": { "@/*": ["./src/*"], "db": ["./src/generated/prisma/index.js"] } } }',
    'src/generated/prisma/index.js': 'console.log("stale")',
    'src/generated/prisma/zod.js': 'console.log("own")',
    'src/lib/prisma.js': 'console.log("own")',
  });
  const schema = prisma.read_prisma_schema(tools, root);
  const uses_client = async (name) => {
    const clients = new Set();
    const setup = (build) => {
      build.onLoad({ filter: /client/, namespace: 'prisma' }, () => ({ contents: '' }));
      provide_prisma(build, tools, schema, clients);
    };
    const stdin = { contents: `import "${name}"`, resolveDir: root };
    const plugins = [{ name: 'prisma', setup }];
    await tools.esbuild.build({ stdin, plugins, bundle: true, write: false, logLevel: 'silent' });
    return clients.has('prisma');
  };
  for (const name of ['db', '@/generated/prisma/client', './src/generated/prisma/enums.js'])
    assert.ok(await uses_client(name), name);
  for (const name of ['@/lib/prisma', '@/generated/prisma/zod', './src/lib/prisma'])
    assert.ok(!(await uses_client(name)), name);
  await assert.rejects(uses_client('@/lib/missing/prisma/helpers'), /Could not resolve/);
  await assert.rejects(uses_client('@prisma/client/sql'), /TypedSQL/);
});
