// Routes each outgoing request to a simulated service. No request reaches a real host.

import project from 'netsplit:data';
import { call_part, host, refuse, shown } from './host.js';
import { postgrest_response } from './postgrest.js';
import { upstash_response } from './redis_commands.js';
import { test } from './replacements.js';
import { stripe_response } from './stripe_api.js';
import { user_response } from './supabase_auth.js';

/** @typedef {{ method: string, url: URL, headers: Headers, body: string, site?: import('./host.js').Site }} Outgoing */
/** @typedef {(request: Outgoing) => Promise<Response>} Service  rejects if the connection fails */

const key_headers = ['idempotency-key', 'x-idempotency-key', 'paypal-request-id'];

/** @type {(pattern: string, route: string) => boolean} A star stands for any text. */
const matches = (pattern, route) =>
  new RegExp(`^${pattern.replace(/\/$/, '').split('*').map((part) => part.replace(/\W/g, '\\$&')).join('.*')}/?$`).test(route);

/** @type {(text: string) => unknown} */
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** @type {(request: Outgoing, stated: unknown) => Promise<Response>} Each request other than a GET is an effect. */
async function stated_response({ method, url, headers, body, site }, stated) {
  const action = `${method} ${url.host}${url.pathname}`;
  const idempotencyKey = key_headers.map((name) => headers.get(name)).find(Boolean) ?? undefined;
  const request = method === 'GET' ? { message: 'Read', fields: { action } } : { message: 'Perform', fields: { action, id: url.search + body, idempotencyKey } };
  if (method !== 'GET' && host.request) host.request.report.effects = true;
  const { failure } = await call_part({ to: 'services', ...request }, site ?? { offset: 0, place: '', callee: 'fetch' },
    [action, body && shown(parsed(body))].filter(Boolean).join(', '));
  if (failure === 'timeout') throw Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
  if (failure) return Response.json({ error: 'This idempotency key was used with other parameters.' }, { status: 422 });
  const result = typeof stated === 'function' ? await stated({ url, headers, body: parsed(body) }) : stated;
  return result instanceof Response ? result : typeof result === 'string' ? new Response(result) : Response.json(result ?? null);
}

/** @type {Service} */
export async function send(request) {
  const { method, url, site } = request;
  if (url.hostname === 'api.stripe.com') return stripe_response(request);
  const route = `${method} ${url.origin}${url.pathname}`;
  const stated = Object.entries(test.options.responses ?? {}).find(([pattern]) => matches(pattern, route));
  if (stated) return stated_response(request, stated[1]);
  if (url.hostname.endsWith('.upstash.io') && project.uses_redis) return upstash_response(request);
  if (url.pathname.startsWith('/rest/v1/')) return postgrest_response(request);
  if (method === 'GET' && url.pathname === '/auth/v1/user') return user_response(request);
  return refuse(`a request to ${url.host}, or to any other real host`, `give its response in the test file: responses: { "${route}": {} }`, site);
}
