// Makes the reference runs of one test, remembers them, and compares an outcome with them exactly.

import { differences } from '../../script/parts/comparison.js';
import { is_listed } from '../../script/parts/outcomes.js';
import { is_listed_key, is_response, outcome_of, with_unequal_ends } from './outcome.mjs';
import { after_intervals, reference_run } from './reference_run.mjs';

/** @typedef {import('./outcome.mjs').Outcome} Outcome */
/** @typedef {import('./reference_run.mjs').Plan} Plan */
/** @typedef {import('./reference_run.mjs').Reference & { outcome: Outcome, plan: Plan }} Reference */
/** @typedef {import('../../script/parts/comparison.js').Difference & { runs_backwards?: boolean }} Difference */
/**
 * @typedef {object} Test
 * @property {{ label: string, repeats?: boolean, overtakes?: number[], sharedShift?: number }[]} targets
 * @property {{ ignore: string[], mayRepeat: string[], mayReorder: string[], failures: string[], mayFail: boolean }} accepted
 * @property {string[]} update_times  the columns that Prisma changes with every write
 * @property {string[]} time_columns  each as "table.column"
 * @property {string} store  the client of the tables
 */

const idle_times_ms = [720, 50, 4].map((minutes) => 60_000 * minutes);

/** @param {number} count */
export const numbers_to = (count) => Array.from({ length: count }, (unused, i) => i + 1);

/** @type {(order: number[]) => import('./reference_run.mjs').Step[]} */
export const steps_of = (order) => order.map((number) => ({ number }));

export class References {
  /** @type {Map<string, Reference>} */
  #known = new Map();
  /** @type {string[]} The keys in Redis that a run without faults deletes. */
  #released = [];
  /** @type {Promise<number> | undefined} */
  #idle_ms;
  /** @type {Promise<Reference> | undefined} */
  #plain;

  /**
   * @param {import('./reference_run.mjs').Setting} setting
   * @param {Test} test
   */
  constructor(setting, test) {
    this.setting = setting;
    this.test = test;
    this.ignore = [...test.accepted.ignore, ...test.update_times];
  }

  /** @type {(plan: Plan) => Promise<Reference>} */
  async run(plan) {
    const key = JSON.stringify([plan.start, plan.steps]);
    const known = this.#known.get(key);
    if (known) return known;
    const run = await reference_run(this.setting, plan);
    const reference = { ...run, plan, outcome: await this.outcome(run) };
    this.#known.set(key, reference);
    return reference;
  }

  /** The requests in the order of the test file. */
  plain() {
    return (this.#plain ??= this.#first_run());
  }

  get #plain_plan() {
    return { steps: steps_of(numbers_to(this.test.targets.length)) };
  }

  async #first_run() {
    const plain = await this.run(this.#plain_plan);
    this.#released = plain.requests
      .flatMap(({ actions }) => actions.filter(({ to }) => to === 'redis'))
      .flatMap(({ change = [] }) => /** @type {string[]} */ (change))
      .flatMap((change) => /^delete (.*)/s.exec(change)?.[1] ?? []);
    return plain;
  }

  /** @param {import('./outcome.mjs').Run} run */
  async outcome(run) {
    const settled = this.setting.has_intervals
      ? await after_intervals(this.setting, run, await (this.#idle_ms ??= this.#longest_idle_ms()))
      : run;
    return outcome_of(this.setting.host, settled, {
      ignore: this.ignore,
      released: this.#released,
    });
  }

  /** The intervals run so late that all leases have ended, unless they would then delete a request's rows. */
  async #longest_idle_ms() {
    const { setting } = this;
    const plain = await reference_run(setting, this.#plain_plan);
    const row_counts = async (/** @type {number} */ later_ms) => {
      const { data } = await after_intervals(setting, plain, later_ms);
      const tables = data ? await setting.host.changed_tables(data) : [];
      return new Map(tables.map(({ table, added }) => [table, added.length]));
    };
    const at_once = await row_counts(0);
    for (const later_ms of idle_times_ms) {
      const counts = await row_counts(later_ms);
      if ([...at_once].every(([table, count]) => (counts.get(table) ?? 0) >= count))
        return later_ms;
    }
    return 0;
  }

  /** @type {(earlier: number, later: number) => boolean} Events about one object keep their order. */
  keeps_order(earlier, later) {
    const { overtakes } = this.test.targets[later - 1];
    return !this.setting.has_users && earlier < later && !overtakes?.includes(earlier);
  }

  /** @param {string} place */
  may_repeat(place) {
    return is_listed(this.test.accepted.mayRepeat, place);
  }

  /** @param {Difference} difference  A counter that is listed may count too much, but never too little. */
  is_accepted_excess({ place, column, kind, record, values }) {
    const { mayRepeat } = this.test.accepted;
    if (place !== 'redis') return kind === 'more' && mayRepeat.includes(`${place}.${column}`);
    // A retry may also add a member, or count in the key of a later period.
    const is_excess =
      ['more', 'added'].includes(kind) || (kind === 'changed' && values[2] === 'null');
    return is_excess && is_listed_key(mayRepeat, record.id);
  }

  /** @type {(outcome: Outcome, expected: Outcome) => Difference[]} The most harmful one is first. */
  differences(outcome, expected) {
    /** @type {(own: Outcome, other: Outcome) => Outcome} */
    const with_ends = (own, { redis = [] }) =>
      own.redis ? { ...own, redis: with_unequal_ends(own.redis, redis) } : own;
    const records = Object.entries(with_ends(expected, outcome)).flatMap(([place, all]) =>
      all.map((values) => ({ place, values, patterns: [] })),
    );
    return differences(with_ends(outcome, expected), records, {
      may_repeat: (place) => this.may_repeat(place),
      is_result: is_response,
      keeps_order: (earlier, later) => this.keeps_order(earlier, later),
      may_reorder: (place) => is_listed(this.test.accepted.mayReorder, place),
      clock_lead_s: 0,
    }).filter((one) => !this.is_accepted_excess(one));
  }
}
