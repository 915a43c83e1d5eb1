// cli/shared/loader.cpp copies this folder, and runs this file with request.json beside the folder.
// The result is the file "output", or else the file "error" with one message. The file "inputs" lists the
// files that were read.
//
// After loading a project, this program prints an empty line. It then reads a question from each line
// of its input and prints the answer, until that input ends. Both begin with the question's number.

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { design_script } from './project/design_script.mjs';
import { files_read, InputError } from './project/input.mjs';
import { find_tools } from './project/tools.mjs';

/** @typedef {import('./project/project_host.mjs').ProjectHost} ProjectHost */

const wait_after_interrupt_ms = 1000;

const beside = (/** @type {string} */ name) => new URL(`../${name}`, import.meta.url);

/** @type {(file: string, settings: string, connects: boolean) => Promise<{ script: string, host?: ProjectHost }>} */
async function load(file, settings, connects) {
  const script = await design_script(find_tools(file, settings, 'esbuild'), file);
  if (!/\bfrom\s*["']netsplit\/app["']/.test(script)) return { script };
  const { open_project } = await import('./project/project_script.mjs');
  return open_project(find_tools(file, settings, 'all'), file, script, connects);
}

/** @type {(request: Record<'command' | 'file' | 'route' | 'settings' | 'page', string> & { connects: boolean }) => ReturnType<typeof load>} */
async function run({ command, file, route, settings, page, connects }) {
  if (Number.parseInt(process.versions.node) < 26)
    throw new InputError(
      `${file}: TypeScript and projects need Node.js 26 or newer, but "node" is version ${process.versions.node}; install it from https://nodejs.org`,
    );
  if (command === 'load') return load(file, settings, connects);
  if (command === 'serve')
    return { script: await (await import('./serve_finding.mjs')).start_server(file, page) };
  const { new_test_file } = await import('./test_file/new_test.mjs');
  return { script: await new_test_file(find_tools(file, settings, 'all'), file, route) };
}

/** @type {(error: unknown) => string} */
const message_of = (error) =>
  error instanceof InputError ? error.message : `the loader failed: ${error}`;

/** @param {ProjectHost} host  An answer is JSON, or "!" and the reason why there is none. */
async function answer_questions(host) {
  const { secrets } = host;
  // After Ctrl-C, the command line still explains what it has found, but must not wait for long.
  /** @type {Set<(reason: Error) => void>} */
  const open = new Set();
  on_interrupt = () => {
    let previous = [...open];
    setInterval(() => {
      for (const reject of previous) reject(new InputError('the search was interrupted'));
      previous = [...open];
    }, wait_after_interrupt_ms);
  };
  const lines = createInterface(process.stdin).on('line', async (line) => {
    const [, number, program, question] = /^(\d+) (\w+) (.*)$/s.exec(line) ?? [];
    const { promise, resolve, reject } = Promise.withResolvers();
    open.add(reject);
    host.answer(program, secrets.parse_unmasked(question)).then(resolve, reject);
    const answer = await promise.then(
      (value) => secrets.masked_json(value),
      (error) => `!${secrets.masked(message_of(error)).replace(/\s+/g, ' ')}`,
    );
    open.delete(reject);
    process.stdout.write(`${number} ${answer}\n`);
  });
  process.stdout.write('\n');
  await once(lines, 'close');
}

// A handler of a signal runs between two tasks, so no program starts without its clean-up.
/** @type {() => void} */
let on_interrupt = () => {
  writeFileSync(beside('interrupted'), ''); // the command line ignores Ctrl-C while it waits for this program
  process.exit();
};
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => on_interrupt());
// Signal 0 throws once the command line has ended, which ends this process too.
const command_id = Number(process.argv[2]);
if (command_id) setInterval(() => process.kill(command_id, 0), 100).unref();

const request = JSON.parse(readFileSync(beside('request.json'), 'utf8'));
let host;
try {
  const result = await run(request);
  writeFileSync(beside('output'), result.script);
  host = result.host;
} catch (error) {
  writeFileSync(
    beside('error'),
    error instanceof InputError ? error.message : `${request.file}: ${message_of(error)}`,
  );
}
writeFileSync(beside('inputs'), [...files_read].join('\n'));
if (host && request.connects) await answer_questions(host);
process.exit(); // this ends the servers too
