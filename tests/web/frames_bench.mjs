// How soon the page answers, for `./dev bench`: the window's own work in a frame while Raft plays, and the time from a key in
// the editor to the frame that shows the changed run. What the graphics card does is left out of both. Then how
// many frames come where there is none.
//
//   node frames_bench.mjs        (environment as for the page's tests: see browser.mjs)
/* global netsplit */

import { serve } from '../../web/serve.mjs';
import { At, launch, site } from './browser.mjs';

const server = await serve(site, 0, '/bench/');
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' });
await page.addInitScript(() => {
  WebGL2RenderingContext.prototype.drawElements = () => {};
  addEventListener('DOMContentLoaded', () => document.getElementById('canvas').style.setProperty('opacity', 0));
  const memories = [];
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const instantiate = WebAssembly[name];
    WebAssembly[name] = async (...given) => {
      const made = await instantiate(...given);
      memories.push(...Object.values((made.instance ?? made).exports).filter((one) => one instanceof WebAssembly.Memory));
      return made;
    };
  }
  window.wasm_bytes = () => memories.reduce((sum, memory) => sum + memory.buffer.byteLength, 0);
  const ask = requestAnimationFrame;
  window.frames_ms = [];
  window.requestAnimationFrame = (draw) => ask((now) => {
    const [begun, before] = [performance.now(), netsplit.running && netsplit.frames()];
    draw(now);
    if (before && netsplit.frames() > before) window.frames_ms.push(performance.now() - begun);
  });
});
const at = await new At(page, server.url, []).open('#raft-election');

function tell(what, times_ms, target_ms) {
  const median = times_ms.sort((a, b) => a - b)[times_ms.length >> 1];
  console.log(`${what}: ${median.toFixed(1)} ms, the median of ${times_ms.length} (target: below ${target_ms})` +
    (median < target_ms ? '' : '  <- missed'));
}

await at.command('seed', 2);  // the lesson steps aside, and asks nothing
await at.command('play');
await page.waitForFunction(() => window.frames_ms.length > 200);
tell('a frame while Raft plays', await page.evaluate(() => window.frames_ms.slice(50)), 4);

// The same playgrounds in their first minute, and after an hour of traffic and chaos. The mean includes the frames that
// simulate a step or update the page's text.
async function mean_frame_ms() {
  await at.command('play');
  await page.evaluate(() => { window.frames_ms = []; });
  await page.waitForFunction(() => window.frames_ms.length > 240 || !netsplit.mirror().playing, null, { polling: 500 });
  return page.evaluate(() => window.frames_ms.slice(20).reduce((sum, ms, _, all) => sum + ms / all.length, 0));
}
await at.command('open', 'gossip');
await at.command('lab');
console.log(`a frame of the lab while 24 nodes gossip: ${(await mean_frame_ms()).toFixed(1)} ms`);
const metrics = await page.context().newCDPSession(page);
for (const { id } of await page.evaluate(() => JSON.parse(window.Module.ccall('page_library', 'string', [], [])))) {
  if (!id.startsWith('play-') || id === 'play-diagram') continue;  // the diagram has no traffic
  await at.command('open', id);
  const first_ms = await mean_frame_ms();
  await at.command('chaos', 'on');
  await at.command('pause');
  await at.command('seek', 3_600_000_000);
  await at.shows((state) => state.time_us >= 3_600_000_000, 'an hour has passed', 120_000);
  await at.rests();
  const later_ms = await mean_frame_ms();
  const { usedSize } = await metrics.send('Runtime.getHeapUsage');
  const memory_mb = (usedSize + await page.evaluate(() => window.wasm_bytes())) / 1e6;
  console.log(`${id}: a frame takes ${first_ms.toFixed(1)} ms at first and ${later_ms.toFixed(1)} ms after an hour (target: below 4), ` +
    `with ${memory_mb.toFixed(0)} MB of wasm and JavaScript heap (target: below 300)` + (later_ms < 4 && memory_mb < 300 ? '' : '  <- missed'));
}

await at.command('code', 'new');
await page.locator('.cm-content').click();
await page.keyboard.press('Control+a');
await page.keyboard.insertText(`export class Peer {
  heard = 0;
  start(ctx) { ctx.send(ctx.first(Peer), "Ball", { n: 1 }); }
  Ball(ctx, from, { n }) { this.heard += 1; if (n < 100) ctx.send(from, "Ball", { n: n + 1 }); }
}
export const always = { counts(world) { if (world.all(Peer).some((peer) => peer.heard < 0)) return "It does not."; } };
export const scenario = { nodes: { p: [Peer, 5] } }; // `);
await at.shows((state) => state.nodes.length === 5, 'five peers');
await at.command('end');
const { step } = await at.shows((state) => state.step >= 500, 'the end of a thousand events');
const keys_ms = [];
for (const key of 'abcdefghi') {
  await at.rests();
  await page.evaluate((step) => {
    const { drawn } = netsplit;
    const run = netsplit.mirror().code.run;
    window.answered = new Promise((answer) => addEventListener('keydown', ({ timeStamp }) => {
      netsplit.drawn = (...given) => {
        drawn(...given);
        const state = netsplit.mirror();
        if (state.code.run === run || state.step < step) return;
        netsplit.drawn = drawn;
        answer(performance.now() - timeStamp);
      };
    }, { once: true, capture: true }));
  }, step);
  await page.keyboard.press(key);
  keys_ms.push(await page.evaluate(() => window.answered));
}
tell('from a key in the editor to the new picture, 1 000 events', keys_ms, 100);
await page.close();

const painted = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' });
const playing = await new At(painted, server.url, []).open('#raft-election');
await playing.command('seek', 1_500_000);
await playing.rests();
await playing.command('play');
const rate = await painted.evaluate(async () => {
  const wait = (ms) => new Promise((done) => setTimeout(done, ms));
  await wait(1_000);
  const [begun, before] = [performance.now(), netsplit.frames()];
  await wait(3_000);
  return (netsplit.frames() - before) * 1_000 / (performance.now() - begun);
});
console.log(`Raft plays in software rendering, 1280 by 800: ${rate.toFixed(0)} frames a second`);
await browser.close();
await server.close();
