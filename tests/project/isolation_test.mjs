// A handler reaches nothing real, and the private servers end with the command.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import test from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { folder, program, tools, write, write_endpoint } from './harness.mjs';

const options = (env) => ({ cwd: folder, env: { ...process.env, ...tools, ...env } });
const output_of = (words, env) => new Promise((resolve) => {
  execFile(program, words, options(env), (error, stdout, stderr) => resolve(stdout + stderr));
});

write('notes.sql', 'create table notes (text text);');
const handler = (top, body) => write_endpoint(`import pg from "pg"; ${top}
export async function POST() { ${body}; return new Response("ok"); }`, 'schema: "notes.sql",');

test('no connection reaches a listener on this machine', async (t) => {
  let connections = 0;
  const listener = createServer((socket) => (connections += 1, socket.destroy())).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  t.after(() => listener.close());
  const { port } = listener.address();
  const env = { PGHOST: '127.0.0.1', PGPORT: String(port), DATABASE_URL: `postgres://127.0.0.1:${port}/real` };
  const verify = (top, body) => output_of(['verify', handler(top, body), '--runs', '20'], env);
  assert.match(await verify('import Redis from "ioredis";', `await new Redis(${port}, "127.0.0.1").set("a", "b");
    await new pg.Pool({ host: "127.0.0.1", port: ${port} }).query("insert into notes values ('a')")`), /^(Done|Broken)/);
  for (const [top, body] of [
    ['', `await fetch("http://127.0.0.1:${port}/")`],
    ['import http from "node:http";', `await new Promise((resolve) => http.get("http://127.0.0.1:${port}/", resolve).on("error", resolve))`],
    ['import net from "node:net";', `net.connect(${port}, "127.0.0.1").write("hello")`],
    ['import http2 from "node:http2";', `http2.connect("http://127.0.0.1:${port}")`],
    ['', `new WebSocket("ws://127.0.0.1:${port}")`],
  ]) assert.match(await verify(top, body), /^Not tested: route\.ts:2: Netsplit does not support/);
  write('notes.sql', 'create extension dblink; create table notes (text text);');
  assert.match(await verify('', 'new pg.Pool()'), /notes\.sql:1.*dblink/);
  write('notes.sql', 'create table notes (text text);');
  assert.equal(connections, 0);
});

test("neither a file nor a variable of the user's reaches the handler", async () => {
  write('.env', 'FROM_FILE=file-secret\n');
  const file = JSON.stringify(join(folder, '.env'));
  const attempts = [
    'process.env.FROM_FILE', 'process.env.FROM_SHELL', 'Function("return process")().env.FROM_SHELL',
    `(await import("node:" + ["f", "s"].join(""))).readFileSync(${file}, "utf8")`,
    `(await new pg.Pool().query("select pg_read_file($1) as text", [${file}])).rows[0].text`,
  ];
  const body = `${attempts.map((code) => `try { console.log("got", ${code}); } catch (error) { console.log("failed"); }`).join('\n')}
    await new pg.Pool().query("insert into notes values ('a')")`;
  const trace = await output_of(['run', handler('import "dotenv/config";', body), '--trace', '-'], { FROM_SHELL: 'shell-secret' });
  assert.deepEqual(trace.match(/got \w+|failed(?=\\n)/g), [...Array(3).fill('got undefined'), 'failed', 'failed']);
  assert.doesNotMatch(trace, /-secret/);
});

test('an endless statement is named, and --memory leaves Node.js alone', async () => {
  const file = handler('', 'await new pg.Pool().query("with recursive t(n) as (select 1 union all select n + 1 from t) select count(*) from t")');
  assert.match(await output_of(['verify', file, '--memory', '512MiB']), /^Not tested: the statement "with recursive t.*does not end/);
});

for (const command of [['verify', 'test.ts'], ['new', 'other.ts', '--for', 'route.ts']]) {
  test(`Ctrl-C while ${command[0]} starts leaves no folder`, async (t) => {
    handler('', 'await new pg.Pool().query("select 1"); for (;;);');
    const temporary = join(folder, `tmp ${command[0]}`);
    mkdirSync(temporary);
    const child = spawn(program, command, { ...options({ TMPDIR: temporary, MARKER: temporary }), detached: true });
    t.after(() => child.kill('SIGKILL'));
    await until(() => server_folders(temporary).length > 0 || !existsSync('/proc'));
    const servers = server_folders(temporary);
    process.kill(-child.pid, 'SIGINT');
    assert.deepEqual(await once(child, 'exit'), [null, 'SIGINT']);
    await until(() => readdirSync(temporary).length === 0 && !servers.some(({ path }) => existsSync(path)));
  });
}

async function until(condition) {
  for (let waited_ms = 0; !condition(); waited_ms += 20) {
    assert.ok(waited_ms < 60_000, `still false: ${condition}`);
    await sleep(20);
  }
}

// The processes that have this variable are the loader and the shells that clean up after it.
function server_folders(marker) {
  const read = (pid, name) => {
    try {
      return name === 'cwd' ? readlinkSync(`/proc/${pid}/cwd`) : readFileSync(`/proc/${pid}/${name}`, 'utf8');
    } catch {
      return '';
    }
  };
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  const folders = pids.filter((pid) => read(pid, 'environ').includes(marker))
    .flatMap((pid) => /\/tmp\/netsplit-server-\w+/.exec(read(pid, 'cmdline')) ?? []);
  return folders.map((path) => ({ path, is_used: () => pids.some((pid) => read(pid, 'cwd').startsWith(path)) }));
}

for (const signal of ['SIGINT', 'SIGKILL']) {
  test(`the servers and their folders disappear after ${signal}`, { skip: !existsSync('/proc') && 'there is no /proc' }, async (t) => {
    const file = handler('import Redis from "ioredis";', 'await new Redis().incr("a"); await new pg.Pool().query("insert into notes values (1)")');
    const marker = `${folder} ${signal}`;
    const child = spawn(program, ['verify', file, '--watch', '--runs', '20'], { ...options({ MARKER: marker }), detached: true });
    t.after(() => child.kill('SIGKILL'));
    for await (const line of createInterface(child.stdout)) if (/^(Done|Broken)/.test(line)) break;
    const folders = server_folders(marker);
    assert.equal(folders.filter(({ is_used }) => is_used()).length, 2);
    process.kill(-child.pid, signal);
    await until(() => !folders.some(({ path, is_used }) => existsSync(path) || is_used()));
  });
}
