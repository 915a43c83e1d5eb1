// Overlapping requests may read the clock or draw serial numbers in one order, and take effect in
// another. A reference run that replays such inputs lets time run backwards, which no run of one
// request at a time can do. That is harmless if the values are only stored. It hides a bug if they
// decide something, as for a cursor that skips a row.
//
// Such a reference run therefore counts only if the same order with forward inputs does the same.

import { columns_of, text_of } from '../../script/parts/comparison.js';
import { rank_of } from '../servers/postgres_serials.mjs';
import { is_random, is_serial, only, times_in, with_times } from './inputs.mjs';

/** @typedef {import('./references.mjs').Reference} Reference */
/** @typedef {import('./references.mjs').References} References */
/** @typedef {import('./reference_run.mjs').Plan} Plan */
/** @typedef {import('./inputs.mjs').Inputs} Inputs */

/** This distance changes every field of a date. */
export const distant_ms = (((400 * 24 + 13) * 60 + 31) * 60 + 7) * 1000 + 1;
const other_serials = 1001;
const other_delivery = 7;
const next_delivery = 6;

/** @type {(inputs: Inputs) => [series: string, value: number][]} */
function ordered_values(inputs) {
  /** @type {import('../servers/postgres_serials.mjs').Draws[]} */
  const draws = Object.values(only(inputs, (key) => key.startsWith('serials ')));
  /** @type {[string, number][]} */
  const values = times_in(inputs).map((time_ms) => ['', time_ms]);
  for (const [name, runs] of draws.flatMap((one) => Object.entries(one)))
    for (const [, after] of runs) values.push([name, rank_of(after)]);
  return values;
}

/** @param {Reference} reference */
function runs_backwards({ requests }) {
  /** @type {Map<string, number>} */
  const highest = new Map();
  for (const { step, inputs } of requests) {
    const values = ordered_values(inputs);
    if (step.shift || values.some(([series, value]) => value <= (highest.get(series) ?? -Infinity)))
      return true;
    for (const [series, value] of values)
      highest.set(series, Math.max(value, highest.get(series) ?? value));
  }
  return false;
}

/** @param {Reference} reference  What the requests have done, but not with which values. */
export const shape_of = ({ requests, outcome }) =>
  JSON.stringify([
    requests.map(({ response, actions }) => [
      response.status,
      response.failed,
      actions.filter(({ change }) => change).map(({ site, change }) => [site, change?.length]),
    ]),
    Object.entries(outcome)
      .map(([place, records]) => [place, records.length])
      .sort(),
  ]);

/** @type {(reference: Reference) => Map<string, string>} All values of each column. */
function columns_in({ outcome }) {
  /** @type {Map<string, string[]>} */
  const columns = new Map();
  for (const [place, records] of Object.entries(outcome)) {
    for (const record of records)
      for (const column of columns_of(record))
        columns.getOrInsert(`${place}.${column}`, []).push(text_of(record[column]));
  }
  return new Map([...columns].map(([name, values]) => [name, values.sort().join()]));
}

/** @type {(references: References, plan: Plan) => Plan} All generated values differ, but keep their order. */
function moved({ setting: { host, data } }, { steps, start = data }) {
  return {
    start: start && host.with_advanced_sequences(start, other_serials),
    steps: steps.map(({ inputs = {}, later_ms = 0, ...step }, i) => ({
      ...step,
      delivery: other_delivery + 10 * (step.delivery ?? 0),
      shift: other_serials,
      later_ms: later_ms + distant_ms + 1001 * i,
      inputs: with_times(
        only(inputs, (key) => !is_random(key) && !key.startsWith('serials ')),
        (time_ms) => time_ms + distant_ms + 1001 * i,
      ),
    })),
  };
}

/** @type {(references: References, reference: Reference) => Promise<string[]>} They change with the inputs. */
export async function varying_columns(references, reference) {
  const varied = columns_in(await references.run(moved(references, reference.plan)));
  return [...columns_in(reference)].flatMap(([name, values]) =>
    varied.get(name) === values ? [] : [name],
  );
}

/** @type {(references: References, replayed: Reference, forward: Reference) => Promise<string[]>} */
async function unequal_constants(references, replayed, forward) {
  const varying = await varying_columns(references, forward);
  const own = columns_in(replayed);
  return [...columns_in(forward)].flatMap(([name, values]) =>
    own.get(name) === values || varying.includes(name) ? [] : [name],
  );
}

/** @param {Reference} reference */
const reads_newest_row = ({ requests }) =>
  requests.some(({ actions }) =>
    actions.some(({ text }) => /\border by\b[^]*\bdesc\b/i.test(text)),
  );

/** @type {(references: References, replayed: Reference, forward: Reference) => Promise<boolean>} */
async function does_the_same(references, replayed, forward) {
  if (shape_of(replayed) !== shape_of(forward)) return false;
  if ((await unequal_constants(references, replayed, forward)).length > 0) return false;
  if (!references.setting.has_users || !reads_newest_row(replayed)) return true;
  // The stored values may decide something only for the next request, so the last one is sent again.
  const again = (/** @type {Reference} */ { plan }) =>
    references.run({
      ...plan,
      steps: [
        ...plan.steps,
        { number: plan.steps[plan.steps.length - 1].number, delivery: next_delivery },
      ],
    });
  const unequal = await unequal_constants(references, await again(replayed), await again(forward));
  return unequal.length === 0;
}

/** @type {(replayed: Reference) => Plan} Each request's clock is raised to the end of the previous request. */
function raised({ plan, requests }) {
  let floor_ms = 0;
  const steps = plan.steps.map((step) => {
    const used = requests.find((one) => one.step === step)?.inputs ?? {};
    const kept = only(used, (key) => !is_serial(key) || key.startsWith('object'));
    const lead_ms = Math.max(floor_ms - Math.min(...times_in(kept)), 0);
    const inputs = with_times(kept, (time_ms) => time_ms + lead_ms);
    floor_ms = Math.max(floor_ms, ...times_in(inputs).map((time_ms) => time_ms + 1));
    return { ...step, inputs, shift: undefined };
  });
  return { ...plan, steps };
}

/**
 * Returns the reference run with forward inputs if that does something else, and otherwise nothing.
 * @type {(references: References, replayed: Reference) => Promise<Reference | undefined>}
 */
export async function contradicting_run(references, replayed) {
  if (!runs_backwards(replayed)) return undefined;
  // Many runs share the reference run without any recorded inputs, so that one is tried first.
  const steps = replayed.plan.steps.map((step) => ({
    ...step,
    inputs: undefined,
    shift: undefined,
  }));
  const plain = await references.run({ ...replayed.plan, steps });
  if (await does_the_same(references, replayed, plain)) return undefined;
  const forward = await references.run(raised(replayed));
  return (await does_the_same(references, replayed, forward)) ? undefined : forward;
}
