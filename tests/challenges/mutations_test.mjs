// Every fix-it challenge rejects the wrong fixes in code_fixes.mjs and accepts the correct ones. A
// challenge with parameters accepts only the combinations listed here.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { code_fixes } from './code_fixes.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const library = join(root, 'scenarios/challenges');
const program = process.env.NETSPLIT ?? join(root, 'build/dev/netsplit');
const scratch = mkdtempSync(join(tmpdir(), 'netsplit-fixes-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

// A correct fix uses the grader's whole budget, so only ./dev test --matrix grades more than one for each challenge.
const grades_all = Boolean(process.env.NETSPLIT_REPETITIONS);
let left_out = 0;
after(() => left_out > 0 && console.log(`MATRIX: further correct fixes (${left_out}), which ./dev test --matrix fixes grades`));

const correct_parameters = {
  'fix-commit-wait': ({ commit_wait }) => ['800ms', '1s'].includes(commit_wait),
  'fix-key-lifetime': ({ attempts, key_expiry }) => attempts === 3 && ['8s', '12s'].includes(key_expiry),
  'fix-lock': ({ fencing }) => fencing === 'token',
  'fix-quorum-sizes': ({ read_quorum, write_quorum }) => read_quorum === 2 && write_quorum === 3,
  'fix-slow-page': ({ batch }) => batch === 10 || batch === 16,
  'fix-stock-list': ({ what }) => what === 'changes_since_acked',
};

// A wrong fix must fail for its flaw, and not because the mutation is a script error.
const solved = /^[^,]*,yes,/;
const too_costly = /^[^,]*,no,,failed,.*but the cost is/;
const violates = /^[^,]*,no,,failed,.*That violates the requirement “(?!No handler)/;
const fails = /^[^,]*,no,,failed,/;

// Each attempt is { name, text, expected }, and its grade is a line of CSV that must match.
async function check_grades(id, attempts) {
  const folder = join(scratch, id);
  mkdirSync(folder);
  attempts.forEach(({ text }, i) => writeFileSync(join(folder, `n${i}`), text));
  const command = ['grade', join(library, `${id}.json`), folder, '--csv', '-', '--time', '10min'];
  const [stdout, stderr] = await new Promise((resolve) => {
    execFile(program, command, (error, ...output) => resolve(output));
  });
  const lines = stdout.split('\n');
  const surprises = attempts.flatMap(({ name, expected }, i) => {
    const line = lines.find((one) => one.startsWith(`n${i},`)) ?? stderr;
    return expected.test(line) ? [] : [`${name}: ${line}`];
  });
  assert.deepEqual(surprises, []);
}

// A fix is the text of the region, or pairs of an old and a new text in the reference solution.
function region_of(fix, solution) {
  if (typeof fix === 'string') return fix;
  let region = solution;
  for (let i = 0; i < fix.length; i += 2) {
    const at = region.lastIndexOf(fix[i]);
    assert.ok(at >= 0, `the reference solution lacks: ${fix[i]}`);
    region = region.slice(0, at) + fix[i + 1] + region.slice(at + fix[i].length);
  }
  return region;
}

function code_attempts({ id, code, challenge }) {
  const script = readFileSync(join(library, code.file), 'utf8');
  const solution = code_fixes[id].hinted ?? challenge.solution.code[0].join('\n');
  const attempts = (fixes, expected) => Object.entries(fixes).map(([name, fix]) => ({
    name, expected,
    text: script.replace(/(?<=BEGIN your code\n).*(?=\n *\/\/ END)/s, () => region_of(fix, solution)),
  }));
  const { wrong, costly = {}, correct, hinted } = code_fixes[id];
  const accepted = attempts({ ...hinted && { hinted }, ...correct }, solved);
  const graded = grades_all ? accepted : accepted.slice(0, 1);
  left_out += accepted.length - graded.length;
  return [...attempts(wrong, violates), ...attempts(costly, too_costly), ...graded];
}

function parameter_attempts(scenario) {
  const script = scenario.code && { code: readFileSync(join(library, scenario.code.file), 'utf8') };
  let combinations = [{}];
  for (const [name, values] of Object.entries(scenario.challenge.parameters))
    combinations = combinations.flatMap((others) => values.map((value) => ({ ...others, [name]: value })));
  return combinations.map((chosen) => ({
    name: JSON.stringify(chosen),
    text: JSON.stringify({ ...scenario, ...script, parameters: { ...scenario.parameters, ...chosen } }),
    expected: correct_parameters[scenario.id](chosen) ? solved : fails,
  }));
}

for (const file of readdirSync(library).filter((name) => /^fix-.*\.json$/.test(name))) {
  const scenario = JSON.parse(readFileSync(join(library, file), 'utf8'));
  const attempts_at = scenario.challenge.parameters ? parameter_attempts : code_attempts;
  test(`${scenario.id} accepts only correct fixes`, () => check_grades(scenario.id, attempts_at(scenario)));
}
