// The options of a database that describe its tables: initial rows, columns and unique keys.
import { checked } from "netsplit/parts";
import { conditions_of, is_object, is_record, matches, rejected } from "./query.js";

/** @typedef {Record<string, any>} Schema  the database's options */
/** @typedef {{ columns: string[], where: Record<string, any>, caseless?: string[] }} UniqueKey */

/** @type {(list: unknown) => list is string[]} */
const is_names = (list) => Array.isArray(list) && list.every((name) => typeof name === "string");

// The primary key comes first, because PostgreSQL checks the keys in the order of their creation.
/** @type {(schema: Schema, table: string) => UniqueKey[]} */
export const unique_keys = (schema, table) =>
  ["id", schema.unique[table] ?? []].flat().map((key) => {
    const { columns, where = {}, caseless } = is_object(key) ? key : { columns: key };
    return { columns: [columns].flat(), where, ...Array.isArray(where) && caseless && { caseless } };  // see released/sql_database.js
  });

// Returns null if the key does not apply to the row.
/** @type {(key: UniqueKey, row: TableRow) => unknown[] | null} */
export const key_values = ({ columns, where, caseless }, row) => {
  const values = columns.map((column) => (caseless?.includes(column) ? row[column]?.toLowerCase() : row[column]) ?? null);
  return values.length === 0 || values.includes(null) || !matches(row, where) ? null : values;
};

// Gives a row the declared columns that it lacks.
/** @type {(schema: Schema, table: string, row: TableRow) => TableRow} */
export const with_nulls = (schema, table, row) => {
  const filled = { ...row };
  for (const column of schema.columns[table] ?? []) filled[column] ??= null;
  return filled;
};

/** @type {(schema: Schema, table: string, names: string[]) => void} */
export const check_columns = (schema, table, names) => {
  if (!(table in schema.columns)) return;
  const known = [...new Set(["id", ...schema.columns[table]])];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw new TypeError(`the table ${table} has no column ${unknown}: expected ${known.join(", ")}`);
};

/** @type {(id: unknown) => void} */
export const check_id = (id) => {
  if (!Array.isArray(id) && !is_object(id)) return;
  noteMistake("an id should be a string or an integer: use select to find rows by " +
    "conditions, and the option unique for a key of several columns");
};

/** @type {(key: UniqueKey) => string[]} */
export const columns_of = ({ columns, where }) => [...columns, ...Object.keys(where)];

/** @type {(schema: Schema, table: string) => void} */
const check_keys = (schema, table) => {
  const given = [schema.unique[table] ?? []].flat();
  const usage = `the unique keys of ${table} are malformed: expected a list such as ` +
    '["email", ["team", "name"], { columns: ["user"], where: { state: "active" } }]';
  const names = given.filter(is_object).flatMap(Object.keys);
  if (names.some((name) => name !== "columns" && name !== "where")) noteMistake(usage);
  for (const key of unique_keys(schema, table)) {
    if (!is_names(key.columns) || key.columns.length === 0 || !is_record(key.where))
      noteMistake(usage);
    conditions_of(key.where);
    check_columns(schema, table, columns_of(key));
  }
};

/** @type {(schema: Schema, table: string) => void} */
const check_rows = (schema, table) => {
  const rows = schema.tables[table];
  if (!Array.isArray(rows) || rows.some((row) => row?.id === undefined))
    throw new TypeError("each initial row needs an id: tables: { stock: [{ id: 1, left: 3 }] }");
  for (const row of rows) {
    if (row.id === null) noteMistake(`an initial row of ${table} has the id null. ${rejected}`);
    check_id(row.id);
    check_columns(schema, table, Object.keys(row));
  }
  for (const key of unique_keys(schema, table)) {
    const used = rows.map((row) => key_values(key, row)).filter((values) => values !== null);
    if (new Set(used.map((values) => JSON.stringify(values))).size === used.length) continue;
    const columns = key.columns.join(" and ");
    noteMistake(`two initial rows of ${table} have the same ${columns}. ${rejected}`);
  }
};

/** @type {(schema: Schema) => void} */
export const check_schema = (schema) => {
  for (const option of ["tables", "columns", "unique"]) {
    const check = (schema[option] ?? null) === null ? checked.that : checked.advised;
    check(`the option ${option}`, schema[option], is_record(schema[option]),
      "a list for each table: { orders: […] }");
  }
  if (!Object.values(schema.columns).every(is_names))
    throw new TypeError('the option columns needs lists of names: { orders: ["state", "total"] }');
  for (const table of Object.keys(schema.unique)) check_keys(schema, table);
  for (const table of Object.keys(schema.tables)) check_rows(schema, table);
};
