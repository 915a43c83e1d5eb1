// The changes of a reference run's inputs that matching.mjs tries, if its first guesses have failed.

import {
  at_visit,
  is_random,
  is_serial,
  is_time,
  only,
  parse_key,
  sites_in,
  visits_in,
  with_site,
} from './inputs.mjs';
import { inputs_in, with_inputs } from './repetitions.mjs';

/** @typedef {import('./inputs.mjs').Inputs} Inputs */
/** @typedef {import('./references.mjs').Reference} Reference */
/** @typedef {Map<number, import('./inputs.mjs').RecordedInputs>} Recorded  for each request */
/**
 * @typedef {object} Move
 * @property {(reference: Reference) => import('./reference_run.mjs').Plan} apply
 * @property {string} [target]  if one move with this target changes nothing, no other one is tried
 */

/** @type {(reference: Reference) => Map<number, Inputs>} */
const used_inputs = ({ requests }) =>
  new Map(requests.map(({ step, inputs }) => [step.number, { ...step.inputs, ...inputs }]));

/** @type {(reference: Reference, recorded: Recorded) => Move[]} One call gets all inputs of another delivery. */
export const site_moves = (reference, recorded) =>
  [...used_inputs(reference)].flatMap(([number, inputs]) =>
    sites_in(inputs).flatMap((site) =>
      (recorded.get(number)?.choices_at(site) ?? []).map((choice) => ({
        apply: (/** @type {Reference} */ { plan }) =>
          with_inputs(plan, number, with_site(inputs_in(plan, number), site, choice)),
      })),
    ),
  );

/** @type {(target: Inputs, source: Inputs) => Inputs} The source's values under the target's keys. */
function renamed(target, source) {
  const name_of = (/** @type {string} */ key) => `${parse_key(key).kind} ${parse_key(key).index}`;
  const values = new Map(Object.entries(source).map(([key, value]) => [name_of(key), value]));
  return Object.fromEntries(
    Object.keys(target).flatMap((key) =>
      values.has(name_of(key)) ? [[key, values.get(name_of(key))]] : [],
    ),
  );
}

/**
 * Gives these values to a request. No id may be drawn twice, so the previous holder of a value gets the
 * one that it displaces.
 * @type {(reference: Reference, number: number, values: Inputs) => import('./reference_run.mjs').Plan}
 */
function exchanged(reference, number, values) {
  const all = used_inputs(reference);
  const own = /** @type {Inputs} */ (all.get(number));
  const name_of = (/** @type {string} */ key, /** @type {unknown} */ value) =>
    `${parse_key(key).kind} ${JSON.stringify(value)}`;
  const displaced = new Map(
    Object.entries(values).flatMap(([key, value]) =>
      key in own ? [[name_of(key, value), own[key]]] : [],
    ),
  );
  let { plan } = reference;
  for (const [other, inputs] of all) {
    for (const [key, value] of Object.entries(inputs)) {
      const may_keep = other === number && is_time(key);
      if (!may_keep) inputs[key] = displaced.get(name_of(key, value)) ?? value;
    }
    plan = with_inputs(plan, other, other === number ? { ...inputs, ...values } : inputs);
  }
  return plan;
}

const is_draw = (/** @type {string} */ key) => is_random(key) || is_serial(key);

/** @type {(inputs: Inputs, test: (key: string) => boolean) => Inputs[]} */
function by_visit(inputs, test) {
  const chosen = only(inputs, test);
  return visits_in(chosen).map((visit) => at_visit(chosen, visit));
}

/**
 * One execution of a call gets the draws or the times of any other one, as when a late event finds that a
 * newer event has created its row.
 * @type {(reference: Reference, recorded: Recorded) => Move[]}
 */
export function visit_moves(reference, recorded) {
  /** @type {Map<string, Move>} */
  const moves = new Map();
  for (const [number, inputs] of used_inputs(reference)) {
    for (const test of [is_draw, is_time]) {
      const sources = [...recorded.values()].flatMap(({ deliveries }) =>
        deliveries.flatMap((one) => by_visit(one, test)),
      );
      for (const own of by_visit(inputs, test)) {
        for (const values of sources.map((source) => renamed(own, source))) {
          const is_new = (/** @type {string} */ key) =>
            JSON.stringify(values[key]) !== JSON.stringify(own[key]);
          if (!Object.keys(values).some(is_new)) continue;
          moves.set(JSON.stringify([number, values]), {
            apply: (present) => exchanged(present, number, values),
            target: JSON.stringify([number, Object.keys(values)]),
          });
        }
      }
    }
  }
  return [...moves.values()];
}
