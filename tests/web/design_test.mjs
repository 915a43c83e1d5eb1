// Build: from the first screen to an explained bug, its fix and a shared bundle.
/* global netsplit */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { exercise_fixes, with_handler } from '../challenges/exercise_fixes.mjs';
import { laboratory } from './browser.mjs';

const lab = laboratory();
const options = { alone: true };

const verify_ends_with = (at, headline) => at.shows(({ checker }) =>
  checker.tasks.some((task) => task.kind === 'verify' && headline.test(task.headline) && !task.running), `Verify reports ${headline}`);

const verify_task = (state) => state.checker.tasks.find(({ kind }) => kind === 'verify');
const text = (at) => at.page.evaluate(() => netsplit.editor?.text());
const editor_shows = (at, source) => at.until(async () =>
  await text(at) === source && await at.page.locator('.cm-content').isVisible(), `the editor shows …${source.slice(-40)}`);
const has_address = (at, start) => at.until(() => at.page.evaluate((start) =>
  location.hash.startsWith(start) && location.hash === netsplit.mirror().link, start), `the address starts with ${start}`);

async function designs(at) {
  const lines = (await at.page.evaluate(() => netsplit.designs_text())).split('\n').filter(Boolean);
  return lines.map((line) => line.split('\t')).map(([id, name, saved_at]) => ({ id, name, saved_at }));
}
const lists = (at, names) => at.until(async () =>
  (await designs(at)).map(({ name }) => name).join() === names.join(), `My designs has ${names.join()}`);

async function begin(at, template, title) {
  await at.command('code', template);
  await at.shows((state) => state.scenario.title === title && state.code?.shown, `${template} opens`);
  await has_address(at, '#/design/v1.');
  return text(at);
}

async function append(at, more) {
  await at.page.locator('.cm-content').focus();
  await at.page.keyboard.press('Control+End');
  await at.page.keyboard.insertText(more);
  return text(at);
}

async function downloaded(at, act) {
  const [download] = await Promise.all([at.page.waitForEvent('download'), act()]);
  return [download.suggestedFilename(), readFileSync(await download.path(), 'utf8')];
}

const replay_is = (at, outcome) => at.shows(({ design }) => design.replay === outcome, `the replay: ${outcome}`);

for (const [device, viewport] of [['laptop', { width: 1366, height: 768 }], ['phone', { width: 390, height: 844 }]]) {
  lab.test(`on a ${device}, the double charge is found, survives a wrong fix, and passes with the right one`, async (at) => {
    await begin(at, 'checkout', 'Checkout');
    await at.press('check');
    await at.shows((state) => state.sequence?.property === 'charged_at_most_once', 'the finding opens');
    if (device === 'phone') await at.press('tab.code');
    await at.page.locator('#editor .line-fault', { hasText: 'await payments.charge' }).click();
    await at.page.keyboard.press('End');
    await at.page.keyboard.press('End');  // the first one ends a wrapped line's row
    for (const key of ['ArrowLeft', 'ArrowLeft']) await at.page.keyboard.press(key);
    await at.page.keyboard.insertText(', { idempotencyKey: ctx.uniqueId() }');
    await replay_is(at, 'still_fails');
    for (let i = 0; i < 'ctx.uniqueId() }'.length; ++i) await at.page.keyboard.press('Shift+ArrowLeft');
    await at.page.keyboard.insertText('order }');
    assert.notEqual((await replay_is(at, 'now_passes')).design.verdict, 'current');
    await at.press('check');
    await at.shows(({ design }) => design.shows === 'verdict' && design.verdict === 'current', 'the verdict appears');
    await verify_ends_with(at, /^Done/);
    await at.control('design:comparison');
  }, { ...options, viewport });
}

for (const [id, { wrong: [tempting], right }] of Object.entries(exercise_fixes)) {
  lab.test(`the lesson ${id} ends in the editor, where only a right fix passes`, async (at) => {
    await at.command('learn', `${id}/8`);
    await at.shows((state) => state.lesson?.page_kind === 'takeaway' && !state.moving, 'the takeaway');
    await at.press('guide.next');
    const source = await at.until(() => text(at), 'the editor opens');
    assert.doesNotMatch(source, /parameters|idempotencyKey|transaction/);
    for (const [body, headline] of [[tempting, /violated/], [right, /^Done/]]) {
      const { link } = await at.mirror();
      await at.replace_code(with_handler(source, body));
      await at.shows((state) => state.link !== link && state.design.verdict !== 'current', 'the edit is applied');
      await at.press('check');
      await verify_ends_with(at, headline);
    }
  }, { ...options, repeats: id !== 'recharge' });
}

lab.test('a design links to its reference, and completes the methods of its parts', async (at) => {
  await at.command('code', 'checkout');
  const opened = at.page.context().waitForEvent('page');
  await at.page.locator('#editor #reference').click();
  const reference = await opened;
  await reference.locator('h1#the-design-api').waitFor();
  await reference.close();
  await at.page.locator('.cm-content').focus();
  await at.page.keyboard.press('Control+End');
  await at.page.keyboard.type('db.tra');
  await at.page.locator('.cm-completionLabel', { hasText: 'transaction' }).waitFor();
}, options);

lab.test('the editor runs a script with its bundled files', async (at) => {
  await at.command('code', 'new');
  await at.replace_code(`import { greeting } from "./words.js";
export class Node { async start(ctx) { await ctx.sleep("1ms"); throw new Error(greeting); } }
//# file: words.js
export const greeting = "from another file";`);
  await at.page.locator('#editor #status', { hasText: 'from another file' }).waitFor();
}, options);

lab.test('after an edit, Verify in the top bar verifies again and does not close the panel', async (at) => {
  await begin(at, 'checkout', 'Checkout');
  await at.press('design:run');
  await at.press('check');
  await verify_ends_with(at, /charged.at.most.once is violated/i);
  await at.press('check.open.0');
  await append(at, '// a comment');
  await at.shows((state) => state.design.replay === 'still_fails' && state.checker.found, 'the lab replays the finding');
  await at.shows((state) => !verify_task(state).headline || verify_task(state).stale, 'the verdict is out of date');
  await at.press('check');
  const state = await verify_ends_with(at, /charged.at.most.once is violated/i);
  assert.equal(state.checker.open, true);
  assert.equal(verify_task(state).stale, false);
}, options);

lab.test('while the code has an error, Verify says so and does not report on the previous code', async (at) => {
  const source = await begin(at, 'checkout', 'Checkout');
  await at.press('design:run');
  await append(at, 'oops ( (');
  await at.page.locator('#editor #status', { hasText: 'last working version' }).waitFor();
  await at.press('check');
  await at.control('check.code');
  await at.page.locator('.cm-content').press('Control+i');
  const task = verify_task(await at.mirror());
  assert.deepEqual([task.running, task.headline], [false, '']);
  await has_address(at, '#/design/');
  await at.page.reload();
  await editor_shows(at, `${source}oops ( (`);
  await at.command('design', 'run');
  await at.command('check_show', 'verify');
  await at.control('check.code');
  await at.replace_code(source);
  await at.press('check.start');
  await verify_ends_with(at, /charged.at.most.once is violated/i);
  await append(at, 'oops ( (');
  await at.page.locator('#mirror-check-status', { hasText: 'has changed since' }).waitFor({ state: 'attached' });
  assert.equal(await at.page.locator('#mirror-findings li').count(), 0);
}, options);

lab.test('on a phone, Verify leads back to code that has an error', async (at) => {
  await begin(at, 'checkout', 'Checkout');
  const source = await append(at, 'oops ( (');
  await at.press('tab.result');
  await at.page.locator('.cm-content').waitFor({ state: 'hidden' });
  await at.press('check');
  await editor_shows(at, source);
}, { ...options, viewport: { width: 390, height: 844 } });

lab.test('pasting another design keeps the earlier one, and renaming a design does not copy it', async (at) => {
  const starter = await begin(at, 'new', 'My protocol');
  await begin(at, 'checkout', 'Checkout');
  const mine = await append(at, '// mine');
  await at.replace_code(starter);
  await lists(at, ['My protocol', 'Checkout']);
  await at.page.keyboard.press('Control+Home');
  await at.page.keyboard.press('End');
  for (const key of ['ArrowLeft', 'ArrowLeft', ' ', 't', 'w', 'o']) await at.page.keyboard.press(key);
  await lists(at, ['My protocol two', 'Checkout']);
  await at.page.keyboard.press('Control+a');
  await at.page.keyboard.press('Delete');
  await at.page.keyboard.insertText('unfinished(');
  await lists(at, ['Untitled design', 'My protocol two', 'Checkout']);
  await at.page.reload();
  await editor_shows(at, 'unfinished(');
  const [untitled, , checkout] = await designs(at);
  await at.page.evaluate((id) => netsplit.open_design(id), checkout.id);
  await editor_shows(at, mine);
  await at.page.evaluate((id) => netsplit.open_design(id), untitled.id);
  await editor_shows(at, 'unfinished(');
  await lists(at, ['Untitled design', 'My protocol two', 'Checkout']);
}, options);

lab.test('pasting another design with the same title keeps both, and a challenge’s code is no design', async (at) => {
  const starter = await begin(at, 'new', 'My protocol');
  await begin(at, 'checkout', 'Checkout');
  await append(at, '// mine');
  await at.replace_code(starter.replace('My protocol', 'Checkout'));
  await lists(at, ['Checkout (2)', 'Checkout']);
  await at.command('learn', 'fix-lost-update');
  await at.shows((state) => state.screen === 'challenge', 'the challenge opens');
  await at.command('code');
  await at.until(async () => (await text(at)).includes('BEGIN your code'), 'the editor has the attempt');
  await append(at, '// tried');
  await at.until(() => at.page.evaluate(() => /fix-lost-update\/\w+:own:/.test(netsplit.kept())), 'the attempt is saved');
  await lists(at, ['Checkout (2)', 'Checkout']);
}, options);

lab.test('Back, Forward and reload show the latest text of each design, and a template opens untouched', async (at) => {
  const sample = await begin(at, 'checkout', 'Checkout');
  const broken = await append(at, 'oops ( (');
  await at.press('library');
  await has_address(at, '#build');
  await lists(at, ['Checkout']);
  assert.equal(await begin(at, 'checkout', 'Checkout'), sample);
  await at.page.reload();
  await editor_shows(at, sample);
  await at.page.goBack();
  await has_address(at, '#build');
  await at.page.goBack();
  await editor_shows(at, broken);

  await begin(at, 'stock', 'The last item in stock');
  await append(at, '// first');
  await at.press('library');
  await has_address(at, '#build');
  await at.page.evaluate((id) => netsplit.open_design(id), (await designs(at))[0].id);
  await has_address(at, '#/design/');
  const latest = await append(at, ' and second');
  await at.page.evaluate(() => history.go(-3));
  await editor_shows(at, broken);
  await at.page.goForward();
  await editor_shows(at, latest);
  await lists(at, ['The last item in stock', 'Checkout']);
}, options);

lab.test('a design downloads under its name', async (at) => {
  for (const [template, title, file] of [
    ['checkout', 'Checkout', 'checkout.js'], ['stock', 'The last item in stock', 'the-last-item-in-stock.js'],
  ]) {
    const source = await begin(at, template, title);
    assert.deepEqual(await downloaded(at, () => at.page.locator('#editor #download').click()), [file, source]);
  }
}, options);

lab.test('drafts of earlier releases are listed without the editor, and a new design displaces none', async (at) => {
  const other = await at.new_page();
  await other.open();
  assert.deepEqual(await designs(at), []);
  await other.page.evaluate(() => {
    const key = `netsplit code ${location.pathname}`;
    const source = (title) => `export const title = "${title}";\nexport class Node {}`;
    localStorage.setItem(key, JSON.stringify({ text: `${source('Oldest')} (`, running: source('Oldest') }));
    for (let at_ms = 1; at_ms <= 25; ++at_ms) {
      const text = source(`Draft\t${at_ms}`);
      localStorage.setItem(`${key} ${at_ms}`, JSON.stringify({ text, running: text, address: '', title: '', at_ms }));
    }
  });
  await other.page.close();
  const names = [...Array.from({ length: 25 }, (_, i) => `Draft ${25 - i}`), 'Oldest'];
  await lists(at, names);
  const [file, source] = await downloaded(at, () => at.page.evaluate(() => netsplit.download_design('visit')));
  assert.equal(file, 'oldest.js');
  assert.deepEqual(at.requests.filter((url) => /interpreter|editor/.test(url)), []);
  await at.page.evaluate(() => netsplit.open_design('visit'));
  await editor_shows(at, source);
  await begin(at, 'checkout', 'Checkout');
  await append(at, '// mine');
  await lists(at, ['Checkout', ...names]);
  await at.page.evaluate(() => netsplit.delete_design('25'));
  await lists(at, ['Checkout', ...names.slice(1)]);
}, options);

lab.test('the saved work of an earlier release reopens the editor', async (at) => {
  const source = await begin(at, 'new', 'My protocol');
  const address = await at.page.evaluate(() => location.hash.replace('/design/', ''));
  await at.page.goto(`${at.url}LICENSE.txt`);
  await at.page.evaluate(([address, source]) => {
    const key = `netsplit code ${new URL('.', location.href).pathname}`;
    localStorage.clear();
    localStorage.setItem(key, JSON.stringify({ lesson: -1, open: true }));
    localStorage.setItem(`${key} 1`, JSON.stringify({ text: `${source}// newer\n(`, running: `${source}// newer`, address, at_ms: 1 }));
  }, [address, source]);
  await at.page.goto(at.url + address);
  await editor_shows(at, `${source}// newer\n(`);
}, { ...options, expected: /favicon|404/ });

lab.test('editing a design that another tab has changed keeps both versions, and says so', async (at) => {
  await begin(at, 'checkout', 'Checkout');
  const shared = await append(at, '// shared');
  await lists(at, ['Checkout']);
  const other = await at.new_page();
  await other.open();
  await other.page.evaluate((id) => netsplit.open_design(id), (await designs(at))[0].id);
  await editor_shows(other, shared);
  const theirs = await append(other, ' theirs');
  await at.until(() => at.page.evaluate((source) => netsplit.designs.all()[0].text === source, theirs), 'the other tab saves');
  const mine = await append(at, ' mine');
  await at.page.locator('#notice', { hasText: 'This one is “Checkout (2)”' }).waitFor();
  assert.deepEqual(await at.page.evaluate(() => netsplit.designs.all().map(({ text }) => text)), [mine, theirs]);
}, options);

lab.test('a browser that refuses to save a design says so once', async (at) => {
  await begin(at, 'checkout', 'Checkout');
  await at.page.evaluate(() => {
    Storage.prototype.setItem = () => { throw new DOMException('The storage is full.', 'QuotaExceededError'); };
  });
  await append(at, '// first');
  await at.page.locator('#notice', { hasText: 'Use Download' }).waitFor();
  await at.page.evaluate(() => netsplit.say(''));
  const source = await append(at, ' and second');
  await at.until(() => at.page.evaluate((source) => netsplit.designs.all()[0].text === source, source), 'the page still has it');
  assert.equal(await at.page.locator('#notice').isVisible(), false);
}, options);

lab.test('on a phone, a finding plays on the cards, and a finger steps through it', async (at) => {
  await begin(at, 'checkout', 'Checkout');
  await at.press('check');
  await at.shows(({ design, sequence }) => design.cards && sequence.property !== '' && sequence.row === 1,
    'the second step follows by itself');
  const { x, y, w, h } = await at.area('storyline.moment');
  await at.page.touchscreen.tap(x + w - 4, y + h / 2);
  await at.page.getByText(/^payments: .*again: charge id=1, amount=50 \(wrong\)$/).waitFor({ state: 'attached' });
  await at.press('design:sequence');
  await at.control('sequence.copy');
}, { ...options, viewport: { width: 390, height: 844 }, hasTouch: true });
