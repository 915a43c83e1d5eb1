// Stands in for Prisma's generated client, whose query compiler needs WebAssembly.
// tests/project/prisma_test.mjs compares it with the real client on PostgreSQL.

import Decimal from 'decimal.js';
import project from 'netsplit:data';
import { host, shown, site_of, with_others_unsupported } from './host.js';
import { execute, in_transaction } from './connection.js';
import { unique_where_of, where_of } from './prisma_filters.js';
import { aggregate, query_of, reads_relations, shaped } from './prisma_reads.js';
import {
  defined_entries, errors, fail_not_found, FieldReference, invalid_query, nulls, refuse_query, throw_failure, Unsupported, unsupported_query,
} from './prisma_values.js';
import { atomic_upsert, create, create_many, find_row, update, update_many, upsert, writes_relations } from './prisma_writes.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {import('./connection.js').Scope} Scope */
/** @typedef {Record<string, any>} Row */
/** @typedef {(scope: Scope, model: Model, options: Row) => Promise<any>} Operation */

/** @type {Record<string, string>} */
const isolation_levels = { ReadUncommitted: 'read committed', ReadCommitted: 'read committed', RepeatableRead: 'repeatable read', Serializable: 'serializable' };
const advice = 'use the methods of the models instead, or list the module that uses it under replace in the test file';
const shape_options = ['select', 'include', 'omit', 'relationLoadStrategy'];
const query_options = ['where', 'orderBy', 'take', 'skip', 'cursor', 'distinct'];

/** @type {(find: Operation) => Operation} */
const one_shaped = (find) => async (scope, model, options) => {
  const row = await find(scope, model, options);
  return row && (await shaped(scope, model, [row], options))[0];
};
/** @type {(find: Operation) => Operation} */
const all_shaped = (find) => async (scope, model, options) => shaped(scope, model, await find(scope, model, options), options);
/** @type {(find: Operation) => Operation} */
const required = (find) => async (scope, model, options) => await find(scope, model, options) ?? fail_not_found(model);
/** @type {(write: Operation) => Operation} */
const counted = (write) => async (scope, model, options) => ({ count: await write(scope, model, options) });
/** @type {(write: Operation) => Operation} A write of several statements is one transaction. */
const atomic = (write) => (scope, model, options) => reads_relations(model, options) || writes_relations(model, options.data)
  ? in_transaction(scope, (inner) => one_shaped(write)(inner, model, options)) : one_shaped(write)(scope, model, options);

const find_unique = one_shaped((scope, model, { where }) => find_row(scope, model, unique_where_of(model, where)));
const find_first = one_shaped((scope, model, options) => execute(scope, 'Select', { ...query_of(model, options), result: 'row' }));

/** @type {Operation} */
async function delete_row(scope, model, options) {
  const remove = (/** @type {Scope} */ inner) => execute(inner, 'Delete', { table: model.name, where: unique_where_of(model, options.where), result: 'row' });
  if (!reads_relations(model, options)) return required(one_shaped(remove))(scope, model, options);
  return in_transaction(scope, async (inner) => {
    const found = await required(find_unique)(inner, model, options);
    await remove(inner);
    return found;
  });
}

/** @type {Operation} */
function upsert_row(scope, model, options) {
  const where = unique_where_of(model, options.where);
  const statement = !reads_relations(model, options) && atomic_upsert(model, options);
  if (statement) return one_shaped(() => execute(scope, 'Insert', statement))(scope, model, options);
  return in_transaction(scope, (inner) => one_shaped(() => upsert(inner, model, where, options))(inner, model, options));
}

/** @type {Record<string, [Operation, string[]]>} Each method, and the options that it accepts. */
const operations = {
  findUnique: [find_unique, ['where', ...shape_options]],
  findUniqueOrThrow: [required(find_unique), ['where', ...shape_options]],
  findFirst: [find_first, [...query_options, ...shape_options]],
  findFirstOrThrow: [required(find_first), [...query_options, ...shape_options]],
  findMany: [all_shaped((scope, model, options) => execute(scope, 'Select', query_of(model, options))), [...query_options, ...shape_options]],
  count: [(scope, model, options) => execute(scope, 'Select', { ...query_of(model, options), result: 'count' }), query_options],
  aggregate: [aggregate, [...query_options, '_count', '_sum', '_min', '_max', '_avg']],
  create: [atomic((scope, model, { data }) => create(scope, model, data)), ['data', ...shape_options]],
  createMany: [counted((scope, model, options) => create_many(scope, model, options, 'count')), ['data', 'skipDuplicates']],
  createManyAndReturn: [all_shaped((scope, model, options) => create_many(scope, model, options, 'rows')), ['data', 'skipDuplicates', ...shape_options]],
  update: [atomic((scope, model, { where, data }) => update(scope, model, unique_where_of(model, where), data)), ['where', 'data', ...shape_options]],
  updateMany: [counted((scope, model, { where, data }) => update_many(scope, model, where_of(model, where), data, 'count')), ['where', 'data']],
  updateManyAndReturn: [all_shaped((scope, model, { where, data }) => update_many(scope, model, where_of(model, where), data, 'rows')), ['where', 'data', ...shape_options]],
  upsert: [upsert_row, ['where', 'create', 'update', ...shape_options]],
  delete: [delete_row, ['where', ...shape_options]],
  deleteMany: [counted((scope, model, { where }) => execute(scope, 'Delete', { table: model.name, where: where_of(model, where), result: 'count' })), ['where']],
};

/** @type {WeakMap<object, (transaction?: Scope['transaction']) => Promise<unknown>>} */
const starters = new WeakMap();

/**
 * Like Prisma's own promises, this runs its query only when it is awaited.
 * @type {(model: Model, method: string, options: Row, transaction: Scope['transaction']) => object}
 */
function lazy_query(model, method, options, own_transaction) {
  const site = site_of(method);
  const [operation, accepted] = operations[method];
  /** @param {Scope['transaction']} transaction */
  const run = async (transaction) => {
    const given = defined_entries(options);
    const text = shown(Object.fromEntries(given.filter(([name]) => !shape_options.includes(name))));
    try {
      const [unknown] = given.find(([name]) => !accepted.includes(name)) ?? [];
      if (unknown) (['limit', 'select'].includes(unknown) ? unsupported_query : invalid_query)(`the argument ${unknown} of ${method}`);
      return await operation({ site, text, sent: { count: 0 }, transaction, throw_failure }, model, options);
    } catch (error) {
      if (error instanceof errors.PrismaClientValidationError && host.request) host.request.report.error = `${site?.place}: ${error.message}`;
      throw error instanceof Unsupported ? refuse_query(error.message, site) : error;
    }
  };
  /** @type {Promise<unknown> | undefined} */
  let started;
  const start = (transaction = own_transaction) => started ??= run(transaction);
  const query = with_others_unsupported(`${method}(…)`, {
    then: (/** @type {any[]} */ ...callbacks) => start().then(...callbacks),
    catch: (/** @type {any} */ callback) => start().catch(callback),
    finally: (/** @type {any} */ callback) => start().finally(callback),
  }, 'use include instead');
  starters.set(query, start);
  return query;
}

/** @type {(transaction?: Scope['transaction']) => Row} */
const delegates = (transaction) => Object.fromEntries(Object.values(/** @type {Record<string, Model>} */ (project.models)).map((model) => {
  const name = model.client_name;
  const fields = Object.fromEntries(Object.keys(model.fields).map((column) => [column, new FieldReference(column)]));
  const methods = Object.keys(operations).map((method) => [method, (options = {}) => lazy_query(model, method, options, transaction)]);
  return [name, with_others_unsupported(`prisma.${name}`, { ...Object.fromEntries(methods), fields }, advice)];
}));

const unsupported_methods = Object.fromEntries(['$queryRaw', '$queryRawUnsafe', '$executeRaw', '$executeRawUnsafe', '$extends', '$use']
  .map((name) => [name, () => refuse_query(name)]));

class PrismaClient {
  /** @param {Row} [options] */
  constructor(options = {}) {
    if (options.omit) refuse_query('the option omit of the client');
    Object.assign(this, delegates(), unsupported_methods);
    this._isolation = options.transactionOptions?.isolationLevel;
  }

  async $connect() {}
  async $disconnect() {}
  $on() {}

  /** @type {(work: any, options?: Row) => Promise<unknown>} */
  $transaction(work, { isolationLevel = this._isolation } = {}) {
    const scope = { site: site_of('$transaction'), text: '', sent: { count: 0 }, throw_failure };
    return in_transaction(scope, async ({ transaction }) => {
      if (typeof work === 'function') return work({ ...delegates(transaction), ...unsupported_methods });
      const results = [];
      for (const query of work)
        results.push(await (starters.get(query) ?? invalid_query('All elements of the array need to be Prisma Client promises.'))(transaction));
      return results;
    }, isolation_levels[isolationLevel]);
  }
}

/** @param {string[]} names */
const enumeration = (names) => Object.fromEntries(names.map((name) => [name, name]));
const enums = Object.fromEntries(Object.entries(project.enums).map(([name, values]) => [name, enumeration(values)]));

const Prisma = with_others_unsupported('Prisma', {
  ...errors, ...nulls, Decimal, TransactionIsolationLevel: enumeration(Object.keys(isolation_levels)), SortOrder: enumeration(['asc', 'desc']),
  QueryMode: enumeration(['default', 'insensitive']), ModelName: enumeration(Object.keys(project.models)),
  validator: () => (/** @type {unknown} */ value) => value,
}, advice);

export const prisma_module = { PrismaClient, Prisma, Decimal, $Enums: enums, ...enums, ...errors };
