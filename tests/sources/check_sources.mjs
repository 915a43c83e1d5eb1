// Finds the two kinds of error that a unity build hides: a file that does not compile by itself, and two sources of one
// target that clash when they end up in the same batch.
//
//   node tests/sources/check_sources.mjs [--all] BUILD_FOLDER...
//
// Run it in the project's top folder, after a build. A file is checked with the first build that has it.
// Without --all, only the changes since the merge base with the main branch, or with NETSPLIT_SINCE, are checked. These
// always include the last commit and the uncommitted changes.

import { exec, execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { read_build } from './build_commands.mjs';

const unchanged_files_max = 20;  // a central header reaches nearly every file
const files_max = 60;            // a file takes seconds, and a large change must not exhaust the time of CI

const git = (...words) => execFileSync('git', words, { encoding: 'utf8' }).split('\n').filter(Boolean);
const includes_all = (list, items) => items.every((item) => list.includes(item));

const commit_of = (name) => git('rev-list', '-1', '--ignore-missing', name, '--')[0];

function base_commit() {
  const named = process.env.NETSPLIT_SINCE;
  const since = named && commit_of(named);
  const parent = commit_of('HEAD~');
  if (named && !since) console.log(`SKIPPED: the changes since ${named} (NETSPLIT_SINCE), because there is no such commit`);
  if (!parent) console.log('SKIPPED: compiling committed files by themselves, because the git history is too short');
  return git('merge-base', parent ?? 'HEAD', since || commit_of('origin/main') || commit_of('main') || 'HEAD')[0];
}

// The changed files and then the files that include them, nearest first.
function reached_by(changed, builds) {
  const reached = new Set(changed);
  for (const file of reached) {
    for (const includer of builds.flatMap(({ includers }) => includers.get(file) ?? [])) reached.add(includer);
  }
  return reached;
}

// A source that begins by including its own header shows that the header compiles by itself.
function is_covered_by_source(header, files) {
  const source = header.replace(/\.h$/, '.cpp');
  return source !== header && files.includes(source) &&
    readFileSync(source, 'utf8').match(/^#.*/m)?.[0] === `#include "${header}"`;
}

// Compiles the sources as one translation unit, and resolves to whether that succeeded.
function compile({ command, sources, failure }) {
  return new Promise((done) => {
    const compiler = exec(`${command} -fsyntax-only -w -x c++ -`, { maxBuffer: 2 ** 28 }, (error, _, messages) => {
      if (error) console.log(`FAILED: ${failure}\n${messages.split('\n').slice(0, 40).join('\n')}`);
      done(!error);
    });
    compiler.stdin.end(sources.map((source) => `#include "${resolve(source)}"\n`).join(''));
  });
}

const all = process.argv[2] === '--all';
const builds = process.argv.slice(all ? 3 : 2).map(read_build);
if (!existsSync('.git') || spawnSync('git', ['rev-parse', 'HEAD']).status !== 0) {
  console.log('SKIPPED: compiling each file by itself, because git cannot read this folder as a repository');
  process.exit(all ? 1 : 0);
}

const command_of = (file) => builds.map(({ commands }) => commands.get(file)).find(Boolean);
const untracked = git('ls-files', '--others', '--exclude-standard');
const ours = new Set([...git('ls-files'), ...untracked]);
const is_checkable = (file) => ours.has(file) && /\.(cpp|h)$/.test(file) && command_of(file);
if (![...ours].some(is_checkable)) throw new Error('The builds compile no file of this repository.');
const changed = all ? [...ours] : [...git('diff', '--name-only', base_commit()), ...untracked];
const candidates = [...reached_by(changed, builds)].filter(is_checkable);
const files = all ? candidates : candidates.slice(0, Math.min(changed.filter(is_checkable).length + unchanged_files_max, files_max));
const targets = builds.flatMap((build) => build.targets)
  .filter((target, index, list) => !list.slice(0, index).some((earlier) => includes_all(earlier.sources, target.sources)))
  .filter(({ batch_count }) => batch_count > 1)  // the build itself checks a target that is one batch
  .filter(({ sources }) => all || sources.some((source) => changed.includes(source)));

const jobs = [
  ...targets.map((target) => ({ ...target, failure: `the sources of ${target.name} do not compile as one batch` })),
  ...files.filter((file) => !is_covered_by_source(file, files))
    .map((file) => ({ command: command_of(file), sources: [file], failure: `${file} does not compile by itself` })),
];
let failures = 0;
await Promise.all(Array.from({ length: availableParallelism() }, async () => {
  while (jobs.length > 0) if (!await compile(jobs.shift())) ++failures;
}));

console.log(`Files compiled by themselves: ${files.length}. Targets compiled as one batch: ${targets.length}. Failures: ${failures}.`);
if (files.length < candidates.length) {
  console.log(`MATRIX: compiling ${candidates.length - files.length} more files that have changed or include a changed header ` +
    '(./dev test --matrix sources)');
}
process.exitCode = failures ? 1 : 0;
