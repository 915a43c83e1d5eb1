// The process's connection to the simulator (core/script/parts/app/process_node.js).
//
// Events:    { request, number, now, seed, explains, day, shift }   { call, result }   { call, failure }   { timer }
// Commands:  { call, to, message, fields, transaction, is_http }   { timer, delay_ms }   { cancel }
//            { respond, response }   { log }   { refusal }

import { masked } from './secrets.js';

/** @typedef {{ offset: number, place: string, callee: string }} Site  a call in the project's own code */
/**
 * @typedef {object} ActiveRequest
 * @property {number} number
 * @property {number} seed
 * @property {boolean} explains  it belongs to a reference run
 * @property {number} [day]  since the first request
 * @property {number} [shift]  of the event's date, in seconds
 * @property {Map<string, Int32Array>} streams  of random numbers, by the line that draws them
 * @property {Headers} [headers]
 * @property {Record<string, any>} [user]  who is signed in
 * @property {Map<string, string>} failed_calls  each with the name of its effect, or "" for a call to a store
 * @property {boolean} [has_retried]  a call has failed, and has succeeded later
 * @property {(() => unknown)[]} after  to run after the response
 * @property {Report} report  for a verdict "not tested", and for the gaps of other verdicts
 */
/**
 * @typedef {{ error?: string, written: string[], misses: object[], updates: object[], assumptions: string[], calls: number, effects: string[] }} Report
 */

export const start_ms = 1_767_225_600_000;  // usual_start_date_ms in core/run/setup.h

export const host = {
  now_ms: start_ms,
  /** @type {ActiveRequest | null} The request on whose behalf the code is running. */
  request: null,
  /** @type {Set<ActiveRequest>} */
  active: new Set(),
  /** @type {object[]} */
  commands: [],
  /** @type {Map<number, { settle: (event: any) => void, request: ActiveRequest | null, action: string, sent: object }>} */
  calls: new Map(),
  /** @type {string | null} */
  refusal: null,
  is_loading: false,  // the project's top-level code is running
  depends_on_request: false,  // the project's top-level code reads the clock or a random number
};

let last_id = 0;
export const next_id = () => ++last_id;

/**
 * The innermost call in the project's own code.
 * @param {string} [method]  picks among several calls on one line
 * @param {string} [stack]
 * @returns {Site | undefined}
 */
export function site_of(method, stack = new Error().stack ?? '') {
  for (const [, line, column] of stack.matchAll(/process\.js:(\d+):(\d+)/g)) {
    /** @type {[number, number, string, string][]} */
    const all = Reflect.get(globalThis, 'netsplitSites')?.[line] ?? [];
    const named = all.filter((site) => site[3].endsWith(`.${method}`));
    const candidates = named.length > 0 ? named : all;
    const site = candidates.find(([at]) => at >= Number(column)) ?? candidates.at(-1);
    if (site) return { offset: site[1], place: site[2], callee: site[3] };
  }
  return undefined;
}

/**
 * Where something has gone wrong, as the beginning of a message.
 * @param {string} [stack]
 */
export function place_of(stack = new Error().stack ?? '') {
  /** @type {[number, string][]} */
  const starts = Reflect.get(globalThis, 'netsplitPackages') ?? [];
  const names = [...stack.matchAll(/process\.js:(\d+):/g)].flatMap(([, line]) => starts.filter(([start]) => start <= Number(line)).at(-1)?.[1] || []);
  const name = host.is_loading ? names.at(-1) : names[0];  // the project imports the outermost one
  const place = [site_of('', stack)?.place, name && `in the package ${name}`].filter(Boolean).join(', ');
  return place && `${place}: `;
}

/**
 * Ends the test, even if the code catches the error.
 * @param {string} what
 * @param {string} advice
 * @param {Site} [site]
 * @returns {never}
 */
export function refuse(what, advice, site) {
  host.refusal ??= `${site?.place ? `${site.place}: ` : site_of() ? `${site_of()?.place}: ` : place_of()}Netsplit does not support ${what}; ${advice}`;
  throw new Error(host.refusal);
}

/** @type {Map<string, (Site | undefined)[]>} By client and command. */
const unsent_calls = new Map();

// A client sends a command later than the user's code calls it, so platform.mjs makes it call this
// with the method that queues the command.
Object.assign(globalThis, {
  /** @type {(prototype: any, method: string, name_of: (self: any, ...given: any[]) => string) => void} */
  netsplitTraceCalls(prototype, method, name_of) {
    const original = prototype[method];
    if (!original) return;
    prototype[method] = function (/** @type {unknown[]} */ ...given) {
      const name = name_of(this, ...given).toLowerCase();
      unsent_calls.set(name, [...unsent_calls.get(name) ?? [], site_of(name)]);
      return original.apply(this, given);
    };
  },
});

/** @type {Map<string, Site | undefined>} */
const latest_sites = new Map();

/**
 * The site of the oldest call that a client has queued under this name. A client's own retry has none.
 * @param {string} name
 * @param {string} [request]  identifies the request, so that a retry gets the site of the first attempt
 */
export function take_site(name, request = name) {
  if (unsent_calls.get(name)?.length) latest_sites.set(request, unsent_calls.get(name)?.shift());
  return latest_sites.get(request);
}

export const replace_advice = 'list the module that uses it under replace in the test file';

/**
 * Stands for an object or function that may be imported, but not called.
 * @param {string} name
 * @param {string} [advice]
 * @param {boolean} [has_instances]  `new` succeeds, as a client's constructor may run although no call uses the client
 * @returns {any}
 */
export const unsupported = (name, advice = replace_advice, has_instances = false) => new Proxy(function () {}, {
  apply: () => refuse(name, advice),
  construct: () => has_instances ? unsupported(name, advice) : refuse(name, advice),
  get: (target, key) => typeof key === 'symbol' || key in target || ['then', 'default', '__esModule'].includes(key)
    ? Reflect.get(target, key) : unsupported(has_instances || name.endsWith(')') ? name : `${name}.${key}`, advice, has_instances),
});

/** @type {(name: string, advice?: string, has_instances?: boolean) => any} */
export function unsupported_module(...given) {
  const whole = unsupported(...given);
  return new Proxy(whole, { getPrototypeOf: () => whole });  // esbuild looks for named imports in the prototype
}

/**
 * Gives a module or an object an unsupported member for every name that it lacks.
 * @template {object} T
 * @param {string} name
 * @param {T} members
 * @param {string} [advice]
 * @returns {T}
 */
export const with_others_unsupported = (name, members, advice) => Object.setPrototypeOf(members, new Proxy({}, {
  get: (target, key) => typeof key === 'symbol' || key in target || ['then', 'default', '__esModule', 'toJSON'].includes(key)
    ? Reflect.get(target, key) : unsupported(`${name}.${key}`, advice),
}));

/** @type {(value: any, depth?: number) => string} A value as a finding shows it. */
export function shown(value, depth = 0) {
  if (value instanceof Error) return `${value.name}: ${value.message}`;
  if (typeof value === 'function') return '…';
  if (typeof value === 'string') return JSON.stringify(shortened(masked(value), 40));
  if (typeof value !== 'object' || value === null) return String(value);
  if (typeof value.toJSON === 'function') return JSON.stringify(value);
  if (depth > 3) return '…';
  if (Array.isArray(value)) return `[${value.map((one) => shown(one, depth + 1)).join(', ')}]`;
  return `{ ${Object.entries(value).map(([name, one]) => `${name}: ${shown(one, depth + 1)}`).join(', ')} }`.replace('{  }', '{}');
}

/** @type {(text: string, length_max?: number) => string} */
export const shortened = (text, length_max = 150) =>
  text.length > length_max ? `${text.slice(0, length_max).replace(/[\ud800-\udbff]$/, '')}…` : text;

/**
 * Sends a request to a part. The promise never rejects, and has the event that ends the call.
 * @param {{ to: string, message: string, fields: Record<string, any>, transaction?: number, is_http?: boolean }} request
 * @param {Site | undefined} site
 * @param {string} text  the arguments, as a finding shows them
 * @returns {Promise<{ call: number, result?: any, failure?: string }>}
 */
export function call_part({ fields, ...request }, site, text) {
  const call = next_id();
  const origin = { '_#at': site?.offset ?? 0, '_#as': [shortened(site?.callee || request.to), shortened(masked(text))] };
  if (host.request) host.request.report.calls += 1;
  if (request.message === 'Perform') host.request?.report.effects.push(fields.action);
  host.commands.push({ call, ...request, fields: { ...fields, ...origin } });
  return new Promise((settle) => host.calls.set(call, { settle, request: host.request, action: fields.action ?? '', sent: [request.to, request.message, fields] }));
}

/**
 * Each service has its own idempotency keys, and keeps them for a day.
 * @type {(service: string, key: string | null | undefined) => string | undefined}
 */
export const scoped_key = (service, key) => key ? `${service} ${host.request?.day ?? 0} ${key}` : undefined;

/**
 * What a reference run must know about a call to a service, in order to compare the order of calls.
 * @type {(service: string, object?: string) => object | undefined}
 */
export const call_notes = (service, object) => host.request?.explains ? { service, object, request: host.request.number } : undefined;
