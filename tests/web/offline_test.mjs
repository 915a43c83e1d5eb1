// What outlasts a visit: the page itself, for use without a network, and the last work.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../../web/serve.mjs';
import { laboratory, site, source } from './browser.mjs';

const lab = laboratory();

const taken_over = (at) => at.page.evaluate(async () => {
  const { active } = await navigator.serviceWorker.ready;
  while (active.state !== 'activated') await new Promise((told) => active.addEventListener('statechange', told, { once: true }));
});

// A copy of the site that a test may change and take off the network.
async function own_site(at, story) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-site-'));
  cpSync(site, folder, { recursive: true });
  const server = await serve(folder, 0, '/a/b/');
  at.url = server.url;
  try {
    return await story(folder, server);
  } finally {
    await server.close();
    rmSync(folder, { recursive: true });
  }
}

lab.test('with the server stopped the page loads again, plays, and checks in a Worker', async (at) => {
  await own_site(at, async (_, server) => {
    await at.open();
    await taken_over(at);
    await server.close();
    await at.page.reload();
    await at.started();
    assert.equal((await at.mirror()).scenario.id, 'lock-gc-pause');
    await at.command('play');
    await at.shows((state) => state.time_us > 100_000, 'it plays');
    await at.command('pause');
    await at.command('check', 'judge');
    await at.shows(({ checker }) => checker.tasks.some((one) => one.kind === 'judge' && one.headline), 'a Worker answers');
    await at.page.goto(at.url + 'index.html#lock-fenced');
    await at.started();
    await at.shows((state) => state.scenario.id === 'lock-fenced', 'under its other name, with another experiment');
    await at.page.goto(at.url + 'NOTICES.txt');
    assert.match(await at.page.locator('body').textContent(), /Dear ImGui/);
  });
}, { closed: true, offline: true, expected: /ERR_CONNECTION_REFUSED/ });

lab.test('a new build is seen at once, and what was kept of the old one is let go', async (at) => {
  await own_site(at, async (folder) => {
    await at.open();
    await taken_over(at);
    const kept = () => at.page.evaluate(() => caches.keys());
    const [old] = await kept();
    const build = old.split(' ').pop();
    for (const name of ['index.html', 'service.js']) {
      const file = join(folder, name);
      writeFileSync(file, readFileSync(file, 'utf8').replaceAll(build, '0123456789ab').replace('<title>', '<title>New '));
    }
    await at.page.reload();
    await at.started();
    assert.match(await at.page.locator('link[rel=stylesheet]').getAttribute('href'), /0123456789ab/);
    // A newly launched Chromium postpones service worker updates until one of its tabs has been idle, or for three minutes.
    // On a loaded machine the lab's tab may never count as idle, but a text file does.
    const idle = await at.context.newPage();
    await idle.goto(at.url + 'NOTICES.txt');
    await at.until(async () => (await kept()).some((one) => one.endsWith('0123456789ab')), 'the new build is kept');
    await idle.close();
    await at.until(() => at.page.evaluate(async () => (await navigator.serviceWorker.getRegistration()).waiting), 'it waits');
    assert.ok((await kept()).includes(old), 'as long as a page of the old one is open');
    // With no page of the old build open the new one takes over. A navigation that meets that very moment may wait
    // for ever: it is begun anew, as a person would.
    await at.page.goto('about:blank');
    await at.page.waitForTimeout(1000);
    await at.page.goto(at.url, { timeout: 10_000 }).catch(() => at.page.goto(at.url));
    await at.started();
    await at.until(async () => (await kept()).length === 1, 'the old one is gone');
    assert.match((await kept())[0], /0123456789ab$/);
  });
}, { closed: true, offline: true });

lab.test('the page can be installed', async (at) => {
  await taken_over(at);
  const client = await at.context.newCDPSession(at.page);
  const { url, errors, data } = await client.send('Page.getAppManifest');
  assert.deepEqual(errors, []);
  assert.ok(url.startsWith(at.url));
  const manifest = JSON.parse(data);
  for (const { src } of manifest.icons) assert.equal((await fetch(new URL(src, url))).status, 200, src);
  const { installabilityErrors } = await client.send('Page.getInstallabilityErrors');
  // Playwright's contexts are windows in which nothing can be installed.
  assert.deepEqual(installabilityErrors.map((one) => one.errorId).filter((id) => id !== 'in-incognito'), []);
}, { offline: true });

const kept_text = (at) => at.page.evaluate(() => localStorage.getItem('netsplit /some/dir/'));

async function leaves_work(at) {
  await at.command('open', 'lock-fenced');
  await at.command('seek', 1_500_000);
  await at.shows((state) => state.time_us === 1_500_000, 'before the cut');
  await at.command('cut', 'bob,lock');
  await at.command('seek', 3_000_000);
  await at.shows((state) => state.time_us === 3_000_000, 'three seconds in');
  return at.until(async () => {
    const link = await at.page.evaluate(() => location.hash);
    const text = await kept_text(at);
    return link && text?.endsWith(link) && text;
  }, 'the run is kept');
}

lab.test('the last work is open again at the next visit, with theme and language', async (at) => {
  await at.command('theme', 'light');
  await at.command('language', 'de');
  await leaves_work(at);
  const next = await at.new_page();
  await next.open();
  const state = await next.shows((seen) => seen.time_us === 3_000_000, 'where one left off');
  assert.equal(state.scenario.id, 'lock-fenced');
  assert.equal((await next.link('bob', 'lock')).state, 'cut');
  assert.equal(state.theme, 'light');
  assert.equal(state.language, 'de');
  assert.equal(await next.page.getAttribute('html', 'lang'), 'de');
  assert.equal(state.toast, 'Ihre letzte Sitzung wurde wiederhergestellt.');
  await next.until(() => next.page.evaluate(() => location.hash.startsWith('#v1.')), 'and it stands in the address');
}, { colorScheme: 'dark' });

lab.test('who leaves at once finds even the last thing done', async (at) => {
  await leaves_work(at);
  await at.page.evaluate(() => {
    netsplit.command('pause_node', 'alice');
    location.href = 'about:blank';
  });
  const next = await at.new_page();
  await next.open();
  await next.until(async () => (await next.node('alice')).condition === 'paused', 'she is paused there too');
}, { alone: true });

lab.test('an address that names a run is what is opened, whatever was kept', async (at) => {
  await leaves_work(at);
  const next = await at.new_page();
  await next.open('#lock-clock-jump');
  assert.equal((await next.shows((state) => state.scenario.id === 'lock-clock-jump', 'the address counts')).toast, '');
});

lab.test('what the first release kept in a browser is open again, and so is an address that it shared', async (at) => {
  const released = (name) => readFileSync(join(source, 'tests/released', name), 'utf8');
  const next = await at.new_page();
  await next.page.addInitScript((text) => localStorage.setItem('netsplit /some/dir/', text), released('saved_own_run.txt'));
  await next.open();
  await next.shows((state) => state.scenario.id === 'night-shift' && state.time_us === 2_000_000, 'where one left off');
  const shared = released('links.txt').split('\n').find((line) => line.startsWith('shared_from_the_window ')).split(' ')[1];
  const other = await at.new_page();
  await other.open(shared);
  // The toast appears before the window has moved to the link's time.
  await other.shows((seen) => /^Reproduced/.test(seen.toast), 'the run is the same');
  await other.shows((seen) => seen.time_us === 3_250_000, 'the cursor is where the link was made');
});

const unsound = {
  damaged: (good) => good.replace(/.$/, (last) => last === 'A' ? 'B' : 'A'),
  truncated: (good) => good.slice(0, good.length / 2),
  'of a future version': (good) => good.replace(/^netsplit 2 /, 'netsplit 3 '),
  'something else': () => '{"scenario": "mine"}',
  enormous: (good) => good + 'A'.repeat(2_000_000),
};
lab.test('kept work that is not sound is left out with one sentence, and is kept anew', async (at) => {
  const good = await leaves_work(at);
  for (const [kind, make] of Object.entries(unsound)) {
    const next = await at.new_page();
    // The storage is shared, and a tab that is closing may still save over it. The new page
    // therefore reads the unsound text from a stand-in, until it has saved work of its own.
    await next.page.addInitScript((text) => {
      const { getItem, setItem } = Storage.prototype;
      const is_work = (key) => key === 'netsplit /some/dir/';
      let has_saved = false;
      Storage.prototype.getItem = function (key) { return is_work(key) && !has_saved ? text : getItem.call(this, key); };
      Storage.prototype.setItem = function (key, value) {
        has_saved ||= is_work(key);
        setItem.call(this, key, value);
      };
    }, make(good));
    await next.open();
    const state = await next.shows((seen) => seen.toast, `a sentence for what is ${kind}`);
    assert.match(state.toast, kind === 'of a future version' ? /newer version of Netsplit/ : /damaged/);
    assert.equal(state.scenario.id, 'lock-gc-pause', kind);
    await leaves_work(next);
    await next.page.close();
  }
});

lab.test('a browser that keeps nothing is no hindrance', async (at) => {
  await at.page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('no', 'SecurityError'); } });
    Object.defineProperty(Navigator.prototype, 'serviceWorker', { get() { throw new DOMException('no', 'SecurityError'); } });
  });
  await at.open();
  await at.command('cut', 'bob,lock');
  await at.until(() => at.page.evaluate(() => location.hash.startsWith('#v1.')), 'the run stands in the address');
}, { closed: true });
