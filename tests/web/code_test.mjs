// A protocol of one's own, written in the page.
/* global netsplit, axe, Module */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { laboratory } from './browser.mjs';

const lab = laboratory();
const options = { permissions: ['clipboard-read', 'clipboard-write'], alone: true };

const text = (at) => at.page.evaluate(() => netsplit.editor.text());
const standing = (state, name) => state.properties.find((one) => one.name === name)?.standing;
const says = (at, selector, hasText) => at.page.locator(`#editor ${selector}`, { hasText }).first().waitFor();

async function begin(at, what) {
  await at.command('code', what);
  await at.page.locator('.cm-content').waitFor();
  await at.command('design', 'run');
  return text(at);
}

async function write(at, source) {
  await at.page.locator('.cm-content').focus();
  await at.page.keyboard.press('Control+a');
  await at.page.keyboard.insertText(source);
}

lab.test('from New protocol to a link that somebody else reproduces', async (at) => {
  assert.deepEqual(at.requests.filter((url) => /interpreter|editor/.test(url)), [], 'a first visit loads neither');
  await at.command('code', 'new');
  await at.page.locator('.cm-focused').waitFor();
  await at.command('end');
  await at.shows((state) => standing(state, 'served_once') === 'violated', 'the starter fails');

  await at.page.locator('.cm-line', { hasText: 'this.disk.served += 1' }).click();
  await says(at, '#calls', 'Call ran 2 times');
  await at.page.locator('#calls button').last().click();
  await says(at, '.ran', 'Call(ctx, from)');
  const { time_us } = await at.mirror();
  await write(at, (await text(at)).replace('served += 1', 'served = 1'));
  await at.shows((state) => standing(state, 'served_once') === 'holds' && state.time_us === time_us, 'mended, at the same moment');

  await at.page.evaluate(readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'));
  const { violations } = await at.page.evaluate(() => axe.run('#editor'));
  assert.deepEqual(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`)), []);

  await at.press('share');
  const link = await at.until(() => at.page.evaluate(() => navigator.clipboard.readText()), 'the clipboard has it');
  await at.page.evaluate(() => localStorage.clear());
  const other = await at.new_page();
  await other.page.goto(link);
  await other.started();
  await other.shows((state) => /^Reproduced/.test(state.toast), 'it is the same run');
  assert.equal(await other.page.locator('#mirror-code').getAttribute('hidden'), null, 'it says that it holds code');
  await says(other, '.cm-line', 'served = 1');
}, options);

lab.test('a likely mistake gets a warning with its line, and console.log appears at its event', async (at) => {
  const starter = await begin(at, 'new');
  const line = starter.split('\n').findIndex((one) => one.includes('Call(ctx, from)')) + 1;
  await write(at, starter.replace('Call(ctx, from)', 'Call(ctx, from, { amuont })'));
  await at.command('end');
  await says(at, '#status', new RegExp(`Line ${line}, .*amuont`));
  await write(at, starter.replace('this.disk.served += 1', 'console.log("served", ++this.disk.served)'));
  await at.page.locator('#editor #status', { hasText: 'amuont' }).waitFor({ state: 'hidden' });
  await at.page.locator('.cm-line', { hasText: 'console.log' }).click();
  await at.page.locator('#calls button').last().click();
  await says(at, '#output', 'served 2');
}, options);

lab.test('what cannot be read or run is told with its line, the page lives on, and a reload loses nothing', async (at) => {
  const starter = await begin(at, 'new');
  const line = starter.split('\n').findIndex((one) => one.includes('served += 1')) + 1;
  for (const [instead, told] of [
    ['ctx.first(Sever)', new RegExp(`Line ${line}, column 15: .*Sever.*did you mean Server.*Go to the event`)],
    ['for (;;) {}', /5 million steps/],
    ['this.Call(ctx, from)', /nested too deeply/],
    ['for (const all = [];;) all.push(new Array(1000).fill(0))', /64 MiB/],
    ['('.repeat(20_000), /(nested too deeply|more stack).*earlier version, which has an error too/],
  ]) {
    await write(at, starter.replace('this.disk.served += 1', instead));
    await says(at, '#status', told);
  }
  await write(at, starter.replace('server: Server', 'bank: Server'));
  await at.node('bank');
  await at.page.keyboard.type('ctx.wallC');
  await says(at, '.cm-tooltip-autocomplete', 'wallClock');
  const unfinished = await text(at);
  await at.until(() => at.page.evaluate(() => location.hash), 'the address has a run');
  await at.rests();
  await at.page.reload();
  await says(at, '#status', /last working version/);
  assert.equal(await text(at), unfinished);
  await at.command('design', 'run');
  await at.node('bank');
}, options);

lab.test('neither a new protocol nor another tab writes over what was written', async (at) => {
  const starter = await begin(at, 'new');
  const mine = starter.replace('My protocol', 'Mine');
  await write(at, mine);
  await at.shows((state) => state.scenario.title === 'Mine' && state.link, 'the address has it');
  await at.rests();
  await at.page.reload();
  await says(at, '.cm-line', 'Mine');
  const other = await at.new_page();
  await other.page.goto(at.page.url());
  await write(other, `${mine} unfinished(`);
  await says(other, '#status', /last working version/);
  await other.page.close();
  await write(at, `${mine}// more`);
  await at.shows((state) => state.link, 'the address follows');

  await at.command('code', 'new');
  await says(at, '.cm-line', 'My protocol');
  await write(at, `${starter}// another`);
  await at.shows((state) => state.scenario.title === 'My protocol' && state.link, 'the address has the new one');
  await at.page.goBack();
  await at.shows((state) => state.scenario.title === 'Mine', 'Back leads to the first');
  await at.until(async () => await text(at) === `${mine}// more`, 'the editor has this tab’s text');
  assert.deepEqual(await at.page.evaluate(() => netsplit.designs.all().map((design) => design.text)),
    [`${starter}// another`, `${mine}// more`, `${mine} unfinished(`]);
}, options);

lab.test('text that is typed just before another run opens does not replace that run', async (at) => {
  const starter = await begin(at, 'new');
  await at.page.locator('.cm-content').focus();
  await at.page.evaluate(() => {  // in one task, so that the editor's timer cannot come between
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '// late\n');
    document.getElementById('editor').shadowRoot.querySelector('.cm-content')
      .dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    netsplit.open_scenario('retry-storm');
  });
  await at.rests();
  assert.equal((await at.mirror()).scenario.id, 'retry-storm');
  assert.notEqual(await at.page.evaluate(() => Module.ccall('page_code', 'string')), `// late\n${starter}`);
  assert.ok(await at.page.evaluate(() => Object.values(localStorage).some((kept) => kept.includes('// late'))), 'it is a draft');
}, options);

lab.test('an inherited handler has its events, and a property or meter that throws its place', async (at) => {
  await begin(at, 'new');
  const roles = 'class Base { n = 0;\nstart() { this.n = 1; } }\nexport class A extends Base {}\nexport class B extends Base {}\n';
  await write(at, roles);
  await at.page.locator('.cm-line', { hasText: 'start()' }).click();
  await says(at, '#calls', 'start ran 2 times');
  await says(at, '.ran', 'start()');
  for (const group of ['always', 'sometimes', 'meters']) {
    await write(at, `${roles}export const ${group} = { it: (world) =>\nworld.first(A).${group} };`);
    await says(at, '#status', new RegExp(`Line 6, column 16: .*A has no ${group}`));
  }
}, options);

lab.test('the first protocol: its counter is broken by a check in a Worker, and mended', async (at) => {
  await begin(at, 'lesson');
  for (const outcome of [/counter is 1/, /Bob has joined/, /counter is 2/, /in this run/, /update is lost/, /in every run/]) {
    await at.page.locator('#show-me').click();
    await says(at, '#lesson .done', outcome);
    await at.page.locator('#next').click();
  }
  await at.page.locator('#lesson').waitFor({ state: 'hidden' });
}, options);

lab.test('each twin opens as code, under the experiment as it stands, and fits into a link', async (at) => {
  for (const id of ['lock-gc-pause', '2pc-blocking', 'raft-election', 'gossip']) {
    await at.command('open', id);
    await at.command('seek', 500_000);
    const compiled = await at.shows((state) => state.scenario.id === id && state.time_us === 500_000, id);
    await at.command('code');
    await at.shows((state) => state.code?.shown && state.time_us === 500_000 && state.step === compiled.step, `${id} as code`);
    await at.shows((state) => state.link.length > 2000, 'its link');
  }
}, options);

lab.test('an interpreter that does not come costs nobody their work', async (at) => {
  await begin(at, 'new');
  await at.shows((state) => state.link.length > 500, 'it is kept');
  await at.context.route('**/netsplit-interpreter.wasm*', (route) => route.fulfill({ status: 503 }), { times: 1 });
  await at.page.goto(at.url);
  await at.page.locator('#failure', { hasText: '503' }).waitFor();
  await at.page.locator('#again').click();
  await says(at, '.cm-line', 'My protocol');
}, { ...options, expected: /503/ });
