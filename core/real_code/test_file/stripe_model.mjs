// The Stripe account of a test: one customer who buys once, and the objects as they are after each event.
// An object has the fields of API versions both before and after 2025-03-31, which moved some of them.

import { check_keys, InputError } from '../project/input.mjs';
import { start_ms } from '../process/start_time.js';

/** @typedef {Record<string, any>} StripeObject */

const start_s = start_ms / 1000;
const period = { start: start_s, end: start_s + 31 * 86_400 };
const email = 'user1@example.com';

/** @type {(url: string, data: StripeObject[]) => StripeObject} */
const list = (url, data) => ({ object: 'list', data, has_more: false, url });

/** @param {string} id */
const price_of = (id) => ({
  id,
  object: 'price',
  active: true,
  currency: 'usd',
  unit_amount: 1000,
  product: 'prod_1',
  type: 'recurring',
  recurring: { interval: 'month', interval_count: 1 },
  lookup_key: null,
  nickname: null,
  metadata: {},
});

/** @param {StripeObject} price */
const plan_of = (price) => ({ ...price, object: 'plan', amount: 1000, interval: 'month' });
const reversal = { amount: 1000, currency: 'usd', charge: 'ch_1', payment_intent: 'pi_1' };

/** @type {Record<string, (price: StripeObject, id: string, amount: number) => StripeObject>} */
const templates = {
  'checkout.session': (price, id) => ({
    id: 'cs_1',
    mode: 'subscription',
    status: 'complete',
    payment_status: 'paid',
    amount_total: 1000,
    amount_subtotal: 1000,
    currency: 'usd',
    client_reference_id: null,
    customer: 'cus_1',
    customer_email: email,
    invoice: 'in_1',
    payment_intent: 'pi_1',
    subscription: 'sub_1',
    customer_details: { email, name: 'Customer', phone: null, address: null },
    total_details: { amount_discount: 0, amount_shipping: 0, amount_tax: 0 },
    line_items: list(`/v1/checkout/sessions/${id}/line_items`, [
      {
        id: 'li_1',
        object: 'item',
        price,
        quantity: 1,
        amount_total: 1000,
        description: 'Product',
      },
    ]),
  }),
  subscription: (price) => ({
    id: 'sub_1',
    status: 'active',
    customer: 'cus_1',
    currency: 'usd',
    cancel_at: null,
    cancel_at_period_end: false,
    canceled_at: null,
    ended_at: null,
    trial_start: null,
    trial_end: null,
    start_date: start_s,
    latest_invoice: 'in_1',
    default_payment_method: null,
    current_period_start: period.start,
    current_period_end: period.end,
    billing_cycle_anchor: start_s,
    plan: plan_of(price),
    items: list('/v1/subscription_items', [
      {
        id: 'si_1',
        object: 'subscription_item',
        price,
        plan: plan_of(price),
        quantity: 1,
        current_period_start: period.start,
        current_period_end: period.end,
      },
    ]),
  }),
  invoice: (price, id) => ({
    id: 'in_1',
    status: 'paid',
    paid: true,
    amount_due: 1000,
    amount_paid: 1000,
    total: 1000,
    currency: 'usd',
    attempt_count: 1,
    number: 'INV-1',
    billing_reason: 'subscription_create',
    customer: 'cus_1',
    customer_email: email,
    subscription: 'sub_1',
    payment_intent: 'pi_1',
    charge: 'ch_1',
    period_start: period.start,
    period_end: period.end,
    hosted_invoice_url: null,
    invoice_pdf: null,
    next_payment_attempt: null,
    status_transitions: { paid_at: start_s },
    lines: list(`/v1/invoices/${id}/lines`, [
      {
        id: 'il_1',
        object: 'line_item',
        amount: 1000,
        quantity: 1,
        period,
        price,
        subscription: 'sub_1',
        metadata: {},
        pricing: { price_details: { price: price.id, product: 'prod_1' } },
      },
    ]),
  }),
  payment_intent: (price, id, amount) => ({
    id: 'pi_1',
    status: 'succeeded',
    amount,
    amount_received: amount,
    currency: 'usd',
    customer: 'cus_1',
    latest_charge: 'ch_1',
    last_payment_error: null,
    receipt_email: null,
    payment_method: 'pm_1',
    payment_method_types: ['card'],
  }),
  charge: () => ({
    id: 'ch_1',
    status: 'succeeded',
    paid: true,
    amount: 1000,
    amount_refunded: 0,
    refunded: false,
    currency: 'usd',
    customer: 'cus_1',
    payment_intent: 'pi_1',
    receipt_url: null,
    billing_details: { email, name: 'Customer' },
  }),
  dispute: () => ({ id: 'dp_1', status: 'needs_response', reason: 'fraudulent', ...reversal }),
  refund: () => ({ id: 're_1', status: 'succeeded', ...reversal }),
  customer: () => ({ id: 'cus_1', email, name: 'Customer' }),
  product: () => ({ id: 'prod_1', name: 'Product', active: true, description: null }),
  price: () => price_of('price_1'),
};

export const stripe_kinds = Object.keys(templates);

/** @type {(amount: number) => Record<string, StripeObject>} What an event says about its object, unless the test does. */
const changes_by_type = (amount) => ({
  'checkout.session.expired': {
    id: 'cs_0',
    status: 'expired',
    payment_status: 'unpaid',
    subscription: null,
    payment_intent: null,
  },
  'checkout.session.async_payment_failed': { payment_status: 'unpaid' },
  'checkout.session.async_payment_succeeded': { payment_status: 'paid' },
  'customer.subscription.deleted': {
    status: 'canceled',
    canceled_at: start_s + 3600,
    ended_at: start_s + 3600,
  },
  'customer.subscription.paused': { status: 'paused' },
  'customer.subscription.resumed': { status: 'active' },
  'invoice.payment_failed': {
    id: 'in_2',
    status: 'open',
    paid: false,
    amount_paid: 0,
    billing_reason: 'subscription_cycle',
  },
  'payment_intent.payment_failed': {
    status: 'requires_payment_method',
    amount_received: 0,
    last_payment_error: { message: 'Your card was declined.' },
  },
  'payment_intent.succeeded': {
    status: 'succeeded',
    amount_received: amount,
    last_payment_error: null,
  },
  'payment_intent.canceled': { status: 'canceled', amount_received: 0 },
  'charge.refunded': { refunded: true, amount_refunded: amount },
});

// One purchase causes these events, one soon after the other.
export const purchase_events = [
  'customer.created',
  'charge.succeeded',
  'payment_intent.succeeded',
  'checkout.session.completed',
  'customer.subscription.created',
  'invoice.paid',
  'invoice.payment_succeeded',
];

// The fields that lead to another object of the same purchase, with that object's kind.
export const links = {
  subscription: 'subscription',
  payment_intent: 'payment_intent',
  charge: 'charge',
  latest_charge: 'charge',
  invoice: 'invoice',
};

/** @param {string} type */
export const kind_of = (type) => type.replace(/\.\w+$/, '').replace(/^(customer|charge)\./, '');

/** @type {(kind: string, changes: StripeObject, all?: Map<string, [string, StripeObject]>) => StripeObject} */
function object_of(kind, { price = 'price_1', ...changes }, all) {
  const template = templates[kind]?.(
    { ...price_of(price), ...all?.get(price)?.[1] },
    changes.id,
    changes.amount ?? 1000,
  ) ?? { id: `${kind}_1` };
  // A subscription is paid through its invoice, and a single payment has neither.
  if (kind === 'checkout.session') {
    const mode =
      changes.mode ?? (changes.payment_intent && !changes.subscription ? 'payment' : template.mode);
    if (mode !== 'payment') template.payment_intent = null;
    if (mode !== 'subscription') Object.assign(template, { subscription: null, invoice: null });
    template.mode = mode;
  }
  return { object: kind, created: start_s, livemode: false, metadata: {}, ...template, ...changes };
}

/**
 * @param {Map<string, [string, StripeObject]>} changes  the kind and the stated fields of each object
 * @returns {Record<string, StripeObject>}
 */
function state_of(changes) {
  const objects = [...changes].map(([id, [kind, fields]]) =>
    object_of(kind, { ...fields, id }, changes),
  );
  const prices = [...changes.values()].map(([, { price = 'price_1' }]) => price_of(price));
  const state = Object.fromEntries([...prices, ...objects].map((object) => [object.id, object]));
  // An invoice has a copy of its subscription's metadata, but a subscription has none of its session's.
  for (const invoice of objects.filter(({ object }) => object === 'invoice')) {
    const details = {
      subscription: invoice.subscription,
      metadata: state[invoice.subscription]?.metadata ?? {},
    };
    invoice.subscription_details ??= details;
    invoice.parent ??= { type: 'subscription_details', subscription_details: details };
  }
  return state;
}

/**
 * @param {any[]} given_events  types, or { type, object, account, sameSecond, about }
 * @param {Record<string, StripeObject>} [initial]  the fields of each kind of object
 */
export function stripe_history(given_events, initial = {}) {
  /** @type {Map<string, [string, StripeObject]>} */
  const changes = new Map();
  const first_id = (/** @type {string} */ kind) => object_of(kind, initial[kind] ?? {}).id;
  const listed = given_events.map((given) =>
    typeof given === 'string' ? { type: given } : (given ?? {}),
  );
  for (const event of listed) {
    check_keys('an event', event, ['type', 'object', 'account', 'sameSecond', 'about']);
    if (!/^\w+(\.\w+)+$/.test(event.type))
      throw new InputError(
        `${JSON.stringify(event.type)} is not the type of an event, such as "invoice.paid"`,
      );
  }
  check_keys('objects', initial, [
    ...new Set([...Object.keys(templates), ...listed.map(({ type }) => kind_of(type))]),
  ]);
  // Nothing has been refunded, unless the test says so.
  for (const kind of Object.keys(templates).filter((one) => one !== 'refund' || one in initial))
    changes.set(first_id(kind), [kind, initial[kind] ?? {}]);
  /** @type {Record<string, StripeObject>[]} */
  const states = [];
  let created = start_s;
  const events = listed.map(({ type, object = {}, account, sameSecond }, i) => {
    const kind = kind_of(type);
    const { id = first_id(kind), ...fields } = {
      ...changes_by_type(object.amount ?? initial[kind]?.amount ?? 1000)[type],
      ...object,
    };
    const before = state_of(changes)[id] ?? {};
    changes.set(id, [kind, { ...(changes.get(id)?.[1] ?? initial[kind]), ...fields }]);
    for (const [name, linked_kind] of Object.entries(links))
      if (typeof fields[name] === 'string' && !changes.has(fields[name]))
        changes.set(fields[name], [
          linked_kind,
          { ...initial[linked_kind], ...(kind in links && { [kind]: id }) },
        ]);
    states.push(state_of(changes));
    created +=
      (sameSecond ?? [type, listed[i - 1]?.type].every((one) => purchase_events.includes(one)))
        ? 1
        : 60;
    const { line_items, ...sent } = states[i][id]; // only an expansion includes the line items
    const previous = Object.entries(before).filter(
      ([name, value]) =>
        value !== line_items && JSON.stringify(value) !== JSON.stringify(states[i][id][name]),
    );
    const data = {
      object: sent,
      ...(type.endsWith('.updated') && { previous_attributes: Object.fromEntries(previous) }),
    };
    // The ids say nothing about the order of the events.
    return {
      id: `evt_${(7 * i + 5) % 13}`,
      object: 'event',
      type,
      account,
      created,
      data,
      livemode: false,
      pending_webhooks: 1,
      request: { id: null, idempotency_key: null },
    };
  });
  if (events.length === 0) states.push(state_of(changes));
  const summaries = states.map((state) =>
    Object.fromEntries(
      Object.values(state).map(({ id, status, items }) => [
        id,
        { id, status, price: items?.data[0]?.price.id },
      ]),
    ),
  );
  return { events, states, summaries };
}
