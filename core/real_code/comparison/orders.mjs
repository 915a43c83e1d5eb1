// Lists the orders of the requests that could explain a run. A request that was acknowledged before
// another one began precedes that one.

import { numbers_to, steps_of } from './references.mjs';

/** @typedef {import('./reference_run.mjs').Step} Step */
/** @typedef {import('./references.mjs').References} References */
/** @typedef {(earlier: number, later: number) => boolean} Precedes */
/**
 * @typedef {object} History  what the sender and the stores have noted about a run
 * @property {number[][]} after  for each request, those that were acknowledged before it began
 * @property {number} created  the number of events, or 0 if the requests are from users
 * @property {number} shared  the event that has the second of an earlier one, or 0
 * @property {number} day  1 if some idempotency keys have expired
 * @property {boolean} has_expiry  Redis was used after a key had expired
 * @property {boolean} has_failure  some call or response has failed
 * @property {string} [start]  the hash of other initial rows
 * @property {number} [later_ms]  than usual the first request starts
 */

/** @type {History} */
export const empty_history = {
  after: [],
  created: 0,
  shared: 0,
  day: 0,
  has_expiry: false,
  has_failure: false,
};

const independent_orders_max = 24;

/** @type {(numbers: number[], precedes: Precedes) => number[] | undefined} Nothing if there is a cycle. */
function first_order(numbers, precedes) {
  if (numbers.length === 0) return [];
  const first = numbers.find((one) => !numbers.some((other) => precedes(other, one)));
  const rest =
    first &&
    first_order(
      numbers.filter((one) => one !== first),
      precedes,
    );
  return first && rest ? [first, ...rest] : undefined;
}

/** @type {(first: number[], precedes: Precedes) => number[][]} All with one moved event are listed. */
function orders_from(first, precedes) {
  const orders = new Map([[String(first), first]]);
  // This loop also visits the orders that it adds.
  for (const order of orders.values()) {
    if (orders.size >= independent_orders_max) break;
    for (const [from, event] of order.entries()) {
      for (let to = from + 1; to < order.length && !precedes(event, order[to]); ++to) {
        const moved = order.toSpliced(from, 1).toSpliced(to, 0, event);
        orders.set(String(moved), moved);
      }
    }
  }
  return [...orders.values()];
}

/** @type {(references: References, order: number[]) => Promise<boolean>} Such an order explains nothing. */
async function drops_event(references, order) {
  const changes_in = async (/** @type {number[]} */ one) => {
    const { requests } = await references.run({ steps: steps_of(one) });
    return requests.flatMap(({ response }) => response._report.changes);
  };
  const [made, expected] = [await changes_in(order), await changes_in(numbers_to(order.length))];
  const count = (/** @type {string[]} */ changes, /** @type {string} */ name) =>
    changes.filter((one) => one === name).length;
  return (
    made.length < expected.length &&
    made.every((name) => count(made, name) <= count(expected, name))
  );
}

/** @type {(references: References, count: number, after?: number[][]) => Promise<number[][]>} */
export async function event_orders(references, count, after = []) {
  /** @type {Precedes} */
  const is_related = (earlier, later) => references.keeps_order(earlier, later);
  /** @type {Precedes} */
  const precedes = (earlier, later) =>
    is_related(earlier, later) ||
    (Boolean(after[later - 1]?.includes(earlier)) && !is_related(later, earlier));
  const created = numbers_to(count);
  const first = first_order(created, precedes);
  const orders = [created]; // the order of their creation is right however they arrive
  for (const order of first ? orders_from(first, precedes) : orders_from(created, is_related)) {
    const is_other = String(order) !== String(created);
    if (is_other && !(await drops_event(references, order))) orders.push(order);
  }
  return orders;
}

/** @type {(references: References, history: History) => Promise<Step[][]>} */
export async function event_plans(references, { created, after, shared, day }) {
  const shift = references.test.targets[shared - 1]?.sharedShift;
  const plans = (await event_orders(references, created, after)).map((order) =>
    order.map((number) => (number === shared ? { number, shift } : { number })),
  );
  if (day === 0) return plans;
  const with_next_day = (/** @type {Step[]} */ steps, /** @type {number} */ count) =>
    steps.map((step, i) => (i < count ? step : { ...step, day }));
  return plans.flatMap((steps) =>
    numbers_to(created)
      .reverse()
      .map((count) => with_next_day(steps, count)),
  );
}

/** @type {(numbers: number[], required: number[], after: number[][]) => number[][]} The others may be left out. */
function request_orders(numbers, required, after) {
  const may_be_first = (/** @type {number} */ one) =>
    !numbers.some((other) => after[one - 1]?.includes(other));
  const orders = numbers.filter(may_be_first).flatMap((first) =>
    request_orders(
      numbers.filter((one) => one !== first),
      required,
      after,
    ).map((rest) => [first, ...rest]),
  );
  return numbers.some((one) => required.includes(one)) ? orders : [...orders, []];
}

/** @type {(steps: Step[]) => Step[][]} The keys may expire between any two requests. */
const with_expiries = ([first, ...rest]) =>
  rest.length === 0
    ? [first ? [first] : []]
    : with_expiries(rest).flatMap(([next, ...others]) => [
        [first, next, ...others],
        [first, { ...next, expires_keys: true }, ...others],
      ]);

/** @type {(steps: Step[], number: number) => Step[][]} A failed attempt holds its locks for some steps. */
function with_failed_attempt(steps, number) {
  const own = steps.findIndex((step) => step.number === number);
  const end = own < 0 ? steps.length : own;
  return numbers_to(end).flatMap((position) =>
    numbers_to(end + 1 - position).map((held_for) =>
      steps.toSpliced(position - 1, 0, { number, held_for }),
    ),
  );
}

/**
 * @param {number[]} deliveries
 * @param {number[]} required  the requests whose responses are compared
 * @param {History} history
 * @param {boolean} skips_locked_rows  a request then notices one that fails later
 * @returns {Step[][]}
 */
export function request_plans(deliveries, required, { after, has_expiry }, skips_locked_rows) {
  const sent = numbers_to(deliveries.length).filter((number) => deliveries[number - 1] > 0);
  const orders = request_orders(sent, required, after).map(steps_of);
  const plans = has_expiry ? orders.flatMap(with_expiries) : orders;
  if (!skips_locked_rows) return plans;
  const failed = sent.filter((number) => !required.includes(number) || deliveries[number - 1] > 1);
  return [
    ...plans,
    ...failed.flatMap((number) => plans.flatMap((steps) => with_failed_attempt(steps, number))),
  ];
}
