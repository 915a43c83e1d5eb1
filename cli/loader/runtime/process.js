// The entry points that core/script/interpreter/process.cpp calls: each event is one call of
// receive(), then the promise jobs, and then finish().

import { locale_advice, process, use_plain_formats } from './globals.js';
import { fire_timer, has_timer_of, run_immediate, seed_random, update_timers } from './determinism.js';
import { call_handler, load_routes } from './handlers.js';
import { host, place_of, replace_advice, shortened, shown, site_of } from './host.js';
import { incoming_request } from './incoming.js';
import { test } from './replacements.js';

/** @typedef {import('./host.js').ActiveRequest} ActiveRequest */

const missing_globals = /^'(Intl|Blob|File|FormData|\w+Stream|Event|WebAssembly|MessageChannel|navigator|Iterator)' is not defined$/;
const ticks_of_idle_process = 3;
const body_length_max = 400;  // of a response, in the simulator's state

/** @type {Error[]} The engine's own errors, whether or not the code has caught them. */
const engine_errors = [];
Object.assign(globalThis, { netsplitErrors: engine_errors });

/** @type {{ request: ActiveRequest, id: number, status: number, body: string, explains: boolean }[]} */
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

/** @param {{ request: number, number: number, now: number, seed: number, explains: boolean }} event */
async function serve({ request: id, number, now, seed, explains }) {
  /** @type {ActiveRequest} */
  const request = { failed_calls: new Set(), after: [], report: { written: [], misses: [], updates: [], assumptions: [] } };
  host.now_ms = Math.max(host.now_ms, now);
  seed_random(seed);
  host.active.add(host.request = request);
  const response = await response_to(number, request);
  host.active.delete(request);
  for (const task of request.after) setImmediate(task);
  responses.push({ request, id, explains, ...response });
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
  if (['timeout', 'aborted', 'deadlock', 'serialization failure'].includes(event.failure)) host.request?.failed_calls.add(call.action);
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
  if (host.refusal !== null) return JSON.stringify([{ refusal: host.refusal.replace(/\s+/g, ' ') }]);
  try {
    if (run_immediate()) return '';
  } catch (error) {
    console.error(error);
    return '';
  }
  for (const { request, id, status, body, explains } of responses.splice(0)) {
    const unfinished = [...host.calls.values()].filter((call) => call.request === request).map(({ action }) => action);
    if (has_timer_of(request)) unfinished.push('');
    const response = {
      status, _body: test.options.requests && shortened(body, body_length_max),
      _disturbed: [...new Set([...request.failed_calls, ...unfinished])].sort(),
      _report: explains ? { ...request.report, effects: request.report.effects || unfinished.length > 0 } : undefined,
    };
    host.commands.push({ respond: id, response });
  }
  update_timers(test.options.process === 'long-lived' ? ticks_of_idle_process : 0);
  return JSON.stringify(host.commands.splice(0));
}
