// PostgreSQL starts only if a run needs it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { files_read } from '../../../core/real_code/project/input.mjs';
import { open_project } from '../../../core/real_code/project/project_script.mjs';
import { find_tools } from '../../../core/real_code/project/tools.mjs';

// A server's programs may run as the user "nobody".
const root = realpathSync(mkdtempSync('/tmp/netsplit-test-'));
chmodSync(root, 0o777);
test.after(() => rmSync(root, { recursive: true }));
process.env.NETSPLIT_TOOLS = fileURLToPath(new URL('../../../core/real_code', import.meta.url));
process.env.NETSPLIT_SERVERS = root;

const [file, migration, mark] = ['test.ts', 'migrations/1.sql', 'started'].map((name) => join(root, name));
symlinkSync(join(process.env.NETSPLIT_TOOLS, 'node_modules'), join(root, 'node_modules'));
mkdirSync(join(root, 'migrations'));
writeFileSync(migration, 'create table t (id int);');
writeFileSync(join(root, 'package.json'), '{}');
writeFileSync(join(root, 'initdb'), `#!/bin/sh\n: > ${mark}; exit 1`, { mode: 0o755 });
writeFileSync(join(root, 'postgres'), '');
writeFileSync(file, `import { endpoint } from "netsplit/app";
  export const scenario = endpoint({ route: "./route.ts", requests: [{}] });`);

const write_route = (imports) =>
  writeFileSync(join(root, 'route.ts'), `${imports} export const POST = () => new Response();`);
function verify() {
  const { stdout, stderr } = spawnSync(process.env.NETSPLIT, ['verify', file], { encoding: 'utf8' });
  return stdout + stderr;
}

test('a handler without PostgreSQL starts none', () => {
  write_route('');
  assert.match(verify(), /the handler changes nothing/);
  assert.ok(!existsSync(mark));
});

test('the inputs of a project include its migrations, and listing them starts no server', async () => {
  write_route('import "pg";');
  await open_project(find_tools(file, '', 'all'), file, '', false);
  assert.ok(files_read.has(migration));
  assert.ok(!existsSync(mark));
});

test('a run of a handler with PostgreSQL starts the server', () => {
  write_route('import "pg";');
  assert.match(verify(), /a private server cannot be started/);
  assert.ok(existsSync(mark));
});
