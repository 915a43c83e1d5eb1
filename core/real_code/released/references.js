// Lists the reference runs that could explain a run of a project, and compares the run with them. An
// order is the list of steps that Sender.submit gets in a reference run.
import { columns_of, ids_in, quoted, sentence, text_of } from 'netsplit/parts/comparison.js';
import { random_words } from 'netsplit/parts/generated_values.js';
import {
  differences_from_run,
  expected_in,
  fewest_differences,
  reference_run,
} from 'netsplit/parts/outcomes.js';
import { is_response } from './app_outcome.js';
import { delivery_of, number_of } from './senders.js';

/** @typedef {import("./app_outcome.js").Run} Run */
/** @typedef {import("./senders.js").Step} Step */
/** @typedef {import("netsplit/parts/outcomes.js").Requests} Requests */
/** @typedef {import("netsplit/parts/comparison.js").Difference} Difference */
/**
 * @typedef {object} Test
 * @property {(order: Step[]) => Requests} requests  of the reference run with this order
 * @property {import("netsplit/parts/comparison.js").Rules} rules
 * @property {number[]} choosers  the requests whose outcome depends on a random choice
 */

const mixed_orders_events_max = 5;
const independent_orders_max = 24;
const early_deliveries = 5; // whose random choices are tried, beside those of the last two

/** @param {number} count */
export const numbers_to = (count) => Array.from({ length: count }, (unused, i) => i + 1);

/** @type {(order: Step[], value: Step, from?: number) => Step[][]} */
const with_inserted = (order, value, from = 0) =>
  numbers_to(order.length + 1 - from).map((offset) => [
    ...order.slice(0, from + offset - 1),
    value,
    ...order.slice(from + offset - 1),
  ]);

/** @type {(step: Step, number: number) => boolean} */
const is_request = (step, number) => typeof step === 'number' && number_of(step) === number;

// The orders in which events overtake only events about other objects. Those with fewer moved events
// come first, and all with one moved event are listed.
/** @type {(count: number, keeps_order: Test["rules"]["keeps_order"]) => number[][]} */
const independent_orders = (count, keeps_order) => {
  const orders = new Map([[String(numbers_to(count)), numbers_to(count)]]);
  for (const order of orders.values()) {
    // the loop also visits the orders that it adds
    if (orders.size >= independent_orders_max) break;
    for (const [from, event] of order.entries()) {
      for (let to = from + 1; to < count && !keeps_order(event, order[to]); ++to) {
        const moved = [
          ...order.slice(0, from),
          ...order.slice(from + 1, to + 1),
          event,
          ...order.slice(to + 1),
        ];
        orders.set(String(moved), moved);
      }
    }
  }
  return [...orders.values()];
};

/** @type {(upTo: number) => Step} */
const create = (upTo) => ({ kind: 'create', upTo });

// A handler that retrieves an object gets its current state, even if it handles the events in order.
// These are all the ways in which Stripe can be ahead of it.
/** @type {(event: number, created: number, count: number) => Step[][]} */
const orders_with_lead = (event, created, count) =>
  event > count
    ? [[]]
    : numbers_to(count)
        .filter((lead) => lead >= Math.max(event, created))
        .flatMap((lead) =>
          orders_with_lead(event + 1, lead, count).map((rest) => [
            ...(lead > Math.max(event, created) ? [create(lead)] : []),
            event,
            ...rest,
          ]),
        );

// An order in which the handler only leaves changes out has made it drop an event, which explains nothing.
/** @type {(order: number[], usual: number[], test: Test) => boolean} */
const drops_event = (order, usual, { requests }) => {
  /** @type {string[][]} */
  const [made, expected] = [order, usual].map((one) =>
    reference_run('early', requests(one)).responses.flatMap(
      (/** @type {any} */ { _report }) => _report?.changes ?? [],
    ),
  );
  const count = (/** @type {string[]} */ changes, /** @type {string} */ name) =>
    changes.filter((one) => one === name).length;
  return (
    made.length < expected.length &&
    made.every((name) => count(made, name) <= count(expected, name))
  );
};

/** @type {(count: number, history: { shared: number, day: number }, test: Test) => Step[][]} */
export const event_orders = (count, { shared, day }, test) => {
  /** @type {Step[][]} */
  const orders = independent_orders(count, test.rules.keeps_order).filter(
    (order) => !drops_event(order, numbers_to(count), test),
  );
  if (reference_run('early', test.requests(orders[0])).retrieves) {
    orders.push(...orders.map((order) => [create(count), ...order]));
    if (count <= mixed_orders_events_max)
      orders.push(...orders_with_lead(1, 0, count).slice(1, -1));
  }
  // If the dates of the events move with the clock, a date that the handler stores may differ a little.
  return (
    day > 0
      ? orders.flatMap((order) => with_inserted(order, { kind: 'next_day' }).reverse())
      : orders
  ).map((order) => (shared > 0 ? [{ kind: 'moving_dates' }, ...order] : order));
};

// Every order of the requests, with each unsuccessful one either made or left out.
/** @type {(numbers: number[], successes: number[]) => number[][]} */
const orders_of = (numbers, successes) => [
  ...numbers.flatMap((first) =>
    orders_of(
      numbers.filter((other) => other !== first),
      successes,
    ).map((rest) => [first, ...rest]),
  ),
  ...(numbers.some((number) => successes.includes(number)) ? [] : [[]]),
];

// If time has passed in the run, it may also pass between the requests of a reference run.
/** @type {(run: Run, history: { waited_s: number, has_expiry: boolean }) => Step[][]} */
export const request_orders = ({ deliveries, successes }, { waited_s, has_expiry }) => {
  const orders = orders_of(
    numbers_to(deliveries.length).filter((number) => deliveries[number - 1] > 0),
    successes,
  );
  /** @type {Step[]} */
  const wait = has_expiry ? [{ kind: 'expire_keys' }] : [];
  if (waited_s > 0) wait.push({ kind: 'wait', seconds: waited_s });
  return [
    ...orders,
    ...(wait.length > 0
      ? orders.map((order) => order.flatMap((number, i) => (i > 0 ? [...wait, number] : [number])))
      : []),
  ];
};

// Whether other random numbers give the request another outcome, beyond other ids.
/** @type {(number: number, test: Pick<Test, "requests" | "rules">) => boolean} */
export const makes_choice = (number, { requests, rules }) =>
  [numbers_to(number - 1), []].some((before) =>
    [2, 3, 4].some((delivery) => {
      const { places } = reference_run(
        'early',
        requests([...before, delivery_of(number, delivery)]),
      );
      return differences_from_run(places, requests([...before, number]), rules).length > 0;
    }),
  );

// A request may have the random numbers of any delivery that was sent before its first acknowledgement.
/** @type {(order: Step[], run: Run, choosers: number[]) => Step[][]} */
const with_random_numbers = ([first, ...rest], run, choosers) => {
  if (first === undefined) return [[]];
  const orders = with_random_numbers(rest, run, choosers);
  if (typeof first !== 'number' || !choosers.includes(first))
    return orders.map((others) => [first, ...others]);
  const sent =
    run.acknowledged.find(([value]) => number_of(value) === first)?.[1] ??
    run.deliveries[first - 1];
  const values = numbers_to(sent)
    .filter((one) => one <= early_deliveries || one >= sent - 1)
    .map((one) => delivery_of(first, one));
  return orders.flatMap((others) => values.map((value) => [value, ...others]));
};

// A random value that an acknowledged delivery has stored must survive, if it does so in the reference run.
/** @type {(run: Run, order: Step[], test: Test) => Difference[]} */
const replaced_values = ({ places, former, acknowledged }, order, { requests }) => {
  const kept = JSON.stringify(
    Object.entries(places).filter(([place]) => !place.endsWith('()') && !is_response(place)),
  );
  const gone = former.filter((word) => !kept.includes(word));
  return gone.length === 0
    ? []
    : acknowledged.flatMap(([own]) => {
        /** @type {import("netsplit/parts/comparison.js").Outcome[]} The delivery's own random values are in only the first. */
        const [with_own, with_other] = [own, own + 100].map(
          (value) =>
            reference_run(
              'early',
              requests(order.map((one) => (is_request(one, number_of(own)) ? value : one))),
            ).places,
        );
        const words = gone.filter((word) => !JSON.stringify(with_other).includes(word));
        return Object.entries(with_own)
          .filter(([place]) => !place.endsWith('()') && !is_response(place))
          .flatMap(([place, records]) =>
            records.flatMap((record) =>
              columns_of(record)
                .filter((column) =>
                  random_words(text_of(record[column])).some((word) => words.includes(word)),
                )
                .map((column) => ({
                  place,
                  column,
                  record,
                  kind: /** @type {const} */ ('replaced'),
                  ...sentence`${`${place}.${column}`} was ${quoted(record[column])} for an acknowledged request, but a duplicate has replaced it.`,
                })),
            ),
          );
      });
};

// If the first response was lost, a user gets the response to a duplicate. That may say something else,
// but must have the same generated ids.
/** @type {(order: Step[], run: Run, test: Test) => Step[][]} */
const with_duplicates = (order, { deliveries, successes }, { requests }) => {
  /** @type {(one: Step[], number: number) => string} */
  const ids_for = (one, number) =>
    String(
      [
        ...new Set(
          ids_in(expected_in(requests(one)).filter(({ place }) => place === `request ${number}`)),
        ),
      ].sort(),
    );
  return successes
    .filter((number) => deliveries[number - 1] > 1)
    .reduce(
      (orders, number) =>
        orders.flatMap((one) => {
          const repeated = with_inserted(
            one,
            number,
            one.findIndex((step) => is_request(step, number)) + 1,
          );
          return [
            one,
            ...repeated.filter((longer) => ids_for(longer, number) === ids_for(one, number)),
          ];
        }),
      [order],
    );
};

// Returns the differences from the reference run that is most like the run.
/** @type {(run: Run, orders: Step[][], test: Test) => Difference[]} */
export const closest_differences = (run, orders, test) => {
  const compare = (/** @type {Requests} */ requests) =>
    differences_from_run(run.places, requests, test.rules);
  const compare_responses = (/** @type {Requests} */ requests) =>
    compare(requests).filter(({ place }) => is_response(place));
  const closest_of = (/** @type {Step[][]} */ candidates) =>
    fewest_differences(candidates.map(test.requests), (requests) => {
      const order = requests.map(([, value]) => value);
      const found = compare(requests);
      // The rows and effects are those of this order, so duplicates can explain only the responses.
      const is_explained =
        found.length === 0 ||
        (found.every(({ place }) => is_response(place)) &&
          fewest_differences(
            with_duplicates(order, run, test).map(test.requests),
            compare_responses,
          ).length === 0);
      return is_explained ? replaced_values(run, order, test) : found;
    });
  const found = closest_of(orders);
  return found.length === 0 || test.choosers.length === 0
    ? found
    : closest_of(orders.flatMap((order) => with_random_numbers(order, run, test.choosers)));
};
