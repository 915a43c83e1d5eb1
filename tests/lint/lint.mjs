// Checks new sources: C++ by clang-tidy, JavaScript by ESLint and, but for tests, by TypeScript, which reads the types in
// its comments; shell scripts by ShellCheck; Python by Pyflakes; and the layout of core/real_code by Prettier.
// New is what baseline.txt does not name.
//
//   node tests/lint/lint.mjs [FILE...]     checks these files instead, new or not
//
// Runs in the project's top folder, once build/dev is configured. Ends with 1 when something was found.

import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { clang_tidy } from './clang_tidy.mjs';
import { eslint, prettier, pyflakes, shellcheck, typescript } from './scripts.mjs';

const baseline = 'tests/lint/baseline.txt';

const is_cpp = (file) => /\.(cpp|h|inl)$/.test(file);
const is_script = (file) => /\.[cm]?js$/.test(file);
const is_shell = (file) => file.endsWith('.sh');
const is_python = (file) => file.endsWith('.py');
const is_test = (file) => file.startsWith('tests/');
const must_not_compile = (file) => file.startsWith('tests/core/compile_fail/');

// The files below a folder, but for what is built or installed there.
function files_in(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return [path];
    return entry.name.startsWith('.') || entry.name === 'node_modules' || path === 'build' ? [] : files_in(path);
  });
}

// The files that the baseline names, and a finding for each line that names none.
function read_baseline() {
  const old = new Set();
  const findings = [];
  for (const [i, line] of readFileSync(baseline, 'utf8').split('\n').entries()) {
    const file = line.trim();
    if (!file || file.startsWith('#')) continue;
    old.add(file);
    if (existsSync(file)) continue;
    const advice = 'If it moved, write its new name here; if it is gone, delete the line.';
    findings.push(`${baseline}:${i + 1}: there is no ${file}. ${advice}`);
  }
  return { old, findings };
}

// Says how many there are: count(2, 'file') is "2 files".
const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

const named = process.argv.slice(2).map(normalize);
const unknown = named.find((file) => !existsSync(file) || !(is_cpp(file) || is_script(file) || is_shell(file) || is_python(file)));
if (unknown) {
  console.error(`lint: ${unknown} is ${existsSync(unknown) ? 'not C++, JavaScript, shell or Python' : 'not there'}`);
  process.exit(2);
}
const { old, findings } = read_baseline();
const files = named.length ? named : files_in('.').filter((file) => !old.has(file)).sort();
for (const finding of findings) console.log(finding);

let found = findings.length;
for (const [name, check, subject] of [
  ['ESLint', eslint, files.filter(is_script)],
  ['TypeScript', typescript, files.filter((file) => is_script(file) && !is_test(file))],
  ['Prettier', prettier, files.filter((file) => is_script(file) && file.startsWith('core/real_code/'))],
  ['ShellCheck', shellcheck, files.filter(is_shell)],
  ['Pyflakes', pyflakes, files.filter(is_python)],
  ['clang-tidy', clang_tidy, files.filter((file) => is_cpp(file) && !must_not_compile(file))],
]) {
  const findings = subject.length ? await check(subject) : [];
  for (const finding of findings) console.log(finding);
  const outcome = findings.length ? count(findings.length, 'finding') : 'nothing found';
  console.log(`${name}: ${subject.length ? `${count(subject.length, 'file')}, ${outcome}` : 'no new files'}`);
  found += findings.length;
}
process.exitCode = found ? 1 : 0;
