// The project must build on a disk that ignores case, as a Mac's disk does.
//
//   node tests/sources/letter_case_test.mjs BUILD_FOLDER

import assert from 'node:assert/strict';
import { execSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

const commands = JSON.parse(readFileSync(join(process.argv[2], 'compile_commands.json'), 'utf8'));

// The compiler's own include folders, and the names of the C++ library's headers.
function standard_library() {
  const { command } = commands.find(({ file }) => /\.(cpp|cxx)$/.test(file));
  const compiler = command.match(/(?:^| -isysroot | -stdlib=)(?:"[^"]+"|\S+)/g).join('');
  const report = execSync(`${compiler} -E -v -x c++ /dev/null 2>&1`, { encoding: 'utf8' });
  const folders = report.split('#include <...>')[1].split('End of search list')[0].split('\n').map((line) => line.trim());
  const headers = readdirSync(folders.find((folder) => existsSync(join(folder, 'version'))));
  const c_headers = headers.filter((name) => /^c[a-z]+$/.test(name)).map((name) => `${name.slice(1)}.h`);
  return { folders, headers: new Set([...headers, ...c_headers]) };
}

function include_folders() {
  const option = /\s(?:-I|-isystem )("[^"]+"|\S+)/g;
  const folders = commands.flatMap(({ command }) => [...command.matchAll(option)].map(([, name]) => name.replaceAll('"', '')));
  return [...new Set(folders)].filter((folder) => existsSync(folder));
}

function files_that_hide(headers, folder) {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && headers.has(entry.name.toLowerCase()))
    .map((entry) => join(folder, entry.name));
}

// The pairs of files or folders that are one entry on such a disk.
function clashes(files) {
  const spellings = new Map(), found = new Set();
  for (let path of files) {
    for (; path !== '.'; path = dirname(path)) {
      const key = path.normalize().toLowerCase();
      if (!spellings.has(key)) spellings.set(key, path);
      if (spellings.get(key) !== path) found.add(`${spellings.get(key)} and ${path}`);
    }
  }
  return [...found];
}

test('no folder on an include path hides a standard header', () => {
  const { folders: compiler_folders, headers } = standard_library();
  const example = mkdtempSync(join(tmpdir(), 'letter-case-'));
  for (const name of ['README', 'String.h', 'VERSION']) writeFileSync(join(example, name), '');
  const hiding = files_that_hide(headers, example);
  rmSync(example, { recursive: true });
  assert.deepEqual(hiding.sort(), [join(example, 'String.h'), join(example, 'VERSION')]);

  const folders = include_folders().filter((folder) => !compiler_folders.includes(folder));
  assert.ok(folders.some((folder) => existsSync(join(folder, 'quickjs.h'))), `the include folders are ${folders}`);
  assert.deepEqual(folders.flatMap((folder) => files_that_hide(headers, folder)), []);
});

test('no two files or folders of the repository differ only in case', () => {
  assert.deepEqual(clashes(['a/x.h', 'a/X.h', 'ui/one', 'UI/two', 'b/x.h']), ['a/x.h and a/X.h', 'ui and UI']);

  const git = spawnSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { encoding: 'utf8' });
  const files = git.stdout?.split('\0').filter(Boolean) ?? [];
  if (files.length === 0) console.log('SKIPPED: the names of the files, because git cannot read this folder as a repository');
  assert.deepEqual(clashes(files), []);
});
