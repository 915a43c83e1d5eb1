// From a user's own code to an explained counterexample, and from there into an issue.
/* global netsplit, mermaid */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { laboratory } from './browser.mjs';

const lab = laboratory();
const options = { permissions: ['clipboard-read', 'clipboard-write'], alone: true };

const awkward = 'a"b; #1 <i>`c`</i> %% wrap: $$x$$ & end';
const code = `export class Client {
  static requests = { pay: {} };
  pay(ctx) { ctx.send(ctx.first(Bank), "Pay", { note: ${JSON.stringify(awkward)} }); }
}
export class Bank {
  notes = [];
  Pay(ctx, from, { note }) { this.notes.push(note); }
}
export const always = { once: (w) => w.first(Bank).notes.length > 1 && ${JSON.stringify(awkward)} };
export const scenario = { nodes: { end: Client, loop: Bank }, script: [{ at: "1s", request: "pay", node: "end" }] };
`;

async function open_counterexample(at) {
  await at.command('code', 'new');
  await at.replace_code(code);
  await at.page.keyboard.press('Control+i');
  await at.shows(({ checker }) => checker.tasks.some((task) => task.kind === 'verify' && task.headline === 'Broken: once is violated' && !task.running),
    'Verify finds the duplicate');
  return at.shows((state) => state.sequence?.property === 'once', 'the sequence diagram opens');
}

lab.test('one key verifies the code, and the steps of its counterexample mark their handlers', async (at) => {
  const { sequence } = await open_counterexample(at);
  assert.equal(sequence.rows.length, 4);
  await at.page.locator('#editor .ran', { hasText: 'Pay(ctx, from' }).waitFor();
  await at.page.locator('#mirror-sequence button').first().evaluate((button) => button.click());
  await at.page.locator('#editor .ran', { hasText: 'pay(ctx)' }).waitFor();
  await at.command('sequence', 'on');  // the lab has the button
  await at.press('sequence.copy_picture');
  await at.until(() => at.page.evaluate(async () => (await navigator.clipboard.read())[0]?.types.includes('image/png')), 'the picture is copied');
}, options);

lab.test('Mermaid draws the copied diagram, and shows awkward names and values as they are', async (at) => {
  await open_counterexample(at);
  await at.page.evaluate(() => { netsplit.copy = (text) => { netsplit.copied = text; }; });
  await at.press('sequence.copy');
  const markdown = await at.until(() => at.page.evaluate(() => netsplit.copied), 'the Markdown is copied');
  assert.ok(markdown.includes(`(<${at.url}#/design/v1.`));
  const blank = await at.context.newPage();
  await blank.addScriptTag({ content: readFileSync(createRequire(import.meta.url).resolve('@mermaid-js/tiny/dist/mermaid.tiny.js'), 'utf8') });
  const texts = await blank.evaluate(async (diagram) => {
    document.body.innerHTML = (await mermaid.render('diagram', diagram)).svg;
    return [...document.querySelectorAll('text')].map((text) => text.textContent);
  }, /```mermaid\n([^`]*)```/.exec(markdown)[1]);
  await blank.close();
  for (const text of ['end', 'loop', 'duplicate', awkward]) assert.ok(texts.includes(text), `${text} is among ${texts.join(' | ')}`);
}, options);
