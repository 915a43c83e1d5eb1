// The page in Firefox and WebKit: a lesson, share links from the command line, a check in a Worker, an interview problem, figures,
// the essay and the manual.
// Requires: a display, geckodriver and WebKitWebDriver on PATH, build/web/site and build/dev/netsplit.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { Builder, By, until } from 'selenium-webdriver';
import { findFreePort } from 'selenium-webdriver/net/portprober.js';
import { DriverService } from 'selenium-webdriver/remote/index.js';
import { serve } from '../../web/serve.mjs';
import { serve_post } from '../web/post.mjs';

const screenshots = 'build/web/screenshots';
const browsers = [
  { name: 'firefox', program: 'geckodriver', capabilities: { browserName: 'firefox' } },
  { name: 'webkit', program: 'WebKitWebDriver', capabilities: { browserName: 'MiniBrowser' } },
];

const link_to = (scenario) => execFileSync('build/dev/netsplit', ['link', scenario], { encoding: 'utf8' }).match(/#v1\.\S+/)[0];

// Runs in the page.
function count_colours() {
  const canvas = document.getElementById('canvas');
  const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
  copy.drawImage(canvas, 0, 0);
  return new Set(new Uint32Array(copy.getImageData(0, 0, canvas.width, canvas.height).data.buffer)).size;
}

for (const { name, program, capabilities } of browsers) {
  describe(name, { timeout: 300_000 }, () => {
    let server, service, driver;
    before(async () => {
      server = await serve('build/web/site', 0);
      const port = await findFreePort('127.0.0.1');
      service = new DriverService(program, { hostname: '127.0.0.1', port, args: [`--port=${port}`] });
      driver = await new Builder().disableEnvironmentOverrides().usingServer(await service.start())
        .withCapabilities(capabilities).build();
      await driver.manage().window().setRect({ width: 1366, height: 768 });
      console.log(`${name} ${(await driver.getCapabilities()).getBrowserVersion()}`);
    });
    after(async () => {
      await driver?.quit().catch(console.error);
      await service?.kill();
      await server?.close();
    });

    // Waits until `select` finds something in the window's state, and returns it.
    const shown = (select, description) => driver.wait(async () => {
      const state = await driver.executeScript('return window.netsplit?.running && JSON.stringify(netsplit.mirror())');
      return state && select(JSON.parse(state));
    }, 40_000, `expected ${description}`);

    const located = (locator) => driver.wait(until.elementLocated(locator), 40_000);

    async function open(fragment) {
      await driver.get('about:blank');
      await driver.get(server.url + fragment);
    }

    async function press(control) {
      const { x, y, w, h } = await shown(({ controls }) => controls.find((one) => one.name === control && one.enabled), control);
      // WebKit measures from the top window even inside a frame, unless the origin is an element.
      const origin = await located(By.id('canvas'));
      const { width, height } = await origin.getRect();
      await driver.actions().move({ origin, x: Math.round(x + w / 2 - width / 2), y: Math.round(y + h / 2 - height / 2) }).click().perform();
    }

    async function expect_picture(subject) {
      assert.ok(await driver.executeScript(count_colours) > 100, 'the canvas is painted');
      await driver.switchTo().defaultContent();
      mkdirSync(screenshots, { recursive: true });
      writeFileSync(`${screenshots}/${name}-${subject}.png`, await driver.takeScreenshot(), 'base64');
    }

    test('a lesson opens, and a click advances it', async () => {
      await open('#lock-gc-pause');
      await shown((state) => state.view === 'lesson' && state.page === 0, 'the lesson');
      await press('guide.next');
      await shown((state) => state.page === 1 && !state.moving, 'the first step');
      await expect_picture('lesson');
    });

    for (const [subject, scenario] of [['built-in', 'raft-election'], ['JavaScript', 'core/script/starter.js']]) {
      test(`a share link to a ${subject} protocol reproduces the native trace hash`, async () => {
        await open(link_to(scenario));
        await shown((state) => /^Reproduced/.test(state.toast), 'the run to be reproduced');
        await expect_picture(subject);
      });
    }

    test('a Worker finds the counterexample of a challenge', async () => {
      await open('#fix-double-charge');
      await shown((state) => state.code.shown, 'the editor');  // the editor moves the buttons
      await driver.executeAsyncScript('requestAnimationFrame(() => requestAnimationFrame(arguments[0]))');
      await press('challenge.test');
      await shown((state) => state.challenge.shown === 'counterexample', 'the counterexample');
    });

    test('a tempting interview answer breaks, and the corrected answer is proved', async () => {
      const edit = (change) => driver.executeScript('netsplit.command("challenge", arguments[0])', change);
      const reaches = (phase) => shown((state) => state.challenge?.phase === phase, `the answer to be ${phase}`);
      await open('#ride-dispatch');
      await reaches('untested');
      for (const step of ['lock', 'read', 'assign', 'release']) await edit(`add=request.${step}`);
      await shown((state) => state.challenge.steps.length === 4, 'four steps');
      await press('challenge.test');
      await reaches('broken');
      await edit('choose=3.free');
      await reaches('survives');
      await press('challenge.test');
      await reaches('passed');
      await expect_picture('interview');
    });

    test('a reader of the essay chooses a fallacy and causes it', async () => {
      await driver.get(`${server.url}essay/`);
      await driver.executeScript('document.querySelector(".choices").scrollIntoView()');
      await driver.findElement(By.xpath('//label[contains(., "Latency")]')).click();
      try {
        await driver.switchTo().frame(await driver.findElement(By.css('iframe[src$="#fig-latency"]')));
        await driver.wait(() => driver.executeScript('return Boolean(window.netsplit?.running)').catch(() => false), 40_000);
        await press('status.next_moment');
        // Play at 1× (the unit is ppm). At the figure's own 0.18×, a busy machine exceeds the timeout.
        await driver.executeScript('netsplit.command("speed", 1_000_000)');
        await shown((state) => state.storyline.sentence.includes('misses its target'), 'the slow page');
      } finally {
        await driver.switchTo().defaultContent();
      }
      writeFileSync(`${screenshots}/${name}-essay.png`, await driver.takeScreenshot(), 'base64');
    });

    test('figures on another origin rest while they are out of view, and then continue', async () => {
      const post = await serve_post(['#play-fencing', '#lock-fenced/2'].map((address) => `${server.url}?figure${address}`));
      const holds = (condition) => driver.wait(() => driver.executeScript(`return Boolean(${condition})`).catch(() => false), 40_000, condition);
      async function enter(index, scrolls) {
        await driver.switchTo().defaultContent();
        if (scrolls) await driver.executeScript(`document.querySelectorAll('iframe')[${index}].scrollIntoView()`);
        await driver.switchTo().frame(index);
      }
      try {
        await driver.get(post.url);
        await enter(0, true);
        await holds('window.netsplit?.running');
        await press('suggestion.0');
        const { time_us } = await shown((state) => state.playground.status === 'violated' && !state.playing && state, 'the violation');
        await enter(1, true);
        await holds('window.netsplit?.running');
        await driver.switchTo().defaultContent();
        await driver.executeScript('scrollTo(0, 1e6)');
        await enter(0, false);
        await holds('netsplit.lacks_context && document.querySelector("#still svg")');
        // A driver cannot stay in a frame while that frame reloads itself.
        await driver.wait(() => enter(1, false).then(() => driver.executeScript('return Boolean(window.netsplit?.resumed)')).catch(() => false), 40_000);
        await enter(1, true);
        await holds('window.netsplit?.resumed && netsplit.running && netsplit.mirror().page === 2');
        await enter(0, true);
        await holds(`!netsplit.lacks_context && netsplit.mirror().time_us === ${time_us}`);
        await expect_picture('figure');
      } finally {
        await driver.switchTo().defaultContent();
        await post.close();
      }
    });

    test('the search of the manual finds a section', async () => {
      await open('docs/');
      await located(By.css('#manual-search input')).sendKeys('poller');
      const result = await located(By.linkText('How to model a poller'));
      assert.match(await result.getAttribute('href'), /stuck\.html#how-to-model-a-poller$/);
    });
  });
}
