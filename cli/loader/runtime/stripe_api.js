// Stripe's API. A retrieval returns the object as it is when the simulated Stripe gets the request.

import project from 'netsplit:data';
import { call_part, host, refuse, shown, site_of } from './host.js';
import { test } from './replacements.js';

/** @typedef {Record<string, any>} StripeObject */

/** @type {Record<string, string>} */
const kinds = {
  'checkout/sessions': 'checkout.session', subscriptions: 'subscription', invoices: 'invoice', payment_intents: 'payment_intent',
  charges: 'charge', customers: 'customer', products: 'product', prices: 'price',
};

/** @type {(import('./host.js').Site | undefined)[]} The client's calls that have not yet sent their requests. */
const unsent = [];
/** @type {Map<string, import('./host.js').Site | undefined>} For retries, by method and path. */
const sites = new Map();

// bundle.mjs makes the client call this with the prototype of its resources.
Object.assign(globalThis, {
  netsplitTraceCalls(/** @type {any} */ prototype) {
    const original = prototype._makeRequest;
    if (!original) return;
    prototype._makeRequest = function (/** @type {unknown[]} */ ...given) {
      unsent.push(site_of());
      return original.apply(this, given);
    };
  },
});

/** @type {(value: any, path: string[], state: StripeObject) => any} */
function expanded(value, path, state) {
  const object = typeof value === 'string' ? state[value] ?? value : value;
  if (Array.isArray(object)) return object.map((one) => expanded(one, path, state));
  return path.length === 0 || typeof object !== 'object' || !object ? object : { ...object, [path[0]]: expanded(object[path[0]], path.slice(1), state) };
}

/** @param {string} route */
const response_advice = (route) => `give its response in the test file, as in responses: { "${route}": { id: "…" } }`;

/** @type {(object: StripeObject, update: [string, string], site?: import('./host.js').Site) => StripeObject} */
function updated(object, [route, body], site) {
  const is_direct = route.endsWith(`/${object.id}`);
  if (is_direct && route.startsWith('DELETE') && object.object === 'subscription') return { ...object, status: 'canceled' };
  const changes = [...new URLSearchParams(body)].map(([name, value]) => [/^metadata\[(.+)\]$/.exec(name)?.[1], value]);
  if (!is_direct || changes.length === 0 || changes.some(([key]) => !key))
    refuse(`retrieving ${object.id} after ${route} has changed more than its metadata`, response_advice(`GET ${route.split(' ')[1]}`), site);
  return { ...object, metadata: { ...object.metadata, ...Object.fromEntries(changes) } };
}

/** @type {(kind: string, id: string | undefined, url: URL, state: StripeObject) => StripeObject | undefined} */
function retrieved(kind, id, url, state) {
  const parameters = [...url.searchParams];
  const paths = parameters.filter(([name]) => name.startsWith('expand')).map(([, path]) => path.split('.'));
  const all = Object.values(state).filter(({ object }) => object === kind);
  /** @type {StripeObject | undefined} */
  let found = all.find((one) => one.id === id);
  if (id === undefined) {
    const status = url.searchParams.get('status');
    const filters = parameters.filter(([name, value]) => !/^(limit$|expand)/.test(name) && value !== 'all');
    const [unknown] = filters.find(([name]) => typeof all[0][name] !== 'string' && typeof all[0][name] !== 'boolean') ?? [];
    if (unknown) refuse(`the filter ${unknown} of a list in Stripe`, response_advice(`GET ${url.pathname}`), sites.get(`GET ${url.pathname}`));
    const data = all.filter((one) => filters.every(([name, value]) => String(one[name]) === value) && (status || kind !== 'subscription' || one.status !== 'canceled'));
    found = { object: 'list', data: data.slice(0, Number(url.searchParams.get('limit') ?? 10)), has_more: false, url: url.pathname };
  } else if (found && url.pathname.endsWith('/line_items')) {
    found = found.line_items;
  } else if (found && !paths.some(([name]) => name === 'line_items')) {
    found = { ...found, line_items: undefined };
  }
  return found && paths.reduce((object, path) => expanded(object, path, state), found);
}

/** @type {(status: number, body: unknown) => { status: number, body: string }} */
const json = (status, body) => ({ status, body: JSON.stringify(body) });

/** @type {(method: string, url: URL, key: string | null, body: string) => Promise<{ status: number, body: string }>} */
export async function stripe_response(method, url, key, body) {
  const route = `${method} ${url.pathname}`;
  if (unsent.length > 0) sites.set(route, unsent.shift());
  const site = sites.get(route) ?? site_of();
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
  const found = retrieved(kinds[collection], id, url, state);
  if (found) return json(200, found);
  return json(404, { error: { type: 'invalid_request_error', code: 'resource_missing', message: `No such ${kinds[collection]}: '${id}'` } });
}
