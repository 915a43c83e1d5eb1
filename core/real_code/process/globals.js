// Replaces the globals of Node.js that would reach the real machine, or differ between two runs.

import './determinism.js';
import { webcrypto } from './crypto.js';
import { host, place_of, shown, unsupported } from './host.js';
import { masked } from './secrets.js';
import { is_in_package } from './sites.js';

const log_lines_max = 100; // for one event
const real_process = netsplitRunner.process;

/** @param {'error' | 'warning'} [level] */
const printer =
  (level) =>
  (/** @type {unknown[]} */ ...values) => {
    const line = values
      .map((value) => (typeof value === 'string' ? value : shown(value)))
      .join(' ');
    const error = values.find((value) => value instanceof Error);
    if (level && host.request)
      host.request.report[level] = (error ? place_of(error.stack ?? '') : '') + line;
    if (host.commands.length < log_lines_max) host.commands.push({ log: masked(line) });
  };
const ignore = () => {};

/** @type {(names: string, value: unknown) => object} */
const all_as = (names, value) => Object.fromEntries(names.split(' ').map((name) => [name, value]));

export const process = {
  /** @type {Record<string, string>} */
  env: { NODE_ENV: 'production' },
  argv: [],
  execArgv: [],
  pid: 1,
  title: 'node',
  platform: 'linux',
  arch: 'x64',
  version: real_process.version,
  versions: real_process.versions,
  release: { name: 'node' },
  noDeprecation: true,
  cwd: () => '/',
  uptime: () => performance.now() / 1000,
  listeners: () => [],
  listenerCount: () => 0,
  ...all_as('emitWarning on once off addListener removeListener', ignore),
  exit: unsupported('process.exit'),
  memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0 }),
  [Symbol.toStringTag]: 'process',
  hrtime: Object.assign(
    ([seconds, nanos] = [0, 0]) => [
      Math.floor(performance.now() / 1000) - seconds,
      (performance.now() % 1000) * 1e6 - nanos,
    ],
    { bigint: () => BigInt(performance.now()) * 1_000_000n },
  ),
  stdout: { write: printer() },
  stderr: { write: printer('error'), fd: 2 },
  nextTick: real_process.nextTick,
};

const replaced = {
  process,
  crypto: webcrypto,
  __dirname: '/',
  __filename: '/index.js',
  WebSocket: unsupported('WebSocket'), // supabase-js requires the class, even without subscriptions
  // An open channel would keep the event loop busy, and only some versions of Node.js have the others.
  ...all_as('MessageChannel BroadcastChannel EventSource navigator localStorage', undefined),
  console: {
    ...all_as('log info debug dir table trace group', printer()),
    error: printer('error'),
    // A package warns of deprecations, which explain no failure.
    warn: (/** @type {unknown[]} */ ...values) =>
      printer(is_in_package() ? undefined : 'warning')(...values),
    ...all_as('time timeEnd groupEnd assert', ignore),
  },
};
for (const [name, value] of Object.entries(replaced))
  Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
