// "Test your own design": from the first screen to an explained bug, its fix and a shared bundle.
import assert from 'node:assert/strict';
import { laboratory } from './browser.mjs';

const lab = laboratory();
const options = { alone: true };

const verify_ends_with = (at, headline) => at.shows(({ checker }) =>
  checker.tasks.some((task) => task.kind === 'verify' && headline.test(task.headline) && !task.running), `Verify reports ${headline}`);

lab.test('the checkout design charges twice, and the step of a charge marks its await', async (at) => {
  await at.command('code', 'checkout');
  await at.page.locator('.cm-content', { hasText: 'await payments.charge' }).focus();
  await at.page.keyboard.press('Control+i');
  await verify_ends_with(at, /charged.once is violated/i);
  await at.press('check.open.0');
  await at.shows((state) => state.sequence?.property === 'charged_once', 'the sequence diagram opens');
  await at.page.locator('#editor .ran', { hasText: 'await payments.charge' }).waitFor();
}, options);

lab.test('a design links to its reference, and completes the methods of its parts', async (at) => {
  await at.command('code', 'checkout');
  const opened = at.page.context().waitForEvent('page');
  await at.page.locator('#editor #reference').click();
  const reference = await opened;
  await reference.locator('h2#database').waitFor();
  const dead = await reference.evaluate(() =>
    [...document.links].map((link) => link.hash.slice(1)).filter((id) => id !== 'top' && !document.getElementById(id)));
  assert.deepEqual(dead, []);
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
