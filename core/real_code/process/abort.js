// EventTarget, AbortController and AbortSignal.

import EventEmitter from 'events/';

/** @type {(name: string, message: string) => Error} */
const named_error = (name, message) => Object.assign(new Error(message), { name });

class EventTarget {
  #listeners = new EventEmitter().setMaxListeners(0);

  /** @type {(type: string, listener: () => void, options?: { once?: boolean }) => void} */
  addEventListener(type, listener, options) { this.#listeners[options?.once ? 'once' : 'on'](type, listener); }
  /** @type {(type: string, listener: () => void) => void} */
  removeEventListener(type, listener) { this.#listeners.off(type, listener); }
  /** @param {{ type: string }} event */
  dispatchEvent(event) { this.#listeners.emit(event.type, event); }
}

class AbortSignal extends EventTarget {
  aborted = false;
  /** @type {unknown} */
  reason;
  /** @type {((event: object) => void) | null} */
  onabort = null;

  throwIfAborted() { if (this.aborted) throw this.reason; }

  /** @param {unknown} reason */
  _abort(reason = named_error('AbortError', 'This operation was aborted')) {
    if (this.aborted) return;
    Object.assign(this, { aborted: true, reason });
    const event = { type: 'abort', target: this };
    this.onabort?.(event);
    this.dispatchEvent(event);
  }

  /** @param {number} delay_ms */
  static timeout(delay_ms) {
    const signal = new AbortSignal();
    setTimeout(() => signal._abort(named_error('TimeoutError', 'The operation was aborted due to timeout')), delay_ms).unref();
    return signal;
  }

  /** @param {AbortSignal[]} signals */
  static any(signals) {
    const combined = new AbortSignal();
    for (const signal of signals) {
      if (signal.aborted) combined._abort(signal.reason);
      signal.addEventListener('abort', () => combined._abort(signal.reason));
    }
    return combined;
  }
}

class AbortController {
  signal = new AbortSignal();
  /** @param {unknown} [reason] */
  abort(reason) { this.signal._abort(reason); }
}

Object.assign(globalThis, { EventTarget, AbortController, AbortSignal });
