// Challenges in the page: the map, the code editor, and the searches in a Worker.
/* global netsplit */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { laboratory } from './browser.mjs';

const lab = laboratory();
const options = { permissions: ['clipboard-read', 'clipboard-write'], alone: true };

lab.test('a script is fixed in the editor, and its link verifies itself', async (at) => {
  await at.command('learn', 'fix-double-charge');
  await at.shows((state) => state.view === 'challenge', 'the challenge is open');
  await at.press('challenge.test');
  await at.shows((state) => state.challenge.shown === 'counterexample', 'the unchanged script fails');

  await at.page.locator('.cm-content').waitFor();
  const editor = await at.page.locator('#editor').boundingBox();
  const diagram = (await at.page.evaluate(() => netsplit.mirror())).controls.find(({ name }) => name === 'challenge.diagram');
  assert.ok(editor.width > 400 && diagram.w > 400 && editor.x + editor.width <= diagram.x, 'the code stands beside the counterexample');
  const original = await at.page.evaluate(() => netsplit.editor.text());
  await at.replace_code(original.replace('export const always', 'export const ignored'));
  await at.page.locator('#editor #status', { hasText: 'only the code between' }).waitFor();

  const file = new URL('../../scenarios/challenges/fix-double-charge.json', import.meta.url);
  const lines = JSON.parse(readFileSync(file, 'utf8')).challenge.solution.code[0];
  await at.replace_code(original.replace(/(BEGIN your code.*\n)[^]*\n(.*END your code)/, `$1${lines.join('\n')}\n$2`));
  await at.shows((state) => state.challenge.shown === 'attempt', 'the window has the new script');
  await at.press('challenge.test');
  await at.shows((state) => state.challenge.solved, 'the fix passes');
  await at.command('challenge', 'share');
  const link = await at.until(() => at.page.evaluate(() => navigator.clipboard.readText()), 'the clipboard has the link');

  const other = await at.new_page();
  await other.page.goto(link);
  await other.started();
  const state = await other.shows((seen) => seen.challenge?.solved, 'the link is verified');
  assert.match(state.challenge.result, /^Solved\. The cost of this solution is /);
}, options);

lab.test('a click counts even if the editor finishes loading while the button is down', async (at) => {
  let deliver_editor;
  const delivery = new Promise((resolve) => { deliver_editor = resolve; });
  await at.page.route(/editor\.js/, (route) => delivery.then(() => route.continue()));
  await at.command('learn', 'fix-double-charge');
  const { x, y } = await at.control('challenge.test');
  await at.page.mouse.move(x, y);
  await at.page.mouse.down();
  deliver_editor();
  await at.page.locator('.cm-content:focus').waitFor();
  await at.mirror();
  await at.page.mouse.up();
  await at.shows((state) => state.challenge.shown === 'counterexample', 'the test has run');
}, options);

lab.test('a draft survives a visit to another challenge and Start over, even if its last edit has an error', async (at) => {
  const edit = async (id) => {
    await at.command('learn', id);
    await at.shows((state) => state.view === 'challenge' && state.scenario.id === id, `${id} is open`);
    await at.page.locator('.cm-content').waitFor();
  };
  const text = () => at.page.evaluate(() => netsplit.editor.text());
  await edit('fix-lamport-clock');
  const original = await text();
  const valid = original.replace('  // END your code', '// my idea\n$&');
  await at.replace_code(valid);
  await at.shows((state) => state.controls.some(({ name }) => name === 'challenge.reset'), 'the window has the edit');
  const unfinished = valid.replace('// my idea', '$&\nif (');
  await at.replace_code(unfinished);
  await at.page.locator('#editor #status p').first().waitFor();
  await edit('fix-double-charge');
  await at.until(async () => !(await text()).includes('my idea'), 'the editor shows the other challenge');
  await edit('fix-lamport-clock');
  await at.until(async () => await text() === unfinished, 'the draft is back');

  const start_over_and_undo = async (source) => {
    await at.command('challenge', 'reset');
    await at.until(async () => await text() === original, 'the editor starts over');
    await at.page.locator('.cm-content').press('Control+z');
    await at.until(async () => await text() === source, 'Undo brings the exact text back');
  };
  await start_over_and_undo(unfinished);
  await at.command('challenge', 'reset');
  await at.until(async () => await text() === original, 'the editor starts over');
  await at.replace_code(`${original}(`);
  await at.page.locator('#editor #status p').first().waitFor();
  await start_over_and_undo(`${original}(`);
}, options);

lab.test('a challenge has an address, and a screen reader can answer it', async (at) => {
  const next = await at.new_page();
  await next.open('#break-fenced-lock');
  await next.page.locator('#mirror-challenge button', { hasText: 'impossible' }).dispatchEvent('click');
  await next.page.locator('#mirror-challenge-result', { hasText: 'Correct' }).waitFor({ state: 'attached' });
  await next.page.locator('#mirror-challenge button', { hasText: 'Storage compares tokens' }).dispatchEvent('click');
  await next.page.locator('#mirror-challenge button', { hasText: 'Copy solution link' }).waitFor({ state: 'attached' });
}, options);
