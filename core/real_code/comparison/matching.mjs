// Looks for a reference run that reproduces a run exactly: an order of the requests, and for each call
// in the project's code the inputs of one delivery. The search may miss such a run, and then reports a
// difference. It never passes a run that it has not reproduced.

import { columns_of, sentence, text_of } from '../../script/parts/comparison.js';
import { contradicting_run, varying_columns } from './forward_inputs.mjs';
import { site_moves, visit_moves } from './input_moves.mjs';
import { RecordedInputs } from './inputs.mjs';
import { event_plans, request_plans } from './orders.mjs';
import { is_response } from './outcome.mjs';
import { Repetitions, with_inputs } from './repetitions.mjs';
import { is_error, is_success } from './success.js';

/** @typedef {import('./outcome.mjs').Outcome} Outcome */
/** @typedef {import('./outcome.mjs').Run} Run */
/** @typedef {import('./orders.mjs').History} History */
/** @typedef {import('./reference_run.mjs').Plan} Plan */
/** @typedef {import('./references.mjs').Difference} Difference */
/** @typedef {import('./references.mjs').Reference} Reference */
/** @typedef {import('./references.mjs').References} References */
/** @typedef {{ reference: Reference, differences: Difference[], distance: number }} Trial */

const improved_plans_max = 4;
const trials_max = 120; // for each of those plans

/** @type {(first: Outcome, second: Outcome) => number} The words and records that only one side has. It guides the search. */
function distance(first, second) {
  /** @type {Map<string, number>} */
  const balance = new Map();
  for (const [outcome, sign] of /** @type {const} */ ([
    [first, 1],
    [second, -1],
  ])) {
    for (const [place, records] of Object.entries(outcome)) {
      if (is_response(place) && !first[place]) continue;
      const cells = records.flatMap((one) =>
        columns_of(one).map((column) => [column, text_of(one[column])]),
      );
      const words = cells.flatMap(([column, text]) =>
        text.split(/\W+/).map((one) => `${column} ${one}`),
      );
      const wholes = records.map((one) =>
        columns_of(one)
          .map((column) => text_of(one[column]))
          .join(),
      );
      for (const name of [...words, ...wholes].map((one) => `${place} ${one}`))
        balance.set(name, (balance.get(name) ?? 0) + sign);
    }
  }
  return balance.values().reduce((sum, count) => sum + Math.abs(count), 0);
}

/** @param {Trial} trial */
const harm_of = ({ differences }) => differences.reduce((sum, { harm = 1 }) => sum + harm, 0);

/** @type {(trial: Trial, first: Trial) => boolean} An id that is given twice may violate a unique key. */
const fails_by_move = (trial, first) =>
  trial.reference.requests.some(
    ({ response }, i) =>
      response.status >= 500 && first.reference.requests[i].response.status < 500,
  );

/** @type {(references: References, run: Run) => Map<number, RecordedInputs>} */
function recorded_inputs({ setting: { host } }, { records, stripe, services }) {
  const hashes = [...records, ...[...stripe, ...services].flatMap(({ _record }) => _record ?? [])];
  const by_request = Map.groupBy(
    hashes.map((hash) => host.contents.get(hash)),
    ({ seed }) => seed % 1000,
  );
  return new Map([...by_request].map(([number, own]) => [number, new RecordedInputs(own)]));
}

class Matcher {
  #references;
  #actual;
  #deliveries;
  #recorded;
  #repetitions;

  /**
   * @param {References} references
   * @param {Run} run
   * @param {Outcome} actual
   */
  constructor(references, run, actual) {
    this.#references = references;
    this.#actual = actual;
    this.#deliveries = run.deliveries;
    this.#recorded = recorded_inputs(references, run);
    this.#repetitions = new Repetitions(references, actual, this.#recorded);
  }

  /** @type {(plans: Plan[]) => Promise<Trial>} */
  async closest(plans) {
    /** @type {Map<Reference, Trial>} */
    const trials = new Map();
    for (const guess of [0, 1]) {
      for (const plan of plans) {
        const guessed = [...this.#recorded].reduce(
          (result, [number, recorded]) => with_inputs(result, number, recorded.guesses()[guess]),
          plan,
        );
        const reference = await this.#references.run(guessed);
        if (trials.has(reference)) continue;
        const trial = await this.#trial(reference);
        if (trial.differences.length === 0) return trial;
        trials.set(reference, trial);
      }
    }
    const all = [...trials.values()].sort((a, b) => a.distance - b.distance);
    for (const [i, trial] of all.slice(0, improved_plans_max).entries()) {
      all[i] = await this.#improved(trial);
      if (all[i].differences.length === 0) return all[i];
    }
    return all.reduce((best, trial) => (harm_of(trial) < harm_of(best) ? trial : best));
  }

  /** @type {(first: Trial) => Promise<Trial>} */
  async #improved(first) {
    const best = await this.#best_after(first, (one) => site_moves(one, this.#recorded));
    if (best.differences.length === 0) return best;
    for (const start of new Set([first, best])) {
      if (!(await this.#differs_only_in_inputs(start))) continue;
      const trial = await this.#best_after(start, (one) => visit_moves(one, this.#recorded));
      if (trial.differences.length === 0) return trial;
    }
    return best;
  }

  /** @type {(trial: Trial) => Promise<boolean>} */
  async #differs_only_in_inputs({ reference, differences }) {
    const count = (/** @type {string} */ kind) =>
      differences.filter((one) => one.kind === kind).length;
    if (differences.length === 0 || count('lost') !== count('added') + count('repeated'))
      return false;
    const varying = await varying_columns(this.#references, reference);
    return differences.every(({ place, column }) =>
      varying.some((name) =>
        column ? name === `${place}.${column}` : name.startsWith(`${place}.`),
      ),
    );
  }

  /** @type {(first: Trial, moves_from: (reference: Reference) => import('./input_moves.mjs').Move[]) => Promise<Trial>} */
  async #best_after(first, moves_from) {
    let [best, previous, count] = [first, /** @type {Trial | undefined} */ (undefined), 0];
    const idle_targets = new Set();
    while (best !== previous) {
      previous = best;
      for (const { apply, target } of moves_from(best.reference)) {
        if (target && idle_targets.has(target)) continue;
        const reference = await this.#references.run(apply(best.reference));
        if (reference === best.reference) continue;
        const trial = await this.#trial(reference);
        if (trial.differences.length === 0) return trial;
        if (distance(reference.outcome, best.reference.outcome) === 0) idle_targets.add(target);
        if (trial.distance < best.distance && !fails_by_move(trial, first)) best = trial;
        if (++count === trials_max) return best;
      }
    }
    return best;
  }

  /** @type {(reference: Reference) => Promise<Trial>} */
  async #trial(reference) {
    let differences = await this.#differences(reference);
    if (differences.length === 0) {
      const forward = await contradicting_run(this.#references, reference);
      if (forward)
        differences = (await this.#differences(forward)).map((one) => ({
          ...one,
          runs_backwards: true,
        }));
    }
    if (differences.length === 0) differences = await this.#repetitions.replaced_values(reference);
    return { reference, differences, distance: distance(this.#actual, reference.outcome) };
  }

  /** @type {(reference: Reference) => Promise<Difference[]>} */
  async #differences(reference) {
    const actual = await this.#repetitions.with_equal_repetitions(reference);
    const all = this.#references.differences(actual, reference.outcome);
    const found = await this.#repetitions.without_refreshed_times(all, reference);
    // The rows and effects are those of this order, so a duplicate can explain only a response.
    if (!found.every(({ place }) => is_response(place))) return found;
    for (const place of new Set(found.map((one) => one.place))) {
      const number = Number(place.split(' ')[1]);
      const may_be_duplicate = this.#deliveries[number - 1] > 1;
      if (!may_be_duplicate || !(await this.#repetitions.explains_response(reference, number)))
        return found.filter((one) => one.place === place);
    }
    return [];
  }
}

/** @type {(references: References, run: Run, history: History) => Promise<Difference[]>} */
async function closest_differences(references, run, history) {
  const { requests } = await references.plain();
  const skips_locked_rows = requests.some(({ actions }) =>
    actions.some(({ to, text }) => to === 'db' && /\bskip\s+locked\b/i.test(text)),
  );
  const required = Object.keys(run.responses).map(Number);
  const orders =
    history.created > 0
      ? await event_plans(references, history)
      : request_plans(run.deliveries, required, history, skips_locked_rows);
  const { start, later_ms } = history;
  const plans = orders.map((steps) => ({
    start,
    steps: steps.map((step) => ({ ...step, later_ms })),
  }));
  const matcher = new Matcher(references, run, await references.outcome(run));
  return (await matcher.closest(plans)).differences;
}

/** @type {(place: string, response: import('./success.js').Status) => { why: string, values: string[] }} */
function failure_text(place, response) {
  const status = String(response.status);
  if (response.status === 0)
    return sentence`${place} never gets a response, although no call has failed.`;
  return is_error(response)
    ? sentence`${place} gets the status ${status}, although no call has failed.`
    : sentence`${place} is refused with the status ${status}, although it has taken effect.`;
}

/**
 * Returns the differences from the most similar reference run, with the most harmful one first.
 *
 * An unsuccessful request may have taken effect or not. But if nothing has failed, then it must not succeed
 * in the reference run either. A request that is refused, as for a conflict, may also be left out there.
 * @type {(references: References, run: Run, history: History) => Promise<Difference[]>}
 */
export async function differences_of(references, run, history) {
  const all = Object.entries(run.responses);
  const successes = Object.fromEntries(all.filter(([, response]) => is_success(response)));
  const found = await closest_differences(references, { ...run, responses: successes }, history);
  if (found.length > 0 || history.has_failure || references.test.accepted.mayFail) return found;
  /** @param {Partial<Run>} changes */
  const is_explained = async (changes) =>
    (await closest_differences(references, { ...run, responses: successes, ...changes }, history))
      .length === 0;
  for (const [number, response] of all.filter(([, one]) => !is_success(one))) {
    const deliveries = run.deliveries.with(Number(number) - 1, 0);
    if (!is_error(response) && (await is_explained({ deliveries }))) continue;
    if (await is_explained({ responses: { ...successes, [number]: response } })) continue;
    const place = `request ${number}`;
    return [{ place, kind: 'lost', record: response, ...failure_text(place, response) }];
  }
  return [];
}
