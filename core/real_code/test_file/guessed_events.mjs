// Orders the types of Stripe's events that a handler names as one customer would cause them.

import { kind_of, purchase_events } from './stripe_model.mjs';

/** @typedef {import('./source_text.mjs').Item} Item */

export const event_type =
  /^(checkout\.session|customer(\.subscription)?|invoice|payment_intent|charge(\.dispute)?|refund|setup_intent|payment_method|account|price|product|transfer|payout)\.[a-z_]+$/;
// Other types come before the last two.
const later_events = [
  'invoice.payment_failed',
  'customer.subscription.updated',
  'charge.refunded',
  'customer.subscription.deleted',
];
// These cannot follow a successful payment of the same object.
const failed_purchase =
  /\.(expired|async_payment_failed|canceled)$|^payment_intent\.payment_failed$/;
const purchase_ids = /(order|booking|payment|purchase|reservation|ticket|transaction)_?id$/i;
const types_max = 11;

/** @type {Record<string, object>} */
const second_purchases = {
  'checkout.session.completed': { id: 'cs_2', payment_intent: 'pi_2' },
  'payment_intent.succeeded': { id: 'pi_2', latest_charge: 'ch_2' },
  'charge.succeeded': { id: 'ch_2', payment_intent: 'pi_2' },
  'invoice.paid': { id: 'in_3', payment_intent: 'pi_3', charge: 'ch_3' },
  'invoice.payment_succeeded': { id: 'in_3', payment_intent: 'pi_3', charge: 'ch_3' },
};

/** @param {string} type */
function rank(type) {
  if (/^(product|price)\.created$/.test(type)) return type.startsWith('product') ? -3 : -2;
  if (purchase_events.includes(type)) return purchase_events.indexOf(type);
  if (failed_purchase.test(type)) return -1;
  if (later_events.includes(type)) return 100 + later_events.indexOf(type);
  return type.endsWith('.deleted') ? 200 : 101.5;
}

/** @type {(draft: import('./source_text.mjs').Draft) => Item[]} */
export function stripe_events({ types: named, env, objects }) {
  const types = [...named].sort((a, b) => rank(a) - rank(b)).slice(0, types_max);
  if (types.length === 0) {
    const comment = 'TODO: list the events that the handler acts on';
    return [{ label: 'first', value: 'checkout.session.completed', comment }];
  }
  const change = Object.values(env).includes('price_2')
    ? { price: 'price_2' }
    : { status: 'past_due' };
  const has_purchase = types.some((type) => purchase_events.includes(type));
  /** @type {Item[]} */
  const items = types.map((type) => ({
    label: type,
    value: type === 'customer.subscription.updated' ? { type, object: change } : type,
    ...(has_purchase &&
      failed_purchase.test(type) && {
        is_left_out: true,
        comment: 'TODO: add this if a customer can try again after it',
      }),
  }));
  // Two purchases can race on one balance. A handler for one other event gets that event twice.
  const type = Object.keys(second_purchases).find((one) => types.includes(one)) ?? types[0];
  if (!second_purchases[type] && types.length > 1) return items;
  const other =
    type === 'customer.subscription.updated'
      ? { status: 'active' }
      : { id: `${kind_of(type).replace('.', '_')}_2` };
  const metadata = { ...objects[kind_of(type)]?.metadata };
  const own_ids = Object.keys(metadata).filter((name) => purchase_ids.test(name));
  for (const name of own_ids) metadata[name] = metadata[name].replace(/1$/, '2');
  const is_subscription =
    type.startsWith('checkout') && objects['checkout.session']?.mode !== 'payment';
  const purchase = is_subscription ? { id: 'cs_2' } : second_purchases[type];
  const object = { ...(purchase ?? other), ...(own_ids.length > 0 && { metadata }) };
  const comment = 'it can race with the first one';
  items.splice(types.indexOf(type) + 1, 0, { label: 'second', value: { type, object }, comment });
  return items;
}
