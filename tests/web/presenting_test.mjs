// The page in a talk and inside another page.
/* global netsplit, Module */
import assert from 'node:assert/strict';
import { laboratory } from './browser.mjs';

const lab = laboratory();

lab.test('the text size survives a reload', async (at) => {
  for (const size of ['large', 'usual']) {
    await at.command('text_size', size);
    await at.rests();
    await at.page.reload();
    await at.started();
    assert.equal((await at.mirror()).text_size, size);
  }
}, { alone: true });

// Opens a long page that embeds a lesson, and returns the lesson's frame.
async function embed_lesson(at, height) {
  await at.page.route(`${at.url}host.html`, (route) => route.fulfill({
    contentType: 'text/html',
    body: `<meta name="viewport" content="width=device-width"><link rel="icon" href="icon.svg"><body style="margin: 0; height: 5000px">
      <iframe src="./?lesson#lock-gc-pause/1" style="border: 0; width: 390px; height: ${height}px"></iframe>`,
  }));
  await at.page.goto(`${at.url}host.html`);
  const frame = at.page.frames()[1];
  await frame.waitForFunction(() => window.netsplit?.running && netsplit.mirror().view === 'lesson');
  return frame;
}

async function swipe_up(at, x, y) {
  const client = await at.context.newCDPSession(at.page);
  for (let i = 0; i <= 8; ++i) {
    await client.send('Input.dispatchTouchEvent', { type: i === 0 ? 'touchStart' : 'touchMove', touchPoints: [{ x, y: y - 10 * i }] });
    await at.page.evaluate(() => new Promise(requestAnimationFrame));
  }
  await client.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

async function turn_wheel(at, x, y) {
  await at.page.mouse.move(x, y);
  await at.page.mouse.wheel(0, 100);
}

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
for (const [gesture, scroll, screen] of [['the wheel', turn_wheel, {}], ['a swipe', swipe_up, phone]]) {
  lab.test(`over an embedded lesson, ${gesture} scrolls a text that does not fit, and otherwise the host page`, async (at) => {
    const frame = await embed_lesson(at, 380);
    const text = { x: 200, y: 300 };
    await frame.waitForFunction(({ x, y }) => Module._page_can_scroll(x, y, true), text);
    await scroll(at, text.x, text.y);
    await frame.waitForFunction(({ x, y }) => Module._page_can_scroll(x, y, false), text);
    assert.equal(await at.page.evaluate(() => scrollY), 0);
    await scroll(at, 20, 100);
    await at.page.waitForFunction(() => scrollY > 0);
  }, { closed: true, reducedMotion: 'reduce', ...screen });
}
