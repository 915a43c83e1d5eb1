// The code editor by itself: marks beside the code, completion, errors, a phone's keyboard and pasted text.
/* global netsplit, Module */
import assert from 'node:assert/strict';
import { laboratory, pixels } from './browser.mjs';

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
  await at.until(() => at.page.evaluate((source) => Module.ccall('page_code', 'string') === source, source), 'the window runs the code');
  await at.page.keyboard.press('Control+Home');
  await at.page.keyboard.insertText('oops (\n');
  await find(at, '#status', 'last working version').waitFor();
  const marks = [
    { line: line_of(source, 'await payments.charge'), kind: 'fault', text: 'The response is lost' },
    { line: line_of(source, 'cache.get'), kind: 'tried', text: 'Tried' },
    { line: line_of(source, 'cache.set'), kind: 'not_run', text: '<b>never ran</b>' },
  ];
  await find(at, '.cm-line', 'oops').click();  // the editor does not scroll under a user who is typing
  await override_mirror(at, { marks, beside_result: true });
  await at.until(() => is_in_view(at, 'await payments.charge'), 'the fault is in view');
  await find(at, '.cm-line.line-fault', 'await payments.charge').getByRole('img', { name: 'The response is lost' }).waitFor({ state: 'attached' });
  await find(at, '.cm-line', /cache.set.*<b>never ran<\/b>/).waitFor();
  await find(at, '.sign-tried[title="Tried"]').waitFor();
  assert.equal(await at.page.locator('#editor :is(#calls, #close, .ran):visible').count(), 0);

  await override_mirror(at, { marks: [...marks, { line: line_of(source, 'atMostOnce(('), kind: 'step', text: 'Step 2' }], beside_result: true });
  await at.until(() => is_in_view(at, 'atMostOnce(('), 'the step is in view');
  await at.replace_code(source);
  await at.page.keyboard.press('Control+Enter');
  await at.shows(({ checker }) => checker.tasks.some(({ kind }) => kind === 'verify'), 'Ctrl+Enter verifies');
  // CodeMirror warns if its estimate of the wrapped lines needs more than five rounds, as it does after these blank lines.
}, { ...laptop, expected: /Viewport failed to stabilize/ });

lab.test('completion follows parts through renamed nodes, destructuring, callbacks and options', async (at) => {
  await open_checkout(at);
  /** @type {(code: {imports?: string, body?: string, client?: string, options?: string, selector?: string}) => string} */
  const design = ({ imports = '', body = '', client = '', options = '', selector = '[]' }) => `
    import { Client, Database, Payments, atMostOnce, design, ${imports} } from "netsplit/parts";
    export class Shop {
      async Order(ctx) {
        const { stripe: psp, cache } = ctx.parts;
        ${body}
        const later = 1;
      }
    }
    export const scenario = design({ c: Client.with({ ${client} }), shop: [Shop, 2], stripe: Payments, cache: Database.with({}) }, { ${options} });
    export const always = { once: atMostOnce(${selector}) };`;
  // Each case has the code with a | at the cursor, the keys that are typed there, and the list that they open.
  /** @type {[Parameters<typeof design>[0], string, string][]} */
  const cases = [
    [{ body: 'psp|' }, '.', 'charge get perform put refund'],
    [{ body: 'ctx.parts|' }, '.', 'c cache shop stripe'],
    [{ body: 'await ctx.parts.stripe.charge(1, 50|);' }, ', { idem', 'idempotencyKey'],
    [{ body: 'await psp.charge(1, 50, { |);' }, 'idem', 'idempotencyKey'],
    [{ body: 'cache.transaction(async (t) => t.select("jobs", {}, { | }));' }, 'skip', 'skipLocked'],
    [{ body: 'cache.transaction(() => 1, { isolation: "|" });' }, 'ser', 'serializable'],
    [{ body: 'const a = b.x, b = a.x; a.y; |' }, 'ctx.uniq', 'uniqueId'],
    [{ client: '|' }, 'doub', 'doubleSubmit'],
    [{ client: 'call: ({ shop }) => shop|' }, '.', 'Order'],
    [{ options: '|' }, 'long', 'longestFault'],
    [{ imports: '|' }, 'exac', 'exactlyOnce'],
    [{ selector: '({ cache }) => cache|' }, '.', 'row rows'],
  ];
  for (const [code, keys, expected] of cases) {
    const [before, after] = design(code).split('|');
    await at.replace_code(after);
    await at.page.keyboard.press('Control+Home');
    await at.page.keyboard.insertText(before);
    await at.page.keyboard.type(keys);
    const labels = () => at.page.locator('#editor .cm-completionLabel').allTextContents();
    await at.until(async () => (await labels()).join(' ') === expected, `${JSON.stringify(code)} offers ${expected}`);
  }
  await find(at, '.cm-completionInfo', 'committed row').waitFor();
}, laptop);

lab.test('an error underlines the word that it names', async (at) => {
  const source = await open_checkout(at);
  for (const [right, wrong, word] of [['order, 50)', 'order, 50, { idem })', 'idem'], ['call: (', 'cal: (', 'cal'], ['"24h"', '"24x"', '"24x"']]) {
    await at.replace_code(source.replace(right, wrong));
    await find(at, '#status', new RegExp(`Line ${line_of(source, right)},.*${word}`)).waitFor();
    assert.deepEqual(await at.page.locator('#editor .cm-lintRange-error').allTextContents(), [word]);
  }
}, laptop);

lab.test('text with line breaks, inserted or pasted while the editor is scrolled, changes no other line', async (at) => {
  const source = (await open_checkout(at)).replace('export class', `${'// comment\n\n'.repeat(60)}export class`);
  const more = '\n// a\n// b\n';
  await at.page.evaluate((more) => navigator.clipboard.writeText(more), more);
  for (const insert of [() => at.page.keyboard.insertText(more), () => at.page.keyboard.press('Control+v')]) {
    await at.replace_code(source);
    await at.until(() => is_in_view(at, 'never charged'), 'the editor has scrolled to the end');
    await insert();
    await at.until(async () => await text(at) !== source, 'the text is inserted');
    await at.rests();
    assert.equal(await text(at), source + more);
  }
}, laptop);

/** @type {Record<string, (at: At, height: number) => Promise<void>>} */
const keyboards = {
  page: (at, height) => at.page.setViewportSize({ width: 390, height }),
  // Chromium cannot emulate this kind of keyboard, which today's phones have.
  'visual viewport': (at, height) => at.page.evaluate((value) => {
    Object.defineProperty(visualViewport, 'height', { value, configurable: true });
    visualViewport?.dispatchEvent(new Event('resize'));
  }, height),
};
for (const [shrunk, leave_height] of Object.entries(keyboards)) {
  lab.test(`when a phone's keyboard shrinks the ${shrunk}, the typed line, its neighbours and a one-line error stay visible`, async (at) => {
    await open_checkout(at);
    await find(at, '.cm-line', 'await payments.charge').getByText('50').tap();
    const place = await at.page.locator('#editor').boundingBox();
    await leave_height(at, 500);
    await at.page.keyboard.press('End');
    await at.page.keyboard.type(' idem;');
    await at.until(async () => {
      const error = await find(at, '#status', 'idem').boundingBox();
      return error && error.height < 40 && error.y + error.height <= 500;
    }, 'the error takes one line above the keyboard');
    for (const code of ['if (saved)', 'await payments.charge', 'cache.set']) await at.until(() => is_in_view(at, code), `${code} is in view`);
    await leave_height(at, 844);
    await at.until(async () => (await at.page.locator('#editor').boundingBox())?.height === place?.height, 'the editor returns to its place');
  }, { alone: true, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
}

lab.test('the open editor does not blank the top bar', async (at) => {
  await open_checkout(at);
  await at.rests();
  const { data, width } = await pixels(at.context, await at.page.screenshot());  // a clipped screenshot hides the fault
  const row_through_logo = data.subarray(24 * width * 4, (24 * width + 300) * 4);
  assert.ok(new Set(row_through_logo).size > 20, 'the logo and the title are drawn');
}, { alone: true, seen: true });
