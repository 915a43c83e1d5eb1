// The request that the handler gets: a provider's signed event, or a user's request.

import project from 'netsplit:data';
import { host } from './host.js';
import { hmac, test } from './replacements.js';
import { session_headers } from './supabase_auth.js';

/**
 * @typedef {object} Incoming
 * @property {number} route  its index
 * @property {string} method
 * @property {string} url
 * @property {Headers} headers
 * @property {string} body
 * @property {Record<string, string>} params
 * @property {string} [export]
 * @property {unknown[]} [arguments]  of a plain function
 * @property {Record<string, any>} [user]
 */

/** @type {(number: number, body: string, is_from_stripe: boolean) => Record<string, string>} */
function signature_headers(number, body, is_from_stripe) {
  const secret = Object.values(test.options.env ?? {}).find((value) => value.startsWith('whsec_'));
  const timestamp = String(Math.floor(host.now_ms / 1000));
  if (secret === undefined) return {};
  if (is_from_stripe)
    return {
      'stripe-signature': `t=${timestamp},v1=${hmac('sha256', secret, `${timestamp}.${body}`)}`,
    };
  // This is the scheme of standardwebhooks.com, whose headers Svix also sends under its own name.
  const id = `msg_${number}`;
  const signature = `v1,${hmac('sha256', Buffer.from(secret.slice('whsec_'.length), 'base64'), `${id}.${timestamp}.${body}`, 'base64')}`;
  return Object.fromEntries(
    ['webhook', 'svix'].flatMap((prefix) =>
      Object.entries({ id, timestamp, signature }).map(([name, value]) => [
        `${prefix}-${name}`,
        value,
      ]),
    ),
  );
}

/** @type {(event: { created: number }, shift?: number) => string} Stripe indents its JSON. */
const stripe_body = (event, shift = 0) =>
  JSON.stringify({ ...event, created: event.created + shift }, null, 2);

/** @type {(number: number, active: import('./host.js').ActiveRequest) => Promise<Incoming>} */
export async function incoming_request(number, active) {
  const { events, requests } = test.options;
  const stripe_event = project.stripe.events[number - 1];
  const given = stripe_event
    ? { body: stripe_body(stripe_event, active.shift) }
    : (requests ?? events)[number - 1];
  const { route, method, path, export: name } = project.targets[number - 1];
  const body = typeof given.body === 'string' ? given.body : (JSON.stringify(given.body) ?? '');
  const headers = new Headers({
    host: 'example.com',
    'content-type': 'application/json',
    'content-length': String(Buffer.byteLength(body)),
    ...(events && signature_headers(number, body, Boolean(stripe_event))),
    ...(given.user && session_headers(given.user)),
  });
  const own_headers =
    typeof given.headers === 'function' ? await given.headers(body) : given.headers;
  for (const [header, value] of Object.entries(own_headers ?? {}))
    headers.set(header, String(value));
  Object.assign(active, { headers, user: given.user });
  const params = test.trial?.watch(body, given.params ?? {}) ?? given.params ?? {};
  return {
    route,
    method,
    url: `https://example.com${path}`,
    headers,
    body,
    params,
    export: name,
    arguments: given.arguments,
    user: given.user,
  };
}
