// In the exercises of the design lessons, verify rejects the given code and each wrong fix, and accepts the right fix.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { exercise_fixes, with_handler } from './exercise_fixes.mjs';

const work = mkdtempSync(join(tmpdir(), 'netsplit-exercises-'));
after(() => rmSync(work, { recursive: true }));

function assert_status(code, expected) {
  const file = join(work, 'mine.js');
  writeFileSync(file, code);
  const { status, stdout, stderr } = spawnSync(process.env.NETSPLIT, ['verify', file, '--runs', '300', '--allow-undecided'], { encoding: 'utf8' });
  assert.equal(status, expected, stdout + stderr);
  assert.match(stdout, /^(Broken|Done|Not finished)/);
  assert.doesNotMatch(stdout, /✗ no_fault/);
}

for (const [id, { wrong, right }] of Object.entries(exercise_fixes)) {
  test(id, () => {
    const source = readFileSync(new URL(`../../scenarios/11-designs/${id}_exercise.js`, import.meta.url), 'utf8');
    assert_status(source, 1);
    for (const body of wrong) assert_status(with_handler(source, body), 1);
    assert_status(with_handler(source, right), 0);
  });
}
