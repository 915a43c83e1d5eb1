// Prisma's writes, including the nested ones. The functions here return stored rows.

import { execute } from './connection.js';
import { keys_in, relation_of, unique_where_of, where_of } from './prisma_filters.js';
import { values_of } from './prisma_reads.js';
import {
  default_value, defined_entries, fail, fail_not_found, field_of, invalid_query, is_plain_object, to_stored, unsupported_query,
} from './prisma_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {import('./connection.js').Scope} Scope */
/** @typedef {Record<string, any>} Row */
/** @typedef {any[]} Expression */

/** @type {Record<string, string>} */
const operators = { increment: '+', decrement: '-', multiply: '*', divide: '/' };

/** @type {(model: Model, data: Row, of_relations: boolean) => [string, any][]} */
const entries_of = (model, data, of_relations) => defined_entries(data).filter(([name]) => Boolean(field_of(model, name).relation) === of_relations);
/** @type {(model: Model, data: Row) => boolean} */
export const writes_relations = (model, data) => entries_of(model, data, true).length > 0;
/** @type {(columns: string[], values: unknown[]) => Row} */
const zipped = (columns, values) => Object.fromEntries(columns.map((column, i) => [column, values[i]]));
/** @type {(keys: Row) => Row} */
const assignments = (keys) => Object.fromEntries(Object.entries(keys).map(([column, to]) => [column, { to }]));

/** @type {(model: Model, data: Row, keys?: Row) => Row} `keys` has stored values. */
export function new_row(model, data, keys = {}) {
  if (model.fields.id && !Object.values(model.keys).some((columns) => columns.join() === 'id')) unsupported_query('a column id that is not unique');
  const given = Object.fromEntries(entries_of(model, data, false));
  return Object.fromEntries(Object.entries(model.fields).filter(([, field]) => !field.relation).map(([name, field]) => {
    const value = field.is_list && is_plain_object(given[name]) ? given[name].set : given[name];
    return [name, name in keys ? keys[name] : value === undefined ? default_value(name, field) : to_stored(name, field, value)];
  }));
}

/** @type {(model: Model, data: Row, keys?: Row) => Row} */
export function changes_of(model, data, keys = {}) {
  const set = assignments(keys);
  for (const [name, change] of entries_of(model, data, false)) {
    const field = field_of(model, name);
    const is_operation = is_plain_object(change) && (field.type !== 'Json' || field.is_list);
    for (const [operator, value] of is_operation ? defined_entries(change) : [['set', change]]) {
      if (operator === 'push') unsupported_query('push');
      if (operator !== 'set' && !(operator in operators)) invalid_query(`Unknown argument \`${operator}\`.`);
      set[name] = operator === 'set' ? { to: to_stored(name, field, value) }
        : { operator: operators[operator], by: to_stored(name, { ...field, is_optional: false, scale: field.scale && 30 }, value), scale: field.scale };
    }
  }
  for (const [name, field] of Object.keys(set).length > 0 ? Object.entries(model.fields) : []) {
    if (field.is_updated_at) set[name] ??= { to: new Date().toISOString() };
  }
  return set;
}

/** @type {(scope: Scope, model: Model, where: Expression) => Promise<Row | null>} */
export const find_row = (scope, model, where) => execute(scope, 'Select', { table: model.name, where, result: 'row' });

/** @type {(scope: Scope, model: Model, data: Row) => Promise<Row>} Links a row to its parents, and returns its foreign keys. */
async function parent_keys(scope, model, data) {
  const keys = {};
  for (const [name, operations] of entries_of(model, data, true)) {
    const { related, relation } = relation_of(model, name);
    for (const [operation, given] of relation.holds_key ? defined_entries(operations) : []) {
      if (operation === 'update') continue;
      let parent = null;
      if (operation === 'connect') parent = await find_row(scope, related, unique_where_of(related, given)) ?? fail_not_found(model);
      else if (operation === 'create') parent = await create(scope, related, given);
      else if (operation === 'connectOrCreate')
        parent = await find_row(scope, related, unique_where_of(related, given.where)) ?? await create(scope, related, given.create);
      else if (operation !== 'disconnect' || given !== true) unsupported_query(`the nested ${operation} of ${name}`);
      Object.assign(keys, zipped(relation.own, values_of(relation.other, parent ?? {})));
    }
  }
  return keys;
}

/** @type {(scope: Scope, model: Model, name: string, row: Row, operation: string, given: any) => Promise<unknown>} */
function write_related(scope, model, name, row, operation, given) {
  const { related, relation } = relation_of(model, name);
  const { is_list } = field_of(model, name);
  const table = related.name;
  const keys = zipped(relation.other, values_of(relation.own, row));
  const linked = (/** @type {Expression} */ where) => ['and', ['in', relation.other, [Object.values(keys)]], where];
  const chosen = (/** @type {unknown} */ where) => linked(is_list ? unique_where_of(related, where) : where_of(related, where));
  switch (is_list || ['create', 'update', 'upsert'].includes(operation) ? operation : '') {
    case 'create': return create(scope, related, given, keys);
    case 'createMany': return create_many(scope, related, given, 'count', keys);
    case 'connect': return update_many(scope, related, unique_where_of(related, given), {}, 'count', keys)
      .then((count) => count || fail('P2018', 'The required connected records were not found.', { modelName: model.name }));
    case 'update': return is_list || ('data' in given && !related.fields.data)
      ? update(scope, related, chosen(given.where), given.data) : update(scope, related, chosen({}), given);
    case 'upsert': return upsert(scope, related, chosen(given.where), given, keys);
    case 'updateMany': return update_many(scope, related, linked(where_of(related, given.where)), given.data, 'count');
    case 'deleteMany': return execute(scope, 'Delete', { table, where: linked(where_of(related, given)), result: 'count' });
    default: return unsupported_query(`the nested ${operation} of ${name}`);
  }
}

/** @type {(scope: Scope, model: Model, data: Row, row: Row) => Promise<Row>} */
async function with_related_writes(scope, model, data, row) {
  for (const [name, operations] of entries_of(model, data, true)) {
    for (const [operation, given] of defined_entries(operations)) {
      if (relation_of(model, name).relation.holds_key && operation !== 'update') continue;
      for (const one of [given].flat()) await write_related(scope, model, name, row, operation, one);
    }
  }
  return row;
}

/** @type {(scope: Scope, model: Model, data: Row, keys?: Row) => Promise<Row>} */
export async function create(scope, model, data, keys) {
  const rows = [new_row(model, data, { ...await parent_keys(scope, model, data), ...keys })];
  return with_related_writes(scope, model, data, await execute(scope, 'Insert', { table: model.name, rows, result: 'row' }));
}

/** @type {(scope: Scope, model: Model, options: Row, result: string, keys?: Row) => Promise<any>} */
export const create_many = (scope, model, { data, skipDuplicates }, result, keys) => execute(scope, 'Insert',
  { table: model.name, rows: [data].flat().map((one) => new_row(model, one, keys)), onConflict: skipDuplicates ? 'ignore' : undefined, result });

/** @type {(scope: Scope, model: Model, where: Expression, data: Row) => Promise<Row>} */
export async function update(scope, model, where, data) {
  const row = await update_many(scope, model, where, data, 'row', await parent_keys(scope, model, data));
  return with_related_writes(scope, model, data, row ?? fail_not_found(model));
}

/** @type {(scope: Scope, model: Model, where: Expression, data: Row, result: string, keys?: Row) => Promise<any>} */
export function update_many(scope, model, where, data, result, keys) {
  const set = changes_of(model, data, keys);
  return execute(scope, Object.keys(set).length > 0 ? 'Update' : 'Select', { table: model.name, where, set, result });
}

/** @type {(scope: Scope, model: Model, where: Expression, options: Row, keys?: Row) => Promise<Row>} Two of these can race. */
export async function upsert(scope, model, where, options, keys) {
  for (const data of [options.create, options.update]) changes_of(model, data);  // Prisma validates both
  if (!await find_row(scope, model, where)) return create(scope, model, options.create, keys);
  return update(scope, model, where, options.update);
}

/**
 * Prisma uses INSERT … ON CONFLICT only under the conditions that its manual lists for database upserts.
 * @type {(model: Model, options: Row) => object | undefined}
 */
export function atomic_upsert(model, { where, create: given, update: changes }) {
  const [key] = keys_in(model, where);
  if (defined_entries(where).length !== 1 || writes_relations(model, given) || writes_relations(model, changes)) return undefined;
  const columns = model.keys[key];
  const wanted = columns.length > 1 ? where[key] : where;
  const set = changes_of(model, changes);
  const is_same = (/** @type {string} */ column) => JSON.stringify(given[column]) === JSON.stringify(wanted[column]);
  if (Object.keys(set).length === 0 || !columns.every(is_same)) return undefined;
  return { table: model.name, rows: [new_row(model, given)], onConflict: { columns, set }, result: 'row' };
}
