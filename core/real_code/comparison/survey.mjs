// Runs a test without faults before any search. It refuses a handler that fails or does nothing, and
// notes what a pass will rest on.

import { is_listed } from '../../script/parts/outcomes.js';
import { InputError } from '../project/input.mjs';
import { times_in } from './inputs.mjs';
import { event_orders } from './orders.mjs';
import { steps_of } from './references.mjs';
import { is_success } from './success.js';

/** @typedef {import('./references.mjs').Reference} Reference */
/** @typedef {import('./references.mjs').References} References */
/**
 * @typedef {object} Summary  of one request
 * @property {string} name
 * @property {Record<string, any>} response
 * @property {boolean} has_effect
 * @property {boolean} reads_clock
 * @property {string} [miss]  the latest statement that has found no row
 */

const query_of_stub = /^"\s*(select|insert|update|delete|with)\s[^]*\b(from|into|set)\b/i;
/** @type {Record<string, RegExp>} */
const message_patterns = { db: /(?<=^\s*|\bpg_)notify\b/i, redis: /\bPUBLISH\b/ };
const method_of_orm =
  /\.(find(Unique|First|Many)\w*|(update|create|delete)Many|\$\w+Raw\w*|\$transaction)$/;

/** @type {(references: References, handled: import('./reference_run.mjs').Handled) => Summary} */
function summary_of({ test }, { step, response, inputs }) {
  const counts = (/** @type {string} */ table) => !is_listed(test.accepted.ignore, table);
  const { written, misses, effects } = response._report;
  return {
    name: test.targets[step.number - 1].label.replace(
      /^(event \d+), (.*)|^(.*), (request \d+)$/,
      '$1$4 ($2$3)',
    ),
    response,
    has_effect: effects || written.some(counts),
    reads_clock: times_in(inputs).length > 0,
    miss: misses.findLast((/** @type {{ table: string }} */ { table }) => counts(table))?.text,
  };
}

/** @type {(miss: string, has_users: boolean) => string} */
const row_advice = (miss, has_users) =>
  `${miss} found no row; add one to rows, or change the ${has_users ? 'request' : 'event'}`;

/** @type {(summary: Summary, has_users: boolean) => void} */
function refuse_failure({ name, response, miss }, has_users) {
  const { status, _report: report } = response;
  if (is_success({ status, ...response }) && (has_users || status < 300)) return;
  const reason = (status >= 500 && report.error) || report.body || report.error;
  const may_be_right = has_users && status >= 400 && status < 500;
  const advice = miss
    ? row_advice(miss, has_users)
    : may_be_right && `if that is right, give the request the field status: ${status}`;
  const details = [reason, advice].filter(Boolean).join('; ');
  const result = status ? `the status ${status}` : 'no response';
  throw new InputError(`even without faults, ${name} gets ${result}${details && `: ${details}`}`);
}

/** @type {(summaries: Summary[], has_users: boolean) => string} Why no request has an effect. */
function reason_for_idleness(summaries, has_users) {
  const reports = summaries.map(({ response }) => response._report);
  const [rejection] = reports.flatMap(({ rejections }) => rejections);
  const miss = summaries.find((one) => one.miss)?.miss;
  if (rejection || miss) return `, because ${rejection ?? row_advice(String(miss), has_users)}`;
  const logged = reports.map(({ error, warning }) => error ?? warning).find(Boolean);
  if (logged) return `, and logs: ${logged}`;
  const place = reports[0].place ? `, and responds at ${reports[0].place}` : '';
  const time = summaries.some(({ reads_clock }) => reads_clock)
    ? ', or if it depends on the time of day, set startTime: "2026-01-01T12:00:00Z"'
    : '';
  return `${place}; give the ${has_users ? 'requests' : 'events'} the fields that it expects${time}`;
}

/** @type {(references: References, summaries: Summary[]) => string[]} Requests and updates that do nothing. */
function idle_parts({ test }, summaries) {
  const updates = summaries
    .flatMap(({ response }) => response._report.updates)
    .filter(({ table }) => !is_listed(test.accepted.ignore, table));
  const idle_updates = updates.filter(({ offset }) =>
    updates.every((other) => other.offset !== offset || other.why),
  );
  const idle_requests = summaries.flatMap(({ name, has_effect, miss, response }) => {
    const reason = miss
      ? `${miss} found no row`
      : (response._report.error ?? response._report.warning);
    const is_listed_below = idle_updates.some(({ text }) => text === miss);
    return has_effect || !reason || is_listed_below ? [] : [`${name}: ${reason}`];
  });
  return [...idle_requests, ...idle_updates.map(({ text, why }) => `${text} ${why}`)];
}

/** @type {(references: References, plain: Reference) => Promise<string[]>} */
async function order_assumptions(references, plain) {
  const places = new Set();
  for (const order of await event_orders(references, plain.requests.length)) {
    // Each event keeps its inputs, so only the order can change the outcome.
    const steps = order.map((number) => ({ number, inputs: plain.requests[number - 1].inputs }));
    const { outcome } = await references.run({
      steps: steps.map((step) =>
        Object.keys(step.inputs).length > 0 ? step : { number: step.number },
      ),
    });
    for (const { place, column } of references.differences(outcome, plain.outcome))
      places.add(column === undefined || place.endsWith('()') ? place : `${place}.${column}`);
  }
  if (places.size === 0) return [];
  return [
    `events about different objects may be applied in any order, which changes ${[...places].join(', ')} ` +
      '(if their order matters, give them the same field about)',
  ];
}

/** @type {(plain: Reference, event_ids: string[]) => string[]} */
function id_assumptions({ requests, stripe, services }, event_ids) {
  const texts = [
    ...requests.flatMap(({ actions }) => actions.map(({ text }) => text)),
    ...[...stripe, ...services].map(({ id }) => id),
  ];
  const uses_id = event_ids.some((id) => texts.some((text) => text.includes(id)));
  const assumption =
    'each change has one event id, although Stripe sometimes sends two events for one change ' +
    "(a key on the object's id and the event's type stops both)";
  return uses_id ? [assumption] : [];
}

/** @type {(plain: Reference) => import('../project/watched_calls.mjs').Watched[]} */
const stubbed_queries = ({ services }) =>
  services
    .filter(({ action, id }) => query_of_stub.test(id) || method_of_orm.test(action))
    .map(({ action }) => ({
      name: `${action}()`,
      text: `${action}() (a replacement gets this query)`,
    }));

/** @type {typeof stubbed_queries} The servers send these messages to nobody. */
const notifications = ({ requests }) =>
  requests
    .flatMap(({ actions }) => actions)
    .flatMap(({ to, text }) => message_patterns[to]?.exec(text)?.[0].toUpperCase() ?? [])
    .map((name) => ({ name, text: `${name} (Netsplit does not compare these messages)` }));

/** @type {typeof stubbed_queries} A GET counts as a read, but such a request is made for its effect. */
const unread_responses = ({ requests }) =>
  requests
    .flatMap(({ response }) => response._report?.unread ?? [])
    .map((action) => ({
      name: `${action}()`,
      text: `${action}() (the handler ignores the response, but Netsplit tests no effect of a GET)`,
    }));

/** @type {(references: References) => Promise<import('./reference_run.mjs').Handled[]>} */
async function each_request(references) {
  const all = [];
  for (const handled of (await references.plain()).requests) {
    // A user's request may rightly fail after another one, as for the last item.
    const is_alone =
      references.setting.has_users && !is_success({ status: 0, ...handled.response });
    const alone = is_alone && (await references.run({ steps: steps_of([handled.step.number]) }));
    all.push(alone ? alone.requests[0] : handled);
  }
  return all;
}

/**
 * The requests whose last step is a write, and which are then refused, as a wrong password is counted.
 * @type {(references: References) => Promise<{ number: number, status: number }[]>}
 */
export async function writing_refusals(references) {
  const all = references.setting.has_users ? await each_request(references) : [];
  return all
    .filter(
      ({ response: { status, expected }, actions }) =>
        status >= 400 && status < 500 && !expected && actions.at(-1)?.change,
    )
    .map(({ step, response }) => ({ number: step.number, status: response.status }));
}

/**
 * Errors: the handler fails or changes nothing.
 * @param {References} references
 * @param {string[]} event_ids  of Stripe
 */
export async function survey(references, event_ids) {
  const { has_users } = references.setting;
  const plain = await references.plain();
  const summaries = (await each_request(references)).map((one) => summary_of(references, one));
  for (const summary of summaries) refuse_failure(summary, has_users);
  if (!summaries.some(({ has_effect }) => has_effect))
    throw new InputError(`the handler changes nothing${reason_for_idleness(summaries, has_users)}`);
  const assumptions = [
    ...summaries.flatMap(({ response }) => response._report.assumptions),
    ...(has_users ? [] : await order_assumptions(references, plain)),
    ...id_assumptions(plain, event_ids),
  ];
  return {
    no_effect: idle_parts(references, summaries),
    assumptions: [...new Set(assumptions)],
    left_out: [
      ...stubbed_queries(plain),
      ...notifications(plain),
      ...unread_responses(plain).filter(({ name }) => !is_listed(references.ignore, name)),
    ],
  };
}
