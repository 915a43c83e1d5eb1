// A second delivery of a request has other inputs than the first one, but a reference run handles the
// request once. This file decides which traces of a further delivery are right. Each of them must be
// exactly what another reference run leaves.

import { columns_of, quoted, sentence, text_of } from '../../script/parts/comparison.js';
import {
  at_visit,
  is_random,
  is_time,
  only,
  sorted,
  times_in,
  visits_in,
  with_visit,
} from './inputs.mjs';
import { is_stored, key_records, response_records } from './outcome.mjs';

/** @typedef {import('./inputs.mjs').Inputs} Inputs */
/** @typedef {import('./inputs.mjs').InputRecord} InputRecord */
/** @typedef {import('./outcome.mjs').Outcome} Outcome */
/** @typedef {import('./references.mjs').Difference} Difference */
/** @typedef {import('./references.mjs').Reference} Reference */
/** @typedef {import('./reference_run.mjs').Plan} Plan */
/** @typedef {[place: string, column: string, record: Record<string, any>]} Cell */

const other_delivery = 8;
const other_time_ms = 1001;
const deadline_ms_min = 2000;

/** @type {(plan: Plan, number: number) => Inputs} */
export const inputs_in = ({ steps }, number) =>
  steps.findLast((step) => step.number === number)?.inputs ?? {};

/** @type {(plan: Plan, number: number, inputs: Inputs, more?: object) => Plan} */
export const with_inputs = (plan, number, inputs, more = {}) => ({
  ...plan,
  steps: plan.steps.map((step) =>
    step.number === number && !step.held_for ? { ...step, inputs: sorted(inputs), ...more } : step,
  ),
});

/** @type {(outcome: Outcome, test: (place: string) => boolean) => Outcome} */
const places_where = (outcome, test) =>
  Object.fromEntries(Object.entries(outcome).filter(([place]) => test(place)));

/** @type {(outcome: Outcome) => Cell[]} */
const cells_of = (outcome) =>
  Object.entries(outcome).flatMap(([place, records]) =>
    records.flatMap((record) =>
      columns_of(record).map((column) => /** @type {Cell} */ ([place, column, record])),
    ),
  );

/** @param {Cell} cell */
const cell_text = ([place, column, record]) => `${place}.${column} ${text_of(record[column])}`;

/** @type {(first: Reference, second: Reference) => Cell[]} The stored cells that only the first has. */
function lost_cells(first, second) {
  if (first === second) return [];
  const kept = new Set(cells_of(second.outcome).map(cell_text));
  return cells_of(places_where(first.outcome, is_stored)).filter(
    (cell) => !kept.has(cell_text(cell)),
  );
}

/** @type {(value: unknown) => number[]} The dates, seconds and milliseconds in a cell that changes with the clock. */
const times_of = (value) =>
  (text_of(value).match(/\d{4}-\d\d-\d\d(T[\d:.]+Z)?|\b\d{10}(\d{3})?\b/g) ?? []).map((text) =>
    text.includes('-') ? Date.parse(text) : Number(text.padEnd(13, '0')),
  );

/** @type {(first: unknown, second: unknown) => boolean} A field has a value in the first, and is empty in the second. */
function loses_field(first, second) {
  if (second === null) return first !== null && first !== undefined;
  if (Array.isArray(first) && Array.isArray(second) && second.length === 0) return first.length > 0;
  if (typeof first !== 'object' || typeof second !== 'object' || first === null) return false;
  return Object.entries(second).some(([name, value]) =>
    loses_field(Reflect.get(first, name), value),
  );
}

/** @param {Outcome[string] | undefined} records  of a response */
function json_of(records) {
  try {
    return JSON.parse(records?.[0].body);
  } catch {
    return undefined;
  }
}

export class Repetitions {
  #references;
  #actual;
  #recorded;

  /**
   * @param {import('./references.mjs').References} references
   * @param {Outcome} actual
   * @param {Map<number, import('./inputs.mjs').RecordedInputs>} recorded  for each request
   */
  constructor(references, actual, recorded) {
    this.#references = references;
    this.#actual = actual;
    this.#recorded = recorded;
  }

  /** @param {Difference} difference */
  #is_about_time({ place, column, record }) {
    if (this.#references.test.time_columns.includes(`${place}.${column}`)) return true;
    const readings = [...this.#recorded.values()].flatMap(({ deliveries }) =>
      deliveries.flatMap(times_in),
    );
    const times = column && is_stored(place) ? times_of(record[column]) : [];
    return (
      times.length > 0 &&
      times.every((time_ms) => readings.some((one) => Math.abs(one - time_ms) < 1000))
    );
  }

  /** @type {(first: Reference, second: Reference) => Difference[]} */
  #stored_differences(first, second) {
    const [own, other] = [first, second].map(({ outcome }) => places_where(outcome, is_stored));
    return this.#references.differences(own, other);
  }

  /**
   * A call that may repeat may have the inputs of its own delivery, unless a row has such an input.
   * Returns the outcome in which each such call has the arguments that it has in the reference run.
   * @type {(reference: Reference) => Promise<Outcome>}
   */
  async with_equal_repetitions(reference) {
    const outcome = { ...this.#actual };
    for (const place of Object.keys(outcome).filter((one) => this.#references.may_repeat(one))) {
      const expected = reference.outcome[place] ?? [];
      const calls = [];
      for (const call of outcome[place]) {
        const is_known = expected.some((one) => one.call === call.call);
        const hash = /** @type {any} */ (call['#'])?.record;
        const other =
          !is_known && hash ? await this.#with_unstored_inputs(reference, hash) : undefined;
        const index = other?.outcome[place]?.findIndex((one) => one.call === call.call) ?? -1;
        calls.push(expected[index] ? { ...call, call: expected[index].call } : call);
      }
      outcome[place] = calls;
    }
    return outcome;
  }

  /** @type {(reference: Reference, hash: string) => Promise<Reference>} */
  async #with_unstored_inputs(reference, hash) {
    const { seed, inputs } = this.#references.setting.host.contents.get(hash);
    const number = seed % 1000;
    let result = reference;
    for (const visit of visits_in(inputs)) {
      const changed = with_visit(inputs_in(result.plan, number), visit, at_visit(inputs, visit));
      const other = await this.#references.run(with_inputs(result.plan, number, changed));
      if (this.#stored_differences(other, reference).every((one) => this.#is_about_time(one)))
        result = other;
    }
    return result;
  }

  /**
   * A column of the type timestamp, or one with a plain clock reading, may have the time of another delivery,
   * which has written it again or has done that step. It must not be earlier than the time that a response or a call has reported.
   * @type {(found: Difference[], reference: Reference) => Promise<Difference[]>}
   */
  async without_refreshed_times(found, reference) {
    let rest = found;
    for (const [number, { deliveries }] of this.#recorded) {
      for (const inputs of deliveries.length > 1 ? deliveries : []) {
        if (!rest.some((one) => this.#is_about_time(one))) return rest;
        const changed = { ...inputs_in(reference.plan, number), ...only(inputs, is_time) };
        const other = await this.#references.run(with_inputs(reference.plan, number, changed));
        const moved = this.#references.differences(other.outcome, reference.outcome);
        const is_reported = moved.some(({ place }) => !is_stored(place));
        const remaining = this.#references.differences(this.#actual, other.outcome);
        /** @param {Difference} difference */
        const is_explained = ({ place, column, record, values: [, value, expected] }) =>
          (!is_reported || value > expected) &&
          !remaining.some(
            (one) =>
              one.place === place && one.record === record && (one.column ?? column) === column,
          ) &&
          moved.some(
            (one) => one.place === place && one.column === column && one.values[1] === value,
          );
        rest = rest.filter((one) => !(this.#is_about_time(one) && is_explained(one)));
      }
    }
    return rest;
  }

  /**
   * If the first response was lost, a user gets the response to a duplicate. That may say something
   * else, but must have each stored input that the first response would have had, and no empty field instead of a value.
   * @type {(reference: Reference, number: number) => Promise<boolean>}
   */
  async explains_response(reference, number) {
    const { steps } = reference.plan;
    const own = steps.findLastIndex((step) => step.number === number);
    const responses = this.#recorded.get(number)?.responses.map(({ inputs }) => inputs) ?? [];
    const place = `request ${number}`;
    if (loses_field(json_of(reference.outcome[place]), json_of(this.#actual[place]))) return false;
    for (const inputs of [...responses, {}]) {
      for (let position = own + 1; own >= 0 && position <= steps.length; ++position) {
        /** @type {(plan: Plan) => Promise<Outcome>} */
        const response_after = async (plan) => {
          const duplicate = { number, inputs, delivery: 2 };
          const { requests } = await this.#references.run({
            ...plan,
            steps: [...plan.steps.slice(0, position), duplicate],
          });
          const response = /** @type {any} */ (requests.at(-1)?.response);
          return { [place]: response_records(response, this.#references.ignore) };
        };
        const response = await response_after(reference.plan);
        if (this.#references.differences({ [place]: this.#actual[place] }, response).length > 0)
          continue;
        if (await this.#reports_stored_values(reference, number, response_after)) return true;
      }
    }
    return false;
  }

  /** @type {(reference: Reference, number: number, response_after: (plan: Plan) => Promise<Outcome>) => Promise<boolean>} */
  async #reports_stored_values(reference, number, response_after) {
    const place = `request ${number}`;
    const used = reference.requests.findLast(({ step }) => step.number === number)?.inputs ?? {};
    const duplicate = JSON.stringify(await response_after(reference.plan));
    for (const visit of visits_in(used)) {
      const plan = with_inputs(
        reference.plan,
        number,
        with_visit(used, visit, other_values(at_visit(used, visit))),
        { delivery: other_delivery },
      );
      const other = await this.#references.run(plan);
      const is_reported =
        JSON.stringify(other.outcome[place]) !== JSON.stringify(reference.outcome[place]);
      if (!is_reported || this.#stored_differences(other, reference).length === 0) continue;
      if (JSON.stringify(await response_after(plan)) === duplicate) return false;
    }
    return true;
  }

  /**
   * A random value that an acknowledged delivery has stored must survive a duplicate. So must an event's
   * deadline, because the duplicate of an event may come days later.
   * @type {(reference: Reference) => Promise<Difference[]>}
   */
  async replaced_values(reference) {
    const { has_users } = this.#references.setting;
    for (const [number, { responses }] of this.#recorded) {
      for (const response of responses) {
        const lost =
          (await this.#replaced_draw(reference, number, response)) ??
          (has_users ? undefined : await this.#moved_deadline(reference, number, response));
        if (!lost) continue;
        const [place, column, record] = lost;
        const text = sentence`${`${place}.${column}`} was ${quoted(record[column])} for an acknowledged request, but a duplicate has replaced it.`;
        return [{ place, column, record, kind: 'replaced', ...text }];
      }
    }
    return [];
  }

  /** @type {(reference: Reference, number: number, inputs: Inputs) => Promise<Reference>} */
  async #with_own(reference, number, inputs) {
    const chosen = inputs_in(reference.plan, number);
    if (Object.keys(inputs).every((key) => inputs[key] === chosen[key])) return reference;
    return this.#references.run(with_inputs(reference.plan, number, { ...chosen, ...inputs }));
  }

  /** @type {(reference: Reference, number: number, response: InputRecord) => Promise<Cell | undefined>} */
  async #replaced_draw(reference, number, { seed, inputs }) {
    const writes = this.#recorded
      .get(number)
      ?.effects.filter((one) => one.seed === seed && (one.rows || one.keys));
    if (!writes?.length) return undefined;
    const lost = lost_cells(
      await this.#with_own(reference, number, only(inputs, is_random)),
      reference,
    );
    if (lost.length === 0) return undefined;
    const stored = (await Promise.all(writes.map((one) => this.#written_by(one))))
      .flatMap(cells_of)
      .map(cell_text);
    return lost.find((cell) => stored.includes(cell_text(cell)));
  }

  /** @type {(reference: Reference, number: number, response: InputRecord) => Promise<Cell | undefined>} */
  async #moved_deadline(reference, number, { inputs }) {
    const earliest_ms = Math.max(...times_in(inputs)) + deadline_ms_min;
    /** @type {(cells: Cell[]) => number[]} */
    const times_in_cells = (cells) =>
      cells.flatMap(([, column, record]) => times_of(record[column]));
    const latest_ms = Math.max(earliest_ms, ...times_in(inputs_in(reference.plan, number)));
    if (
      times_in(inputs).length === 0 ||
      !times_in_cells(cells_of(reference.outcome)).some((time_ms) => time_ms > latest_ms)
    )
      return undefined;
    const own = await this.#with_own(reference, number, only(inputs, is_time));
    const later = times_in_cells(lost_cells(reference, own));
    const deadlines = lost_cells(own, reference).filter((cell) =>
      times_in_cells([cell]).some((time_ms) => time_ms > earliest_ms && !later.includes(time_ms)),
    );
    if (deadlines.length === 0) return undefined;
    // Another delivery may instead have been the first to store it.
    const duplicate = { number, inputs: inputs_in(reference.plan, number), delivery: 2 };
    const again = await this.#references.run({
      ...own.plan,
      steps: [...own.plan.steps, duplicate],
    });
    const replaced = lost_cells(own, again).map(cell_text);
    return deadlines.find((cell) => replaced.includes(cell_text(cell)));
  }

  /** @type {(record: InputRecord) => Promise<Outcome>} */
  async #written_by({ rows = {}, keys = [] }) {
    return {
      ...(await this.#references.setting.host.rows_by_table(rows)),
      redis: key_records(keys, []),
    };
  }
}

/** @type {(inputs: Inputs) => Inputs} A random value that is left out is drawn again. */
function other_values(inputs) {
  /** @type {(state: string) => string} */
  const later = (state) => state.replace(/\d+/, (digits) => String(Number(digits) + 101));
  /** @type {Inputs} */
  const others = {};
  for (const [key, value] of Object.entries(inputs)) {
    if (is_time(key)) others[key] = value + other_time_ms;
    else if (key.startsWith('object_serial')) others[key] = value + 101;
    else if (key.startsWith('serials'))
      others[key] = JSON.parse(JSON.stringify(value), (name, one) =>
        typeof one === 'string' ? later(one) : one,
      );
    else if (!is_random(key)) others[key] = value;
  }
  return others;
}
