// The property "as if each request ran once", as one property for each cause, so that `verify` shows
// an example of each.
import { late_s } from 'netsplit/parts/generated_values.js';
import {
  accepting_line,
  accepting_option,
  reference_run,
  rules_of,
} from 'netsplit/parts/outcomes.js';
import { is_response, run_of } from './app_outcome.js';
import { judge, plain_history } from './causes.js';
import { client_of, fixes } from '../comparison/fixes.js';
import { makes_choice, numbers_to } from './references.js';
import { is_success } from '../comparison/success.js';

/** @typedef {import("netsplit/parts/comparison.js").Difference} Difference */
/** @typedef {import("./causes.js").Test["requests"]} Requests */
/** @typedef {{ ignore: string[], mayRepeat?: string[], failures?: string[] }} Accepted */
/** @typedef {{ store?: string, updateTimes?: string[] }} Project */

// What the requests do without faults.
/** @type {(count: number, has_users: boolean, requests: Requests) => object} */
const survey = (count, has_users, requests) => {
  /** @type {(order: number[]) => any[]} */
  const responses_to = (order) => reference_run('early', requests(order)).responses;
  // A user's request may rightly fail after another one, as for the last item, or need another one first.
  const responses = responses_to(numbers_to(count)).map((response) =>
    has_users && !is_success(response) ? responses_to([response.number])[0] : response,
  );
  return {
    draws: responses.some(({ _draws }) => _draws),
    calls: responses.map(({ _report }) => _report.calls ?? 0),
    bodies: responses.map(({ body }) => body),
  };
};

// A text of a response that no response has without faults, such as "error": in { "error": "Try again." }.
/** @type {(bodies: string[], usual: string[]) => string | undefined} */
const failure_text = (bodies, usual) =>
  bodies
    .flatMap((body) => [...(body.match(/"\w+":/g) ?? []), body])
    .find((text) => text !== '' && usual.every((body) => !body.includes(text)));

/** @type {(difference: Difference, cause: string) => [option: string, name: string]} */
const option_for = (difference, cause) => {
  const { place, column, record } = difference;
  // The part of a key from its first number onwards is usually an id or a time.
  if (place === 'redis') return ['ignore', `redis.${record.id.replace(/[a-z\d]*\d[^]*/i, '*')}`];
  if (is_response(place)) return ['ignore', column && column !== 'succeeded' ? column : place];
  // A request that fails for good may be left out of the reference run, and so may all its calls.
  return cause === 'failsCleanly' && place.endsWith('()')
    ? ['ignore', place]
    : accepting_option(difference);
};

/**
 * @param {string} name  of the sender's node
 * @param {string[]} causes
 * @param {Accepted} accepted  by the test file
 * @param {Project} project
 * @returns {Record<string, (world: World) => any>}
 */
export const app_properties = (name, causes, accepted, project) => {
  const { store = 'prisma', updateTimes = [] } = project;
  const has_users = name === 'users';
  /** @type {(cause: string) => string} Only requests that repeat have all causes. */
  const listed = (cause) => (causes.includes(cause) ? cause : 'failsCleanly');

  /** @type {(difference: Difference, cause: string, sender: any, usual_bodies: string[], retrieves: boolean) => object} */
  const advice_for = (difference, cause, sender, usual_bodies, retrieves) => {
    if (sender.options.process === 'shared')
      return { _fix: fixes.process.other, _accept: 'process: "fresh"' };
    const bodies = Object.values(has_users ? sender.responses : {})
      .filter(is_success)
      .map(({ body }) => body);
    const text = cause === 'reportsFailures' && failure_text(bodies, usual_bodies);
    const [option, value] = text ? ['failures', text] : option_for(difference, cause);
    // A race between two retrievals, or between two updates, leaves an old state as a late event does.
    const is_stale =
      difference.kind === 'changed' &&
      (difference.place === 'stripe' || (cause === 'handlesConcurrency' && retrieves));
    const topic =
      difference.kind === 'replaced'
        ? 'replaced'
        : is_stale || difference.kind === 'reordered'
          ? 'handlesReordering'
          : cause;
    const by_cause = fixes[client_of(difference.place, store)];
    return {
      _fix: by_cause[topic] ?? by_cause.other,
      _accept: accepting_line(option, value, accepted),
    };
  };

  /** @type {(world: World, cause: string) => any} */
  const witness_of = (world, cause) => {
    const { [name]: sender, redis } = { ...world.parts };
    const run = run_of(world, sender, [...accepted.ignore, ...updateTimes]);
    if (netsplitHost.referenceRun)
      return JSON.stringify({
        ...run,
        history: sender.history(),
        responses: sender._responses,
        retrieves: !has_users && sender._was_asked,
      });
    /** @type {Requests} */
    const requests = (values) => values.map((value) => [sender.id, value]);
    const { targets, process } = sender.options;
    const { bodies, draws, calls } = JSON.parse(
      netsplitHost.remembered('reference', () =>
        JSON.stringify(survey(targets.length, has_users, requests)),
      ),
    );
    if (sender._pending.length > 0) {
      return (
        cause === listed('recoversOnRetry') &&
        `${has_users ? 'Request' : 'Event'} ${sender._pending[0]} is retried for ever, and never succeeds.`
      );
    }
    const history = {
      ...plain_history,
      ...sender.history(),
      seen: sender._seen,
      is_irregular: sender._irregularities > 0,
      has_expiry: Boolean(redis?._is_used_after_expiry),
    };
    /** @type {(earlier: number, later: number) => boolean} Two events keep their order unless the loader frees them. */
    const keeps_order = (earlier, later) =>
      !has_users && earlier < later && !targets[later - 1].overtakes?.includes(earlier);
    // The intervals of a long-lived process move its clock further than the sender knows.
    const clock_lead_s = process === 'fresh' ? sender.clockLead() : late_s;
    const plain = {
      requests,
      calls,
      choosers: [],
      rules: { ...rules_of(accepted), is_result: is_response, keeps_order },
    };
    const choosers = JSON.parse(
      netsplitHost.remembered('choices', () =>
        JSON.stringify(
          numbers_to(targets.length).filter((number) => draws && makes_choice(number, plain)),
        ),
      ),
    );
    const test = { ...plain, choosers, rules: { ...plain.rules, clock_lead_s } };
    const text = JSON.stringify([run, history, clock_lead_s]);
    const found = JSON.parse(
      netsplitHost.remembered(text, () =>
        JSON.stringify(judge(JSON.parse(text)[0], history, test)),
      ),
    );
    if (!found.involved.map(listed).includes(cause)) return undefined;
    if (listed(found.cause) !== cause)
      return netsplitHost.remark(
        'masked_cause',
        cause.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
      );
    const retrieves =
      !has_users && reference_run('early', requests(numbers_to(targets.length))).retrieves;
    const { why, values } = found.difference;
    return { why, values, ...advice_for(found.difference, cause, sender, bodies, retrieves) };
  };
  return Object.fromEntries(
    causes.map((cause) => [cause, (world) => witness_of(world, cause) || undefined]),
  );
};
