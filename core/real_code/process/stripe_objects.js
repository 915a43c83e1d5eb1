// What a handler's requests do to Stripe's objects. Source: Stripe's API reference.

/** @typedef {Record<string, any>} StripeObject */
/** @typedef {Record<string, string>} Fields  of a request, with names such as "metadata[plan]" */

/** @type {Record<string, string>} */
export const kinds = {
  'checkout/sessions': 'checkout.session',
  subscriptions: 'subscription',
  invoices: 'invoice',
  payment_intents: 'payment_intent',
  charges: 'charge',
  customers: 'customer',
  products: 'product',
  prices: 'price',
  refunds: 'refund',
};

/** @type {Record<string, string>} Stripe refuses to repeat these actions. Each value is the object's new status. */
const transitions = {
  'payment_intents/capture': 'succeeded',
  'payment_intents/cancel': 'canceled',
  'checkout/sessions/expire': 'expired',
  'invoices/finalize': 'open',
  'invoices/pay': 'paid',
  'invoices/void': 'void',
};

// The id of a created object ends with a serial number, which the test file's routes leave out.
export const serial_suffix = /_N\d+\b/g;

/** @param {string} route  a method and a path */
export function parsed_route(route) {
  const [, method, collection = '', id, action] =
    /^(\w+) \/v1\/((?:(?:checkout|billing|billing_portal|tax|issuing|identity)\/)?\w+)(?:\/(?!search$)([^/]+)(?:\/(.+))?)?$/.exec(
      route,
    ) ?? [];
  return { method, collection, id, action, status: transitions[`${collection}/${action}`] };
}

/** @param {string} collection */
export const kind_in = (collection) =>
  kinds[collection] ?? collection.replace('/', '.').replace(/s$/, '');

/**
 * Whether the request only sets fields, so that repeating it changes nothing. An item without an id is
 * added, and the value "now" begins a new period.
 * @type {(route: string, fields: Fields) => boolean}
 */
export function is_plain_update(route, fields) {
  const { method, collection, id, action } = parsed_route(route);
  const adds = (/** @type {string} */ name) =>
    name.startsWith('add_invoice_items') ||
    (fields[name] === 'now' && !name.startsWith('metadata')) ||
    (name.startsWith('items[') && !(`${/^items\[\d+\]/.exec(name)}[id]` in fields));
  return (
    id !== undefined &&
    !action &&
    (method === 'DELETE' ||
      ((collection in kinds || collection === 'subscription_items') &&
        !Object.keys(fields).some(adds)))
  );
}

/** @type {(fields: Fields, state: Record<string, StripeObject>) => StripeObject | undefined} */
const refunded_charge = ({ charge, payment_intent }, state) =>
  state[charge] ??
  Object.values(state).find(
    (one) => one.object === 'charge' && one.payment_intent === payment_intent,
  );

/**
 * The limit that Stripe puts on such requests, as core/real_code/simulation/service.js enforces it, with the
 * error for a request beyond it.
 * @type {(route: string, fields: Fields, state: Record<string, StripeObject>, day: number) =>
 *   { quota: object, error: { code?: string, message: string } } | undefined}
 */
export function limit_of(route, fields, state, day) {
  const { method, collection, id, action, status } = parsed_route(route);
  if (route === 'POST /v1/refunds') {
    const charge = refunded_charge(fields, state);
    const name = charge?.id ?? fields.charge ?? fields.payment_intent;
    // A test may state the amount on any object of the payment.
    const intent = fields.payment_intent ?? charge?.payment_intent;
    const amounts = Object.values(state)
      .filter((one) => one === charge || (intent && [one.id, one.payment_intent].includes(intent)))
      .map((one) => one.amount_total ?? one.amount_paid ?? one.amount ?? 0);
    const limit = amounts.length > 0 ? Math.max(...amounts) : Number.MAX_SAFE_INTEGER;
    return {
      quota: { name, limit, ...(fields.amount && { amount: Number(fields.amount) }) },
      error: {
        code: 'charge_already_refunded',
        message: `Charge ${name} has already been refunded.`,
      },
    };
  }
  if (route === 'POST /v1/billing/meter_events' && fields.identifier) {
    const message = `An event already exists with identifier ${fields.identifier}.`;
    return {
      quota: { name: `${route} ${fields.identifier} ${day}`, limit: 1 },
      error: { message },
    };
  }
  if (method === 'DELETE' && !action)
    return {
      quota: { name: `${route} ${fields.id}`, limit: 1 },
      error: { code: 'resource_missing', message: `No such ${kind_in(collection)}: '${id}'` },
    };
  const code = collection === 'payment_intents' ? 'payment_intent_unexpected_state' : undefined;
  return !status
    ? undefined
    : {
        quota: { name: `${route} ${fields.id}`, limit: 1 },
        error: { code, message: `The ${kind_in(collection)} ${id} is already ${status}.` },
      };
}

/**
 * Stripe refuses some requests while their object has a certain status. Returns the versions of the
 * objects with such a status and the requests that lead to one, for comparison/ledger.js.
 * @type {(route: string, fields: Fields, states: Record<string, StripeObject>[]) =>
 *   { obstacles: import('../comparison/ledger.js').Obstacles, error: { code?: string, message: string } } | undefined}
 */
export function obstacles_of(route, fields, states) {
  const { method, collection, id, action } = parsed_route(route);
  /** @type {(test: (status: string) => boolean, after: string) => import('../comparison/ledger.js').Obstacles} */
  const obstacles = (test, after) => ({
    versions: states.flatMap((state, i) =>
      !fields.id && state[id] && test(state[id].status) ? [i + 1] : [],
    ),
    after,
    id: fields.id,
  });
  const code = 'payment_intent_unexpected_state';
  if (collection === 'payment_intents' && action === 'cancel') {
    return {
      obstacles: obstacles(
        (status) => ['succeeded', 'canceled'].includes(status),
        route.replace(/cancel$/, 'capture'),
      ),
      error: {
        code,
        message: `The payment ${id} has succeeded or is canceled, so it cannot be canceled.`,
      },
    };
  }
  if (collection === 'payment_intents' && action === 'capture') {
    return {
      obstacles: obstacles(
        (status) => status !== 'requires_capture',
        route.replace(/capture$/, 'cancel'),
      ),
      error: {
        code,
        message: `The payment ${id} can be captured only with the status requires_capture.`,
      },
    };
  }
  const is_allowed = Object.keys(fields).every((name) =>
    /^(id$|metadata|cancellation_details|expand)/.test(name),
  );
  if (method !== 'POST' || collection !== 'subscriptions' || !id || action || is_allowed)
    return undefined;
  return {
    obstacles: obstacles((status) => status === 'canceled', route.replace('POST', 'DELETE')),
    error: {
      message: 'A canceled subscription can only update its cancellation_details and metadata.',
    },
  };
}

/** @type {(state: Record<string, StripeObject>, item: string | undefined) => StripeObject | undefined} */
export const subscription_with = (state, item) =>
  Object.values(state).find((one) =>
    one.items?.data?.some((/** @type {StripeObject} */ { id }) => id === item),
  );

/** @type {(state: Record<string, StripeObject>, route: string, fields: Fields) => StripeObject | undefined} */
function change_item(state, route, fields) {
  const { method, id } = parsed_route(route);
  const subscription = state[fields.subscription] ?? subscription_with(state, id);
  if (!subscription) return undefined;
  const index = subscription.items?.data.findIndex(
    (/** @type {StripeObject} */ one) => one.id === id,
  );
  if (method !== 'POST' || !(index >= 0))
    return void (state[subscription.id] = { ...subscription, _unknown: route });
  const nested = Object.entries(fields).map(([name, value]) => [
    name.replace(/^\w+/, `items[${index}][$&]`),
    value,
  ]);
  state[subscription.id] = with_fields(subscription, Object.fromEntries(nested), state);
  return state[subscription.id].items.data[index];
}

/** @type {(object: StripeObject, fields: Fields, state: Record<string, StripeObject>) => StripeObject} */
function with_fields(object, fields, state) {
  const result = JSON.parse(JSON.stringify(object));
  for (const [name, text] of Object.entries(fields).filter(([one]) => !one.startsWith('expand'))) {
    /** @type {string[]} */
    const path = name.replace(/^((?:line_)?items)\[/, '$1[data][').match(/[^[\]]+/g) ?? [];
    const parent = path
      .slice(0, -1)
      .reduce((part, key, i) => (part[key] ??= /^\d+$/.test(path[i + 1]) ? [] : {}), result);
    const is_number =
      /^(-?[1-9]\d*|0)$/.test(text) &&
      /amount|quantity|_(at|end|days|date|anchor)\b|balance/.test(name);
    const is_literal =
      !path.includes('metadata') && (is_number || text === 'true' || text === 'false');
    const is_price = path[0].endsWith('items') && path.at(-1) === 'price';
    parent[path[path.length - 1]] = is_price
      ? (state[text] ?? { ...parent.price, id: text })
      : is_literal
        ? JSON.parse(text)
        : text || undefined;
  }
  return result;
}

/**
 * Changes the state, and returns the object that the request is about. That has the field `_unknown` if
 * Netsplit does not know what the request does to it.
 * @param {Record<string, StripeObject>} state
 * @param {string} route
 * @param {Fields} fields
 * @param {{ serial: number, created: number, stated: any }} creation  `stated` is the response in the test file
 */
export function apply_request(state, route, fields, { serial, created, stated }) {
  const { method, collection, id: id_in_path, action, status } = parsed_route(route);
  const object = kind_in(collection);
  const item = collection === 'subscription_items' && !action && change_item(state, route, fields);
  if (item) return item;
  if (id_in_path === undefined) {
    // An id that the test already has keeps its meaning, so that events and rows can refer to it.
    const id =
      fields.id ??
      (stated?.id in state ? stated.id : `${stated?.id ?? object.replace(/\W/g, '_')}_N${serial}`);
    const charge = object === 'refund' && refunded_charge(fields, state);
    const usual = {
      object,
      created,
      livemode: false,
      metadata: {},
      ...(object === 'subscription' && { status: 'active' }),
      ...(charge && {
        status: 'succeeded',
        charge: charge.id,
        payment_intent: charge.payment_intent,
        amount: charge.amount - charge.amount_refunded,
      }),
    };
    state[id] = { ...with_fields({ ...usual, ...state[id] }, fields, state), ...stated, id };
    if (charge) {
      const amount_refunded = charge.amount_refunded + state[id].amount;
      state[charge.id] = { ...charge, amount_refunded, refunded: amount_refunded >= charge.amount };
    }
    return state[id];
  }
  const id = fields.id ?? id_in_path;
  if (!state[id]) return undefined;
  if (method === 'DELETE' && !action)
    state[id] =
      object === 'subscription'
        ? { ...state[id], status: 'canceled' }
        : { id, object, deleted: true };
  else if (status) state[id] = { ...state[id], status };
  else
    state[id] = is_plain_update(route, fields)
      ? with_fields(state[id], fields, state)
      : { ...state[id], _unknown: route };
  return state[id];
}
