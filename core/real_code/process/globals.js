// The globals of Node.js that QuickJS lacks. process.js refuses the use of any other.

import './determinism.js';
import './abort.js';
import 'core-js/stable/atob.js';
import 'core-js/stable/btoa.js';
import 'core-js/stable/structured-clone.js';
import 'core-js/stable/url/index.js';
import 'core-js/stable/url-search-params/index.js';
import { Buffer } from 'buffer/';
import { host, place_of, refuse, shown, unsupported, with_others_unsupported } from './host.js';
import { masked } from './secrets.js';

const log_lines_max = 100;  // for one event

class TextEncoder {
  encoding = 'utf-8';
  encode(text = '') { return new Uint8Array(Buffer.from(String(text))); }
}

class TextDecoder {
  encoding = 'utf-8';
  constructor(encoding = 'utf-8') {
    if (!/^utf-?8$/i.test(encoding)) refuse(`the encoding ${encoding}`, 'use UTF-8');
  }
  /** @param {any} bytes */
  decode(bytes = new Uint8Array()) { return Buffer.from(bytes.buffer ?? bytes, bytes.byteOffset, bytes.byteLength).toString().replace(/^\uFEFF/, ''); }
}

/** @param {boolean} is_error */
const printer = (is_error) => (/** @type {unknown[]} */ ...values) => {
  const line = values.map((value) => typeof value === 'string' ? value : shown(value)).join(' ');
  if (is_error && host.request) host.request.report.error = (values.flatMap((value) => value instanceof Error ? place_of(value.stack ?? '') : [])[0] ?? '') + line;
  if (host.commands.length < log_lines_max) host.commands.push({ log: masked(line) });
};
const ignore = () => {};

export const process = with_others_unsupported('process', {
  /** @type {Record<string, string>} */
  env: { NODE_ENV: 'production' },
  argv: [], pid: 1, platform: 'linux', arch: 'x64', version: 'v22.0.0', versions: { node: '22.0.0' }, browser: undefined, type: undefined,
  noDeprecation: true, cwd: () => '/', uptime: () => performance.now() / 1000, emitWarning: ignore, on: ignore, once: ignore, off: ignore,
  listeners: () => [], listenerCount: () => 0, getBuiltinModule: undefined, binding: undefined, release: { name: 'node' }, [Symbol.toStringTag]: 'process',
  hrtime: Object.assign(([seconds, nanos] = [0, 0]) => [Math.floor(performance.now() / 1000) - seconds, performance.now() % 1000 * 1e6 - nanos],
    { bigint: () => BigInt(performance.now()) * 1_000_000n }),
  stdout: { write: printer(false) }, stderr: { write: printer(true) },
  nextTick: (/** @type {Function} */ callback, /** @type {unknown[]} */ ...values) => queueMicrotask(() => callback(...values)),
});

Object.assign(globalThis, {
  global: globalThis, process, Buffer, TextEncoder, TextDecoder, __dirname: '/', __filename: '/index.js',
  WebSocket: unsupported('WebSocket'),  // supabase-js requires the class, even without subscriptions
  console: {
    ...Object.fromEntries(['log', 'info', 'debug', 'dir', 'table', 'trace', 'group'].map((name) => [name, printer(false)])),
    ...Object.fromEntries(['time', 'timeEnd', 'groupEnd'].map((name) => [name, ignore])),
    warn: printer(true), error: printer(true),
  },
});
// The package depd, which Express uses, reads the call sites of V8.
/** @type {any} */
const call_site = new Proxy({}, { get: () => ignore });
Object.assign(Error, {
  captureStackTrace(/** @type {Error} */ target) {
    const prepare = Reflect.get(Error, 'prepareStackTrace');
    if (prepare) Object.assign(target, { stack: prepare(target, [call_site, call_site, call_site]) });
  },
});

/** @type {[object, string[]][]} QuickJS has these methods, but no locales. */
const locale_methods = [[Date.prototype, ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']], [Number.prototype, ['toLocaleString']]];

/** @param {(value: any, name: string) => string} format */
function define_locale_methods(format) {
  for (const [prototype, names] of locale_methods) {
    for (const name of names)
      Object.defineProperty(prototype, name, { value() { return format(this, name); }, writable: true, configurable: true });
  }
}
export const locale_advice = 'if it only formats a text, set plainFormats: true in the test file';
define_locale_methods((value, name) => refuse(`${name}, which needs a locale`, locale_advice));

// The option plainFormats: a number or a time is written in the same way for any locale and options.
export function use_plain_formats() {
  const format = (/** @type {any} */ value) => value instanceof Date ? value.toISOString() : String(value);
  define_locale_methods(format);
  const formatter = function () { return with_others_unsupported('Intl', { format: (/** @type {unknown} */ value = new Date()) => format(value) }); };
  Object.assign(globalThis, { Intl: with_others_unsupported('Intl', { NumberFormat: formatter, DateTimeFormat: formatter }) });
}
