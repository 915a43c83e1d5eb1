// The mouse and dropped files reach the window. tests/ui checks what each tool and gesture then does.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { laboratory, source } from './browser.mjs';

const lab = laboratory();

lab.test('play advances the time, and pressing again stops it', async (at) => {
  await at.command('speed', 200_000);  // the lesson must not stop the run before the second press
  await at.press('play');
  await at.shows((state) => state.playing && state.time_us > 100_000, 'the time runs');
  await at.press('play');
  const { time_us } = await at.shows((state) => !state.playing, 'it stops');
  await at.rests();
  assert.equal((await at.mirror()).time_us, time_us);
});

lab.test('the cut tool cuts a link by a click, heals it by another, and the address follows', async (at) => {
  await at.command('select_tool', 'cut');
  await at.shows((state) => state.tool === 'cut', 'the tool is chosen');
  await at.click(await at.link('alice', 'lock'));
  await at.until(async () => (await at.link('alice', 'lock')).state === 'cut', 'the link is cut');
  assert.equal((await at.link('bob', 'lock')).state, 'open');
  const cut = await at.until(() => at.page.evaluate(() => location.hash.startsWith('#v1.') && location.hash), 'the address has the run');
  await at.click(await at.link('alice', 'lock'));
  await at.until(async () => (await at.link('alice', 'lock')).state === 'open', 'the link is healed');
  await at.until(() => at.page.evaluate((before) => location.hash !== before, cut), 'the address changes again');
});

lab.test('one step on, and one step back', async (at) => {
  const first = await at.mirror();
  await at.press('step');
  await at.press('step');
  const second = await at.shows((state) => state.step === first.step + 2, 'two steps on');
  assert.ok(second.time_us > first.time_us);
  await at.press('step_back');
  await at.shows((state) => state.step === first.step + 1, 'one step back');
});

lab.test('a press that leaves the canvas is not lost: the time line follows the mouse outside', async (at) => {
  await at.command('seek', 5_000_000);
  await at.shows((state) => state.time_us === 5_000_000, 'five seconds in');
  const line = await at.area('scrubber');
  const y = line.y + line.h / 2;
  await at.page.mouse.move(line.x + line.w * 0.5, y);
  await at.page.mouse.down();
  await at.page.mouse.move(line.x + line.w * 0.4, y, { steps: 4 });
  await at.page.mouse.move(line.x + line.w * 0.3, 900, { steps: 4 });  // below the window
  await at.page.mouse.up();
  await at.shows((state) => Math.abs(state.time_us - 3_000_000) < 50_000, 'three seconds in');
  await at.page.mouse.move(line.x + line.w * 0.8, y, { steps: 4 });
  await at.rests();
  assert.ok(Math.abs((await at.mirror()).time_us - 3_000_000) < 50_000, 'the button was let go');
});

lab.test('the wheel zooms the network instead of scrolling the page', async (at) => {
  const before = await at.node('alice');
  const middle = await at.node('lock');
  await at.page.mouse.move(middle.x, middle.y + 120);
  await at.page.mouse.wheel(0, -300);
  await at.until(async () => Math.abs((await at.node('alice')).x - before.x) > 20, 'the nodes move apart');
  assert.deepEqual(await at.page.evaluate(() => [scrollX, scrollY, visualViewport.scale]), [0, 0, 1]);
});

lab.test('a right click opens no menu of the browser', async (at) => {
  const kept = await at.page.evaluate(() => new Promise((told) => {
    document.addEventListener('contextmenu', (event) => told(event.defaultPrevented), { once: true });
    document.getElementById('canvas').dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true }));
  }));
  assert.equal(kept, true);
});

const drop = (at, name, text) => at.page.evaluate(([name, text]) => {
  const data = new DataTransfer();
  data.items.add(new File([text], name, { type: 'application/json' }));
  const canvas = document.getElementById('canvas');
  for (const kind of ['dragover', 'drop']) {
    canvas.dispatchEvent(new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true }));
  }
}, [name, text]);

lab.test('a scenario file dropped on the page is opened', async (at) => {
  const file = readFileSync(join(source, 'scenarios/5-fencing/lock-gc-pause.json'), 'utf8');
  await drop(at, 'mine.json', file.replace('A paused client breaks a lease-based lock', 'A lock of my own'));
  const state = await at.shows((seen) => seen.scenario.title === 'A lock of my own', 'the file is open');
  assert.equal(state.nodes.length, 4);
});

lab.test('a file that is no scenario earns a sentence and changes nothing', async (at) => {
  await at.command('seek', 2_000_000);
  await drop(at, 'broken.json', '{"protocol": "lease_lock", "colour": "blue"');
  const state = await at.shows((seen) => seen.toast_tone === 'bad' && seen.toast.length > 10, 'a sentence says why');
  assert.equal(state.time_us, 2_000_000);
  assert.equal(state.scenario.id, 'lock-gc-pause');
  await at.page.evaluate(() => netsplit.open_file(new File([new Uint8Array(65 << 20)], 'huge.json')));
  await at.page.getByText(/“huge.json” is too large for the browser/).waitFor();
});
