// The inputs of a request are its clock readings, its random draws, the serial numbers that it gets,
// and the versions of Stripe's objects that it sees. process/inputs.js records them. A reference run
// gets them back, so its outcome can be compared exactly.
//
// A request may have several deliveries, each of which has done a part of the work. This file lists
// the ways to combine their inputs.

/**
 * @typedef {'clock' | 'transaction_time' | 'statement_time' | 'bytes' | 'id' | 'number' | 'id_seed' |
 *   'number_seed' | 'serials' | 'object_serial' | 'version'} Kind
 */
/**
 * A key is "KIND INDEX VISIT SITE". The site is a call in the project's code, the visit counts the
 * executions of that call, and the index counts the inputs of one execution.
 * @typedef {Record<string, any>} Inputs
 */
/**
 * @typedef {object} Origin  the inputs that a delivery has had up to some call, or up to its response
 * @property {number} seed  1000 times the number of the delivery, plus that of the request
 * @property {Inputs} inputs
 * @property {string} [place]  of the inputs of that call itself
 */
/**
 * A store or a service keeps a record of each call that has changed it, and the sender keeps one of
 * each successful response. A call without inputs has none.
 * @typedef {Origin & { is_response?: boolean, rows?: Record<number, string[]>, keys?: any[] }} InputRecord
 */

const shifts_max = 3;
const first_deliveries_max = 4;
const last_deliveries_max = 3;

/** @param {string} key */
export function parse_key(key) {
  const [, kind, index, visit, site] = /** @type {string[]} */ (
    /^(\w+) (\d+) (\d+) (.*)$/s.exec(key)
  );
  return { kind, index, visit: Number(visit), site };
}

export const is_time = (/** @type {string} */ key) => /^(clock|\w+_time) /.test(key);
export const is_random = (/** @type {string} */ key) => /^(bytes|id|number|\w+_seed) /.test(key);
export const is_serial = (/** @type {string} */ key) => /^(serials|object_serial) /.test(key);

/** @type {(inputs: Inputs, test: (key: string) => boolean) => Inputs} */
export const only = (inputs, test) =>
  Object.fromEntries(Object.entries(inputs).filter(([key]) => test(key)));

/** @type {(inputs: Inputs, change: (time_ms: number) => number) => Inputs} */
export const with_times = (inputs, change) =>
  Object.fromEntries(
    Object.entries(inputs).map(([key, value]) => [key, is_time(key) ? change(value) : value]),
  );

/** @type {(inputs: Inputs) => number[]} */
export const times_in = (inputs) => Object.values(only(inputs, is_time));

/** @type {(inputs: Inputs) => Inputs} Equal inputs get the same text. */
export const sorted = (inputs) =>
  Object.fromEntries(Object.entries(inputs).sort(([a], [b]) => (a < b ? -1 : 1)));

/** @type {(inputs: Inputs) => string[]} */
export const sites_in = (inputs) => [
  ...new Set(Object.keys(inputs).map((key) => parse_key(key).site)),
];

/** @type {(inputs: Inputs, site: string) => Inputs} */
const at_site = (inputs, site) => only(inputs, (key) => parse_key(key).site === site);

/** @param {string} key */
const visit_of = (key) => `${parse_key(key).visit} ${parse_key(key).site}`;

/** @type {(inputs: Inputs) => string[]} */
export const visits_in = (inputs) => [...new Set(Object.keys(inputs).map(visit_of))];

/** @type {(inputs: Inputs, visit: string) => Inputs} */
export const at_visit = (inputs, visit) => only(inputs, (key) => visit_of(key) === visit);

/** @type {(inputs: Inputs, visit: string, own: Inputs) => Inputs} */
export const with_visit = (inputs, visit, own) => ({
  ...only(inputs, (key) => visit_of(key) !== visit),
  ...own,
});

/** @type {(inputs: Inputs, site: string, own: Inputs) => Inputs} */
export const with_site = (inputs, site, own) =>
  sorted({ ...only(inputs, (key) => parse_key(key).site !== site), ...own });

/** @type {(inputs: Inputs, count: number) => Inputs} As if the first visits had not happened. */
function without_visits(inputs, count) {
  /** @type {Inputs} */
  const rest = {};
  for (const [key, value] of Object.entries(inputs)) {
    const { kind, index, visit, site } = parse_key(key);
    if (visit >= count) rest[`${kind} ${index} ${visit - count} ${site}`] = value;
  }
  return rest;
}

/** @type {(records: InputRecord[]) => Inputs} An earlier record has priority. */
const merged = (records) =>
  sorted(Object.assign({}, ...records.map(({ inputs }) => inputs).reverse()));

/** The recorded inputs of one request. */
export class RecordedInputs {
  /** @param {InputRecord[]} records */
  constructor(records) {
    const ordered = records.toSorted((a, b) => a.seed - b.seed);
    this.effects = ordered.filter(({ is_response }) => !is_response);
    this.responses = ordered.filter(({ is_response }) => is_response);
    /** All inputs of each delivery. After many retries, the first ones have done the work, or the last ones. */
    this.deliveries = [...Map.groupBy(ordered, ({ seed }) => seed).values()]
      .filter((unused, i, all) => i < first_deliveries_max || i >= all.length - last_deliveries_max)
      .map(merged);
  }

  /** Usually the first delivery to reach a step has done it. A step may also overwrite the earlier ones. */
  guesses() {
    return [
      merged([...this.effects, ...this.responses]),
      merged([...this.effects.toReversed(), ...this.responses]),
    ];
  }

  /** @type {(site: string) => Inputs[]} A delivery may itself have tried a step several times. */
  choices_at(site) {
    const choices = this.deliveries.flatMap((inputs) => {
      const own = at_site(inputs, site);
      const last = Math.max(-1, ...Object.keys(own).map((key) => parse_key(key).visit));
      const shifts = [...Array(shifts_max).keys(), Math.ceil(last / 2), last];
      return shifts.filter((one) => one >= 0 && one <= last).map((one) => without_visits(own, one));
    });
    return [...new Map(choices.map((one) => [JSON.stringify(one), one])).values()];
  }
}
