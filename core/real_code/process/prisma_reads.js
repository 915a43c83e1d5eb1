// Prisma's queries, and the shape of their results. Each related model takes one more statement.

import Decimal from 'decimal.js';
import { execute } from './connection.js';
import { order_of, relation_of, where_of } from './prisma_filters.js';
import { defined_entries, field_of, from_stored, unsupported_query } from './prisma_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {import('./connection.js').Scope} Scope */
/** @typedef {Record<string, any>} Row */

/** @type {(columns: string[], row: Row) => unknown[]} */
export const values_of = (columns, row) => columns.map((column) => row[column] ?? null);

/** @type {(model: Model, options: Row) => { table: string, where: any[], orderBy: unknown[], offset?: number, limit?: number }} */
export function query_of(model, { where, orderBy, skip, take, cursor, distinct }) {
  if (cursor !== undefined || distinct !== undefined || take < 0) unsupported_query('cursor, distinct or a negative take');
  return { table: model.name, where: where_of(model, where), orderBy: order_of(model, orderBy), offset: skip, limit: take };
}

/** @type {(scope: Scope, model: Model, name: string, rows: Row[], options: Row) => Promise<Row[][]>} For each row, its related rows. */
async function related_rows(scope, model, name, rows, options) {
  const { related, relation } = relation_of(model, name);
  const { where, offset = 0, limit = Infinity, ...query } = query_of(related, options);
  const keys = rows.map((row) => values_of(relation.own, row));
  const present = keys.filter((key) => !key.includes(null));
  /** @type {Row[]} */
  const all = present.length === 0 ? [] : await execute(scope, 'Select', { ...query, where: ['and', ['in', relation.other, present], where] });
  return keys.map((key) => all.filter((row) => JSON.stringify(values_of(relation.other, row)) === JSON.stringify(key)).slice(offset, offset + limit));
}

/** @type {(scope: Scope, model: Model, rows: Row[], wanted: any) => Promise<Row[]>} */
async function counts_of(scope, model, rows, wanted) {
  const lists = Object.keys(model.fields).filter((name) => model.fields[name].relation && model.fields[name].is_list);
  /** @type {Row[]} */
  const counts = rows.map(() => ({}));
  for (const [name, options] of defined_entries(wanted.select ?? Object.fromEntries(lists.map((list) => [list, true])))) {
    if (options) (await related_rows(scope, model, name, rows, options)).forEach(({ length }, i) => { counts[i][name] = length; });
  }
  return counts;
}

/** @type {(model: Model, options: Row) => boolean} */
export const reads_relations = (model, { select, include }) =>
  defined_entries(select ?? include).some(([name, wanted]) => wanted && (name === '_count' || field_of(model, name).relation));

/** @type {(scope: Scope, model: Model, rows: Row[], options: Row) => Promise<Row[]>} */
export async function shaped(scope, model, rows, { select, include, omit }) {
  const scalars = Object.entries(model.fields).filter(([name, { relation, type }]) => !relation && type !== 'Unsupported' && !omit?.[name]);
  /** @type {Row[]} */
  const results = rows.map(() => ({}));
  for (const [name, options] of defined_entries(select ?? { ...Object.fromEntries(scalars.map(([column]) => [column, true])), ...include })) {
    if (!options) continue;
    const field = name === '_count' ? undefined : field_of(model, name);
    let values;
    if (!field) {
      values = await counts_of(scope, model, rows, options);
    } else if (field.relation) {
      const groups = await related_rows(scope, model, name, rows, options);
      const all = await shaped(scope, relation_of(model, name).related, groups.flat(), options);
      values = groups.map(({ length }) => field.is_list ? all.splice(0, length) : all.splice(0, length)[0] ?? null);
    } else {
      values = rows.map((row) => from_stored(field, row[name]));
    }
    values.forEach((value, i) => { results[i][name] = value; });
  }
  return results;
}

/** @type {(scope: Scope, model: Model, options: Row) => Promise<Row>} */
export async function aggregate(scope, model, { _count, _sum, _min, _max, _avg, ...options }) {
  /** @type {Row[]} */
  const rows = await execute(scope, 'Select', query_of(model, options));
  /** @type {(wanted: any, combine: (values: any[], type: string) => unknown) => Row} */
  const by_column = (wanted, combine) => Object.fromEntries(defined_entries(wanted).filter(([, is_wanted]) => is_wanted).map(([name]) => {
    if (name === '_all') return [name, rows.length];
    const field = field_of(model, name);
    return [name, combine(rows.map((row) => from_stored(field, row[name])).filter((value) => value !== null), field.type)];
  }));
  /** @type {(values: any[], type: string) => any} */
  const sum = (values, type) => values.length === 0 ? null : type === 'Decimal' ? Decimal.sum(...values) : values.reduce((a, b) => a + b);
  /** @param {number} sign */
  const extreme = (sign) => (/** @type {any[]} */ values) =>
    values.sort((a, b) => sign * (a instanceof Decimal ? a.cmp(b) : Number(a > b) - Number(a < b)))[0] ?? null;
  return {
    ..._count && { _count: _count === true ? rows.length : by_column(_count, ({ length }) => length) },
    ..._sum && { _sum: by_column(_sum, sum) },
    ..._min && { _min: by_column(_min, extreme(1)) },
    ..._max && { _max: by_column(_max, extreme(-1)) },
    ..._avg && { _avg: by_column(_avg, (values, type) => values.length === 0 ? null
      : type === 'Decimal' ? sum(values, type).div(values.length) : Number(sum(values, type)) / values.length) },
  };
}
