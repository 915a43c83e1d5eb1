// Finds the cause of a run's most harmful difference. Each cause has probes: runs with only that
// irregularity. The cause is the simplest one whose probes differ in the same place and way.

import { differences_of } from './matching.mjs';
import { empty_history } from './orders.mjs';
import { numbers_to, steps_of } from './references.mjs';
import { is_success } from './success.js';

/** @typedef {import('./orders.mjs').History} History */
/** @typedef {import('./outcome.mjs').Run} Run */
/** @typedef {import('./reference_run.mjs').Step} Step */
/** @typedef {import('./references.mjs').Difference} Difference */
/** @typedef {import('./references.mjs').References} References */
/**
 * @typedef {object} Seen  what has happened in a run
 * @property {boolean} duplicate  a request has arrived more than once
 * @property {boolean} irregular  the sender has chosen to duplicate or to delay a request
 * @property {boolean} reordering
 * @property {boolean} overlap
 * @property {boolean} failure  a request has failed because a call has
 * @property {boolean} swallowed  a request has succeeded although a call has failed, or has not ended
 */

const stalls_max = 8;

/** @param {Difference} difference */
const signature_of = ({ place, column, kind }) =>
  `${place}.${column} ${kind === 'added' ? 'repeated' : kind}`;

export class Causes {
  /** @type {Map<string, string[]>} All runs of a test share their probes. */
  #signatures = new Map();
  #references;

  /** @param {References} references */
  constructor(references) {
    this.#references = references;
  }

  /** @type {(steps: Step[], history: History) => Promise<string[]>} */
  async #signatures_of(steps, { start, later_ms }) {
    const key = JSON.stringify([steps, start, later_ms]);
    const known = this.#signatures.get(key);
    if (known) return known;
    const references = this.#references;
    const run = await references.run({
      start,
      steps: steps.map((step) => ({ ...step, later_ms })),
    });
    const created = references.setting.has_users
      ? 0
      : Math.max(...steps.map(({ number }) => number));
    const shared = steps.find(({ shift }) => shift)?.number ?? 0;
    const history = { ...empty_history, created, shared, start, later_ms };
    const differences = await differences_of(references, run, history);
    this.#signatures.set(key, differences.map(signature_of));
    return differences.map(signature_of);
  }

  /** @type {(run: Run, history: History, seen: Seen) => Promise<Record<string, Step[][]>>} */
  async #probes({ deliveries }, { created, shared }, seen) {
    const all = numbers_to(created || deliveries.length);
    const repeated = all.filter((number) => deliveries[number - 1] > 1);
    const { requests } = await this.#references.plain();
    // A user's request comes after all others or before them, and an event after the earlier events.
    const before = (/** @type {number} */ number) =>
      created > 0 ? [numbers_to(number - 1)] : [[], all.filter((other) => other !== number)];
    /** @type {(first: number, second: number) => boolean} */
    const may_race = (first, second) =>
      first === second
        ? seen.irregular && repeated.includes(first)
        : created === 0 || second === first + 1;
    /** @type {(first: number, second: number) => Step[][]} */
    const races = (first, second) =>
      numbers_to(Math.min(requests[first - 1].response._report.calls - 1, stalls_max)).map(
        (calls) => [
          ...steps_of(before(first)[0]),
          { number: first, stalls_after: calls },
          { number: second },
        ],
      );
    const late_orders = all.flatMap((last) =>
      numbers_to(last - 1).flatMap((late) => [
        [...numbers_to(last).filter((other) => other !== late), late],
        ...(repeated.includes(late) ? [[...numbers_to(last), late]] : []),
      ]),
    );
    const shift = this.#references.test.targets[shared - 1]?.sharedShift;
    return {
      sameSecond:
        shared > 0 ? [[...steps_of(numbers_to(shared - 1)), { number: shared, shift }]] : [],
      handlesDuplicates: repeated.flatMap((one) =>
        before(one).map((others) => steps_of([...others, one, one])),
      ),
      handlesReordering: late_orders.map(steps_of),
      handlesConcurrency: all.flatMap((first) =>
        all.filter((second) => may_race(first, second)).flatMap((second) => races(first, second)),
      ),
    };
  }

  /**
   * `hidden` has the other causes that only such a run can show, and that the difference may hide.
   * @type {(difference: Difference, run: Run, history: History, seen: Seen) => Promise<{ cause: string, hidden: string[] }>}
   */
  async cause_of(difference, run, history, seen) {
    const has_given_up = !Object.values(run.responses).every(is_success);
    const faults = [
      ...(seen.swallowed ? ['reportsFailures'] : []),
      ...(seen.failure ? [has_given_up ? 'failsCleanly' : 'recoversOnRetry'] : []),
    ];
    const conditions = [
      ...(seen.duplicate ? ['handlesDuplicates'] : []),
      ...(seen.reordering || history.shared > 0 ? ['handlesReordering'] : []),
    ];
    const probes = await this.#probes(run, history, seen);
    /** @param {string} name */
    const is_shown_by = async (name) => {
      for (const steps of probes[name])
        if ((await this.#signatures_of(steps, history)).includes(signature_of(difference)))
          return true;
      return false;
    };
    // A run without a fault tests an overlap by itself, so no fault can hide that cause.
    const involved = [
      ...conditions,
      ...(seen.overlap && faults.length === 0 ? ['handlesConcurrency'] : []),
      ...faults,
    ];
    const result = (/** @type {string} */ cause) => ({
      cause,
      hidden: involved.filter((one) => one !== cause),
    });
    if (await is_shown_by('sameSecond')) return result('handlesReordering');
    for (const condition of conditions) if (await is_shown_by(condition)) return result(condition);
    if (faults.length > 0)
      return result((await is_shown_by('handlesConcurrency')) ? 'handlesConcurrency' : faults[0]);
    // If nothing else has happened, a fault has struck after the response.
    return result(seen.overlap ? 'handlesConcurrency' : (conditions[0] ?? 'reportsFailures'));
  }
}
