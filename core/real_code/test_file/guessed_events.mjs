// Guesses the Stripe events of a test, and their objects, from the text of the project's code.

import { all_of, compared_text, names_in, value_named } from './guessed_values.mjs';
import { literal } from './source_text.mjs';
import { kind_of, purchase_events } from './stripe_model.mjs';

const event_type = /"((?:checkout\.session|customer(?:\.subscription)?|invoice|payment_intent|charge(?:\.dispute)?|refund|setup_intent|payment_method|account|price|product|transfer|payout)\.[a-z_]+)"/g;
// The order in which a customer causes the events. Other types come before the last two.
const later_events = ['invoice.payment_failed', 'customer.subscription.updated', 'charge.refunded', 'customer.subscription.deleted'];
// These cannot follow a successful payment of the same object.
const failed_purchase = /\.(expired|async_payment_failed|canceled)$|^payment_intent\.payment_failed$/;

/** @type {(code: string, env: Record<string, string>) => string[]} */
function event_lines(code, env) {
  const rank = (/** @type {string} */ type) => purchase_events.includes(type) ? purchase_events.indexOf(type)
    : failed_purchase.test(type) ? -1 : 100 + (later_events.includes(type) ? later_events.indexOf(type) : 1.5);
  const types = all_of(code, event_type).sort((a, b) => rank(a) - rank(b));
  if (types.length === 0) return ['"checkout.session.completed",  // TODO: list the events that the handler acts on'];
  const change = Object.values(env).includes('price_2') ? { price: 'price_2' } : { status: 'past_due' };
  return types.map((type) => type === 'customer.subscription.updated' ? `${literal({ type, object: change })},`
    : failed_purchase.test(type) && types.some((other) => purchase_events.includes(other))
      ? `// "${type}",  // TODO: add this if a customer can try again after it` : `"${type}",`);
}

/** @type {Record<string, object>} */
const second_purchases = {
  'checkout.session.completed': { id: 'cs_2', payment_intent: 'pi_2' },
  'payment_intent.succeeded': { id: 'pi_2', latest_charge: 'ch_2' },
  'charge.succeeded': { id: 'ch_2', payment_intent: 'pi_2' },
  'invoice.paid': { id: 'in_3', payment_intent: 'pi_3', charge: 'ch_3' },
  'invoice.payment_succeeded': { id: 'in_3', payment_intent: 'pi_3', charge: 'ch_3' },
};

/**
 * Two purchases can race on one balance. A handler for one other event gets that event twice.
 * @param {string[]} events
 */
function with_second_purchase(events) {
  const index_of = (/** @type {string} */ type) => events.findIndex((line) => line.startsWith(`"${type}",`));
  const [only] = events.length === 1 ? all_of(events[0], event_type) : [];
  const type = Object.keys(second_purchases).find((one) => index_of(one) >= 0) ?? only;
  if (!type) return events;
  const object = second_purchases[type] ?? (type === 'customer.subscription.updated' ? { status: 'active' } : { id: `${kind_of(type).replace('.', '_')}_2` });
  const next = Math.max(index_of(type), 0) + 1;
  return [...events.slice(0, next), `${literal({ type, object })},  // it can race with the first one`, ...events.slice(next)];
}

/**
 * @param {string} code
 * @param {Record<string, string>} env
 * @param {import('../project/prisma_schema.mjs').Schema | null} schema
 */
export function stripe_events(code, env, schema) {
  const keys = [...all_of(code, /\bmeta(?:data)?\d*(?:\??\.(\w+)|(?:\?\.)?\["(\w+)"\])/g), ...names_in(all_of(code, /\{([^{}]*)\} = [\w$?.(]*\bmetadata\b/g))];
  const metadata = Object.fromEntries(keys.map((name) => [name, compared_text(code, name) ?? value_named(schema, name)]));
  const events = with_second_purchase(event_lines(code, env));
  const kinds = [...all_of(events.join(), event_type).map(kind_of), ...all_of(code, /\.(subscription|customer|product|invoice)s\.retrieve\(/g)];
  /** @type {Record<string, Record<string, unknown>>} */
  const objects = Object.fromEntries(keys.length > 0 ? kinds.map((kind) => [kind, { metadata }]) : []);
  const session = {
    ...code.includes('client_reference_id') && { client_reference_id: value_named(schema, 'userId') },
    ...!/subscription/i.test(code) && { mode: 'payment', subscription: null },
  };
  if (kinds.includes('checkout.session') && Object.keys(session).length > 0) objects['checkout.session'] = { ...objects['checkout.session'], ...session };
  return { events, objects, metadata };
}
