// Reads the models of a Prisma schema. The connection's URL and all else stay behind.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { folders_above, InputError, is_file, read_source, relative_path } from './input.mjs';

/**
 * @typedef {object} Field
 * @property {string} type  a scalar type, an enum or a model
 * @property {boolean} is_list
 * @property {boolean} is_optional
 * @property {{ value: any } | { call: string, offset_ms?: number }} [default]
 * @property {string} [sql_type]
 * @property {string[]} [choices]  the values that a check allows
 * @property {boolean} [is_updated_at]
 * @property {number | null} scale  the digits after the point; null for a float
 * @property {Relation} [relation]
 */
/**
 * @typedef {object} Relation  both lists are empty for an implicit many-to-many relation
 * @property {string[]} own  the columns of this model
 * @property {string[]} other  the columns of the related model
 * @property {boolean} holds_key  this model has the foreign key
 * @property {string} onDelete
 * @property {string} name
 */
/**
 * @typedef {object} Model
 * @property {string} name
 * @property {string} client_name  as in prisma.orderItem
 * @property {Record<string, Field>} fields
 * @property {Record<string, string[]>} keys  the columns of each unique key, by its name in `where`
 * @property {string[]} [primary_key]  this and the following are only for Supabase
 * @property {Record<string, { columns: string[], where: any[], caseless?: string[] }>} [partial_keys]
 * @property {Record<string, any[]>} [checks]  the expression of each constraint
 * @property {string[]} [assumptions]  what a verdict says if the handler uses the table
 * @property {boolean} [is_untyped]
 * @property {boolean} [has_all_keys]
 */
/** @typedef {{ models: Record<string, Model>, enums: Record<string, string[]>, provider: string, output?: string }} Schema */

/** @type {(node: any) => any} */
function value_of(node) {
  if (node?.type === 'array') return (node.args ?? []).map(value_of);
  if (node?.type === 'function') return { call: node.name, argument: value_of(node.params?.[0]) };
  return typeof node === 'string' && node.startsWith('"') ? JSON.parse(node) : node;
}

/** @type {(attribute: any) => Record<string, any>} The unnamed argument has the key "first". */
const arguments_of = (attribute) => Object.fromEntries((attribute?.args ?? []).map((/** @type {any} */ { value }, /** @type {number} */ i) =>
  value?.type === 'keyValue' ? [value.key, value_of(value.value)] : [i === 0 ? 'first' : 'second', value_of(value)]));

/** @type {(list: any[]) => string[]} A column may have options, as in `title(sort: Desc)`. */
const column_names = (list) => list.map((one) => one.call ?? one);

/** @type {(type: string, given: any) => Field['default']} */
function default_of(type, given) {
  if (given?.call) return { call: given.call === 'dbgenerated' && /uuid/.test(given.argument) ? 'uuid' : given.call };
  if (Array.isArray(given)) return { value: given.map((one) => /** @type {any} */ (default_of(type, one)).value) };
  if (type === 'Json') return { value: JSON.parse(given) };
  return { value: type === 'Boolean' ? String(given) === 'true' : ['Int', 'Float', 'BigInt'].includes(type) ? Number(given) : given };
}

/** @type {(node: any, model_names: string[]) => Field} */
function field_of({ fieldType, array, optional, attributes = [] }, model_names) {
  const attribute = (/** @type {string} */ name) => attributes.find((/** @type {any} */ one) => one.name === name);
  const type = typeof fieldType === 'string' ? fieldType : 'Unsupported';
  const scale = type === 'Float' ? null : type === 'Decimal' ? Number(arguments_of(attribute('Decimal')).second ?? 30) : 0;
  /** @type {Field} */
  const field = { type, is_list: Boolean(array), is_optional: Boolean(optional), scale };
  if (attribute('updatedAt')) field.is_updated_at = true;
  const { first, value = first } = arguments_of(attribute('default'));
  if (value !== undefined) field.default = default_of(type, value);
  if (model_names.includes(type)) {
    const { first: label = '', name = label, fields = [], references = [], onDelete } = arguments_of(attribute('relation'));
    field.relation = { name, own: fields, other: references, holds_key: fields.length > 0, onDelete: onDelete ?? (optional ? 'SetNull' : 'Restrict') };
  }
  return field;
}

/** @type {(node: any, model_names: string[]) => Model} */
function model_of({ name, properties }, model_names) {
  /** @type {Model} */
  const model = { name, client_name: name[0].toLowerCase() + name.slice(1), fields: {}, keys: {} };
  const is_key = (/** @type {any} */ attribute) => attribute.name === 'id' || attribute.name === 'unique';
  for (const node of properties) {
    if (node.type === 'field') {
      model.fields[node.name] = field_of(node, model_names);
      if (node.attributes?.some(is_key)) model.keys[node.name] = [node.name];
    } else if (node.type === 'attribute' && is_key(node)) {
      const { first, fields = first, name: key_name } = arguments_of(node);
      model.keys[key_name ?? column_names(fields).join('_')] = column_names(fields);
    }
  }
  return model;
}

/** @param {Record<string, Model>} models */
function link_back_relations(models) {
  for (const model of Object.values(models)) {
    for (const { type, relation } of Object.values(model.fields)) {
      if (!relation || relation.holds_key) continue;
      const opposite = Object.values(models[type].fields).find((field) =>
        field.type === model.name && field.relation?.holds_key && field.relation.name === relation.name)?.relation;
      Object.assign(relation, { own: opposite?.other ?? [], other: opposite?.own ?? [] });
    }
  }
}

/** @type {(path: string) => string[]} */
const schema_files = (path) => !statSync(path).isDirectory() ? [path]
  : readdirSync(path).sort().map((name) => join(path, name)).filter((one) => one.endsWith('.prisma') || statSync(one).isDirectory()).flatMap(schema_files);

/** @type {(root: string) => string | undefined} */
function find_schema(root) {
  const named = ['prisma.config.ts', 'package.json'].map((name) => join(root, name)).filter(is_file)
    .map((file) => /\bschema"?\s*:\s*["']([^"']+)["']/.exec(read_source(file))?.[1] ?? '');
  // In a monorepo, another package has the schema.
  const packages = folders_above(join(root, 'package.json')).slice(0, 3).map((folder) => join(folder, 'packages')).filter((path) => existsSync(path) && !is_file(path))
    .flatMap((folder) => readdirSync(folder).sort().map((name) => join(folder, name)));
  const usual = [root, join(root, 'src'), ...packages].flatMap((folder) => ['prisma/schema.prisma', 'schema.prisma', 'prisma/schema'].map((name) => join(folder, name)));
  return [...named.filter((name) => name.includes('prisma')).map((name) => resolve(root, name)), ...usual].find(existsSync);
}

/** @type {(tools: import('./tools.mjs').Tools, root: string, path?: string) => Schema | null} */
export function read_prisma_schema(tools, root, path = find_schema(root)) {
  if (!path) return null;
  if (!existsSync(path)) throw new InputError(`${relative_path('', path)}: there is no such schema`);
  const files = schema_files(path).filter((file) => !/\.(sql|ts)$/.test(file));
  if (files.length === 0) return null;
  const blocks = files.flatMap((file) => {
    try {
      return tools.require('@mrleebo/prisma-ast').getSchema(read_source(file)).list.map((/** @type {any} */ block) => ({ ...block, file }));
    } catch (error) {
      const { token, message } = /** @type {any} */ (error);
      throw new InputError(`${relative_path('', file)}:${token?.startLine || 1}: the schema cannot be read: ${String(message).split('\n')[0]}`);
    }
  });
  const of_type = (/** @type {string} */ type) => blocks.filter((block) => block.type === type);
  const setting = (/** @type {any} */ block, /** @type {string} */ key) =>
    value_of(block?.assignments.find((/** @type {any} */ one) => one.key === key)?.value);
  const names = of_type('model').map(({ name }) => name);
  const models = Object.fromEntries(of_type('model').map((node) => [node.name, model_of(node, names)]));
  link_back_relations(models);
  const enums = Object.fromEntries(of_type('enum').map(({ name, enumerators }) =>
    [name, enumerators.filter((/** @type {any} */ one) => one.type === 'enumerator').map((/** @type {any} */ one) => one.name)]));
  const generator = of_type('generator').find((block) => /^prisma-client/.test(setting(block, 'provider')));
  const output = setting(generator, 'output');
  return {
    models, enums, provider: String(setting(of_type('datasource')[0], 'provider')).replace(/^postgres$/, 'postgresql'),
    output: typeof output === 'string' ? resolve(dirname(generator.file), output) : undefined,
  };
}
