// The entry points that core/script/interpreter/process.cpp calls: each event is one call of
// receive(), then the promise jobs, and then finish().

import { process } from './globals.js';
import project from 'netsplit:data';
import { node_crypto } from './crypto.js';
import { fire_timer, has_timer_of, run_immediate, seed_random, update_timers } from './determinism.js';
import { host, refuse, replace_advice, shown, site_of } from './host.js';
import { NextRequest } from './next.js';
import { test } from './replacements.js';

/** @typedef {import('./host.js').ActiveRequest} ActiveRequest */

const missing_globals = /^'(Intl|AbortController|AbortSignal|Blob|File|FormData|\w+Stream|Event|EventTarget|WebAssembly|WebSocket|MessageChannel|navigator|__dirname|__filename|Iterator)' is not defined$/;
const ticks_of_idle_process = 3;

/** @type {Error[]} The engine's own errors, whether or not the code has caught them. */
const engine_errors = [];
Object.assign(globalThis, { netsplitErrors: engine_errors });

/** @type {{ request: ActiveRequest, number: number, status: number, explains: boolean }[]} */
const responses = [];
/** @type {any} */
let route;

function load() {
  require('netsplit:test');
  Object.assign(process.env, test.options.env);
  test.options.setup?.();
  host.is_loading = true;
  route = require('netsplit:route');
  host.is_loading = false;
}

export function preload() {
  load();
  return host.depends_on_request ? '' : 'reusable';
}

/** @param {number} number  of the event */
function signed_request(number) {
  const body = JSON.stringify(project.stripe.events[number - 1]);
  const secret = Object.values(test.options.env).find((value) => value.startsWith('whsec_'));
  const time_s = Math.floor(host.now_ms / 1000);
  const signature = node_crypto.createHmac('sha256', secret).update(`${time_s}.${body}`, 'utf8').digest('hex');
  const headers = { 'content-type': 'application/json; charset=utf-8', host: 'example.com', 'stripe-signature': `t=${time_s},v1=${signature}` };
  return new NextRequest(`https://example.com${project.url}`, { method: 'POST', headers, body });
}

/** @type {(event: number, request: ActiveRequest) => Promise<number>} */
async function status_of(event, request) {
  try {
    if (!route) load();
  } catch (error) {
    host.refusal ??= `${site_of('', /** @type {Error} */ (error)?.stack)?.place ?? 'the project'}: loading the route throws ${shown(error)}; check env and replace in the test file`;
    return 0;
  }
  try {
    if (typeof route.POST !== 'function') refuse('a route without the export POST', 'name a route of the app router of Next.js');
    const incoming = signed_request(event);
    request.headers = incoming.headers;
    const response = await route.POST(incoming, { params: Promise.resolve({}) });
    if (!(response instanceof Response)) throw new Error('the handler returns no Response');
    if (!response.ok) request.report.error ??= await response.text();
    return response.status;
  } catch (error) {
    console.error(error);  // as Next.js does
    request.report.error = [site_of('', /** @type {Error} */ (error)?.stack)?.place, shown(error)].filter(Boolean).join(': ');
    return 500;
  }
}

/** @param {{ request: number, event: number, now: number, seed: number, explains: boolean }} event */
async function serve({ request: number, event, now, seed, explains }) {
  /** @type {ActiveRequest} */
  const request = { has_failed_call: false, after: [], report: { written: [], misses: [], updates: [] } };
  host.now_ms = Math.max(host.now_ms, now);
  seed_random(seed);
  host.active.add(host.request = request);
  const status = await status_of(event, request);
  host.active.delete(request);
  for (const task of request.after) setImmediate(task);
  responses.push({ request, number, status, explains });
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
  host.request = call.request;
  if (call.request && ['timeout', 'aborted', 'deadlock', 'serialization failure'].includes(event.failure)) call.request.has_failed_call = true;
  call.settle(event);
}

/** @param {string} limit  that the event has exceeded, if any */
function examine_errors(limit) {
  for (const { name, message, stack } of engine_errors.splice(0)) {
    const place = site_of('', stack)?.place;
    const at = place ? `${place}: ` : '';
    const global = missing_globals.exec(message)?.[1];
    if (global) host.refusal ??= `${at}Netsplit does not support ${global}; define it in the option setup of the test file, or ${replace_advice}`;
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
  for (const { request, number, status, explains } of responses.splice(0)) {
    const is_unfinished = has_timer_of(request) || [...host.calls.values()].some((call) => call.request === request);
    const report = explains ? { ...request.report, effects: request.report.effects || is_unfinished } : undefined;
    host.commands.push({ respond: number, response: { status, _is_disturbed: request.has_failed_call || is_unfinished, _report: report } });
  }
  update_timers(test.options.process === 'long-lived' ? ticks_of_idle_process : 0);
  return JSON.stringify(host.commands.splice(0));
}
