// The options of the simulated database: the schema's constraints, and the test file's rows. A column
// that a row leaves out gets its default or a placeholder, and so does a missing parent row.

import { check_keys, InputError } from '../project/input.mjs';
import { stored_value } from '../process/stored_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Schema} Schema */
/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {Record<string, any>} Row */

const day_before_start = '2025-12-31T00:00:00.000Z';

/** @type {(model: Model, number: number) => string | number} */
export const placeholder_id = ({ client_name, fields }, number) =>
  fields.id && !['String', 'Any'].includes(fields.id.type) ? number
    : /^(users?|profiles)$/.test(client_name) ? `user_${number}` : `${client_name}_${number}`;

/** @type {(schema: Schema, model: Model, column: string, number: number) => unknown} */
function placeholder(schema, model, column, number) {
  const field = model.fields[column];
  if (field.default && 'value' in field.default) return field.default.value;
  if (field.is_list) return [];
  if (field.is_optional && !field.default && !field.is_updated_at) return null;
  const parent = Object.values(model.fields).find(({ relation }) => relation?.holds_key && relation.own.includes(column));
  const is_unique = Object.values(model.keys).some((columns) => columns.length === 1 && columns[0] === column);
  if (parent?.relation?.other.join() === 'id') return placeholder_id(schema.models[parent.type], is_unique ? number : 1);
  if (column === 'id') return placeholder_id(model, number);
  if (field.type === 'Int' && /stock|inventory|available|remaining/i.test(column)) return 100;
  if (field.sql_type === 'date') return day_before_start.slice(0, 10);
  if (field.type === 'String' && field.choices) return field.choices[0];
  if (field.type === 'String') return /email/i.test(column) ? `user${number}@example.com` : `${column}_${number}`;
  return schema.enums[field.type]?.[0] ?? { Boolean: false, DateTime: day_before_start, Json: {} }[field.type] ?? number;
}

/** @type {(schema: Schema, model: Model, given: Row, number: number) => Row} */
function complete_row(schema, model, given, number) {
  const columns = Object.keys(model.fields).filter((name) => !model.fields[name].relation && !['Bytes', 'Unsupported'].includes(model.fields[name].type));
  if (!model.is_untyped) check_keys(`a row of ${model.name}`, given, columns);
  const row = Object.fromEntries([...new Set([...columns, ...Object.keys(given)])].map((column) => {
    const value = column in given ? given[column] : placeholder(schema, model, column, number);
    const fail = (/** @type {string} */ why) => { throw new InputError(`rows: ${model.name}.${column} ${why}`); };
    if (typeof value?.getTime === 'function') fail(`is a Date: write a string, such as "${day_before_start}"`);
    return [column, stored_value(model.fields[column] ?? { type: 'Any', is_optional: true }, schema.enums, value, { invalid: fail, unsupported: fail })];
  }));
  return { id: number, ...row };  // a table without the column id gets a hidden one
}

/** @type {(schema: Schema, given: Record<string, Row[]>) => object} */
export function database_options(schema, given) {
  const models = Object.values(schema.models);
  check_keys('the schema', given, Object.keys(schema.models));
  const foreignKeys = models.flatMap(({ name, fields }) => Object.values(fields).flatMap(({ type, relation }) =>
    relation?.holds_key ? [{ table: name, columns: relation.own, parent: type, keys: relation.other, onDelete: relation.onDelete }] : []));
  /** @type {Record<string, Row[]>} */
  const tables = {};
  /** @type {[string, Row][]} */
  const added = [];
  const add = (/** @type {string} */ table, /** @type {Row} */ row) => {
    const rows = tables[table] ??= [];
    rows.push(complete_row(schema, schema.models[table], row, rows.length + 1));
    added.push([table, rows[rows.length - 1]]);
  };
  for (const [table, rows] of Object.entries(given)) {
    if (!Array.isArray(rows)) throw new InputError(`rows: ${table} must be a list of rows`);
    for (const row of rows) add(table, row);
  }
  for (const [table, row] of added) {  // the loop also visits the parents that it adds
    for (const { columns, parent, keys } of foreignKeys.filter((key) => key.table === table)) {
      const values = columns.map((column) => row[column]);
      if (values.includes(null) || tables[parent]?.some((one) => keys.every((key, i) => one[key] === values[i]))) continue;
      add(parent, Object.fromEntries(keys.map((key, i) => [key, values[i]])));
    }
  }
  const unique = Object.fromEntries(models.map(({ name, keys, partial_keys = {} }) =>
    [name, [...Object.values(keys).filter((columns) => columns.join() !== 'id'), ...Object.values(partial_keys)]]));
  const checks = Object.fromEntries(models.flatMap((model) => model.checks ? [[model.name, checks_of(model)]] : []));
  const hiddenIds = models.filter((model) => !model.is_untyped && !model.fields.id).map((model) => model.name);
  return { tables, unique, foreignKeys, checks, hiddenIds };
}

/** @type {(model: Model) => [string, any[]][]} Each check with the failure that it causes. */
const checks_of = ({ fields, checks = {} }) => /** @type {[string, any[]][]} */ ([
  ...Object.keys(fields).filter((column) => !fields[column].is_optional && !fields[column].relation).map((column) => [`null: ${column}`, ['not', ['null', column]]]),
  ...Object.entries(checks).map(([name, expression]) => [`check: ${name}`, expression]),
]);
