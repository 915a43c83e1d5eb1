// What a run of a project has left behind, without all that the test file lists under `ignore`.
import { text_of } from 'netsplit/parts/comparison.js';
import { random_words } from 'netsplit/parts/generated_values.js';
import { is_listed, without_ignored } from 'netsplit/parts/outcomes.js';
import { is_success } from '../comparison/success.js';

/** @typedef {import("netsplit/parts/comparison.js").Outcome} Outcome */
/**
 * @typedef {object} Run
 * @property {Outcome} places
 * @property {number[]} deliveries  the number for each request
 * @property {number[]} successes  the users' requests that have succeeded
 * @property {number[][]} acknowledged  see Sender
 * @property {string[]} former  the random words that a store has overwritten or deleted
 */

/** @param {string} place */
export const is_response = (place) => /^request \d$/.test(place);

// Adds the words that an old value has and the new one lacks.
/** @type {(former: string[], old: unknown, value: unknown) => string[]} */
export const with_replaced_words = (former, old, value) => {
  const [before, after] = [old, value].map((one) => random_words(text_of(one)));
  return [...new Set([...former, ...before.filter((word) => !after.includes(word))])].sort();
};

/** @type {(ignore: string[], key: string) => boolean} */
const is_ignored_key = (ignore, key) =>
  ignore.some((name) =>
    name.endsWith('*') ? `redis.${key}`.startsWith(name.slice(0, -1)) : name === `redis.${key}`,
  );

/** @type {(world: World, sender: any, ignore: string[]) => Run} */
export const run_of = ({ parts }, sender, ignore) => {
  const { db, redis, stripe, services, users } = /** @type {Record<string, any>} */ ({ ...parts });
  /** @type {Outcome} */
  const places = db?.records() ?? {};
  if (redis)
    places.redis = redis
      .records()
      .filter((/** @type {any} */ { id }) => !is_ignored_key(ignore, id));
  const effects = [...(stripe?.effects ?? []), ...(services?.effects ?? [])].filter(
    ({ action }) => !is_listed(ignore, `${action}()`),
  );
  for (const [position, { action, id, _notes }] of effects.entries()) {
    if (_notes?.sets === undefined)
      (places[`${action}()`] ??= []).push({ call: id, '#': { ..._notes, position } });
    else {
      // An update of a Stripe object sets the fields that it names, so only their last values matter.
      const objects = (places.stripe ??= []);
      if (!objects.some((one) => one.id === _notes.sets))
        objects.push({ id: _notes.sets, '#': {} });
      Object.assign(
        /** @type {object} */ (objects.find((one) => one.id === _notes.sets)),
        JSON.parse(id),
      );
    }
  }
  /** @type {[string, any][]} */
  const responses = Object.entries(users?.responses ?? {});
  // An unsuccessful request may have taken effect or not, so only a reference run records it.
  for (const [number, response] of responses.filter(
    ([, one]) => is_success(one) || netsplitHost.referenceRun,
  )) {
    const { status, body, location = null } = { ...response };
    const fields = Object.entries({ status, body, location }).filter(
      ([name]) => !ignore.includes(name),
    );
    places[`request ${number}`] = [
      is_success(response)
        ? { succeeded: true, ...Object.fromEntries(fields) }
        : { succeeded: false },
    ];
  }
  return {
    places: without_ignored(places, ignore),
    deliveries: sender._deliveries,
    successes: responses
      .filter(([, response]) => is_success(response))
      .map(([number]) => Number(number)),
    acknowledged: sender._acknowledged,
    former: [...(db?.disk._former ?? []), ...(redis?._former ?? [])],
  };
};
