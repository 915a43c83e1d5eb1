// Runs a handler with a draft of its test, amends the draft with what the handler has missed, and
// repeats that until no amendment takes the handler further. A request that still fails is left out.

import { amendments_for, for_refusal, is_declined, row_removals } from './amendments.mjs';

/** @typedef {import('./trial.mjs').Trial} Trial */
/** @typedef {import('./trial.mjs').Outcome} Outcome */
/** @typedef {import('./amendments.mjs').Amendment} Amendment */

const guessing_trials_max = 150; // or a third of that, once a request has an effect
const trials_max = 300;
const lost_calls_max = 8;

/** @param {Outcome} outcome */
export const has_effect = ({ is_success, effects }) => is_success && effects.size > 0;

/** @type {((outcome: Outcome) => number | boolean)[]} An earlier measure matters more. */
const measures = [
  has_effect,
  (outcome) => has_effect(outcome) && outcome.effects.size,
  (outcome) => has_effect(outcome) && !outcome.error,
  ({ notes }) => notes.filter(({ kind }) => kind === 'reached').length,
];
/** @param {Trial} trial */
const score_of = ({ outcomes }) =>
  measures.map((measure) => outcomes.reduce((sum, one) => sum + Number(measure(one)), 0));
/** @type {(trial: Trial, other: Trial) => number[]} */
const gains = (trial, other) => score_of(trial).map((number, i) => number - score_of(other)[i]);
/** @param {Trial} trial */
const failures = ({ draft, outcomes }) =>
  outcomes.filter((one, i) => !one.is_success && !is_declined(draft, one, i));

/** @param {Trial} trial */
const endings = ({ outcomes }) =>
  JSON.stringify(outcomes.map(({ status, error, effects }) => [status, error, effects.size]));

/** @type {(trial: Trial, other: Trial) => boolean} If `other` has no effect, both must end alike. */
function gets_as_far(trial, other) {
  const gained = gains(trial, other);
  if (other.outcomes.some(has_effect))
    return failures(trial).length === 0 && Math.min(...gained.slice(0, -1)) >= 0;
  return Math.min(...gained) >= 0 && endings(trial) === endings(other);
}

/** @param {string} [text] */
export const one_line = (text = '') =>
  text.replace(/\s+/g, ' ').replace(/^(.{120}).{4,}(.{120})$/u, '$1…$2');

/** @type {(trials: import('./trial.mjs').Trials, first: Trial['draft']) => Promise<Trial>} */
export async function best_trial(trials, first) {
  const { words, database } = trials.setting;
  /** @param {Trial} trial */
  function evidence(trial) {
    const { catalog = { tables: [], functions: [] }, function_bodies = {} } = database ?? {};
    return { ...trial, catalog, function_bodies, words };
  }

  /** @type {(trial: Trial, amendments: Pick<Amendment, 'apply'>[]) => Promise<Trial | undefined>} */
  function amended(trial, amendments) {
    const draft = { ...structuredClone(trial.draft), sql: first.sql }; // the database keeps every table
    for (const { apply } of amendments) apply(draft);
    return trials.run(draft);
  }

  /** @type {(trial: Trial, made: Set<string>) => Promise<Trial>} Makes each needed amendment once. */
  async function settled(trial, made) {
    const needed = amendments_for(evidence(trial)).filter(
      ({ is_needed, key }) => is_needed && !made.has(key) && made.add(key),
    );
    if (needed.length === 0 || trials.count > trials_max || trials.is_out_of_time) return trial;
    const together = await amended(trial, needed);
    for (const one of together ? [] : needed) {
      const next = await amended(trial, [one]);
      if (!next) trial.draft.row_error = one_line(trials.row_error);
      trial = next ?? trial;
    }
    return settled(together ?? trial, made);
  }

  /** @type {Set<string>} */
  let made = new Set();
  let best = await settled(/** @type {Trial} */ (await trials.run(first)), made);
  /** @type {Map<string, string>} A useless guess may help once the handler has got further. */
  const scores_at_guess = new Map();
  for (;;) {
    const score = String(score_of(best));
    const open = amendments_for(evidence(best)).filter(
      ({ is_needed, key }) => !is_needed && scores_at_guess.get(key) !== score,
    );
    const guess = open.find(({ key }) => !scores_at_guess.has(key)) ?? open[0];
    const count_max = guessing_trials_max / (best.outcomes.some(has_effect) ? 3 : 1);
    if (guess && trials.count < count_max && !trials.is_out_of_time) {
      scores_at_guess.set(guess.key, score);
      const [trial, own] = [await amended(best, [guess]), new Set(made)];
      const next = trial && (await settled(trial, own));
      if (next && Number(gains(next, best).find(Boolean)) > 0) [best, made] = [next, own];
      continue;
    }
    const [failed] = failures(best);
    if (!failed || !best.outcomes.some(has_effect)) break;
    best.draft.left_out[failed.label] = one_line(failed.error);
    best = await settled((await amended(best, [])) ?? { ...best, outcomes: [] }, made);
  }

  // A needless row can hide a race, because it gives FOR UPDATE something to lock.
  for (const removal of row_removals(best.draft)) {
    const next = await amended(best, [removal]);
    if (!next || !gets_as_far(next, best)) continue;
    // A row that would return as another's parent is better stated.
    if (Object.values(next.rows).flat().length < Object.values(best.rows).flat().length)
      best = next;
  }
  if (!best.outcomes.some(has_effect)) return best;

  // Only after a failure may the handler call some service, or write to some table.
  const calls = Math.min(Math.max(...best.outcomes.map((one) => one.calls)), lost_calls_max);
  for (let lost = 1; lost <= calls; ++lost) {
    const { outcomes = [] } = (await trials.run(best.draft, lost)) ?? {};
    outcomes.flatMap((one) => for_refusal(evidence(best), one))[0]?.apply(best.draft);
  }
  return best;
}
