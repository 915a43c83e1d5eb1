// Derives from a statement the rows that it looks for, and from a request to Supabase the table that
// the migrations lack.

import { quoted } from '../process/postgrest/select.js';
import { parsed_sql } from '../servers/sql_text.mjs';
import { future } from './guessed_values.mjs';
import { is_number, placeholder_id } from './initial_rows.mjs';

/** @typedef {import('../servers/catalog.mjs').Catalog} Catalog */
/** @typedef {import('../servers/catalog.mjs').Table} Table */
/** @typedef {import('../servers/catalog.mjs').Column} Column */
/** @typedef {Record<string, unknown>} Row */

/** @type {(tree: any, kind: string) => any[]} Of several alternatives, only the first one counts. */
function nodes_in(tree, kind) {
  if (typeof tree !== 'object' || tree === null || tree.boolop === 'NOT_EXPR') return [];
  const parts = tree.boolop === 'OR_EXPR' ? [tree.args[0]] : Object.values(tree);
  return [...(kind in tree ? [tree] : []), ...parts.flatMap((part) => nodes_in(part, kind))];
}

/** @type {(statement: { sql: string }) => boolean} The INSERT may be inside a WITH clause. */
export const is_insert = ({ sql }) => nodes_in(parsed_sql(sql), 'InsertStmt').length > 0;

/** @type {(node: any, values?: unknown[]) => unknown} The first one of a list. */
function constant_in(node, values = []) {
  const { TypeCast, List, ParamRef, A_Const } = node ?? {};
  const inner = TypeCast?.arg ?? List?.items[0];
  if (inner) return constant_in(inner, values);
  if (ParamRef) return values[ParamRef.number - 1] ?? undefined;
  const { sval, ival, fval, boolval } = A_Const ?? {};
  return (
    sval?.sval ?? fval?.fval ?? (ival && (ival.ival ?? 0)) ?? (boolval && Boolean(boolval.boolval))
  );
}

/** @type {(column: Column, operator: string, value: any) => unknown} A value that meets the condition. */
function satisfying(column, operator, value) {
  if (/^(timestamp|date)/.test(column.base_type) && operator !== '=')
    return operator.startsWith('>') ? future : '2025-12-31T00:00:00.000Z';
  if (value === undefined) return undefined;
  if (is_number(column))
    return { '=': Number(value), '>': Number(value) + 100, '<': Number(value) - 1 }[operator[0]];
  if (!/^(=|~~\*?)$/.test(operator)) return undefined;
  return column.base_type === 'bool' ? /^t/.test(String(value)) : String(value);
}

/**
 * The first row is that of the statement's own table.
 * @type {(catalog: Catalog, statement: import('../servers/postgres_session.mjs').Statement) => Map<Table, Row>}
 */
export function rows_sought(catalog, { sql, values }) {
  const tree = parsed_sql(sql);
  const sources = nodes_in(tree, 'relname').flatMap(({ relname, schemaname, alias }) => {
    const table = catalog.tables.find(
      ({ name, schema }) => name === relname && schema === (schemaname ?? 'public'),
    );
    return table?.kind === 'table' ? [{ table, name: alias?.aliasname ?? relname }] : [];
  });
  /** @type {Map<Table, Row>} */
  const rows = new Map(sources.map(({ table }) => [table, {}]));
  const clauses = nodes_in(tree, 'whereClause').map(({ whereClause }) => whereClause);
  for (const { kind, name: words, lexpr, rexpr } of nodes_in(clauses, 'lexpr')) {
    const [name, qualifier] = nodes_in(nodes_in(lexpr, 'ColumnRef')[0], 'sval').reverse();
    const operator = words.at(-1).String.sval;
    if (kind === 'AEXPR_OP_ANY' || operator === '<>') continue;
    for (const { table } of sources.filter((one) => (qualifier?.sval ?? one.name) === one.name)) {
      const column = table.columns.find((one) => one.name === name?.sval);
      if (!column || column.base_type.startsWith('json')) continue;
      const value = satisfying(column, operator, constant_in(rexpr, values));
      if (value !== undefined) rows.set(table, { [column.label]: value, ...rows.get(table) });
    }
  }
  return rows;
}

/** @type {(rows: Record<string, Row[]>, table: Table, fields: Row) => void} A row may gain the fields. */
export function add_row(rows, table, fields) {
  const list = (rows[table.label] ??= []);
  const row = list.find((one) =>
    Object.keys(fields).every((name) => (one[name] ?? fields[name]) === fields[name]),
  );
  const has_id = table.columns.some(({ label }) => label === 'id');
  if (row) Object.assign(row, fields);
  else list.push({ ...(has_id && { id: placeholder_id(table, list.length + 1) }), ...fields });
}

/** @type {(name: string, value: unknown) => string} */
function type_of(name, value) {
  if (/^(true|false)$/.test(`${value}`)) return 'boolean';
  if (typeof value === 'object' && value !== null) return 'jsonb';
  if (/^\d{4}-\d\d-\d\dT/.test(`${value}`) || (!value && /_(at|end|start)$/.test(name)))
    return 'timestamptz';
  const is_amount = !value && /(amount|balance|credits|_count|price|stock|total)$/.test(name);
  return typeof value === 'number' || is_amount ? 'numeric' : 'text';
}

/** @type {(catalog: Catalog, unknown: { table: string, columns: Row, conflict?: string[] }) => string[]} */
export function missing_sql(catalog, { table: label, columns, conflict }) {
  const table = catalog.tables.find((one) => one.label === label);
  const name = label.split('.').map(quoted).join('.');
  const present = table?.columns.map((one) => one.name) ?? ['id'];
  const parts = Object.entries(columns)
    .filter(([column]) => !present.includes(column))
    .map(([column, value]) => `${quoted(column)} ${type_of(column, value)}`);
  if (conflict && conflict.join() !== 'id')
    parts.push(`UNIQUE (${conflict.map(quoted).join(', ')})`);
  if (table) return parts.map((part) => `ALTER TABLE ${name} ADD ${part};\n`);
  const lines = ['"id" text PRIMARY KEY DEFAULT gen_random_uuid()', ...parts];
  return [`CREATE TABLE ${name} (\n  ${lines.join(',\n  ')}\n);\n`];
}
