// Reads from a configured unity build how each file is compiled, and which files include which.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';

// The build may know the project by a path with a symbolic link. Generated files may not exist yet.
const existing = (paths) => paths.filter((path) => existsSync(path)).map((path) => relative('', realpathSync(path)));
const included_by = (file) => existing([...readFileSync(file, 'utf8').matchAll(/^#include "(.+)"/gm)]
  .map(([, name]) => name.startsWith('../') ? resolve(dirname(file), name) : name));  // a batch names generated files in this way

// Returns:
//   commands   for each source and each header that a source reaches, a shell command without input or output
//   targets    for each target, its command, the sources that it compiles in batches, and the number of batches
//   includers  for each header, the files that include it directly
export function read_build(folder) {
  const commands = new Map(), targets = new Map(), includers = new Map();
  for (const entry of JSON.parse(readFileSync(`${folder}/compile_commands.json`, 'utf8'))) {
    if (!/\.(cpp|cxx)$/.test(entry.file)) continue;
    const command = entry.command.replace(/ -o .*/, '');
    const [, target] = entry.file.match(/([^/]+)\.dir\/Unity\/unity_\w+_cxx/) ?? [];
    const sources = target ? included_by(entry.file) : existing([entry.file]);
    for (const source of sources) if (!commands.has(source)) commands.set(source, command);
    if (!target) continue;
    if (!targets.has(target)) targets.set(target, { command, batches: [] });
    targets.get(target).batches.push(sources);
  }
  for (const [file, command] of commands) {  // also visits the headers that this loop adds
    for (const header of included_by(file)) {
      includers.set(header, [...includers.get(header) ?? [], file]);
      if (!commands.has(header)) commands.set(header, command);
    }
  }
  return {
    commands,
    includers,
    targets: [...targets].map(([name, { command, batches }]) =>
      ({ name, command, sources: batches.flat().sort(), batch_count: batches.length })),
  };
}
