// Finds a project's SQL migrations, and orders them as their tools do. It knows the layouts of
// Prisma, Drizzle, Supabase, Flyway, dbmate, goose, golang-migrate and node-pg-migrate, and
// otherwise looks for SQL files in the customary folders.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { configured, drizzle_sql } from './drizzle_schema.mjs';
import { folders_above, InputError, is_file, is_folder, project_root } from './input.mjs';
import { read_exactly, read_source, relative_path } from './input.mjs';

/** @typedef {import('./tools.mjs').Tools} Tools */
/** @typedef {{ file: string, sql: string, is_generated?: boolean }} Migration */

export const dump_advice =
  'dump the real schema with "pg_dump --schema-only" or "supabase db dump", ' +
  'and name that file with the option schema';

const tool_folders = ['supabase/migrations', 'supabase/schemas'];
const other_folders = ['', 'src', 'db', 'src/db', 'lib/db', 'database', 'sql']
  .map((parent) => join(parent, 'migrations'))
  .concat('drizzle', 'supabase', 'db', 'src/db', 'lib/db', 'database', 'sql', 'scripts', '.');

/** @type {(folder: string) => string[]} Without hidden files, such as the "._001.sql" of macOS. */
const paths_in = (folder) =>
  (is_folder(folder) ? readdirSync(folder) : [])
    .filter((name) => !name.startsWith('.'))
    .map((name) => join(folder, name));

const is_sql = (/** @type {string} */ path) => /\.sql$/i.test(path);

/** @type {(folder: string, tool: string) => string | undefined} */
const config_of = (folder, tool) =>
  ['ts', 'mts', 'js', 'mjs', 'cjs', 'json']
    .map((extension) => join(folder, `${tool}.config.${extension}`))
    .find(is_file);

/** @type {(name: string) => string} Short numbers sort by their value, and timestamps as text. */
function sort_key(name) {
  const rank = /^(supabase.)?(schema|init|setup)\.sql$/.test(name) ? 0 : /^R__/.test(name) ? 2 : 1;
  return rank + name.replace('__', ' ').replace(/\d+/g, (digits) => digits.padStart(8, '0'));
}

/** @type {(folder: string) => string[]} In order, and without the files that undo a migration. */
function sql_files(folder) {
  const journal = join(folder, 'meta', '_journal.json');
  if (is_file(journal)) {
    const tags = [...read_source(journal).matchAll(/"tag":\s*"([^"]*)"/g)];
    return tags.map(([, tag]) => join(folder, `${tag}.sql`));
  }
  const undoes = (/** @type {string} */ file) =>
    /^U[\d._]+__/.test(basename(file)) ||
    /\.(down|undo)\./i.test(basename(file)) ||
    (file.endsWith('down.sql') && is_file(file.replace(/down\.sql$/, 'up.sql')));
  return paths_in(folder)
    .sort((a, b) => (sort_key(basename(a)) < sort_key(basename(b)) ? -1 : 1))
    .flatMap((path) => [path, join(path, 'migration.sql'), join(path, 'up.sql')])
    .filter((file) => is_sql(file) && is_file(file) && !undoes(file));
}

/** @type {(folder: string) => void} */
function refuse_scripts(folder) {
  const script = paths_in(folder).find((path) => /^\d.*\.[cm]?[jt]s$/.test(basename(path)));
  if (!script || basename(folder) !== 'migrations') return;
  const why = 'only migrations in SQL can be applied';
  throw new InputError(`${relative_path('', script)}: ${why}; ${dump_advice}`);
}

/** @type {(file: string) => Migration} Blanks the section that undoes the migration. */
function read_migration(file) {
  if (!is_file(file)) throw new InputError(`cannot find the migration ${relative_path('', file)}`);
  const marker = /^--\s*(?:(?:migrate:|\+goose |\+migrate )(up|down)\b|(up|down) migration\s*$)/i;
  const lines = read_exactly(file).split('\n');
  const directions = lines.map((line) => marker.exec(line)?.slice(1).join('').toLowerCase());
  if (!directions.includes('up')) return { file, sql: lines.join('\n') };
  let direction = 'up';
  for (const i of lines.keys()) {
    direction = directions[i] ?? direction;
    if (direction === 'down') lines[i] = '';
  }
  return { file, sql: lines.join('\n') };
}

/** @type {(folder: string) => Migration[]} */
function read_folder(folder) {
  refuse_scripts(folder);
  return sql_files(folder).map(read_migration);
}

/** @type {(path: string) => Migration[]} For the option schema. */
export function named_migrations(path) {
  const found = is_sql(path) ? [read_migration(path)] : read_folder(path);
  if (found.length > 0) return found;
  const expected = 'expected a SQL file, a folder of SQL files or a Prisma schema';
  throw new InputError(`schema: ${relative_path('', path)}: ${expected}; ${dump_advice}`);
}

/** @type {(tools: Tools, route: string, schema_folder: string) => Migration[]} */
export function prisma_migrations(tools, route, schema_folder) {
  const above = [schema_folder, dirname(schema_folder), project_root(route)];
  const config = above.map((folder) => config_of(folder, 'prisma')).find(Boolean);
  const [path] = config ? configured(tools, config, 'path') : [];
  const folders = [
    config && path ? resolve(dirname(config), path) : join(schema_folder, 'migrations'),
    ...above.slice(1).map((folder) => join(folder, tool_folders[0])),
  ];
  return folders.map(read_folder).find((list) => list.length > 0) ?? [];
}

/** @type {(route: string) => string[][]} The project's folders, and then a monorepo's packages. */
function places_to_search(route) {
  const above = folders_above(route);
  const is_top = (/** @type {string} */ folder) =>
    ['.git', 'pnpm-workspace.yaml', 'supabase'].some((name) => existsSync(join(folder, name))) ||
    (is_file(join(folder, 'package.json')) &&
      read_source(join(folder, 'package.json')).includes('"workspaces"'));
  const first = above.indexOf(project_root(route));
  const is_last = (/** @type {string} */ folder, /** @type {number} */ i) =>
    i >= first && is_top(folder);
  const own = above.slice(first, Math.max(first, above.findIndex(is_last)) + 1);
  const packages = ['packages', 'apps'].flatMap((name) => paths_in(join(own.at(-1) ?? '', name)));
  return [...own.map((folder) => [folder]), packages.filter((folder) => !own.includes(folder))];
}

/** @type {(pattern: RegExp) => (file: string) => boolean} */
const mentions = (pattern) => (file) => pattern.test(read_source(file));
const creates_table = mentions(/\bcreate\s+(unlogged\s+)?table\b/i);
const changes_schema = mentions(/^\s*(create|alter)\s/im);

/** @type {(tools: Tools, base: string) => Migration[]} */
function migrations_in(tools, base) {
  const has_tables = (/** @type {string} */ name) =>
    sql_files(join(base, name)).some(creates_table);
  const config = config_of(base, 'drizzle');
  const output = config && resolve(base, configured(tools, config, 'out')[0] ?? 'drizzle');
  if (output && sql_files(output).length > 0) return read_folder(output);
  if (config && !tool_folders.some(has_tables)) {
    const sql = drizzle_sql(tools, config, [...tool_folders, ...other_folders].some(has_tables));
    if (sql) return [{ file: config, sql, is_generated: true }];
  }
  const name = [...tool_folders, ...other_folders].find(has_tables);
  if (name === undefined) return [];
  // Another folder may also hold queries and sample data.
  return read_folder(join(base, name)).filter(
    ({ file }) =>
      name.endsWith('migrations') || /^V?\d/.test(basename(file)) || changes_schema(file),
  );
}

/** @type {(tools: Tools, route: string) => Migration[]} */
export function find_migrations(tools, route) {
  const places = places_to_search(route);
  for (const bases of places) {
    const found = bases.map((base) => migrations_in(tools, base)).filter((list) => list.length > 0);
    if (found.length === 1) return found[0];
    if (found.length === 0) continue;
    const folders = found.map(([{ file }]) => relative_path('', dirname(file))).join(' and ');
    throw new InputError(`${folders} each have a schema: name one with the option schema`);
  }
  for (const base of places.flat())
    for (const name of other_folders) refuse_scripts(join(base, name));
  return [];
}

/** @type {(route: string, applied: Migration[]) => string[]} An assumption for each folder. */
export function unapplied_files(route, applied) {
  const done = new Set(applied.map(({ file }) => file));
  return [tool_folders[0], ...other_folders]
    .map((name) => sql_files(join(project_root(route), name)))
    .map((files) => files.filter((file) => !done.has(file) && changes_schema(file)))
    .filter((files) => files.length > 0)
    .map(([first, ...others]) => {
      const rest = others.length > 0 ? ` and ${others.length} more in its folder were` : ' was';
      return `${relative_path('', first)}${rest} not applied; see the option schema`;
    });
}

/** @type {(migration: Migration) => boolean} */
export const is_for_supabase = ({ file }) =>
  folders_above(file)
    .slice(0, 2)
    .some((folder) => basename(folder) === 'supabase');

/** @type {(path: string) => boolean} */
export const is_prisma_schema = (path) =>
  [path, ...paths_in(path)].some((one) => one.endsWith('.prisma'));
