// Applies the project's migrations to the private PostgreSQL, one statement at a time, as the role
// "postgres". A statement that fails is an error. The few that cannot affect any rows here, such as
// scheduling a job, are left out, and each of those becomes an assumption of the verdict.

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { InputError, project_root, relative_path } from '../project/input.mjs';
import * as migrations from '../project/migrations.mjs';
import { prisma_drift, prisma_sql, read_prisma_schema } from '../project/prisma_schema.mjs';
import { read_catalog } from './catalog.mjs';
import { DefaultGrants } from './supabase_grants.mjs';
import { with_simulated_clock } from './sql_text.mjs';

/** @typedef {import('../project/tools.mjs').Tools} Tools */
/** @typedef {import('../project/migrations.mjs').Migration} Migration */
/** @typedef {import('../project/prisma_schema.mjs').Schema} PrismaSchema */
/** @typedef {import('./postgres_server.mjs').Client} Client */
/** @typedef {{ sql: string, line: number, kind: string, node: any }} Statement */
/**
 * @typedef {object} Session
 * @property {Client} admin
 * @property {Client} owner
 * @property {Set<string>} added_roles  the migrations use them, but do not create them
 * @property {string[]} assumptions
 * @property {boolean} [lacks_vectors]  the type vector is only a stand-in
 */

/** `new` begins a file of tables that the migrations lack with this line. */
export const guess_marker = '-- TODO: this schema is a guess.';

const omitted_extensions = ['pg_graphql', 'pg_stat_statements', 'supabase_vault', 'pgsodium']
  .concat('pgjwt', 'pg_cron', 'pg_net', 'pgaudit', 'pgtap', 'plpgsql_check', 'hypopg')
  .concat('index_advisor');
const omitted_schemas = /\b(cron|vault|pgsodium|graphql|graphql_public|net|supabase_functions)\b/;
const omissible_kinds = ['SelectStmt', 'DeleteStmt', 'GrantStmt', 'CreateTrigStmt'];
/** These reach files, the network or another database. The untrusted languages end with "u". */
const refused_extensions =
  /^(dblink|http|wrappers|adminpack|xml2|pg_background|aws_\w+|\w+_fdw|pl(sh|r|java|proxy)|(\w+_)?pl\w+u)$/;
/** The lines of psql and pg_dump that change nothing; \restrict only guards psql itself. */
const no_operations =
  /^(\\((un)?restrict|echo|set ON_ERROR_STOP)\b.*|SET transaction_timeout = 0;)$/gm;

/** Gives the project its new roles, and derives the extensions' random values from the seed. */
const adopt_new_objects = `DO $$ DECLARE statement text; BEGIN
  FOR statement IN
    SELECT format('GRANT %I TO postgres WITH ADMIN OPTION', rolname) FROM pg_roles
    WHERE oid >= 16384 AND NOT pg_has_role('postgres', oid, 'USAGE')
      AND NOT pg_has_role(oid, 'postgres', 'MEMBER')
    UNION ALL
    SELECT format('CREATE OR REPLACE FUNCTION %s RETURNS %s STRICT RETURN %s', oid::regprocedure,
      prorettype::regtype, CASE WHEN prorettype = 'uuid'::regtype THEN 'pg_catalog.gen_random_uuid()'
      ELSE '(SELECT string_agg(set_byte(''0'', 0, floor(netsplit.random_for_id() * 256)::int), '''') FROM generate_series(1, $1))' END)
    FROM pg_proc WHERE probin IS NOT NULL AND proname IN ('gen_random_uuid', 'gen_random_bytes',
      'uuid_generate_v1', 'uuid_generate_v1mc', 'uuid_generate_v4')
  LOOP EXECUTE statement; END LOOP; END $$`;

/** A column of this type keeps its text, but has none of the operators of pgvector. */
const vector_type = `CREATE TYPE vector;
  CREATE FUNCTION netsplit.vector_in(cstring) RETURNS vector STRICT IMMUTABLE LANGUAGE internal AS 'textin';
  CREATE FUNCTION netsplit.vector_out(vector) RETURNS cstring STRICT IMMUTABLE LANGUAGE internal AS 'textout';
  CREATE TYPE vector (INPUT = netsplit.vector_in, OUTPUT = netsplit.vector_out,
    TYPMOD_IN = varchartypmodin, TYPMOD_OUT = varchartypmodout, LIKE = text)`;

/** @type {(migration: Migration, line: number) => string} */
const place_of = ({ file, is_generated }, line) =>
  relative_path('', file) + (is_generated ? '' : `:${line}`);

/** @type {(sql: string) => string} */
const shortened = (sql) => sql.replace(/\s+/g, ' ').replace(/^(.{120}).{4,}/, '$1…');

/** @type {(place: string, sql: string, why: string, advice?: string) => InputError} */
function failure(place, sql, why, advice = `fix the migrations, or ${migrations.dump_advice}`) {
  return new InputError(
    `${place}: the migration fails: ${why}\n  ${shortened(sql)}\nTo continue, ${advice}.`,
  );
}

/** @type {(tools: Tools, migration: Migration) => Statement[]} */
function statements_of(tools, migration) {
  // A dump creates the schema public although it exists, and a migration may have dropped it.
  const text = `${migration.sql}\n`
    .replace(no_operations, '')
    .replace(/^CREATE SCHEMA public;$/gm, 'CREATE SCHEMA IF NOT EXISTS public;');
  let parsed;
  try {
    parsed = text.trim() ? tools.require('libpg-query').parseSync(text).stmts : [];
  } catch (/** @type {any} */ error) {
    const lines = text.split('\n');
    const before = [...text].slice(0, error.sqlDetails?.cursorPosition).join('');
    const line = before.trimEnd().split('\n').length + Number(/\n *$/.test(before));
    const copy = lines.slice(0, line).findIndex((one) => /^COPY .* FROM stdin;/i.test(one));
    if (copy < 0) throw failure(place_of(migration, line), lines[line - 1] ?? '', error.message);
    const advice = 'dump with "pg_dump --schema-only", and write the data in the option rows';
    throw failure(place_of(migration, copy + 1), lines[copy], 'COPY is not supported', advice);
  }
  const bytes = Buffer.from(text);
  let [line, counted] = [1, 0];
  return parsed.map((/** @type {any} */ { stmt, stmt_location: start = 0, stmt_len: size }) => {
    for (; counted < start; ++counted) line += Number(bytes[counted] === 10);
    const [[kind, node]] = Object.entries(stmt);
    return {
      sql: bytes.toString('utf8', start, size ? start + size : undefined),
      line,
      kind,
      node,
    };
  });
}

/** @type {(statement: Statement) => string | undefined} The extension that it is about. */
function extension_of({ kind, node }) {
  if (kind === 'CreateExtensionStmt' || kind === 'AlterExtensionStmt') return node.extname;
  if ((node.objtype ?? node.removeType ?? node.objectType) !== 'OBJECT_EXTENSION') return undefined;
  return (node.object ?? node.objects[0]).String.sval;
}

/** @type {(session: Session, statement: Statement, place: string) => Promise<void>} */
async function add_missing_roles({ owner, added_roles, assumptions }, { kind, node }, place) {
  if (kind === 'DropRoleStmt') return;
  for (const [, json] of JSON.stringify(node).matchAll(/"rolename":("(?:[^"\\]|\\.)*")/g)) {
    const name = JSON.parse(json);
    if (['postgres', 'anon', 'authenticated', 'service_role'].includes(name)) continue;
    if ((await owner.query('SELECT FROM pg_roles WHERE rolname = $1', [name])).rowCount) continue;
    await owner.query(`CREATE ROLE ${owner.escapeIdentifier(name)} ROLE postgres`);
    added_roles.add(name);
    assumptions.push(`${place} uses the role ${name}, which "postgres" stands for`);
  }
}

/** @type {(session: Session, statement: Statement, place: string) => Promise<void>} */
async function execute(session, statement, place) {
  const { admin, owner, added_roles, assumptions } = session;
  const { sql, kind, node } = statement;
  const leave_out = () => void assumptions.push(`${place} was left out: ${shortened(sql)}`);
  const extension = extension_of(statement);
  if (extension && omitted_extensions.includes(extension)) return leave_out();
  if (extension && refused_extensions.test(extension)) {
    const why = `the extension ${extension} could reach files, the network or another database`;
    throw failure(place, sql, why, 'name a schema without it with the option schema');
  }
  try {
    await add_missing_roles(session, statement, place);
    const new_owner = node.newowner ?? node.cmds?.[0].AlterTableCmd?.newowner;
    if (added_roles.has(new_owner?.rolename)) return;
    // Only a superuser can give a role a setting that no loaded module defines, such as PostgREST's.
    if (kind === 'AlterRoleSetStmt' && node.setstmt.name?.includes('.'))
      return void (await admin.query(sql));
    if (!extension) return void (await owner.query(with_simulated_clock(sql)));
    const [{ name }] = (await owner.query('SELECT quote_ident(current_schema()) AS name')).rows;
    const in_schema = `SET LOCAL search_path = ${name ?? 'public'};`;
    const available = await admin.query('SELECT FROM pg_available_extensions WHERE name = $1', [
      extension,
    ]);
    if (extension !== 'vector' || available.rowCount)
      return void (await admin.query(`${in_schema} ${sql}`));
    if (session.lacks_vectors) return;
    session.lacks_vectors = true;
    assumptions.push(
      'pgvector is not installed, so a vector is only text, without indexes and operators',
    );
    const schema = node.options?.find((/** @type {any} */ one) => one.DefElem.defname === 'schema')
      ?.DefElem.arg.String.sval;
    await admin.query(
      `${schema ? `SET LOCAL search_path = ${admin.escapeIdentifier(schema)};` : in_schema} ${vector_type}`,
    );
  } catch (/** @type {any} */ error) {
    const is_omissible =
      omissible_kinds.includes(kind) || (kind === 'DoStmt' && !/\b(create|alter)\s/i.test(sql));
    const missing = /^(?:schema|relation) "(\w+)(?:\..*)?" does not exist/.exec(error.message);
    const is_schema = error.code === '3F000' || error.message.includes('.');
    if (is_omissible && is_schema && omitted_schemas.test(missing?.[1] ?? '')) return leave_out();
    const needs_vectors = session.lacks_vectors && /vector|hnsw|ivfflat/.test(error.message);
    if (needs_vectors && (kind === 'CreateFunctionStmt' || (kind === 'IndexStmt' && !node.unique)))
      return leave_out();
    if (!extension || !['0A000', '58P01'].includes(error.code))
      throw failure(place, sql, error.message);
    const version = parseInt((await admin.query('SHOW server_version')).rows[0].server_version);
    const advice = `install the extension for PostgreSQL ${version}, or name a schema without it with the option schema`;
    throw failure(place, sql, error.message, advice);
  }
}

/** @type {(statement: Statement) => boolean} Most tools run a whole file in one transaction. */
const needs_transaction = ({ kind, node }) =>
  ['LockStmt', 'ConstraintsSetStmt'].includes(kind) ||
  node.is_local ||
  (node.oncommit ?? node.into?.onCommit) === 'ONCOMMIT_DROP';

/** @type {(tools: Tools, session: Session, migration: Migration) => Promise<void>} */
async function apply(tools, session, migration) {
  const statements = statements_of(tools, migration);
  const commit = () =>
    session.owner.query('COMMIT').catch((/** @type {Error} */ error) => {
      throw failure(relative_path('', migration.file), 'COMMIT', error.message);
    });
  const begin = () => statements.some(needs_transaction) && session.owner.query('BEGIN');
  await begin();
  for (const statement of statements) {
    // The superuser sees only what is committed, and an error would abort the transaction.
    const creates = /\bcreate\s+(extension|role|user)\b/i.test(statement.sql);
    const is_separate = creates || extension_of(statement) || omitted_schemas.test(statement.sql);
    if (is_separate) await commit();
    await execute(session, statement, place_of(migration, statement.line));
    if (creates) await session.admin.query(adopt_new_objects);
    if (is_separate) await begin();
  }
  await commit();
  await session.owner.query('DISCARD ALL');
}

/** @type {(admin: Client, schema: PrismaSchema) => Promise<string[]>} */
async function missing_unique_keys(admin, schema) {
  const { tables } = await read_catalog(admin, schema);
  return schema.datamodel.models.flatMap(({ name, fields, uniqueFields }) => {
    const table = tables.find(({ label, kind }) => label === name && kind === 'table');
    if (!table) return [];
    const label_of = (/** @type {string} */ column) =>
      table.columns.find((one) => one.name === column)?.label;
    const present = [table.primary_key, ...table.unique_keys].map((key) =>
      key.map(label_of).sort().join(),
    );
    const single = fields.flatMap((/** @type {any} */ one) => (one.isUnique ? [[one.name]] : []));
    return [...single, ...uniqueFields]
      .filter((key) => !present.includes([...key].sort().join()))
      .map((key) => `${name}(${key}) is not unique, because no migration creates Prisma's key`);
  });
}

/**
 * @typedef {object} SchemaSource
 * @property {string} route
 * @property {string | string[]} [path]  the option schema, resolved
 * @property {PrismaSchema | null} [prisma_schema]
 * @property {boolean} [uses_supabase]
 */

/**
 * Reads all files of the schema, which needs no server.
 * @param {Tools} tools
 * @param {SchemaSource} project
 */
export function read_schema(tools, { route, path, ...project }) {
  const paths = [path ?? []].flat();
  const prisma_path = paths.find(migrations.is_prisma_schema);
  const prisma =
    project.prisma_schema ??
    (prisma_path ? read_prisma_schema(tools, project_root(route), prisma_path) : null);
  const of_prisma = () =>
    prisma?.provider === 'postgresql'
      ? migrations.prisma_migrations(tools, route, prisma.folder)
      : [];
  if (!path) {
    const found = prisma ? of_prisma() : migrations.find_migrations(tools, route);
    return { prisma, found, assumptions: migrations.unapplied_files(route, found) };
  }
  const found = paths.filter((one) => one !== prisma_path).flatMap(migrations.named_migrations);
  const [unapplied] = prisma_path && found.length === 0 ? of_prisma() : [];
  const assumption = (/** @type {Migration} */ { file }) =>
    `the tables come from Prisma's schema alone, without ${relative_path('', file)} and the other migrations`;
  return { prisma, found, assumptions: unapplied ? [assumption(unapplied)] : [] };
}

/**
 * @param {Tools} tools
 * @param {import('./postgres_server.mjs').Postgres} postgres
 * @param {SchemaSource} project
 * @returns {Promise<{ files: string[], assumptions: string[] }>} the files' paths are absolute
 */
export async function create_schema(tools, postgres, project) {
  const { prisma, found, assumptions } = read_schema(tools, project);
  const { admin } = postgres;
  const is_supabase = project.uses_supabase || found.some(migrations.is_for_supabase);
  if (is_supabase) {
    await admin.query(readFileSync(new URL('supabase.sql', import.meta.url), 'utf8'));
    await admin.query(adopt_new_objects);
  }
  const owner = await postgres.connect();
  for (const { file } of found.filter(({ sql }) => sql.startsWith(guess_marker)))
    assumptions.push(`the schema in ${relative_path('', file)} is a guess, without your real keys`);
  const session = { admin, owner, added_roles: new Set(), assumptions };
  try {
    await owner.query('SET seed TO -0.7109');
    const grants = is_supabase ? new DefaultGrants(owner, found) : undefined;
    for (const migration of found) {
      await grants?.prepare(migration, migration.sql.startsWith(guess_marker));
      await apply(tools, session, migration);
    }
    await grants?.restore();
    if (project.uses_supabase) assumptions.push(...(grants?.assumptions() ?? []));
    if (!prisma) return { files: found.map(({ file }) => file), assumptions };

    const file = prisma.files[0][0];
    const sql = await (found.length
      ? prisma_drift(tools, prisma, owner).catch(({ message }) => {
          throw new InputError(
            `the migrations in ${relative_path('', dirname(found[0].file))} lack a part of ${relative_path('', file)}, ` +
              `which Prisma cannot add (${message.split('\n')[0]}); name a complete SQL file with the option schema`,
          );
        })
      : prisma_sql(tools, prisma));
    await apply(tools, session, { file, sql, is_generated: true });
    if (found.length > 0) {
      const why = `the migrations lag behind ${relative_path('', file)}`;
      if (sql) assumptions.push(`${why}, so the rest was applied as by "prisma db push"`);
      assumptions.push(...(await missing_unique_keys(admin, prisma)));
    }
    return { files: [...found.map((one) => one.file), ...(sql ? [file] : [])], assumptions };
  } finally {
    await owner.end();
  }
}
