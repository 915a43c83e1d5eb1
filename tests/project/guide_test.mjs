// Follows the guide docs/own-code.md in its example project, and then uses the other forms of `verify`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { serve } from '../../web/serve.mjs';
import { folder, here, netsplit, program, read, tools, write } from './harness.mjs';

const guide = readFileSync(here('../../docs/own-code.md'), 'utf8');
const blocks = (language) => [...guide.matchAll(new RegExp(`\`\`\`${language}\\n([^]*?)\\n\`\`\``, 'g'))].map(([, text]) => text.split('\n'));
const route = 'app/api/stripe/route.ts';
for (const name of ['prisma', 'supabase']) rmSync(join(folder, name), { recursive: true });
cpSync(here('../../docs/example-project'), folder, { recursive: true });
const buggy = read(route);
const side = (sign) => blocks('diff')[0].filter((line) => line[0] === sign).map((line) => line.slice(1)).join('\n');
const fixed = buggy.replace(side('-'), () => side('+'));

// Runs the block's command, and finds its other lines in the output. "…" stands for any text.
function follow([command, ...lines], ...more) {
  const output = netsplit(Number(/exit status (\d)/.exec(command)?.[1] ?? 0), [...command.replace(/^\$ npx netsplit | +#.*/g, '').split(' '), ...more]);
  assert.match(output, new RegExp(lines.map((line) => line.replace(/[.*+?()[\]{}$]/g, '\\$&').replaceAll('…', '.*')).join('[^]*')));
}

// Starts a command that does not end by itself.
function start(t, words) {
  const child = spawn(program, words, { cwd: folder, env: { ...process.env, ...tools, DISPLAY: '', WAYLAND_DISPLAY: '', BROWSER: 'true', XDG_CONFIG_HOME: folder } });
  t.after(() => child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => child.emit('output', output += text));
  const until = async (pattern) => {
    while (!pattern.test(output)) await once(child, 'output', { signal: AbortSignal.timeout(120_000) });
    return pattern.exec(output)[0];
  };
  return { child, until };
}

test('the guide leads from the bug to its fix, and the fix needs its transaction', () => {
  const [create, find, prove] = blocks('console');
  assert.ok(readFileSync(here('../../README.md'), 'utf8').includes([...create, ...find].join('\n')), 'the README shows the same');
  follow(create);
  follow(find, '--runs', '60', '--markdown', 'report.md', '--junit', 'report.xml');
  for (const report of ['report.md', 'report.xml']) assert.match(read(report), /User\.credits is 10, but would be 5[^]*route\.ts:9/);
  assert.match(read('report.md'), /Fix: Let the database decide/);
  assert.match(read('report.md'), /null → \{ sessionId/);
  const retry = netsplit(1, ['verify', 'hook.netsplit.ts', '--runs', '60', '--property', 'recovers_on_retry']);
  assert.match(retry, /retry\)/);
  assert.doesNotMatch(retry, /duplicate\)/, 'the race is not blamed on a fault');
  write(route, fixed.replace('db.$transaction(', '(async ([first, second]) => (await first, second))('));
  assert.match(netsplit(1, ['verify', 'hook.netsplit.ts', '--runs', '100']), /User\.credits is 0, but would be 5/);
  write(route, fixed);
  follow(prove, '--finish');
});

test('a fix that reads the credits and writes the sum fails, because new has written a second purchase', () => {
  write(route, fixed.replace('{ increment: 5 }', '(await db.user.findUnique({ where: { id: userId } })).credits + 5'));
  assert.match(netsplit(1, ['verify', 'hook.netsplit.ts', '--runs', '100']), /^Broken: handles_concurrency is violated[^]*User\.credits is 5, but would be 10/);
  write('one.netsplit.ts', read('hook.netsplit.ts').replace('{ type:', '// { type:'));
  assert.match(netsplit(0, ['verify', 'one.netsplit.ts', '--runs', '500']), /^Done: proved[^]*only the requests in the test file/);
});

test('--watch follows the route and the schema, also after an error', async (t) => {
  write(route, 'const broken = ;');
  const { until } = start(t, ['verify', 'hook.netsplit.ts', '--watch', '--runs', '20']);
  await until(/route\.ts:1: Unexpected[^]*Waiting|Waiting[^]*route\.ts:1: Unexpected/);
  write(route, buggy);
  await until(/after save 1\n[^]*Broken[^]*Waiting/);
  write('prisma/schema.prisma', `${read('prisma/schema.prisma')}\n`);
  await until(/after save 2\nReplay .* still fails/);
});

test('--open serves the finding under a secret address, until the command ends', async (t) => {
  write(route, buggy);
  write('site/index.html', '<body></body>');
  const site = await serve(join(folder, 'site'));
  t.after(site.close);
  const { child, until } = start(t, ['verify', 'hook.netsplit.ts', '--runs', '20', '--open', '--page', site.url]);
  const address = await until(/http:\/\/127\.0\.0\.1:\d+\/[\w-]{36}\//);
  assert.match(await (await fetch(address)).text(), /finding\.js/);
  assert.match((await (await fetch(`${address}finding.json`)).json()).code.toString(), /async function addCredits/);
  assert.equal((await fetch(new URL('/finding.json', address))).status, 404);
  child.kill('SIGINT');
  while (await fetch(address).then(() => true, () => false)) await new Promise((resolve) => setTimeout(resolve, 100));
});
