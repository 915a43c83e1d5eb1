// The clauses of a statement: conditions, ordering and changes. As in SQL, a missing value is null,
// and neither a comparison nor an addition with null has a result.

import { truth_of } from "./expression.js";

/** @typedef {Record<string, any>} Conditions  a constant or a condition for each column */
/** @typedef {{ table: string, where: Conditions } & SelectOptions} Query */

export const rejected = "PostgreSQL would reject this";

/** @param {unknown} value @returns {value is Record<string, any>} */
export const is_object = (value) =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !("toJSON" in value);

/** @param {unknown} value @returns {value is Record<string, any>} */
export const is_record = (value) =>
  is_object(value) && !(value instanceof Map || value instanceof Set);

// A statement with such a condition on the id finds its row without a scan of the table.
/** @type {(condition: unknown) => condition is Key} */
export const is_single_id = (condition) =>
  typeof condition === "string" || typeof condition === "number";

// An array stands for any of its elements, unless the column itself holds an array.
/** @type {(value: unknown, operand: unknown) => unknown[]} */
const candidates = (value, operand) =>
  Array.isArray(operand) && !Array.isArray(value) ? operand : [operand];

/** @type {Record<string, (value: any, operand: any) => boolean>} */
const comparisons = {
  above: (value, operand) => operand !== null && value > operand,
  below: (value, operand) => operand !== null && value < operand,
  atLeast: (value, operand) => operand !== null && value >= operand,
  atMost: (value, operand) => operand !== null && value <= operand,
  in: (value, list) => list.some((/** @type {unknown} */ one) => equal(value, one)),
  not: (value, operand) => operand === null ||
    candidates(value, operand).every((one) => one !== null && !equal(value, one)),
};

/** @type {(column: string, condition: Record<string, any>) => void} */
const check_condition = (column, condition) => {
  const known = Object.keys(comparisons);
  if (Object.keys(condition).length === 0) {
    noteMistake(`the condition on ${column} is empty, and matches every value but null: ` +
      `expected ${known.join(", ")}`);
  }
  for (const [name, operand] of Object.entries(condition)) {
    if (!known.includes(name))
      throw new TypeError(`there is no condition ${name}: expected ${known.join(", ")}`);
    if (name === "in" && !Array.isArray(operand))
      throw new TypeError(`the condition in needs an array: { ${column}: { in: [1, 2] } }`);
    if (is_object(operand) || (Array.isArray(operand) && name !== "in" && name !== "not"))
      noteMistake(`the condition ${name} on ${column} compares with a whole object or array`);
  }
};

// Returns `where` as an object, or throws if it is malformed. An undefined value is usually a
// misspelt name, and must not select every row.
/** @type {(where: Where) => Conditions} */
export const conditions_of = (where) => {
  if (where === undefined)
    throw new TypeError("where is undefined: expected an id, or conditions, or {} for all rows");
  const expected = "an id, an array of ids, or an object with conditions";
  if (typeof where === "function") throw new TypeError(`where must be ${expected}`);
  if (!is_object(where)) return { id: where };
  if (!is_record(where)) noteMistake(`a Map or Set as where matches every row: use ${expected}`);
  for (const [column, wanted] of Object.entries(where)) {
    if ((is_object(wanted) ? Object.values(wanted) : [wanted]).flat().includes(undefined))
      throw new TypeError(`the condition on ${column} is undefined: expected a value, or null`);
    if (is_object(wanted)) check_condition(column, wanted);
  }
  return where;
};

// A statement of released/sql_database.js has an expression instead of conditions.
/** @type {(row: TableRow | null, where: Conditions) => boolean} */
export const matches = (row, where) =>
  Array.isArray(where) ? row !== null && truth_of(where, row) === true : row !== null && Object.entries(where).every(([column, wanted]) => {
    const value = row[column] ?? null;
    if (value === null) return wanted === null;
    if (!is_object(wanted)) return comparisons.in(value, candidates(value, wanted));
    return Object.entries(wanted).every(([name, operand]) => comparisons[name](value, operand));
  });

/** @type {(orderBy?: OrderBy) => { column: string, sign: number }[]} */
export const sort_keys = (orderBy = []) => [orderBy].flat().map((text) => {
  const words = typeof text === "string" && !text.includes(",") ? text.split(" ") : [];
  const sign = ["desc", "", "asc"].indexOf(words[1]?.toLowerCase() ?? "asc") - 1;
  if (!words[0] || words.length > 2 || Math.abs(sign) !== 1)
    throw new TypeError('orderBy needs a column or an array of columns: ["priority desc", "id"]');
  return { column: words[0], sign };
});

// PostgreSQL sorts null after every value.
/** @type {(a: any, b: any) => number} */
export const compare = (a = null, b = null) => {
  if (a === null || b === null) return Number(a === null) - Number(b === null);
  return Number(a > b) - Number(a < b);
};

/** @type {(a: TableRow, b: TableRow) => number} */
export const by_id = (a, b) => compare(a.id, b.id);

/** @type {(value: unknown) => boolean} */
const is_random_uuid = (value) => typeof value === "string" && /^\w{8}-\w{4}-4\w{3}-/.test(value);

// Returns the matching rows in order, without applying the limit. PostgreSQL may return the rows
// that `orderBy` leaves tied in any order. Requires: the rows are ordered by id.
/** @type {(ctx: Context, rows: TableRow[], query: Query, row_order: string) => TableRow[]} */
export const selected = (ctx, rows, { where, orderBy, limit }, row_order) => {
  const keys = sort_keys(orderBy);
  /** @type {(a: TableRow, b: TableRow) => number} */
  const by_keys = (a, b) => keys.reduce(
    (order, { column, sign }) => order || sign * compare(a[column], b[column]), 0);
  const result = rows.filter((row) => matches(row, where)).sort(by_keys);
  if (result.length > 1 && keys.length > 0 && is_random_uuid(result[0][keys[0].column]))
    noteSimplification("uuid order");
  if (!result.some((row, i) => i > 0 && by_keys(result[i - 1], row) === 0)) return result;
  if (row_order === "any") {
    // The rotations and their reversals are few, and include every order of three rows.
    result.push(...result.splice(0, ctx.choose(result.length)));
    if (result.length > 2 && ctx.chance("50%")) result.reverse();
    return result.sort(by_keys);
  }
  const may_reverse = limit && !orderBy;
  if (!may_reverse || result.length > 2) noteSimplification("row order");
  return may_reverse && ctx.chance("10%") ? result.reverse() : result;
};

/** @type {(rows: TableRow[], query: Query) => TableRow[]} */
export const page_of = (rows, { limit = Infinity, offset = 0 }) => rows.slice(offset, offset + limit);

// Only the database can see that a statement does not fit a row. It fails the statement with this
// prefix, and the handle turns that failure into an error at the caller's line.
export const invalid_statement = "invalid statement: ";

/** @param {unknown} change @returns {change is { add: number | null }} */
export const is_addition = (change) => is_object(change) && "add" in change;

/** @type {(row: TableRow, column: string, amount: any) => unknown} */
const sum = (row, column, amount) => {
  const value = row[column];
  if (value === undefined) {
    noteMistake(`a row has no ${column}, so adding to that column leaves it null, as in SQL: ` +
      `insert the row with ${column}: 0`, column);
  } else if (value !== null && typeof value !== "number") {
    noteMistake(`an addition changes ${column}, which does not hold a number. ${rejected}`, column);
  }
  if (value === undefined || value === null || amount === null) return null;
  return value + (typeof value === "number" && Number.isInteger(+amount) ? +amount : amount);
};

/** @type {(old: TableRow, changes: object) => TableRow} */
export const changed = (old, changes) => {
  const row = { ...old };
  for (const [column, change] of Object.entries(changes))
    row[column] = is_addition(change) ? sum(old, column, change.add) : change;
  if (row.id !== old.id) {
    throw new Failure(
      `${invalid_statement}an update cannot change a row's id: delete the row and insert another`);
  }
  return row;
};
