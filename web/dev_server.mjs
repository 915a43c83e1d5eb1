// Serves the page for `./dev run` while it builds everything that the first screen does not need.
//
//   node web/dev_server.mjs BUILD_FOLDER PORT [OPENER]
//
// Prints the address, and runs OPENER (such as xdg-open) with it. Requires: the target first_screen is built.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { serve } from './serve.mjs';

// The targets of cmake/web.cmake, in the order in which they are built. An earlier build may have left its programs, which
// must not run with this build's window. Its articles do no harm, so only the missing ones are announced.
const stages = [
  { target: 'scripts', what: 'the JavaScript interpreter and the editor', programs: /^(netsplit-interpreter|editor)\./ },
  { target: 'app', what: 'the searches', programs: /^(netsplit-worker|service)\./ },
  { target: 'site', what: 'the essay, the manual and the static lessons', articles: /^(essay|docs|learn|stills)(\/|$)/ },
];

const [folder, port, opener] = process.argv.slice(2);

/** @type {(name: string, exists: boolean) => boolean} */
const is_being_built = (name, exists) =>
  stages.some(({ programs, articles }) => programs?.test(name) || (!exists && articles?.test(name)));

/** @type {(message: string) => never} */
function fail(message) {
  console.error(message);
  process.exit(1);
}

/** @type {import('node:child_process').ChildProcess | undefined} */
let ninja;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.once(signal, () => {
    ninja?.kill();
    process.kill(process.pid, signal);
  });
}

const { url } = await serve(join(folder, 'site'), Number(port), '/', is_being_built)
  .catch((error) => fail(error.code === 'EADDRINUSE' ? `Port ${port} is in use: choose another.` : error.message));
console.log(url);
if (opener) spawn(opener, [url], { stdio: 'ignore' }).on('error', () => {});

const jobs = process.env.CMAKE_BUILD_PARALLEL_LEVEL;
let outcome = 'Everything is built.';
for (; stages.length > 0; stages.shift()) {
  const { target, what, articles } = stages[0];
  console.log(`Building ${what}.`);
  ninja = spawn('ninja', ['-C', folder, '--quiet', ...jobs ? ['-j', jobs] : [], target], { stdio: 'inherit' });
  const [status] = await once(ninja, 'exit');
  if (status !== 0 && !articles) fail(`The build of ${what} has failed.`);
  if (status !== 0) outcome = `The build of ${what} has failed. The web app is still served.`;
}
console.log(outcome);
