// Reads a project's Prisma schema, and derives SQL from it, with the WebAssembly builds of Prisma 7's
// own parser and schema engine. A schema for Prisma 5 or 6 first loses what Prisma 7 rejects, such
// as the connection's URL.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  declared_version,
  InputError,
  is_file,
  is_folder,
  read_source,
  relative_path,
} from './input.mjs';
import { workspace_folders } from './workspaces.mjs';

/** @typedef {import('./tools.mjs').Tools} Tools */
/** @typedef {{ query: (statement: any) => Promise<any> }} Client */
/** @typedef {[path: string, text: string]} File */
/** @typedef {{ file_name: string, start: number, end: number, text: string, is_warning: boolean }} Diagnostic */
/**
 * @typedef {object} Field  of a scalar or an enum type
 * @property {string} name
 * @property {string} column
 * @property {string} type
 * @property {boolean} is_updated_at
 * @property {boolean} has_default
 */
/** @typedef {{ name: string, client_name: string, schema: string, table: string, fields: Field[] }} Model */
/**
 * @typedef {object} Schema
 * @property {string} folder  in which the folder "migrations" would be
 * @property {string} provider  as the project declares it
 * @property {string} [output]  the folder of the generated client
 * @property {Model[]} models
 * @property {File[]} files  as Prisma 7 accepts them
 * @property {{ models: any[], enums: any[] }} datamodel  in Prisma's format, DMMF
 * @property {string[]} preview_features
 * @property {number} version  the major version of Prisma that the project is written for
 */

const nesting_max = 3;

/** @type {(path: string) => string[]} */
function schema_files(path) {
  if (!is_folder(path)) return is_file(path) && !/\.(sql|ts)$/i.test(path) ? [path] : [];
  return readdirSync(path)
    .filter((name) => name !== 'node_modules' && !name.startsWith('.'))
    .sort()
    .map((name) => join(path, name))
    .filter((one) => one.endsWith('.prisma') || (is_folder(one) && !is_generated(one)))
    .flatMap(schema_files);
}

/** A generated client holds a copy of the schema. */
const is_generated = (/** @type {string} */ folder) => is_file(join(folder, 'index.d.ts'));

/** @type {(folder: string) => string[]} The places of a package's schema. */
function usual_places(folder) {
  const named = ['prisma.config.ts', 'prisma.config.js', 'prisma.config.mjs', 'package.json']
    .map((name) => join(folder, name))
    .filter(is_file)
    .flatMap((file) => /\bschema"?\s*:\s*["']([^"']+)["']/.exec(read_source(file))?.[1] ?? [])
    .filter((name) => name.endsWith('.prisma') || is_folder(resolve(folder, name)));
  // A configuration may compute its path, so the whole folder counts.
  const usual = ['prisma/schema', 'prisma', 'prisma/schema.prisma', 'schema.prisma'];
  return [...named, ...usual].map((one) => resolve(folder, one));
}

/** @type {(path: string) => boolean} A folder may also hold one schema for each database. */
function is_one_schema(path) {
  const has_datasource = (/** @type {string} */ file) =>
    /^\s*datasource\s/m.test(read_source(file));
  return is_file(path) || schema_files(path).filter(has_datasource).length === 1;
}

/** @type {(folder: string, depth: number) => string[]} Those that have a configuration or a schema. */
function nested_folders(folder, depth) {
  const entries = readdirSync(folder, { withFileTypes: true });
  const has_file = entries.some(({ name }) => /^(prisma\.config\.\w+|schema\.prisma)$/.test(name));
  const is_project = entries.some(({ name }) => name === 'package.json');
  if (depth > 0 && is_project) return []; // it is another one
  const inner = entries
    .filter(
      (entry) =>
        depth < nesting_max && entry.isDirectory() && !/^(\.|node_modules$)/.test(entry.name),
    )
    .map(({ name }) => join(folder, name))
    .sort();
  return [
    ...(has_file && !is_generated(folder) ? [folder] : []),
    ...inner.flatMap((one) => nested_folders(one, depth + 1)),
  ];
}

/** @type {(root: string) => string | undefined} In a monorepo, another package has the schema. */
function find_schema(root) {
  const first_in = (/** @type {string[]} */ folders) =>
    folders.values().flatMap(usual_places).find(is_one_schema);
  const has_manifest = is_file(join(root, 'package.json'));
  return (
    first_in([root, join(root, 'src'), ...workspace_folders(root)]) ??
    first_in(has_manifest ? nested_folders(root, 0) : [])
  );
}

const obsolete = /^The datasource property `\w+` is no longer supported/;
const only_elsewhere =
  /^Native type|^Invalid argument for type|is not supported for postgresql|not supported (with|in|on|by) the current connector/;

/**
 * Edits the files where Prisma's diagnostics point, and keeps their lines.
 * @type {(parser: any, files: File[], features: string[], is_converted: boolean) => void}
 */
function adapt(parser, files, features, is_converted) {
  /** @type {(message: string, source: string) => string | undefined} */
  const replacement = (message, source) => {
    if (/^The preview feature .* is not known/.test(message)) return JSON.stringify(features);
    if (/Views cannot have primary keys/.test(message)) return source.replace('@id', '@unique');
    if (is_converted && /length argument is not supported/.test(message))
      return source.replace(/length:\s*\d+\s*,?/g, '').replaceAll('()', '');
    if (obsolete.test(message) || (is_converted && only_elsewhere.test(message))) return '';
  };
  for (;;) {
    /** @type {Diagnostic[]} */
    const diagnostics = JSON.parse(parser.lint(JSON.stringify(files)));
    const errors = diagnostics.filter((one) => !one.is_warning).sort((a, b) => b.start - a.start);
    if (errors.length === 0) return;
    /** @type {Map<File, number>} From this offset on, the file has changed. */
    const edited = new Map();
    let problem = '';
    for (const { file_name, start, end, text: message } of errors) {
      const file = files.find(([path]) => path === file_name) ?? files[0];
      const [path, text] = file;
      const source = text.slice(start, end);
      const better = replacement(message, source)?.trimEnd().concat(source.replace(/[^\n]/g, ''));
      problem = `${relative_path('', path)}:${text.slice(0, start).split('\n').length}: ${message}`;
      if (better === undefined || better === source || end > (edited.get(file) ?? end)) continue;
      file[1] = text.slice(0, start) + better + text.slice(end);
      edited.set(file, start);
    }
    if (edited.size === 0) throw new InputError(problem.split('\n')[0]);
  }
}

/** @type {(field: any) => Field} */
const field_of = ({ name, dbName, type, isUpdatedAt, hasDefaultValue }) => ({
  name,
  column: dbName ?? name,
  type,
  is_updated_at: isUpdatedAt,
  has_default: hasDefaultValue,
});

/**
 * Returns null if the project has no Prisma schema.
 * @param {Tools} tools
 * @param {string} root
 * @param {string} [path]  the option schema; if it holds only SQL, the usual places are searched
 * @param {boolean} [assume_postgres]  converts a schema for another database
 * @returns {Schema | null}
 */
export function read_prisma_schema(tools, root, path, assume_postgres = false) {
  if (path && !existsSync(path))
    throw new InputError(`${relative_path('', path)}: there is no such schema`);
  const place = path && schema_files(path).length > 0 ? resolve(path) : find_schema(root);
  if (!place) return null;
  const parser = tools.require('@prisma/prisma-schema-wasm');
  /** @type {File[]} */
  const files = schema_files(place).map((file) => [file, read_source(file)]);
  const { config } = JSON.parse(parser.get_config(JSON.stringify({ prismaSchema: files })));
  const { datasources, generators } = config;
  const provider = datasources[0]?.activeProvider;
  const is_converted = assume_postgres && provider !== 'postgresql';
  for (const file of is_converted ? files : [])
    file[1] = file[1].replace(new RegExp(`(provider\\s*=\\s*)"${provider}"`), '$1"postgresql"');
  const generator = generators.find((/** @type {any} */ one) =>
    /^prisma-client(-js|-ts)?$/.test(one.provider.value),
  );
  const preview_features = generator?.previewFeatures ?? [];
  adapt(parser, files, preview_features, is_converted);
  if (!provider) throw new InputError(`${relative_path('', place)}: the schema has no datasource`);

  /** @type {Schema['datamodel']} */
  const datamodel = JSON.parse(parser.get_datamodel(JSON.stringify({ prismaSchema: files })));
  const home = dirname(datasources[0].sourceFilePath);
  const output = generator?.output?.value;
  return {
    folder: [home, dirname(home)].find((one) => is_folder(join(one, 'migrations'))) ?? home,
    provider,
    output: output ? resolve(dirname(generator.sourceFilePath), output) : undefined,
    models: datamodel.models.map(({ name, dbName, schema, fields }) => ({
      name,
      client_name: name[0].toLowerCase() + name.slice(1),
      schema: schema ?? 'public',
      table: dbName ?? name,
      fields: fields.filter((/** @type {any} */ field) => field.kind !== 'object').map(field_of),
    })),
    files,
    datamodel,
    preview_features,
    version: declared_version([home, root], '@prisma/client|prisma') ?? 6,
  };
}

/** @type {Promise<any> | undefined} */
let schema_engine;

/** @type {(tools: Tools) => Promise<any>} The package's entry point needs a bundler. */
async function load_schema_engine(tools) {
  const path = /** @type {NodeJS.Require} */ (tools.require).resolve(
    '@prisma/schema-engine-wasm/schema_engine_bg',
  );
  const bindings = await import(pathToFileURL(path).href);
  const { instance } = await WebAssembly.instantiate(readFileSync(path.replace(/js$/, 'wasm')), {
    './schema_engine_bg.js': bindings,
  });
  const set_message = (/** @type {string} */ message) => {
    throw new InputError(`Prisma's schema engine has failed: ${message}`);
  };
  Object.assign(globalThis, { PRISMA_WASM_PANIC_REGISTRY: { set_message } });
  bindings.__wbg_set_wasm(instance.exports);
  /** @type {Function} */ (instance.exports.__wbindgen_start)();
  return bindings.SchemaEngine;
}

/** @type {(tools: Tools, client: Client) => Promise<object>} */
async function adapter_over(tools, client) {
  const { ColumnTypeEnum, bindMigrationAwareSqlAdapterFactory } = tools.require(
    '@prisma/driver-adapter-utils',
  );
  const factory = new (tools.require('@prisma/adapter-pg').PrismaPg)({});
  const adapter = await factory.connect();
  // The adapter rejects the type "char" of PostgreSQL's catalog, so it gets to see text.
  const { CHAR, TEXT } = tools.require('pg').types.builtins;
  const query_raw = adapter.queryRaw;
  adapter.queryRaw = async (/** @type {object} */ statement) => {
    /** @type {number[]} */
    let types = [];
    const query = async (/** @type {object} */ config) => {
      const { fields, rows } = await client.query(config);
      types = fields.map((/** @type {any} */ field) => field.dataTypeID);
      for (const field of fields) if (field.dataTypeID === CHAR) field.dataTypeID = TEXT;
      return { fields, rows };
    };
    const result = await query_raw.call(
      Object.create(adapter, { client: { value: { query } } }),
      statement,
    );
    for (const [i, type] of types.entries())
      if (type === CHAR) result.columnTypes[i] = ColumnTypeEnum.Character;
    return result;
  };
  factory.connect = async () => adapter;
  return bindMigrationAwareSqlAdapterFactory(factory);
}

/** @type {(tools: Tools, schema: Schema, client: Client, from: string) => Promise<string>} */
async function migration_to(tools, schema, client, from) {
  const SchemaEngine = await (schema_engine ??= load_schema_engine(tools));
  const adapter = await adapter_over(tools, client);
  const engine = await SchemaEngine.new({ datamodels: schema.files }, () => {}, adapter);
  const files = schema.files.map(([path, content]) => ({ path, content }));
  const { stdout } = await engine.diff({
    from: { tag: from, files, configDir: schema.folder },
    to: { tag: 'schemaDatamodel', files },
    script: true,
    exitCode: null,
    filters: { externalTables: [], externalEnums: [] },
  });
  return stdout;
}

/** @type {(tools: Tools, schema: Schema) => Promise<string>} The SQL that creates the schema. */
export function prisma_sql(tools, schema) {
  // The engine asks only whether the schema "public" exists, and for the server's version.
  const types = { exists: 16, version: 25, numeric_version: 23 };
  const fields = Object.entries(types).map(([name, dataTypeID]) => ({ name, dataTypeID }));
  const query = async () => ({ fields, rows: [[true, 'PostgreSQL 14.0', 140000]] });
  return migration_to(tools, schema, { query }, 'empty');
}

/**
 * If the migrated database lacks a table, a column or an enum's value, the project uses
 * `prisma db push`. The result is then the SQL of that command, except that it drops no table or
 * type. Otherwise it is empty, because the migrations may deliberately differ from the schema.
 * @type {(tools: Tools, schema: Schema, client: Client) => Promise<string>}
 */
export async function prisma_drift(tools, schema, client) {
  const { rows } = await client.query(`
    SELECT concat_ws('.', nspname, relname, attname) AS name
    FROM pg_attribute JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace n ON n.oid = relnamespace
    UNION ALL SELECT concat_ws('.', typname, enumlabel) FROM pg_enum JOIN pg_type t ON t.oid = enumtypid`);
  const present = new Set(rows.map((/** @type {any} */ row) => row.name));
  const needed = [
    ...schema.models.flatMap((one) =>
      one.fields.map(({ column }) => [one.schema, one.table, column]),
    ),
    ...schema.datamodel.enums.flatMap((one) =>
      one.values.map((/** @type {any} */ value) => [
        one.dbName ?? one.name,
        value.dbName ?? value.name,
      ]),
    ),
  ];
  if (needed.every((path) => present.has(path.join('.')))) return '';
  const sql = await migration_to(tools, schema, client, 'schemaDatasource');
  if (!/^-- (CreateTable|CreateEnum|AlterEnum)$|\bADD COLUMN\b/m.test(sql)) return '';
  const steps = sql.split(/^(?=-- [A-Z]\w+$)/m);
  return steps.filter((step) => !/^-- Drop(Table|Enum|Extension|View)\n/.test(step)).join('');
}
