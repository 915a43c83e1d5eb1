// Who chooses German is told experiments in German: their texts are fetched then, kept for use without a network, and
// missed with a sentence.
import assert from 'node:assert/strict';
import { laboratory } from './browser.mjs';

const lab = laboratory();

const fetched = (at) => at.page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.includes('german.txt')).length);
const in_german = (state) => state.told_in === 'de' && state.scenario.title === 'Ein pausierter Client hebelt eine Lease-Sperre aus';

lab.test('German is fetched when it is chosen, and not before', async (at) => {
  assert.equal(await fetched(at), 0);
  assert.equal(await at.page.locator('#mirror-title').getAttribute('lang'), 'en');
  await at.command('language', 'de');
  await at.shows(in_german, 'the lesson is German');
  await at.until(() => at.page.evaluate(() => document.getElementById('mirror-title').lang === 'de'), 'screen readers know it');
  assert.match(await at.page.locator('#mirror-library').textContent(), /Ein pausierter Client hebelt eine Lease-Sperre aus/);
  assert.equal(await fetched(at), 1);
  await at.command('language', 'en');
  await at.shows((state) => state.told_in === 'en' && state.scenario.title === 'A paused client breaks a lease-based lock', 'and English again');
}, { alone: true });

lab.test('a German browser shows no English first', async (at) => {
  await at.open('#lock-gc-pause');
  assert.ok(in_german(await at.mirror()));
}, { closed: true, locale: 'de-DE' });

lab.test('what does not arrive is told, and English stands in; choosing German again asks again', async (at) => {
  await at.page.route('**/german.txt*', (route) => route.abort());
  await at.command('language', 'de');
  const state = await at.shows((state) => state.toast !== '', 'a sentence says so');
  assert.match(state.toast, /could not be loaded, so the text is in English/);
  assert.equal(state.told_in, 'en');
  assert.equal(state.scenario.title, 'A paused client breaks a lease-based lock');
  await at.page.unroute('**/german.txt*');
  await at.command('language', 'de');
  await at.shows(in_german, 'it is there');
}, { alone: true, expected: /german\.txt|ERR_FAILED/ });

lab.test('chosen once, German is there on the next visit without a network', async (at) => {
  await at.command('language', 'de');
  await at.shows(in_german, 'the lesson is German');
  await at.until(() => at.page.evaluate(async () => !!await caches.match('german.txt', { ignoreSearch: true })), 'it is kept');
  await at.context.setOffline(true);
  await at.page.reload();
  await at.started();
  await at.shows(in_german, 'the lesson is German without a network');
  await at.context.setOffline(false);
}, { alone: true, offline: true });

lab.test('a German receiver sees the step that was shared, although the translations arrive late', async (at) => {
  await at.open('#lock-gc-pause');
  for (const command of ['lab', 'end', 'sequence:on']) await at.command(command);
  await at.shows((state) => state.sequence, 'the diagram');
  await at.command('sequence_step', 3);
  await at.command('share');
  const sent = await at.shows((state) => state.link.includes('v1.') && !state.heading, 'the link');
  await at.page.goto('about:blank');
  await at.open(sent.link);
  const received = await at.shows((state) => state.sequence && state.told_in === 'de' && !state.heading, 'the German diagram');
  assert.deepEqual([received.sequence.property, received.sequence.row, received.time_us], [sent.sequence.property, 2, sent.time_us]);
}, { closed: true, locale: 'de-DE', permissions: ['clipboard-write'] });
