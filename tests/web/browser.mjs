// What every page test needs: the built site behind a local server, under a path nobody foresaw, and the system's
// Chromium.
//
//   import { laboratory } from './browser.mjs';
//   const lab = laboratory();
//   lab.test('a sentence', async (at) => { ... });
//
// Each test gets a page freshly loaded on which Netsplit already runs; tests that ask for the same screen get it in the
// same tab, which spares a process and its start. When a test is over, the page must not have complained: no uncaught
// error, no console error, no failed request, no request to any other place, no breach of its security policy.
//
// Environment: NETSPLIT_SITE (the folder; default build/web/site), CHROMIUM (the browser; default from PATH),
// NETSPLIT_SCREENSHOTS (where pictures go; default next to the site), NETSPLIT_REPETITIONS (1 also runs the repetitions).

import assert from 'node:assert/strict';
import { existsSync, mkdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { serve } from '../../web/serve.mjs';

export const site = process.env.NETSPLIT_SITE ?? fileURLToPath(new URL('../../build/web/site', import.meta.url));
export const source = fileURLToPath(new URL('../..', import.meta.url));
const prefix = '/some/dir/';
const patience_ms = 120_000;  // only a guard against hangs

export function picture_path(name) {
  const folder = process.env.NETSPLIT_SCREENSHOTS ?? join(site, '../screenshots');
  mkdirSync(folder, { recursive: true });
  return join(folder, `${name}.png`);
}

export function browser_path() {
  if (process.env.CHROMIUM) return process.env.CHROMIUM;
  const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
  const folders = process.env.PATH.split(delimiter);
  for (const name of names) {
    const found = folders.map((folder) => join(folder, name)).find(existsSync);
    if (found) return found;
  }
  const on_macos = '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome';
  if (existsSync(on_macos)) return on_macos;
  throw new Error('No Chromium was found: install it (Debian: chromium) or name it in CHROMIUM.');
}

export const offline_arguments = ['--no-sandbox', '--use-angle=swiftshader', '--enable-unsafe-swiftshader', '--disable-quic',
  '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'];

// The system's Chromium, without a window and without a graphics card.
export const launch = (more_arguments = []) => chromium.launch({ executablePath: browser_path(), args: [...offline_arguments, ...more_arguments] });

// These arguments halve the processor time of opening a page. Without them, Chromium composites on an emulated graphics
// card, and loads two hidden pages for each window's address bar. The list of features replaces Playwright's own list,
// so its last two lines repeat the entries that keep the browser off the network and its tabs predictable.
export const test_arguments = ['--disable-gpu-compositing', `--disable-features=${[
  'WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess',
  'DialMediaRouteProvider', 'MediaRouter', 'GlobalMediaControls', 'OptimizationHints', 'Translate', 'LensOverlay', 'HttpsUpgrades',
  'PaintHolding', 'RenderDocument', 'DestroyProfileOnBrowserClose', 'AvoidUnnecessaryBeforeUnloadCheckSync',
]}`];

// Warnings about the blocked service worker, and about the compositor, which reads the canvas back.
const caused_by_the_tests = /registration blocked by Playwright|GPU stall due to ReadPixels/;

// One page under test. Places are CSS pixels from its top left.
export class At {
  constructor(page, url, problems, context) {
    Object.assign(this, { page, url, problems, context });
  }

  async open(fragment = '') {
    await this.page.goto(this.url + fragment);
    return this.started();
  }

  // Tests know where they are: the first screen is in their way.
  async started({ first_screen = false } = {}) {
    await this.until(() => this.page.evaluate(() => window.netsplit?.running), 'Netsplit runs');
    if (!first_screen) await this.command('pause');  // whatever is done closes it
    return this;
  }

  // What the window shows after the browser's next frame. Between a change and that frame, the mirror has the new run
  // but not yet its nodes and controls. A ResizeObserver first reports after all the animation callbacks of a frame,
  // with no event in between, whereas an animation callback of the test could run before that of the page.
  mirror() {
    return this.page.evaluate(() => new Promise((resolve, reject) => {
      new ResizeObserver((_, observer) => {
        observer.disconnect();
        try {
          resolve(netsplit.mirror());
        } catch (error) {
          reject(error);
        }
      }).observe(document.documentElement);
    }));
  }

  start_command(name, argument = '') {
    return this.page.evaluate(([name, argument]) => netsplit.command(name, argument), [name, String(argument)]);
  }

  // On a busy machine even a short seek takes several frames, so this waits for its end.
  async command(name, argument) {
    await this.start_command(name, argument);
    if (name === 'seek' || name === 'end') await this.shows(({ heading }) => !heading, `${name} arrives`);
  }

  async replace_code(source) {
    await this.page.locator('.cm-content').focus();
    await this.page.keyboard.press('Control+a');
    await this.page.keyboard.insertText(source);
  }

  // Asks `question` again after every frame until the answer is yes; answers it.
  until(question, sentence) {
    return this.#poll(async () => await question() || this.page.evaluate(async () => {
      await new Promise(requestAnimationFrame);
    }), sentence);
  }

  // Requires: `question` waits for a frame.
  async #poll(question, sentence) {
    const deadline = Date.now() + patience_ms;
    for (;;) {
      const answer = await question();
      if (answer) return answer;
      if (Date.now() > deadline) {
        const seen = await this.page.evaluate(() => window.netsplit?.running && JSON.stringify({ ...netsplit.mirror(), controls: 0 }));
        assert.fail(`not within ${patience_ms / 1000} s: ${sentence}. Problems: ${this.problems.join('; ') || 'none'}. ` +
          `The window: ${String(seen).slice(0, 3000)}`);
      }
    }
  }

  async shows(condition, sentence) {
    let state;
    await this.#poll(async () => condition(state = await this.mirror()), sentence);
    return state;
  }

  // No frame is drawn any more.
  async rests() {
    await this.until(() => this.page.evaluate(async () => {
      const before = netsplit.frames();
      for (let i = 0; i < 12; ++i) await new Promise(requestAnimationFrame);
      return netsplit.frames() === before;
    }), 'the page comes to rest');
  }

  // What `find` picks from the mirror, once it is there and stands where it stood a frame before.
  async still(find, sentence) {
    let before = null;
    return this.#poll(async () => {
      const found = find(await this.mirror());
      const stands = found && before && found.x === before.x && found.y === before.y;
      before = found;
      return stands && found;
    }, sentence);
  }

  node(name) {
    return this.still(({ nodes }) => nodes.find((node) => node.name === name), `there is a node ${name}`);
  }

  link(from, to) {
    const ends = [from, to].sort().join();
    return this.still(({ links }) => links.find((link) => [link.from, link.to].sort().join() === ends),
      `there is a link ${from}–${to}`);
  }

  // A control of the canvas that can be pressed: its rectangle.
  area(name) {
    return this.still(({ controls }) => controls.find((control) => control.name === name && control.enabled),
      `there is a control ${name}`);
  }

  // Its middle.
  async control(name) {
    const { x, y, w, h } = await this.area(name);
    return { x: x + w / 2, y: y + h / 2 };
  }

  async click({ x, y }, options) { await this.page.mouse.click(x, y, options); }
  async press(name) { await this.click(await this.control(name)); }
  // Gives the keyboard to what is hidden until it can take it.
  async focus(selector) {
    await this.until(() => this.page.locator(selector).evaluate((element) => {
      element.focus();
      return document.activeElement === element;
    }), `${selector} takes the keyboard`);
  }

  // Types into the field that takes text, once there is one. A field that Enter has just closed still counts for a frame.
  async type(text) {
    await this.until(() => this.page.evaluate(async () => {
      for (let frame = 0; frame < 3; ++frame) {
        if (!Module._page_wants_text()) return false;
        await new Promise(requestAnimationFrame);
      }
      return true;
    }), 'a field takes text');
    await this.page.keyboard.type(text);
  }

  colours() { return colour_count(this.page); }
}

// How many different colours a picture of the page has: a blank page has one.
export async function colour_count(page) {
  const { data } = await pixels(page.context(), await page.screenshot());
  const colours = new Set();
  for (let i = 0; i < data.length; i += 4) colours.add((data[i] << 16) | (data[i + 1] << 8) | data[i + 2]);
  return colours.size;
}

// A PNG's pixels (RGBA), decoded by the browser; scaled to `width` by `height` cells when those are given, so that
// each is the mean of what it covers.
export async function pixels(context, png, width = 0, height = 0) {
  const blank = await context.newPage();
  try {
    const { size, text } = await blank.evaluate(async ([source, width, height]) => {
      const image = new Image();
      image.src = `data:image/png;base64,${source}`;
      await image.decode();
      // Halved step by step: one large step would skip pixels.
      let canvas = image, w = image.width, h = image.height;
      const draw = (next_w, next_h) => {
        const next = new OffscreenCanvas(next_w, next_h);
        const to = next.getContext('2d');
        to.imageSmoothingQuality = 'high';
        to.drawImage(canvas, 0, 0, next_w, next_h);
        [canvas, w, h] = [next, next_w, next_h];
        return to;
      };
      while (width && w / 2 >= width && h / 2 >= height) draw(Math.round(w / 2), Math.round(h / 2));
      const { data } = draw(width || w, height || h).getImageData(0, 0, width || w, height || h);
      let text = '';
      for (let i = 0; i < data.length; i += 32768) text += String.fromCharCode(...data.subarray(i, i + 32768));
      return { size: [w, h], text: btoa(text) };
    }, [png.toString('base64'), width, height]);
    return { width: size[0], height: size[1], data: Buffer.from(text, 'base64') };
  } finally {
    await blank.close();
  }
}

// A context of the browser's, what its pages complained of and asked for, and its first page.
class Tab {
  // `screen` goes to the browser's context. A page that is not `seen` does everything up to its last call: only the
  // triangles are not painted and the canvas is not shown, which without a graphics card is nine tenths of a frame.
  static async open(browser, url, { offline = false, seen = false, ...screen }) {
    const context = await browser.newContext({
      viewport: { width: 1280, height: 800 }, serviceWorkers: offline ? 'allow' : 'block', ...screen,
    });
    context.setDefaultTimeout(patience_ms);
    const tab = Object.assign(new Tab(), { context, url, problems: [], requests: [] });
    await context.addInitScript(() => addEventListener('securitypolicyviolation', (event) =>
      console.error(`policy broken: ${event.violatedDirective} by ${event.blockedURI}`)));
    if (!seen) {
      await context.addInitScript(() => {
        WebGL2RenderingContext.prototype.drawElements = () => {};
        addEventListener('DOMContentLoaded', () => document.getElementById('canvas')?.style.setProperty('opacity', 0));
      });
    }
    context.on('request', (request) => tab.requests.push(request.url()));
    tab.at = await tab.new_page();
    return tab;
  }

  async new_page() {
    const page = await this.context.newPage();
    const say = (problem) => this.problems.push(problem);
    page.on('pageerror', (error) => say(`uncaught: ${error.message}`));
    page.on('console', (message) => ['error', 'warning'].includes(message.type()) &&
      !caused_by_the_tests.test(message.text()) && say(`console: ${message.text()}`));
    // Chromium calls a request aborted when its last byte was read before it noticed its own end.
    page.on('requestfailed', (request) => request.failure()?.errorText !== 'net::ERR_ABORTED' &&
      say(`failed: ${request.url()} (${request.failure()?.errorText})`));
    page.on('response', (response) => response.status() >= 400 && say(`${response.status()}: ${response.url()}`));
    return Object.assign(new At(page, this.url, this.problems, this.context),
      { requests: this.requests, new_page: () => this.new_page() });
  }

  // The page as at a first visit, at another address. Requires: the test before ended well.
  async renew(fragment) {
    const { page } = this.at;
    for (const other of this.context.pages()) if (other !== page) await other.close();
    await page.mouse.move(0, 0);
    await page.evaluate((address) => {
      Object.assign(netsplit, { keep() {}, link_changed() {} });
      localStorage.clear();
      history.replaceState(null, '', address);
    }, this.url + fragment);
    this.problems.length = this.requests.length = 0;
    await page.reload();
    await this.at.started();
  }
}

// A browser and a server for the tests of one file.
export function laboratory() {
  let browser, server, left_out = 0;
  const tabs = new Map();  // by what they were asked for
  before(async () => {
    server = await serve(site, 0, prefix);
    browser = await launch(test_arguments);
  });
  after(async () => {
    await browser?.close();
    await server?.close();
    if (left_out > 0) console.log(`MATRIX: repetitions (${left_out}), which ./dev test --matrix screens runs`);
  });

  // `options` go to the browser's context (viewport, deviceScaleFactor, colorScheme, …), and besides:
  //   fragment  what the page's address ends in;
  //   seen      true: the test looks at the picture (colours, screenshots);
  //   alone     true: the test changes what outlasts a page (the size of the tab, its media), and has a tab of its own;
  //   closed    true: the test opens the page itself (at.page.goto(at.url)), in a tab of its own;
  //   offline   true: the page may keep itself for use without a network, and the test may stop the server;
  //   expected  problems that belong to the test, as a pattern;
  //   limit_ms  for a test that does much;
  //   repeats   true: the test repeats another test on a different screen, or repeats a native test of the window.
  //             Only ./dev test --matrix runs it.
  function run(sentence, story, options = {}) {
    const { fragment = '', alone = false, closed = false, expected = /^$/, limit_ms = 300_000, repeats = false, ...rest } = options;
    if (repeats && !process.env.NETSPLIT_REPETITIONS) {
      ++left_out;
      return;
    }
    const own = alone || closed || rest.offline;
    const asked = JSON.stringify(rest);
    test(sentence, { timeout: limit_ms }, async () => {
      const used = own ? undefined : tabs.get(asked);
      const tab = used ?? await Tab.open(browser, server.url, rest);
      tabs.delete(asked);
      let well = false;
      try {
        if (used) await tab.renew(fragment);
        else if (!closed) await tab.at.open(fragment);
        await story(tab.at);
        assert.deepEqual(tab.problems.filter((problem) => !expected.test(problem)), []);
        const strayed = tab.requests.filter((url) => !url.startsWith(tab.at.url) && !/^(data|blob|about):/.test(url));
        assert.deepEqual(strayed, [], 'no request leaves the page’s own folder');
        well = true;
      } finally {
        if (well && !own) tabs.set(asked, tab);
        else await tab.context.close();
      }
    });
  }
  return { test: run };
}
