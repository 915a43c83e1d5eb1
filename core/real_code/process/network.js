// Routes each outgoing request to a simulated service. No request reaches a real host.

import project from 'netsplit:data';
import { call_notes, call_part, host, refuse, scoped_key, shown } from './host.js';
import { origin_of } from './inputs.js';
import { neon_response } from './neon.js';
import { postgrest_response } from './postgrest/index.js';
import { upstash_response } from './upstash.js';
import { test } from './replacements.js';
import { masked } from './secrets.js';
import { stripe_response } from './stripe_api.js';
import { user_response } from './supabase_auth.js';

/** @typedef {{ method: string, url: URL, headers: Headers, body: string, site?: import('./host.js').Site }} Outgoing */
/** @typedef {(request: Outgoing) => Promise<Response>} Service  rejects if the connection fails */

const key_headers = ['idempotency-key', 'x-idempotency-key', 'paypal-request-id'];
const id_segment = /\/(?!v\d+(\/|$))[^/]*\d[^/]*/; // but not a version

const ends_with_id = (/** @type {string} */ address) =>
  id_segment.test(address.replace(/^.*(?=\/)/, ''));

/** @type {(pattern: string, route: string) => boolean} A star stands for any text. */
const matches = (pattern, route) =>
  new RegExp(`^${pattern.replace(/\/$/, '').split('*').map(RegExp.escape).join('.*')}/?$`).test(
    route,
  );

/** @type {(text: string) => unknown} */
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** @type {(method: string, url: URL) => [pattern: string, response: unknown] | undefined} */
const stated_for = (method, url) =>
  Object.entries(test.options.responses ?? {}).find(([pattern]) =>
    matches(pattern, `${method} ${url.origin}${url.pathname}`),
  );

/** @type {(value: any) => boolean} */
const is_object = (value) => value?.constructor === Object;

/** @type {(value: any, update: any) => unknown} */
function updated(value, update) {
  if (!is_object(value)) return value;
  const fields = Object.entries(update).map(([name, one]) => [
    name,
    is_object(one) && is_object(value[name]) ? updated(value[name], one) : one,
  ]);
  return { ...value, ...Object.fromEntries(fields) };
}

/** @param {unknown} stated */
function response_of(stated) {
  if (stated instanceof Response) return stated;
  return typeof stated === 'string' ? new Response(stated) : Response.json(stated ?? null);
}

/** @type {(request: Outgoing, pattern: string, stated: unknown) => Promise<Response>} Each request other than a GET is an effect. */
async function stated_response({ method, url, headers, body, site }, pattern, stated) {
  // Where the test's route has a star, a segment with a digit may be a generated id, so it counts as an argument.
  const address = masked(`${url.host}${url.pathname}`);
  const general = pattern.includes('*')
    ? address.replace(new RegExp(id_segment, 'g'), '/*')
    : address;
  const action = `${method} ${general}`;
  const id = masked(`${general === address ? '' : `${address} `}${url.search}${body}`);
  const idempotencyKey = scoped_key(
    url.host,
    key_headers.map((name) => headers.get(name)).find(Boolean),
  );
  // A POST to an address that does not end with an id creates an object, and changes none.
  const has_object = method !== 'POST' || ends_with_id(address.replace(/\/$/, ''));
  // An action such as /campaigns/c1/pause changes the object before it.
  const parent = address.replace(/\/[^/]*\/?$/, '');
  const owner = ends_with_id(parent) ? parent : undefined;
  const _notes = call_notes(
    url.host,
    has_object ? address + url.search : owner,
    action,
    parsed(body),
  );
  const _update =
    has_object && is_object(parsed(body)) && stated_for('GET', url) ? [address, body] : undefined;
  const is_updated = ['PUT', 'PATCH', 'POST'].some((other) => stated_for(other, url));
  const request =
    method === 'GET'
      ? { message: 'Read', fields: { action, _address: is_updated ? address : undefined } }
      : {
          message: 'Perform',
          fields: { action, id, idempotencyKey, _notes, _update },
          origin: origin_of(),
        };
  const { failure, result: updates } = await call_part(
    { to: 'services', is_http: true, ...request },
    site ?? { offset: 0, place: '', callee: 'fetch' },
    [`${method} ${address}`, body && shown(parsed(body))].filter(Boolean).join(', '),
  );
  if (failure === 'timeout')
    throw Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
  if (failure === 'key reused')
    return Response.json(
      { error: 'This idempotency key was used with other parameters.' },
      { status: 422 },
    );
  if (failure) return Response.json({ error: 'Try again later.' }, { status: parseInt(failure) });
  const result =
    typeof stated === 'function' ? await stated({ url, headers, body: parsed(body) }) : stated;
  if (method !== 'GET') return response_of(result);
  const response = response_of((updates ?? []).map(parsed).reduce(updated, result));
  if (url.search) host.request?.reads.push([action, response]);
  return response;
}

/** @type {Service} */
export async function send(request) {
  const { method, url, site } = request;
  if (url.hostname === 'api.stripe.com') return stripe_response(request);
  const route = `${method} ${url.origin}${url.pathname}`;
  const stated = stated_for(method, url);
  if (stated) return stated_response(request, ...stated);
  if (url.hostname.endsWith('.upstash.io') && project.uses_redis) return upstash_response(request);
  if (request.headers.has('neon-connection-string')) return neon_response(request);
  if (url.pathname.startsWith('/rest/v1/') && project.catalog) return postgrest_response(request);
  if (method === 'GET' && /^\/auth\/v1\/(user$|admin\/users\/)/.test(url.pathname))
    return user_response(request);
  return refuse(
    `a request to ${url.host}, or to any other real host`,
    `give its response in the test file: responses: { "${route}": {} }`,
    site,
  );
}
