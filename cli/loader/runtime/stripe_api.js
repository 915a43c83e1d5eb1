// Stripe's API. A retrieval returns the object as it is when the simulated Stripe gets the request.

import project from 'netsplit:data';
import { call_part, host, refuse, shown, take_site } from './host.js';
import { test } from './replacements.js';

/** @typedef {Record<string, any>} StripeObject */
/** @typedef {import('./host.js').Site} Site */

/** @type {Record<string, string>} */
const kinds = {
  'checkout/sessions': 'checkout.session', subscriptions: 'subscription', invoices: 'invoice', payment_intents: 'payment_intent',
  charges: 'charge', customers: 'customer', products: 'product', prices: 'price',
};

/** @type {(value: any, path: string[], state: StripeObject) => any} */
function expanded(value, path, state) {
  const object = typeof value === 'string' ? state[value] ?? value : value;
  if (Array.isArray(object)) return object.map((one) => expanded(one, path, state));
  return path.length === 0 || typeof object !== 'object' || !object ? object : { ...object, [path[0]]: expanded(object[path[0]], path.slice(1), state) };
}

/** @param {string} route */
const response_advice = (route) => `give its response in the test file, as in responses: { "${route}": { id: "…" } }`;

/** @type {(object: StripeObject, update: [string, string], site?: Site) => StripeObject} */
function updated(object, [route, body], site) {
  const is_direct = route.endsWith(`/${object.id}`);
  if (is_direct && route.startsWith('DELETE') && object.object === 'subscription') return { ...object, status: 'canceled' };
  const changes = [...new URLSearchParams(body)].map(([name, value]) => [/^metadata\[(.+)\]$/.exec(name)?.[1], value]);
  if (!is_direct || changes.length === 0 || changes.some(([key]) => !key))
    refuse(`retrieving ${object.id} after ${route} has changed more than its metadata`, response_advice(`GET ${route.split(' ')[1]}`), site);
  return { ...object, metadata: { ...object.metadata, ...Object.fromEntries(changes) } };
}

/** @type {(kind: string, id: string | undefined, url: URL, state: StripeObject, site?: Site) => StripeObject | undefined} */
function retrieved(kind, id, url, state, site) {
  const parameters = [...url.searchParams];
  const paths = parameters.filter(([name]) => name.startsWith('expand')).map(([, path]) => path.split('.'));
  const all = Object.values(state).filter(({ object }) => object === kind);
  /** @type {StripeObject | undefined} */
  let found = all.find((one) => one.id === id);
  if (id === undefined) {
    const status = url.searchParams.get('status');
    const filters = parameters.filter(([name, value]) => !/^(limit$|expand)/.test(name) && value !== 'all');
    const [unknown] = filters.find(([name]) => typeof all[0][name] !== 'string' && typeof all[0][name] !== 'boolean') ?? [];
    if (unknown) refuse(`the filter ${unknown} of a list in Stripe`, response_advice(`GET ${url.pathname}`), site);
    const data = all.filter((one) => filters.every(([name, value]) => String(one[name]) === value) && (status || kind !== 'subscription' || one.status !== 'canceled'));
    found = { object: 'list', data: data.slice(0, Number(url.searchParams.get('limit') ?? 10)), has_more: false, url: url.pathname };
  } else if (found && url.pathname.endsWith('/line_items')) {
    found = found.line_items;
  } else if (found && !paths.some(([name]) => name === 'line_items')) {
    found = { ...found, line_items: undefined };
  }
  return found && paths.reduce((object, path) => expanded(object, path, state), found);
}

/** @type {(status: number, body: unknown) => Response} */
const json = (status, body) => Response.json(body, { status });

/** @type {import('./network.js').Service} */
export async function stripe_response({ method, url, headers, body, site: own_site }) {
  const route = `${method} ${url.pathname}`;
  const site = own_site ?? take_site('stripe', route);
  const key = headers.get('idempotency-key');
  const [, collection, id] = /^\/v1\/((?:checkout\/)?\w+)(?:\/(?!search$)([^/]+)(?:\/line_items)?)?$/.exec(url.pathname) ?? [];
  const stated = test.options.responses?.[route];
  if (stated === undefined && (method !== 'GET' || !kinds[collection]))
    refuse(`the request ${route} to Stripe`, response_advice(route), site);
  const request = host.request;
  const { result, failure } = await (method === 'GET'
    ? call_part({ to: 'stripe', message: 'Get', fields: { id: id ?? '' } }, site, id ? shown(id) : '…')
    : call_part({ to: 'stripe', message: 'Perform', fields: { action: route, id: body, idempotencyKey: key ?? undefined } }, site, body));
  if (failure === 'timeout') throw Object.assign(new Error('socket hang up'), { code: 'ETIMEDOUT' });
  if (failure) return json(400, { error: { type: 'idempotency_error', message: 'This idempotency key was used with other parameters.' } });
  if (method !== 'GET' && request) request.report.effects = true;
  if (stated !== undefined) return json(200, stated);
  const state = { ...project.stripe.states[result._version - 1] };
  for (const update of state[id] ? result._updates : []) state[id] = updated(state[id], update, site);
  const found = retrieved(kinds[collection], id, url, state, site);
  if (found) return json(200, found);
  return json(404, { error: { type: 'invalid_request_error', code: 'resource_missing', message: `No such ${kinds[collection]}: '${id}'` } });
}
