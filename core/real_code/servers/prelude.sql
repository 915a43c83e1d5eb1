-- Makes a new PostgreSQL deterministic. Its clocks read settings that postgres_session.mjs sends
-- before each statement, and its UUIDs come from the seeded random().
--
-- A function reports each use of such an input with a message of the level INFO, which always reaches
-- the client, even if the transaction fails. postgres_session.mjs reads and removes these messages.
CREATE SCHEMA netsplit;
GRANT USAGE ON SCHEMA netsplit TO PUBLIC;

CREATE FUNCTION netsplit.time_of(setting text) RETURNS timestamptz STABLE LANGUAGE plpgsql AS $$
BEGIN
  RAISE INFO 'clock' USING ERRCODE = 'NS000';
  RETURN coalesce(nullif(current_setting(setting, true), ''), '2025-12-31 00:00:00Z');
END $$;

-- A built-in function is called by its number, so it must be renamed instead of replaced.
ALTER FUNCTION pg_catalog.now() RENAME TO real_now;
ALTER FUNCTION pg_catalog.transaction_timestamp() RENAME TO real_transaction_timestamp;
ALTER FUNCTION pg_catalog.statement_timestamp() RENAME TO real_statement_timestamp;
ALTER FUNCTION pg_catalog.clock_timestamp() RENAME TO real_clock_timestamp;
ALTER FUNCTION pg_catalog.age(timestamptz) RENAME TO real_age;
ALTER FUNCTION pg_catalog.age(timestamp) RENAME TO real_age;
ALTER FUNCTION pg_catalog.random() RENAME TO real_random;
ALTER FUNCTION pg_catalog.gen_random_uuid() RENAME TO real_gen_random_uuid;
ALTER FUNCTION pg_catalog.pg_sleep(float8) RENAME TO real_sleep;

CREATE FUNCTION pg_catalog.now() RETURNS timestamptz STABLE
  RETURN netsplit.time_of('netsplit.transaction_time');
CREATE FUNCTION pg_catalog.transaction_timestamp() RETURNS timestamptz STABLE RETURN now();
CREATE FUNCTION pg_catalog.statement_timestamp() RETURNS timestamptz STABLE
  RETURN netsplit.time_of('netsplit.statement_time');
CREATE FUNCTION pg_catalog.clock_timestamp() RETURNS timestamptz RETURN statement_timestamp();

-- sql_text.mjs turns each of these keywords into a call.
CREATE FUNCTION pg_catalog."current_timestamp"(int DEFAULT 6) RETURNS timestamptz STABLE
  RETURN CASE WHEN $1 = 0 THEN now()::timestamptz(0) ELSE now() END;
CREATE FUNCTION pg_catalog."localtimestamp"(int DEFAULT 6) RETURNS timestamp STABLE
  RETURN "current_timestamp"($1)::timestamp;
CREATE FUNCTION pg_catalog."current_time"(int DEFAULT 6) RETURNS timetz STABLE
  RETURN "current_timestamp"($1)::timetz;
CREATE FUNCTION pg_catalog."localtime"(int DEFAULT 6) RETURNS time STABLE
  RETURN "current_timestamp"($1)::time;
CREATE FUNCTION pg_catalog."current_date"() RETURNS date STABLE RETURN now()::date;
CREATE FUNCTION pg_catalog.age(timestamptz) RETURNS interval STABLE
  RETURN age("current_date"()::timestamptz, $1);
CREATE FUNCTION pg_catalog.age(timestamp) RETURNS interval STABLE
  RETURN age("current_date"()::timestamp, $1);

CREATE FUNCTION pg_catalog.random() RETURNS float8 LANGUAGE plpgsql AS $$
BEGIN
  RAISE INFO 'random' USING ERRCODE = 'NS000';
  RETURN real_random();
END $$;
-- Two requests may draw the same number, but never the same id.
CREATE FUNCTION netsplit.random_for_id() RETURNS float8 LANGUAGE plpgsql AS $$
BEGIN
  RAISE INFO 'id' USING ERRCODE = 'NS000';
  RETURN real_random();
END $$;
CREATE FUNCTION pg_catalog.gen_random_uuid() RETURNS uuid
  RETURN overlay(overlay(md5(netsplit.random_for_id()::text) PLACING '4' FROM 13) PLACING 'a' FROM 17)::uuid;

-- Newer versions have more functions that draw from the generator of random().
DO $$ DECLARE one record; BEGIN
  FOR one IN SELECT oid, proname, pronargs FROM pg_proc WHERE pronargs > 0
    AND proname IN ('random', 'random_normal')
  LOOP
    EXECUTE format('ALTER FUNCTION %s RENAME TO real_%s', one.oid::regprocedure, one.proname);
    EXECUTE format('CREATE FUNCTION pg_catalog.%s(%s) RETURNS %s LANGUAGE sql
        AS ''SELECT random(); SELECT real_%1$s(%4$s)''',
      one.proname, pg_get_function_arguments(one.oid), pg_get_function_result(one.oid),
      (SELECT string_agg('$' || i, ',') FROM generate_series(1, one.pronargs) i));
  END LOOP;
  IF to_regprocedure('uuidv7()') IS NULL THEN RETURN; END IF;
  ALTER FUNCTION pg_catalog.uuidv4() RENAME TO real_uuidv4;
  ALTER FUNCTION pg_catalog.uuidv7() RENAME TO real_uuidv7;
  ALTER FUNCTION pg_catalog.uuidv7(interval) RENAME TO real_uuidv7;
  CREATE FUNCTION pg_catalog.uuidv4() RETURNS uuid RETURN gen_random_uuid();
  CREATE FUNCTION pg_catalog.uuidv7(shift interval DEFAULT '0') RETURNS uuid
    RETURN (lpad(to_hex((1000 * extract(epoch FROM clock_timestamp() + shift))::int8), 12, '0')
      || '7' || substr(gen_random_uuid()::text, 16))::uuid;
END $$;

-- The search lets other requests run between any two statements anyway.
CREATE FUNCTION pg_catalog.pg_sleep(float8) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';

-- A pause passes two gates, which are advisory locks. The administrator keeps one of them closed at
-- all times, so resume() lets a session pass exactly one pause.
CREATE FUNCTION netsplit.gate(number int) RETURNS int IMMUTABLE RETURN 1314084944 + number;

CREATE FUNCTION netsplit.pause(reason text DEFAULT 'pause') RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('netsplit.pauses', true) IN ('functions', 'all') THEN
    RAISE INFO '%', reason USING ERRCODE = 'NS000';
    FOR number IN 1..2 LOOP
      PERFORM pg_advisory_lock(netsplit.gate(number), pg_backend_pid());
      PERFORM pg_advisory_unlock(netsplit.gate(number), pg_backend_pid());
    END LOOP;
  END IF;
  RETURN true;
END $$;

CREATE FUNCTION netsplit.resume(pid int) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  SET LOCAL lock_timeout = 0;
  PERFORM pg_advisory_lock(netsplit.gate(2), pid);
  WHILE pg_blocking_pids(pid) = '{}' LOOP PERFORM real_sleep(0.0001); END LOOP;
  PERFORM pg_advisory_unlock(netsplit.gate(1), pid);
  PERFORM pg_advisory_lock(netsplit.gate(1), pid);
  PERFORM pg_advisory_unlock(netsplit.gate(2), pid);
END $$;

-- A statement outside a transaction block pauses once between its writes and its commit.
CREATE FUNCTION netsplit.before_commit() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE INFO 'row %', TG_RELID USING ERRCODE = 'NS000';
  IF current_setting('netsplit.pauses', true) = 'all' THEN
    PERFORM netsplit.pause('commit'), set_config('netsplit.pauses', 'functions', true);
  END IF;
  RETURN NULL;
END $$;

CREATE FUNCTION netsplit.before_write() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE INFO 'write %', TG_RELID USING ERRCODE = 'NS000';
  RETURN NULL;
END $$;

CREATE FUNCTION netsplit.report_function() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE INFO 'reached %', TG_ARGV[0] USING ERRCODE = 'NS000';
  RETURN NULL;
END $$;

-- A session that waits for a lock looks for a deadlock at once, and then tells its client. The victim
-- is therefore always the session that closes the cycle.
ALTER DATABASE postgres SET deadlock_timeout = '1ms';
ALTER DATABASE postgres SET log_lock_waits = on;
ALTER DATABASE postgres SET client_min_messages = log;

CREATE ROLE postgres LOGIN CREATEROLE;
-- Since version 16, the creator of a role does not get its rights by default.
DO $$ BEGIN
  IF current_setting('createrole_self_grant', true) IS NOT NULL THEN
    ALTER ROLE postgres SET createrole_self_grant = 'set, inherit';
  END IF;
END $$;
ALTER DATABASE postgres OWNER TO postgres;
ALTER SCHEMA public OWNER TO postgres;
