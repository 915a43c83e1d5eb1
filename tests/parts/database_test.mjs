// The Database part. postgres_test.mjs covers more interleavings, against a real server.
/* global Database, Failure, given, log, outcome */
import assert from 'node:assert/strict';
import test from 'node:test';
import { assert_mistake, outcomes, reboot, simulate } from './harness.mjs';

// A database whose table t has two rows, with these further options.
const database = (options, description) => ({
  given: options,
  nodes: () => ({ db: Database.with({ tables: { t: [{ id: 2, n: 20 }, { id: 1, n: 10 }] }, ...given }) }),
  inspect: ({ db }) => db.rows('t').map(({ n }) => n),
  ...description,
});
const run = (options, drive, more) => simulate(database(options, { drive, ...more }));

test('statements outside a transaction commit by themselves', () => {
  const result = run({}, async ({ db }) => {
    log([await db.get('t', 1), await db.get('t', 9), await db.select('none')]);
    log([await db.insert('t', { id: 0, n: 5 }), await db.update('t', { n: { above: 5 } }, { n: { add: 1 } })]);
    log([await db.update('t', 0, { n: 6 }), await db.update('t', 9, { n: 0 }), await db.delete('t', 1)]);
    log(await db.select('t'));
  }, { inspect: ({ db }) => [db.row('t', 2), db.row('t', 1)] });
  assert.deepEqual(result.log, [[{ id: 1, n: 10 }, null, []], [0, 2], [1, 0, 1], [{ id: 0, n: 6 }, { id: 2, n: 21 }]]);
  assert.deepEqual(result.state, [{ id: 2, n: 21 }, null]);
});

test('conditions select rows, and a missing value matches no comparison', () => {
  assert.deepEqual(run({}, async ({ db }) => {
    await db.insert('t', { id: 3 });
    for (const n of [10, null, { above: 10 }, { below: 20 }, { atLeast: 10 }, { atMost: 10 }, { not: 10 }, { above: 10, below: 20 }])
      log((await db.select('t', { n })).map(({ id }) => id));
  }).log, [[1], [3], [2], [1], [1, 2], [1], [2], []]);
});

test('each table has its own sequence, which never rolls back', () => {
  assert.deepEqual(run({}, async ({ db }) => {
    log([await db.insert('t', {}), await db.insert('other', {})]);
    await outcome(db.transaction(async (tx) => { await tx.insert('other', {}); throw new Failure('no'); }));
    log(await db.insert('other', {}));
  }).log, [[3, 1], 3]);
});

test('a duplicate id fails, is ignored, or updates the given columns', () => {
  assert.deepEqual(run({}, async ({ db }) => {
    for (const onConflict of [undefined, 'ignore', 'update'])
      log([await outcome(db.insert('t', { id: 1, m: 7 }, { onConflict })), await db.get('t', 1)]);
  }).log, [['failed: duplicate key', { id: 1, n: 10 }], [null, { id: 1, n: 10 }], [1, { id: 1, n: 10, m: 7 }]]);
});

test('an upsert can count', () => {
  assert.deepEqual(run({}, async ({ db }) => {
    for (const id of [1, 3, 3]) await db.insert('t', { id, n: { add: 2 } }, { onConflict: 'update' });
  }).state, [12, 20, 4]);
});

test('a unique column refuses a second value, but not a second null', () => {
  assert.deepEqual(run({ unique: { t: ['n'] } }, async ({ db }) => {
    for (const onConflict of [undefined, 'ignore', 'update']) log(await outcome(db.insert('t', { id: 3, n: 10 }, { onConflict })));
    log(await outcome(db.update('t', 2, { n: 10 })));
    log([await db.insert('t', { id: 4, n: null }), await db.insert('t', { id: 5, n: null })]);
  }).log, ['failed: duplicate key', null, 'failed: duplicate key', 'failed: duplicate key', [4, 5]]);
});

test('a transaction returns its result, and an exception releases its locks', () => {
  const result = run({}, async ({ db }) => {
    log(await outcome(db.transaction(async (tx) => { await tx.delete('t', {}); throw new Failure('sold out'); })));
    log(await db.transaction(async (tx) => {
      await tx.update('t', 1, { n: 11 });
      return [(await tx.get('t', 1)).n, (await db.get('t', 1)).n];
    }));
  });
  assert.deepEqual([result.log, result.state], [['failed: sold out', [11, 10]], [11, 20]]);
});

test('a failed statement aborts its transaction', () => {
  const result = run({}, async ({ db }) => log(await outcome(db.transaction(async (tx) => {
    await tx.update('t', 2, { n: 0 });
    log([await outcome(tx.insert('t', { id: 1 })), await outcome(tx.get('t', 1))]);
  }))));
  assert.deepEqual([result.log, result.state], [[['failed: duplicate key', 'failed: aborted'], 'failed: aborted'], [10, 20]]);
});

for (const [isolation, lost_update, write_skew] of [
  ['read committed', 'ok', 'ok'], ['snapshot', 'failed: serialization failure', 'ok'],
  ['repeatable read', 'failed: serialization failure', 'ok'],
  ['serializable', 'failed: serialization failure', 'failed: serialization failure'],
]) {
  test(`the default isolation "${isolation}" decides on lost updates and write skew`, () => {
    assert.deepEqual(run({ isolation }, async ({ db }) => {
      for (const ids of [[1, 1], [1, 2]]) {
        log(await Promise.all(ids.map((id) => outcome(db.transaction(async (tx) => {
          const rows = await tx.select('t');
          await tx.update('t', id, { n: rows[id - 1].n + 1 });
          return 'ok';
        })))));
      }
    }).log, [['ok', lost_update], ['ok', write_skew]]);
  });
}

test('a serializable transaction that only reads keeps its snapshot and commits', () => {
  assert.deepEqual(run({ isolation: 'serializable' }, async ({ db }) => log(await db.transaction(async (tx) => {
    await tx.get('t', 1);
    await db.update('t', 1, { n: 0 });
    return (await tx.get('t', 1)).n;
  }))).log, [10]);
});

test('forUpdate prevents a lost update, but locks nothing if there is no row', () => {
  const result = run({}, async ({ db }) => {
    for (const id of [1, 3]) {
      const add = () => outcome(db.transaction(async (tx) => {
        const row = await tx.get('t', id, { forUpdate: true });
        return row ? tx.update('t', id, { n: row.n + 1 }) : tx.insert('t', { id, n: 1 });
      }));
      log(await Promise.all([add(), add()]));
    }
  });
  assert.deepEqual([result.log, result.state], [[[1, 1], [3, 'failed: duplicate key']], [12, 20, 1]]);
});

test('a deadlock aborts either transaction', () => {
  assert.deepEqual(outcomes(6, (seed) => {
    const result = run({}, async ({ db }) => log(await Promise.all([1, 2].map((n) => outcome(db.transaction(async (tx) => {
      await tx.update('t', n, { n });
      return tx.update('t', 3 - n, { n });
    }))))), { seed });
    return [...result.log[0], result.state];
  }), ['["failed: deadlock",1,[2,2]]', '[1,"failed: deadlock",[1,1]]']);
});

test('the idle timeout starts again with each statement, and spares a waiting statement', () => {
  const result = run({}, async ({ db }, ctx) => log(await Promise.all([
    outcome(db.transaction(async (tx) => {
      await tx.update('t', 1, { n: 0 });
      await ctx.sleep('9s');
      await tx.get('t', 1);
      await ctx.sleep('11s');
    })),
    db.transaction(async (tx) => log(await tx.update('t', 1, { n: { add: 1 } }, { timeout: '1min' }))),
  ])));
  assert.deepEqual([result.log, result.entries[0].ms, result.state], [[1, ['failed: aborted', null]], 19_300, [11, 20]]);
});

test('a crash aborts open transactions and keeps the commits', () => {
  const result = run({}, async ({ db }, ctx) => {
    await db.update('t', 1, { n: 11 });
    log(await outcome(db.transaction(async (tx) => { await tx.update('t', 2, { n: 0 }); await ctx.sleep('2s'); })));
  }, { script: reboot('db', 1000) });
  assert.deepEqual([result.log, result.state], [['failed: aborted'], [11, 20]]);
});

test('a commit that times out may or may not have happened', () => {
  for (const [drop, rows] of [[{ from: 'driver' }, [10, 20]], [{ from: 'db' }, [11, 20]]]) {
    const result = run({}, async ({ db }, ctx) => log(await outcome(db.transaction(async (tx) => {
      await tx.update('t', 1, { n: 11 });
      await ctx.sleep('1s');
    }))), { script: [{ at: '1s', drop }] });
    assert.deepEqual([result.log, result.state], [['unknown: timeout'], rows]);
  }
});

for (const [options, seen] of [
  [{}, ['[10,11]', '[11,11]']], [{ synchronous: 'on' }, ['[10,11]', '[11,11]']],
  [{ synchronous: 'remote apply' }, ['[11,11]']], [{ lag: 0 }, ['[11,11]']],
]) {
  test(`with ${JSON.stringify(options)}, reads from the replica before and with "after" show ${seen}`, () => {
    assert.deepEqual(outcomes(8, (seed) => {
      const result = run({ replica: true, lag: '400ms', ...options }, async ({ db }) => {
        await db.update('t', 1, { n: 11 });
        log((await db.get('t', 1, { replica: true })).n);
        log((await db.select('t', {}, { replica: true, after: await db.position() }))[0].n);
      }, { seed, inspect: ({ db_replica }) => db_replica.row('t', 1).n });
      assert.equal(result.state, 11);
      return result.log;
    }), seen);
  });
}

test('a synchronous commit waits for the replica, and stays invisible until then', () => {
  const result = run({ replica: true, synchronous: 'on' }, async ({ db }) => {
    log([await outcome(db.update('t', 1, { n: 11 })), (await db.get('t', 1)).n]);
  }, { script: [{ at: 0, cut: ['db', 'db_replica'] }, { at: '5s', heal: 'all' }] });
  assert.deepEqual([result.log, result.state], [[['unknown: timeout', 10]], [11, 20]]);
});

for (const [name, options, acknowledged, rows] of [
  ['a restart keeps a commit that the replica lacks, and ships it', {}, 1, [12, 21]],
  ['a failover loses an acknowledged commit', { failover: true }, 1, [11, 21]],
  ['a synchronous failover loses only an unacknowledged commit', { failover: true, synchronous: 'on' }, 'unknown: timeout', [11, 21]],
]) {
  test(name, () => {
    const result = run({ replica: true, ...options }, async ({ db }, ctx) => {
      await db.update('t', 1, { n: 11 });
      await ctx.sleep('3s');
      log(await outcome(db.update('t', 1, { n: 12 })));
      await ctx.sleep('3s');
      await db.update('t', 2, { n: 21 }, { timeout: '1min' });
    }, {
      script: [{ at: '2s', cut: ['db', 'db_replica'] }, ...reboot('db', 5000), { at: '8s', heal: 'all' }],
      inspect: ({ db, db_replica }) => [db, db_replica].map((one) => one.rows('t').map(({ n }) => n)),
    });
    assert.deepEqual([result.log, result.state], [[acknowledged], [rows, rows]]);
  });
}

test('mistakes in options and statements are explained', () => {
  for (const [options, drive, message] of [
    [{ failover: true }, undefined, /failover and synchronous need replica: true/],
    [{ tables: { t: [{ n: 1 }] } }, undefined, /each initial row needs an id/],
    [{}, ({ db }) => db.select('t', { n: { over: 1 } }), /no condition over: expected above, below/],
    [{}, ({ db }) => db.delete('t', undefined), /where is undefined/],
    [{}, ({ db }) => db.update('t', { id: undefined }, { n: 0 }), /undefined/],
    [{}, ({ db }) => db.get('t'), /the id in this call to db is undefined/],
    [{}, ({ db }) => db.update('t', 1, { id: 5 }), /cannot change a row's id/],
    [{}, ({ db }) => db.insert('t', {}, { onConflict: 'skip' }), /onConflict is skip/],
    [{}, ({ db }) => db.get('t', 1, { replica: true }), /needs Database.with\(\{ replica: true/],
    [{}, ({ db }) => db.transaction(), /db.transaction needs a function/],
    [{}, ({ db }) => db.transaction(() => {}, { isolation: 'strict' }), /isolation of Database is "strict"/],
  ]) assert_mistake(database(options, { drive, inspect: undefined }), message);
});
