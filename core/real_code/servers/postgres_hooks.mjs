// Prepares the project's schema for the search, once its migrations have run: each table reports its
// writes, each function pauses between its statements, and the schema can no longer change.

import { timeouts, with_pauses, with_simulated_clock, without_timeouts } from './sql_text.mjs';

/**
 * @typedef {object} Traits  of a schema
 * @property {string} code  of its functions, views and deferrable keys, and the settings of its roles
 * @property {string[]} unpausable  the functions that can read and write data, but cannot pause
 * @property {FunctionWrite[]} writes
 * @property {boolean} has_deferred_triggers
 * @property {string[]} roles  that can log in
 */
/** @typedef {{ id: string, function_id: string, function_name: string, number: number, words: string[] }} FunctionWrite */

const functions_query = `
  SELECT p.oid, proname AS name, lanname AS language, prosrc AS body, prosqlbody IS NOT NULL AS is_parsed,
    provolatile AS volatility, pg_get_functiondef(p.oid) AS definition
  FROM pg_proc p JOIN pg_language l ON l.oid = prolang
  WHERE p.oid >= 16384 AND prokind IN ('f', 'p') AND probin IS NULL
    AND pronamespace NOT IN ('pg_catalog'::regnamespace, 'netsplit'::regnamespace)
    -- schema.mjs has replaced these random functions of extensions.
    AND NOT (prosqlbody IS NOT NULL AND proname ~ '^(gen_random|uuid_generate)_')`;

const traits_query = `SELECT
  concat((SELECT string_agg(setconfig::text, ' ') FROM pg_db_role_setting),
    (SELECT string_agg(pg_get_constraintdef(oid), ' ') FROM pg_constraint WHERE condeferrable AND contype IN ('p', 'u', 'x')),
    (SELECT string_agg(definition, ' ') FROM pg_views WHERE schemaname !~ '^(pg_|information_schema)')) AS code,
  EXISTS (SELECT FROM pg_trigger WHERE tgdeferrable AND NOT tgisinternal) AS has_deferred_triggers,
  ARRAY(SELECT rolname::text FROM pg_roles WHERE rolcanlogin AND NOT rolsuper) AS roles`;

// A command that changes nothing is allowed, such as CREATE TABLE IF NOT EXISTS.
const schema_guard = `
  CREATE FUNCTION netsplit.keep_schema() RETURNS event_trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF TG_EVENT = 'sql_drop' THEN PERFORM FROM pg_event_trigger_dropped_objects() WHERE NOT is_temporary;
    ELSE PERFORM FROM pg_event_trigger_ddl_commands() WHERE schema_name IS DISTINCT FROM 'pg_temp'; END IF;
    IF NOT FOUND THEN RETURN; END IF;
    RAISE INFO 'schema %', TG_TAG USING ERRCODE = 'NS000'; -- a function may catch the error
    RAISE 'the schema cannot change';
  END $$;
  CREATE EVENT TRIGGER netsplit_change ON ddl_command_end EXECUTE FUNCTION netsplit.keep_schema();
  CREATE EVENT TRIGGER netsplit_drop ON sql_drop EXECUTE FUNCTION netsplit.keep_schema()`;

/** @type {(table: string, column: string) => string} Removes the timeouts from a list of settings. */
const timeout_removal = (table, column) => `UPDATE ${table}
  SET ${column} = (SELECT array_agg(one) FROM unnest(${column}) one WHERE one !~ '^(${timeouts.join('|')})=')
  WHERE ${column}::text ~ '_timeout='`;

const conditional_triggers_query = `SELECT t.oid, proname AS name, tgrelid::regclass AS table,
    substring(pg_get_triggerdef(t.oid) FROM ' (?:BEFORE|AFTER) ((?:(?! ON ).)*)') AS events
  FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid WHERE tgqual IS NOT NULL`;

const id_of = (/** @type {string} */ function_name) =>
  `sql_${Buffer.from(function_name).toString('hex')}`;

/**
 * Returns the statement that reports a write, or the start of its function; see project/watched_calls.mjs.
 * @type {(writes: FunctionWrite[], function_name: string, words: string[]) => string}
 */
function report_of(writes, function_name, words) {
  const function_id = id_of(function_name);
  const id = words.length === 0 ? function_id : `sql_write_${writes.length}`;
  const number = 1 + writes.filter((one) => one.function_id === function_id).length;
  if (words.length > 0) writes.push({ id, function_id, function_name, number, words });
  return ` RAISE INFO 'reached ${id}' USING ERRCODE = 'NS000'; `;
}

/** @type {(admin: import('./postgres_server.mjs').Client, tables: import('./catalog.mjs').Table[]) => Promise<Traits>} */
export async function add_hooks(admin, tables) {
  /** @type {Traits} */
  const traits = { ...(await admin.query(traits_query)).rows[0], unpausable: [], writes: [] };
  const statements = [
    timeout_removal('pg_proc', 'proconfig'),
    timeout_removal('pg_db_role_setting', 'setconfig'),
  ];
  const { rows: functions } = await admin.query(functions_query);
  // A function that is not volatile sees one snapshot throughout, and writes nothing.
  const readers = functions
    .filter((/** @type {any} */ one) => one.volatility === 's')
    .map((/** @type {any} */ one) => one.name);
  for (const { oid, name, language, body, is_parsed, volatility, definition } of functions) {
    traits.code += definition.replace(/^[^(]+/, ''); // a name in the code is then a call
    if (is_parsed || !['plpgsql', 'sql'].includes(language)) {
      if (volatility === 'v') traits.unpausable.push(name);
      continue;
    }
    const simulated = without_timeouts(with_simulated_clock(body));
    const text =
      volatility === 'v'
        ? with_pauses(simulated, language, readers, (words) =>
            report_of(traits.writes, name, words),
          )
        : simulated;
    if (text !== body)
      statements.push(
        `UPDATE pg_proc SET prosrc = ${admin.escapeLiteral(text)} WHERE oid = ${oid}`,
      );
  }
  const { rows: partitions } = await admin.query(
    'SELECT oid::regclass AS sql FROM pg_class WHERE oid = ANY($1)',
    [tables.flatMap((table) => table.partitions)],
  );
  for (const { sql } of [...tables, ...partitions]) {
    statements.push(`CREATE TRIGGER netsplit_write BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON ${sql}
      EXECUTE FUNCTION netsplit.before_write()`);
  }
  for (const { sql } of tables) {
    statements.push(`CREATE CONSTRAINT TRIGGER netsplit_commit AFTER INSERT OR UPDATE OR DELETE ON ${sql}
      INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION netsplit.before_commit()`);
  }
  // The writes of a trigger must be reached even if its condition has always been false.
  for (const { oid, name, table, events } of (await admin.query(conditional_triggers_query)).rows) {
    statements.push(`CREATE TRIGGER netsplit_condition_${oid} BEFORE ${events} ON ${table}
      EXECUTE FUNCTION netsplit.report_function('${id_of(name)}')`);
  }
  // A scan of a whole table, which suits only a tiny one, would cause needless serialization failures.
  statements.push('ALTER DATABASE postgres SET enable_seqscan = off');
  // The administrator restores rows without triggers, and must never wait for a session.
  statements.push(
    schema_guard,
    'SET session_replication_role = replica',
    "SET lock_timeout = '10ms'",
  );
  await admin.query(statements.join(';'));
  return traits;
}
