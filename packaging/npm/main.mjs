#!/usr/bin/env node
// The `netsplit` command of the npm package. `serve` runs here; every other command is the C++
// command line, compiled to WebAssembly.

import { writeSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { run_cli } from './node_host.mjs';
import { serve_command, serve_summary } from './serve_command.mjs';

// core/real_code finds esbuild and its other packages among this package's dependencies.
process.env.NETSPLIT_TOOLS ??= fileURLToPath(new URL('.', import.meta.url));

const words = process.argv.slice(2);
if (words[0] === 'serve') {
  await serve_command(words.slice(1));
} else if (words[0] === 'help' && words[1] === 'serve') {
  await serve_command(['--help']);
} else {
  const prints_overview = words.length === 0 || words[0] === '--help' || words[0] === '-h' || (words[0] === 'help' && words.length === 1);
  // This comes first because Emscripten closes standard output when the command ends.
  if (prints_overview) writeSync(1, `Only in the npm package:\n${serve_summary}\n\n`);
  run_cli(words);
}
