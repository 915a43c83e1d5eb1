// Replays a project's SQL migrations, with PostgreSQL's own parser, to learn its tables and constraints.

import { read_source, relative_path } from './input.mjs';
import { column_of, condition_of, constant_of, default_of, names_of } from './sql_expressions.mjs';

/** @typedef {import('./prisma_schema.mjs').Schema} Schema */
/** @typedef {import('./prisma_schema.mjs').Field} Field */
/** @typedef {import('./prisma_schema.mjs').Model & Required<Pick<import('./prisma_schema.mjs').Model, 'checks' | 'partial_keys' | 'assumptions'>>} Table */

/** @type {[RegExp, string][]} Any other type is a string. */
const types = [
  [/^(int[24]?|(small)?serial)$/, 'Int'], [/^(int8|bigserial)$/, 'BigInt'], [/^(float[48]|numeric)$/, 'Float'], [/^bool$/, 'Boolean'],
  [/^timestamp(tz)?$/, 'DateTime'], [/^jsonb?$/, 'Json'],
];
/** @type {Record<string, string>} */
const delete_actions = { c: 'Cascade', n: 'SetNull' };
const statements_in_block = /\b(alter table|create (table|type|unique index|trigger))\b[^;]*/gi;

/** @type {(name: string) => Table} */
export const new_table = (name) => ({ name, client_name: name, fields: {}, keys: {}, partial_keys: {}, checks: {}, assumptions: [], has_all_keys: true });

/** @type {(table: import('./prisma_schema.mjs').Model, name: string, own: string[], parent: any, other: string[], onDelete: string) => void} */
export function add_foreign_key(table, name, own, parent, other, onDelete) {
  const keys = other.length > 0 ? other : parent?.primary_key;
  if (!parent || !keys) return;  // such as auth.users
  table.fields[name] = { type: parent.name, is_list: false, is_optional: true, scale: 0, relation: { name, own, other: keys, holds_key: true, onDelete } };
}

/** @type {(parts: (string | undefined)[]) => string} */
const qualified = (parts) => parts.filter((part) => part && part !== 'public').join('.');
/** @type {(relation: any) => string} */
const name_of = ({ schemaname, relname }) => qualified([schemaname, relname]);

class Migrations {
  /** @type {Record<string, Table>} */
  models = {};
  /** @type {Record<string, string[]>} */
  enums = {};

  /** @param {(sql: string) => any} parse */
  constructor(parse) { this.parse = parse; }

  /** @param {string} sql */
  apply(sql) {
    for (const { stmt } of sql.trim() ? this.parse(sql).stmts ?? [] : []) {
      const [[kind, statement]] = Object.entries(stmt);
      const table = statement.relation && this.models[name_of(statement.relation)];
      if (table || !statement.relation || kind === 'CreateStmt') /** @type {any} */ (this)[kind]?.(statement, table);
    }
  }

  /** @type {(statement: any, existing?: Table) => void} */
  CreateStmt({ relation, tableElts = [] }, existing) {
    if (existing) return;
    const table = this.models[name_of(relation)] = new_table(name_of(relation));
    for (const { ColumnDef } of tableElts) if (ColumnDef) this.add_column(table, ColumnDef);
    for (const { Constraint } of tableElts) if (Constraint) this.add_constraint(table, Constraint);
  }

  /** @type {(statement: any, table: Table) => void} */
  AlterTableStmt({ cmds }, table) {
    for (const { AlterTableCmd: { subtype, name, def } } of cmds) {
      const field = table.fields[name];
      if (subtype === 'AT_AddColumn' && !(def.ColumnDef.colname in table.fields)) this.add_column(table, def.ColumnDef);
      if (subtype === 'AT_AddConstraint') this.add_constraint(table, def.Constraint);
      if (subtype === 'AT_DropConstraint') this.drop_constraint(table, name);
      if (!field) continue;
      if (subtype === 'AT_DropColumn') this.rename_column(table, name);
      if (subtype === 'AT_AlterColumnType') Object.assign(field, this.typed(def.ColumnDef.typeName));
      if (subtype === 'AT_ColumnDefault') this.set_default(table, name, def);
      if (subtype === 'AT_AddIdentity') field.default = { call: 'autoincrement' };
      if (/^AT_(Set|Drop)NotNull$/.test(subtype)) field.is_optional = subtype === 'AT_DropNotNull';
    }
  }

  /** @type {(statement: any, table: Table) => void} */
  IndexStmt({ unique, idxname, indexParams, whereClause }, table) {
    if (!unique) return;
    /** @type {(call: any) => string | undefined} */
    const lowered = (call) => /^(lower|upper)$/.test(String(names_of(call?.funcname).at(-1))) ? column_of(call.args[0]) : undefined;
    /** @type {any[]} */
    const elements = indexParams.map((/** @type {any} */ { IndexElem }) => IndexElem);
    const columns = elements.map(({ name, expr }) => name ?? lowered(expr.FuncCall));
    const name = idxname ?? `${table.name}_${columns.join('_')}_idx`;
    const where = whereClause && condition_of(whereClause);
    if (columns.includes(undefined) || (whereClause && !where)) table.assumptions.push(`the unique index ${name} is not enforced`);
    else this.add_key(table, name, columns, where, elements.flatMap(({ expr }) => lowered(expr?.FuncCall) ?? []));
  }

  /** @type {(table: Table, name: string, columns: string[], where?: any[], lowered?: string[]) => void} An upsert can name only a plain key. */
  add_key(table, name, columns, where, lowered = []) {
    const caseless = [...lowered, ...columns.filter((column) => table.fields[column]?.sql_type === 'citext')];
    if (!where && lowered.length === 0) table.keys[name] = columns;
    if (where || caseless.length > 0) table.partial_keys[name] = { columns, where: where ?? ['and'], caseless };
  }

  /** @type {(statement: any, table: Table) => void} */
  CreateTrigStmt({ trigname, funcname }, { name, assumptions }) {
    const note = `the trigger ${trigname} on ${name} does not run`;
    if (!/updated_?at|modified|moddatetime|timestamp/i.test(trigname + names_of(funcname)) && !assumptions.includes(note)) assumptions.push(note);
  }

  /** @param {any} statement */
  DropStmt({ removeType, objects }) {
    for (const names of objects.map((/** @type {any} */ one) => names_of(one.List?.items))) {
      if (removeType === 'OBJECT_TABLE') delete this.models[qualified(names)];
      for (const table of Object.values(this.models)) {
        if (removeType === 'OBJECT_INDEX') this.drop_constraint(table, names.at(-1));
        if (removeType === 'OBJECT_TRIGGER') table.assumptions = table.assumptions.filter((note) => !note.includes(` ${names.at(-1)} on ${names.at(-2)} `));
      }
    }
  }

  /** @type {(statement: any, table: Table) => void} */
  RenameStmt({ renameType, subname, newname }, table) {
    if (renameType === 'OBJECT_COLUMN' && subname in table.fields) this.rename_column(table, subname, newname);
    if (renameType !== 'OBJECT_TABLE') return;
    for (const field of Object.values(this.models).flatMap(({ fields }) => Object.values(fields)))
      if (field.relation && field.type === table.name) field.type = newname;
    delete this.models[table.name];
    this.models[newname] = Object.assign(table, { name: newname, client_name: newname });
  }

  /** @param {any} statement */
  CreateEnumStmt({ typeName, vals }) { this.enums[qualified(names_of(typeName))] = names_of(vals); }
  /** @param {any} statement */
  AlterEnumStmt({ typeName, newVal }) { this.enums[qualified(names_of(typeName))]?.push(newVal); }

  /**
   * A block usually guards a statement with "if not exists", so its conditions are left out.
   * @param {any} statement
   */
  DoStmt({ args }) {
    const body = args.find((/** @type {any} */ { DefElem }) => DefElem.defname === 'as').DefElem.arg.String.sval;
    for (const [sql] of body.matchAll(statements_in_block)) this.apply_or_note(sql, 'a statement in a DO block');
  }

  /** @type {(sql: string, what: string) => void} */
  apply_or_note(sql, what) {
    try {
      this.apply(sql);
    } catch (error) {
      for (const { name, assumptions } of Object.values(this.models))
        if (sql.includes(name)) assumptions.push(`${what} was skipped (${/** @type {Error} */ (error).message})`);
    }
  }

  /** @type {(type_name: any) => Pick<Field, 'type' | 'is_list' | 'scale' | 'sql_type'>} */
  typed({ names, typmods, arrayBounds }) {
    const name = qualified(names_of(names).filter((part) => part !== 'pg_catalog'));
    const type = name in this.enums ? name : name === 'numeric' && typmods ? 'Decimal' : types.find(([pattern]) => pattern.test(name))?.[1] ?? 'String';
    return { type, is_list: Boolean(arrayBounds), scale: type === 'Float' ? null : type === 'Decimal' ? constant_of(typmods[1]) ?? 0 : 0, sql_type: name.replace(/^extensions\./, '') };
  }

  /** @type {(table: Table, definition: any) => void} */
  add_column(table, { colname, typeName, constraints = [] }) {
    table.fields[colname] = { ...this.typed(typeName), is_optional: true };
    if (table.fields[colname].sql_type === 'citext') table.assumptions.push(`a filter on ${table.name}.${colname} respects the letters' case`);
    if (/serial$/.test(String(names_of(typeName.names)))) table.fields[colname].default = { call: 'autoincrement' };
    for (const { Constraint } of constraints) this.add_constraint(table, Constraint, colname);
  }

  /** @type {(table: Table, column: string, expression: any) => void} */
  set_default(table, column, expression) {
    const field = table.fields[column];
    field.default = expression && default_of(expression, field);
    if (!expression || field.default) return;
    table.assumptions.push(`the default of ${table.name}.${column} is ${field.type === 'String' ? 'a random text' : 'null'}`);
    Object.assign(field, field.type === 'String' ? { default: { call: 'uuid' } } : { is_optional: true });
  }

  /** @type {(table: Table, constraint: any, column?: string) => void} */
  add_constraint(table, { contype, conname, raw_expr, keys, pktable, pk_attrs, fk_attrs, fk_del_action }, column = '') {
    const columns = keys || fk_attrs ? names_of(keys ?? fk_attrs) : [column];
    const name = (/** @type {string} */ ending) => conname ?? [table.name, ...ending === 'pkey' ? [] : columns, ending].filter(Boolean).join('_');
    const kind = contype.replace('CONSTR_', '');
    if (kind === 'NOTNULL' || kind === 'PRIMARY') for (const one of columns) table.fields[one].is_optional = false;
    if (kind === 'PRIMARY') this.add_key(table, name('pkey'), table.primary_key = columns);
    if (kind === 'UNIQUE') this.add_key(table, name('key'), columns);
    if (kind === 'DEFAULT') this.set_default(table, column, raw_expr);
    if (kind === 'IDENTITY') table.fields[column].default = { call: 'autoincrement' };
    if (kind === 'GENERATED') table.assumptions.push(`the generated column ${table.name}.${column} stays null`);
    if (kind === 'FOREIGN') add_foreign_key(table, name('fkey'), columns, this.models[name_of(pktable)], names_of(pk_attrs), delete_actions[fk_del_action] ?? 'Restrict');
    const condition = kind === 'CHECK' && condition_of(raw_expr);
    if (condition) table.checks[name('check') in table.checks && !conname ? name(`check${Object.keys(table.checks).length}`) : name('check')] = condition;
    else if (kind === 'CHECK' || kind === 'EXCLUSION') table.assumptions.push(`the constraint ${name(kind.toLowerCase())} is not enforced`);
    if (condition && condition[0] === 'in') table.fields[condition[1][0]].choices = condition[2].flat();
  }

  /** @type {(table: Table, name?: string) => void} */
  drop_constraint(table, name = '') {
    for (const constraints of [table.keys, table.partial_keys, table.checks]) delete constraints[name];
    if (table.fields[name]?.relation) delete table.fields[name];
  }

  /** @type {(table: Table, old: string, name?: string) => void} Without a new name, the column is dropped, and so are its constraints. */
  rename_column(table, old, name) {
    if (name) table.fields[name] = table.fields[old];
    delete table.fields[old];
    const relations = Object.fromEntries(Object.entries(table.fields).filter(([, { relation }]) => relation));
    for (const constraints of /** @type {Record<string, any>[]} */ ([table.keys, table.partial_keys, table.checks, relations])) {
      for (const [key, value] of Object.entries(constraints)) {
        const part = value.relation?.own ?? value;
        if (!JSON.stringify(part).includes(JSON.stringify(old))) continue;
        if (name) Object.assign(part, JSON.parse(JSON.stringify(part).replaceAll(JSON.stringify(old), JSON.stringify(name))));
        else this.drop_constraint(table, key);
      }
    }
  }
}

/** @type {(tools: import('./tools.mjs').Tools, files: string[]) => Promise<Schema>} */
export async function read_migrations(tools, files) {
  const parser = files.length > 0 ? tools.require('libpg-query') : undefined;
  await parser?.loadModule();
  const migrations = new Migrations(parser?.parseSync);
  for (const file of files) migrations.apply_or_note(read_source(file).replace(/^\\.*/gm, ''), `the file ${relative_path('', file).split('/').at(-1)}`);
  const { models, enums } = migrations;
  for (const { fields } of Object.values(models))
    for (const [name, { relation, type }] of Object.entries(fields)) if (relation && !(type in models)) delete fields[name];
  return { models, enums, provider: 'postgresql' };
}
