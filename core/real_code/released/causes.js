// Finds the cause of a run's most harmful difference. Each cause has probes: reference runs with only
// that irregularity. The cause is the simplest one whose probes differ in the same place and way.
import { reference_run } from 'netsplit/parts/outcomes.js';
import { is_response } from './app_outcome.js';
import { closest_differences, event_orders, numbers_to, request_orders } from './references.js';

/** @typedef {import("./app_outcome.js").Run} Run */
/** @typedef {import("./senders.js").Step} Step */
/** @typedef {import("netsplit/parts/comparison.js").Difference} Difference */
/** @typedef {import("./references.js").Test & { calls: number[] }} Test  with the number of each request's calls */
/**
 * @typedef {object} History  what the sender has noted
 * @property {{ duplicate: boolean, reordering: boolean, failure: boolean, swallowed: boolean }} seen
 * @property {boolean} is_irregular  the sender has chosen to duplicate or to delay a request
 * @property {number} created  the number of events, or 0 if the requests are from users
 * @property {number} shared  the event that has the second of an earlier one, or 0
 * @property {number} day
 * @property {number} waited_s
 * @property {boolean} has_expiry
 */

const stalls_max = 8;

/** @type {History} */
export const plain_history = {
  seen: { duplicate: false, reordering: false, failure: false, swallowed: false },
  is_irregular: false,
  created: 0,
  shared: 0,
  day: 0,
  waited_s: 0,
  has_expiry: false,
};

/** @param {Difference} difference */
const signature_of = ({ place, column, kind }) =>
  `${place}.${column} ${kind === 'added' ? 'repeated' : kind}`;

/** @type {(run: Run, history: History, test: Test) => Difference[]} */
const differences_of = (run, history, test) =>
  closest_differences(
    run,
    history.created > 0
      ? event_orders(history.created, history, test)
      : request_orders(run, history),
    test,
  );

// A probe has only the events up to its last one, so all runs of a test share their probes.
/** @type {(order: Step[], test: Test) => string[]} */
const signatures_of_probe = (order, test) =>
  JSON.parse(
    netsplitHost.remembered(`probe ${JSON.stringify(order)}`, () => {
      /** @type {Run & { history: object }} */
      const run = reference_run('early', test.requests(order));
      for (const place of Object.keys(run.places).filter(is_response))
        if (run.places[place][0].succeeded === false) delete run.places[place];
      return JSON.stringify(
        differences_of(run, { ...plain_history, ...run.history }, test).map(signature_of),
      );
    }),
  );

/** @type {(first: number, second: number, test: Test) => Step[]} */
const races_of = (first, second, { calls }) =>
  numbers_to(Math.min(Math.max(calls[first - 1], 1), stalls_max)).map((count) => ({
    kind: 'race',
    first,
    second,
    calls: count - 1,
  }));

/** @type {(run: Run, history: History, test: Test) => Record<string, () => Step[][]>} */
const probes_of = ({ deliveries }, { created, is_irregular }, test) => {
  const all = numbers_to(deliveries.length);
  const repeated = all.filter((number) => deliveries[number - 1] > 1);
  const may_race = (/** @type {number} */ first, /** @type {number} */ second) =>
    first === second
      ? is_irregular && repeated.includes(first)
      : created === 0 || second === first + 1;
  // A user's request comes after all others or before them, and an event after the earlier events.
  const before = (/** @type {number} */ number) =>
    created > 0 ? [numbers_to(number - 1)] : [[], all.filter((other) => other !== number)];
  return {
    handlesDuplicates: () =>
      repeated.flatMap((number) => before(number).map((others) => [...others, number, number])),
    handlesReordering: () =>
      all.flatMap((last) =>
        numbers_to(last - 1).flatMap((late) => [
          [...numbers_to(last).filter((other) => other !== late), late],
          ...(repeated.includes(late) ? [[...numbers_to(last), late]] : []),
        ]),
      ),
    handlesConcurrency: () =>
      all.flatMap((first) =>
        all
          .filter((second) => may_race(first, second))
          .flatMap((second) =>
            races_of(first, second, test).map((race) => [...before(first)[0], race]),
          ),
      ),
  };
};

// `involved` has the causes whose conditions the run meets. The difference may hide theirs.
/** @type {(run: Run, history: History, test: Test) => { difference?: Difference, cause?: string, involved: string[] }} */
export const judge = (run, history, test) => {
  // The property starts again for each probe that is missing, and must not repeat this comparison.
  const [difference] = JSON.parse(
    netsplitHost.remembered(
      JSON.stringify([run, { ...history, seen: null }, test.rules.clock_lead_s]),
      () => JSON.stringify(differences_of(run, history, test).slice(0, 1)),
    ),
  );
  if (!difference) return { involved: [] };
  const { seen, shared, created } = history;
  const has_given_up = created === 0 && run.successes.length < run.deliveries.length;
  const involved = Object.entries({
    handlesDuplicates: seen.duplicate,
    handlesReordering: seen.reordering || shared > 0,
    handlesConcurrency: true,
    reportsFailures: seen.swallowed,
    [has_given_up ? 'failsCleanly' : 'recoversOnRetry']: seen.failure,
  })
    .filter(([, applies]) => applies)
    .map(([cause]) => cause);
  const probes = probes_of(run, history, test);
  const fault = involved.find((cause) => !(cause in probes));
  const is_shown_by = (/** @type {Step[]} */ order) =>
    signatures_of_probe(order, test).includes(signature_of(difference));
  if (shared > 0 && is_shown_by([{ kind: 'same_second', number: shared }, ...numbers_to(shared)]))
    return { difference, cause: 'handlesReordering', involved };
  // Without a fault, only a race is left, so its many probes are not needed.
  const cause = involved.find(
    (one) => (one === 'handlesConcurrency' && !fault) || probes[one]?.().some(is_shown_by),
  );
  return { difference, cause: cause ?? fault, involved };
};
