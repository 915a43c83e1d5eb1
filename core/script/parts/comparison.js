// Compares the outcome of a run with that of a reference run. An outcome has a list of records for
// each place: a table, or a call such as "email.send()". Two outcomes agree if their records can be
// paired so that each pair is equal under one renaming of the generated ids, and if the calls that
// change one remote object have the same order. No name of a place or of a column affects that.
import { names_in, pattern_of } from "./generated_values.js";
import { shown } from "./part.js";

/**
 * What is known about a record, beside its columns. It is the record's field "#".
 * @typedef {object} Notes
 * @property {number} [position]  of a call, among all calls
 * @property {string} [object]  the remote object that a call changes
 * @property {string} [service]  that receives a call, if Netsplit does not know its objects
 * @property {number} [request]  that has made a call
 * @property {boolean} [is_optional]  the reference run may lack the record
 * @property {boolean} [is_removed]  an initial row that the run has changed or deleted; an outcome
 *   with such records does not list the other initial rows
 * @property {boolean} [has_others]  the table of a removed row has such other rows
 */
/** @typedef {Record<string, any> & { "#"?: Notes }} Fields */
/** @typedef {Record<string, Fields[]>} Outcome */
/** @typedef {import("./generated_values.js").Pattern} Pattern */
/** @typedef {[import("./generated_values.js").Hole, string][]} Names */
/** @typedef {{ place: string, values: Fields, patterns: [column: string, Pattern][] }} Expected */
/** @typedef {{ expected: Expected, candidates: { record: Fields, names: Names }[] }} Slot */
/**
 * @typedef {object} Difference
 * @property {string} place
 * @property {string} [column]
 * @property {"more" | "less" | "changed" | "repeated" | "added" | "lost" | "reordered" | "replaced"} kind
 * @property {Fields} record
 * @property {number} [harm]  from 1 upwards
 * @property {string} why
 * @property {string[]} values  those in `why`
 */
/**
 * @typedef {object} Rules
 * @property {(place: string) => boolean} may_repeat
 * @property {(place: string) => boolean} [may_reorder]
 * @property {(place: string) => boolean} is_result  it has the results of a client's calls
 * @property {(earlier: number, later: number) => boolean} keeps_order  of two requests
 * @property {number} clock_lead_s  by how much the run's clock may differ from a reference run's
 */

/** @param {unknown} value */
export const text_of = (value) => typeof value === "string" ? `"${value}"` : JSON.stringify(value ?? null);

/** @param {Fields} record */
export const columns_of = (record) =>
  Object.keys(record).filter((column) => column !== "#" && record[column] !== null).sort();

/** @type {(first: Fields, second: Fields) => string[]} */
const columns_of_both = (first, second) => [...new Set([...columns_of(first), ...columns_of(second)])];

/** @param {Fields} record */
const key_of = (record) => JSON.stringify(columns_of(record).map((column) => [column, record[column]]));

// Removes the record from the list that has the most values in common with the given one.
/** @type {(records: Fields[], record: Fields) => Fields | undefined} */
const take_most_similar = (records, record) => {
  const scores = records.map((one) =>
    columns_of(record).filter((column) => text_of(one[column]) === text_of(record[column])).length);
  return records.splice(scores.indexOf(Math.max(...scores)), 1)[0];
};

// Returns what each list has beyond the other, in linear time.
/** @type {(first: Fields[], second: Fields[]) => Fields[][]} */
const without_common = (first, second) => {
  /** @type {Map<string, Fields[]>} */
  const by_key = new Map();
  for (const record of second) by_key.set(key_of(record), [...by_key.get(key_of(record)) ?? [], record]);
  return [first.filter((record) => !by_key.get(key_of(record))?.shift()), [...by_key.values()].flat()];
};

// Returns the records that a run must have, from the three variants of a reference run.
/** @type {(early: Outcome, other: Outcome, late: Outcome) => Expected[]} */
export const expected_records = (early, ...variants) => Object.keys(early).flatMap((place) => {
  const [other, late] = variants.map((variant) => {
    const [changed, counterparts] = without_common(early[place], variant[place] ?? []);
    return new Map(changed.map((record) => [record, take_most_similar(counterparts, record)]));
  });
  return early[place].map((values) => {
    const versions = [values, other.get(values) ?? values, late.get(values) ?? values];
    /** @type {Expected["patterns"]} */
    const patterns = [];
    for (const column of other.has(values) || late.has(values) ? columns_of(values) : []) {
      const [own, random, moved] = versions.map((version) => text_of(version[column]));
      const pattern = pattern_of(own, random, moved);
      if (pattern) patterns.push([column, pattern]);
    }
    return { place, values, patterns };
  });
});

/** @type {(records: Expected[]) => string[]} */
export const ids_in = (records) =>
  records.flatMap(({ patterns }) => patterns.flatMap(([, { holes }]) => holes.flatMap(({ id }) => id ?? [])));

// Returns a copy of the renaming with these names added, or nothing if they contradict it.
/** @type {(renaming: Map<string, string>, names: Names) => Map<string, string> | undefined} */
const renamed = (renaming, names) => {
  const result = names.length > 0 ? new Map(renaming) : renaming;
  for (const [{ id = "", is_unique }, name] of names) {
    for (const [key, value] of [[id, name], ...is_unique ? [[`owner of ${name}`, id]] : []]) {
      if ((result.get(key) ?? value) !== value) return undefined;
      result.set(key, value);
    }
  }
  return result;
};

// Tries every way to give each slot its own record. Returns nothing if there is none.
/** @type {(slots: Slot[], renaming: Map<string, string>, taken: Fields[]) =>
 *   { renaming: Map<string, string>, taken: Fields[] } | undefined} */
const complete_pairing = (slots, renaming, taken) => {
  if (taken.length === slots.length) return { renaming, taken };
  for (const { record, names } of slots[taken.length].candidates) {
    const next = taken.includes(record) ? undefined : renamed(renaming, names);
    const found = next && complete_pairing(slots, next, [...taken, record]);
    if (found) return found;
  }
  return undefined;
};

/** @type {(value: any) => string} */
export const quoted = (value) => {
  const fields = value?.["#"] && Object.fromEntries(columns_of(value).map((name) => [name, value[name]]));
  const text = typeof value === "string" ? JSON.stringify(value) : shown(fields ?? value?.decimal ?? value ?? null);
  return text.length > 160 ? `${text.slice(0, 160)}…` : text;
};

// The window translates a witness by its values, if interpreter.cpp has the same sentence.
/** @type {(texts: TemplateStringsArray, ...values: string[]) => { why: string, values: string[] }} */
export const sentence = (texts, ...values) => ({ why: String.raw(texts, ...values), values });

class Comparison {
  /** @type {Map<string, string>} */
  renaming = new Map();

  /**
   * @param {Outcome} outcome
   * @param {Expected[]} reference
   * @param {Rules} rules
   */
  constructor(outcome, reference, rules) {
    this.outcome = outcome;
    this.rules = rules;
    // A client that got no response has no result, although its call may have taken effect.
    this.reference = reference.filter(({ place, values }) =>
      !rules.is_result(place) || outcome[place]?.some(({ call }) => call === values.call));
  }

  /** @param {Expected} expected */
  isStored({ place }) { return !place.endsWith("()") && !this.rules.is_result(place); }

  // The names that a value gives to the ids in it, or nothing if the value is not as expected.
  /** @type {(record: Fields, expected: Expected, column: string) => Names | undefined} */
  namesInColumn(record, { values, patterns }, column) {
    const pattern = patterns.find(([name]) => name === column)?.[1];
    if (pattern) return names_in(pattern, text_of(record[column]), this.rules.clock_lead_s);
    return text_of(record[column]) === text_of(values[column]) ? [] : undefined;
  }

  /** @type {(record: Fields, expected: Expected) => Names | undefined} */
  namesInRecord(record, expected) {
    /** @type {Names} */
    const all = [];
    for (const column of columns_of_both(record, expected.values)) {
      const names = this.namesInColumn(record, expected, column);
      if (!names) return undefined;
      all.push(...names);
    }
    return all;
  }

  // Returns the records of both sides that no pairing can place.
  unpaired() {
    /** @type {Outcome} */
    const surplus = {};
    /** @type {Slot[]} */
    const slots = [];
    for (const place of new Set([...Object.keys(this.outcome), ...this.reference.map((one) => one.place)])) {
      const all = this.reference.filter((one) => one.place === place);
      const constant = all.filter(({ patterns }) => patterns.length === 0).map(({ values }) => values);
      const [absent, records] = without_common(constant, this.outcome[place] ?? []);
      surplus[place] = records;
      for (const expected of all.filter(({ values, patterns }) => patterns.length > 0 || absent.includes(values))) {
        slots.push({ expected, candidates: records.flatMap((record) => {
          const names = this.namesInRecord(record, expected);
          return names ? [{ record, names }] : [];
        }) });
      }
    }
    // The stored rows name the ids first, so a call or a result with another id is what differs.
    const rank = (/** @type {Slot} */ { expected, candidates }) =>
      candidates.length === 0 ? 0 : candidates.length + (this.isStored(expected) ? 0 : 1e6);
    const partners = this.pair(slots.sort((a, b) => rank(a) - rank(b)));
    for (const place of Object.keys(surplus)) surplus[place] = surplus[place].filter((one) => !partners.includes(one));
    return { surplus, missing: slots.filter((slot, i) => !partners[i]).map(({ expected }) => expected) };
  }

  // Returns a record for each slot if that is possible, and otherwise for many of them.
  /** @type {(slots: Slot[]) => (Fields | undefined)[]} */
  pair(slots) {
    /** @type {(Fields | undefined)[]} */
    const taken = [];
    for (const { candidates } of slots) {
      const first = candidates.find(({ record, names }) => !taken.includes(record) && renamed(this.renaming, names));
      this.renaming = renamed(this.renaming, first?.names ?? []) ?? this.renaming;
      taken.push(first?.record);
    }
    if (!taken.includes(undefined)) return taken;
    const records = new Set(slots.flatMap(({ candidates }) => candidates.map(({ record }) => record)));
    const complete = records.size >= slots.length ? complete_pairing(slots, new Map(), []) : undefined;
    this.renaming = complete?.renaming ?? this.renaming;
    return complete?.taken ?? taken;
  }

  /** @type {(expected: Expected, surplus: Fields[]) => Difference[]} Takes a record from `surplus`. */
  differencesFrom(expected, surplus) {
    const { place, values } = expected;
    const record = take_most_similar(surplus.filter((one) => this.namesInColumn(one, expected, "id")), values);
    if (!record) {
      const text = sentence`${place} lacks ${quoted(values)}, which it would have if each request ran once.`;
      return [{ place, kind: "lost", record: values, ...text }];
    }
    surplus.splice(surplus.indexOf(record), 1);
    const is_named = "id" in record && (this.outcome[place].length > 1 || record["#"]);
    const columns = columns_of_both(record, values);
    const unlike = columns.filter((column) => !this.namesInColumn(record, expected, column));
    const misnamed = columns.filter((column) => !renamed(this.renaming, this.namesInColumn(record, expected, column) ?? []));
    // If neither list has a column, two columns of the record give different names to one id.
    return [unlike, misnamed, expected.patterns.map(([column]) => column)].find((list) => list.length > 0)?.map((column) => {
      const value = record[column];
      // If only the name of an id is wrong, the expected value has the name that the id has elsewhere.
      const usual = (typeof value === "string" ? this.namesInColumn(record, expected, column) : undefined)
        ?.reduce((text, [{ id = "" }, own]) => text.replace(own, () => this.renaming.get(id) ?? own), value) ?? values[column];
      const excess = typeof value === "string" ? NaN : Number(value?.decimal ?? value) - Number(usual?.decimal ?? usual);
      const name = `${place}${is_named ? `[${quoted(record.id)}]` : ""}.${column}`;
      const text = sentence`${name} is ${quoted(value)}, but would be ${quoted(usual)} if each request ran once.`;
      return { place, column, kind: excess > 0 ? "more" : excess < 0 ? "less" : "changed", record, ...text };
    }) ?? [];
  }

  /** @type {(place: string, record: Fields) => Difference[]} */
  surplusDifferences(place, record) {
    // A repeated call may have new ids, except for those that a row has.
    const stored = ids_in(this.reference.filter((one) => this.isStored(one)));
    const repeats = this.reference.some((one) => {
      const names = one.place === place ? this.namesInRecord(record, one) : undefined;
      return names && (this.isStored(one) || renamed(this.renaming, names.filter(([{ id = "" }]) => stored.includes(id))));
    });
    if (record["#"]?.is_optional || (repeats && this.rules.may_repeat(place))) return [];
    const text = sentence`${place} has ${quoted(record)}, which it would not have if each request ran once.`;
    return [{ place, kind: repeats ? "repeated" : "added", record, ...text }];
  }

  // A call may be repeated, so only its last occurrence decides what a remote object keeps.
  /** @returns {Difference[]} */
  reorderedCalls() {
    /** @type {(records: Fields[], expected: Expected) => number} */
    const last_position = (records, expected) => Math.max(...records
      .filter((record) => this.namesInRecord(record, expected)).map((record) => Number(record["#"]?.position)));
    const all = this.reference.filter(({ values }) => values["#"]?.request !== undefined);
    const calls = all.map((expected) => ({
      ...expected.values["#"], expected, name: `${expected.place} ${quoted(expected.values)}`,
      usual: last_position(all.filter(({ place }) => place === expected.place).map(({ values }) => values), expected),
      actual: last_position(this.outcome[expected.place] ?? [], expected),
    })).filter(({ actual }) => actual >= 0);
    return calls.flatMap((first) => calls.flatMap((second) => {
      const share_object = first.object && first.object === second.object &&
        (first.request !== second.request || first.expected.place === second.expected.place);
      const { may_repeat, may_reorder } = this.rules;
      if (may_reorder?.(first.expected.place) || may_reorder?.(second.expected.place)) return [];
      // Unless a test lists them itself, messages are the calls that may repeat and that name no object.
      const is_message = !may_reorder && may_repeat(first.expected.place);
      const may_share_object = first.service && first.service === second.service && !is_message;
      const is_ordered = share_object || (may_share_object && this.rules.keeps_order(Number(first.request), Number(second.request)));
      if (!is_ordered || first.usual >= second.usual || first.actual <= second.actual) return [];
      const text = sentence`${first.name} takes effect after ${second.name}, but would come first if each request ran once.`;
      return [{ place: first.expected.place, kind: "reordered", record: first.expected.values, ...text }];
    }));
  }
}

// Rows and payments come before other calls and responses, and amounts before records, flags and texts.
/** @type {(difference: Difference, rules: Rules) => number} */
const harm_of = ({ place, kind, column, record }, rules) => {
  const is_payment = /^\w+ \/v1\/|charge|refund/i.test(place);
  const tier = rules.is_result(place) ? 0 : place.endsWith("()") && !is_payment ? 1 : 2;
  const is_whole = column === undefined || typeof record[column] === "boolean";
  const weight = kind === "more" || kind === "less" ? 3 : is_whole ? 2 : Number(record[column] !== null);
  return 1 + 4 * tier + weight;
};

/** @param {Fields} record */
const is_removed = (record) => Boolean(record["#"]?.is_removed);

// Each side gets the initial rows that only the other side has removed.
/** @type {(outcome: Outcome, reference: Expected[]) => [Outcome, Expected[]]} */
const with_initial_rows = (outcome, reference) => {
  const completed = { ...outcome };
  const expected = reference.filter(({ values }) => !is_removed(values));
  for (const place of new Set([...Object.keys(outcome), ...reference.map((one) => one.place)])) {
    const records = outcome[place] ?? [];
    const removed = reference.filter((one) => one.place === place).map(({ values }) => values).filter(is_removed);
    const [own, others] = without_common(records.filter(is_removed), removed)
      .map((rows) => rows.map(({ "#": notes, ...row }) => notes?.has_others ? { ...row, "#": {} } : row));
    completed[place] = [...records.filter((record) => !is_removed(record)), ...others];
    expected.push(...own.map((values) => ({ place, values, patterns: [] })));
  }
  return [completed, expected];
};

// The most harmful difference comes first.
/** @type {(outcome: Outcome, reference: Expected[], rules: Rules) => Difference[]} */
export const differences = (outcome, reference, rules) => {
  const comparison = new Comparison(...with_initial_rows(outcome, reference), rules);
  const { surplus, missing } = comparison.unpaired();
  const found = [
    ...missing.flatMap((expected) => comparison.differencesFrom(expected, surplus[expected.place])),
    ...Object.keys(surplus).flatMap((place) => surplus[place].flatMap((one) => comparison.surplusDifferences(place, one))),
    ...comparison.reorderedCalls(),
  ];
  if (missing.length > 0 && found.length === 0) throw new Error("a record without a partner has no difference");
  return found.map((one) => ({ ...one, harm: harm_of(one, rules) })).sort((a, b) => b.harm - a.harm);
};
