// The server of `./dev run`: whatever is asked, it answers, and goes on.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { serve } from '../../web/serve.mjs';

let folder, server;
before(async () => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-serve-'));
  writeFileSync(join(folder, 'index.html'), 'here');
  mkdirSync(join(folder, 'learn'));
  writeFileSync(join(folder, 'learn/index.html'), 'there');
  server = await serve(folder);
});
after(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

const ask = (path, method = 'GET') => new Promise((resolve, reject) => {
  const { port } = new URL(server.url);
  request({ host: '127.0.0.1', port, path, method, timeout: 60_000 }, (answer) => {
    answer.resume();
    resolve(answer.statusCode);
  }).on('timeout', function () { this.destroy(new Error('no answer')); }).on('error', reject).end();
});

for (const [what, path, status, method] of [
  ['the page', '/', 200],
  ['a folder', '/learn/', 200],
  ['a folder without its slash', '/learn', 302],
  ['what is not there', '/none', 404],
  ['a name with a zero byte', '/%00', 404],
  ['a name that is too long', '/' + 'a'.repeat(5000), 404],
  ['a file taken for a folder', '/index.html/x', 404],
  ['what stands outside the folder', '/..%2f..%2f..%2f..%2fetc%2fhostname', 404],
  ['half an escape', '/%', 400],
  ['no address', 'http://[/', 400],
  ['another method', '/', 405, 'DELETE'],
]) {
  test(what, async () => {
    assert.equal(await ask(path, method), status);
    assert.equal(await ask('/'), 200);
  });
}
