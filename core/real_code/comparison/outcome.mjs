// What a run has left behind, without all that the test file lists under `ignore`.

import { is_listed, without_ignored } from '../../script/parts/outcomes.js';
import { value_of } from './redis_values.js';
import { is_success } from './success.js';
import { changed_rows } from './table_rows.js';

/** @typedef {import('../../script/parts/comparison.js').Outcome} Outcome */
/** @typedef {import('./ledger.js').Effect} Effect */
/** @typedef {import('./success.js').Status & { body?: string, location?: string, cookies?: string }} Response */
/**
 * @typedef {object} Run  the end of a run of the simulator, or of a reference run
 * @property {string} [data]  the hash of PostgreSQL's rows
 * @property {string} [redis]  the hash of Redis's keys
 * @property {Effect[]} stripe
 * @property {Effect[]} services
 * @property {Record<number, Response>} responses  the first success of each user's request, or its latest response
 * @property {string[]} records  the hashes of the recorded inputs
 * @property {Record<string, [string, unknown][]>} [keys]  the idempotency keys of each service
 * @property {number[]} deliveries  the number for each request
 */

const day_ms = 86_400_000;
const lifetime_error_ms = 60_000; // the clock of Redis is no recorded input

/** @param {string} place */
export const is_response = (place) => /^request \d$/.test(place);
/** @param {string} place */
export const is_stored = (place) => !place.endsWith('()') && !is_response(place);

/** @type {(names: string[], key: string) => boolean} */
export const is_listed_key = (names, key) =>
  names.some((name) =>
    name.endsWith('*') ? `redis.${key}`.startsWith(name.slice(0, -1)) : name === `redis.${key}`,
  );

/** @type {(value: unknown) => unknown} A counter can then be too high or too low. */
const as_number = (value) =>
  typeof value === 'string' && /^(0|-?[1-9]\d{0,14})$/.test(value) ? Number(value) : value;

/** @type {(key: import('./redis_values.js').RedisKey) => object[]} A hash's field is a column, and a set's member a record. */
function columns_in(key) {
  const value = value_of(key);
  if (value instanceof Map)
    return [Object.fromEntries([...value].map(([name, one]) => [`value.${name}`, as_number(one)]))];
  return (key.type === 'set' ? value : [value]).map((/** @type {unknown} */ one) => ({
    value: as_number(one),
  }));
}

/**
 * A run ends only after all keys have expired, so their last values are compared. No code can release
 * its lock after a crash, so an expired key is optional if a run without faults deletes it.
 * @type {(keys: import('./redis_values.js').RedisKey[], released: string[]) => Outcome[string]}
 */
export const key_records = (keys, released) =>
  keys.flatMap((key) =>
    columns_in(key).map((columns) => ({
      id: key.id,
      ...columns,
      expires: Boolean(key.has_expired || key.ttl_ms),
      '#': {
        is_optional: Boolean(key.has_expired) && released.includes(key.id),
        ttl_ms: key.ttl_ms,
        set_s: key.set_s,
      },
    })),
  );

/**
 * A key that outlasts a run has the right lifetime if its length or its end is right. Returns the keys,
 * of which those with another lifetime than their counterpart have the time of their end.
 * @type {(keys: Record<string, any>[], others: Record<string, any>[]) => Outcome[string]}
 */
export function with_unequal_ends(keys, others) {
  const end_ms = (/** @type {any} */ { set_s, ttl_ms }) => 1000 * set_s + ttl_ms;
  return keys.map((key) => {
    const [own, other] = [key['#'], others.find(({ id }) => id === key.id)?.['#']];
    const is_unequal =
      Math.max(own.ttl_ms, other?.ttl_ms) > day_ms &&
      Math.abs(own.ttl_ms - other.ttl_ms) > lifetime_error_ms &&
      Math.abs(end_ms(own) - end_ms(other)) > lifetime_error_ms;
    return is_unequal ? { ...key, expires: new Date(end_ms(own)).toISOString() } : key;
  });
}

/** @type {(effects: Effect[]) => Outcome} */
function calls_of(effects) {
  /** @type {Outcome} */
  const places = {};
  for (const [position, { action, id, _notes, _record }] of effects.entries()) {
    if (_notes?.sets === undefined) {
      const notes = { ..._notes, position, record: _record };
      (places[`${action}()`] ??= []).push({ call: id, '#': notes });
      continue;
    }
    // An update of a Stripe object sets the fields that it names, so only their last values matter.
    const objects = (places.stripe ??= []);
    const object = objects.find((one) => one.id === _notes.sets) ?? { id: _notes.sets, '#': {} };
    if (!objects.includes(object)) objects.push(object);
    Object.assign(object, JSON.parse(id));
  }
  return places;
}

/** @type {(response: Response, ignore: string[]) => Outcome[string]} */
export function response_records(response, ignore) {
  if (!is_success(response)) return [{ succeeded: false, hangs: response.status === 0 }];
  const { status, body, location = null, cookies = null } = response;
  const fields = Object.entries({ status, body, location, cookies }).filter(
    ([name]) => !ignore.includes(name),
  );
  return [{ succeeded: true, ...Object.fromEntries(fields) }];
}

/**
 * @param {import('../project/project_host.mjs').ProjectHost} host
 * @param {Run} run  with only those responses that are to be compared
 * @param {{ ignore: string[], released: string[] }} test
 * @returns {Promise<Outcome>}
 */
export async function outcome_of(host, run, { ignore, released }) {
  /** @type {Outcome} */
  const places = run.data ? changed_rows(await host.changed_tables(run.data)) : {};
  if (run.redis) {
    const keys = await host.execute({ state: run.redis });
    places.redis = key_records(keys, released).filter(({ id }) => !is_listed_key(ignore, id));
  }
  const is_kept = (/** @type {Effect} */ { action }) => !is_listed(ignore, `${action}()`);
  Object.assign(places, calls_of([...run.stripe, ...run.services].filter(is_kept)));
  for (const [number, response] of Object.entries(run.responses))
    places[`request ${number}`] = response_records(response, ignore);
  return without_ignored(places, ignore);
}
