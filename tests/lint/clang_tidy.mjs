// C++ by clang-tidy, with the settings of .clang-tidy.
//
// Most of its time goes into headers that every source includes. So a group of files is read as one source, in a quarter
// of the time. Where that finds anything, its halves are read again, down to single files: two that do not go together,
// because they use the same name, are thereby told from what is wrong.

import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, resolve } from 'node:path';

const largest_group = 96;

// Where headers are and what is defined, by any command of the build: that may compile many sources as one, and compiles
// no header. Words stay quoted as they are.
function build_flags() {
  const commands = JSON.parse(readFileSync('build/dev/compile_commands.json', 'utf8'));
  const flag = /(?<=\s)-(?:I|D|isystem )(?:\\.|"(?:\\.|[^"\\])*"|[^\s"\\])+/g;
  return [...new Set(commands.flatMap(({ command }) => command.match(flag) ?? []))].join(' ');
}

// By itself, Clang would take the distribution's libstdc++, which may be older than that of the build.
function native_flags() {
  if (process.platform !== 'linux') return '-std=c++23';
  const gcc_folder = dirname(execFileSync('c++', ['-print-libgcc-file-name'], { encoding: 'utf8' }));
  return `-std=c++23 "--gcc-install-dir=${gcc_folder}"`;
}

// A folder whose sources clang-tidy reads with these flags: it takes the one command there is for all of them.
function prepare(name, flags) {
  const directory = resolve('build/lint', name);
  mkdirSync(directory, { recursive: true });
  const command = `/usr/bin/clang++ ${flags} ${build_flags()} -c any.cpp`;
  writeFileSync(join(directory, 'compile_commands.json'), JSON.stringify([{ directory, command, file: 'any.cpp' }]));
  return directory;
}

// A part of a header that cannot stand alone is read with the file that includes it.
function whole(file) {
  if (!file.endsWith('.inl')) return file;
  const headers = readdirSync(dirname(file)).filter((name) => name.endsWith('.h')).map((name) => join(dirname(file), name));
  return headers.find((header) => readFileSync(header, 'utf8').includes(`#include "${file}"`)) ?? file;
}

// Resolves to what clang-tidy says of the files, read as one source: an item for each finding, with the lines it shows.
function read_as_one(directory, files) {
  const source = join(directory, `${files.length}_${files[0].replaceAll('/', '_')}.cpp`);
  writeFileSync(source, files.map((file) => `#include "${resolve(whole(file))}"\n`).join(''));
  const lines = JSON.stringify(files.map((file) => ({ name: resolve(file) })));
  const options = ['--quiet', '-p', directory, '--header-filter=.*', `--line-filter=${lines}`, source];
  return new Promise((done, fail) => {
    execFile('clang-tidy', options, { maxBuffer: 2 ** 30 }, (error, output, complaint) => {
      if (error && !output.trim()) fail(new Error(`clang-tidy stopped at ${files.join(', ')}: ${complaint || error}`));
      const findings = output.replaceAll(resolve() + '/', '').split(/^(?=(?:\S+:\d+:\d+: )?(?:warning|error): )/m);
      done(findings.map((finding) => finding.trimEnd()).filter(Boolean));
    });
  });
}

async function check(directory, files) {
  const findings = await read_as_one(directory, files);
  if (!findings.length || files.length === 1) return findings;
  const half = Math.ceil(files.length / 2);
  const found = [...await check(directory, files.slice(0, half)), ...await check(directory, files.slice(half))];
  if (!found.length) console.log(`clang-tidy read ${files.length} files again, because two of them clash: ${findings[0].split('\n')[0]}`);
  return found;
}

export async function clang_tidy(files) {
  const at_once = availableParallelism();
  const groups = [];
  const add = (files, name, flags) => {
    if (!files.length) return;
    const directory = prepare(name, flags());
    const size = Math.min(largest_group, Math.ceil(files.length / at_once));
    for (let i = 0; i < files.length; i += size) groups.push([directory, files.slice(i, i + size)]);
  };
  const is_page = (file) => /^(web|packaging\/npm)\//.test(file);
  const is_stand_in = (file) => /\/(none\.cpp$|unsupported\/)/.test(file);  // defines the same names as the real source
  const lacks_headers = (file) => /\/(windows|sdl)\.cpp$/.test(file);  // CI has neither MinGW's headers nor SDL's
  const is_protocol = (file) => file.startsWith('core/protocols/');  // their LinkView is not that of a share link
  const native = files.filter((file) => !is_page(file) && !is_stand_in(file) && !lacks_headers(file));
  add(native.filter(is_protocol), 'protocols', native_flags);
  add(native.filter((file) => !is_protocol(file)), 'native', native_flags);
  add(files.filter(is_stand_in), 'stand-ins', native_flags);
  add(files.filter(is_page), 'web', () => `-std=gnu++23 ${execFileSync('em++', ['--cflags'], { encoding: 'utf8' }).trim()}`);

  const findings = [];
  const work = async () => {
    for (let group; (group = groups.shift());) findings.push(...await check(...group));
  };
  await Promise.all(Array.from({ length: at_once }, work));
  return findings;
}
