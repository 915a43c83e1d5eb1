// Runs axe-core on a page.
/* global axe */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const axe_source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

// Returns one line for each violation of axe's default rules, which include its best practices.
export async function axe_findings(page) {
  if (!await page.evaluate(() => 'axe' in window)) await page.evaluate(axe_source);
  const { violations, passes } = await page.evaluate(() => axe.run(document, { resultTypes: ['violations'] }));
  assert.ok(passes.length > 15, `axe has checked only ${passes.length} rules`);
  return violations.flatMap(({ id, help, nodes }) => nodes.map((node) => `${id}: ${help}: ${node.html}`));
}
