// cli/loader.cpp copies this folder, and runs this file with request.json beside it. The result is the
// file "output", or else the file "error" with one message. The file "inputs" lists the files that were read.

import { readFileSync, writeFileSync } from 'node:fs';
import { design_script } from './project/design_script.mjs';
import { files_read, InputError } from './project/input.mjs';
import { new_test_file } from './test_file/new_test.mjs';
import { project_script } from './project/project_script.mjs';
import { start_server } from './serve_finding.mjs';
import { find_tools } from './project/tools.mjs';

const beside = (/** @type {string} */ name) => new URL(name, import.meta.url);

/** @type {(file: string, settings: string) => Promise<string>} */
async function load(file, settings) {
  const script = await design_script(find_tools(file, settings, 'esbuild'), file);
  if (!/\bfrom\s*["']netsplit\/app["']/.test(script)) return script;
  return project_script(find_tools(file, settings, 'all'), file, script);
}

/** @param {Record<'command' | 'file' | 'route' | 'settings' | 'page', string>} request */
async function run({ command, file, route, settings, page }) {
  if (command === 'new') return new_test_file(find_tools(file, settings, 'all'), file, route);
  if (command === 'serve') return start_server(file, page);
  return load(file, settings);
}

const request = JSON.parse(readFileSync(beside('request.json'), 'utf8'));
try {
  writeFileSync(beside('output'), await run(request));
} catch (error) {
  const message = error instanceof InputError ? error.message : `${request.file}: the loader failed: ${error}`;
  writeFileSync(beside('error'), message);
  process.exitCode = 1;
}
writeFileSync(beside('inputs'), [...files_read].join('\n'));
