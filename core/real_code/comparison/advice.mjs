// Chooses the fix and the accepting line for a difference. Either is left out unless it fits.

import { accepting_line, accepting_option } from '../../script/parts/outcomes.js';
import { client_of, fixes } from './fixes.js';
import { is_response, is_stored } from './outcome.mjs';
import { is_success } from './success.js';

/** @typedef {import('./references.mjs').Difference} Difference */
/** @typedef {import('./references.mjs').Reference} Reference */
/**
 * @typedef {object} Finding
 * @property {Difference} difference
 * @property {string} cause
 * @property {import('./outcome.mjs').Run} run
 * @property {Reference} plain  the requests in the order of the test file
 */

/** @param {Reference} plain  Some request sends a statement before the one that commits. */
const reads_first = ({ requests }) =>
  requests.some(
    ({ actions }) =>
      actions.filter(({ to }) => to === 'db').findLastIndex(({ change }) => change) > 0,
  );

/** @param {Reference} plain  Some request commits twice, with no effect on another service in between. */
const has_adjacent_commits = ({ requests }) =>
  requests.some(({ actions }) => {
    const stores = actions.filter(({ change }) => change).map(({ to }) => to);
    return stores.some((to, i) => to === 'db' && stores[i + 1] === 'db');
  });

/** @param {Reference} plain */
const updates_rows = ({ requests }) =>
  requests.some(({ response }) => response._report.updates.length > 0);

/** @param {Reference} plain */
const retrieves = ({ requests }) =>
  requests.some(({ actions }) => actions.some(({ to, change }) => to === 'stripe' && !change));

/** @type {(finding: Finding, client: string) => string | undefined} The key in `fixes`. */
function topic_of({ difference: { place, kind, runs_backwards }, cause, plain }, client) {
  if (runs_backwards) return undefined; // the cause is the order of times or of serial numbers
  if (kind === 'replaced') return kind;
  // A race between two retrievals, or between two updates, leaves an old state as a late event does.
  const is_race = cause === 'handlesConcurrency';
  if (
    kind === 'reordered' ||
    (kind === 'changed' && (place === 'stripe' || (is_race && retrieves(plain))))
  )
    return 'handlesReordering';
  if (cause === 'handlesReordering' || cause === 'reportsFailures') return cause;
  if (client === 'redis') return is_race || cause === 'handlesDuplicates' ? 'other' : undefined;
  if (!is_stored(place) && !is_response(place)) {
    if (!['repeated', 'added', 'lost'].includes(kind)) return undefined;
    return cause === 'failsCleanly' ? cause : 'other';
  }
  if (is_race && ['added', 'repeated'].includes(kind) && !updates_rows(plain)) return 'phantom';
  if (is_race) return reads_first(plain) ? cause : undefined;
  if (cause === 'handlesDuplicates') return is_response(place) ? undefined : cause;
  return has_adjacent_commits(plain) ? 'other' : undefined;
}

/** @type {(finding: Finding) => string | undefined} A key that no response has without faults, such as "error". */
function failure_text({ cause, run, plain }) {
  if (cause !== 'reportsFailures') return undefined;
  const usual = plain.requests.map(({ response }) => response.body);
  return Object.values(run.responses)
    .filter(is_success)
    .flatMap(({ body = '' }) => body.match(/"\w+":/g) ?? [])
    .find((key) => usual.every((body) => !body.includes(key)));
}

/** @type {(finding: Finding) => [option: string, name: string]} */
function option_for(finding) {
  const { difference, cause } = finding;
  const { place, column, record, kind } = difference;
  const text = failure_text(finding);
  if (text) return ['failures', text];
  if (kind === 'reordered') return ['mayReorder', place];
  if (place === 'redis') {
    // The part of a key from its first number onwards is usually an id or a time.
    const key = `redis.${record.id.replace(/[a-z\d]*\d[^]*/i, '*')}`;
    return [kind === 'more' ? 'mayRepeat' : 'ignore', key];
  }
  if (is_response(place)) return ['ignore', column && column !== 'succeeded' ? column : place];
  // A request that fails for good may be left out of the reference run, and so may all its calls.
  return cause === 'failsCleanly' && place.endsWith('()')
    ? ['ignore', place]
    : accepting_option(difference);
}

/** @type {(finding: Finding, test: import('./references.mjs').Test) => { _fix?: string, _accept: string }} */
export function advice_for(finding, { store, accepted }) {
  const { place, kind } = finding.difference;
  if (is_response(place) && kind === 'lost') return { _accept: 'mayFail: true' };
  const client = client_of(place, store);
  return {
    _fix: fixes[client][topic_of(finding, client) ?? ''],
    _accept: accepting_line(...option_for(finding), accepted),
  };
}
