// Saved work in the page: shared code, persistent storage, and the file that moves all work to another browser.
/* global netsplit */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { laboratory } from './browser.mjs';

const lab = laboratory();
const text_of = (at) => at.page.evaluate(() => netsplit.editor?.text());
const editor_shows = (at, source) => at.until(async () => await text_of(at) === source, 'the editor shows the text');
const listed_designs = (at) => at.page.evaluate(() => netsplit.designs_text());

// The storage is emptied by a page on which Netsplit does not run, because a page saves its work when it is left.
async function visit_as_stranger(at, address) {
  await at.page.goto(`${at.url}icon.svg`);
  await at.page.evaluate(() => { localStorage.clear(); sessionStorage.clear(); });
  await at.page.goto(at.url + address);
  await at.started({ first_screen: true });
}

lab.test('a design from a link is shared until it is adopted, and one file moves all work', async (at) => {
  await at.page.addInitScript(() => {
    StorageManager.prototype.persist = async () => { window.has_asked_to_persist = true; return true; };
  });
  await at.open();
  await at.command('code', 'checkout');
  await at.page.locator('.cm-content').waitFor();
  const friends = `${await text_of(at)}// by a friend\n`;
  const { link: first_link } = await at.shows((state) => state.link.startsWith('#/design/v1.'), 'the address has the template');
  await at.replace_code(friends);
  const { link } = await at.shows((state) => state.link !== first_link, 'the address has the edit');
  assert.equal(await at.page.locator('#editor #shared').isVisible(), false);

  await visit_as_stranger(at, link);
  await at.page.locator('#editor #shared').waitFor();
  assert.equal(await listed_designs(at), '');
  assert.equal(await at.page.evaluate(() => window.has_asked_to_persist), undefined);
  const design = `${friends}// by me\n`;
  await at.replace_code(design);
  await at.until(async () => /from a link/.test(await listed_designs(at)), 'the edited copy is saved as shared');
  await at.page.locator('#editor #adopt').click();
  assert.match(await listed_designs(at), /^[^\n·]+$/);
  assert.equal(await at.page.evaluate(() => window.has_asked_to_persist), true);

  await at.command('learn', 'fix-lamport-clock');
  await at.until(async () => (await text_of(at)).includes('END your code'), 'the editor shows the challenge');
  const unfinished = (await text_of(at)).replace('  // END your code', 'if (\n$&');
  await at.replace_code(unfinished);
  await at.shows((state) => state.attempt.unfinished_code === unfinished, 'the window has the text');
  const download = at.page.waitForEvent('download');
  await at.command('save_work');
  const buffer = readFileSync(await (await download).path());

  await visit_as_stranger(at, '#practise');
  await at.page.locator('#mirror-file').setInputFiles({ name: 'netsplit-work.json', mimeType: 'application/json', buffer });
  await at.shows((state) => state.toast.startsWith('Added to your work: 1 attempt or drawing, 1 design'), 'the work is restored');
  await at.command('learn', 'fix-lamport-clock');
  await editor_shows(at, unfinished);
  await at.page.evaluate(() => netsplit.open_design(netsplit.designs_text().split('\t')[0]));
  await editor_shows(at, design);

  const [listed] = (await listed_designs(at)).split('\n');
  const older = [{ id: '1-a', text: friends, running: friends, at_ms: 1 }];
  await at.page.evaluate((list) => netsplit.restore_designs(list), JSON.stringify(older));
  const lines = (await listed_designs(at)).split('\n');
  assert.equal(lines.length, 2);
  assert.equal(lines[0], listed, 'a restored design with the same title does not take the name');
}, { closed: true, expected: /favicon|404/ });

lab.test('a link to an answer opens that answer, also after its code has become a design', async (at) => {
  await at.command('learn', 'ride-dispatch');
  await at.shows((state) => state.link === '#ride-dispatch', 'the address names the problem');
  await at.command('challenge', 'add=request.assign');
  const { link } = await at.shows((state) => state.link.startsWith('#v1.'), 'the address has the answer');
  await visit_as_stranger(at, link);
  await at.shows((state) => state.challenge?.steps, 'the answer is open');
  await at.command('challenge', 'code');
  await at.page.locator('#editor #adopt').click();
  await at.page.goto(`${at.url}icon.svg`);
  await at.page.goto(at.url + link);
  await at.until(() => at.page.evaluate(() => window.netsplit?.running && netsplit.editor), 'the editor is loaded');
  await at.rests();
  assert.equal((await at.mirror()).screen, 'challenge');
}, { alone: true, expected: /favicon|404/ });

lab.test('a newer session is set aside, and an unfinished text of 0.7.0 moves into its attempt', async (at) => {
  await at.command('learn', 'fix-lamport-clock');
  await at.page.locator('.cm-content').waitFor();
  const running = await text_of(at);
  const text = running.replace('  // END your code', 'if (\n$&');
  const newer = 'netsplit 99 0123456789abcdef\nnewer work';
  await at.page.goto(`${at.url}icon.svg`);
  await at.page.evaluate(([newer, draft]) => {
    localStorage.setItem('netsplit /some/dir/', newer);
    localStorage.setItem('netsplit code /some/dir/ 1-a', JSON.stringify(draft));
  }, [newer, { text, running, is_attempt: true, at_ms: 1 }]);
  await at.open('#fix-lamport-clock');
  await at.shows((state) => state.attempt?.unfinished_code === text, 'the attempt has the text');
  await editor_shows(at, text);
  const stored = await at.page.evaluate(() => Object.values(localStorage));
  assert.ok(stored.includes(newer));
  assert.ok(!stored.some((value) => value.includes('is_attempt')));
}, { alone: true, expected: /favicon|404/ });
