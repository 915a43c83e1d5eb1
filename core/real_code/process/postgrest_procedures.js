// Runs the test file's function in place of a stored procedure. Its statements share one transaction,
// but reach the database one at a time, so that two calls can interleave as they do in PostgreSQL.

import { execute, in_transaction } from './connection.js';
import { refuse, shown } from './host.js';
import { new_row, PostgrestError, table_of, throw_failure, to_stored, Unsupported, unsupported_query, whole_row } from './postgrest_values.js';
import { test } from './replacements.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {import('./connection.js').Scope} Scope */
/** @typedef {Record<string, any>} Row */

/** @type {Record<string, string>} */
const comparisons = { above: '>', atLeast: '>=', below: '<', atMost: '<=' };

/** @param {any} value */
const is_record = (value) => value?.constructor === Object;

/** @type {(table: Model, where: any) => any[]} The conditions are those of the Database part. */
const expression_of = (table, where) => ['and', ...Object.entries(is_record(where) ? where : { id: where }).flatMap(([column, wanted]) =>
  Object.entries(is_record(wanted) ? wanted : { in: wanted }).map(([name, operand]) => {
    if (operand === undefined) throw new TypeError(`the condition on ${column} is undefined`);
    if (name in comparisons) return [comparisons[name], column, to_stored(table, column, operand)];
    const test = operand === null ? ['null', column] : ['in', [column], [operand].flat().map((value) => [to_stored(table, column, value)])];
    return name === 'in' ? test : name === 'not' ? ['not', test] : unsupported_query(`the condition ${name} of a procedure`);
  }))];

/** @param {Scope} scope */
function statements(scope) {
  /** @type {(method: string, given: any[], message: string, fields: (table: Model) => object) => Promise<any>} */
  const run = async (method, given, message, fields) => {
    const table = table_of(given[0]);
    const site = scope.site && { ...scope.site, callee: `${scope.site.callee}(${scope.text.split(',')[0]}): ${method}` };
    const result = await execute({ ...scope, site, text: shown(given.filter((one) => one !== undefined)).slice(1, -1), sent: { count: 0 } },
      message, { table: table.name, ...fields(table) });
    return Array.isArray(result) ? result.map((row) => whole_row(table, row)) : result;
  };
  /** @type {(name: string, where?: unknown, options?: Row) => Promise<Row[]>} */
  const select = (name, where = {}, options) => run('select', [name, where, options], 'Select', (table) => ({
    where: expression_of(table, where), forUpdate: options?.forUpdate, limit: options?.limit,
    orderBy: [options?.orderBy ?? []].flat().map((text) => [text.split(' ')[0], / desc$/i.test(text) ? -1 : 1]),
  }));
  return {
    select,
    /** @type {(name: string, where: unknown, options?: Row) => Promise<Row | null>} */
    get: async (name, where, options) => (await select(name, where ?? null, options))[0] ?? null,
    /** @type {(name: string, row: Row, options?: Row) => Promise<unknown>} */
    async insert(name, row, options) {
      if (options?.onConflict && options.onConflict !== 'ignore') unsupported_query(`onConflict: "${options.onConflict}" in a procedure`);
      const [inserted] = await run('insert', [name, row], 'Insert', (table) => ({ rows: [new_row(table, row)], onConflict: options?.onConflict }));
      return inserted ? inserted.id ?? true : null;
    },
    /** @type {(name: string, where: unknown, changes: Row) => Promise<number>} */
    update: (name, where, changes) => run('update', [name, where, changes], 'Update', (table) => ({
      where: expression_of(table, where), result: 'count',
      set: Object.fromEntries(Object.entries(changes).map(([column, value]) => [column, is_record(value) && 'add' in value
        ? { operator: '+', by: to_stored(table, column, value.add), scale: table.fields[column]?.scale ?? null } : { to: to_stored(table, column, value ?? null) }])),
    })),
    /** @type {(name: string, where: unknown) => Promise<number>} */
    delete: (name, where) => run('delete', [name, where], 'Delete', (table) => ({ where: expression_of(table, where), result: 'count' })),
  };
}

/** @type {(scope: Scope, name: string, request: import('./network.js').Outgoing) => Promise<Response>} */
export async function call_procedure(scope, name, { method, url, headers, body }) {
  const procedure = test.options.procedures?.[name];
  if (typeof procedure !== 'function')
    refuse(`the SQL of the stored procedure ${name}`, `write it as a function in the test file: procedures: { async ${name}(args, db) { … } }`, scope.site);
  if (method === 'POST' && [...url.searchParams].some(([key, value]) => key !== 'select' || value !== '*')) unsupported_query('a filter on the result of rpc()');
  const label = (/** @type {Scope} */ inner) => inner.site && { ...inner.site, callee: `${inner.site.callee}(${shown(name)}): transaction` };
  const result = await in_transaction({ ...scope, site: label(scope) }, async ({ transaction }) => {
    try {
      const value = await procedure(method === 'POST' ? JSON.parse(body) : Object.fromEntries(url.searchParams), statements({ ...scope, transaction }));
      if (transaction?.state === 'failed') unsupported_query('a procedure that catches the error of a statement');
      if (!headers.get('accept')?.includes('vnd.pgrst.object') || !Array.isArray(value)) return value;
      return value.length === 1 ? value[0] : throw_failure(`not one row: ${value.length}`);
    } catch (error) {
      const { code, message } = /** @type {any} */ (error);
      if (error instanceof TypeError || error instanceof ReferenceError) refuse(`a procedure that throws ${error}`, `correct ${name} in the test file`, scope.site);
      if (error instanceof PostgrestError || error instanceof Unsupported || code === 'ECONNRESET') throw error;
      return PostgrestError.throw('P0001', message);  // as RAISE EXCEPTION does
    }
  });
  return result === undefined ? new Response(null, { status: 204 }) : Response.json(result);
}
