// The module "netsplit/app"; docs/real-code.md is its reference. The loader has already checked the
// options, and has put all that concerns the project's code into the bundle (cli/loader).
import { design } from "netsplit/parts";
import { app_properties } from "./app_properties.js";
import { App, LongLivedApp } from "./process_node.js";
import { Provider, event_distance_us } from "./provider.js";
import { Redis } from "./redis.js";
import { Service } from "./sender.js";
import { SqlDatabase } from "./sql_database.js";
import { Users } from "./users.js";

const project = JSON.parse(netsplitHost.project);

// Only the project's process calls these.
export const stub = () => null;
export const hmac = () => "";
export const signedInUser = () => null;

/** @type {(role: any, name: string) => any} */
const named = (role, name) => Object.defineProperty(role, "name", { value: name });

/**
 * @param {Record<string, any>} options  of the test file
 * @param {string} name  of the sender's node
 * @param {any} role  the sender
 * @param {string[]} causes
 * @param {number} distance_us  between two requests
 */
const test_of = ({ process, ignore = [], strict = [], irregularities, isolation, faultModel, longestFault }, name, role, causes, distance_us) => {
  const { targets, stripe, database, redis } = project;
  const is_long_lived = process === "long-lived";
  const app = Object.defineProperty(named(is_long_lived ? LongLivedApp : App, "App"), "projectCalls", { value: project.calls });
  const sender = role.with({ ...role.options, targets, ignore, strict, irregularities });
  Object.defineProperty(sender, "builtInProperties", { value: app_properties(name, causes, { ignore, strict }, is_long_lived) });
  return design({
    [name]: sender,
    app,
    ...database && { db: SqlDatabase.with({ ...database, ...isolation && { isolation } }) },
    ...redis && { redis: Redis.with(redis) },
    ...stripe && name !== "stripe" && { stripe: stripe_role() },
    ...project.has_services && { services: Service.with(Service.options) },
  }, {
    script: targets.map((/** @type {unknown} */ target, /** @type {number} */ i) =>
      ({ at: `${100_000 + i * distance_us}us`, request: "submit", node: name, arguments: { value: i + 1 } })),
    until: `${targets.length * distance_us + 4 * event_distance_us}us`,
    longestFault: longestFault ?? "1min",
    ...faultModel && { faultModel },
  });
};

const stripe_role = () => named(Provider.with({ ...Provider.options, summaries: project.stripe }), "Stripe");

/** @param {Record<string, any>} options */
export const webhook = (options) => test_of({ irregularities: 1, ...options },
  project.is_from_stripe ? "stripe" : "provider", project.is_from_stripe ? stripe_role() : Provider,
  ["handlesDuplicates", "handlesReordering", "handlesConcurrency", "reportsFailures", "recoversOnRetry"], event_distance_us);

/** @param {Record<string, any>} options */
export const endpoint = (options) => {
  const repeats = project.targets.some((/** @type {any} */ target) => target.repeats);
  const causes = [...repeats ? ["handlesDuplicates"] : [], "handlesConcurrency", "reportsFailures", ...repeats ? ["recoversOnRetry"] : [], "failsCleanly"];
  return test_of({ irregularities: 1, ...options, ...!repeats && { irregularities: 0 } }, "users", Users, causes, 0);
};
