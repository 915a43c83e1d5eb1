// What is hard on the page: everybody's names, a thousand peers, and a page that froze.
/* global netsplit */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { laboratory, picture_path, source } from './browser.mjs';

const lab = laboratory();
const input = (name) => readFileSync(join(source, 'tests/cli/limits', name), 'utf8');
const open = (at, text) => at.page.evaluate((bytes) => netsplit.open_file(new File([bytes], 'some.json')), text);

lab.test('names in other scripts are set by the browser, in the window and in its PNG', async (at) => {
  await at.page.evaluate(() => {
    const { measure_letters, paint_letters } = netsplit;
    let text;
    window.inked = [];
    netsplit.measure_letters = (...all) => { [text] = all; return measure_letters(...all); };
    netsplit.paint_letters = (width, height, cover) => {
      paint_letters(width, height, cover);
      if (cover.subarray(0, width * height).some((part) => part > 100)) window.inked.push(text);
    };
  });
  async function all_are_inked() {
    const inked = await at.page.evaluate(() => window.inked.splice(0));
    assert.deepEqual(['θ', 'к', '東', '울', 'תל אביב', 'القاهرة'].filter((piece) => !inked.includes(piece)), []);
  }
  await open(at, input('names-of-the-world.json'));
  await at.command('seek', 1_500_000);
  await at.node('서울');
  await at.page.screenshot({ path: picture_path('names') });
  await all_are_inked();
  const [download] = await Promise.all([at.page.waitForEvent('download'), at.command('save_picture', 'png')]);
  await download.saveAs(picture_path('names-saved'));
  await all_are_inked();
}, { seen: true });

lab.test('a thousand peers are opened in slices, with a sentence, and Cancel ends the wait', async (at) => {
  await open(at, input('heartbeats-1000-peers.json'));
  await at.shows((state) => state.heading !== '', 'it says what takes so long');
  await at.start_command('end');
  await at.press('time.cancel');
  const { time_us } = await at.shows((state) => state.heading === '', 'the wait is over');
  assert.ok(time_us < 16_000_000, 'before the end');
});

lab.test('a page that hung and was ended offers another run when it is loaded again', async (at) => {
  const { page } = at;
  // A page that hangs hears nothing any more.
  await page.addInitScript(() => {
    for (const name of ['pagehide', 'visibilitychange']) {
      addEventListener(name, (event) => window.hangs && event.stopImmediatePropagation(), true);
    }
  });
  async function hang_and_load() {
    await page.evaluate(() => { window.hangs = true; });
    await page.reload();
    assert.match(await page.locator('#failure').innerText(), /stopped responding/);
    assert.equal(await page.evaluate(() => netsplit.running), false);
  }
  async function title_after(button) {
    await Promise.all([page.waitForEvent('load'), page.click(button)]);
    await at.started();
    return (await at.mirror()).scenario.title;
  }
  await at.open('#raft-election');
  const { title } = (await at.mirror()).scenario;
  await page.reload();
  await at.started();  // one that was well just starts
  await hang_and_load();
  assert.equal(await title_after('#again'), title);
  await hang_and_load();
  assert.equal(await title_after('#other'), 'A paused client breaks a lease-based lock');
}, { closed: true });
