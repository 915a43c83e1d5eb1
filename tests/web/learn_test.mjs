// The static pages under learn/, read without JavaScript. No test here depends on a lesson's wording.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { axe_findings } from './axe.mjs';
import { laboratory, site } from './browser.mjs';

const lab = laboratory();
const without_scripts = { closed: true, javaScriptEnabled: false };
const style_of = (locator, name) => locator.evaluate((element, name) => getComputedStyle(element)[name], name);

const learn = join(site, 'learn');
const folders = readdirSync(learn).map((name) => join(learn, name));
const pages = new Map([learn, ...folders].map((folder) => join(folder, 'index.html')).filter(existsSync)
  .map((file) => [file, readFileSync(file, 'utf8')]));

test('every link between the pages has a target, and ids are unique', () => {
  assert.ok(pages.size > 160);
  for (const [file, text] of pages) {
    const ids = text.match(/ id="[^"]*"/g) ?? [];
    assert.equal(new Set(ids).size, ids.length, file);
    for (const [, path, anchor] of text.matchAll(/<a [^>]*href="(?!https:)([^"#]*)#?([^"]*)"/g)) {
      const target = join(file, '..', path, 'index.html');
      if (!target.startsWith(learn) && existsSync(target)) continue;  // the app or the manual
      assert.ok(pages.get(target)?.includes(anchor && ` id="${anchor}"`), `${file} links to ${path}#${anchor}`);
    }
  }
});

lab.test('a reader finds the first lesson, and sees an outcome only after answering or scrolling on', async ({ page, url }) => {
  await page.goto(url);
  await page.locator('noscript a').click();
  await page.locator('.course a').first().click();
  await page.waitForURL(`${url}learn/lost-response/`);
  assert.equal(await page.locator('.live').first().getAttribute('href'), '../../#lost-response');
  const explanation = page.locator('.right p').first();
  const outcome = page.locator('section:has(.question) + section').first();
  assert.equal(await explanation.isVisible(), false);
  // Scrolls until the top of the outcome is at this fraction of the screen's height, and returns the outcome's filter.
  const filter_at = async (fraction) => {
    await outcome.evaluate((section, fraction) => scrollBy(0, section.getBoundingClientRect().top - fraction * innerHeight), fraction);
    await page.screenshot();  // draws a frame; without scripts, requestAnimationFrame never calls back
    return style_of(outcome, 'filter');
  };
  assert.equal(await filter_at(0.4), 'none');
  assert.equal(await filter_at(0.8), 'blur(10px)');
  assert.equal(await style_of(page.locator('section:has(.question) + section + section').first(), 'filter'), 'blur(10px)');
  await page.locator('.right summary').first().click();
  assert.equal(await explanation.isVisible(), true);
  assert.equal(await filter_at(0.8), 'none');
}, without_scripts);

lab.test('the index is short, and a link to a chapter unfolds it', async ({ page, url }) => {
  await page.goto(`${url}learn/`);
  assert.equal(await page.locator('.unit svg').count(), await page.locator('.unit').count());
  assert.ok(await page.evaluate(() => document.documentElement.scrollHeight) < 5000);
  assert.equal(await page.locator('#search').isVisible(), false);
  const link = page.locator('.chapter a[href="raft-add-server/"]');
  assert.equal(await link.isVisible(), false);
  await page.goto(`${url}learn/raft-add-server/`);
  await page.locator('.place a').click();
  await link.waitFor();
}, without_scripts);

lab.test('the search field finds lessons by title, term and product, with titles first', async ({ page, url }) => {
  await page.goto(`${url}learn/`);
  const find = async (query) => {
    await page.getByRole('searchbox').fill(query);
    return page.locator('#search a').evaluateAll((links) => links.map((link) => link.getAttribute('href')));
  };
  assert.equal((await find('Fencing tok'))[0], 'lock-fenced/');
  assert.ok((await find('race condition')).includes('idem-check-then-act/'));
  assert.ok((await find('kafka')).includes('log-partition-order/'));
  assert.deepEqual(await axe_findings(page), []);
  assert.deepEqual(await find('afka ('), []);
  assert.equal(await page.getByRole('status').textContent(), 'Lessons found: 0');
  assert.deepEqual(await find(''), []);
}, { closed: true });

for (const colorScheme of ['light', 'dark']) {
  lab.test(`axe finds nothing in the index, the glossary and the articles, in the ${colorScheme} theme`, async ({ page, url }) => {
    for (const path of ['', 'glossary/', 'lock-fenced/', 'fallacy-bandwidth/', 'raft-add-server/']) {
      await page.goto(`${url}learn/${path}`);
      await page.evaluate(() => { for (const details of document.querySelectorAll('details')) details.open = true; });
      assert.deepEqual(await axe_findings(page), [], `learn/${path}`);
    }
  }, { closed: true, colorScheme });
}

lab.test('on a phone the pictures keep their size and follow the theme', async ({ page, url }) => {
  await page.goto(`${url}learn/lock-fenced`);
  assert.equal(page.url(), `${url}learn/lock-fenced/`);
  const picture = page.locator('.network svg').first();
  assert.equal((await picture.boundingBox()).width, 390);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  const light = await style_of(picture.locator('text').first(), 'fill');
  await page.emulateMedia({ colorScheme: 'dark' });
  assert.notEqual(await style_of(picture.locator('text').first(), 'fill'), light);
}, { ...without_scripts, viewport: { width: 390, height: 844 }, colorScheme: 'light' });

lab.test('the service worker leaves the articles alone', async (at) => {
  await at.until(() => at.page.evaluate(async () => (await navigator.serviceWorker.ready).active.state === 'activated'),
    'the service worker is active');
  const response = await at.page.goto(`${at.url}learn/lock-fenced/index.html`);
  assert.equal(response.fromServiceWorker(), false);
  assert.equal(await at.page.locator('article').count(), 1);
}, { offline: true });
