// ./dev run serves the page before everything is built. A stand-in for the build ends each stage when the test says so.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { At, launch, site, source, test_arguments } from './browser.mjs';

async function start_server(context) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-dev-'));
  symlinkSync(site, join(folder, 'site'));
  writeFileSync(join(folder, 'build.ninja'), [
    'rule wait', '  command = until [ -s $out.status ]; do sleep 0.1; done; exit `cat $out.status`',
    'build scripts: wait', 'build app: wait', 'build rest: wait', 'build site: phony rest', '',
  ].join('\n'));
  const server = spawn(process.execPath, [join(source, 'web/dev_server.mjs'), folder, '0'], { stdio: ['ignore', 'pipe', 'ignore'] });
  context.after(() => {
    server.kill();
    rmSync(folder, { recursive: true });
  });
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const next_line = async () => {
    const { value } = await lines.next();
    return /^(FAILED|until|ninja)/.test(value) ? next_line() : value;  // ninja's report of a failure
  };
  const url = await next_line();
  assert.match(await next_line(), /^Building the JavaScript interpreter/);
  const end_stage = (target, status = 0) => {
    writeFileSync(join(folder, `${target}.status`), String(status));
    return next_line();
  };
  return { server, url, end_stage };
}

test('the page says what is still being built, and uses it later without a reload', { timeout: 300_000 }, async (context) => {
  const { url, end_stage } = await start_server(context);
  const browser = await launch(test_arguments);
  context.after(() => browser.close());
  const at = await new At(await browser.newPage(), url, []).open('#lock-gc-pause');
  const verify = async () => {
    await at.command('check', 'verify');
    const task = ({ checker }) => checker.tasks.find(({ kind }) => kind === 'verify');
    return task(await at.shows((state) => !task(state).running, 'the verification ends'));
  };

  await at.command('code', 'checkout');
  await at.page.locator('#notice', { hasText: 'interpreter is still being built' }).waitFor();
  await at.command('open', 'lock-gc-pause');
  assert.match(await end_stage('scripts'), /^Building the searches/);
  assert.match((await verify()).error, /searches are still being built/);

  assert.match(await end_stage('app'), /^Building the essay/);
  assert.match((await verify()).headline, /violated/);
  await at.command('code', 'checkout');
  await at.page.locator('.cm-content').waitFor();
  assert.equal(await at.page.locator('#notice').isVisible(), false);

  assert.match(await (await fetch(`${url}docs/later.html`)).text(), /still being built/);
  assert.equal(await end_stage('rest'), 'Everything is built.');
  assert.equal((await fetch(`${url}docs/later.html`)).status, 404);
});

test('the web app is still served if its articles fail to build', { timeout: 300_000 }, async (context) => {
  const { url, end_stage } = await start_server(context);
  await end_stage('scripts');
  await end_stage('app');
  assert.match(await end_stage('rest', 1), /has failed/);
  assert.equal((await fetch(url)).status, 200);
});

test('a program that fails to build ends the server', { timeout: 300_000 }, async (context) => {
  const { server, end_stage } = await start_server(context);
  const exit = once(server, 'exit');
  await end_stage('scripts', 1);
  assert.equal((await exit)[0], 1);
});
