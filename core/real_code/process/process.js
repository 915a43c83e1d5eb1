// The entry points that core/script/interpreter/process.cpp calls: each event is one call of
// receive(), then the promise jobs, and then finish().

import { locale_advice, process, use_plain_formats } from './globals.js';
import { fire_timer, has_timer_of, run_immediate, update_timers } from './determinism.js';
import { call_handler, load_routes } from './handlers.js';
import { host, place_of, replace_advice, shown, site_of } from './host.js';
import { incoming_request } from './incoming.js';
import { test } from './replacements.js';
import { masked } from './secrets.js';

/** @typedef {import('./host.js').ActiveRequest} ActiveRequest */

const missing_globals = /^'(Intl|Blob|File|FormData|\w+Stream|Event|WebAssembly|MessageChannel|navigator|Iterator)' is not defined$/;
const ticks_of_idle_process = 3;
const transient_failures = /^(timeout|aborted|deadlock|serialization failure|429|500)/;

/** @type {Error[]} The engine's own errors, whether or not the code has caught them. */
const engine_errors = [];
Object.assign(globalThis, { netsplitErrors: engine_errors });

/** @type {{ request: ActiveRequest, id: number, status: number, body: string }[]} */
const responses = [];
/** @type {Promise<void> | undefined} */
let loading;

async function load() {
  require('netsplit:test');
  Object.assign(process.env, test.options.env);
  if (test.options.plainFormats) use_plain_formats();
  host.is_loading = true;
  try {
    await load_routes(test.options.setup);
  } catch (error) {
    host.refusal ??= `${place_of(/** @type {Error} */ (error)?.stack ?? '')}loading the route throws ${shown(error)}; check env and replace in the test file`;
  }
  host.is_loading = false;
}

export function preload() { loading = load(); }

export const loading_state = () => host.depends_on_request ? '' : 'reusable';

/** @type {(number: number, request: ActiveRequest) => Promise<{ status: number, body: string }>} */
async function response_to(number, request) {
  await (loading ??= load());
  try {
    host.request = request;
    const response = await call_handler(await incoming_request(number, request));
    if (response.status >= 400) request.report.error ??= response.body;
    return response;
  } catch (error) {
    console.error(error);  // as the frameworks do
    request.report.error = place_of(/** @type {Error} */ (error)?.stack ?? '') + shown(error);
    return { status: 500, body: '' };
  }
}

/** @param {{ request: number, now: number } & Pick<ActiveRequest, "number" | "seed" | "explains" | "day" | "shift">} event */
async function serve({ request: id, now, ...given }) {
  const report = { written: [], misses: [], updates: [], assumptions: [], calls: 0, effects: [] };
  /** @type {ActiveRequest} */
  const request = { ...given, streams: new Map(), failed_calls: new Map(), after: [], report };
  host.now_ms = Math.max(host.now_ms, now);
  host.active.add(host.request = request);
  const response = await response_to(request.number, request);
  host.active.delete(request);
  // A query of Prisma starts only when it is awaited.
  for (const task of request.after) setImmediate(() => Promise.resolve().then(task).catch(console.error));
  responses.push({ request, id, ...response });
}

/** @param {string} text */
export function receive(text) {
  const event = JSON.parse(text);
  host.now_ms += 1;
  if ('request' in event) serve(event);
  else if ('timer' in event) fire_timer(event.timer);
  const call = host.calls.get(event.call);
  if (!call) return;
  host.calls.delete(event.call);
  host.request = call.request ?? host.request;
  const { request } = host;
  if (transient_failures.test(event.failure)) request?.failed_calls.set(JSON.stringify(call.sent), call.action);
  else if (request?.failed_calls.size && event.failure === undefined && request.failed_calls.delete(JSON.stringify(call.sent))) request.has_retried = true;
  call.settle(event);
}

/** @param {string} limit  that the event has exceeded, if any */
function examine_errors(limit) {
  for (const { name, message, stack } of engine_errors.splice(0)) {
    const place = site_of('', stack)?.place;
    const at = place ? `${place}: ` : '';
    const global = missing_globals.exec(message)?.[1];
    const advice = global === 'Intl' ? locale_advice : 'define it in the option setup of the test file';
    if (global) host.refusal ??= `${at}Netsplit does not support ${global}; ${advice}, or ${replace_advice}`;
    else if (message === 'stack overflow') host.refusal ??= `${at}calls are nested more than 200 deep; look for an endless recursion, or ${replace_advice}`;
    else if (message === 'interrupted' && limit === 'steps') host.refusal = `${at}the code takes more than 10 million steps without waiting; look for an endless loop`;
    else if (place && host.request) host.request.report.error ??= `${at}${name}: ${message}`;
  }
  if (limit === 'steps') host.refusal ??= 'the code takes more than 10 million steps without waiting; look for an endless loop';
  if (limit === 'power') host.refusal ??= `Netsplit does not support a power with a fractional exponent, whose last digit differs between machines; ${replace_advice}`;
}

/**
 * Returns the commands, or nothing if it has run a callback that may have queued more promise jobs.
 * @param {string} limit
 */
export function finish(limit) {
  examine_errors(limit);
  if (host.refusal !== null) return JSON.stringify([{ refusal: masked(host.refusal).replace(/\s+/g, ' ') }]);
  try {
    if (run_immediate()) return '';
  } catch (error) {
    console.error(error);
    return '';
  }
  for (const { request, id, status, body } of responses.splice(0)) {
    const { report } = request;
    const unfinished = [...host.calls.values()].filter((call) => call.request === request).map(({ action }) => action);
    if (has_timer_of(request)) unfinished.push('');
    const response = {
      status, _body: test.options.requests && body,
      _disturbed: [...new Set([...request.failed_calls.values(), ...unfinished])].sort(),
      _retried: request.has_retried,
      _draws: request.streams.size > 0 || undefined,
      _report: request.explains ? { ...report, changes: [...report.written, ...report.effects], effects: report.effects.length + unfinished.length > 0 } : undefined,
    };
    host.commands.push({ respond: id, response });
  }
  update_timers(test.options.process === 'long-lived' ? ticks_of_idle_process : 0);
  return JSON.stringify(host.commands.splice(0));
}
