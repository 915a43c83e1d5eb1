// Rewriting a design of the corpus without changing its meaning changes no verdict, bound or warning.
// NETSPLIT names the program. NETSPLIT_REWRITES sets the number of seeds for each design; without it,
// every fourth design gets one seed.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { rewrites } from './rewrites.mjs';

const corpus = new URL('corpus/', import.meta.url);
const seeds = Number(process.env.NETSPLIT_REWRITES ?? 0);
const files = readdirSync(corpus).filter((name) => name.endsWith('.js')).filter((name, i) => seeds > 0 || i % 4 === 0);

// No rewrite adds a line, so the lines of the report can be compared too.
function result_of(source) {
  const { stdout, stderr, status } = spawnSync(process.env.NETSPLIT, ['verify', '-', '--json', '--runs', '300', '--threads', '1'],
    { input: source, encoding: 'utf8', maxBuffer: Infinity });
  assert.notEqual(status, 2, `${stderr}\n${source}`);
  const report = JSON.parse(stdout);
  return {
    status,
    properties: report.properties.map((one) => [one.name, one.status, one.exhaustive, one.partial_proofs, one.injected]),
    warnings: (report.warnings ?? []).map((text) => /line \d+/.exec(text)?.[0]),
    idle_calls: report.calls.filter(({ ran }) => !ran).map(({ line }) => line),
    not_tried: report.not_tried.map(({ what }) => what),
    reductions_off: report.reductions_off,
    withdrawals: report.audit.withdrawals,
  };
}

function random_numbers(seed) {
  let drawn = 0;
  return (bound) => createHash('sha256').update(`${seed} ${drawn++}`).digest().readUInt32BE() % bound;
}

test('each rewrite changes some design', () => {
  const sources = files.map((file) => readFileSync(new URL(file, corpus), 'utf8'));
  for (const [name, rewrite] of Object.entries(rewrites))
    assert.ok(sources.some((source) => rewrite(source, random_numbers(0)) !== source), name);
});

for (const file of files) {
  test(file, () => {
    const original = readFileSync(new URL(file, corpus), 'utf8');
    const expected = result_of(original);
    for (let seed = 0; seed < Math.max(seeds, 1); ++seed) {
      const below = random_numbers(`${file} ${seed}`);
      // The first seed applies every rewrite, and the others apply about half of them.
      const source = Object.values(rewrites).filter(() => seed === 0 || below(2) === 0)
        .reduce((text, rewrite) => rewrite(text, below), original);
      const found = result_of(source);
      assert.deepEqual(found, expected, `seed ${seed}: ${JSON.stringify({ expected, found })}\n${source}`);
    }
  });
}
