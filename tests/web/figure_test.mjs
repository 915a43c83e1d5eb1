// Figures in an article on another origin: their keyboard, storage, still pictures and WebGL contexts.
/* global netsplit */
import assert from 'node:assert/strict';
import { colour_count, laboratory } from './browser.mjs';
import { serve_post } from './post.mjs';

const lab = laboratory();

// Calls story(at, figure), where figure(i) scrolls to the ith figure and resolves to its frame.
function test_post(sentence, addresses, story, { prepare, ...options } = {}) {
  lab.test(sentence, async (at) => {
    const post = await serve_post(addresses.map((address) => at.url + address));
    try {
      await prepare?.(at);
      await at.page.goto(post.url);
      await story(at, async (i) => {
        const element = at.page.locator('iframe').nth(i);
        await element.evaluate((frame) => frame.scrollIntoView({ block: 'center' }));
        return at.until(async () => (await element.elementHandle()).contentFrame(), 'the frame exists');
      });
      const own = at.requests.filter((url) => !url.startsWith(post.url));
      at.requests.splice(0, Infinity, ...own);
    } finally {
      await post.close();
    }
  }, { closed: true, ...options });
}

// Waits also while the frame reloads itself, and does not need its animation frames.
async function holds(at, frame, condition, argument) {
  return at.until(() => frame.evaluate(condition, argument).catch(() => false), String(condition));
}
const runs = (at, frame) => holds(at, frame, () => window.netsplit?.running && !netsplit.mirror().heading && !netsplit.lacks_context);

async function press(at, frame, name) {
  const find = (wanted) => window.netsplit?.running && netsplit.mirror().controls.find((one) => one.name === wanted && one.enabled);
  const { x, y, w, h } = await holds(at, frame, find, name);
  await frame.locator('#canvas').click({ position: { x: x + w / 2, y: y + h / 2 }, force: true });
}

test_post('a figure is one Tab stop until Enter, and leaves the scrolling keys to its page', ['?figure#play-fencing'], async (at, figure) => {
  const frame = await figure(0);
  await runs(at, frame);
  const focused = () => at.page.evaluate(() => document.activeElement.id || document.activeElement.localName);
  assert.equal(await focused(), 'body', 'the figure has not taken the focus');
  await at.page.locator('#link-0').focus();
  await at.page.keyboard.press('Tab');
  await frame.locator('#entry-hint').waitFor();
  assert.match(await frame.locator('#canvas').getAttribute('aria-label'), /^Locks and fencing tokens.*Press Enter/);
  await at.page.keyboard.press('Tab');
  await at.until(async () => await focused() === 'link-end', 'the second Tab leaves the figure');
  await at.page.keyboard.press('Shift+Tab');
  await frame.locator('#entry-hint').waitFor();
  for (const key of ['Enter', 'Tab']) await at.page.keyboard.press(key);
  await holds(at, frame, () => netsplit.mirror().focus === 'suggestion.0');

  await figure(0);
  await press(at, frame, 'play');
  const before = await at.page.evaluate(() => scrollY);
  await at.page.keyboard.press('PageDown');
  await at.page.waitForFunction((top) => scrollY > top + 200, before);
});

test_post('out of view, a figure gives up its context, and keeps its state', ['?figure#play-fencing', '?figure#lock-fenced/2'], async (at, figure) => {
  const used = await figure(0);
  await press(at, used, 'suggestion.0');
  await holds(at, used, () => netsplit.mirror().playground.status === 'violated' && !netsplit.mirror().playing);
  const moment = await used.evaluate(() => netsplit.mirror().time_us);
  const unused = await figure(1);
  await runs(at, unused);
  await unused.evaluate(() => netsplit.command('lesson', 3));
  await at.page.evaluate(() => scrollTo(0, 1e6));
  await holds(at, used, () => netsplit.lacks_context && document.querySelector('#still svg').textContent.includes('Stale write accepted'));
  await holds(at, unused, () => window.netsplit?.resumed && !netsplit.is_loading && document.querySelector('#still img')?.naturalWidth);

  await figure(1);
  await holds(at, unused, () => netsplit.running && netsplit.mirror().page === 4);
  await figure(0);
  await holds(at, used, () => !netsplit.lacks_context && !document.querySelector('#still svg'));
  assert.equal(await used.evaluate(() => netsplit.mirror().time_us), moment);
  assert.ok(await colour_count(at.page) > 200, 'the figure is painted again');
  await press(at, used, 'figure.restart');
  await holds(at, used, () => netsplit.mirror().playground.status === 'working');
  assert.equal(await at.page.evaluate(() => history.length), 2, 'the figures added no history entry');
}, { seen: true, expected: /CONTEXT_LOST_WEBGL|loseContext/ });

test_post('a still picture precedes the program, in the theme that the address fixes', ['?figure&theme=dark#play-2pc'], async (at, figure) => {
  const frame = await figure(0);
  await frame.locator('#still img[src$="play-2pc-wide-dark.svg"]').waitFor();
  assert.ok(await colour_count(at.page) > 200);
  at.deliver();
  await holds(at, frame, () => netsplit.running && netsplit.mirror().theme === 'dark' && !document.querySelector('#still img'));
}, {
  colorScheme: 'light',
  prepare(at) {
    const is_delivered = new Promise((resolve) => { at.deliver = resolve; });
    return at.context.route('**/netsplit.wasm*', (route) => is_delivered.then(() => route.continue()));
  },
});

test_post('without WebGL, a figure is drawn as SVG, and still responds', ['?figure#lock-fenced/1'], async (at, figure) => {
  const frame = await figure(0);
  await press(at, frame, 'guide.next');
  await holds(at, frame, () => netsplit.mirror().page === 2 &&
    document.querySelector('#still svg').textContent.includes(netsplit.mirror().lesson.title));
}, {
  prepare: (at) => at.context.addInitScript(() => {
    const { getContext } = HTMLCanvasElement.prototype;
    HTMLCanvasElement.prototype.getContext = function (kind, ...rest) { return kind.startsWith('webgl') ? null : getContext.call(this, kind, ...rest); };
  }),
});

test_post('a bad address gets one message inside its frame', ['?figure#v1.AAAAAAAAAAAA', '?figure&theme=pink#play-2pc'], async (at, figure) => {
  const damaged = await figure(0);
  await runs(at, damaged);
  const { outline, controls } = await damaged.evaluate(() => netsplit.mirror());
  assert.match(outline.map(({ label }) => label).join('|'), /^The link is [^|]+$/);
  assert.deepEqual(controls, []);
  await (await figure(1)).getByText('has theme=pink; expected one of: light, dark, system').waitFor();
});

lab.test('a reader fixes and verifies the design that Share has made a figure of, and nothing is saved', async (at) => {
  await at.command('code', 'checkout');
  await at.shows((state) => state.code?.shown, 'the editor is open');
  await at.press('share');
  await at.press('share.embed');
  const [, source] = await at.until(() => at.page.evaluate(async () =>
    (await navigator.clipboard.readText()).match(/^<iframe src="([^"]+)"/)), 'the HTML is copied');
  const stored = () => at.page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));
  await at.page.goto(`${at.url}docs/`);
  const before = await stored();
  await at.page.goto(source.replaceAll('&amp;', '&'));
  await at.started({ first_screen: true });
  await at.press('check');
  await at.shows((state) => state.sequence?.property === 'charged_at_most_once', 'the finding');
  await at.press('tab.code');
  await at.page.locator('.cm-content').waitFor();
  const code = await at.page.evaluate(() => netsplit.editor.text());
  await at.replace_code(code.replace('charge(order, 50);', 'charge(order, 50, { idempotencyKey: order });'));
  await at.press('check');
  await at.shows((state) => state.design.shows === 'verdict' && state.design.verdict === 'current', 'the pass');
  await at.press('figure.restart');
  await at.page.waitForFunction((original) => netsplit.editor.text() === original, code);
  await at.page.goto(`${at.url}docs/`);
  assert.equal(await stored(), before);
}, { alone: true, viewport: { width: 720, height: 600 }, permissions: ['clipboard-read', 'clipboard-write'] });
