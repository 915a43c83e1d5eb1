// Finds the tables of a Supabase project: in its SQL files, or else in its generated types. Each table
// lists what had to be assumed about it.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { folders_above, is_file, project_root, read_source } from './input.mjs';
import { untyped_table } from '../process/stored_values.js';
import { add_foreign_key, new_table, read_migrations } from './sql_schema.mjs';

/** @typedef {import('./prisma_schema.mjs').Schema} Schema */

/** @type {Record<string, string>} */
const types = { string: 'String', number: 'Float', boolean: 'Boolean', Json: 'Json' };

/** @type {(folder: string, pattern: RegExp) => string[]} */
const files_in = (folder, pattern) => existsSync(folder) && statSync(folder).isDirectory()
  ? readdirSync(folder).sort().filter((name) => pattern.test(name)).map((name) => join(folder, name)).filter(is_file) : [];

/** @type {(root: string, route: string) => string[]} */
function sql_files(root, route) {
  const base = folders_above(route).find((folder) => existsSync(join(folder, 'supabase'))) ?? root;
  const folders = ['supabase/migrations', 'supabase/schemas', 'supabase', 'migrations', 'db/migrations', 'db', 'database', 'sql', 'scripts', '.'];
  const files = folders.map((folder) => files_in(join(base, folder), /(?<!\.down)\.sql$/))
    .find((list) => list.some((file) => /\bcreate\s+table\b/i.test(read_source(file)))) ?? [];
  const is_base = (/** @type {string} */ file) => Number(/[/\\](supabase.)?(schema|init|setup)\.sql$/.test(file));
  return files.sort((a, b) => is_base(b) - is_base(a));
}

/** @type {(root: string) => string | undefined} */
const types_file = (root) => ['.', 'src'].flatMap((top) => ['.', 'lib', 'types', 'utils', 'supabase', 'lib/supabase', 'lib/types', 'integrations/supabase']
  .flatMap((folder) => files_in(join(root, top, folder), /(database|supabase|types).*\.ts$/i))).find((file) => /\bTables: \{\s*\w+: \{\s*Row:/.test(read_source(file)));

/** @type {(schema: Schema, file: string) => void} The types name each column and foreign key, but no default or unique key. */
function add_typed_tables({ models }, file) {
  const tables = [...read_source(file).matchAll(/(\w+): \{\s*Row: \{([^{}]*)\}[;,\s]*Insert: \{([^{}]*)\}[^{}]*\{[^{}]*\}[;,\s]*(?:Relationships: \[((?:\s*\{[^{}]*\},?)*))?/g)]
    .filter(([, name]) => !(name in models));
  for (const [, name, row, insert] of tables) {
    const table = models[name] = { ...new_table(name), has_all_keys: false, assumptions: [`${name} comes from the generated types, so it has no unique key but id`] };
    for (const [, column, text] of row.matchAll(/(\w+): ([^;\n]*(?:\n\s*\|[^;\n]*)*)/g)) {
      const [word] = text.replace(/^\s*\|/, '').split('|').map((part) => part.trim());
      const is_list = word.endsWith('[]');
      const type = /_at$/.test(column) && word === 'string' ? 'DateTime' : types[word.replace('[]', '')] ?? 'Any';
      const field = table.fields[column] = /** @type {import('./prisma_schema.mjs').Field} */ ({ type, is_list, is_optional: /\bnull\b/.test(text), scale: null });
      if (!new RegExp(`\\b${column}\\?:`).test(insert) || (field.is_optional && column !== 'created_at')) continue;
      field.default = column === 'id' ? { call: type === 'Float' ? 'autoincrement' : 'uuid' } : type === 'DateTime' ? { call: 'now' }
        : { value: is_list ? [] : { Float: 0, Boolean: false, Json: {} }[type] ?? '' };
      if ('value' in field.default) table.assumptions.push(`${name}.${column} defaults to ${JSON.stringify(field.default.value)}`);
    }
    if ('id' in table.fields) table.keys[`${name}_pkey`] = table.primary_key = ['id'];
  }
  for (const [, name, , , relationships = ''] of tables) {
    for (const [text] of relationships.matchAll(/\{[^{}]*\}/g)) {
      const value = (/** @type {string} */ key) => [...(new RegExp(`\\b${key}: (\\[[^\\]]*|.*)`).exec(text)?.[1] ?? '').matchAll(/\w+/g)].map(String);
      if (value('isOneToOne')[0] === 'true') models[name].keys[value('foreignKeyName')[0]] = value('columns');
      add_foreign_key(models[name], value('foreignKeyName')[0], value('columns'), models[value('referencedRelation')[0]], value('referencedColumns'), 'Restrict');
    }
  }
}

/**
 * @param {import('./tools.mjs').Tools} tools
 * @param {string} route
 * @param {string} [path]  from the option schema
 * @param {{ rows?: object, unique?: Record<string, (string | string[])[]> }} [options]
 * @returns {Promise<Schema>}
 */
export async function supabase_schema(tools, route, path, { rows = {}, unique = {} } = {}) {
  const root = project_root(route);
  const schema = await read_migrations(tools, !path ? sql_files(root, route) : path.endsWith('.sql') ? [path] : files_in(path, /\.sql$/));
  const typed = path?.endsWith('.ts') ? path : types_file(root);
  if (typed) add_typed_tables(schema, typed);
  for (const name of Object.keys({ ...rows, ...unique })) schema.models[name] ??= untyped_table(name);
  for (const [name, keys] of Object.entries(unique)) {
    const table = schema.models[name];
    for (const columns of keys.map((key) => [key].flat())) table.keys[`${name}_${columns.join('_')}_key`] = columns;
    table.assumptions = table.assumptions?.map((text) => text.endsWith(' id') ? `${text} and the keys in the test file` : text);
  }
  return schema;
}
