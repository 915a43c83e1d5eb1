// Tables as PostgREST sees them, and the conversion of their values. A table or a column that the
// project does not declare has no type, and stores whatever it is given.

import project from 'netsplit:data';
import { randomUUID } from './crypto.js';
import { host } from './host.js';
import { stored_value, untyped_table } from './stored_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Field} Field */
/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {Record<string, any>} Row */

// The statuses are those of mapSQLtoHTTP in PostgREST's Error.hs.
export class PostgrestError extends Error {
  /** @type {(code: string, message: string, details?: string) => never} */
  static throw(code, message, details) {
    const status = /affect row/.test(message) ? 500 : { 23503: 409, 23505: 409, PGRST116: 406, PGRST201: 300, '40001': 500, '40P01': 500 }[code] ?? 400;
    throw Object.assign(new PostgrestError(message), { code, status, details: details ?? null });
  }
}

// Only the request that catches this knows the user's line.
export class Unsupported extends Error {}
/** @type {(what: string, advice?: string) => never} */
export function unsupported_query(what, advice) { throw new Unsupported(what, { cause: advice }); }

/** @param {string} text */
function assume(text) {
  const assumptions = host.request?.report.assumptions;
  if (!assumptions?.includes(text)) assumptions?.push(text);
}

/** @type {(name: string) => Model} */
export function table_of(name) {
  const table = project.models?.[name] ?? untyped_table(name);
  for (const note of table.assumptions ?? []) assume(note);
  return table;
}

/** @type {(table: Model, column: string) => Field} */
export function field_of(table, column) {
  if (Object.hasOwn(table.fields, column)) return table.fields[column];
  if (!table.is_untyped) assume(`${table.name} has a column ${column}, although the schema lacks it`);
  return { type: 'Any', is_list: false, is_optional: true, scale: null };
}

/** @type {(field: Field, value: any) => unknown} PostgreSQL reads each value from its text. */
function coerced(field, value) {
  if (value === null || field.type === 'Any' || field.type === 'Json') return value;
  if (field.is_list) return Array.isArray(value) ? value.map((one) => coerced({ ...field, is_list: false }, one)) : value;
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  switch (field.type) {
    case 'Int': case 'BigInt': return /^\s*[-+]?\d+\s*$/.test(text) ? Number(text) : NaN;
    case 'Float': case 'Decimal': return text.trim() === '' ? NaN : Number(text);
    case 'Boolean': return /^(t|true|y|yes|on|1)$/i.test(text) || (/^(f|false|n|no|off|0)$/i.test(text) ? false : text);
    case 'DateTime':
      if (/^now(\(\))?$/.test(text)) return new Date();
      return /^\d{4}-\d\d-\d\d/.test(text) ? new Date(text.replace(/ (?=\d\d:\d\d$)/, text.includes('T') ? '+' : 'T').replace(' ', 'T').replace(/(T[\d:.]+)$/, '$1Z')) : NaN;
    default: return field.sql_type === 'date' ? text.replace(/^(\d{4}-\d\d-\d\d)[T ].*/, '$1') : text;
  }
}

/** @type {(table: Model, column: string, value: unknown) => unknown} The database itself rejects a null. */
export function to_stored(table, column, value) {
  if (value === null) return null;
  const field = field_of(table, column);
  return stored_value(field, project.enums ?? {}, coerced(field, value), {
    invalid: (why) => PostgrestError.throw(field.type === 'DateTime' ? '22007' : '22P02', `invalid input ${JSON.stringify(value)}: ${table.name}.${column} ${why}`),
    unsupported: (why) => unsupported_query(`a value of ${table.name}.${column} that ${why}`),
  });
}

/** @type {(field: Field, value: any) => unknown} */
export function from_stored(field, value = null) {
  if (value === null) return null;
  if (Array.isArray(value)) return value.map((one) => from_stored(field, one));
  if (typeof value === 'object') return 'json' in value ? JSON.parse(value.json) : Number(value.decimal);
  if (field.type === 'DateTime') return value.replace(/\.?0*Z$/, field.sql_type === 'timestamp' ? '' : '+00:00');
  return field.type === 'Json' ? JSON.parse(value) : value;
}

/** @type {(table: Model, column: string) => unknown} The database computes what depends on its own state. */
function default_value(table, column) {
  const given = table.fields[column].default;
  if (!given || 'value' in given) return to_stored(table, column, given?.value ?? null);
  if (given.call === 'autoincrement') return column === 'id' ? undefined : { serial: true };
  if (given.call === 'now') return { now: new Date().toISOString() };
  if (given.call === 'today') return new Date().toISOString().slice(0, 10);
  if (given.call === 'later') return new Date(Date.now() + Number(given.offset_ms)).toISOString();
  return given.call === 'user' ? host.request?.user?.id ?? null : randomUUID();
}

/** @param {Model} table */
export const columns_of = (table) => Object.keys(table.fields).filter((name) => !table.fields[name].relation);

/** @type {(table: Model, given: Row) => Row} */
export const new_row = (table, given) => Object.fromEntries([...new Set([...columns_of(table), ...Object.keys(given)])].map((column) =>
  [column, given[column] === undefined ? default_value(table, column) : to_stored(table, column, given[column])]));

/** @type {(table: Model, row: Row) => Row} A table without the column id has a hidden one. */
export const whole_row = (table, row) => Object.fromEntries([...new Set([...columns_of(table), ...Object.keys(row)])]
  .filter((column) => !column.startsWith('#') && (column !== 'id' || 'id' in table.fields)).map((column) => [column, from_stored(field_of(table, column), row[column])]));

/** @type {(failure: string, name?: string) => never} */
export function throw_failure(failure, name = '') {
  const [kind, detail = ''] = failure.split(/: (.*)/);
  const key = Object.entries(project.models?.[name]?.keys ?? {}).find(([, columns]) => String(columns) === detail)?.[0];
  switch (kind) {
    case 'duplicate key': return PostgrestError.throw('23505', `duplicate key value violates unique constraint "${key ?? `${name}_key`}"`, `Key (${detail}) already exists.`);
    case 'foreign key': return PostgrestError.throw('23503', `the statement on table "${name}" violates foreign key constraint (${detail})`);
    case 'null': return PostgrestError.throw('23502', `null value in column "${detail}" of relation "${name}" violates not-null constraint`);
    case 'check': return PostgrestError.throw('23514', `new row for relation "${name}" violates check constraint "${detail}"`);
    case 'not one row': return PostgrestError.throw('PGRST116', 'Cannot coerce the result to a single JSON object', `The result contains ${detail} rows`);
    case 'deadlock': return PostgrestError.throw('40P01', 'deadlock detected');
    case 'serialization failure': return PostgrestError.throw('40001', 'could not serialize access');
    case 'invalid statement': return unsupported_query(detail);
    default: throw Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
  }
}
