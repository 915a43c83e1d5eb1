// The clock, the random numbers and the timers of a process. The clock starts at the time that comes
// with a request, and advances by a millisecond with each event, or to the end of a timer.

import { host, next_id, site_of, start_ms } from './host.js';

/** @typedef {{ run: () => void, delay_ms: number, due_ms: number, repeats: boolean, has_ref: boolean, is_own: boolean, request: any }} Timer */

function note_input() {
  if (host.is_loading && !host.request && site_of()) host.depends_on_request = true;
}

/** @param {Int32Array} state  This is Chris Doty-Humphrey's generator sfc32. */
function next_word(state) {
  const word = state[0] + state[1] + state[3]++ | 0;
  state[0] = state[1] ^ state[1] >>> 9;
  state[1] = state[2] + (state[2] << 3);
  state[2] = (state[2] << 21 | state[2] >>> 11) + word;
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
  const state = streams.get(name) ?? Int32Array.of(1, 2, 3, 4);
  if (!streams.has(name)) {
    for (const letter of name.padEnd(name.length + 12)) {
      state[1] ^= letter.charCodeAt(0);
      next_word(state);
    }
    streams.set(name, state);
  }
  return state;
}

/** @type {<T extends ArrayBufferView>(array: T) => T} */
export function fill_random(array) {
  note_input();
  const stream = stream_of(host.request?.seed ?? 0, site_of()?.place ?? '');
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = next_word(stream);
  return array;
}

// A seed is 1000 times the number of the delivery, plus that of the request. Consecutive deliveries draw
// from opposite halves, so that a duplicate flips each coin the other way.
Math.random = () => {
  note_input();
  const [seed, place] = [host.request?.seed ?? 0, site_of()?.place ?? ''];
  const half = (next_word(stream_of(seed % 1000, place)) + Math.floor(seed / 1000)) % 2;
  const stream = stream_of(seed, place);
  return (half + (next_word(stream) * 2 ** 20 + (next_word(stream) >>> 12)) / 2 ** 52) / 2;
};

const NativeDate = Date;
NativeDate.now = () => {
  note_input();
  return host.now_ms;
};
globalThis.Date = new Proxy(NativeDate, {
  construct: (target, given, subclass) => Reflect.construct(target, given.length > 0 ? given : [NativeDate.now()], subclass),
  apply: () => String(new Date()),
});
NativeDate.prototype.constructor = Date;

/** @type {Map<number, Timer>} */
const timers = new Map();
/** @type {Set<number>} The timers that the simulator knows. */
const armed = new Set();
/** @type {Map<number, () => void>} */
const immediates = new Map();
let idle_ticks = 0;

/** @type {(id: number, timer?: Timer) => object} */
function handle_of(id, timer) {
  const set_ref = (/** @type {boolean} */ has_ref) => () => {
    if (timer) timer.has_ref = has_ref;
    return handle;
  };
  const handle = { ref: set_ref(true), unref: set_ref(false), hasRef: () => timer?.has_ref, close: () => clear(id), [Symbol.toPrimitive]: () => id };
  return handle;
}

/** @param {boolean} repeats */
const timer_function = (repeats) => (/** @type {Function} */ callback, delay = 0, /** @type {unknown[]} */ ...values) => {
  const delay_ms = delay >= 1 && delay < 2 ** 31 ? Math.trunc(delay) : 1;
  const id = next_id();
  const is_own = !repeats || site_of() !== undefined;
  const timer = { run: () => callback(...values), delay_ms, due_ms: host.now_ms + delay_ms, repeats, has_ref: true, is_own, request: host.request };
  timers.set(id, timer);
  return handle_of(id, timer);
};
const clear = (/** @type {unknown} */ handle) => void (timers.delete(Number(handle)) || immediates.delete(Number(handle)));

Object.assign(globalThis, {
  setTimeout: timer_function(false), setInterval: timer_function(true), clearTimeout: clear, clearInterval: clear, clearImmediate: clear,
  setImmediate(/** @type {Function} */ callback, /** @type {unknown[]} */ ...values) {
    const id = next_id();
    immediates.set(id, () => callback(...values));
    return handle_of(id);
  },
  queueMicrotask: (/** @type {() => void} */ callback) => void Promise.resolve().then(callback),
  performance: { now: () => Date.now() - start_ms, timeOrigin: start_ms },
});

/** @param {number} id */
export function fire_timer(id) {
  const timer = timers.get(id);
  armed.delete(id);
  if (!timer) return;
  host.now_ms = Math.max(host.now_ms, timer.due_ms);
  host.request = timer.request ?? host.request;
  timer.due_ms = host.now_ms + timer.delay_ms;
  if (timer.repeats) idle_ticks += 1;
  else timers.delete(id);
  timer.run();
}

// Returns false if there was none.
export function run_immediate() {
  const [first] = immediates;
  if (first && immediates.delete(first[0])) first[1]();
  return first !== undefined;
}

/** @param {unknown} request */
export const has_timer_of = (request) => [...timers.values()].some((timer) => timer.request === request && timer.has_ref && !timer.repeats);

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
    timer && (timer.has_ref || timer.is_own) && (is_busy || (timer.has_ref && !timer.repeats) || idle_ticks < idle_ticks_max);
  for (const id of armed) {
    if (!is_wanted(timers.get(id)) && armed.delete(id)) host.commands.push({ cancel: id });
  }
  for (const [id, timer] of timers) {
    if (!is_wanted(timer) || armed.has(id)) continue;
    armed.add(id);
    host.commands.push({ timer: id, delay_ms: timer.delay_ms });
  }
}
