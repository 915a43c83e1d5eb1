// Prepares the project's schema for the search, once its migrations have run: each table reports its
// writes, each function pauses between its statements, and the schema can no longer change.

import { with_pauses } from './sql_text.mjs';

/**
 * @typedef {object} Traits  of a schema
 * @property {string} code  of its functions, defaults and policies, and the settings of its roles
 * @property {string[]} unpausable  the functions that can read and write data, but cannot pause
 * @property {boolean} has_deferred_triggers
 * @property {string[]} roles  that can log in
 */

export const schema_change_code = 'NS001';

const functions_query = `
  SELECT p.oid, proname AS name, lanname AS language, prosrc AS body, prosqlbody IS NOT NULL AS is_parsed,
    provolatile = 'v' AS is_volatile, pg_get_functiondef(p.oid) AS definition
  FROM pg_proc p JOIN pg_language l ON l.oid = prolang
  WHERE p.oid >= 16384 AND prokind IN ('f', 'p') AND probin IS NULL
    AND pronamespace NOT IN ('pg_catalog'::regnamespace, 'netsplit'::regnamespace)`;

const traits_query = `SELECT
  concat((SELECT string_agg(setconfig::text, ' ') FROM pg_db_role_setting),
    (SELECT string_agg(definition, ' ') FROM pg_views WHERE schemaname !~ '^(pg_|information_schema)')) AS code,
  EXISTS (SELECT FROM pg_trigger WHERE tgdeferrable AND NOT tgisinternal) AS has_deferred_triggers,
  ARRAY(SELECT rolname::text FROM pg_roles WHERE rolcanlogin AND NOT rolsuper) AS roles`;

// A command that changes nothing is allowed, such as CREATE TABLE IF NOT EXISTS.
const schema_guard = `
  CREATE FUNCTION netsplit.keep_schema() RETURNS event_trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF TG_EVENT = 'sql_drop' THEN PERFORM FROM pg_event_trigger_dropped_objects() WHERE NOT is_temporary;
    ELSE PERFORM FROM pg_event_trigger_ddl_commands() WHERE schema_name IS DISTINCT FROM 'pg_temp'; END IF;
    IF FOUND THEN RAISE '%', TG_TAG USING ERRCODE = '${schema_change_code}'; END IF;
  END $$;
  CREATE EVENT TRIGGER netsplit_change ON ddl_command_end EXECUTE FUNCTION netsplit.keep_schema();
  CREATE EVENT TRIGGER netsplit_drop ON sql_drop EXECUTE FUNCTION netsplit.keep_schema()`;

/** @type {(admin: import('./postgres_server.mjs').Client, tables: import('./catalog.mjs').Table[]) => Promise<Traits>} */
export async function add_hooks(admin, tables) {
  /** @type {Traits} */
  const traits = { ...(await admin.query(traits_query)).rows[0], unpausable: [] };
  const statements = [];
  for (const one of (await admin.query(functions_query)).rows) {
    traits.code += one.definition;
    // Any other function sees one snapshot throughout, and writes nothing.
    if (!one.is_volatile) continue;
    if (one.is_parsed || !['plpgsql', 'sql'].includes(one.language)) traits.unpausable.push(one.name);
    else statements.push(`UPDATE pg_proc SET prosrc = ${admin.escapeLiteral(with_pauses(one.body, one.language))} WHERE oid = ${one.oid}`);
  }
  const { rows: partitions } = await admin.query('SELECT oid::regclass AS sql FROM pg_class WHERE oid = ANY($1)', [
    tables.flatMap((table) => table.partitions),
  ]);
  for (const { sql } of [...tables, ...partitions]) {
    statements.push(`CREATE TRIGGER netsplit_write BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON ${sql}
      EXECUTE FUNCTION netsplit.before_write()`);
  }
  for (const { sql } of tables) {
    statements.push(`CREATE CONSTRAINT TRIGGER netsplit_commit AFTER INSERT OR UPDATE OR DELETE ON ${sql}
      INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION netsplit.before_commit()`);
  }
  // The administrator restores rows without triggers, and must never wait for a session.
  await admin.query([...statements, schema_guard, 'SET session_replication_role = replica'].join(';'));
  return traits;
}
