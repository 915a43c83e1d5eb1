// The process's connection to the simulator (core/script/parts/app/process_node.js).
//
// Events:    { request, event, now, seed, explains }   { call, result }   { call, failure }   { timer }
// Commands:  { call, to, message, fields, transaction }   { timer, delay_ms }   { cancel }
//            { respond, response }   { log }   { refusal }

/** @typedef {{ offset: number, place: string, callee: string }} Site  a call in the project's own code */
/**
 * @typedef {object} ActiveRequest
 * @property {Headers} [headers]
 * @property {boolean} has_failed_call  a call has timed out, or its transaction was aborted
 * @property {(() => unknown)[]} after  to run after the response
 * @property {{ error?: string, written: string[], misses: object[], updates: object[], effects?: boolean }} report  for a verdict "not tested"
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
  /** @type {Map<number, { settle: (event: any) => void, request: ActiveRequest | null }>} */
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
 * Ends the test, even if the code catches the error.
 * @param {string} what
 * @param {string} advice
 * @param {Site} [site]
 * @returns {never}
 */
export function refuse(what, advice, site = site_of()) {
  host.refusal ??= `${site ? `${site.place}: ` : ''}Netsplit does not support ${what}; ${advice}`;
  throw new Error(host.refusal);
}

export const replace_advice = 'list the module that uses it under replace in the test file';

/**
 * Stands for an object or function that may be imported, but not called.
 * @type {(name: string, advice?: string) => any}
 */
export const unsupported = (name, advice = replace_advice) => new Proxy(function () {}, {
  apply: () => refuse(name, advice),
  construct: () => refuse(name, advice),
  get: (target, key) => typeof key === 'symbol' || key in target || ['then', 'default', '__esModule'].includes(key)
    ? Reflect.get(target, key) : unsupported(`${name}.${key}`, advice),
});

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
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (typeof value.toJSON === 'function') return JSON.stringify(value);
  if (depth > 3) return '…';
  if (Array.isArray(value)) return `[${value.map((one) => shown(one, depth + 1)).join(', ')}]`;
  return `{ ${Object.entries(value).map(([name, one]) => `${name}: ${shown(one, depth + 1)}`).join(', ')} }`.replace('{  }', '{}');
}

/**
 * Sends a request to a part. The promise never rejects, and has the event that ends the call.
 * @param {{ to: string, message: string, fields: object, transaction?: number }} request
 * @param {Site | undefined} site
 * @param {string} text  the arguments, as a finding shows them
 * @returns {Promise<{ call: number, result?: any, failure?: string }>}
 */
export function call_part({ fields, ...request }, site, text) {
  const call = next_id();
  const origin = { '_#at': site?.offset ?? 0, '_#as': [site?.callee || request.to, text.length > 150 ? `${text.slice(0, 150).replace(/[\ud800-\udbff]$/, '')}…` : text] };
  host.commands.push({ call, ...request, fields: { ...fields, ...origin } });
  return new Promise((settle) => host.calls.set(call, { settle, request: host.request }));
}
