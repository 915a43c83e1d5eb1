// The inputs of a request: its clock readings, its random draws, and what the servers generate for it.
// A request records its inputs, and a reference run gives them back; see comparison/inputs.mjs.
//
// An input is known by its place in the project's code, so a request gets the same value there even if
// it has taken another path before.

import { host } from './host.js';
import { causes, innermost_origin } from './sites.js';

/** @typedef {import('../comparison/inputs.mjs').Inputs} Inputs */
/** @typedef {import('../comparison/inputs.mjs').Kind} Kind */
/** @typedef {{ name: string, counts: Map<string, number> }} Visit  one execution of a call */

// These clients read the clock and draw numbers only for their own timeouts, names and retries.
const client_package =
  /^node_modules\/(stripe|svix|standardwebhooks|pg(-pool)?|postgres|tarn|knex|debug|morgan|ioredis|@redis\/.*|@upstash\/redis|@prisma\/.*|@supabase\/.*)$/;

/** @type {(counts: Map<string, number>, name: string) => number} */
function next_count(counts, name) {
  const count = counts.get(name) ?? 0;
  counts.set(name, count + 1);
  return count;
}

export class InputLog {
  /** @type {Inputs} */
  values = {};
  /** @type {Map<unknown, Visit>} */
  #visits = new Map();
  /** @type {Map<string, number>} */
  #visit_counts = new Map();

  /** @type {(series: string) => string} The place of the next input in this series of the running call. */
  next_place(series) {
    const mark = causes.getStore()?.mark;
    const visit = this.#visits.getOrInsertComputed(mark, () => {
      const site = mark ? `${mark[0]}:${mark[2]}` : '';
      return { name: `${next_count(this.#visit_counts, site)} ${site}`, counts: new Map() };
    });
    return `${next_count(visit.counts, series)} ${visit.name}`;
  }
}

// What the modules read while they load counts for every request of the process.
const loading_log = new InputLog();
let is_generating = false;

/** @type {(request?: import('./host.js').ActiveRequest | null) => import('../comparison/inputs.mjs').Origin} */
export const origin_of = (request = host.request) => ({
  seed: request?.seed ?? 0,
  inputs: { ...loading_log.values, ...request?.log.values },
});

/** @param {string} series  The place of the inputs that a server may generate for the next call. */
export function input_place(series) {
  const { request } = host;
  const log = host.is_loading || !request ? loading_log : request.log;
  const place = log.next_place(series);
  return {
    place,
    /** @type {(kind: Kind) => any} */
    given: (kind) => request?.given[`${kind} ${place}`],
    /** @type {(kind: Kind, value: unknown) => void} */
    record(kind, value) {
      log.values[`${kind} ${place}`] = value;
    },
  };
}

/** @type {<T>(kind: Kind, produce: () => T) => T} What `produce` reads itself is no further input. */
export function generated(kind, produce) {
  if (is_generating) return produce();
  const { given, record } = input_place(kind);
  is_generating = true;
  try {
    const value = given(kind) ?? produce();
    record(kind, value);
    return value;
  } finally {
    is_generating = false;
  }
}

/** @type {typeof generated} For a source that any code may read. */
export function input(kind, produce) {
  const is_for_project = causes.getStore()?.mark && !client_package.test(innermost_origin());
  return is_for_project ? generated(kind, produce) : produce();
}

/**
 * A generator of ids keeps a counter or a pool of random bytes between its calls, so the id itself is
 * the input. A call with a string, such as the hashing of a name, generates nothing.
 * @type {(value: any) => any}
 */
export function with_recorded_ids(value) {
  if (typeof value !== 'function' && !value?.__esModule && value?.constructor !== Object)
    return value;
  return new Proxy(value, {
    get: (target, key) =>
      typeof target[key] === 'function' && !(key in Function.prototype)
        ? with_recorded_ids(target[key])
        : target[key],
    apply(target, self, given) {
      const call = () => Reflect.apply(target, self, given);
      const has_text = given.some((one) => typeof one === 'string');
      const result = has_text ? call() : id_or_other(call);
      return typeof result === 'function' ? with_recorded_ids(result) : result;
    },
  });
}

/** @param {() => unknown} call  may also return a generator, or some other object */
function id_or_other(call) {
  const was_generating = is_generating;
  is_generating = true;
  let result;
  try {
    result = call();
  } finally {
    is_generating = was_generating;
  }
  return typeof result === 'string' ? generated('id', () => result) : result;
}

/** @type {(name: string, generate: () => any) => unknown} project/queued_calls.mjs calls it for Prisma. */
function prisma_default(name, generate) {
  if (name === 'product') return generate(); // of two lists
  if (name !== 'now') return generated('id', generate);
  return new Date(generated('clock', () => Date.parse(generate()))).toISOString();
}
Object.assign(globalThis, { netsplitPrismaDefault: prisma_default });
