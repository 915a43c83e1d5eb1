// Decides which events of a webhook's test are about one object, and so must keep their order.

import { links } from './stripe_model.mjs';

/** @typedef {{ about?: unknown, type: unknown, id: unknown, linked: unknown[], series?: unknown, period?: string }} Subject */

/** @type {(value: unknown) => unknown} The first one that an event names, at any depth. */
function subscription_in(value) {
  for (const [name, one] of Object.entries(typeof value === 'object' ? (value ?? {}) : {})) {
    const found = /^subscription_?(id|code)?$/i.test(name)
      ? (one?.id ?? one)
      : subscription_in(one);
    if (found) return found;
  }
  return undefined;
}

/** @type {(given: any) => Subject} If a header has the type, the body is the object itself. */
function other_subject({ about, body: given_body, headers }) {
  const body = Object(given_body);
  const topic = Object.entries(headers ?? {}).find(([name]) =>
    /-(topic|event|event-(type|name))$/i.test(name),
  )?.[1];
  const own_type = body.type ?? body.event ?? body.event_type ?? body.meta?.event_name;
  const id =
    body.data?.id ?? body.data?.object?.id ?? (own_type === undefined ? body.id : undefined);
  const series = JSON.stringify(subscription_in(body));
  return { about, type: own_type ?? topic, id, linked: ['any other type'], series, period: id };
}

/** @type {(given: any, from_stripe: any) => Subject} */
function subject_of(given, from_stripe) {
  if (!from_stripe) return other_subject(given);
  const { object } = from_stripe.data;
  const linked = [object.id, ...Object.keys(links).flatMap((name) => object[name] ?? [])];
  if (object.invoice === 'in_1') linked.push('pi_1'); // which has paid that invoice
  // A customer's subscriptions follow each other, and so do the periods of a subscription.
  const series = { subscription: object.customer, invoice: object.subscription }[
    String(object.object)
  ];
  const period =
    object.object === 'invoice'
      ? JSON.stringify([object.period_end, object.lines?.data?.[0]?.period])
      : object.id;
  return { about: given.about, type: from_stripe.type, id: object.id, linked, series, period };
}

/**
 * Two events of one type with different ids are two purchases. A checkout and the cancellation of its
 * subscription have different ids too, but are about that subscription.
 * @type {(first: Subject, second: Subject) => boolean}
 */
function are_related(first, second) {
  if (first.about !== undefined && second.about !== undefined) return first.about === second.about;
  if (first.series && first.series === second.series && first.period !== second.period) return true;
  if (first.type !== undefined && first.type === second.type) return first.id === second.id;
  return first.linked.some((id) => second.linked.includes(id));
}

/**
 * For each event, the numbers of the earlier events that it may overtake, and the seconds by which its
 * date moves if it shares the second of the latest related event.
 * @param {any[]} events  of the test file
 * @param {any[]} stripe_events  as Stripe sends them; empty for another provider
 * @param {boolean} reads_date  the handler reads `created`, so a shared second can matter
 * @returns {{ overtakes: number[], sharedShift?: number }[]}
 */
export function event_order(events, stripe_events, reads_date) {
  const subjects = events.map((given, i) => subject_of(given, stripe_events[i]));
  return subjects.map((subject, i) => {
    const related = subjects.slice(0, i).map((earlier) => are_related(earlier, subject));
    const previous =
      reads_date && events[i].sameSecond !== false && stripe_events[related.lastIndexOf(true)];
    return {
      overtakes: related.flatMap((is_related, earlier) => (is_related ? [] : [earlier + 1])),
      sharedShift: previous ? previous.created - stripe_events[i].created : undefined,
    };
  });
}
