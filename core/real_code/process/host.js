// The process's connection to the simulator (core/real_code/simulation/process_node.js).
//
// Events:    { request, number, now, seed, explains, day, shift, inputs, lapse_ms }
//            { call, result }   { call, failure }   { timer }; any of these may also have `now`
// Commands:  { call, to, message, fields, payload, origin, is_http }   { timer, delay_ms }   { cancel }
//            { respond, response, origin }   { reached }   { log }   { refusal }

import { masked } from './secrets.js';
import { causes, current_site, own_place_in, packages_in } from './sites.js';
import { start_ms } from './start_time.js';

export { current_site, start_ms };

/** @typedef {import('./sites.js').Site} Site */
/**
 * @typedef {object} ActiveRequest
 * @property {number} id  among the requests of its process
 * @property {number} number
 * @property {number} seed
 * @property {boolean} explains  it belongs to a reference run
 * @property {number} [day]  since the first request
 * @property {number} [shift]  of the event's date, in seconds
 * @property {Map<string, Int32Array>} streams  of random numbers, by the line that draws them
 * @property {import('../comparison/inputs.mjs').Inputs} given  the inputs that it must get
 * @property {import('./inputs.js').InputLog} log  the inputs that it has got
 * @property {string} [latest_place]  of a call in the project's own code
 * @property {Headers} [headers]
 * @property {Record<string, any>} [user]  who is signed in
 * @property {Map<string, string>} failed_calls  each with the name of its effect, or "" for a call to a store
 * @property {boolean} [has_retried]  a call has failed, and has succeeded later
 * @property {boolean} [has_timed_out]  a timer has fired while it was waiting for a call
 * @property {boolean} [is_idle]  it only loads the modules, so that their intervals run
 * @property {boolean} [has_conflict]  a deadlock or a serialization failure has aborted a transaction
 * @property {string[]} cookies  that it has set through Next.js
 * @property {[action: string, response: Response][]} reads  its GET requests with a query
 * @property {(() => unknown)[]} after  to run after the response
 * @property {Report} report  for a verdict "not tested", and for the gaps of other verdicts
 */
/**
 * @typedef {object} Report
 * @property {string} [error]  the latest one that the handler has met or logged
 * @property {string} [warning]  the latest one that the project's own code has logged
 * @property {string[]} written  the table of each write
 * @property {{ table: string, text: string }[]} misses  the statements that have found no row
 * @property {{ table: string, text: string, offset?: number, why: string }[]} updates
 * @property {string[]} rejections  the statements that the database has rejected
 * @property {object[]} [unknown]  what a request to Supabase has named, but the schema lacks
 * @property {string[]} assumptions
 * @property {number} calls
 * @property {string[]} effects
 */

export const host = {
  now_ms: start_ms,
  /** @type {ActiveRequest | null} */
  latest_request: null,
  /** @returns {ActiveRequest | null} The request on whose behalf the code is running. */
  get request() {
    return causes.getStore()?.request ?? this.latest_request;
  },
  /** @type {Set<ActiveRequest>} */
  active: new Set(),
  /** @type {object[]} */
  commands: [],
  /** @type {Map<number, { settle: (event: any) => void, request: ActiveRequest | null, action: string, sent: object }>} */
  calls: new Map(),
  /** @type {string | null} */
  refusal: null,
  is_loading: false, // the project's top-level code is running
};

let last_id = 0;
export const next_id = () => ++last_id;

/** @type {(stack?: string) => string} Where something has gone wrong, as the start of a message. */
export function place_of(stack = new Error().stack) {
  // While a module loads, the outermost package is the one that the project imports.
  const name = packages_in(stack).at(host.is_loading ? -1 : 0);
  const place = [own_place_in(stack), name && `in the package ${name}`].filter(Boolean).join(', ');
  return place && `${place}: `;
}

/**
 * Ends the test, even if the code catches the error.
 * @param {string} what
 * @param {string} advice
 * @param {Site} [site]
 * @returns {never}
 */
export function refuse(what, advice, site = host.is_loading ? undefined : current_site()) {
  host.refusal ??= `${site?.place ? `${site.place}: ` : place_of()}Netsplit does not support ${what}; ${advice}`;
  throw new Error(host.refusal);
}

export const replace_advice = 'list the module that uses it under replace in the test file';

/**
 * Stands for an object or function that may be imported, but not called.
 * @param {string} name
 * @param {string} [advice]
 * @param {boolean} [has_instances]  `new` succeeds, as a client's constructor may run although no call uses the client
 * @returns {any}
 */
export const unsupported = (name, advice = replace_advice, has_instances = false) =>
  new Proxy(function () {}, {
    apply: () => refuse(name, advice),
    construct: () => (has_instances ? unsupported(name, advice) : refuse(name, advice)),
    get: (target, key) =>
      typeof key === 'symbol' || key in target || ['then', 'default', '__esModule'].includes(key)
        ? Reflect.get(target, key)
        : unsupported(
            has_instances || name.endsWith(')') ? name : `${name}.${key}`,
            advice,
            has_instances,
          ),
  });

/** @type {(name: string, advice?: string, has_instances?: boolean) => any} */
export function unsupported_module(...given) {
  const whole = unsupported(...given);
  return new Proxy(whole, { getPrototypeOf: () => whole }); // esbuild looks for named imports in the prototype
}

/**
 * Gives a module or an object an unsupported member for every name that it lacks.
 * @template {object} T
 * @param {string} name
 * @param {T} members
 * @param {string} [advice]
 * @returns {T}
 */
export const with_others_unsupported = (name, members, advice) =>
  Object.setPrototypeOf(
    members,
    new Proxy(
      {},
      {
        get: (target, key) =>
          typeof key === 'symbol' ||
          key in target ||
          ['then', 'default', '__esModule', 'toJSON'].includes(key)
            ? Reflect.get(target, key)
            : unsupported(`${name}.${key}`, advice),
      },
    ),
  );

/** @type {(value: any, depth?: number) => string} A value as a finding shows it. */
export function shown(value, depth = 0) {
  if (typeof value === 'function') return value.toJSON ? shown(value.toJSON(), depth) : '…';
  if (value instanceof Error) {
    const cause = value.cause instanceof Error && depth === 0 ? ` (${shown(value.cause, 1)})` : '';
    return `${value.name}: ${value.message.replace(/\s+/g, ' ').trim()}${cause}`;
  }
  if (typeof value === 'string') return JSON.stringify(shortened(masked(value), 40));
  if (typeof value !== 'object' || value === null) return String(value);
  if (typeof value.toJSON === 'function') return JSON.stringify(value);
  if (depth > 3) return '…';
  if (Array.isArray(value)) return `[${value.map((one) => shown(one, depth + 1)).join(', ')}]`;
  return `{ ${Object.entries(value)
    .map(([name, one]) => `${name}: ${shown(one, depth + 1)}`)
    .join(', ')} }`.replace('{  }', '{}');
}

/** @type {(text: string, length_max?: number) => string} */
export const shortened = (text, length_max = 150) =>
  text.length > length_max ? `${text.slice(0, length_max).replace(/[\ud800-\udbff]$/, '')}…` : text;

/**
 * Sends a request to a part. The promise never rejects, and has the event that ends the call.
 * @param {{ to: string, message: string, fields: Record<string, any>, payload?: unknown, origin?: object, is_http?: boolean }} request
 * @param {Site | undefined} site
 * @param {string} text  the arguments, as a finding shows them
 * @returns {Promise<{ call: number, result?: any, failure?: string }>}
 */
export function call_part({ fields, ...request }, site, text) {
  const call = next_id();
  const labels = {
    '_#at': site?.offset ?? 0,
    '_#as': [shortened(site?.callee || request.to), shortened(masked(text))],
  };
  if (host.request) host.request.report.calls += 1;
  if (request.message === 'Perform') host.request?.report.effects.push(fields.action);
  host.commands.push({ call, ...request, fields: { ...fields, ...labels } });
  return new Promise((settle) =>
    host.calls.set(call, {
      settle,
      request: host.request,
      action: fields.action ?? '',
      sent: [request.to, request.message, request.payload ? text : fields],
    }),
  );
}

/**
 * Each service has its own idempotency keys, and keeps them for a day.
 * @type {(service: string, key: string | null | undefined) => string | undefined}
 */
export const scoped_key = (service, key) =>
  key ? `${service} ${host.request?.day ?? 0} ${key}` : undefined;

/**
 * What a reference run must know about a call to a service, in order to compare the order of calls.
 * @type {(service: string, object: string | undefined, action: string, argument: any) => object | undefined}
 */
export function call_notes(service, object, action, argument) {
  if (!host.request?.explains) return undefined;
  const request = host.request.number;
  const fields = [argument].flat()[0];
  const id = fields?.constructor === Object && (fields.id ?? Object.values(fields)[0]);
  const has_id = typeof id === 'string' || typeof id === 'number';
  return { service, object: object ?? (has_id ? `${action} ${id}` : undefined), request };
}
