// The clock, the random numbers and the timers of a process. The clock starts at the time that comes
// with a request, and advances by a millisecond with each event, or to the end of a timer. In a
// reference run, inputs.js replaces the readings and the draws with recorded ones.

import { current_site, host, next_id, start_ms } from './host.js';
import { input } from './inputs.js';
import { own_place_in } from './sites.js';
import { never_ms } from './start_time.js';

/**
 * @typedef {object} Timer
 * @property {() => void} run
 * @property {number} delay_ms
 * @property {number} due_ms
 * @property {boolean} repeats
 * @property {boolean} has_ref
 * @property {boolean} is_housekeeping  it runs only if it has a reference
 * @property {import('./host.js').ActiveRequest | null} request
 */

const { AsyncResource } = netsplitRunner.require('node:async_hooks');

/** @param {Int32Array} state  This is Chris Doty-Humphrey's generator sfc32. */
function next_word(state) {
  const word = (state[0] + state[1] + state[3]++) | 0;
  state[0] = state[1] ^ (state[1] >>> 9);
  state[1] = state[2] + (state[2] << 3);
  state[2] = ((state[2] << 21) | (state[2] >>> 11)) + word;
  return word >>> 0;
}

/** @type {Map<string, Int32Array>} */
const streams_before_requests = new Map();

/**
 * Each line of the project has its own stream, so a request draws the same numbers there in a reference
 * run, whatever it has done before.
 * @type {(seed: number, place: string) => Int32Array}
 */
function stream_of(seed, place) {
  const streams = host.request?.streams ?? streams_before_requests;
  const name = `${seed} ${place}`;
  return streams.getOrInsertComputed(name, () => {
    const state = Int32Array.of(1, 2, 3, 4);
    for (const letter of name.padEnd(name.length + 12)) {
      state[1] ^= letter.charCodeAt(0);
      next_word(state);
    }
    return state;
  });
}

/** @type {(purpose: string) => number} From 0 to 1. The project's own numbers do not depend on it. */
export const private_random = (purpose) =>
  next_word(stream_of(host.request?.seed ?? 0, `${purpose} ${current_site()?.place}`)) / 2 ** 32;

/** @type {(size: number) => string} */
function random_hex(size) {
  const stream = stream_of(host.request?.seed ?? 0, current_site()?.place ?? '');
  return Buffer.from(Array.from({ length: size }, () => next_word(stream))).toString('hex');
}

/** @type {<T extends ArrayBufferView>(array: T) => T} */
export function fill_random(array) {
  const hex = input('bytes', () => random_hex(array.byteLength));
  Buffer.from(array.buffer, array.byteOffset, array.byteLength).write(hex, 'hex');
  return array;
}

// A seed is 1000 times the number of the delivery, plus that of the request. Consecutive deliveries draw
// from opposite halves, so that a duplicate flips each coin the other way.
function random_number() {
  const [seed, place] = [host.request?.seed ?? 0, current_site()?.place ?? ''];
  const half = (next_word(stream_of(seed % 1000, place)) + Math.floor(seed / 1000)) % 2;
  const stream = stream_of(seed, place);
  return (half + (next_word(stream) * 2 ** 20 + (next_word(stream) >>> 12)) / 2 ** 52) / 2;
}
Math.random = () => input('number', random_number);

const NativeDate = Date;
NativeDate.now = () => input('clock', () => host.now_ms);
globalThis.Date = new Proxy(NativeDate, {
  construct: (target, given, subclass) =>
    Reflect.construct(target, given.length > 0 ? given : [NativeDate.now()], subclass),
  apply: () => String(new Date()),
});
NativeDate.prototype.constructor = Date;

// Without an argument, these methods would read the real clock.
const formats = Intl.DateTimeFormat.prototype;
for (const name of ['format', 'formatToParts']) {
  const { get, value } = Object.getOwnPropertyDescriptor(formats, name) ?? {};
  Object.defineProperty(formats, name, {
    get() {
      return (time = Date.now()) => Reflect.apply(value ?? get?.call(this), this, [time]);
    },
  });
}

/** @type {Map<number, Timer>} */
const timers = new Map();
/** @type {Set<number>} The timers that the simulator knows. */
const armed = new Set();
let idle_ticks = 0;

/** @type {(id: number, timer: Timer) => object} */
function handle_of(id, timer) {
  const set_ref = (/** @type {boolean} */ has_ref) => () => {
    timer.has_ref = has_ref;
    return handle;
  };
  const handle = {
    ref: set_ref(true),
    unref: set_ref(false),
    hasRef: () => timer.has_ref,
    close: () => clear(id),
    refresh() {
      timers.delete(id);
      timers.set((id = next_id()), timer);
      timer.due_ms = host.now_ms + timer.delay_ms;
      return handle;
    },
    [Symbol.toPrimitive]: () => id,
  };
  return handle;
}

// The long timers of these packages close idle connections, and the shortest ones only yield.
const pool_at_top_of_stack = /^.*\n +at node_modules\/(pg-pool|postgres|tarn)(\n|$)/;
const pool_timer_ms_min = 10_000;

/** @param {boolean} repeats */
const timer_function =
  (repeats) =>
  (/** @type {Function} */ callback, delay = 0, /** @type {unknown[]} */ ...values) => {
    const delay_ms = delay >= 1 && delay < 2 ** 31 ? Math.trunc(delay) : 1;
    const stack =
      repeats || delay_ms === 1 || delay_ms >= pool_timer_ms_min ? String(new Error().stack) : '';
    const is_of_pool = pool_at_top_of_stack.test(stack);
    /** @type {Timer} */
    const timer = {
      run: AsyncResource.bind(() => callback(...values)),
      delay_ms,
      due_ms: host.now_ms + delay_ms,
      repeats,
      has_ref: !is_of_pool,
      is_housekeeping: is_of_pool || (repeats && own_place_in(stack) === undefined),
      request: host.request,
    };
    const id = next_id();
    if (delay_ms < never_ms) timers.set(id, timer);
    if (is_of_pool && delay_ms === 1) setImmediate(fire_timer, id);
    return handle_of(id, timer);
  };
const clear = (/** @type {unknown} */ handle) => void timers.delete(Number(handle));

/** @type {(delay_ms: number, value?: unknown) => Promise<unknown>} */
export const sleep = (delay_ms, value) =>
  new Promise((resolve) => setTimeout(resolve, delay_ms, value));

const ignore = () => {};

Object.assign(globalThis, {
  setTimeout: Object.assign(timer_function(false), {
    [Symbol.for('nodejs.util.promisify.custom')]: sleep,
  }),
  setInterval: timer_function(true),
  clearTimeout: clear,
  clearInterval: clear,
});
Object.defineProperty(globalThis, 'performance', {
  value: { now: () => Date.now() - start_ms, timeOrigin: start_ms, mark: ignore, measure: ignore },
});

AbortSignal.timeout = (delay_ms) => {
  const controller = new AbortController();
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  setTimeout(() => controller.abort(reason), delay_ms).unref();
  return controller.signal;
};

// A timer of this length can outlast a call only if a fault has delayed that call.
const timeout_ms_min = 1000;

/** @param {number} id */
export function fire_timer(id) {
  const timer = timers.get(id);
  armed.delete(id);
  if (!timer) return;
  host.now_ms = Math.max(host.now_ms, timer.due_ms);
  timer.due_ms = host.now_ms + timer.delay_ms;
  if (timer.repeats) idle_ticks += 1;
  else timers.delete(id);
  const { request } = timer;
  const is_waiting = host.calls.values().some((call) => call.request === request);
  if (request && is_waiting && !timer.repeats && timer.delay_ms >= timeout_ms_min)
    request.has_timed_out = true;
  timer.run();
}

export const has_armed_timer = () => armed.size > 0;

/** @type {(request: unknown, counts_intervals: boolean) => boolean} */
export const has_timer_of = (request, counts_intervals) =>
  timers
    .values()
    .some((timer) =>
      timer.repeats
        ? counts_intervals && !timer.is_housekeeping
        : timer.request === request && timer.has_ref,
    );

/**
 * Tells the simulator which timers to set and to cancel. A run must end, so an idle process stops its
 * intervals and the timers that would not keep Node.js running. A library's housekeeping, such as the
 * refreshing of tokens, never runs.
 * @param {number} idle_ticks_max  how often its intervals may still fire
 */
export function update_timers(idle_ticks_max) {
  const is_busy = host.active.size + host.calls.size > 0;
  if (host.active.size > 0) idle_ticks = 0;
  const is_wanted = (/** @type {Timer | undefined} */ timer) =>
    timer &&
    (timer.has_ref || !timer.is_housekeeping) &&
    (is_busy || (timer.has_ref && !timer.repeats) || idle_ticks < idle_ticks_max);
  for (const id of armed) {
    if (!is_wanted(timers.get(id)) && armed.delete(id)) host.commands.push({ cancel: id });
  }
  for (const [id, timer] of timers) {
    if (!is_wanted(timer) || armed.has(id)) continue;
    armed.add(id);
    host.commands.push({ timer: id, delay_ms: timer.delay_ms });
  }
}
