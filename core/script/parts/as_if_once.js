// The property "as if each request ran once" for a design with clients.
import {
  accepting_line, accepting_option, differences_from_run, fewest_differences, rules_of, without_ignored,
} from "./outcomes.js";

/** @typedef {import("./comparison.js").Outcome} Outcome */
/** @typedef {{ request: [node: number, value: number], is_confirmed: boolean }} ClientCall */

const calls_max = 5;

/** @type {(world: World) => [string, any][]} */
const named_nodes = (world) => Object.values(world.parts).flat().map((node) => [node.name, node]);

/** @type {(node: any) => boolean} */
const is_client = (node) => "confirmed" in node && "submit" in node;

// The rows of the databases, the effects of the providers, and the results of the confirmed calls.
/** @type {(world: World) => Outcome} */
const outcome_of = (world) => {
  /** @type {Outcome} */
  const places = {};
  for (const [name, node] of named_nodes(world)) {
    if ("storedRows" in node && "Commit" in node) {
      for (const table of node.disk.tables.keys()) places[`${name}.${table}`] = node.storedRows(table);
    } else if ("effects" in node && "Perform" in node) {
      for (const { action, ...effect } of node.effects) (places[`${name}.${action}()`] ??= []).push(effect);
    } else if (is_client(node)) {
      places[`${name}.results`] = node.confirmed.map((/** @type {number} */ id) => {
        const result = node.results[id] ?? null;
        return { ...typeof result === "object" && !Array.isArray(result) ? result : { result }, call: id };
      });
    }
  }
  return places;
};

/** @type {(world: World) => ClientCall[]} */
const calls_of = (world) => named_nodes(world).flatMap(([, node]) =>
  !is_client(node) ? []
    : [...new Set([...node.confirmed, ...node.refused, ...node.unknown])].sort((a, b) => a - b)
      .map((value) => ({ request: [node.id, value], is_confirmed: node.confirmed.includes(value) })));

// Every order of the calls, with each unconfirmed call either made or left out.
/** @type {(calls: ClientCall[]) => ClientCall["request"][][]} */
const orders_of = (calls) => [
  ...calls.flatMap((first) =>
    orders_of(calls.filter((call) => call !== first)).map((rest) => [first.request, ...rest])),
  ...calls.some((call) => call.is_confirmed) ? [] : [[]],
];

/** @type {typeof import("netsplit/parts").asIfOnce} */
export const asIfOnce = (options) => {
  const given = checkedOptions("asIfOnce", options, ["ignore", "mayRepeat", "strict"]);
  if (given.strict) noteMistake("asIfOnce needs no option strict, because every difference fails: remove it", "strict");
  const subject = "the list of rows and effects";
  noteSelector(subject);
  return (world) => {
    const places = without_ignored(outcome_of(world), given.ignore);
    if (netsplitHost.referenceRun) return JSON.stringify({ places });
    const calls = calls_of(world);
    if (calls.length > calls_max)
      throw new TypeError(`asIfOnce tries every order of the calls, so it allows at most ${calls_max} calls`);
    const clients = named_nodes(world).filter(([, node]) => is_client(node)).map(([name]) => `${name}.results`);
    const is_result = (/** @type {string} */ place) => clients.includes(place);
    noteSelector(subject, Object.entries(places).some(([place, list]) => !is_result(place) && list.length > 0));
    const rules = { ...rules_of(given), is_result };
    const [found] = JSON.parse(netsplitHost.remembered(JSON.stringify([given, calls, places]), () => {
      const outcome = JSON.parse(JSON.stringify(places));
      return JSON.stringify(fewest_differences(orders_of(calls), (order) => differences_from_run(outcome, order, rules)));
    }));
    return found && { ...found, _accept: `asIfOnce({ ${accepting_line(...accepting_option(found), given)} })` };
  };
};
