// The module "netsplit/app"; docs/real-code.md is its reference. The loader has already checked the
// options, and has put all that concerns the project's code into the bundle (cli/loader).
import { design } from "netsplit/parts";
import { App, LongLivedApp } from "./process_node.js";
import { SqlDatabase } from "./sql_database.js";
import { Service, Stripe, event_distance_us } from "./stripe.js";
import { webhook_properties } from "./webhook_properties.js";

const project = JSON.parse(netsplitHost.project);

// Only the project's process calls a replacement.
export const stub = () => null;

/** @param {Record<string, any>} options */
export const webhook = ({ process, irregularities = 1, ignore, strict, isolation, faultModel, longestFault }) => {
  const is_long_lived = process === "long-lived";
  const app = is_long_lived ? LongLivedApp : App;
  const stripe = Stripe.with({ ...Stripe.options, events: project.events, irregularities });
  Object.defineProperties(app, { name: { value: "App" }, projectCalls: { value: project.calls } });
  Object.defineProperty(stripe, "builtInProperties", { value: webhook_properties({ ignore, strict }, is_long_lived) });
  return design({
    stripe,
    app,
    ...project.database && { db: SqlDatabase.with({ ...project.database, ...isolation && { isolation } }) },
    ...project.replaces && { services: Service.with(Service.options) },
  }, {
    script: project.events.map((/** @type {unknown} */ event, /** @type {number} */ i) =>
      ({ at: `${100_000 + i * event_distance_us}us`, request: "submit", node: "stripe", arguments: { value: i + 1 } })),
    until: `${(project.events.length + 4) * event_distance_us}us`,
    longestFault: longestFault ?? "1min",
    ...faultModel && { faultModel },
  });
};
