// Times "Try to break it" for each answer that an interview problem lists: node interview_bench.mjs
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { after } from 'node:test';
import { laboratory, source } from './browser.mjs';

const lab = laboratory();
const folder = join(source, 'scenarios/interview');
const seconds_until = { broken: [], passed: [] };

async function enter_answer(at, problem, answer) {
  const { challenge: previous } = await at.mirror();
  for (let n = previous.steps.length; n > 0; --n) await at.command('challenge', `remove=${n}`);
  const entries = problem.lanes.flatMap(({ id }) => (answer[id] ?? []).map((entry) => `${id}.${entry}`));
  for (const [i, entry] of entries.entries()) {
    const [step, option] = entry.split(':');
    await at.command('challenge', `add=${step}`);
    if (option) await at.command('challenge', `choose=${i + 1}.${option}`);
  }
  await at.shows(({ challenge }) => challenge.phase !== 'replaying', 'the last finding is replayed');
  assert.deepEqual((await at.mirror()).challenge.steps.map((entry) => entry.replace(/:$/, '')), entries);
}

async function time_search(at, expected_phase) {
  const begun_ms = performance.now();
  await at.command('challenge', 'test');
  const { challenge } = await at.shows((state) => state.challenge.phase !== 'searching', 'the search ends');
  assert.equal(challenge.phase, expected_phase);
  seconds_until[expected_phase].push((performance.now() - begun_ms) / 1000);
}

for (const name of readdirSync(folder).filter((name) => name.endsWith('.json'))) {
  const { id, challenge: problem } = JSON.parse(readFileSync(join(folder, name), 'utf8'));
  lab.test(id, async (at) => {
    await at.command('learn', id);
    await at.shows(({ challenge }) => challenge?.phase === 'untested', 'the problem is open');
    for (const [i, { tempting, solution }] of problem.rounds.entries()) {
      if (i > 0) await at.command('challenge', 'next');
      for (const answer of [...tempting, solution]) {
        await enter_answer(at, problem, answer);
        await time_search(at, answer === solution ? 'passed' : 'broken');
      }
    }
  }, { alone: true });
}

after(() => {
  for (const [phase, times] of Object.entries(seconds_until)) {
    times.sort((a, b) => a - b);
    console.log(`${times.length} answers, until each is ${phase}: median ${times[times.length >> 1].toFixed(1)} s, longest ${times.at(-1).toFixed(1)} s`);
  }
});
