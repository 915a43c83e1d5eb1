// Prisma's errors, and the conversion of a query's values and of a row's.

import Decimal from 'decimal.js';
import project from 'netsplit:data';
import { randomUUID } from './crypto.js';
import { refuse } from './host.js';
import { stored_value } from './stored_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {import('../project/prisma_schema.mjs').Field} Field */

class PrismaError extends Error {
  /** @type {string} */
  clientVersion = '6.0.0';
  /** @type {(name: string) => typeof PrismaError} */
  static named(name) {
    const error = class extends PrismaError {
      name = name;
    };
    return Object.defineProperty(error, 'name', { value: name });
  }

  /**
   * @param {string} message
   * @param {object} [fields]
   */
  constructor(message, fields) {
    super(message);
    Object.assign(this, fields);
  }
}

export const errors = Object.fromEntries(['KnownRequest', 'UnknownRequest', 'Validation', 'Initialization', 'RustPanic']
  .map((kind) => [`PrismaClient${kind}Error`, PrismaError.named(`PrismaClient${kind}Error`)]));

// Only the operation that catches this knows the user's line.
export class Unsupported extends Error {}

/** @type {(what: string) => never} */
export function unsupported_query(what) { throw new Unsupported(what); }
/** @type {(why: string) => never} */
export function invalid_query(why) { throw new errors.PrismaClientValidationError(why); }
/** @type {(code: string, message: string, meta?: object) => never} */
export function fail(code, message, meta) { throw new errors.PrismaClientKnownRequestError(message, { code, meta }); }
/** @type {(model: Model) => never} */
export const fail_not_found = ({ name }) =>
  fail('P2025', 'An operation failed because it depends on one or more records that were required but not found.', { modelName: name });

/** @type {(failure: string, table?: string) => never} */
export function throw_failure(failure, table) {
  const [kind, detail = ''] = failure.split(': ');
  const fields = detail.split(',');
  switch (kind) {
    case 'duplicate key': return fail('P2002', `Unique constraint failed on the fields: (${fields.map((name) => `\`${name}\``)})`, { modelName: table, target: fields });
    case 'foreign key': return fail('P2003', `Foreign key constraint violated on the fields: (${fields})`, { modelName: table });
    case 'deadlock':
    case 'serialization failure': return fail('P2034', 'Transaction failed due to a write conflict or a deadlock. Please retry your transaction');
    case 'aborted': return fail('P2028', 'Transaction API error: Transaction already closed.');
    case 'timeout': return fail('P1017', 'Server has closed the connection.');
    case 'invalid statement': return unsupported_query(detail);
    default: throw new errors.PrismaClientUnknownRequestError(failure);
  }
}

/** @type {(what: string, site?: import('./host.js').Site) => never} */
export const refuse_query = (what, site) =>
  refuse(`${/Raw/.test(what) ? `SQL text (${what})` : what} in Prisma`, 'move it into a module of its own, and list that module under replace in the test file', site);

// As in { sold: { lt: prisma.show.fields.capacity } }. The database reads it as another column.
export class FieldReference {
  /** @param {string} column */
  constructor(column) { this.column = column; }
}

export const nulls = { DbNull: { toJSON: () => 'DbNull' }, JsonNull: { toJSON: () => 'JsonNull' }, AnyNull: { toJSON: () => 'AnyNull' } };

/** @type {(value: any) => boolean} */
export const is_plain_object = (value) => typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** @type {(object: any) => [string, any][]} Prisma ignores what is undefined. */
export const defined_entries = (object) => Object.entries(object ?? {}).filter(([, value]) => value !== undefined);

/** @type {(model: Model, name: string) => Field} */
export const field_of = (model, name) => Object.hasOwn(model.fields, name) ? model.fields[name] : invalid_query(`Unknown argument \`${name}\` of ${model.name}.`);

/** @type {(name: string, field: Field, value: unknown) => any} */
export function to_stored(name, field, value) {
  if (value instanceof FieldReference) return { column: value.column };
  if (value === nulls.DbNull) return null;
  if (field.type === 'Json' && !field.is_list && (value === null || value === nulls.JsonNull)) return 'null';
  return stored_value(field, project.enums, value, {
    invalid: (why) => invalid_query(`Argument \`${name}\` ${why}.`),
    unsupported: (why) => unsupported_query(`the column ${name}, which ${why},`),
  });
}

/** @type {(field: Field, value: any) => unknown} */
export function from_stored(field, value) {
  if (value === null || value === undefined) return field.is_list ? [] : null;
  if (Array.isArray(value)) return value.map((one) => from_stored(field, one));
  const number = value.decimal ?? value;
  switch (field.type) {
    case 'DateTime': return new Date(value);
    case 'Json': return JSON.parse(value);
    case 'Decimal': return new Decimal(number);
    case 'BigInt': return BigInt(value);
    case 'Float': return Number(number);
    default: return value;
  }
}

// A cuid begins with the time, so later ids sort after earlier ones.
const time_ordered_id = () => `c${Date.now().toString(36)}${randomUUID().replaceAll('-', '').slice(0, 16)}`;
/** @type {Record<string, () => unknown>} */
const generators = { now: () => new Date(), uuid: randomUUID, auto: randomUUID, cuid: time_ordered_id, ulid: time_ordered_id, nanoid: time_ordered_id };

/** @type {(name: string, field: Field) => unknown} The value of a column that `create` leaves out. */
export function default_value(name, field) {
  if (field.default && 'value' in field.default) return to_stored(name, field, field.default.value);
  const call = field.default?.call ?? (field.is_updated_at ? 'now' : undefined);
  if (call === 'autoincrement' && name === 'id') return undefined;
  if (call) return to_stored(name, field, (generators[call] ?? unsupported_query(`the default ${call}() of ${name}`))());
  return field.is_list || field.is_optional ? null : invalid_query(`Argument \`${name}\` is missing.`);
}
