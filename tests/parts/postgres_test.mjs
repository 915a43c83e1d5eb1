// Compares the Database part with a real PostgreSQL server. Both run the same interleavings of
// transactions, and must agree on each result, on which statements wait, and on the final rows.
/* global Database, given, log, outcome, Failure */
import assert from 'node:assert/strict';
import test from 'node:test';
import { simulate } from './harness.mjs';
import { find_postgres, start_postgres } from './postgres_server.mjs';

// A step is [session, method, ...arguments], where the arguments are those of the part's method
// without the table. Each session runs one transaction, which ends with "commit" or "rollback".
const initial = [{ id: 1, n: 10, u: 1 }, { id: 2, n: 20, u: 2 }];
const row = (id, n, u = id) => ({ id, n, u });
const lock = { forUpdate: true };
const commits = [[0, 'commit'], [1, 'commit']];

// --- The same steps in SQL ----------------------------------------------------------------------
const operators = { above: '>', below: '<', atLeast: '>=', atMost: '<=', not: '<>' };
const codes = {
  23505: 'duplicate key', 40001: 'serialization failure', '40P01': 'deadlock', '25P02': 'aborted',
};

// The condition on id makes PostgreSQL visit the rows through the primary key, in the part's order.
const where_sql = (where) => ['id > 0', ...Object.entries(typeof where === 'object' ? where : { id: where })
  .flatMap(([column, wanted]) => typeof wanted === 'object'
    ? Object.entries(wanted).map(([name, operand]) => `${column} ${operators[name]} ${operand}`)
    : `${column} = ${wanted}`)].join(' AND ');

function sql_of([, method, first, second]) {
  switch (method) {
    case 'get': case 'select':
      return `SELECT to_json(t) FROM t WHERE ${where_sql(first)} ORDER BY id ${second ? 'FOR UPDATE' : ''}`;
    case 'update':
      return `UPDATE t SET ${Object.entries(second).map(([column, value]) =>
        `${column} = ${typeof value === 'object' ? `${column} + ${value.add}` : value}`)} WHERE ${where_sql(first)}`;
    case 'delete':
      return `DELETE FROM t WHERE ${where_sql(first)}`;
    case 'insert':
      return `INSERT INTO t VALUES (${first.id}, ${first.n}, ${first.u}) ${{
        ignore: 'ON CONFLICT DO NOTHING',
        update: 'ON CONFLICT (id) DO UPDATE SET n = excluded.n, u = excluded.u',
      }[second?.onConflict] ?? ''}`;
    default:
      return method;
  }
}

function result_of([, method, first], { state, count, lines }) {
  if (state !== '00000') return `failed: ${codes[state] ?? state}`;
  switch (method) {
    case 'get': return lines.length > 0 ? JSON.parse(lines[0]) : null;
    case 'select': return lines.map((line) => JSON.parse(line));
    case 'insert': return count > 0 ? first.id : null;
    case 'commit': return lines[0] === 'COMMIT' ? 'committed' : 'failed: aborted';
    case 'rollback': return 'failed: rolled back';
    default: return count;
  }
}

// --- Running an interleaving --------------------------------------------------------------------
// Both runners return the final rows and, for each step, its result and the index of the step after
// which it returned. The index is larger than the step's own if the statement had to wait.

// `next(index, waiting)` returns a step, or nothing at the end.
async function on_postgres(server, isolation, next) {
  const { monitor, sessions } = server;
  await monitor.expect(`DELETE FROM t; INSERT INTO t VALUES ${initial.map(({ id, n, u }) => `(${id}, ${n}, ${u})`)}`);
  for (const session of sessions) await session.expect(`BEGIN ISOLATION LEVEL ${isolation}`);
  const steps = [];
  const results = [];
  for (let step; (step = next(steps.length, sessions.map(({ busy }) => busy)));) {
    const index = steps.push(step) - 1;
    const current = step;
    sessions[step[0]].run(sql_of(step)).then((response) => {
      results[index] = { result: result_of(current, response), after: steps.length - 1 };
    });
    await server.settle();
  }
  await Promise.all(sessions.map((session) => session.expect('ROLLBACK')));
  const { lines } = await monitor.expect('SELECT to_json(t) FROM t ORDER BY id');
  return { steps, results, rows: lines.map((line) => JSON.parse(line)) };
}

// The part gets one step in each second.
function on_part(isolation, steps, seed = 1) {
  const { entries, state } = simulate({
    seed,
    given: { initial, isolation, steps },
    nodes: () => ({
      db: Database.with({ tables: { t: given.initial }, unique: { t: ['u'] }, idleTimeout: '1h' }),
    }),
    drive: ({ db }, ctx) => Promise.all([...new Set(given.steps.map(([session]) => session))].map(async (own) => {
      const starts = given.steps.map((step, index) => step[0] === own && ctx.sleep(`${index + 1}s`));
      let last;
      const result = await outcome(db.transaction(async (tx) => {
        for (const [index, [session, method, first, second]] of given.steps.entries()) {
          if (session !== own) continue;
          await starts[last = index];
          if (method === 'commit') return 'committed';
          if (method === 'rollback') throw new Failure('rolled back');
          const options = { timeout: '1h' };
          log([index, await outcome(method === 'update' ? tx.update('t', first, second, options)
            : tx[method]('t', first, { ...second, ...options }))]);
        }
      }, { isolation: given.isolation }));
      log([last, result]);
    })),
    inspect: ({ db }) => db.rows('t'),
  });
  const results = [];
  for (const { ms, value: [index, result] } of entries)
    results[index] = { result, after: Math.floor(ms / 1000) - 1 };
  return { steps, results, rows: state };
}

const committed = ({ steps, results }) =>
  steps.filter((step, i) => results[i].result === 'committed').map(([session]) => session);
const has_result = ({ results }, text) => results.some(({ result }) => result === text);

// A snapshot of PostgreSQL then contains two rows with one id, and the part shows only the new row.
const reuses_deleted_id = ({ steps, results }) => steps.some(([session, method, id], i) =>
  method === 'delete' && results[i].result === 1 && steps.some(([other, later], j) =>
    other !== session && later === 'insert' && results[j].result === id && results[j].after > i));

const permutations = (list) => list.length < 2 ? [list] : list.flatMap((first) =>
  permutations(list.filter((other) => other !== first)).map((rest) => [first, ...rest]));

// Whether PostgreSQL gives the same results and rows for some serial order of the committed sessions.
async function is_serializable(server, run) {
  for (const order of permutations(committed(run))) {
    const indices = order.flatMap((session) => [...run.steps.keys()].filter((i) => run.steps[i][0] === session));
    const serial = await on_postgres(server, 'read committed', (i) => run.steps[indices[i]]);
    try {
      assert.deepEqual([serial.results.map(({ result }) => result), serial.rows],
        [indices.map((i) => run.results[i].result), run.rows]);
      return true;
    } catch (error) {
      if (!(error instanceof assert.AssertionError)) throw error;
    }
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

// Returns `next` for on_postgres: two sessions with four random statements each. With more
// sessions, PostgreSQL would wake the waiters in an unpredictable order.
function random_steps(seed) {
  let state = seed * 7919;
  const pick = (...choices) => choices[(state = state * 48271 % 2147483647) % choices.length];
  const id = () => pick(1, 2, 3);
  const where = () => pick(id(), id(), {}, { n: { atLeast: 20 } }, { n: { below: 20 } });
  const left = [4, 4];
  return (index, waiting) => {
    const ready = [0, 1].filter((session) => left[session] >= 0 && !waiting[session]);
    if (ready.length === 0) return undefined;
    const session = pick(...ready);
    if (left[session]-- === 0) return [session, pick('commit', 'commit', 'commit', 'rollback')];
    return [session, ...pick(
      ['select', where()], ['get', id()], ['select', where(), lock], ['delete', id()],
      ['update', where(), { n: { add: 10 } }], ['update', id(), { n: index }],
      ['insert', row(pick(1, 3, 3, 4), index)],
      ['insert', row(id(), index), { onConflict: pick('ignore', 'update') }])];
  };
}

const programs = find_postgres();
if (!programs) console.log('SKIPPED: the comparison with PostgreSQL needs its server (Debian: postgresql)');

test('the Database part and PostgreSQL', { skip: !programs }, async (t) => {
  const server = await start_postgres(programs, 3);
  try {
    await server.monitor.expect('CREATE TABLE t (id int PRIMARY KEY, n int, u int UNIQUE)');
    const both = async (isolation, steps) =>
      [await on_postgres(server, isolation, (i) => steps[i]), on_part(isolation, steps)];

    for (const isolation of ['read committed', 'repeatable read', 'serializable']) {
      const is_strict = isolation === 'serializable';
      for (const [name, steps] of Object.entries({ ...interleavings, ...is_strict ? {} : anomalies })) {
        await t.test(`${isolation}: ${name}`, async () => {
          const [real, part] = await both(isolation, steps);
          assert.deepEqual(part, real);
        });
      }

      await t.test(`${isolation}: a deadlock aborts one transaction`, async () => {
        for (const run of await both(isolation, deadlock)) {
          const [winner, ...others] = committed(run);
          assert.deepEqual(others, []);
          assert.deepEqual(run.results[3 - winner], { result: 'failed: deadlock', after: 3 });
          assert.deepEqual(run.rows, [row(1, winner + 1), row(2, winner + 1)]);
        }
      });

      await t.test(`${isolation}: random interleavings`, async () => {
        const seeds = Number(process.env.NETSPLIT_SEEDS ?? 30);
        let waits = 0;
        for (let seed = 1; seed <= seeds; ++seed) {
          const real = await on_postgres(server, isolation, random_steps(seed));
          if (isolation === 'repeatable read' && reuses_deleted_id(real)) continue;
          // The victim of a deadlock is arbitrary, and so is the statement that serializable aborts.
          const part = on_part(isolation, real.steps);
          const message = `seed ${seed}: ${JSON.stringify({ real, part: [part.results, part.rows] })}`;
          if (is_strict) assert.ok(await is_serializable(server, part), message);
          else if (has_result(real, 'failed: deadlock')) assert.ok(has_result(part, 'failed: deadlock'), message);
          else assert.deepEqual(part, real, message);
          if (real.results.some(({ after }, index) => after > index)) ++waits;
        }
        assert.ok(waits > seeds / 4, `only ${waits} interleavings had a statement that waited`);
      });
    }

    for (const [name, steps] of Object.entries(anomalies)) {
      await t.test(`serializable prevents: ${name}`, async () => {
        assert.ok(!await is_serializable(server, on_part('repeatable read', steps)));
        for (const run of await both('serializable', steps)) {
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
