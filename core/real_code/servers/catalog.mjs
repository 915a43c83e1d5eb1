// Reads the project's tables and functions from PostgreSQL's system catalogs, once the migrations
// have run. The result is plain JSON. It leaves out the objects of PostgreSQL, of extensions and of
// the schema "netsplit".

/**
 * @typedef {object} Column
 * @property {string} name
 * @property {string} label  the name, or the Prisma field
 * @property {string} type  as format_type() writes it
 * @property {string} base_type  pg_type.typname, through domains: "int4", "_text"
 * @property {boolean} is_nullable
 * @property {boolean} has_default  or is an identity
 * @property {boolean} is_generated  GENERATED ALWAYS AS (expression)
 * @property {{ name: string, dbName: string | null }[]} [enum_values]  Prisma may rename them
 * @property {string[]} [choices]  the values of an enum, or those that CHECK (... IN ...) allows
 */
/**
 * @typedef {object} ForeignKey
 * @property {string} name
 * @property {string[]} columns
 * @property {number} parent  the oid of a table
 * @property {string[]} parent_columns
 */
/**
 * @typedef {object} Table
 * @property {number} oid
 * @property {string} schema
 * @property {string} name
 * @property {string} sql  the name, quoted and qualified
 * @property {string} label  in the test file and reports: "orders", "auth.users" or a Prisma model
 * @property {'table' | 'view'} kind
 * @property {number[]} partitions  their oids; they are no tables of the catalog
 * @property {Column[]} columns
 * @property {string[]} primary_key
 * @property {string[][]} unique_keys  without the primary key, partial indexes and expressions
 * @property {ForeignKey[]} foreign_keys
 * @property {string[]} sequences  those of its defaults and identities, quoted and qualified
 * @property {boolean} has_row_security
 */
/**
 * @typedef {object} SqlFunction
 * @property {string} schema
 * @property {string} name
 * @property {string} sql  the name, quoted and qualified
 * @property {{ name: string, type: string, has_default: boolean, is_variadic: boolean }[]} parameters
 *   the inputs; an unnamed one has the name ""
 * @property {'void' | 'scalar' | 'row'} returns  any output parameter makes it a row
 * @property {boolean} returns_set
 * @property {number} [table]  the oid of the table whose rows it returns
 * @property {'immutable' | 'stable' | 'volatile'} volatility
 */
/** @typedef {{ tables: Table[], functions: SqlFunction[] }} Catalog */
/** @typedef {import('./postgres_server.mjs').Client} Client */
/** @typedef {import('../project/prisma_schema.mjs').Schema} PrismaSchema */
/** @typedef {import('../project/prisma_schema.mjs').Model} Model */

/** @type {(catalog: string, oid: string) => string} Needs the object's schema as `n`. */
const belongs_to_project = (catalog, oid) => `${oid} >= 16384 AND n.nspname <> 'netsplit'
  AND n.nspname NOT LIKE 'pg\\_%' AND NOT EXISTS (
    SELECT FROM pg_depend WHERE classid = '${catalog}'::regclass AND objid = ${oid} AND deptype = 'e')`;

/** @type {(table: string, numbers: string) => string} */
const column_names = (table, numbers) => `ARRAY(
  SELECT (SELECT attname FROM pg_attribute WHERE attrelid = ${table} AND attnum = number)
  FROM unnest(${numbers}) WITH ORDINALITY AS key(number, place) ORDER BY place)`;

const index_columns = column_names('indrelid', '(indkey::int2[])[0:indnkeyatts - 1]');

/** A query for the sequence of each column: its oid, the table's oid and the column's number. */
export const column_sequences = `
  SELECT seqrelid, adrelid AS attrelid, adnum AS attnum FROM pg_sequence
  JOIN pg_depend ON refclassid = 'pg_class'::regclass AND refobjid = seqrelid
  JOIN pg_attrdef d ON classid = 'pg_attrdef'::regclass AND objid = d.oid
  UNION SELECT seqrelid, refobjid, refobjsubid FROM pg_sequence
  JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid AND deptype = 'i'`;

const columns_query = `
  SELECT attname AS name, attname AS label, format_type(atttypid, atttypmod) AS type,
    base.typname AS base_type, NOT (attnotnull OR own.typnotnull) AS is_nullable,
    atthasdef OR attidentity <> '' OR own.typdefault IS NOT NULL AS has_default,
    attgenerated <> '' AS is_generated,
    CASE WHEN base.typtype = 'e' THEN ARRAY(
      SELECT enumlabel FROM pg_enum WHERE enumtypid = base.oid ORDER BY enumsortorder) END AS choices,
    ARRAY(SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'c'
        AND conrelid = attrelid AND conkey = ARRAY[attnum]
      UNION ALL SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE contypid = atttypid) AS checks
  FROM pg_attribute JOIN pg_type own ON own.oid = atttypid
  JOIN pg_type base ON base.oid = CASE WHEN own.typtype <> 'd' THEN own.oid ELSE (
    WITH RECURSIVE chain(type, parent) AS (SELECT own.oid, own.typbasetype
      UNION ALL SELECT oid, typbasetype FROM chain JOIN pg_type ON oid = parent)
    SELECT type FROM chain WHERE parent = 0) END
  WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum`;

const tables_query = `
  WITH used AS MATERIALIZED (${column_sequences})
  SELECT c.oid, nspname AS schema, relname AS name, format('%I.%I', nspname, relname) AS sql,
    CASE WHEN nspname = 'public' THEN relname::text ELSE nspname || '.' || relname END AS label,
    CASE WHEN relkind IN ('r', 'p') THEN 'table' ELSE 'view' END AS kind,
    ARRAY(SELECT relid::oid FROM pg_partition_tree(c.oid) WHERE level > 0 ORDER BY 1) AS partitions,
    (SELECT coalesce(json_strip_nulls(json_agg(one)), '[]') FROM (${columns_query}) one) AS columns,
    coalesce((SELECT to_json(${index_columns}) FROM pg_index
      WHERE indrelid = c.oid AND indisprimary), '[]') AS primary_key,
    to_json(ARRAY(SELECT to_json(${index_columns}) FROM pg_index
      WHERE indrelid = c.oid AND indisunique AND NOT indisprimary AND indpred IS NULL
        AND indexprs IS NULL ORDER BY indexrelid)) AS unique_keys,
    to_json(ARRAY(SELECT json_build_object('name', conname, 'parent', confrelid::int8,
        'columns', ${column_names('conrelid', 'conkey')},
        'parent_columns', ${column_names('confrelid', 'confkey')})
      FROM pg_constraint WHERE conrelid = c.oid AND contype = 'f' AND conparentid = 0
      ORDER BY conname)) AS foreign_keys,
    ARRAY(SELECT DISTINCT (pg_identify_object('pg_class'::regclass, seqrelid, 0)).identity
      FROM used WHERE attrelid = c.oid ORDER BY 1) AS sequences,
    relrowsecurity AS has_row_security
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p', 'v', 'm') AND NOT relispartition
    AND ${belongs_to_project('pg_class', 'c.oid')}
  ORDER BY nspname <> 'public', nspname, relname`;

const functions_query = `
  SELECT nspname AS schema, proname AS name, format('%I.%I', nspname, proname) AS sql,
    to_json(ARRAY(SELECT json_build_object('name', coalesce(name, ''), 'type', format_type(type, NULL),
        'has_default', row_number() OVER (ORDER BY place) > pronargs - pronargdefaults,
        'is_variadic', mode IS NOT DISTINCT FROM 'v')
      FROM unnest(coalesce(proallargtypes, proargtypes::oid[]), proargnames, proargmodes)
        WITH ORDINALITY AS parameter(type, name, mode, place)
      WHERE coalesce(mode, 'i') IN ('i', 'b', 'v') ORDER BY place)) AS parameters,
    CASE WHEN prorettype = 'void'::regtype THEN 'void'
      WHEN typtype = 'c' OR proargmodes::text[] && '{t,b,o}' THEN 'row' ELSE 'scalar' END AS returns,
    proretset AS returns_set, typrelid AS table,
    CASE provolatile WHEN 'i' THEN 'immutable' WHEN 's' THEN 'stable' ELSE 'volatile' END AS volatility
  FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace JOIN pg_type t ON t.oid = prorettype
  WHERE prokind = 'f' AND typname NOT IN ('trigger', 'event_trigger')
    AND ${belongs_to_project('pg_proc', 'p.oid')}
  ORDER BY nspname, proname, p.oid`;

/**
 * PostgreSQL prints `CHECK (status IN ('a', 'b'))` as `CHECK ((status = ANY (ARRAY['a'::text, ...])))`.
 * @param {string} check
 */
function choices_of(check) {
  const list = /^CHECK (?!.*\bNOT )[^=<>]* = ANY \(+ARRAY\[(.*?)\](\)::[\w ]+\[\])?\)+$/.exec(
    check,
  );
  if (!list) return undefined;
  const values = [...list[1].matchAll(/'((?:[^']|'')*)'|\b\d+(?:\.\d+)?\b/g)];
  return values.map(([number, text]) => text?.replaceAll("''", "'") ?? number);
}

/** @type {(prisma_schema: PrismaSchema | null | undefined, table: Table) => Model | undefined} */
export const model_of = (prisma_schema, { schema, name }) =>
  prisma_schema?.models.find((one) => one.table === name && one.schema === schema);

/**
 * @param {Client} admin
 * @param {PrismaSchema | null} prisma_schema
 * @returns {Promise<Catalog>}
 */
export async function read_catalog(admin, prisma_schema) {
  const tables = (await admin.query(tables_query)).rows;
  const functions = (await admin.query(functions_query)).rows;
  for (const table of tables) {
    const model = model_of(prisma_schema, table);
    if (model) table.label = model.name;
    else if (prisma_schema?.models.some(({ name }) => name === table.label))
      table.label = `${table.schema}.${table.name}`;
    for (const column of table.columns) {
      const field = model?.fields.find((one) => one.column === column.name);
      column.label = field?.name ?? column.name;
      const values = prisma_schema?.datamodel.enums.find(
        ({ name }) => name === field?.type,
      )?.values;
      if (values) column.enum_values = values;
      const choices = column.checks.map(choices_of).find(Boolean);
      if (choices) column.choices = choices;
      delete column.checks;
    }
  }
  for (const one of functions)
    if (!tables.some((/** @type {Table} */ { oid }) => oid === one.table)) delete one.table;
  return { tables, functions };
}
