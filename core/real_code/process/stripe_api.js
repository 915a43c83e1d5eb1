// Stripe's API. A retrieval returns the object as it is when the simulated Stripe gets the request.

import project from 'netsplit:data';
import { call_part, host, refuse, scoped_key, shown, start_ms } from './host.js';
import { input_place, origin_of } from './inputs.js';
import { test } from './replacements.js';
import {
  apply_request,
  is_plain_update,
  kind_in,
  kinds,
  limit_of,
  obstacles_of,
  parsed_route,
  serial_suffix,
  subscription_with,
} from './stripe_objects.js';

/** @typedef {Record<string, any>} StripeObject */
/** @typedef {import('./host.js').Site} Site */

/** @type {(value: any, path: string[], state: StripeObject) => any} */
function expanded(value, path, state) {
  const object = typeof value === 'string' ? (state[value] ?? value) : value;
  if (Array.isArray(object)) return object.map((one) => expanded(one, path, state));
  return path.length === 0 || typeof object !== 'object' || !object
    ? object
    : { ...object, [path[0]]: expanded(object[path[0]], path.slice(1), state) };
}

/** @param {string} route */
const response_advice = (route) =>
  `give its response in the test file, as in responses: { "${route}": { id: "…" } }`;

/** @type {(kind: string, id: string | undefined, url: URL, state: StripeObject, site?: Site) => StripeObject | undefined} */
function retrieved(kind, id, url, state, site) {
  const parameters = [...url.searchParams];
  const paths = parameters
    .filter(([name]) => name.startsWith('expand'))
    .map(([, path]) => path.split('.'));
  const all = Object.values(state)
    .filter(({ object, deleted }) => object === kind && (id !== undefined || !deleted))
    .reverse();
  /** @type {StripeObject | undefined} */
  let found = all.find((one) => one.id === id);
  if (id === undefined) {
    const status = url.searchParams.get('status');
    const filters = parameters.filter(
      ([name, value]) => !/^(limit$|starting_after$|expand)/.test(name) && value !== 'all',
    );
    const is_known = (/** @type {string} */ name) =>
      all.length === 0 || all.some((one) => /^(string|boolean)$/.test(typeof one[name]));
    const [unknown] = filters.find(([name]) => !is_known(name) || name.includes('[')) ?? [];
    if (unknown)
      refuse(
        `the filter ${unknown} of a list in Stripe`,
        response_advice(`GET ${url.pathname}`),
        site,
      );
    const data = all.filter(
      (one) =>
        filters.every(([name, value]) => String(one[name]) === value) &&
        (status || kind !== 'subscription' || one.status !== 'canceled'),
    );
    const begin = 1 + data.findIndex((one) => one.id === url.searchParams.get('starting_after'));
    const end = begin + Number(url.searchParams.get('limit') ?? 10);
    found = {
      object: 'list',
      data: data.slice(begin, end),
      has_more: end < data.length,
      url: url.pathname,
    };
  } else if (found && url.pathname.endsWith('/line_items')) {
    found = found.line_items;
  } else if (found && !paths.some(([name]) => name === 'line_items')) {
    found = { ...found, line_items: undefined };
  }
  const { _unknown } =
    (found?.data ?? [found]).find((/** @type {any} */ one) => one?._unknown) ?? {};
  if (_unknown)
    refuse(
      `retrieving an object that ${_unknown} has changed`,
      response_advice(`GET ${url.pathname}`),
      site,
    );
  return found && paths.reduce((object, path) => expanded(object, path, state), found);
}

/** @type {(status: number, error: object) => Response} */
const error_response = (status, error) =>
  Response.json({ error: { type: 'invalid_request_error', ...error } }, { status });

/**
 * The objects after the latest event and the handler's own requests, and the object of the last request.
 * @param {{ _version: number, _updates: [route: string, fields: string, serial?: number][] }} account
 */
function replayed({ _version, _updates }) {
  const state = { ...project.stripe.states[_version - 1] };
  const objects = _updates.map(([route, fields, serial], i) =>
    apply_request(state, route, JSON.parse(fields), {
      serial: serial ?? i + 1,
      created: start_ms / 1000,
      stated: test.options.responses?.[route],
    }),
  );
  return { state, last: objects.at(-1) };
}

/** @type {(failure: string, limit_error?: { code?: string }) => Response} */
function failure_response(failure, limit_error) {
  if (failure === 'timeout')
    throw Object.assign(new Error('socket hang up'), { code: 'ETIMEDOUT' });
  if (failure.startsWith('429'))
    return error_response(429, { code: 'rate_limit', message: 'Too many requests.' });
  if (failure.startsWith('500'))
    return error_response(500, { type: 'api_error', message: 'An unknown error occurred.' });
  if (failure === 'key reused')
    return error_response(400, {
      type: 'idempotency_error',
      message: 'This idempotency key was used with other parameters.',
    });
  if (failure === 'already done')
    return error_response(limit_error?.code === 'resource_missing' ? 404 : 400, { ...limit_error });
  return error_response(400, { message: 'The amount is greater than what is left of the charge.' });
}

/** @type {import('./network.js').Service} */
export async function stripe_response({ method, url, headers, body, site }) {
  const route = `${method} ${url.pathname.replace(serial_suffix, '')}`;
  const { collection, id, action, status } = parsed_route(`${method} ${url.pathname}`);
  const { responses = {} } = test.options;
  const stated = responses[route];
  const all = project.stripe.states.at(-1);
  const is_created = route !== `${method} ${url.pathname}`;
  const fields = {
    ...Object.fromEntries(new URLSearchParams(body)),
    ...(is_created && { id }),
    ...(method === 'DELETE' && { deleted: 'true' }),
  };
  const is_update = method !== 'GET' && is_plain_update(route, fields);
  const is_simulated =
    method === 'GET'
      ? (collection in kinds || `POST /v1/${collection}` in responses) &&
        (action ?? 'line_items') === 'line_items'
      : (is_update || status) && (is_created || id in all || subscription_with(all, id));
  if (stated === undefined && !is_simulated)
    refuse(`the request ${route} to Stripe`, response_advice(route), site);
  const request = host.request;
  const limit = method === 'GET' ? undefined : limit_of(route, fields, all, request?.day ?? 0);
  const precondition = obstacles_of(route, fields, project.stripe.states);
  const _notes = is_update
    ? { sets: id }
    : request?.explains
      ? { object: id, request: request.number }
      : undefined;
  const idempotencyKey = scoped_key('stripe', headers.get('idempotency-key'));
  const { given, record } = input_place('stripe');
  const replayed_inputs = { _version: given('version'), _serial: given('object_serial') };
  const { result, failure } = await (method === 'GET'
    ? call_part(
        {
          to: 'stripe',
          message: 'Get',
          is_http: true,
          fields: { id: id ?? '', _all: true, ...replayed_inputs },
        },
        site,
        id ? shown(id) : '…',
      )
    : call_part(
        {
          to: 'stripe',
          message: 'Perform',
          is_http: true,
          fields: {
            action: route,
            id: JSON.stringify(fields),
            idempotencyKey,
            _all: true,
            _notes,
            _quota: limit?.quota,
            _obstacles: precondition?.obstacles,
            ...replayed_inputs,
          },
          origin: origin_of(),
        },
        site,
        shown(fields),
      ));
  if (failure === 'wrong status') return error_response(400, { ...precondition?.error });
  if (failure) return failure_response(failure, limit?.error);
  if (project.stripe.states.length > 1 && (method === 'GET' || id !== undefined))
    record('version', result._version);
  if (method !== 'GET' && id === undefined)
    record('object_serial', result._updates.at(-1)[2] ?? result._updates.length);
  const { state, last } = replayed(result);
  if (method !== 'GET') {
    if (action && !status) return Response.json(stated);
    return Response.json(
      id === undefined
        ? last
        : { ...last, _unknown: undefined, ...stated, ...(is_created && { id }) },
    );
  }
  const found = stated ?? retrieved(kind_in(collection), id, url, state, site);
  return found
    ? Response.json(found)
    : error_response(404, {
        code: 'resource_missing',
        message: `No such ${kind_in(collection)}: '${id}'`,
      });
}
