// The property "as if each event were handled once", as one property for each cause, so that `verify`
// shows an example of each. A difference counts for the simplest cause that can produce it.
import { compare_with_references, differences, reference_for, reference_run, remarks, rules_of } from "../outcomes.js";

/** @typedef {import("../outcomes.js").Outcome} Outcome */
/** @typedef {import("../outcomes.js").Rules} Rules */
/** @typedef {(values: number[]) => number[][]} Requests  of a reference run; see Stripe.submit */

const causes = ["handlesDuplicates", "handlesReordering", "handlesConcurrency", "reportsFailures", "recoversOnRetry"];
// Repeating one of these changes nothing: an update of a Stripe object, or of a user in Clerk.
const idempotent_actions = /^\w+ \/v1\/\w+\/[a-z]+_\w+$|^@clerk\/.*\.update\w+$/;
const mixed_orders_events_max = 5;

/** @type {(world: World) => Outcome} */
const outcome_of = ({ parts }) => {
  /** @type {Outcome} */
  const places = {};
  const names = Object.keys(parts);
  for (const table of names.includes("db") ? parts.db.disk.tables.keys() : []) places[table] = parts.db.storedRows(table);
  for (const provider of names.filter((name) => name === "stripe" || name === "services")) {
    for (const { action, id } of parts[provider].effects) {
      const calls = places[`${action}()`] ??= [];
      if (!idempotent_actions.test(action) || calls.at(-1)?.call !== id) calls.push({ call: id });
    }
  }
  return places;
};

/** @param {number} count */
const numbers_to = (count) => Array.from({ length: count }, (unused, i) => i + 1);

// A handler that retrieves an object gets its current state, even if it handles the events in order.
// These are all the ways in which Stripe can be ahead of it.
/** @type {(event: number, created: number, count: number) => number[][]} */
const orders_with_lead = (event, created, count) => event > count ? [[]]
  : numbers_to(count).filter((lead) => lead >= Math.max(event, created)).flatMap((lead) =>
    orders_with_lead(event + 1, lead, count).map((rest) => [...lead > Math.max(event, created) ? [-lead] : [], event, ...rest]));

// Refuses to test a handler that fails or does nothing, and otherwise returns what has no effect.
/** @type {(events: { type: string }[], requests: Requests, rules: Rules) => string[]} */
const check_reference = (events, requests, rules) => {
  /** @type {{ event: number, status: number, _report?: any }[]} */
  const responses = reference_run("early", requests(numbers_to(events.length))).responses;
  const counts = (/** @type {string} */ table) => !rules.is_harmless(table);
  const reports = responses.map(({ event, status, _report: { error, written = [], misses = [], effects } = {} }) => ({
    name: `event ${event} (${events[event - 1].type})`, status, error,
    has_effect: effects || written.some(counts),
    miss: misses.find((/** @type {{ table: string }} */ { table }) => counts(table))?.text,
  }));
  const advice = (/** @type {string} */ miss) => `${miss} found no row; add one to rows, or change the event`;
  for (const { name, status, error, miss } of reports) {
    if (status >= 200 && status < 300) continue;
    netsplitHost.refuse(`even without faults, ${name} gets ${status ? `the status ${status}` : "no response"}` +
      (miss ? `: ${advice(miss)}` : error ? `: ${error}` : ""));
  }
  if (!reports.some((one) => one.has_effect)) {
    const { miss, error } = reports.find((one) => one.miss) ?? reports.find((one) => one.error) ?? {};
    netsplitHost.refuse("the handler changes nothing" + (miss ? `, because ${advice(miss)}`
      : error ? `, and logs: ${error}` : "; give the events the metadata and the fields that it expects"));
  }
  // An update that does nothing for any of the events is not tested either.
  const updates = responses.flatMap(({ _report }) => _report.updates).filter(({ table }) => counts(table));
  const idle_updates = updates.filter(({ offset }) => updates.every((other) => other.offset !== offset || other.why));
  const idle_events = reports.filter(({ has_effect, miss, error }) => !has_effect && (miss || error) && !idle_updates.some(({ text }) => text === miss));
  return [
    ...idle_events.map(({ name, miss, error }) => `${name}: ${miss ? `${miss} found no row` : error}`),
    ...idle_updates.map(({ text, why }) => `${text} ${why}`),
  ];
};

// The places that differ if the events are handled one at a time, in any of these orders.
/** @type {(orders: number[][], count: number, requests: Requests, rules: Rules) => string[]} */
const places_changed_by = (orders, count, requests, rules) => {
  const reference = reference_for(requests(numbers_to(count)));
  return orders.flatMap((order) =>
    differences(reference_run("early", requests(order)).places, reference, rules).map(({ place }) => place));
};

/** @type {(outcome: Outcome, stripe: any, requests: Requests, rules: Rules) => object} */
const judge = (outcome, { _created: count, _seen: seen }, requests, rules) => {
  const all = numbers_to(count);
  const retrieves = reference_run("early", requests(all)).retrieves;
  const orders = !retrieves ? [all] : count > mixed_orders_events_max ? [all, [-count, ...all]] : orders_with_lead(1, 0, count);
  const { major, minor } = compare_with_references(outcome, orders.map(requests), rules);
  if (major.length === 0) return { minor };
  const repeated = !seen.duplicate ? []
    : places_changed_by(all.map((event) => [...all.slice(0, event), ...all.slice(event - 1)]), count, requests, rules);
  const moved = all.slice(0, -1).flatMap((event) => {
    const others = all.filter((other) => other !== event);
    const orders = [[...others, event], [...others.slice(0, event), event, ...others.slice(event)]];
    return seen.duplicate ? [...orders, [...all, event]] : orders;
  });
  const reordered = seen.reordering ? places_changed_by(moved, count, requests, rules) : [];
  const [unexplained] = major.filter(({ place }) => !repeated.includes(place) && !reordered.includes(place));
  if (unexplained) {
    const cause = seen.swallowed ? "reportsFailures" : seen.failure ? "recoversOnRetry" : "handlesConcurrency";
    return { cause, witness: unexplained };
  }
  const stale = major.find(({ place }) => !repeated.includes(place));
  return stale ? { cause: "handlesReordering", witness: stale } : { cause: "handlesDuplicates", witness: major[0] };
};

/** @type {(options: { ignore?: string[], strict?: string[] }, is_long_lived: boolean) => Record<string, (world: World) => any>} */
export const webhook_properties = (options, is_long_lived) => {
  const rules = rules_of(options);
  /** @type {(world: World, cause: string) => any} */
  const witness_of = (world, cause) => {
    const { stripe } = world.parts;
    if (netsplitHost.referenceRun)
      return JSON.stringify({ places: outcome_of(world), responses: stripe._responses, retrieves: stripe._was_asked });
    /** @type {Requests} */
    const requests = (values) => values.map((value) => [stripe.id, value]);
    const idle_events = netsplitHost.remembered("reference", () =>
      JSON.stringify(check_reference(stripe.options.events, requests, rules)));
    if (stripe._pending.length > 0)
      return cause === "recoversOnRetry" && `Stripe keeps retrying event ${stripe._pending[0]}, which is never acknowledged.`;
    netsplitHost.remark(is_long_lived ? remarks.long_lived_process : remarks.fresh_process, String(stripe.options.irregularities));
    for (const text of JSON.parse(idle_events)) netsplitHost.remark(remarks.no_effect, text);
    const outcome = JSON.stringify(outcome_of(world));
    // The intervals of a long-lived process move its clock further than Stripe knows.
    const clock_lead_s = is_long_lived ? rules.clock_lead_s : stripe.clockLead();
    const found = JSON.parse(netsplitHost.remembered(JSON.stringify([stripe._created, stripe._seen, clock_lead_s]) + outcome, () =>
      JSON.stringify(judge(JSON.parse(outcome), stripe, requests, { ...rules, clock_lead_s }))));
    for (const place of found.minor ?? []) netsplitHost.remark(remarks.minor, place);
    return found.cause === cause && found.witness;
  };
  return Object.fromEntries(causes.map((cause) => [cause, (world) => witness_of(world, cause) || undefined]));
};
