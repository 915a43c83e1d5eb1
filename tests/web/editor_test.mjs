// The code editor by itself: marks beside the code, completion, errors, a phone's keyboard and pasted text.
/* global netsplit, Module */
import assert from 'node:assert/strict';
import { laboratory } from './browser.mjs';

/** @typedef {import('./browser.mjs').At} At */

const lab = laboratory();
const laptop = { alone: true, permissions: ['clipboard-read', 'clipboard-write'] };

/** @param {At} at */
const text = (at) => at.page.evaluate(() => netsplit.editor.text());
/** @type {(at: At, selector: string, hasText?: string | RegExp) => import('playwright-core').Locator} */
const find = (at, selector, hasText) => at.page.locator(`#editor ${selector}`, { hasText }).first();
/** @type {(source: string, code: string) => number} */
const line_of = (source, code) => source.split('\n').findIndex((line) => line.includes(code)) + 1;

/** @param {At} at */
async function open_checkout(at) {
  await at.command('code', 'checkout');
  await find(at, '.cm-line', 'Checkout').waitFor();
  return text(at);
}

/** @type {(at: At, keys: object) => Promise<void>} Overrides keys of the mirror's `code`, so that no search has to produce them. */
const override_mirror = (at, keys) => at.page.evaluate((keys) => {
  const ccall = Module.original_ccall ??= Module.ccall;
  Module.ccall = (/** @type {string} */ name, /** @type {unknown[]} */ ...rest) => {
    if (name !== 'page_mirror') return ccall(name, ...rest);
    const state = JSON.parse(ccall(name, ...rest));
    return JSON.stringify({ ...state, code: { ...state.code, ...keys } });
  };
  netsplit.editor.follow(netsplit.mirror());
}, keys);

/** @type {(at: At, code: string) => Promise<boolean>} Whether the line is on the screen, and nothing covers it. */
const is_in_view = (at, code) => at.page.locator('#editor .cm-line', { hasText: code }).evaluateAll((lines) => lines.some((line) => {
  const { x, top, bottom } = line.getBoundingClientRect();
  const root = /** @type {ShadowRoot} */ (line.getRootNode());
  return bottom <= (visualViewport?.height ?? 0) && [top + 2, bottom - 2].every((y) => line.contains(root.elementFromPoint(x + 2, y)));
}));

lab.test('marks have signs and names, scroll into view, and follow their lines during a syntax error', async (at) => {
  const source = '\n'.repeat(80) + await open_checkout(at);
  await at.replace_code(source);
  await at.page.keyboard.press('Control+Home');
  await at.page.keyboard.type('(');
  await find(at, '#status', 'last working version').waitFor();
  const marks = [
    { line: line_of(source, 'await payments.charge'), kind: 'fault', text: 'The response is lost' },
    { line: line_of(source, 'cache.get'), kind: 'tried', text: 'Tried' },
    { line: line_of(source, 'cache.set'), kind: 'not_run', text: '<b>never ran</b>' },
  ];
  await at.page.keyboard.press('Enter');
  await at.page.waitForTimeout(700);  // the editor does not scroll until typing has paused
  await override_mirror(at, { marks, beside_result: true });
  await at.until(() => is_in_view(at, 'await payments.charge'), 'the fault is in view');
  await find(at, '.cm-line.line-fault', 'await payments.charge').getByRole('img', { name: 'The response is lost' }).waitFor({ state: 'attached' });
  await find(at, '.cm-line', /cache.set.*<b>never ran<\/b>/).waitFor();
  await find(at, '.sign-tried[title="Tried"]').waitFor();
  assert.equal(await at.page.locator('#editor :is(#calls, #close, .ran):visible').count(), 0);

  await override_mirror(at, { marks: [...marks, { line: line_of(source, 'atMostOnce(('), kind: 'step', text: 'Step 2' }], beside_result: true });
  await at.until(() => is_in_view(at, 'atMostOnce(('), 'the step is in view');
  await at.page.keyboard.press('Backspace');
  await at.page.keyboard.press('Backspace');
  await at.page.keyboard.press('Control+Enter');
  await at.shows(({ checker }) => checker.tasks.some(({ kind }) => kind === 'verify'), 'Ctrl+Enter verifies');
}, laptop);
