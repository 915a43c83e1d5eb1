// Connects comparison.js with the engine's reference runs, which make the same requests one at a time
// and without faults, and with the differences that a test accepts.
import { columns_of, differences, expected_records } from "./comparison.js";
import { late_s } from "./generated_values.js";

/** @typedef {import("./comparison.js").Outcome} Outcome */
/** @typedef {import("./comparison.js").Difference} Difference */
/** @typedef {import("./comparison.js").Rules} Rules */
/** @typedef {[node: number, value: any][]} Requests  of a reference run; a value's JSON has no spaces */
/** @typedef {{ ignore?: string[], mayRepeat?: string[] }} Accepted */

// A name stands for a call if it ends with "()", and otherwise also for all that follows it after a
// dot: the columns of a table, or the calls of a module. A host or a path stands for its requests.
/** @type {(names: string[], place: string) => boolean} */
export const is_listed = (names, place) => names.some((name) => name.endsWith("()") ? name === place
  : `${place.replace("()", "")}.`.startsWith(`${name}.`) || (place.endsWith("()") && place.includes(` ${name}`)));

/** @type {(places: Outcome, ignore?: string[]) => Outcome} */
export const without_ignored = (places, ignore = []) => Object.fromEntries(Object.entries(places)
  .filter(([place]) => !is_listed(ignore, place)).map(([place, records]) => {
    const columns = ignore.filter((name) => name.startsWith(`${place.replace("()", "")}.`))
      .map((name) => name.slice(place.replace("()", "").length + 1));
    return [place, columns.length === 0 ? records : records.map((record) =>
      Object.fromEntries(["#", ...columns_of(record)].filter((one) => !columns.includes(one)).map((one) => [one, record[one]])))];
  }));

/** @type {(accepted: Accepted) => Rules} */
export const rules_of = ({ mayRepeat = [] }) => ({
  may_repeat: (place) => is_listed(mayRepeat, place),
  is_result: () => false,
  keeps_order: () => false,
  clock_lead_s: late_s,
});

// The option that accepts a difference, with the names that the test already lists there.
/** @type {(option: string, name: string, accepted: Record<string, any>) => string} */
export const accepting_line = (option, name, accepted) =>
  `${option}: [${[...accepted[option] ?? [], name].map((one) => JSON.stringify(one)).join(", ")}]`;

/** @type {(difference: Difference) => [option: string, name: string]} */
export const accepting_option = ({ place, column, kind, record }) => !place.endsWith("()")
  ? ["ignore", column === undefined ? place : `${place}.${column}`]
  : [kind === "repeated" || (kind === "reordered" && !record["#"]?.object) ? "mayRepeat" : "ignore", place];

const variants = ["early", "other", "late"];

/** @type {(variant: string, requests: Requests) => string} */
const reference_text = (variant, requests) =>
  netsplitHost.referenceOutcome(
    [variant, ...requests.map(([node, value]) => `${node}:${JSON.stringify(value)}`)].join(" "));

/** @type {(variant: string, requests: Requests) => any} */
export const reference_run = (variant, requests) => {
  const text = reference_text(variant, requests);
  return text.startsWith("{") ? JSON.parse(text) : netsplitHost.refuse(text);
};

// Two properties of a design may ignore different places, so the key is the outcome itself.
/** @type {(requests: Requests) => import("./comparison.js").Expected[]} */
export const expected_in = (requests) =>
  JSON.parse(netsplitHost.remembered(variants.map((variant) => reference_text(variant, requests)).join(), () => {
    const [early, other, late] = variants.map((variant) => reference_run(variant, requests).places);
    return JSON.stringify(expected_records(early, other, late));
  }));

/** @type {(outcome: Outcome, requests: Requests, rules: Rules) => Difference[]} */
export const differences_from_run = (outcome, requests, rules) => differences(outcome, expected_in(requests), rules);

/** @param {Difference[]} all */
const total_harm = (all) => all.reduce((sum, { harm = 1 }) => sum + harm, 0);

// Returns the differences from the most similar of these reference runs.
/** @type {(candidates: Requests[], compare: (requests: Requests) => Difference[]) => Difference[]} */
export const fewest_differences = (candidates, compare) => {
  let fewest = compare(candidates[0]);
  if (fewest.length === 0) return fewest;
  // The property starts again after each missing run, so all are made before any is compared.
  for (const requests of candidates) for (const variant of variants) reference_text(variant, requests);
  for (let i = 1; i < candidates.length && fewest.length > 0; ++i) {
    const found = compare(candidates[i]);
    if (total_harm(found) < total_harm(fewest)) fewest = found;
  }
  return fewest;
};
