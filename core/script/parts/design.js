// Completes a list of nodes to a scenario, with the clients' calls, a network and a fault model.
import { Part } from "netsplit/parts";

const shortest_fault_bound_us = 60_000_000;
const shortest_run_us = 10_000_000;
const calls_max = 30_000;  // listing many more would exceed the step limit of a script
const last_call_us = 7_000_000;  // enough for two attempts that time out

/** @param {number} us */
const duration = (us) => `${us}us`;

/** @typedef {{ name: string, role: any, count: number, entry: any }} NodeGroup */

/** @type {(name: string, entry: any) => NodeGroup[]} */
const groups_of = (name, entry) => {
  const [role, count = 1] = Array.isArray(entry) ? entry : [entry?.role ?? entry, entry?.count];
  if (typeof role !== "function")
    throw new TypeError(`the node ${name} needs a class: ${name}: Shop, or ${name}: [Shop, 2]`);
  if (!is_a(role, Part)) return [{ name, role, count, entry }];
  if (count > 1 && !is_client(role)) {
    throw new TypeError(
      `${name} is a part, which has one instance: only services and clients form groups`);
  }
  if (is_client(role) && typeof role.options.call !== "function") {
    throw new TypeError(
      `${name} needs a call: Client.with({ call: ({ shop }, n) => shop.Order({ n }) })`);
  }
  return [{ name, role, count, entry }, ...Object.entries(role.companions())
    .flatMap(([suffix, companion]) => groups_of(`${name}_${suffix}`, companion))];
};

/** @type {(role: any, base: Function) => boolean} */
const is_a = (role, base) => role === base || role.prototype instanceof base;

// A copy of client.js does not extend Client, so a client is recognized by its members.
/** @type {(role: any) => boolean} */
const is_client = (role) => "call" in role.options && role.requests?.submit !== undefined;

// A client whose `at` is a range makes its first call at the beginning of that range.
/** @type {(name: string, at: any) => number} */
const first_call_us = (name, at) => {
  if (!Array.isArray(at)) return microseconds(at);
  if (at.length !== 2 || microseconds(at[0]) > microseconds(at[1]))
    throw new TypeError(`the option at of ${name} needs a time, or a range such as ["1s", "5min"]`);
  return microseconds(at[0]);
};

// `verify` varies what design() has filled in. A copy, which the design may change, loses the mark.
/** @type {<T>(value: T, mark: unknown) => T} */
const marked_as_default = (value, mark) => Object.defineProperty(value, "unstated", { value: mark });

/** @type {(group: NodeGroup) => { at: number, node: string, n: number }[]} */
const calls_of = ({ name, role: { options }, count }) =>
  Array.from({ length: options.calls * count }, (unused, i) => ({
    at: first_call_us(name, options.at) + Math.floor(i / count) * microseconds(options.every),
    node: count > 1 ? `${name}${i % count + 1}` : name,
    n: i + 1,
  }));

/** @param {any} entry  of a schedule */
const makes_calls = (entry) => entry?.request !== undefined || entry?.traffic !== undefined;

/** @type {typeof import("netsplit/parts").design} */
export const design = (nodes, { longestFault, clockSkew, ...changes } = {}) => {
  const groups = Object.entries(nodes).flatMap(([name, entry]) => groups_of(name, entry));
  const parts = groups.filter(({ role }) => is_a(role, Part));
  const services = groups.filter((group) => !parts.includes(group)).map(({ name }) => name);
  const clients = parts.filter(({ role }) => is_client(role));
  const call_count = clients.reduce((sum, { role, count }) => sum + role.options.calls * count, 0);
  if (call_count > calls_max) {
    throw new TypeError(`the clients make ${call_count} calls, but the limit is 30,000 calls in ` +
      "a design, and 100,000 entries in the schedule of a JSON file");
  }
  const calls = clients.flatMap(calls_of);
  const timeouts = parts.flatMap(({ role }) =>
    role.timeouts.map((/** @type {string} */ name) => microseconds(role.options[name])));
  const maxDuration = duration(longestFault !== undefined ? microseconds(longestFault)
    : Math.max(shortest_fault_bound_us, 2 * Math.max(...timeouts)));
  // A service crashes unless it says otherwise. Every part inherits a value.
  const crashing = [...groups.filter((group) => !parts.includes(group)), ...parts]
    .filter(({ role }) => role.crashes ?? true).map(({ name }) => name);
  const skew = clockSkew === undefined ? {}
    : { clockStep: { nodes: services, maxDuration: duration(microseconds(clockSkew)) } };
  if (calls.length > 0 && Array.isArray(changes.script) && !changes.script.some(makes_calls)) {
    noteMistake("the option script replaces the clients' calls, so no client calls: write " +
      "const base = design(…), and export { ...base, script: [...base.script, …] }", "script");
  }
  return {
    nodes: Object.fromEntries(groups.map(({ name, entry }) => [name, entry])),
    network: { latency: "50ms" },
    speed: "0.25x",
    until: duration(Math.max(shortest_run_us, ...calls.map(({ at }) => at + last_call_us))),
    script: calls.map(({ at, node, n }) =>
      marked_as_default(
        { at: duration(at), request: "submit", node, arguments: { value: n } }, calls.length)),
    faultModel: marked_as_default({
      crash: crashing.length > 0 && { nodes: crashing, maxDuration },
      pause: services.length > 0 && { nodes: services, maxDuration },
      loss: true,
      reorder: { maxDuration },
      ...skew,
    }, Object.entries({ longestFault, clockSkew, faultModel: undefined })
      .filter(([, value]) => value === undefined).map(([name]) => name)),
    ...changes,
  };
};
