// AbortController and AbortSignal.

import EventEmitter from 'events/';

/** @type {(name: string, message: string) => Error} */
const named_error = (name, message) => Object.assign(new Error(message), { name });

class AbortSignal {
  aborted = false;
  /** @type {unknown} */
  reason;
  /** @type {((event: object) => void) | null} */
  onabort = null;
  #listeners = new EventEmitter().setMaxListeners(0);

  /** @type {(type: string, listener: () => void) => void} */
  addEventListener(type, listener) { this.#listeners.once(type, listener); }
  /** @type {(type: string, listener: () => void) => void} */
  removeEventListener(type, listener) { this.#listeners.off(type, listener); }
  throwIfAborted() { if (this.aborted) throw this.reason; }

  /** @param {unknown} reason */
  _abort(reason = named_error('AbortError', 'This operation was aborted')) {
    if (this.aborted) return;
    Object.assign(this, { aborted: true, reason });
    const event = { type: 'abort', target: this };
    this.onabort?.(event);
    this.#listeners.emit('abort', event);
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

Object.assign(globalThis, { AbortController, AbortSignal });
