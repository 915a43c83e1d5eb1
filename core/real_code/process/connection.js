// Sends the statements of core/script/parts/app/sql_database.js, for Prisma and for Supabase.

import { call_part, host } from './host.js';

/** @typedef {{ id: number, state: 'open' | 'failed' | 'closed', queue: Promise<unknown> }} Transaction */
/**
 * @typedef {object} Scope  one call of the user's
 * @property {import('./host.js').Site} [site]
 * @property {string} text  its arguments
 * @property {{ count: number }} sent
 * @property {(failure: string, table?: string) => never} throw_failure  as the client's own error
 * @property {Transaction} [transaction]
 */

/** @type {(scope: Scope, message: string, fields: any) => Promise<any>} */
async function send({ site, text, sent, transaction, throw_failure }, message, fields) {
  if (transaction?.state === 'closed') throw_failure('aborted');
  if (transaction?.state === 'failed') throw_failure('current transaction is aborted, commands ignored until end of transaction block');
  const report = host.request?.report;
  const label = sent.count++ === 0 ? text : `…, ${message.toUpperCase()} ${fields.table}`;
  const { result, failure } = await call_part({ to: 'db', message, fields, transaction: transaction?.id }, site, label);
  const described = { table: fields.table, text: `${site?.callee}(${text})${site?.place ? ` in ${site.place}` : ''}` };
  if (failure === 'not one row: 0') report?.misses.push(described);
  if (failure !== undefined) {
    if (transaction) transaction.state = failure === 'timeout' || failure === 'aborted' ? 'closed' : 'failed';
    throw_failure(failure, fields.table);
  }
  const is_empty = !result || result.length === 0;
  if (is_empty && message !== 'Insert') report?.misses.push(described);
  const adds_nothing = Object.values(fields.set ?? {}).some((change) => change.by === 0);
  if (message === 'Update') report?.updates.push({ ...described, offset: site?.offset, why: is_empty ? 'changes no row' : adds_nothing ? 'adds 0' : '' });
  if (!is_empty && message !== 'Select') report?.written.push(fields.table);
  return result;
}

/**
 * A transaction has one connection, so its statements run one after the other.
 * @type {(scope: Scope, message: string, fields: object) => Promise<any>}
 */
export function execute(scope, message, fields) {
  const { transaction } = scope;
  if (!transaction) return send(scope, message, fields);
  const result = transaction.queue.then(() => send(scope, message, fields));
  transaction.queue = result.catch(() => {});
  return result;
}

/** @type {<T>(scope: Scope, body: (scope: Scope) => Promise<T>, isolation?: string) => Promise<T>} */
export async function in_transaction(scope, body, isolation) {
  if (scope.transaction) return body(scope);
  const command = (/** @type {string} */ message, /** @type {number | undefined} */ transaction, fields = {}) =>
    call_part({ to: 'db', message, fields, transaction }, scope.site, '');
  const begun = await command('Begin', undefined, { isolation });
  if (begun.failure !== undefined) scope.throw_failure(begun.failure);
  /** @type {Transaction} */
  const transaction = { id: begun.call, state: 'open', queue: Promise.resolve() };
  const end = async (/** @type {string} */ message) => {
    await transaction.queue;
    const { state } = transaction;
    transaction.state = 'closed';
    // PostgreSQL answers the commit of a failed transaction with a rollback, and Prisma reports no error.
    if (state === 'failed') return undefined;
    const { failure } = await command(state === 'open' ? message : 'Rollback', transaction.id);
    return state === 'open' ? failure : 'aborted';
  };
  let result;
  try {
    result = await body({ ...scope, transaction });
  } catch (error) {
    await end('Rollback');
    throw error;
  }
  const failure = await end('Commit');
  return failure === undefined ? result : scope.throw_failure(failure);
}
