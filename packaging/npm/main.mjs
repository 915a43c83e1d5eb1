#!/usr/bin/env node
// The `netsplit` command of the npm package. `serve` runs here; every other command is the C++
// command line, compiled to WebAssembly.

import { run_cli } from './node_host.mjs';
import { serve_command, serve_summary } from './serve_command.mjs';

const words = process.argv.slice(2);
if (words[0] === 'serve') {
  await serve_command(words.slice(1));
} else {
  if (words[0] === '--help' || words[0] === '-h')
    process.on('exit', () => console.log(`\nIn the npm package:\n${serve_summary}`));
  run_cli(words);
}
