// Compares the adapter for Prisma, and the simulated database below it, with the real client on a real
// PostgreSQL server. NETSPLIT_LONG=1 runs many more programs.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import test from 'node:test';
import { find_postgres, start_postgres } from '../parts/postgres_server.mjs';
import { here, printed, write, write_test } from './harness.mjs';
import { run_program } from './oracle/programs.mjs';

const batches = process.env.NETSPLIT_LONG === '1' ? 60 : 6;
const seeds_of = (batch) => Array.from({ length: 8 }, (unused, i) => 8 * batch + i + 1);

// The process's clock advances by a millisecond with each statement. A printed line has at most 500 bytes.
function simulated_lines(seeds) {
  write('programs.mjs', readFileSync(here('oracle/programs.mjs'), 'utf8'));
  write('oracle.prisma', readFileSync(here('oracle/schema.prisma'), 'utf8'));
  write('route.ts', `import { PrismaClient } from "@prisma/client";
import { after } from "next/server";
import { run_program } from "./programs.mjs";
const print = (line) => (line + "¶").match(/.{1,200}/g).forEach((part) => console.log("[" + part + "]"));
export function POST() {
  after(async () => { for (const seed of ${JSON.stringify(seeds)}) await run_program(new PrismaClient(), seed, print, Date.now); });
  return new Response();
}`);
  const file = write_test('route.ts', 'schema: "oracle.prisma", rows: {}, irregularities: 0,');
  return printed(file, '--until', '10min').map((part) => part.slice(1, -1)).join('').split('¶').slice(0, -1);
}

function real_client(server, on_statement) {
  const require = createRequire(here('oracle/package.json'));
  // This client uses no native engine. With these variables, the command downloads none, and contacts no server.
  const env = { PATH: process.env.PATH, CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: process.execPath, PRISMA_QUERY_ENGINE_LIBRARY: process.execPath };
  execFileSync(process.execPath, [here('oracle/node_modules/prisma/build/index.js'), 'generate'], { cwd: here('oracle'), env });
  const adapter = new (require('@prisma/adapter-pg').PrismaPg)({ host: server.folder, user: 'test', database: 'postgres' });
  const client = new (require('@prisma/client').PrismaClient)({ adapter, log: [{ level: 'query', emit: 'event' }] });
  client.$on('query', on_statement);
  return client;
}

const programs = find_postgres();
test('random programs have the same results', { skip: !programs && 'PostgreSQL is not installed' }, async (t) => {
  const server = await start_postgres(programs, 0);
  let statements = 0;
  let client;
  try {
    for (const sql of readFileSync(here('oracle/schema.sql'), 'utf8').split(';')) await server.monitor.expect(sql);
    client = real_client(server, () => { statements += 1; });
    const outcomes = new Map();
    for (let batch = 0; batch < batches; ++batch) {
      const real = [];
      for (const seed of seeds_of(batch)) await run_program(client, seed, (line) => real.push(JSON.parse(line)), () => statements);
      const simulated = simulated_lines(seeds_of(batch)).map((line) => JSON.parse(line));
      for (const [i, step] of real.entries()) {
        // Prisma validates a whole batch first. The adapter may meet another error before that one.
        if (step.error === 'PrismaClientValidationError' && step.form === 'batch' && simulated[i].error) continue;
        assert.deepEqual(simulated[i], step, `real ${JSON.stringify(step)}\nsimulated ${JSON.stringify(simulated[i])}`);
      }
      for (const { error = 'success' } of real) outcomes.set(error, (outcomes.get(error) ?? 0) + 1);
    }
    t.diagnostic(JSON.stringify([...outcomes]));
    for (const error of ['success', 'P2002', 'P2003', 'P2025', 'PrismaClientValidationError']) assert.ok(outcomes.has(error), `no step ends with ${error}`);
  } finally {
    await client?.$disconnect();
    await server.stop();
  }
});
