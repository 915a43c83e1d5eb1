// The entry points that runner.mjs calls: each event is one call of receive(), and when Node.js has no
// work left, one call of finish().

import project from 'netsplit:data';
import { fire_timer, has_timer_of, update_timers } from './determinism.js';
import { process } from './globals.js';
import { call_handler, load_routes } from './handlers.js';
import { host, place_of, shown } from './host.js';
import { incoming_request } from './incoming.js';
import { dispose_storages } from './node_modules.js';
import { test } from './replacements.js';
import { masked } from './secrets.js';
import { causes } from './sites.js';

/** @typedef {import('./host.js').ActiveRequest} ActiveRequest */

const ticks_of_idle_process = 3;
const transient_failures = /^(timeout|connection closed|429|500)/;

/** @param {unknown} error  that the project's own code has caught, and may hide */
function note_caught(error) {
  const is_mistake = [TypeError, RangeError, ReferenceError].some((type) => error instanceof type);
  if (is_mistake && host.request)
    host.request.report.error ??= place_of(/** @type {Error} */ (error).stack) + shown(error);
}
Object.assign(globalThis, { netsplitCaught: note_caught });

/** @type {({ request: ActiveRequest, id: number } & import('./handlers.js').Reply)[]} */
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
  try {
    const response = await call_handler(await incoming_request(number, request));
    if (response.status >= 400) request.report.error ??= response.body;
    return response;
  } catch (error) {
    console.error(error); // as the frameworks do
    request.report.error = place_of(/** @type {Error} */ (error)?.stack ?? '') + shown(error);
    return { status: 500, body: '' };
  }
}

/** @param {{ request: number, now: number } & Pick<ActiveRequest, "number" | "seed" | "explains" | "day" | "shift">} event */
async function serve({ request: id, now, ...given }) {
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
  const request = { ...given, streams: new Map(), failed_calls: new Map(), after: [], report };
  host.now_ms = Math.max(host.now_ms, now + project.clock_offset_ms);
  host.active.add((host.latest_request = request));
  causes.enterWith({ request });
  const response = await response_to(request.number, request);
  host.active.delete(request);
  // A query of Prisma starts only when it is awaited.
  for (const task of request.after)
    setImmediate(() => Promise.resolve().then(task).catch(console.error));
  responses.push({ request, id, ...response });
}

/** @param {string} text */
export function receive(text) {
  const event = JSON.parse(text);
  host.now_ms += 1;
  is_shared ||= event.is_shared;
  if ('request' in event) setImmediate(serve, event);
  else if ('timer' in event) setImmediate(fire_timer, event.timer);
  const call = host.calls.get(event.call);
  if (!call) return;
  host.calls.delete(event.call);
  const { request } = call;
  if (transient_failures.test(event.failure) || event.result?.is_transient)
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

export function finish() {
  test.trial?.finish();
  if (host.refusal !== null)
    return JSON.stringify([{ refusal: masked(host.refusal).replace(/\s+/g, ' ') }]);
  for (const { request, id, status, body, location } of responses.splice(0)) {
    const { report } = request;
    const unfinished = [...host.calls.values()]
      .filter((call) => call.request === request)
      .map(({ action }) => action);
    if (has_timer_of(request)) unfinished.push('');
    const response = {
      status,
      _body: test.options.requests && body,
      location: test.options.requests && location,
      _disturbed: [...new Set([...request.failed_calls.values(), ...unfinished])].sort(),
      _retried: request.has_retried,
      _draws: request.has_drawn,
      _report: request.explains
        ? {
            ...report,
            place: request.latest_place,
            changes: [...report.written, ...report.effects],
            effects: report.effects.length + unfinished.length > 0,
          }
        : undefined,
    };
    host.commands.push({ respond: id, response });
  }
  update_timers(test.options.process === 'long-lived' ? ticks_of_idle_process : 0);
  return JSON.stringify(host.commands.splice(0));
}
