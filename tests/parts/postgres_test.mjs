// Compares the Database part with a real PostgreSQL server. Both run the same interleavings of
// transactions, and must agree on each result, on which statements wait, and on the final rows.
// NETSPLIT_LONG=1 runs many more random interleavings.
/* global Database, given, log, outcome, Failure */
import assert from 'node:assert/strict';
import test from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { simulate } from './harness.mjs';
import { find_postgres, start_postgres } from './postgres_server.mjs';

// A step is [session, method, ...arguments], where the arguments are those of the part's method
// without the table. Each session runs one transaction, which ends with "commit" or "rollback".
const initial = [{ id: 1, n: 10, u: 1 }, { id: 2, n: 20, u: 2 }];
const row = (id, n, u = id) => ({ id, n, u });
const lock = { forUpdate: true };
const claim = { forUpdate: true, skipLocked: true, orderBy: 'id', limit: 1 };
const commits = [[0, 'commit'], [1, 'commit']];

// The unique key of each table, for the part and in SQL.
const tables = {
  single: ['u', '(u)'],
  composite: [['u', 'n'], '(u, n)'],
  partial: [{ columns: ['u'], where: { n: { atLeast: 20 } } }, '(u) WHERE n >= 20'],
};

// --- The same steps in SQL ----------------------------------------------------------------------
const operators = { above: '>', below: '<', atLeast: '>=', atMost: '<=' };
const codes = {
  23505: 'duplicate key', 40001: 'serialization failure', '40P01': 'deadlock', '25P02': 'aborted',
};

function condition_sql(name, operand) {
  if (name === 'in') return `IN (${operand.map(String)})`;
  if (name === 'not') return operand === null ? 'IS NOT NULL' : `NOT IN (${[operand].flat().map(String)})`;
  return `${operators[name]} ${operand}`;
}

// Only id can use an index, so PostgreSQL visits the rows through the primary key, in the part's order.
const where_sql = (where) => ['id > 0', ...Object.entries(typeof where === 'object' ? where : { id: where })
  .flatMap(([column, wanted]) => {
    const value = column === 'id' ? column : `${column} + 0`;
    if (wanted === null) return `${value} IS NULL`;
    if (typeof wanted !== 'object') return `${value} = ${wanted}`;
    return Object.entries(wanted).map((condition) => `${value} ${condition_sql(...condition)}`);
  })].join(' AND ');

function sql_of(table, [, method, first, second = {}]) {
  switch (method) {
    case 'get': case 'select':
      return `SELECT to_json(t) FROM ${table} t WHERE ${where_sql(first)} ORDER BY ${[second.orderBy ?? [], 'id'].flat()}
        LIMIT ${second.limit ?? 'ALL'} OFFSET ${second.offset ?? 0} ${second.forUpdate ? 'FOR UPDATE' : ''} ${second.skipLocked ? 'SKIP LOCKED' : ''}`;
    case 'update':
      return `UPDATE ${table} SET ${Object.entries(second).map(([column, value]) =>
        `${column} = ${value?.add ? `${column} + ${value.add}` : value}`)} WHERE ${where_sql(first)}`;
    case 'delete':
      return `DELETE FROM ${table} WHERE ${where_sql(first)}`;
    case 'insert':
      return `INSERT INTO ${table} AS t VALUES (${first.id ?? 'DEFAULT'}, ${first.n?.add ?? first.n}, ${first.u}) ${{
        ignore: 'ON CONFLICT DO NOTHING',
        update: `ON CONFLICT (id) DO UPDATE SET n = ${first.n?.add ? 't.n + ' : ''}excluded.n, u = excluded.u`,
      }[second.onConflict] ?? ''} RETURNING id`;
    default:
      return method;
  }
}

// Like node-postgres, this ignores the tag of a COMMIT, which is ROLLBACK after a failed statement.
function result_of([, method], { state, count, lines }) {
  if (state !== '00000') return `failed: ${codes[state] ?? state}`;
  switch (method) {
    case 'get': case 'insert': return count > 0 ? JSON.parse(lines[0]) : null;
    case 'select': return lines.map((line) => JSON.parse(line));
    case 'commit': return 'ended';
    case 'rollback': return 'failed: rolled back';
    default: return count;
  }
}

// --- Running an interleaving --------------------------------------------------------------------
// A run has a table, its steps, the final rows and, for each step, its result and the index of the
// step after which it returned. The index is larger than the step's own if the statement waited.

// `next(index, waiting)` returns a step, or nothing at the end.
async function on_postgres(server, isolation, table, next) {
  const { monitor, sessions } = server;
  await monitor.expect(`DELETE FROM ${table}; SELECT setval('${table}_id_seq', ${initial.length});
    INSERT INTO ${table} VALUES ${initial.map(({ id, n, u }) => `(${id}, ${n}, ${u})`)}`);
  await Promise.all(sessions.map((session) => session.expect(`BEGIN ISOLATION LEVEL ${isolation}`)));
  const steps = [];
  const results = [];
  for (let step; (step = next(steps.length, sessions.map(({ busy }) => busy)));) {
    const index = steps.push(step) - 1;
    const current = step;
    sessions[step[0]].run(sql_of(table, step)).then((response) => {
      results[index] = { result: result_of(current, response), after: steps.length - 1 };
    });
    await server.settle();
  }
  await Promise.all(sessions.map((session) => session.expect('ROLLBACK')));
  const { lines } = await monitor.expect(`SELECT to_json(t) FROM ${table} t ORDER BY id`);
  return { table, steps, results, rows: lines.map((line) => JSON.parse(line)) };
}

// Repeats runs on the part, one after another and each on a new table, with one step in each second.
function on_part(isolation, runs) {
  const each_table = (value_of) => Object.fromEntries(runs.map(({ table }, i) => [`t${i}`, value_of(table)]));
  const { log: lines } = simulate({
    until: '1h',
    given: {
      runs: runs.map(({ steps }) => steps),
      options: {
        tables: each_table(() => initial), unique: each_table((table) => [tables[table][0]]),
        isolation, idleTimeout: '1h', abortedCommit: 'succeeds',
      },
    },
    nodes: () => ({ db: Database.with(given.options) }),
    drive: async ({ db }, ctx) => {
      for (const [run, steps] of given.runs.entries()) {
        const table = `t${run}`;
        const begun = ctx.clock();
        const report = (index, result) => log([run, index, { result, after: Math.floor((ctx.clock() - begun) / 1e6) - 1 }]);
        await Promise.all([...new Set(steps.map(([session]) => session))].map(async (own) => {
          let last;
          const result = await outcome(db.transaction(async (tx) => {
            for (const [index, [session, method, first, second]] of steps.entries()) {
              if (session !== own) continue;
              last = index;
              await ctx.sleep(`${Math.max(0, begun + (index + 1) * 1e6 - ctx.clock())}us`);
              if (method === 'commit') return 'ended';
              if (method === 'rollback') throw new Failure('rolled back');
              const options = { timeout: '1h' };
              report(index, await outcome(method === 'update' ? tx.update(table, first, second, options)
                : tx[method](table, first, { ...second, ...options })));
            }
          }));
          report(last, result);
        }));
        log([run, 'rows', await db.select(table)]);
      }
    },
  });
  const repeated = runs.map(({ table, steps }) => ({ table, steps, results: [] }));
  for (const [run, index, value] of lines) {
    if (index === 'rows') repeated[run].rows = value;
    else repeated[run].results[index] = value;
  }
  return repeated;
}

// Each run on the part starts a process, so the runs go there in batches. Returns [real, part] pairs.
async function on_both(server, isolation, programs) {
  const batch_size = 10;
  const pairs = [];
  for (let first = 0; first < programs.length; first += batch_size) {
    const runs = [];
    for (const { table, next } of programs.slice(first, first + batch_size))
      runs.push(await on_postgres(server, isolation, table, next));
    pairs.push(...on_part(isolation, runs).map((part, i) => [runs[i], part]));
  }
  return pairs;
}

const fixed = (steps, table = 'single') => ({ table, next: (index) => steps[index] });

const is_failure = (result) => String(result).startsWith('failed');
const committed = ({ steps, results }) => [...new Set(steps.map(([session]) => session))]
  .filter((own) => steps.every(([session], i) => session !== own || !is_failure(results[i].result)));
const has_result = ({ results }, text) => results.some(({ result }) => result === text);

// A snapshot of PostgreSQL then contains two rows with one id, and the part shows only the new row.
const reuses_deleted_id = ({ steps, results }) => steps.some(([session, method, id], i) =>
  method === 'delete' && results[i].result === 1 && steps.some(([other, later], j) =>
    other !== session && later === 'insert' && results[j].result === id && results[j].after > i));

// The index of the first step at which the outcome is arbitrary: the victim of a deadlock, the
// statement that serializable aborts, or the first of two waiting statements to resume.
function first_arbitrary_step(isolation, { results }) {
  const arbitrary = ['failed: deadlock', ...isolation === 'serializable' ? ['failed: serialization failure'] : []];
  const waiters_at = (step) => results.filter(({ after }, index) => index < step && after >= step).length;
  return Math.min(...results.filter(({ result, after }, index) =>
    arbitrary.includes(result) || (after > index && waiters_at(after) > 1)).map(({ after }) => after));
}

const permutations = (list) => list.length < 2 ? [list] : list.flatMap((first) =>
  permutations(list.filter((other) => other !== first)).map((rest) => [first, ...rest]));

// Whether PostgreSQL gives the same results and rows for some serial order of the committed sessions.
async function is_serializable(server, run) {
  for (const order of permutations(committed(run))) {
    const indices = order.flatMap((session) => [...run.steps.keys()].filter((i) => run.steps[i][0] === session));
    // A generated id depends on the order, so the serial run inserts the same id explicitly.
    const serial_steps = indices.map((i) => run.steps[i][1] === 'insert'
      ? run.steps[i].with(2, { id: run.results[i].result, ...run.steps[i][2] }) : run.steps[i]);
    const serial = await on_postgres(server, 'read committed', run.table, (i) => serial_steps[i]);
    if (isDeepStrictEqual([serial.results.map(({ result }) => result), serial.rows],
      [indices.map((i) => run.results[i].result), run.rows])) return true;
  }
  return false;
}

// --- The interleavings --------------------------------------------------------------------------
const interleavings = {
  'dirty read': [[0, 'update', 1, { n: 11 }], [1, 'get', 1], [0, 'rollback'], [1, 'get', 1], [1, 'commit']],
  'non-repeatable read': [[1, 'get', 1], [0, 'update', 1, { n: 11 }], [0, 'commit'], [1, 'get', 1], [1, 'commit']],
  'the snapshot begins at the first statement': [[0, 'update', 1, { n: 11 }], [0, 'commit'], [1, 'get', 1], [1, 'commit']],
  'lost update': [[0, 'get', 1], [1, 'get', 1], [0, 'update', 1, { n: 11 }], [1, 'update', 1, { n: 12 }], ...commits],
  'increments': [[0, 'update', 1, { n: { add: 1 } }], [1, 'update', 1, { n: { add: 2 } }], ...commits],
  'an update after a rollback': [[0, 'update', 1, { n: 11 }], [1, 'update', 1, { n: { add: 2 } }], [0, 'rollback'], [1, 'commit']],
  'phantom': [[1, 'select', { n: { above: 15 } }], [0, 'insert', row(3, 30)], [0, 'commit'], [1, 'select', { n: { above: 15 } }], [1, 'commit']],
  'a conditional update tests its condition again': [
    [0, 'update', { id: 1, n: { atLeast: 10 } }, { n: { add: -10 } }],
    [1, 'update', { id: 1, n: { atLeast: 10 } }, { n: { add: -10 } }], ...commits],
  'a row that fails the second test stays locked': [[0, 'update', 1, { n: 0 }], [1, 'update', { n: 10 }, { n: 5 }],
    [0, 'commit'], [2, 'update', 1, { n: 7 }], [1, 'commit'], [2, 'commit']],
  'a waiting statement misses a row that starts to match': [[0, 'update', {}, { n: { add: 10 } }], [1, 'delete', { n: 20 }], ...commits],
  'an update of a deleted row': [[0, 'delete', 1], [1, 'update', 1, { n: 5 }], ...commits],
  'an update of a row that is deleted and inserted again': [[0, 'delete', 1], [0, 'insert', row(1, 11)], [1, 'update', 1, { n: 5 }], ...commits],
  'an insert waits for a delete that waits for a later row': [[0, 'get', 2, lock], [1, 'delete', {}],
    [2, 'insert', row(1, 11)], ...commits, [2, 'commit']],
  'FOR UPDATE': [[0, 'get', 1, lock], [2, 'get', 1], [1, 'get', 1, lock], [0, 'update', 1, { n: 11 }], ...commits, [2, 'commit']],
  'FOR UPDATE without a change': [[0, 'get', 1, lock], [1, 'update', 1, { n: 11 }], ...commits],
  'FOR UPDATE of no row': [[0, 'get', 3, lock], [1, 'get', 3, lock], [0, 'insert', row(3, 1)], [1, 'insert', row(3, 2)], ...commits],
  'an insert does not wait for FOR UPDATE': [[0, 'get', 1, lock], [1, 'insert', row(1, 1)], ...commits],
  'an insert waits for a commit': [[0, 'insert', row(3, 1)], [1, 'insert', row(3, 2)], ...commits],
  'an insert waits for a rollback': [[0, 'insert', row(3, 1)], [1, 'insert', row(3, 2)], [0, 'rollback'], [1, 'commit']],
  'an insert waits for a unique column': [[0, 'insert', row(3, 1, 9)], [1, 'insert', row(4, 2, 9)], ...commits],
  'an insert waits for a unique value to become free': [[0, 'update', 1, { u: 9 }], [1, 'insert', row(3, 2, 1)], ...commits],
  'ON CONFLICT DO NOTHING': [[0, 'insert', row(3, 1)], [1, 'insert', row(3, 2), { onConflict: 'ignore' }], [0, 'commit'], [1, 'get', 3], [1, 'commit']],
  'ON CONFLICT DO UPDATE': [[0, 'insert', row(3, 1)], [1, 'insert', row(3, 2), { onConflict: 'update' }], ...commits],
  'ON CONFLICT DO UPDATE of a deleted row': [[0, 'delete', 1], [1, 'insert', row(1, 2), { onConflict: 'update' }], ...commits],
  'SKIP LOCKED': [[0, 'select', {}, claim], [1, 'select', {}, claim], [2, 'select', {}, claim], ...commits, [2, 'commit']],
  'LIMIT takes the next row after a row stops matching': [[0, 'update', 1, { n: 0 }],
    [1, 'select', { n: { above: 5 } }, { ...lock, orderBy: 'id', limit: 1 }], ...commits],
  'FOR UPDATE sorts the rows before it waits': [[0, 'update', 1, { n: 30 }], [1, 'select', {}, { ...lock, orderBy: 'n' }], ...commits],
  'null': [[0, 'update', 1, { n: null }], [0, 'update', {}, { n: { add: 5 } }], [0, 'select', {}, { orderBy: 'n' }],
    [0, 'select', { n: { above: null } }], [0, 'select', { n: { not: [1, null] } }], [0, 'commit']],
  'a sequence ignores an explicit id': [[0, 'insert', row(3, 1)], [0, 'insert', { n: 1, u: 4 }], [0, 'commit']],
  'an aborted transaction': [[0, 'update', 2, { n: 0 }], [1, 'update', 2, { n: { add: 1 } }], [0, 'insert', row(1, 1)], [0, 'get', 1], ...commits],
};

// Repeatable read allows these anomalies, and serializable must prevent them.
const anomalies = {
  'write skew': [[0, 'select', {}], [1, 'select', {}], [0, 'update', 1, { n: 0 }], [1, 'update', 2, { n: 0 }], ...commits],
  'write skew on a predicate': [[0, 'select', { n: 30 }], [1, 'select', { n: 30 }], [0, 'insert', row(3, 30)], [1, 'insert', row(4, 30)], ...commits],
  'read-only anomaly': [[0, 'select', {}], [1, 'update', 2, { n: 25 }], [1, 'commit'], [2, 'select', {}], [2, 'commit'],
    [0, 'update', 1, { n: 0 }], [0, 'commit']],
};

const deadlock = [[0, 'update', 1, { n: 1 }], [1, 'update', 2, { n: 2 }], [0, 'update', 2, { n: 1 }], [1, 'update', 1, { n: 2 }], ...commits];

// Two or three sessions with four random statements each.
function random_program(seed) {
  let state = seed * 7919;
  const pick = (...choices) => choices[(state = state * 48271 % 2147483647) % choices.length];
  const id = () => pick(1, 2, 3);
  const n = () => pick(10, 20, 20, 30, null);
  const u = () => pick(1, 2, 3, 4, null);
  const where = () => pick(id(), id(), {}, {}, { n: { atLeast: n() } }, { n: { below: 20 } }, { n: n() },
    { id: { in: [id(), id()] } }, { u: { in: [u(), u()] } }, { n: { not: pick(n(), [n(), n()]) } });
  const window = () => ({ orderBy: pick('id', 'n', 'n desc', ['u desc', 'n']), limit: pick(undefined, 0, 1, 1, 2),
    offset: pick(undefined, undefined, 1) });
  const new_id = () => pick(1, 3, 4, 5, 6);
  const left = pick([4, 4], [4, 4], [4, 4, 4]);
  const next = (index, waiting) => {
    const ready = [...left.keys()].filter((session) => left[session] >= 0 && !waiting[session]);
    if (ready.length === 0) return undefined;
    const session = pick(...ready);
    if (left[session]-- === 0) return [session, pick('commit', 'commit', 'commit', 'rollback')];
    return [session, ...pick(
      ['select', where(), window()], ['get', id()], ['select', where(), { ...window(), ...lock }],
      ['select', where(), { ...claim, ...window() }], ['select', {}, claim], ['delete', id()],
      ['update', where(), { n: { add: 10 } }], ['update', id(), pick({ n: n() }, { u: u() })],
      ['insert', pick(row(new_id(), n(), u()), { n: n(), u: u() })],
      ['insert', row(new_id(), n(), u()), { onConflict: 'ignore' }],
      ['insert', row(id(), pick(n(), { add: 10 }), u()), { onConflict: 'update' }])];
  };
  return { table: pick(...Object.keys(tables)), next };
}

// The runs must agree up to the first arbitrary outcome, and then the part must stay serializable.
async function assert_agreement(server, isolation, real, part, message) {
  const ends = [real, part].map((run) => first_arbitrary_step(isolation, run));
  if (isolation !== 'serializable') assert.equal(ends[1], ends[0], message);
  const end = Math.min(...ends);
  if (end === Infinity) assert.deepEqual(part, real, message);
  const before_end = ({ results }) => results.map((one) => one.after < end ? one : null);
  assert.deepEqual(before_end(part), before_end(real), message);
  // Skipping locked rows gives an inconsistent view by design.
  const skips = real.steps.some(([, , , options]) => options?.skipLocked);
  if (isolation === 'serializable' && !skips) assert.ok(await is_serializable(server, part), message);
}

async function compare_random_programs(server, isolation, seeds) {
  const pairs = await on_both(server, isolation, Array.from({ length: seeds }, (unused, i) => random_program(i + 1)));
  let waits = 0;
  let identical = 0;
  for (const [i, [real, part]] of pairs.entries()) {
    if (real.results.some(({ after }, index) => after > index)) ++waits;
    if (isDeepStrictEqual(part, real)) {
      ++identical;
    } else if (isolation === 'read committed' || !reuses_deleted_id(real)) {
      const lines = real.steps.map((step, index) => JSON.stringify([index, step, real.results[index], part.results[index]]));
      await assert_agreement(server, isolation, real, part, [`seed ${i + 1}, table ${real.table}: step, PostgreSQL, part`,
        ...lines, JSON.stringify([real.rows, part.rows])].join('\n'));
    }
  }
  assert.ok(waits > seeds / 4, `only ${waits} interleavings had a statement that waited`);
  assert.ok(identical > seeds * 0.6, `only ${identical} interleavings agreed to the end`);
  return `${identical} of ${seeds} interleavings agreed to the end`;
}

const programs = find_postgres();
if (!programs) console.log('SKIPPED: the comparison with PostgreSQL needs its server (Debian: postgresql)');

test('the Database part and PostgreSQL', { skip: !programs }, async (t) => {
  const server = await start_postgres(programs, 3);
  try {
    for (const [table, [, key]] of Object.entries(tables))
      await server.monitor.expect(`CREATE TABLE ${table} (id serial PRIMARY KEY, n int, u int); CREATE UNIQUE INDEX ON ${table} ${key}`);

    for (const isolation of ['read committed', 'repeatable read', 'serializable']) {
      const named = Object.entries({ ...interleavings, ...isolation === 'serializable' ? {} : anomalies });
      const pairs = await on_both(server, isolation, named.map(([, steps]) => fixed(steps)));
      for (const [i, [real, part]] of pairs.entries())
        await t.test(`${isolation}: ${named[i][0]}`, () => assert.deepEqual(part, real));

      await t.test(`${isolation}: a deadlock aborts one transaction`, async () => {
        for (const run of (await on_both(server, isolation, [fixed(deadlock)])).flat()) {
          const [winner, ...others] = committed(run);
          assert.deepEqual(others, []);
          assert.deepEqual(run.results[3 - winner], { result: 'failed: deadlock', after: 3 });
          assert.deepEqual(run.rows, [row(1, winner + 1), row(2, winner + 1)]);
        }
      });

      await t.test(`${isolation}: random interleavings`, async (random) => {
        random.diagnostic(await compare_random_programs(server, isolation, process.env.NETSPLIT_LONG === '1' ? 1000 : 50));
      });
    }

    for (const [name, steps] of Object.entries(anomalies)) {
      await t.test(`serializable prevents: ${name}`, async () => {
        assert.ok(!await is_serializable(server, on_part('repeatable read', [{ table: 'single', steps }])[0]));
        for (const run of (await on_both(server, 'serializable', [fixed(steps)])).flat()) {
          assert.ok(has_result(run, 'failed: serialization failure'));
          assert.equal(committed(run).length, new Set(steps.map(([session]) => session)).size - 1);
          assert.ok(await is_serializable(server, run));
        }
      });
    }
  } finally {
    await server.stop();
  }
});
