// Takes the screenshots in docs/images from the built web app: node manual_pictures.mjs [NAME…]
// ./dev pictures runs it. ImageMagick reduces the colours and joins the animation's frames.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { laboratory, picture_path, source } from './browser.mjs';

const lab = laboratory();
const wanted = process.argv.slice(2);
const screen = { viewport: { width: 1200, height: 720 }, colorScheme: 'light', seen: true, alone: true, limit_ms: 600_000 };

// `story` gets the page, and a function that adds a frame which lasts for some hundredths of a second.
function picture(file, story, options = {}) {
  if (wanted.length > 0 && !wanted.includes(file)) return;
  lab.test(file, async (at) => {
    const frames = [];
    const frame = async (duration, { is_playing = false } = {}) => {
      const path = picture_path(`${file}-${frames.length}`);
      await at.page.mouse.move(0, 0);
      if (!is_playing) await at.rests();
      await at.page.screenshot({ path });
      frames.push(['-delay', String(duration), path]);
    };
    await story(at, frame);
    await frame(500);
    // With one palette for all frames, an animation stores only the pixels that change.
    const colours = frames.length > 1 ? ['+remap', '-layers', 'Optimize'] : ['-colors', '255'];
    execFileSync('convert', [...frames.flat(), '-strip', '+dither', ...colours, join(source, 'docs/images', file)]);
  }, { ...screen, ...options });
}

// The pictures show the code that the manual prints.
const first_script = (page) => readFileSync(join(source, 'docs', page), 'utf8').match(/```js\n([^]*?)```/)[1];

async function open_script(at, code) {
  await at.command('code', 'checkout');
  await at.page.locator('.cm-content').waitFor();
  await at.replace_code(code);
  await at.page.keyboard.press('Control+Home');
  await at.shows(({ scenario }) => code.includes(`title = "${scenario.title}"`), 'the script runs');
}

async function find_bug(at, code) {
  await open_script(at, code);
  await at.press('check');
  await at.shows(({ sequence, checker }) => sequence && !checker.tasks.some((task) => task.running), 'the finding opens');
}

// Presses a figure's main button until its story ends. The run plays slowly, because a screenshot takes time.
async function play_storyline(at, frame) {
  const { moments } = JSON.parse(readFileSync(join(source, 'scenarios/figures/fig-fencing.json'), 'utf8')).playground.storyline;
  await at.page.goto(`${at.url}?figure&language=en#fig-fencing`);
  await at.started({ first_screen: true });
  for (let moment = 1; moment < moments.length; ++moment) {
    await frame(300);
    await at.command('next_move');
    await at.command('speed', 200_000);
    let shown_us = -Infinity;
    for (let state; !(state = await at.mirror()).storyline.has_arrived;) {
      if (state.time_us < shown_us + 150_000) continue;
      shown_us = state.time_us;
      await frame(10, { is_playing: true });
    }
  }
}

picture('fencing.gif', play_storyline, { viewport: { width: 860, height: 540 }, closed: true });

picture('playground.png', async (at) => {
  await at.command('open', 'play-fencing');
  for (const [goal, move] of ['suggestion:0', 'replay'].entries()) {
    await at.command(move);
    await at.shows(({ playground, playing }) => playground.goals[goal].met && !playing, 'the run stops at the goal');
  }
});
picture('design-finding.png', (at) => find_bug(at, first_script('designs.md')));

picture('design-verdict.png', async (at) => {
  const code = first_script('designs.md');
  await find_bug(at, code);
  await at.replace_code(code.replace('charge(order, 50);', 'charge(order, 50, { idempotencyKey: order });'));
  await at.page.keyboard.press('Control+Home');
  await at.shows(({ design }) => design.replay === 'now_passes', 'the fix survives the finding');
  await at.press('check');
  await at.shows(({ design }) => design.shows === 'verdict' && design.verdict === 'current', 'the verdict appears');
});

picture('lab.png', async (at) => {
  await at.command('open', 'lock-gc-pause');
  await at.command('lab');
  await at.command('show_verdict', 'no_stale_write');
  await at.command('seek', 7_700_000);
});

picture('views.png', async (at) => {
  await open_script(at, first_script('views.md'));
  await at.command('code', 'close');
  await at.command('end');
});

picture('lesson.png', (at) => at.command('learn', 'lock-gc-pause/3'));

picture('challenge.png', async (at) => {
  await at.command('learn', 'break-double-charge');
  await at.command('challenge', 'seek=725ms');
  await at.click(await at.still(({ messages }) => messages[0], 'the response is in flight'));
});

picture('interview.png', async (at) => {
  await at.command('learn', 'ride-dispatch');
  await at.shows(({ challenge }) => challenge?.phase === 'untested', 'the problem is open');
  for (const step of ['lock', 'read', 'assign', 'release']) await at.command('challenge', `add=request.${step}`);
  await at.command('challenge', 'test');
  await at.shows(({ challenge }) => challenge.phase === 'broken', 'a run breaks the answer');
});
