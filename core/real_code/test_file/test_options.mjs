// Reads and checks the options of a test file's webhook() or endpoint().

import { dirname, resolve } from 'node:path';
import { runInNewContext } from 'node:vm';
import { start_ms } from '../process/start_time.js';
import { test_file_plugin } from '../project/bundle.mjs';
import { literal_text, nodes_of } from '../project/call_sites.mjs';
import {
  check_keys,
  InputError,
  is_file,
  project_root,
  read_source,
  relative_path,
  throw_build_error,
} from '../project/input.mjs';
import { service_name } from '../project/modules.mjs';

/** @typedef {Record<string, any>} Options */
/**
 * @typedef {object} Target  of an event or a request
 * @property {number} route  its index
 * @property {string} method
 * @property {string} path
 * @property {string} [export]
 * @property {string} callee  with `label`, the request as a finding shows it
 * @property {string} label
 * @property {boolean} [repeats]
 * @property {number[]} [statuses]  that count as a success, besides those below 400
 */

const events_max = 12;
const requests_max = 4; // a reference run is made for each of their orders
const target_options = ['route', 'export', 'method', 'path'];
const common_options = [
  ...target_options,
  'env',
  'rows',
  'redis',
  'objects',
  'responses',
  'replace',
  'setup',
  'ignore',
  'mayRepeat',
  'mayReorder',
  'mayFail',
  'failures',
  'untested',
  'variations',
  'process',
  'irregularities',
  'schema',
  'assumePostgres',
  'startTime',
  'isolation',
  'faultModel',
  'longestFault',
];

const property_groups = ['always', 'eventually', 'finally', 'sometimes', 'budget'];

const removed_options = {
  strict: 'every difference fails',
  procedures: 'the functions in your migrations run',
  unique: 'the keys come from your migrations',
  plainFormats: 'Intl is that of Node.js',
};

/** @param {Options} options */
export const clock_offset_ms = ({ startTime }) =>
  startTime ? Date.parse(startTime) - start_ms : 0;

/** @type {(condition: unknown, message: string) => void} */
function require(condition, message) {
  if (!condition) throw new InputError(message);
}

/** @param {unknown} value */
const is_record = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Evaluates the test file, without Node's globals.
 * @type {(tools: import('../project/tools.mjs').Tools, file: string) => Promise<Options>}
 */
export async function options_in(tools, file) {
  const api = `const keep = (kind) => (given) => { globalThis.options = { ...given, kind }; return {}; };
    export const webhook = keep("webhook"), endpoint = keep("endpoint"), stub = () => () => {}, hmac = () => "", signedInUser = () => null;`;
  const { outputFiles } = await tools.esbuild
    .build({
      entryPoints: [file],
      globalName: 'test',
      bundle: true,
      write: false,
      logLevel: 'silent',
      plugins: [test_file_plugin({ contents: api })],
    })
    .catch(throw_build_error);
  /** @type {{ options?: Options, test?: Options }} */
  const globals = {};
  try {
    runInNewContext(outputFiles[0].text, globals, { timeout: 5000 });
    // Node.js reports a rejected promise before it runs an immediate.
    await new Promise((resolve, reject) => {
      process.once('unhandledRejection', reject);
      setImmediate(() => resolve(process.off('unhandledRejection', reject)));
    });
  } catch (error) {
    throw new InputError(`${file}: ${error}`);
  }
  if (!globals.options || !globals.test?.scenario)
    throw new InputError(
      `${file}: expected export const scenario = webhook({ route, events }) or endpoint({ route, requests })`,
    );
  check_exports(tools, file, globals.test);
  return globals.options;
}

/**
 * The interpreter reports a misnamed group of properties, but takes any function for a role or a helper.
 * @type {(tools: import('../project/tools.mjs').Tools, file: string, exported: Options) => void}
 */
function check_exports(tools, file, exported) {
  for (const [name, value] of Object.entries(exported)) {
    const is_suspect = typeof value === 'function' || property_groups.some((one) => value?.[one]);
    if (!is_suspect || /^(views|history|linked|operations)$/.test(name)) continue;
    const uses = nodes_of(tools, file, read_source(file)).filter((node) => node.name === name);
    const is_checked = property_groups.includes(name) ? typeof value === 'object' : uses.length > 1;
    const advice = 'write properties as in export const always = { solvent: (world) => … }';
    require(is_checked, `${file}: nothing checks the export ${name}: ${advice}`);
  }
}

/** @param {Options} options */
function check_events({ events, env = {} }) {
  require(Array.isArray(events) &&
    events.length > 0 &&
    events.length <=
      events_max, `events must list 1 to ${events_max} events, such as ["checkout.session.completed"]`);
  const with_body = events.filter((/** @type {any} */ event) => event?.body !== undefined);
  require(with_body.length === 0 ||
    with_body.length === events.length, 'either all events are from Stripe, or all have a body');
  for (const event of with_body)
    check_keys('an event with a body', event, ['body', 'headers', 'about']);
  require(with_body.length > 0 ||
    Object.values(env).some((value) =>
      value.startsWith('whsec_'),
    ), 'env has no signing secret: give the variable that the handler passes to constructEvent a value such as "whsec_test"');
}

/** @param {Options} options */
function check_requests({ requests }) {
  require(Array.isArray(requests) &&
    requests.length > 0 &&
    requests.length <= requests_max &&
    requests.every(
      is_record,
    ), `requests must list 1 to ${requests_max} requests, such as [{ body: { item: 1 } }]`);
  for (const request of requests) {
    check_keys('a request', request, [
      ...target_options,
      'body',
      'headers',
      'params',
      'user',
      'arguments',
      'repeats',
      'status',
    ]);
    require([request.status ?? []]
      .flat()
      .every(
        (one) => Number.isInteger(one) && one >= 200 && one < 600,
      ), 'status must be a status or a list of them, as in status: [401, 429]');
    require(request.user === undefined ||
      request.user?.id !== undefined, 'a user needs an id, as in user: { id: "user_1" }');
    require(Array.isArray(request.arguments ?? []), 'arguments must be a list');
  }
}

/** @param {Options} options */
export function check_options({ kind, ...options }) {
  for (const [name, reason] of Object.entries(removed_options))
    require(options[name] ===
      undefined, `the option ${name} no longer exists, because ${reason}: remove it`);
  check_keys(`${kind}()`, options, [kind === 'webhook' ? 'events' : 'requests', ...common_options]);
  const {
    env = {},
    ignore = [],
    mayRepeat = [],
    mayReorder = [],
    failures = [],
    untested = [],
    redis = {},
    responses = {},
    irregularities = 1,
    process = 'fresh',
  } = options;
  for (const name of ['env', 'rows', 'redis', 'objects', 'responses', 'replace'])
    require(options[name] === undefined || is_record(options[name]), `${name} must be an object`);
  require(Object.values({ ...env, ...redis }).every(
    (value) => typeof value === 'string',
  ), 'each value in env and in redis must be a string');
  for (const name of ['mayFail', 'variations'])
    require(typeof (options[name] ?? true) === 'boolean', `${name} must be true or false`);
  (kind === 'webhook' ? check_events : check_requests)(options);
  require([ignore, mayRepeat, mayReorder, failures, untested].every(
    (list) => Array.isArray(list) && list.every((name) => typeof name === 'string' && name !== ''),
  ), 'ignore, mayRepeat, mayReorder, failures and untested must be lists of strings that are not empty, as in ignore: ["AuditLog", "User.syncedAt"]');
  require(options.startTime === undefined ||
    (/Z$/.test(options.startTime) &&
      clock_offset_ms(options) >=
        0), 'startTime must be a time in UTC from 2026 onwards, such as "2026-01-01T12:00:00Z"');
  require(/^(undefined|read committed|snapshot|repeatable read|serializable)$/.test(
    options.isolation,
  ), 'isolation must be "read committed", "repeatable read" or "serializable"');
  for (const route of Object.keys(responses))
    require(/^[A-Z]+ (\/v1\/|https?:\/\/)[^?]*$/.test(
      route,
    ), `responses has "${route}": expected a method and an address without a query, such as "POST https://api.example.com/orders"`);
  require([options.schema ?? []]
    .flat()
    .every((path) => typeof path === 'string'), 'schema must be a path, or a list of paths');
  require(['fresh', 'long-lived'].includes(process), 'process must be "fresh" or "long-lived"');
  require(Number.isInteger(irregularities) &&
    irregularities >= 0, 'irregularities must be a count, such as 2');
}

/** @type {(options: Options, option: string) => string[]} A module may be listed by its key in `replace`. */
export const accepted_names = (options, option) =>
  (options[option] ?? []).map((/** @type {string} */ name) =>
    name in (options.replace ?? {}) ? service_name(name) : name,
  );

/**
 * Any name that is not that of a response, a service or a key must be a table or a column.
 * @type {(options: Options, catalog?: import('../servers/catalog.mjs').Catalog) => void}
 */
export function check_accepted(options, catalog) {
  const tables = catalog?.tables ?? [];
  const modules = Object.keys(options.replace ?? {}).map(service_name);
  const hosts = Object.keys(options.responses ?? {}).flatMap(
    (one) => one.match(/(?<=:\/\/)[^/]+/) ?? [],
  );
  const others = /^(body|location|cookies|status|request \d|redis|stripe)(\.|$)|\(\)$|\/|^[A-Z]+ /;
  /** @type {(name: string, whole: string) => boolean} */
  const is_in = (name, whole) => `${name}.`.startsWith(`${whole}.`);
  for (const option of ['ignore', 'mayRepeat', 'mayReorder']) {
    for (const name of accepted_names(options, option)) {
      if (others.test(name) || modules.some((one) => is_in(name, one))) continue;
      if (hosts.some((host) => host.startsWith(name) || host.includes('*'))) continue;
      if (tables.some(({ label }) => is_in(label, name))) continue; // a table or a whole schema
      const table = tables.findLast(({ label }) => is_in(name, label));
      const known = table
        ? table.columns.map(({ label }) => `${table.label}.${label}`)
        : [...tables.map(({ label }) => label), ...modules, ...hosts, 'body', 'status'];
      const what = table ? 'column' : 'table, replaced module or host';
      const advice = `expected one of ${known.join(', ')}`;
      require(known.includes(name), `${option} lists "${name}", which is no ${what}: ${advice}`);
    }
  }
}

/** @type {(nodes: import('../project/call_sites.mjs').Node[], method: string) => string | undefined} The first route for Express or Hono. */
export const defined_path = (nodes, method) =>
  nodes
    .filter(
      ({ callee, arguments: given }) =>
        callee?.property?.name === method.toLowerCase() && given.length > 1,
    )
    .sort((a, b) => a.callee.end - b.callee.end)
    .map((call) => literal_text(call.arguments[0]))
    .find((path) => path.startsWith('/'));

/** @type {(tools: import('../project/tools.mjs').Tools, route: string, method: string, params: Record<string, string>) => string} */
function usual_path(tools, route, method, params) {
  const from_file = relative_path(project_root(route), route).replace(
    /^(.*\/)?(app|pages|functions)\/|\([^/]*\)\/|(\/route|\/index)?\.\w+$/g,
    '',
  );
  const path = defined_path(nodes_of(tools, route, read_source(route)), method) ?? `/${from_file}`;
  return path.replace(/\[(\w+)\]|:(\w+)/g, (all, first, second) => params[first ?? second] ?? all);
}

/** @type {(tools: import('../project/tools.mjs').Tools, options: Options, file: string) => { routes: string[], targets: Target[] }} */
export function targets_of(tools, options, file) {
  /** @type {string[]} */
  const routes = [];
  const targets = (options.requests ?? options.events).map(
    (/** @type {any} */ given, /** @type {number} */ i) => {
      const {
        route: name,
        export: exported,
        method = 'POST',
        path,
        params = {},
        repeats,
        status,
      } = { ...options, ...(options.requests && given) };
      const route = resolve(dirname(file), String(name));
      require(is_file(
        route,
      ), `the route ${JSON.stringify(name)} is not a file: expected a path from the test file's folder`);
      require(/^(GET|POST|PUT|PATCH|DELETE)$/.test(method) &&
        /^\//.test(
          path ?? '/',
        ), 'expected a method such as "POST", and a path such as "/api/orders"');
      if (!routes.includes(route)) routes.push(route);
      const target = {
        route: routes.indexOf(route),
        export: exported,
        method,
        path: path ?? usual_path(tools, route, method, params),
        repeats,
        statuses: status && [status].flat(),
      };
      const type =
        typeof given === 'string'
          ? given
          : (given?.type ?? given?.body?.type ?? given?.body?.event);
      const words = options.events
        ? [`event ${i + 1}`, typeof type === 'string' && type]
        : [!given.arguments && target.path, `request ${i + 1}`];
      return {
        ...target,
        callee: given?.arguments ? (exported ?? 'default') : method,
        label: words.filter(Boolean).join(', '),
      };
    },
  );
  return { routes, targets };
}
