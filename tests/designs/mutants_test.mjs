// Compares a fixed sample of the mutants with their stored labels. NETSPLIT names the program.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { all_mutants, labels_file, read_labels, verify } from './mutants.mjs';
import { mutants_of } from './mutation_operators.mjs';
import { with_random_clients } from './second_oracle.mjs';

test('each operator makes its mistake', () => {
  const design = (body) => `class A { async f() { ${body} } }`;
  const check = (name, body, ...expected) => assert.deepEqual(
    mutants_of(design(body)).filter(({ operator }) => operator === name).map(({ source }) => source),
    expected.map(design));
  check('drop-await', 'await a(); await ctx.sleep(1);', 'a(); await ctx.sleep(1);');
  check('swap-calls', 'await a(); await b();', 'await b();\nawait a();');
  check('swap-calls', 'const { x } = await a(); await b(x);');
  check('remove-key', 'a({ idempotencyKey: 1, timeout });', 'a({timeout});');
  check('parallel-calls', 'await a(); await b();', 'await Promise.all([a(), b()]);');
  check('swallow-failure', 'await a();', 'await a().catch(() => {});');
  check('leave-transaction', 'db.transaction((tx) => tx.get());', 'db.transaction((tx) => db.get());');
});

test('the second oracle finds a bug that needs a second call', async () => {
  const source = readFileSync(new URL('workloads/one-buyer.js', import.meta.url), 'utf8');
  const label_with = async (factor) => (await verify(process.env.NETSPLIT,
    { id: 'one-buyer', source: with_random_clients(source, factor) }, ['--runs', 600])).label;
  assert.equal(await label_with(2), 'killed');
  assert.notEqual(await label_with(1), 'killed');
});

const labels = read_labels(labels_file);
const labelled = all_mutants().filter(({ id, hash }) => labels[id]?.hash === hash);

test('the labels belong to the current designs', () => {
  assert.ok(labelled.length > 0);
  assert.deepEqual(labelled.map(({ id }) => id).sort(), Object.keys(labels));
});

// The search for a killed mutant ends at its violation, so it can have a generous limit.
for (const [label, count, runs] of [['killed', 6, 3000], ['survived', 2, 100], ['not tested', 1, 100]]) {
  for (const mutant of labelled.filter(({ id }) => labels[id].label === label).slice(0, count)) {
    test(`${mutant.id}: ${label}`, async () => {
      const { property } = labels[mutant.id];
      const options = ['--runs', runs, ...property ? ['--property', property] : []];
      assert.deepEqual(await verify(process.env.NETSPLIT, mutant, options), { label, property });
    });
  }
}
