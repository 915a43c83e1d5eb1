// The page paints only what has changed, and what stands on its canvas is still the whole frame.
/* global Module, netsplit */
import assert from 'node:assert/strict';
import { laboratory } from './browser.mjs';

const lab = laboratory();

// How many pixels change when all is painted anew, as after a lost context.
async function stale_pixels(at) {
  await at.rests();
  await at.page.evaluate(() => {
    window.read_pixels = () => {
      const canvas = document.getElementById('canvas');
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
      copy.drawImage(canvas, 0, 0);
      return new Uint32Array(copy.getImageData(0, 0, canvas.width, canvas.height).data.buffer);
    };
    window.before = window.read_pixels();
    Module._page_context(1);
    Module._page_context(0);
  });
  await at.rests();
  assert.ok(await at.page.evaluate(() => new Set(window.before).size > 150), 'something is painted');
  return at.page.evaluate(() => window.read_pixels().filter((pixel, i) => pixel !== window.before[i]).length);
}

// Plays for some frames; of each, the share of the canvas that was painted.
const painted_shares = (at) => at.page.evaluate(async () => {
  const canvas = document.getElementById('canvas');
  const gl = canvas.getContext('webgl2');
  const { clear } = gl;
  const shares = [];
  gl.clear = (what) => {
    const [, , width, height] = gl.getParameter(gl.SCISSOR_BOX);
    shares[shares.length - 1] += width * height / (canvas.width * canvas.height);
    clear.call(gl, what);
  };
  netsplit.command('play');
  while (shares.push(0) < 20) await new Promise(requestAnimationFrame);
  netsplit.command('pause');
  delete gl.clear;
  return shares;
});

for (const [name, screen] of Object.entries({
  laptop: {},
  'phone of an odd density': { viewport: { width: 391, height: 843 }, deviceScaleFactor: 1.37 },
})) {
  lab.test(`on a ${name} a frame paints a part, and leaves nothing stale`, async (at) => {
    await at.command('seek', 1_550_000);
    await at.command('speed', 50_000);
    await at.rests();
    const usual = (await painted_shares(at)).sort((a, b) => a - b)[10];
    assert.ok(usual > 0 && usual < 0.5, `a frame paints ${usual} of the canvas`);
    assert.equal(await stale_pixels(at), 0, 'after playing');
    for (const [command, argument] of [['select', 's2'], ['seek', 900_000], ['legend']]) {
      await at.command(command, argument);
      assert.equal(await stale_pixels(at), 0, `after ${command}`);
    }
  }, { ...screen, fragment: '#raft-election', seen: true, alone: true });
}
