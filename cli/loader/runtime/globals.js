// The globals of Node.js that QuickJS lacks. process.js refuses the use of any other.

import './determinism.js';
import 'core-js/stable/atob.js';
import 'core-js/stable/btoa.js';
import 'core-js/stable/structured-clone.js';
import 'core-js/stable/url/index.js';
import 'core-js/stable/url-search-params/index.js';
import { Buffer } from 'buffer/';
import { host, refuse, shown, with_others_unsupported } from './host.js';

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
  if (is_error && host.request) host.request.report.error = line;
  if (host.commands.length < log_lines_max) host.commands.push({ log: line });
};
const ignore = () => {};

export const process = with_others_unsupported('process', {
  /** @type {Record<string, string>} */
  env: { NODE_ENV: 'production' },
  argv: [], pid: 1, platform: 'linux', arch: 'x64', version: 'v20.0.0', versions: { node: '20.0.0' }, browser: undefined, type: undefined,
  noDeprecation: true, cwd: () => '/', uptime: () => performance.now() / 1000, emitWarning: ignore, on: ignore, once: ignore, off: ignore,
  stdout: { write: printer(false) }, stderr: { write: printer(true) },
  nextTick: (/** @type {Function} */ callback, /** @type {unknown[]} */ ...values) => queueMicrotask(() => callback(...values)),
});

Object.assign(globalThis, {
  global: globalThis, process, Buffer, TextEncoder, TextDecoder,
  console: {
    ...Object.fromEntries(['log', 'info', 'debug', 'dir', 'table', 'trace', 'group'].map((name) => [name, printer(false)])),
    ...Object.fromEntries(['time', 'timeEnd', 'groupEnd'].map((name) => [name, ignore])),
    warn: printer(true), error: printer(true),
  },
});
Object.assign(Error, { captureStackTrace: ignore });

// QuickJS has these methods, but no locales.
for (const [prototype, names] of /** @type {[object, string[]][]} */ ([
  [Date.prototype, ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']], [Number.prototype, ['toLocaleString']],
])) {
  for (const name of names) {
    const value = () => refuse(`${name}, which needs a locale`, 'define that method in the option setup of the test file');
    Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
  }
}
