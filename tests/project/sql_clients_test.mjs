// Each client of PostgreSQL runs unchanged. A lost update is found at its own line, and FOR UPDATE fixes it.
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, write, write_endpoint } from './harness.mjs';

const address = JSON.stringify('postgres://shop:secret@db.example.com/shop?sslmode=require');
const table = 'create table wallets (id int primary key, coins int not null default 0);';

function verify(status, top, body, { schema = table, runs = 60 } = {}) {
  write('wallets.sql', schema);
  const code = `${top}\nexport async function POST() {\n${body}\n  return new Response("ok");\n}`;
  const options = 'schema: "wallets.sql", rows: { wallets: [{ id: 1 }] }, requests: [{}, {}], process: "fresh",';
  return netsplit(status, ['verify', write_endpoint(code, options), '--runs', String(runs)]);
}

const drizzle = 'import { eq } from "drizzle-orm"; import { integer, pgTable } from "drizzle-orm/pg-core"; ' +
  'const wallets = pgTable("wallets", { id: integer("id"), coins: integer("coins") });';

// The read is on line 4 of each route, and the write on line 5.
const clients = {
  'postgres.js': [`import postgres from "postgres"; const db = postgres(${address});`, 'for update', (lock) => `await db.begin(async (sql) => {
    const [{ coins }] = await sql\`select coins from wallets where id = \${1} ${lock}\`;
    await sql\`update wallets set coins = \${coins + 1}\`;
  });`],
  Drizzle: [`${drizzle} import { drizzle } from "drizzle-orm/node-postgres"; const db = drizzle(${address});`, '.for("update")', (lock) => `await db.transaction(async (tx) => {
    const [{ coins }] = await tx.select().from(wallets).where(eq(wallets.id, 1))${lock};
    await tx.update(wallets).set({ coins: coins + 1 });
  });`],
  Kysely: [`import { Kysely, PostgresDialect } from "kysely"; import pg from "pg"; const db = new Kysely({ dialect: new PostgresDialect({ pool: new pg.Pool() }) });`,
    '.forUpdate()', (lock) => `await db.transaction().execute(async (tx) => {
    const { coins } = await tx.selectFrom("wallets").select("coins")${lock}.executeTakeFirstOrThrow();
    await tx.updateTable("wallets").set({ coins: coins + 1 }).execute();
  });`],
  Knex: [`import knex from "knex"; const db = knex({ client: "pg", connection: ${address} });`, '.forUpdate()', (lock) => `await db.transaction(async (tx) => {
    const { coins } = await tx("wallets").first("coins")${lock};
    await tx("wallets").update({ coins: coins + 1 });
  });`],
  "Neon's pool": [`import { Pool } from "@neondatabase/serverless"; const pool = new Pool({ connectionString: ${address} });`, 'for update',
    (lock) => `const db = await pool.connect(); await db.query("begin");
    const { rows: [{ coins }] } = await db.query("select coins from wallets ${lock}");
    await db.query("update wallets set coins = $1", [coins + 1]);
    await db.query("commit"); db.release();`],
};

for (const [name, [top, lock, body]] of Object.entries(clients)) {
  test(`${name} loses an update, unless it locks the row`, () => {
    assert.match(verify(1, top, body('')), /wallets\.coins is 1, but would be 2[^]*route\.ts:4: .*select[^]*route\.ts:5: .*update/);
    verify(0, top, body(lock));
  });
}

test("Neon's HTTP interface runs statements and transactions", () => {
  const top = `import { neon } from "@neondatabase/serverless"; const sql = neon(${address});`;
  const read = 'const [{ coins }] = await sql`select coins from wallets`;';
  assert.match(verify(1, top, `${read} await sql\`update wallets set coins = \${coins + 1}\`;`), /wallets\.coins is 1/);
  verify(0, top, 'await sql.transaction([sql`update wallets set coins = coins + 2`, sql`update wallets set coins = coins - 1`]);');
});

const pg = 'import pg from "pg"; const pool = new pg.Pool();';

test('a statement that waits for a connection keeps its own line', () => {
  const body = `const [{ rows }] = await Promise.all([pool.query("select coins from wallets"),
    pool.query("select 1")]);
    await pool.query("update wallets set coins = $1", [rows[0].coins + 1]);`;
  assert.match(verify(1, pg.replace('Pool()', 'Pool({ max: 1 })'), body), /route\.ts:3: pool\.query\(select coins[^]*route\.ts:4: pool\.query\(select 1/);
});

test("a response's Location is compared, and a deadlock that nothing handles is a finding", () => {
  const redirect = `await pool.query("update wallets set coins = coins + 1");
    return Response.redirect("https://example.com/" + (await pool.query("select coins from wallets")).rows[0].coins);`;
  assert.match(verify(1, pg, redirect), /request \d\.location is "https:..example.com.2"/);
  const upgrade = `const db = await pool.connect();
    for (const sql of ["begin", "select from wallets for share", "update wallets set coins = coins + 1", "commit"]) await db.query(sql);`;
  assert.match(verify(1, pg, upgrade), /gets the status 500[^]*deadlock detected[^]*^Assumed .*a request may fail with a deadlock/m);
});

test('two single statements can both run before either commits', () => {
  const insert = 'await pool.query("insert into wallets select coalesce(max(id), 0) + 1 from wallets having count(*) < 2");';
  assert.match(verify(1, pg, insert, { schema: 'create table wallets (id int);' }), /wallets has \{id=2\}/);
});

test('requests interleave between the statements of a function, and an advisory lock prevents that', () => {
  const schema = (lock) => `${table} create function spend() returns void language plpgsql as $$
    declare first int; second int;
    begin
      ${lock}
      select coins into first from wallets;
      select coins into second from wallets;
      update wallets set coins = coins + case when first = second then 1 else 10 end;
    end $$;`;
  const body = 'await pool.query("select spend()");';
  assert.match(verify(1, pg, body, { schema: schema('') }), /wallets\.coins is 11, but would be 2/);
  assert.match(verify(0, pg, body, { schema: schema('perform pg_advisory_xact_lock(1);'), runs: 300 }), /^Done: proved/);
});

test('there is no proof where requests cannot interleave, or where a statement is not deterministic', () => {
  for (const [sql, reason] of [
    ['do $$ begin update wallets set coins = coins + 1; end $$', /requests do not interleave inside "do/],
    ['update wallets set coins = coins + 1 returning txid_current()', /does not do the same each time/],
  ]) {
    const report = verify(0, pg, `await pool.query("${sql}");`, { runs: 300 });
    assert.match(report, /^Done, without a proof/);
    assert.match(/^No proof .*/m.exec(report)[0], reason);
  }
});
