// The entry points that runner.mjs calls: each event is one call of receive(), and when Node.js has no
// work left, one call of finish().

import project from 'netsplit:data';
import { is_failure_body } from '../comparison/success.js';
import { fire_timer, has_armed_timer, has_timer_of, update_timers } from './determinism.js';
import { process } from './globals.js';
import { call_handler, load_routes } from './handlers.js';
import { host, place_of, shown } from './host.js';
import { incoming_request } from './incoming.js';
import { InputLog, origin_of } from './inputs.js';
import { reply_for_navigation } from './next.js';
import { dispose_storages } from './node_modules.js';
import { test } from './replacements.js';
import { masked } from './secrets.js';
import { causes, newly_reached, note_reached } from './sites.js';

/** @typedef {import('./host.js').ActiveRequest} ActiveRequest */

const ticks_of_idle_process = 3;
const transient_failures = /^(timeout|connection closed|429|500)/;

/** @param {unknown} error  that the project's own code has caught, and may hide */
function note_caught(error) {
  const is_mistake = [TypeError, RangeError, ReferenceError].some((type) => error instanceof type);
  if (is_mistake && host.request)
    host.request.report.error ??= place_of(/** @type {Error} */ (error).stack) + shown(error);
}

/** @param {string} id  A function that only runs while the modules load serves no request. */
function note_entered(id) {
  if (!host.is_loading) note_reached(id);
}
Object.assign(globalThis, { netsplitCaught: note_caught, netsplitEntered: note_entered });

/** @type {({ request: ActiveRequest } & import('./handlers.js').Reply)[]} */
const responses = [];
/** @type {Promise<void> | undefined} */
let loading;
let is_shared = false; // between requests

async function load() {
  require('netsplit:test');
  Object.assign(process.env, test.options.env);
  host.is_loading = true;
  try {
    await load_routes(test.options.setup);
  } catch (error) {
    host.refusal ??= `${place_of(/** @type {Error} */ (error)?.stack ?? '')}loading the route throws ${shown(error)}; check env and replace in the test file`;
  }
  host.is_loading = false;
}

/** @type {(number: number, request: ActiveRequest) => Promise<import('./handlers.js').Reply>} */
async function response_to(number, request) {
  await (loading ??= load());
  if (request.is_idle) return { status: 204, body: '' };
  try {
    return await call_handler(await incoming_request(number, request)).catch(reply_for_navigation);
  } catch (error) {
    console.error(error); // as the frameworks do
    request.report.error = place_of(/** @type {Error} */ (error)?.stack ?? '') + shown(error);
    return { status: 500, body: '' };
  }
}

/**
 * @param {{ request: number, inputs?: ActiveRequest['given'], lapse_ms?: number } &
 *   Pick<ActiveRequest, "number" | "seed" | "explains" | "day" | "shift" | "is_idle">} event
 */
async function serve({ request: id, inputs = {}, lapse_ms, ...delivery }) {
  const report = {
    written: [],
    misses: [],
    updates: [],
    rejections: [],
    assumptions: [],
    calls: 0,
    effects: [],
  };
  /** @type {ActiveRequest} */
  const request = {
    ...delivery,
    id,
    given: inputs,
    log: new InputLog(),
    streams: new Map(),
    failed_calls: new Map(),
    after: [],
    cookies: [],
    reads: [],
    report,
  };
  host.active.add((host.latest_request = request));
  causes.enterWith({ request });
  // The simulator fires this timer if the request lasts that long, and that moves the clock.
  const lapse = lapse_ms && setTimeout(() => {}, lapse_ms).unref();
  const response = await response_to(request.number, request);
  clearTimeout(lapse);
  if (!host.active.delete(request)) return; // it has been reported as hanging
  // A query of Prisma starts only when it is awaited.
  for (const task of request.after)
    setImmediate(() => Promise.resolve().then(task).catch(console.error));
  responses.push({ request, ...response });
}

/** @param {string} text */
export function receive(text) {
  const event = JSON.parse(text);
  host.now_ms = Math.max(host.now_ms + 1, (event.now ?? 0) + project.clock_offset_ms);
  is_shared ||= event.is_shared;
  if ('request' in event) setImmediate(serve, event);
  else if ('timer' in event) setImmediate(fire_timer, event.timer);
  const call = host.calls.get(event.call);
  if (!call) return;
  host.calls.delete(event.call);
  const { request } = call;
  if (request && event.result?.is_transient) request.has_conflict = true;
  if (transient_failures.test(event.failure))
    request?.failed_calls.set(JSON.stringify(call.sent), call.action);
  else if (
    request?.failed_calls.size &&
    event.failure === undefined &&
    request.failed_calls.delete(JSON.stringify(call.sent))
  )
    request.has_retried = true;
  call.settle(event);
}

/** @param {unknown} error */
export const uncaught = (error) => console.error(error);

export const is_waiting = () => is_shared || host.active.size + host.calls.size > 0;

export const dispose = dispose_storages;

/** @param {typeof responses[0]} reply */
function respond({ request, status, body, location, cookies = [] }) {
  const { report } = request;
  const unfinished = [...host.calls.values()]
    .filter((call) => call.request === request)
    .map(({ action }) => action);
  if (has_timer_of(request, project.has_writing_interval)) unfinished.push('');
  const { requests, failures = [] } = test.options;
  const is_failure = requests && is_failure_body(body, failures);
  if (request.has_timed_out && (status >= 400 || is_failure)) unfinished.push('');
  const cookie_values = [...request.cookies, ...cookies.map((text) => text.split(';')[0])];
  const response = {
    status,
    hangs: status === 0 || undefined,
    failed: is_failure || undefined,
    _body: requests && body,
    location: requests && location,
    cookies: (requests && cookie_values.sort().join('; ')) || undefined,
    _disturbed: [...new Set([...request.failed_calls.values(), ...unfinished])].sort(),
    _retried: request.has_retried,
    _conflict: request.has_conflict,
    _report: request.explains
      ? {
          ...report,
          body,
          now_ms: host.now_ms - project.clock_offset_ms,
          place: request.latest_place,
          unread: request.reads.flatMap(([action, { bodyUsed }]) => (bodyUsed ? [] : [action])),
          changes: [...report.written, ...report.effects],
          effects: report.effects.length + unfinished.length > 0,
        }
      : undefined,
  };
  host.commands.push({ respond: request.id, response, origin: origin_of(request) });
}

export function finish() {
  test.trial?.finish();
  if (host.refusal !== null)
    return JSON.stringify([{ refusal: masked(host.refusal).replace(/\s+/g, ' ') }]);
  responses.splice(0).forEach(respond);
  const is_long_lived = test.options.process === 'long-lived';
  update_timers(is_long_lived ? ticks_of_idle_process : Number(project.has_writing_interval));
  // No call and no timer is left that could let these requests continue.
  if (host.calls.size === 0 && !has_armed_timer()) {
    for (const request of host.active) respond({ request, status: 0, body: '' });
    host.active.clear();
  }
  if (newly_reached.length > 0) host.commands.push({ reached: newly_reached.splice(0) });
  return JSON.stringify(host.commands.splice(0));
}
