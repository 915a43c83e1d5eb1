// A lesson of one's own, written in the page and opened by somebody else.
import assert from 'node:assert/strict';
import { laboratory } from './browser.mjs';

const lab = laboratory();

async function write_step(at, at_us, title, text) {
  await at.command('seek', at_us);
  await at.shows((state) => state.time_us === at_us, 'the moment');
  await at.page.keyboard.press('t');
  await at.shows((state) => state.editing === 'lesson', 'the editor');
  await at.type(title);
  await at.page.keyboard.press('Enter');
  await at.shows((state) => state.lesson?.title === title, title);
  await at.type(text);
  await at.page.keyboard.press('Enter');
  await at.shows((state) => state.lesson?.text === text, text);
}

lab.test('a lesson is written by keyboard and travels in the address', async (at) => {
  await at.command('free_play', 'raft');
  await at.shows((state) => state.playing, 'free play');
  await at.command('pause');
  await write_step(at, 1_000_000, 'All agree.', 'One of them leads.');
  await write_step(at, 2_000_000, 'Nothing happens.', 'The leader says that it is there.');
  const told = await at.until(() => at.page.evaluate(() => location.hash.length > 200 && location.hash), 'its address');
  await at.open(told);
  const state = await at.shows((seen) => seen.lesson?.title === 'Nothing happens.', 'the same for others');
  assert.equal(state.lesson.note, '');
  assert.equal(state.lesson.steps, 2);
});

lab.test('a changed run says so to who opens its address, and leads back', async (at) => {
  await at.open('#lock-gc-pause');
  await at.command('seek', 3_000_000);
  await at.shows((state) => state.time_us === 3_000_000, 'before the cut');
  await at.command('cut', 'bob,storage');
  await at.shows((state) => state.lesson.note !== '', 'the lesson steps aside');
  const changed = await at.until(() => at.page.evaluate(() => location.hash.startsWith('#v1.') && location.hash), 'its address');
  await at.open(changed);
  await at.shows((state) => state.lesson.note !== '', 'the same for others');
  await at.press('lesson.back');
  await at.shows((state) => state.lesson.note === '' && state.lesson.title === 'Alice freezes before she writes', 'the original');
});
