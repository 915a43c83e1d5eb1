// Knows which call of the project's own code has caused the code that is running, and for which
// request. project/call_sites.mjs makes each call report itself, and Node's AsyncLocalStorage
// carries that across the promises and queues of a client.

import project from 'netsplit:data';

/** @typedef {{ offset: number, place: string, callee: string }} Site  a call in the project's own code */
/** @typedef {[file: string, line: number, offset: number, callee: string]} Mark  the offset is in the file */
/** @typedef {{ request?: import('./host.js').ActiveRequest, mark?: Mark }} Cause */

/** @type {import('node:async_hooks').AsyncLocalStorage<Cause>} */
export const causes = netsplitRunner.context;
const { isProxy } = netsplitRunner.require('node:util').types;

/** @returns {Site | undefined} */
export function current_site() {
  const { mark } = causes.getStore() ?? {};
  if (!mark) return undefined;
  const [file, line, offset, callee] = mark;
  return { offset: project.file_offsets[file] + offset, place: `${file}:${line}`, callee };
}

/** @type {Set<string>} */
const reached = new Set();
/** @type {string[]} Those that the simulator does not know yet. */
export const newly_reached = [];

/** @param {string} id  of a call or a function; see project/watched_calls.mjs */
export function note_reached(id) {
  if (project.watched?.[id] && !reached.has(id)) newly_reached.push(id);
  reached.add(id);
}

/** @param {Mark} mark */
function enter(mark) {
  const request = causes.getStore()?.request;
  note_reached(`${mark[0]}:${mark[2]}`);
  if (request) request.latest_place = `${mark[0]}:${mark[1]}`;
  causes.enterWith({ request, mark });
  return [];
}

/** @type {(mark: Mark, result: any) => unknown} A lazy query starts when other code awaits it. */
function leave(mark, result) {
  enter(mark);
  // Reading a member of a stub would turn its call into that of a factory.
  const is_query =
    typeof result === 'object' &&
    (!isProxy(result) || result[Symbol.toStringTag] === 'PrismaPromise');
  const then = is_query ? result?.then : undefined;
  if (typeof then !== 'function' || then === Promise.prototype.then) return result;
  /** @type {(this: unknown, ...given: unknown[]) => unknown} */
  function value(...given) {
    return causes.run({ ...causes.getStore(), mark }, () => then.apply(this, given));
  }
  if (!marked_queries.has(result))
    Reflect.defineProperty(result, 'then', { value, writable: true, configurable: true });
  marked_queries.add(result);
  return result;
}
const marked_queries = new WeakSet();

Object.assign(globalThis, { netsplitEnter: enter, netsplitLeave: leave });

/** @type {Map<number, string>} All heaps have the same bundle. */
const origins = netsplitShared.getOrInsertComputed('origins', () => new Map());

/** @type {(line: number) => string} The project's line or the package at a line of the bundle. */
function origin_of(line) {
  /** @type {[number, string][]} */
  const starts = project.package_lines;
  return origins.getOrInsertComputed(line, () => {
    const name = starts.findLast(([start]) => start <= line)?.[1];
    return project.own_lines[line] ?? (name ? `node_modules/${name}` : '');
  });
}

// The frames of Node.js would differ between a first execution and a replay.
Error.stackTraceLimit = 30;
const runtime_frames_max = 10; // between the caller and a function of this folder
Error.prepareStackTrace = (error, frames) => {
  const own = frames.filter((frame) => frame.getFileName() === 'process.js');
  const names = new Set(own.map((frame) => origin_of(frame.getLineNumber() ?? 0)));
  names.delete('');
  return [Error.prototype.toString.call(error), ...names].join('\n    at ');
};

/** @type {(stack: unknown) => string[]} */
const origins_in = (stack) => String(stack).split('\n    at ').slice(1);

/** @type {(origin: string) => boolean} */
const is_package = (origin) => origin.startsWith('node_modules/');

/** The project's line or the package whose code is running. */
export function innermost_origin() {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = runtime_frames_max;
  const { stack } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return origins_in(stack)[0] ?? '';
}

export const is_in_package = () => is_package(innermost_origin());

/** @type {(stack?: string) => string[]} The packages whose code is running, from the innermost. */
export const packages_in = (stack = new Error().stack) =>
  origins_in(stack)
    .filter(is_package)
    .map((origin) => origin.slice('node_modules/'.length));

/** @type {(stack?: string) => string | undefined} The innermost line of the project's own code. */
export const own_place_in = (stack = new Error().stack) =>
  origins_in(stack).find((origin) => !is_package(origin));
