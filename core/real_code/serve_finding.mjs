// Serves the web app with one finding, for `verify --open`. The server is a process of its own, so
// that --watch can continue. Its address has a random folder, because the finding contains source code.

import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { InputError, project_root } from './project/input.mjs';

const opener = `(async () => {
  const text = await (await fetch('finding.json')).text();
  while (!netsplit.running) await new Promise((resolve) => setTimeout(resolve, 20));
  netsplit.open_file(new File([text], 'finding.json'));
})();`;

/** @type {(file: string, page: string) => Promise<string>} Returns the address. */
export async function start_server(file, page) {
  const npm_package = [
    process.env.NETSPLIT_TOOLS ?? '',
    join(project_root(file), 'node_modules', 'netsplit'),
  ].find((folder) => folder && existsSync(join(folder, 'site')));
  if (!page && !npm_package) {
    throw new InputError(
      'there is no netsplit-desktop, no display and no npm package; give the address of the web app with --page URL, ' +
        'or save the finding with --out FILE and open that file in the web app',
    );
  }
  const server = fork(
    fileURLToPath(import.meta.url),
    [page, npm_package ?? '', String(process.ppid)],
    { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] },
  );
  const [address] = await Promise.race([once(server, 'message'), once(server, 'exit')]);
  if (typeof address !== 'string') throw new InputError('no server can be started on 127.0.0.1');
  server.disconnect();
  server.unref();
  return address;
}

/** @type {(page: string, name: string, finding: string) => Promise<{ status: number, type: string, body: string | Buffer }>} */
async function content_of(page, name, finding) {
  if (name === 'finding.json') return { status: 200, type: 'application/json', body: finding };
  if (name === 'finding.js') return { status: 200, type: 'text/javascript', body: opener };
  if (name.startsWith('service.js')) return { status: 404, type: 'text/plain', body: '' }; // nothing is kept for offline use
  const response = await fetch(page + name);
  const body =
    name === ''
      ? (await response.text()).replace(
          '</body>',
          '<script src="finding.js" defer></script></body>',
        )
      : Buffer.from(await response.arrayBuffer());
  return {
    status: response.status,
    type: response.headers.get('content-type') ?? 'application/octet-stream',
    body,
  };
}

/** @param {string[]} words */
async function serve([given_page, npm_package, command_id]) {
  const { finding } = JSON.parse(readFileSync(new URL('../request.json', import.meta.url), 'utf8'));
  const page = given_page
    ? new URL('.', given_page).href
    : (
        await (
          await import(pathToFileURL(join(npm_package, 'serve.mjs')).href)
        ).serve(join(npm_package, 'site'))
      ).url;
  const folder = `/${randomUUID()}/`;
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url ?? '', 'http://localhost');
    const content =
      pathname.startsWith(folder) &&
      (await content_of(page, pathname.slice(folder.length), finding).catch((error) => ({
        status: 502,
        type: 'text/plain',
        body: `${page} cannot be reached: ${error}`,
      })));
    if (content)
      response
        .writeHead(content.status, { 'Content-Type': content.type, 'Cache-Control': 'no-store' })
        .end(content.body);
    else response.writeHead(404).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  process.send?.(`http://127.0.0.1:${/** @type {any} */ (server.address()).port}${folder}`);
  // Signal 0 throws once the command has ended, which ends this process too. On Windows, Ctrl-C reaches both.
  if (process.platform !== 'win32') setInterval(() => process.kill(Number(command_id), 0), 500);
}

if (process.send) await serve(process.argv.slice(2));
