// A test has fixed rows, times and random draws, with which a handler takes only some of its paths. This
// file finds the variations under which a run without faults does something else. The simulator then
// chooses one of them, or none, for each run, so a proof covers them all.

import { distant_ms, shape_of } from './forward_inputs.mjs';
import { only, parse_key, times_in } from './inputs.mjs';
import { differences_of } from './matching.mjs';
import { empty_history } from './orders.mjs';
import { is_success } from './success.js';

/** @typedef {import('./references.mjs').Reference} Reference */
/** @typedef {import('./references.mjs').References} References */
/** @typedef {import('./reference_run.mjs').Step} Step */
/**
 * @typedef {object} Variation
 * @property {string} label  for the requests that it changes
 * @property {string} [start]  the hash of other initial rows
 * @property {string} [inputs]  the hash of the draws or the clock readings of each request's first delivery
 * @property {number} [later_ms]  than usual all clocks start
 * @property {number} [late_request]  is sent after `delay_ms`
 * @property {number} [delay_ms]
 * @property {number} [lapse_s]  a request's clock moves once the request has lasted this long
 */

const variations_of_one_kind_max = 3;
const pause_ms_max = 60_000;
const hour_ms = 3_600_000; // between two attempts of simulation/provider.js
const round_trip_ms = 100; // in the simulator
const lead_calls_max = 4;
// Two draws that are this close give the same choice among up to a million things, but no equal ids.
const numbers = [0.0002, 0.0002005, 0.12, 0.25, 0.38, 0.49, 0.51, 0.62, 0.75, 0.88, 0.9993, 0.9998];
const seeds = Array.from({ length: 16 }, (unused, i) => i / 16);

/** @param {Reference} reference */
const path_of = ({ requests }) =>
  JSON.stringify(requests.map(({ actions }) => actions.map(({ site }) => site)));

/** @type {(references: References, steps: Step[], key: string) => Promise<Variation[]>} The last step draws. */
async function draws_for(references, steps, key) {
  const is_in_sql = key.startsWith('number_seed');
  const results = new Set();
  /** @type {Map<string, number>} A draw for each path through the code. */
  const draws = new Map();
  const values = is_in_sql ? seeds : numbers;
  for (const value of values) {
    const last = { ...steps[steps.length - 1], inputs: { [key]: value } };
    const reference = await references.run({ steps: steps.with(-1, last) });
    results.add(
      path_of(reference) +
        JSON.stringify(reference.outcome, (name, one) => (name === '#' ? undefined : one)),
    );
    draws.getOrInsert(path_of(reference), value);
  }
  // A draw with no two equal results is an id, and one with only equal results does not matter.
  if (results.size === values.length || results.size === 1) return [];
  return [...draws.values()].slice(0, variations_of_one_kind_max).map((value) => ({
    label: is_in_sql ? 'equal random() in SQL' : `Math.random() is ${value}`,
    inputs: references.setting.host.contents.add({ [key]: value }),
  }));
}

/** @type {(references: References, plain: Reference) => Promise<Variation[]>} All requests draw the same. */
async function equal_draws(references, plain) {
  /** @type {Map<string, Variation[]>} */
  const by_key = new Map();
  for (const [i, { inputs }] of plain.requests.entries()) {
    const keys = Object.keys(inputs).filter((key) => key.startsWith('number'));
    // Several draws at one call usually make one id.
    const is_single = (/** @type {string} */ key) =>
      keys.filter((other) => parse_key(other).site === parse_key(key).site).length === 1;
    for (const key of keys.filter((one) => is_single(one) && !by_key.has(one)))
      by_key.set(key, await draws_for(references, plain.plan.steps.slice(0, i + 1), key));
  }
  return [...by_key.values()].flat().slice(0, 2 * variations_of_one_kind_max);
}

/** @type {(references: References, plain: Reference) => Promise<Variation[]>} It matters if a time serves as an id. */
async function equal_times(references, plain) {
  const inputs = only(plain.requests[0].inputs, (key) => key.startsWith('clock'));
  if (plain.requests.length < 2 || references.keeps_order(1, 2) || Object.keys(inputs).length === 0)
    return [];
  const run = await references.run({
    steps: plain.plan.steps.map((step) => ({ ...step, inputs })),
  });
  if (shape_of(run) === shape_of(plain)) return [];
  return [{ label: 'same millisecond', inputs: references.setting.host.contents.add(inputs) }];
}

/** @type {(references: References, steps_at: (time_ms: number) => Step[], end_ms: number) => Promise<number | undefined>} */
const deadline_s = (references, steps_at, end_ms) =>
  change_s(async (time_ms) => shape_of(await references.run({ steps: steps_at(time_ms) })), end_ms);

/**
 * Returns a number of seconds at which the requests do something else than a second earlier, if they
 * do so at `end_ms`.
 * @type {(shape_at: (time_ms: number) => Promise<string>, end_ms: number) => Promise<number | undefined>}
 */
async function change_s(shape_at, end_ms) {
  const first = await shape_at(0);
  if ((await shape_at(end_ms)) === first) return undefined;
  let [low, high] = [0, Math.ceil(end_ms / 1000)];
  while (high - low > 1) {
    // Most deadlines are short, so the search begins with the order of magnitude.
    const middle =
      high > 4 * low ? Math.round(Math.sqrt(Math.max(low, 1) * high)) : (low + high) >> 1;
    if ((await shape_at(1000 * middle)) === first) low = middle;
    else high = middle;
  }
  return high;
}

/** @type {(seconds: number) => string} */
const in_words = (seconds) => (seconds < 7200 ? `${seconds} s` : `${Math.round(seconds / 3600)} h`);

/** @type {(references: References, plain: Reference) => Promise<Variation[]>} Such as the end of a lease. */
async function late_requests(references, { requests: [first, ...others] }) {
  const changes = first.actions.flatMap(({ change }, i) => (change ? [i + 1] : []));
  /** @type {Map<string, Variation>} */
  const variations = new Map();
  for (const {
    step: { number },
  } of others) {
    for (const calls of new Set([
      ...changes.slice(0, variations_of_one_kind_max),
      first.actions.length,
    ])) {
      const steps_at = (/** @type {number} */ time_ms) => [
        { number: 1, stalls_after: calls, stall_ms: time_ms },
        { number, later_ms: time_ms },
      ];
      const seconds = await deadline_s(references, steps_at, distant_ms);
      if (seconds === undefined) continue;
      const lapse_s = seconds + 1;
      variations.set(`${number} ${lapse_s}`, {
        label: `${in_words(lapse_s)} later`,
        late_request: number,
        delay_ms: 1000 * lapse_s,
        lapse_s,
      });
    }
  }
  return [...variations.values()].slice(0, variations_of_one_kind_max);
}

/** @type {(references: References, plain: Reference) => Promise<Variation[]>} A retry then has another date. */
async function end_of_period(references, { plan }) {
  const { has_users } = references.setting;
  // A user's retry comes within seconds, and only a provider's is likely to come on another day.
  const [retry_ms, end_ms] = has_users ? [2000, hour_ms] : [hour_ms, 32 * 24 * hour_ms];
  for (const [i, { number }] of plan.steps.entries()) {
    if (has_users && !references.test.targets[i].repeats) continue;
    /** @type {(later_ms: number, delay_ms: number) => Promise<string>} */
    const retry_shape = async (later_ms, delay_ms) => {
      const steps = plan.steps.slice(0, i + 1).map((step) => ({ ...step, later_ms }));
      const run = await references.run({
        steps: [...steps, { number, later_ms: later_ms + delay_ms }],
      });
      const changed = references.differences(
        run.outcome,
        (await references.run({ steps })).outcome,
      );
      return `${shape_of({ ...run, requests: run.requests.slice(-1), outcome: {} })} ${changed.length}`;
    };
    const seconds = await change_s((time_ms) => retry_shape(0, retry_ms + time_ms), end_ms);
    if (seconds === undefined) continue;
    const later_ms = 1000 * seconds + retry_ms / 2;
    if ((await retry_shape(later_ms, retry_ms)) !== (await retry_shape(0, retry_ms)))
      return [{ label: `clock ${in_words(Math.round(later_ms / 1000))} ahead`, later_ms }];
  }
  return [];
}

/** @type {(references: References, plain: Reference) => Promise<Variation[]>} */
async function other_times(references, plain) {
  if (plain.requests.every(({ inputs }) => times_in(inputs).length === 0)) return [];
  /** @type {Variation[]} */
  const variations = [];
  const paused = (/** @type {number} */ stall_ms) => [{ number: 1, stalls_after: 0, stall_ms }];
  const pause_s = await deadline_s(references, paused, pause_ms_max);
  if (pause_s !== undefined)
    variations.push({ label: 'clock moves in a pause', lapse_s: pause_s + 1 });
  variations.push(...(await end_of_period(references, plain)));
  if (!references.setting.has_users) return variations;
  const later = (/** @type {number} */ later_ms) =>
    plain.plan.steps.map((step) => ({ ...step, later_ms }));
  // The first request then begins before a date in the rows, and a request after it begins too late.
  const date_s = await deadline_s(references, later, distant_ms);
  if (date_s !== undefined && date_s > 1)
    variations.push({
      label: `clock ${in_words(date_s - 1)} ahead`,
      later_ms: 1000 * (date_s - 1),
    });
  return [...variations, ...(await late_requests(references, plain))];
}

/** @type {(references: References, plain: Reference) => Promise<Variation[]>} It would otherwise take a fault. */
async function staggered_start(references, { requests }) {
  if (requests.length < 2) return [];
  for (let calls = 0; calls < Math.min(requests[0].actions.length, lead_calls_max); ++calls) {
    const run = await references.run({
      steps: [
        { number: 1, stalls_after: calls },
        { number: 2, takes_turns: true },
      ],
    });
    if (
      (await differences_of(references, run, { ...empty_history, has_failure: true })).length === 0
    )
      continue;
    const delay_ms = calls * round_trip_ms;
    return calls > 0 ? [{ label: `${delay_ms} ms later`, late_request: 2, delay_ms }] : [];
  }
  return [];
}

/** @type {(references: References, plain: Reference, tables: string[]) => Promise<Variation[]>} */
async function missing_rows(references, plain, tables) {
  const { host, data } = references.setting;
  /** @type {(reference: Reference, table: string) => number} */
  const growth = ({ outcome }, table) =>
    (outcome[table] ?? []).reduce((sum, row) => sum + (row['#']?.is_removed ? -1 : 1), 0);
  const succeeds = (/** @type {Reference} */ { requests }) =>
    is_success({ status: 0, ...requests[0].response });
  const variations = [];
  for (const table of tables.filter((one) => growth(plain, one) <= 0)) {
    const start = host.without_rows(String(data), table);
    if (!start) continue;
    const reference = await references.run({ ...plain.plan, start });
    const has_new_row = (reference.outcome[table] ?? []).some((row) => !row['#']?.is_removed);
    if (succeeds(reference) && has_new_row) variations.push({ label: `${table} is empty`, start });
  }
  return variations.slice(0, variations_of_one_kind_max);
}

/**
 * @param {References} references
 * @param {string[]} tables  that have rows in the test file
 * @returns {Promise<Variation[]>}
 */
export async function variations_of(references, tables) {
  const plain = await references.plain();
  return [
    ...(await equal_draws(references, plain)),
    ...(await other_times(references, plain)),
    ...(await equal_times(references, plain)),
    ...(references.setting.has_users ? await staggered_start(references, plain) : []),
    ...(await missing_rows(references, plain, tables)),
  ];
}
