// Compares the outcome of a run with that of a reference run, which makes the same requests one at a
// time and without faults. An outcome has a list of records for each place: a table, or an effect
// such as "email.send()".
//
// Generated values differ between any two runs, so each reference run is made in three variants.
// "early" is the run itself. "other" has other ids and random numbers: a value that changes with
// them may be anything, and if it is a row's id, it must still lead to such a row. In "late", the
// clocks are 12 hours ahead: a time that moves with them may differ as much as the clocks do.
import { shown } from "./part.js";

/** @typedef {Record<string, any>} Fields */
/** @typedef {Record<string, Fields[]>} Outcome */
/** @typedef {{ values: Fields, other?: Fields, late?: Fields }} Expected  a record in each variant */
/** @typedef {Record<string, Expected[]>} Reference */
/** @typedef {{ place: string, kind: string, harm: number, why: string, values: string[] }} Difference */
/** @typedef {(place: string, column?: string) => boolean} Filter */
/**
 * @typedef {object} Rules
 * @property {Filter} is_ignored
 * @property {Filter} is_harmless  ignored or minor
 * @property {(place: string) => boolean} is_result  it has the results of a client's calls
 * @property {number} clock_lead_s  by how much the run's clock may differ from a reference run's
 */

// These are the numbers of Remark in core/search/threads/probe.h.
export const remarks = { minor: 0, no_effect: 1, fresh_process: 2, long_lived_process: 3, assumption: 4 };

const late_s = 12 * 3600;
const messaging_packages = /^@?(resend|nodemailer|sendgrid|postmark|mailgun|twilio|slack|posthog|sentry|segment)\b/;
const messaging_calls = new RegExp("\\.(notify|log|track|capture)([A-Z]\\w*)?$|\\b(e?mail(er)?|logger|analytics)\\.(send|info|warn|error)$|" +
  "\\.send\\w*(Email|Mail|Sms|SMS|Notification|Message|Receipt|Confirmation|Alert)$");
const messaging_requests = /^\w+ \S*\b(resend|sendgrid|postmarkapp|mailgun|brevo|twilio|slack|discord|telegram|posthog|sentry|segment)\.|\/send[-_]?[\w-]*(e?mail|sms|notification)/i;
const unused_sessions = /^POST \/v1\/(checkout|billing_portal)\/sessions$/;
const reading_calls = /\.(get|list|find|retrieve|read|auth|current|is|has|verify|limit)(?!\w*(Or|And)[A-Z])([A-Z]\w*)?$/;
const log_tables = /(\b|_)[lL]ogs?$|[a-z]Logs?$/;
const ledger_tables = /credit|payment|transaction|balance|point|token|usage|wallet|ledger|billing|purchase|order|stock/i;
const bookkeeping_tables = /(audit(_?trail|_?events?)?|notifications?|(webhook|stripe|processed)_?(events?|webhooks?))$/i;
const bookkeeping_columns = /^last_?(stripe_?|webhook_?)?event/i;

// A repeated email, an audit row, a column such as lastEventId or the body of a response differs even in correct code.
/** @type {Filter} */
const has_minor_name = (place, column = "") => place.endsWith("()")
  ? [messaging_packages, messaging_calls, messaging_requests, unused_sessions, reading_calls].some((pattern) => pattern.test(place.slice(0, -2)))
  : (log_tables.test(place) && !ledger_tables.test(place)) || bookkeeping_tables.test(place) || bookkeeping_columns.test(column) ||
    place === "redis.expiring" || (/^request \d$/.test(place) && column === "body");

// Any write changes this column, even one that changes nothing else.
export const is_update_time = (column = "") => /^updated_?at$/i.test(column);

/** @type {(options: { ignore?: string[], strict?: string[] }) => Rules} */
export const rules_of = ({ ignore = [], strict = [] }) => {
  /** @type {(names: string[], place: string, column?: string) => boolean} */
  const lists = (names, place, column = "") =>
    names.some((name) => `${place}.${column}.`.replace("()", "").startsWith(`${name.replace("()", "")}.`) ||
      (place.endsWith("()") && place.includes(` ${name}`)) || (name === "body" && place.startsWith("request ") && column === name));
  /** @type {Filter} */
  const is_ignored = (place, column) => is_update_time(column) || lists(ignore, place, column);
  return {
    is_ignored,
    is_harmless: (place, column) => is_ignored(place, column) || (has_minor_name(place, column) && !lists(strict, place, column)),
    is_result: () => false,
    clock_lead_s: late_s,
  };
};

const variants = ["early", "other", "late"];

// Asks the engine for a reference run. Each request is the number of a node, and a value.
/** @type {(variant: string, requests: number[][]) => string} */
const reference_text = (variant, requests) => netsplitHost.referenceOutcome([variant, ...requests.map((one) => one.join(":"))].join(" "));

/** @type {(variant: string, requests: number[][]) => any} */
export const reference_run = (variant, requests) => {
  const text = reference_text(variant, requests);
  return text.startsWith("{") ? JSON.parse(text) : netsplitHost.refuse(text);
};

/** @type {(a: Fields, b: Fields) => number} */
const equal_values = (a, b) => Object.keys(a).filter((name) => equal(a[name], b[name] ?? null)).length;

// Removes the record from the list that is most like the given one, and returns it.
/** @type {(records: Fields[], record: Fields) => Fields | undefined} */
const take_most_similar = (records, record) => {
  const scores = records.map((one) => equal_values(record, one));
  return records.splice(scores.indexOf(Math.max(...scores)), 1)[0];
};

/** @type {(requests: number[][]) => Reference} */
export const reference_for = (requests) => {
  const [early, other, late] = variants.map((variant) =>
    /** @type {Outcome} */ (reference_run(variant, requests).places));
  return Object.fromEntries(Object.entries(early).map(([place, records]) => [place,
    records.map((values) => ({
      values,
      other: take_most_similar(other[place] ?? [], values),
      late: take_most_similar(late[place] ?? [], values),
    }))]));
};

// Returns NaN unless the value is an ISO time in UTC. The formula counts years from March.
/** @param {unknown} value */
const seconds_of = (value) => {
  const [year, month, day, hour, minute, second] =
    /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):([\d.]+)Z$/.exec(String(value))?.slice(1).map(Number) ?? [NaN];
  const years = year - Number(month < 3);
  const leap_days = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  const days = 365 * years + leap_days + Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day;
  return ((days * 24 + hour) * 60 + minute) * 60 + second;
};

/** @type {(value: any, early: any, late: any, lead_s: number) => boolean} */
const is_shifted_time = (value, early, late, lead_s) => {
  if (typeof value !== typeof early || typeof late !== typeof early || early === late) return false;
  if (typeof early === "number") {
    const unit = [1, 1e3, 1e6].find((one) => Math.abs((late - early) / one - late_s) < 5);
    return unit !== undefined && Math.abs(value - early) <= lead_s * unit;
  }
  if (typeof early !== "string") return false;
  if (!Number.isNaN(seconds_of(early))) return Math.abs(seconds_of(value) - seconds_of(early)) <= lead_s;
  // A text such as "ORD-MJUOJ3X0" may differ in the long words that move with the clock.
  const [words, early_words, late_words] = [value, early, late].map((text) => text.replace(/\d\d:[\d:.]+/g, "").split(/[\W_]/));
  const moves = (/** @type {number} */ i) => early_words[i] !== late_words[i] && /^(?=.*\d).{4,}$|^m[j-z].{6}$/i.test(early_words[i]);
  return words.length === early_words.length && early_words.every((/** @type {string} */ word, /** @type {number} */ i) => word === words[i] || moves(i));
};

/** @type {(expected: Expected, column: string) => boolean} */
const is_generated = ({ values, other }, column) =>
  other !== undefined && !equal(values[column] ?? null, other[column] ?? null);

class Comparison {
  /**
   * @param {Outcome} outcome
   * @param {Reference} reference
   * @param {Filter} skips
   * @param {Rules} rules
   */
  constructor(outcome, reference, skips, { clock_lead_s, is_result }) {
    this.is_result = is_result;
    this.clock_lead_s = clock_lead_s;
    this.outcome = outcome;
    this.reference = reference;
    this.skips = skips;
  }

  // Whether a generated value leads to the same kind of row as it does in the reference run.
  /** @type {(value: unknown, expected: Expected, column: string) => boolean} */
  hasSameTarget(value, { values, other }, column) {
    return Object.entries(this.reference).every(([place, records]) => records.every((target) => {
      if (target.values.id !== values[column] || target.other?.id !== other?.[column]) return true;
      const found = this.outcome[place]?.find(({ id }) => id === value);
      return this.skips(place) || (!!found && this.columns(place, found, target, false).length === 0);
    }));
  }

  // The columns in which the record is not as expected.
  /** @type {(place: string, record: Fields, expected: Expected, follows_ids?: boolean) => string[]} */
  columns(place, record, expected, follows_ids = true) {
    return Object.keys({ ...record, ...expected.values }).filter((column) => {
      const [value, early] = [record[column] ?? null, expected.values[column] ?? null];
      if (this.skips(place, column)) return false;
      if (!is_generated(expected, column))
        return !equal(value, early) && !is_shifted_time(value, early, expected.late?.[column], this.clock_lead_s);
      return value === null || (follows_ids && column !== "id" && !this.hasSameTarget(value, expected, column));
    });
  }

  // Returns the records of both sides that a maximum matching leaves over.
  /** @param {string} place */
  unmatched(place) {
    const [records, expected] = [this.outcome[place] ?? [], this.reference[place] ?? []];
    /** @type {Map<Expected, Fields>} */
    const partners = new Map();
    /** @type {(record: Fields, tried: Set<Expected>) => boolean} */
    const assign = (record, tried) => expected.some((one) => {
      if (tried.has(one) || this.columns(place, record, one).length > 0) return false;
      const rival = partners.get(one);
      tried.add(one);
      return (!rival || assign(rival, tried)) && partners.set(one, record).size > 0;
    });
    const extra = records.filter((record) => !assign(record, new Set()));
    return { extra, missing: expected.filter((one) => !partners.has(one)) };
  }

  // If the reference run sends a row's generated value to a service, each call must send such a row's value.
  /** @type {(place: string) => Difference[]} */
  strayValues(place) {
    const sent = (this.reference[place] ?? []).map(({ values }) => String(values.call));
    return Object.entries(this.reference).flatMap(([table, records]) => records.length !== sent.length || table.endsWith("()") ? []
      : Object.keys(records[0]?.values ?? {}).filter((column) => !this.skips(table, column) && records.every((record) =>
        is_generated(record, column) && String(record.values[column]).length >= 8 && sent.some((call) => call.includes(record.values[column]))))
        .flatMap((column) => (this.outcome[place] ?? []).filter(({ call }) => !this.outcome[table]?.some((row) => String(call).includes(row[column])))))
      .map((record) => surplus(place, record));
  }

  /** @type {(place: string) => Difference[]} */
  differences(place) {
    const { extra, missing } = this.unmatched(place);
    // A client that got no response has no result, although its call may have taken effect.
    const found = missing.filter(({ values }) => !this.is_result(place) || extra.some(({ call }) => call === values.call)).flatMap((expected) => {
      const candidates = extra.filter(({ id }) => id === expected.values.id || is_generated(expected, "id"));
      const record = take_most_similar(candidates, expected.values);
      if (!record) return lacking(place, expected.values);
      extra.splice(extra.indexOf(record), 1);
      const row = (this.outcome[place].length > 1 || place.startsWith("redis")) && "id" in record ? `${place}[${quoted(record.id)}]` : place;
      return this.columns(place, record, expected).map((column) => {
        const found = changed(`${place}.${column}`, `${row}.${column}`, record[column], expected.values[column]);
        // An id that leads to a different row only repeats that row's own difference.
        return is_generated(expected, column) ? { ...found, harm: -1 } : found;
      });
    });
    const all = [...found, ...extra.map((record) => surplus(place, record))];
    return all.length === 0 && place.endsWith("()") ? this.strayValues(place) : all;
  }
}

/** @type {(value: any) => string} */
const quoted = (value) => {
  const text = typeof value === "string" ? JSON.stringify(value) : shown(value?.decimal ?? value ?? null);
  return text.length > 160 ? `${text.slice(0, 160)}…` : text;
};

// The window translates a witness by its values, if interpreter.cpp has the same sentence.
/** @type {(place: string, kind: string, harm: number) => (texts: TemplateStringsArray, ...values: string[]) => Difference} */
const difference = (place, kind, harm) => (texts, ...values) =>
  ({ place, kind, harm, why: String.raw(texts, ...values), values });

/** @type {(place: string, name: string, value: any, expected: any) => Difference} */
const changed = (place, name, value, expected) => {
  const is_amount = typeof value === "number" || value?.decimal !== undefined;
  const harm = is_amount ? 3 : value === null || expected === null ? 0 : 1;
  return difference(place, "changed", harm)`${name} is ${quoted(value)}, but would be ${quoted(expected)} if each request ran once.`;
};
// A row says more than a call, whose meaning is unknown.
/** @param {string} place */
const harm_of_record = (place) => place.endsWith("()") ? 1.5 : 2;
/** @type {(place: string, record: Fields) => Difference} */
const surplus = (place, record) =>
  difference(place, "repeated", harm_of_record(place))`${place} has ${quoted(record)}, which it would not have if each request ran once.`;
/** @type {(place: string, record: Fields) => Difference} */
const lacking = (place, record) =>
  difference(place, "lost", harm_of_record(place))`${place} lacks ${quoted(record)}, which it would have if each request ran once.`;

// The most harmful difference comes first.
/** @type {(outcome: Outcome, reference: Reference, rules: Rules, skips?: Filter) => Difference[]} */
export const differences = (outcome, reference, rules, skips = rules.is_harmless) => {
  const comparison = new Comparison(outcome, reference, skips, rules);
  return Object.keys({ ...reference, ...outcome }).sort().filter((place) => !skips(place))
    .flatMap((place) => comparison.differences(place)).sort((a, b) => b.harm - a.harm);
};

// Looks for a reference run without major differences. If there is none, `major` has the differences
// from the most similar one. Otherwise `minor` names the minor differences, as in "AuditLog repeated".
/**
 * @type {(outcome: Outcome, candidates: number[][][], rules: Rules) =>
 *   { major: Difference[], minor: string[] }}
 */
export const compare_with_references = (outcome, candidates, rules) => {
  /** @type {Difference[] | undefined} */
  let fewest;
  /** @type {string[] | undefined} */
  let minor_places;
  for (const requests of candidates) {
    // The property starts again after each missing run, so all are made before any is compared.
    if (requests === candidates[1]) for (const one of candidates) for (const variant of variants) reference_text(variant, one);
    const reference = reference_for(requests);
    const major = differences(outcome, reference, rules);
    if (!fewest || major.length < fewest.length) fewest = major;
    if (major.length > 0) continue;
    const places = differences(outcome, reference, rules, rules.is_ignored).map(({ place, kind }) =>
      `${Object.keys(reference).find((table) => place.startsWith(`${table}.`) && rules.is_harmless(table)) ?? place} ${kind}`);
    if (!minor_places || places.length < minor_places.length) minor_places = places;
    // Another order may explain the bodies of responses, but hardly any other minor difference.
    if (!places.some((place) => place.startsWith("request "))) break;
  }
  return { major: fewest ?? [], minor: minor_places ?? [] };
};
