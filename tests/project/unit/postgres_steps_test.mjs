// Drives PostgresSteps as the simulator does, on a private PostgreSQL. The last test compares its
// merged states with executions that merge nothing. NETSPLIT_LONG=1 runs many more programs there.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import test from 'node:test';
import { read_catalog } from '../../../core/real_code/servers/catalog.mjs';
import { Contents } from '../../../core/real_code/servers/contents.mjs';
import { PostgresReplay } from '../../../core/real_code/servers/postgres_replay.mjs';
import { start_postgres } from '../../../core/real_code/servers/postgres_server.mjs';
import { PostgresSteps } from '../../../core/real_code/servers/postgres_steps.mjs';

const plpgsql = (name, body, options = '') =>
  `CREATE FUNCTION ${name} RETURNS text LANGUAGE plpgsql ${options} AS $$ ${body} $$;`;

const schema = `
  CREATE TABLE t (id int PRIMARY KEY, n int);
  INSERT INTO t VALUES (1, 0), (2, 0), (3, 0);
  CREATE TABLE log (id serial, note text);
  CREATE TABLE child (id int UNIQUE REFERENCES t ON DELETE CASCADE);
  CREATE SEQUENCE tickets;
  CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN INSERT INTO log (note) SELECT sum(n) FROM t; RETURN NEW; END $$;
  CREATE TRIGGER note BEFORE INSERT ON child FOR EACH ROW EXECUTE FUNCTION note();
  CREATE FUNCTION n_of(int) RETURNS int STABLE LANGUAGE sql AS 'SELECT n FROM t WHERE id = $1';
  ${plpgsql('add(a int, b int)', 'BEGIN UPDATE t SET n = n + 1 WHERE id = a; UPDATE t SET n = n + 1 WHERE id = b; RETURN FOUND; END')}
  ${plpgsql('twice()', "DECLARE a int; b int; BEGIN a := n_of(1); b := n_of(1); RETURN a || ',' || b; END")}`;

const other_schema = `
  CREATE TABLE parts (id int, note text) PARTITION BY RANGE (id);
  CREATE TABLE low PARTITION OF parts FOR VALUES FROM (0) TO (10);
  CREATE TABLE high PARTITION OF parts DEFAULT;
  INSERT INTO parts SELECT 20 + i % 2, 'y' FROM generate_series(1, 60) i;
  CREATE TABLE parent (n int); CREATE TABLE heir () INHERITS (parent); INSERT INTO heir VALUES (1);
  CREATE TABLE kinds (id int GENERATED ALWAYS AS IDENTITY, double int GENERATED ALWAYS AS (2 * id) STORED,
    list text[], bytes bytea, big numeric, doc jsonb, t text);
  CREATE MATERIALIZED VIEW total AS SELECT sum(n) FROM t;
  CREATE SCHEMA other; CREATE TABLE other.t AS SELECT 7 AS n;
  CREATE ROLE reader ROLE postgres;
  ALTER ROLE postgres SET statement_timeout = '20ms';
  CREATE FUNCTION atomic() RETURNS int BEGIN ATOMIC UPDATE t SET n = 1; SELECT 1; END;
  CREATE FUNCTION quoted() RETURNS date LANGUAGE sql AS 'SELECT current_date';
  ${plpgsql('impatient()', "BEGIN SET LOCAL lock_timeout = 1; UPDATE public.t SET n = 5 WHERE id = 1; RETURN 'done'; END", "SET lock_timeout = 1 SET search_path = ''")}
  ${plpgsql('try_add()', 'BEGIN UPDATE t SET n = n + 1 WHERE id = 1; UPDATE t SET n = n + 1 WHERE id = 2; RETURN 0; EXCEPTION WHEN OTHERS THEN RETURN 0; END')}
  ${plpgsql('spin()', 'BEGIN WHILE NOT (SELECT false FROM t LIMIT 1) LOOP END LOOP; END')}
  ${plpgsql('scratch()', 'BEGIN CREATE TEMP TABLE s ON COMMIT DROP AS SELECT * FROM t; RETURN (SELECT count(*) FROM s); END')}
  ${plpgsql('sneak()', "BEGIN CREATE TABLE x (); EXCEPTION WHEN OTHERS THEN RETURN 'caught'; END")}
  ${plpgsql('tenant()', "BEGIN RETURN set_config('app.tenant', 'z', false); END")}
  ${plpgsql(
    'constructs()',
    `#variable_conflict use_variable
    <<top>> DECLARE s text := (SELECT count(*) FROM t); i int := 0; r record; c CURSOR FOR SELECT * FROM t;
    BEGIN
      UPDATE t SET n = n WHERE id < 3;
      IF FOUND AND n_of(1) = 0 THEN GET DIAGNOSTICS i = ROW_COUNT; s := s || i; END IF;
      IF false THEN NULL; ELSIF EXISTS (SELECT FROM t) THEN s := s || 'e'; END IF;
      CASE WHEN false THEN NULL; WHEN EXISTS (SELECT FROM t) THEN s := s || 'c'; END CASE;
      CASE 3 WHEN 1 THEN NULL; WHEN (SELECT max(id) FROM t) THEN s := s || 'v'; END CASE;
      <<again>> WHILE i < (SELECT max(id) FROM t) LOOP i := i + 1; s := s || 'w'; CONTINUE again; END LOOP again;
      <<each>> FOR r IN c LOOP s := s || r.id; END LOOP;
      BEGIN INSERT INTO t VALUES (1); EXCEPTION WHEN unique_violation THEN s := s || n_of(1); END;
      RETURN s;
    END top`,
  )}
  CREATE FUNCTION ids() RETURNS SETOF int LANGUAGE plpgsql AS $$
    BEGIN RETURN QUERY SELECT min(id) FROM t; RETURN QUERY SELECT max(id) FROM t; END $$`;

const tools = { require: createRequire(new URL('../../../core/real_code/', import.meta.url)) };

async function database(sql) {
  const postgres = await start_postgres(tools);
  const owner = await postgres.connect();
  await owner.query(sql);
  await owner.end();
  const contents = new Contents();
  const steps = new PostgresSteps(postgres, await read_catalog(postgres.admin), contents);
  return { postgres, contents, steps, initial: await steps.start() };
}
const [plain, varied] = await Promise.all([database(schema), database(schema + other_schema)]);
test.after(() => [plain, varied].forEach(({ postgres }) => postgres.stop()));

const text_of = ({ error, results }) => error?.code ?? results.at(-1).rows.join(' ');

/** One path through the states, with named connections. */
class Run {
  sessions = [];
  settings = {};
  payloads = {};

  constructor({ steps, contents, initial } = plain) {
    Object.assign(this, { steps, contents, state: initial, data: initial });
  }

  status(name) {
    return this.sessions.find((one) => one.name === name)?.status;
  }

  /** Returns the rows or the error's code, or else the status of the session. */
  async step(name, kind, sql, inputs = { transaction_ms: 1e12, statement_ms: 1e12, seed: 0.5 }) {
    const names = [...this.sessions.map((one) => one.name), name];
    if (sql) this.payloads[name] = this.contents.add({ statement: { sql, settings: this.settings[name] }, inputs });
    const payload = kind === 'close' ? undefined : this.payloads[name];
    const step = await this.steps.answer({
      state: this.state,
      session: names.indexOf(name),
      kind,
      payload,
    });
    Object.assign(this, { state: step.state, data: step.data, doubt: this.doubt ?? step.doubt });
    this.sessions = step.sessions.map(({ was, status }) => ({ name: names[was], status }));
    if (!step.reply) return this.status(name);
    const reply = this.contents.get(step.reply);
    this.settings[name] = reply.settings ?? this.settings[name];
    return text_of(reply);
  }

  /** Starts a statement, or resumes one, and passes all its pauses. */
  async query(name, sql, inputs) {
    let result = await this.step(name, sql ? 'start' : 'resume', sql, inputs);
    while (result === 'paused') result = await this.step(name, 'resume');
    return result;
  }

  rows(table) {
    return this.steps.answer({ data: this.data, table });
  }
}

const update = (id) => `UPDATE t SET n = n + 1 WHERE id = ${id} RETURNING n`;

test('the session that closes a cycle of three is the victim', async () => {
  const run = new Run();
  for (const id of [1, 2, 3]) await run.query(id, `BEGIN; ${update(id)}`);
  assert.equal(await run.query(1, update(2)), 'waiting');
  assert.equal(await run.query(2, update(3)), 'waiting');
  assert.equal(await run.query(3, update(1)), '40P01');
  assert.deepEqual([run.status(1), run.status(2)], ['waiting', 'ready']);
  assert.equal(await run.query(2), '1');
});

test('functions interleave: they deadlock, and see a commit between two reads', async () => {
  const run = new Run();
  for (const [name, sql] of [
    ['a', 'SELECT add(1, 2)'],
    ['b', 'SELECT add(2, 1)'],
  ]) {
    await run.step(name, 'start', sql);
    await run.step(name, 'resume');
  }
  assert.equal(await run.query('a'), 'waiting');
  assert.equal(await run.query('b'), '40P01');
  await run.step('c', 'start', 'SELECT twice()');
  await run.step('c', 'resume');
  assert.equal(await run.query('a'), 'true');
  assert.equal(await run.query('c'), '0,1');
});

test('serializable transactions on different rows both commit', async () => {
  const run = new Run();
  for (const id of [1, 2]) await run.query(id, `BEGIN ISOLATION LEVEL SERIALIZABLE; ${update(id)}`);
  for (const id of [1, 2]) assert.equal(await run.query(id, 'COMMIT'), '');
});

test('each of three waiters can be the first one after a table lock', async () => {
  for (const first of ['a', 'b', 'c']) {
    const run = new Run();
    await run.query('writer', `BEGIN; ${update(2)}`);
    assert.equal(await run.query('owner', 'BEGIN; LOCK TABLE t'), 'waiting');
    await run.query('writer', 'COMMIT');
    await run.query('owner');
    assert.deepEqual((await run.rows('t')).at(-1), { id: 2, n: 1 });
    for (const name of 'abc') assert.equal(await run.query(name, update(1)), 'waiting');
    await run.step('owner', 'close');
    assert.deepEqual(
      run.sessions.map(({ status }) => status),
      ['ready', 'ready', 'ready'],
    );
    assert.equal(await run.query(first), '1');
  }
});

test('a connection keeps its locks, temporary tables and settings', async () => {
  const run = new Run(varied);
  await run.query('a', 'SELECT pg_advisory_lock(1)');
  assert.equal(await run.query('b', 'SELECT pg_try_advisory_lock(1)'), 'f');
  await run.query('a', 'SELECT pg_advisory_unlock(1)');
  assert.deepEqual(run.sessions, []);
  await run.query('a', 'CREATE TEMP TABLE mine AS SELECT 4');
  assert.equal(await run.query('a', 'TABLE mine'), '4');
  await run.query('b', '/* tenant */\nSET search_path = other');
  assert.equal(await run.query('b', 'SELECT n FROM t'), '7');
  for (const sql of [
    'SELECT public.tenant()',
    "SELECT set_config('a.b', 'y', false)",
    'SET ROLE reader',
  ])
    await run.query('b', sql);
  const who =
    "SELECT current_user, current_setting('a.b', true), current_setting('app.tenant', true)";
  assert.equal(await run.query('b', who), 'reader,y,z');
  assert.match(await run.query('c', who), /^postgres,,$/);
});

test('no timeout expires, and a wait with lock_timeout withholds the proof', async () => {
  const run = new Run(varied);
  run.settings.b = { statement_timeout: '1', idle_in_transaction_session_timeout: '1' };
  await run.query('a', `BEGIN; ${update(1)}`);
  await run.query('b', 'BEGIN');
  assert.equal(await run.query('b', 'SELECT 1 FROM real_sleep(0.05)'), '1');
  assert.equal(run.doubt, undefined);
  assert.equal(await run.query('b', 'SELECT impatient()'), 'waiting');
  assert.match(run.doubt, /lock_timeout/);
  await run.query('a', 'COMMIT');
  assert.equal(await run.query('b'), 'done');
});

test('all kinds of tables and values survive a restore', async () => {
  const run = new Run(varied);
  const values = String.raw`'{"a,\"b",NULL}', '\x00ff', 12345678901234567890.50, '{"a": [1]}', E'(\'\\\n'`;
  await run.query('a', `INSERT INTO kinds (list, bytes, big, doc, t) VALUES (${values})`);
  await run.query('a', "INSERT INTO low VALUES (1, 'x'), (1, 'x')");
  await run.query('a', 'UPDATE parts SET id = 11 WHERE id = 1');
  await run.query('a', "DELETE FROM high WHERE ctid IN ('(0,1)', '(0,2)', '(0,3)')");
  await run.query('a', 'UPDATE parent SET n = 2');
  await new Run(varied).query('a', 'TRUNCATE kinds, parts, parent RESTART IDENTITY');
  assert.equal(
    await run.query('a', 'SELECT id, count(*) FROM high GROUP BY id ORDER BY id'),
    '11,2 20,29 21,28',
  );
  assert.equal(await run.query('a', 'SELECT tableoid::regclass, n FROM parent'), 'heir,2');
  assert.equal(
    await run.query('a', `SELECT double FROM kinds WHERE (list, bytes, big, doc, t) = (${values})`),
    '2',
  );
  assert.deepEqual(await run.rows('kinds'), [
    {
      id: 1,
      double: 2,
      list: ['a,"b', null],
      bytes: '\\x00ff',
      big: { decimal: '12345678901234567890.5' },
      doc: { a: [1] },
      t: "('\\\n",
    },
  ]);
  assert.equal(await run.query('a', 'INSERT INTO kinds DEFAULT VALUES RETURNING id'), '2');
  assert.equal(run.doubt, undefined);
});

test('pauses leave the result of a function as it is', async () => {
  for (const [sql, expected, pause_count] of [
    ['SELECT constructs()', '32ecvw3120', 11],
    ['SELECT * FROM ids()', '1 3', 2],
    ['SELECT scratch()', '3', 2],
    ['SELECT quoted()', '2001-09-09', 1],
    ['CREATE TABLE IF NOT EXISTS t ()', '', 0],
  ]) {
    const run = new Run(varied);
    let [result, pauses] = [await run.step('a', 'start', sql), 0];
    for (; result === 'paused'; ++pauses) result = await run.step('a', 'resume');
    assert.deepEqual([result, pauses, run.doubt], [expected, pause_count, undefined]);
  }
});

test('what cannot be simulated withholds the proof, or is refused', async () => {
  for (const [sql, reason] of [
    ['SELECT txid_current()', /not do the same each time/],
    ["SELECT 'now'::date", /real time/],
    ['SELECT atomic()', /inside the function atomic/],
    ['DO $$ BEGIN END $$', /do not interleave/],
    ['SELECT 1; SELECT 2', /do not interleave/],
    ['SELECT n_of(1), twice() FROM generate_series(1, 20)', /more than 30/],
  ]) {
    const run = new Run(varied);
    await run.query('a', sql);
    assert.match(run.doubt, reason);
  }
  for (const [sql, reason] of [
    ['SELECT sneak()', /runs CREATE TABLE/],
    ['REFRESH MATERIALIZED VIEW total', /plain view/],
    ['COPY t TO STDOUT', /COPY/],
    ['SELECT lastval()', /RETURNING/],
    ['SELECT spin()', /more than 10000 statements/],
  ])
    await assert.rejects(new Run(varied).query('a', sql), reason);
});

test('an answer that has read the clock or the seed is not reused for other inputs', async () => {
  const { rows } = await plain.postgres.admin.query(
    "SELECT current_setting('server_version_num') AS number",
  );
  const calls = ['now()', 'random()', 'gen_random_uuid()'];
  if (rows[0].number >= 180000)
    calls.push('uuidv7()', 'uuidv4()', 'random(1, 1000000)', 'random_normal()');
  const after_commit = `BEGIN; ${update(1)}; COMMIT; SELECT statement_timestamp()`;
  for (const sql of [...calls.map((call) => `SELECT ${call}`), after_commit]) {
    const results = [];
    for (const i of [1, 2]) {
      const run = new Run();
      results.push(await run.query('a', sql, { transaction_ms: i, statement_ms: i, seed: i / 4 }));
      if (sql !== after_commit) assert.equal(run.doubt, undefined);
    }
    assert.notEqual(results[0], results[1], sql);
  }
});

test('an open cursor tells an updated row from one that was deleted and inserted', async () => {
  const results = [];
  for (const changes of [
    [update(1)],
    ['DELETE FROM t WHERE id = 1', 'INSERT INTO t VALUES (1, 1)'],
  ]) {
    const run = new Run();
    await run.query('a', 'BEGIN; DECLARE c CURSOR FOR SELECT n FROM t WHERE id = 1 FOR UPDATE');
    for (const sql of changes) await run.query('b', sql);
    results.push(await run.query('a', 'FETCH c'));
  }
  assert.deepEqual(results, ['1', '']);
});

test('a commit that changes no value matters only above read committed', async () => {
  for (const [level, expected] of [
    ['READ COMMITTED', '1'],
    ['REPEATABLE READ', '40001'],
  ]) {
    const [quiet, busy] = [new Run(), new Run()];
    for (const run of [quiet, busy])
      await run.query('a', `BEGIN ISOLATION LEVEL ${level}; TABLE t`);
    await busy.query('b', 'UPDATE t SET n = 0');
    assert.equal(busy.state === quiet.state, level === 'READ COMMITTED');
    assert.equal(await busy.query('a', update(1)), expected);
  }
});

test('a wait leaves no trace if its blocker has written nothing that lasts', async () => {
  const direct = new Run();
  await direct.query('b', 'BEGIN');
  await direct.query('b', update(1));
  for (const [sql, end, is_same] of [
    [update(1), 'ROLLBACK', true],
    ['SELECT n FROM t WHERE id = 1 FOR UPDATE', 'COMMIT', true],
    ['UPDATE t SET n = n WHERE id = 1', 'COMMIT', false],
  ]) {
    const run = new Run();
    for (const name of 'ab') await run.query(name, 'BEGIN');
    await run.query('a', sql);
    assert.equal(await run.query('b', update(1)), 'waiting');
    await run.query('a', end);
    assert.equal(await run.query('b'), '1');
    assert.equal(run.state === direct.state, is_same, sql);
  }
});

test('the second waiter for a row remembers whether its owner had already updated it', async () => {
  const states = [];
  for (const updates_first of [false, true]) {
    const run = new Run();
    for (const name of 'ab') await run.query(name, 'BEGIN; SELECT FROM t WHERE id = 1 FOR UPDATE');
    if (updates_first) await run.query('a', update(1));
    assert.equal(await run.query('c', 'SELECT FROM t WHERE id = 1 FOR SHARE'), 'waiting');
    if (!updates_first) await run.query('a', update(1));
    states.push(run.state);
  }
  assert.notEqual(states[0], states[1]);
});

test('a deadlock that a function has caught is not mistaken for a success', async () => {
  for (const [has_rival, expected] of [
    [false, '1 1'],
    [true, '0 0'],
  ]) {
    const run = new Run(varied);
    await run.query('a', 'BEGIN');
    await run.step('a', 'start', 'SELECT try_add()');
    await run.step('a', 'resume');
    if (has_rival) await run.query('b', 'SELECT FROM t ORDER BY id DESC FOR UPDATE');
    await run.query('a');
    if (has_rival) await run.query('b');
    await run.query('a', 'COMMIT');
    assert.equal(await run.query('a', 'SELECT n FROM t WHERE id < 3'), expected);
  }
});

test('a commit inside a block outlasts a later error', async () => {
  const run = new Run();
  await run.query('a', "DO $$ BEGIN UPDATE t SET n = 7; COMMIT; RAISE 'late'; END $$");
  assert.equal((await run.rows('t'))[0].n, 7);
});

test('only the second transaction that inserts a deferred key waits at its commit', async (t) => {
  const deferred = await database('CREATE TABLE d (k int UNIQUE DEFERRABLE INITIALLY DEFERRED, who text)');
  t.after(() => deferred.postgres.stop());
  for (const [order, expected] of [
    ['ab', ''],
    ['ba', 'waiting'],
  ]) {
    const run = new Run(deferred);
    for (const name of order) await run.query(name, `BEGIN; INSERT INTO d VALUES (1, '${name}')`);
    assert.equal(await run.query('a', 'COMMIT'), expected);
  }
});

test('an aborted transaction stays aborted, whatever has caused that', async () => {
  const states = [];
  for (const sql of ['INSERT INTO t VALUES (1, 0)', 'INSERT INTO t VALUES (NULL, 0)']) {
    const run = new Run();
    await run.query('a', 'BEGIN');
    await run.query('a', update(2));
    assert.match(await run.query('a', sql), /^23/);
    states.push(run.state);
    assert.equal(await run.query('b', update(2)), '1');
    assert.equal(await run.query('a', update(3)), '25P02');
    await run.query('a', 'COMMIT');
    assert.deepEqual(run.sessions, []);
    assert.equal(await run.query('a', 'SELECT sum(n) FROM t'), '1');
  }
  assert.equal(states[0], states[1]);
});

test('a later write has a later time, but a write that is rolled back leaves the clock alone', async () => {
  const at = (ms) => ({ transaction_ms: ms, statement_ms: ms, seed: 0.5 });
  const stamp = 'UPDATE t SET n = 1000 * extract(epoch FROM now()) WHERE id = 1 RETURNING n';
  for (const [end, expected] of [
    ['COMMIT', '901'],
    ['ROLLBACK', '100'],
  ]) {
    const run = new Run();
    for (const sql of ['BEGIN', stamp, end]) await run.query('a', sql, at(900));
    assert.equal(await run.query('b', stamp, at(100)), expected);
  }
  const run = new Run();
  for (const sql of ['BEGIN', stamp]) await run.query('a', sql, at(900));
  assert.equal(await run.query('b', stamp.replace('id = 1', 'id = 2'), at(100)), '901');
});

let seed = Number(process.env.NETSPLIT_SEED ?? 109);
const pick = (list) => list[(seed = (seed * 48271) % 2147483647) % list.length];

function random_statement() {
  const id = pick([1, 1, 2]);
  return pick([
    update(id),
    update(id),
    `UPDATE t SET n = 0 WHERE id = ${id} RETURNING n`,
    'SELECT * FROM t ORDER BY id',
    `SELECT n FROM t WHERE id = ${id} FOR ${pick(['UPDATE', 'SHARE', 'UPDATE NOWAIT'])}`,
    'SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED',
    `INSERT INTO t VALUES (${pick([id, 4])}, 0) ON CONFLICT ${pick(['DO NOTHING', '(id) DO UPDATE SET n = t.n + 2'])} RETURNING n`,
    `DELETE FROM t WHERE id = ${id} RETURNING n`,
    `INSERT INTO child VALUES (${id})`,
    `INSERT INTO log (note) VALUES (${pick(['1', 'now()', 'random()'])}) RETURNING *`,
    "SELECT nextval('tickets')",
    `SELECT pg_${pick(['advisory_xact_lock', 'try_advisory_xact_lock', 'advisory_lock'])}(${id})`,
    `SELECT add(${id}, ${3 - id})`,
    'SELECT twice()',
  ]);
}

/** The statements of one connection. "close" stands for its end. */
function random_session() {
  const [first, second, third] = [1, 2, 3].map(random_statement);
  const begin = `BEGIN ISOLATION LEVEL ${pick(['READ COMMITTED', 'READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'])}`;
  return pick([
    [first, second, 'close'],
    [begin, first, second, 'COMMIT', 'close'],
    [begin, first, second, pick(['ROLLBACK', 'COMMIT']), third, 'close'],
    [begin, first, 'SAVEPOINT s', second, 'ROLLBACK TO s', third, 'COMMIT', 'close'],
    [begin, first, 'close'],
  ]);
}

/** A session that queues for one of few rows or keys, and has twins. */
function queueing_session() {
  const lock = pick([
    'SELECT n FROM t WHERE id = 1 FOR UPDATE',
    'SELECT n FROM t WHERE id = 1 FOR UPDATE',
    `SELECT n FROM t WHERE id = 1 FOR ${pick(['SHARE', 'KEY SHARE'])}`,
    'UPDATE t SET n = n + 1 WHERE id < 3 RETURNING n',
    'INSERT INTO t VALUES (4, 0)',
  ]);
  const write = lock.includes('SHARE') ? [] : pick([[], [update(1)], [update(1)], [update(2)]]);
  return ['BEGIN', lock, ...write, ...pick([['COMMIT'], ['COMMIT'], ['ROLLBACK'], []]), 'close'];
}

/** Runs the sessions in a random order, and returns what each step has shown. */
async function random_trace(program) {
  const run = new Run();
  const left = program.map((statements) => [...statements]);
  const times = [];
  const trace = [];
  for (;;) {
    const slot = pick(
      [...left.keys()].filter((i) => left[i].length > 0 && run.status(i) !== 'waiting'),
    );
    if (slot === undefined) return { trace, run };
    const sql = ['paused', 'ready'].includes(run.status(slot)) ? undefined : left[slot].shift();
    if (sql === 'close' && !run.status(slot)) continue;
    // Within a transaction, now() keeps the time of its first call.
    const statement_ms = 1000 * (trace.length + 1);
    if (/^(BEGIN|COMMIT|ROLLBACK$)/.test(sql))
      times[slot] = sql.startsWith('BEGIN') ? [] : undefined;
    if (sql?.includes('now()')) times[slot]?.push(statement_ms);
    const inputs = {
      transaction_ms: times[slot]?.[0] ?? statement_ms,
      statement_ms,
      seed: pick([0.1, 0.2]),
    };
    const kind = sql === 'close' ? sql : sql ? 'start' : 'resume';
    const result = await run.step(slot, kind, kind === 'start' ? sql : undefined, inputs);
    const waiting = run.sessions
      .filter(({ status }) => status === 'waiting')
      .map(({ name }) => name);
    trace.push({
      operation: { slot, kind, statement: { sql }, inputs, sequences: ['public.tickets'] },
      result,
      waiting: waiting.sort(),
    });
  }
}

test('merged states answer as an execution that merges and restores nothing', async () => {
  const { postgres, steps, contents, initial } = plain;
  const replay = new PostgresReplay(postgres, steps.data);
  const [program_count, trace_count] = process.env.NETSPLIT_LONG ? [200, 30] : [12, 10];
  for (let i = 0; i < program_count; ++i) {
    const twins = [queueing_session(), queueing_session()];
    const program = pick([
      [1, 2].map(random_session),
      [1, 2, 3].map(random_session),
      [...twins, ...twins],
      [...twins, ...twins, queueing_session()],
    ]);
    // A statement waits for such holders one by one, in an order that is no part of a state.
    const has_shared_holders = program.length > 3 && twins.join().includes('SHARE');
    const traces = [];
    while (traces.length < trace_count) traces.push(await random_trace(program));
    await steps.describe({ sql: `SELECT ${i}` }); // ends the open transactions
    for (const { trace, run } of traces) {
      const path = { base: contents.get(initial), operations: [] };
      const story = () =>
        path.operations
          .map(({ slot, kind, statement }) => `${slot}: ${statement.sql ?? kind}`)
          .join('\n');
      for (const { operation, ...merged } of trace) {
        const { progress } = await replay.step(path, operation);
        path.operations.push(operation);
        const live = replay.sessions.get(operation.slot);
        const waiting = [...(await replay.blockers())]
          .filter(([, blockers]) => blockers.length > 0)
          .map(([slot]) => slot);
        const result = progress === 'ended' ? live && text_of(live.response) : progress;
        assert.deepEqual(
          merged,
          { result, waiting: has_shared_holders ? merged.waiting : waiting.sort() },
          `${story()}\n${merged.result} ${merged.waiting} instead of ${result} ${waiting}`,
        );
      }
      await replay.leave();
      const { changes } = await steps.data.read_tables(
        contents.get(run.data),
        steps.tables.map(({ oid }) => oid),
      );
      assert.deepEqual(changes.flatMap(Object.values).flat(), [], story());
      assert.equal(run.doubt, undefined, story());
    }
  }
});
