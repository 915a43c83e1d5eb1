// One handler from its test file to a finding, on real Node.js and PostgreSQL. It uses the loader's own copy of pg.
import assert from 'node:assert/strict';
import { rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { folder, netsplit, tools, write, write_endpoint } from './harness.mjs';

test('a lost update is found with its statements, and its saved finding replays without any program', () => {
  rmSync(join(folder, 'node_modules'));
  symlinkSync(join(tools.NETSPLIT_TOOLS, 'node_modules'), join(folder, 'node_modules'));
  write('wallets.sql', 'create table wallets (id int primary key, coins int not null default 0);');
  const file = write_endpoint(`import pg from "pg";
const pool = new pg.Pool({ host: "db.example.com" });
export async function POST() {
  const { rows: [{ coins }] } = await pool.query("SELECT coins FROM wallets");
  await pool.query("UPDATE wallets SET coins = $1", [coins + 1]);
  return new Response("ok");
}`, 'schema: "wallets.sql", rows: { wallets: [{ id: 1 }] }, requests: [{}, {}],');
  const report = netsplit(1, ['verify', file, '--runs', '10', '--property', 'handles_concurrency', '--out', 'bug.json']);
  assert.match(report, /wallets\.coins is 1, but would be 2/);
  assert.match(report, /route\.ts:4: pool\.query\(SELECT coins FROM wallets\) → \{ coins: 0 \}/);
  assert.match(report, /route\.ts:5: pool\.query\(UPDATE wallets SET coins = 1\) → UPDATE 1\n +wallets\[1\]\.coins: 0 → 1/);
  assert.match(netsplit(0, ['run', 'bug.json'], { PATH: '' }), /violation reproduced/);
});
