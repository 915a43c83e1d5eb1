// The Database part. postgres_test.mjs covers more interleavings, against a real server.
/* global Database, Failure, equal, given, log, outcome */
import assert from 'node:assert/strict';
import test from 'node:test';
import { assert_mistake, netsplit, outcomes, reboot, simulate } from './harness.mjs';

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

test('a list selects any of its values, unless the column holds an array', () => {
  assert.deepEqual(run({}, async ({ db }) => {
    await db.insert('t', { id: 3, tags: [1, 2] });
    for (const where of [[2, 9], { id: [1, 2] }, { n: { in: [20, null] } }, { n: { in: [] } }, { n: { not: [10] } }, { tags: [1, 2] }, { tags: [1] }])
      log((await db.select('t', where)).map(({ id }) => id));
  }).log, [[2], [1, 2], [2], [], [2], [3], []]);
});

test('orderBy and limit work on the primary and the replica, with nulls last', () => {
  assert.deepEqual(run({ replica: true, synchronous: 'remote apply' }, async ({ db }) => {
    for (const row of [{ id: 3 }, { id: 4, n: 10 }]) await db.insert('t', row);
    for (const options of [{ orderBy: 'n' }, { orderBy: ['n desc', 'id DESC'] }, { limit: 0 }, { orderBy: 'id desc', limit: 2, replica: true }])
      log((await db.select('t', {}, options)).map(({ id }) => id));
  }).log, [[1, 4, 2, 3], [3, 2, 4, 1], [], [4, 3]]);
});

test('a limit without an order returns rows from either end', () => {
  assert.deepEqual(new Set(run({}, async ({ db }) => {
    for (let i = 0; i < 50; ++i) log((await db.select('t', {}, { limit: 1 }))[0].id);
  }).log), new Set([1, 2]));
});

test('skipLocked gives each transaction another row, without waiting', () => {
  assert.deepEqual(run({}, async ({ db }, ctx) => log(await Promise.all([1, 2, 3].map(() => db.transaction(async (tx) => {
    const rows = await tx.select('t', {}, { forUpdate: true, skipLocked: true, orderBy: 'id', limit: 1 });
    await ctx.sleep('5s');
    return rows.map(({ id }) => id);
  }))))).log, [[[1], [2], []]]);
});

test('adding to null or to a missing value gives null', () => {
  assert.deepEqual(run({}, async ({ db }) => {
    await db.update('t', 1, { n: null });
    await db.update('t', 1, { n: { add: 5 }, m: { add: 5 } });
    log(await db.get('t', 1));
  }).log, [{ id: 1, n: null, m: null }]);
});

test('a composite key and a partial key refuse only the rows that they cover', () => {
  assert.deepEqual(run({ unique: { pairs: [['a', 'b']], jobs: [{ columns: ['user'], where: { state: 'active' } }] } }, async ({ db }) => {
    for (const [a, b] of [[1, 1], [1, 2], [1, 1], [1, null], [1, null]]) log(await outcome(db.insert('pairs', { a, b })));
    for (const state of ['active', 'done', 'active']) log(await outcome(db.insert('jobs', { user: 1, state })));
    log(await outcome(db.update('jobs', 2, { state: 'active' })));
  }).log, [1, 2, 'failed: duplicate key', 4, 5, 1, 2, 'failed: duplicate key', 'failed: duplicate key']);
});

test('a row has all declared columns, and is ordinary data', () => {
  const result = run({ columns: { t: ['n', 'note'] } }, async ({ db }, ctx) => {
    await db.insert('t', { id: 3 });
    const row = await db.get('t', 3);
    await ctx.sleep('1s');
    await db.insert('copies', row);
    log([await db.get('t', 1), equal(row, await db.get('copies', 3))]);
  }, { inspect: ({ db }) => db.row('t', 3) });
  assert.deepEqual([result.log, result.state], [[[{ id: 1, n: 10, note: null }, true]], { id: 3, n: null, note: null }]);
});

test('a crash rewinds a sequence to the latest commit', () => {
  assert.deepEqual(run({}, async ({ db }, ctx) => {
    log(await db.insert('users', {}));
    await outcome(db.transaction(async (tx) => { log(await tx.insert('users', {})); await ctx.sleep('2s'); }));
    log(await db.insert('users', {}));
  }, { script: reboot('db', 1000) }).log, [1, 2, 2]);
});

test('a failover rewinds a sequence to the latest replicated commit', () => {
  assert.deepEqual(run({ replica: true, failover: true }, async ({ db }, ctx) => {
    await db.delete('users', await db.insert('users', {}));
    for (const wait of ['3s', '6s']) {
      await ctx.sleep(wait);
      log(await db.insert('users', {}, { timeout: '1min' }));
    }
  }, { script: [{ at: '2s', cut: ['db', 'db_replica'] }, ...reboot('db', 5000), { at: '8s', heal: 'all' }] }).log, [2, 2]);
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
  const result = run({ abortedCommit: 'fails' }, async ({ db }) => log(await outcome(db.transaction(async (tx) => {
    await tx.update('t', 2, { n: 0 });
    log([await outcome(tx.insert('t', { id: 1 })), await outcome(tx.get('t', 1))]);
  }))));
  assert.deepEqual([result.log, result.state], [[['failed: duplicate key', 'failed: aborted'], 'failed: aborted'], [10, 20]]);
});

test('by default, the commit of an aborted transaction may also succeed, and writes nothing', () => {
  assert.deepEqual(outcomes(16, (seed) => {
    const result = run({}, async ({ db }) => log(await outcome(db.transaction(async (tx) => {
      await tx.update('t', 2, { n: 0 });
      await outcome(tx.insert('t', { id: 1 }));
      return 'ok';
    }))), { seed });
    return [...result.log, result.state];
  }), ['["failed: aborted",[10,20]]', '["ok",[10,20]]']);
});

test('no statement or commit overtakes an earlier statement of its transaction', () => {
  const script = [{ at: 0, delay: { from: 'driver', label: 'Delete' }, by: '500ms' }];
  assert.deepEqual(run({}, ({ db }) => db.transaction((tx) => {
    tx.delete('t', {});
    tx.insert('t', { id: 3, n: 30 });
  }), { script }).state, [30]);
});

test('a commit waits for a statement that has timed out, and never succeeds without it', () => {
  for (const [fault, rows] of [[{ delay: { label: 'Delete' }, by: '1500ms' }, [20]], [{ drop: { label: 'Delete' } }, [10, 20]]]) {
    const result = run({}, async ({ db }) => log(await outcome(db.transaction(async (tx) => {
      await tx.update('t', 1, { n: 11 });
      await outcome(tx.delete('t', 1));
      return 'ok';
    }))), { script: [{ at: 0, ...fault }] });
    assert.deepEqual([result.log, result.state], [[fault.drop ? 'unknown: timeout' : 'ok'], rows]);
  }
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
    [{}, ({ db }) => db.insert('t', {}, { onConflict: 'skip' }), /onConflict is skip/],
    [{}, ({ db }) => db.get('t', 1, { replica: true }), /needs Database.with\(\{ replica: true/],
    [{ columns: { t: ['m'] } }, undefined, /the table t has no column n: expected id, m/],
    [{ columns: { t: ['n'] }, unique: { t: [['n', 'm']] } }, undefined, /has no column m/],
    ...[({ db }) => db.select('t', { m: 1 }), ({ db }) => db.select('t', {}, { orderBy: 'm' }), ({ db }) => db.insert('t', { m: 1 }),
      ({ db }) => db.update('t', 1, { m: 1 }), async ({ db }) => (await db.get('t', 1)).m,
    ].map((drive) => [{ columns: { t: ['n'] } }, drive, /line \d+.* has no (column )?m/]),
    [{}, ({ db }) => db.select('t', {}, { skipLocked: true }), /skipLocked needs a lock/],
    [{}, ({ db }) => db.select('t', {}, { orderBy: { n: 'desc' } }), /orderBy needs a column/],
    [{}, ({ db }) => db.select('t', {}, { limit: -1 }), /the limit is -1/],
    [{}, ({ db }) => db.select('t', { n: { in: 1 } }), /in needs an array/],
    [{}, ({ db }) => db.update('t', 1, { n: undefined }), /line \d+.*column n is undefined: write null/],
    [{}, ({ db }) => db.transaction(), /db.transaction needs a function/],
    [{}, ({ db }) => db.transaction(() => {}, { isolation: 'strict' }), /isolation of Database is "strict"/],
  ]) assert_mistake(database(options, { drive, inspect: undefined }), message);
});

test('a statement that does not fit a row names its line, also inside a transaction', () => {
  const line_of = (text) => Number(text.match(/line (\d+)/)[1]);
  const error_of = (statement) => netsplit('run', database({ tables: { t: [{ id: 1, n: 'a' }] } }, {
    drive: `async ({ db }) => {\n await db.get('t', 1);\n ${statement};\n await db.get('t', 1); }`,
  }), '--quiet').stdout.replace(/\s+/g, ' ');
  const line = line_of(error_of('null.n'));
  for (const [statement, message] of [
    ["await db.update('t', 1, { id: 5 })", /cannot change a row's id/],
    ["await db.transaction(async (tx) => { await tx.update('t', 1, { id: 5 }); })", /cannot change a row's id/],
    ["try { await db.update('t', 1, { id: 5 }); } catch {}", /cannot change a row's id/],
  ]) {
    assert.match(error_of(statement), message);
    assert.equal(line_of(error_of(statement)), line, statement);
  }
  assert.match(error_of("await db.update('t', 1, { id: 5 }).catch(() => {})"), /cannot change a row's id/);
});

const warnings_of = (options, drive, inspect) =>
  JSON.parse(netsplit('run', database(options, { drive, inspect }), '--json').stdout).warnings ?? [];

test('a name that exists in no run, or an id of another type, gets a warning with a line', () => {
  for (const [options, drive, inspect, message] of [
    [{}, ({ db }) => db.select('order'), undefined, /nothing inserted into the table order,/],
    [{}, undefined, ({ db }) => db.rows('order'), /nothing inserted into the table order,/],
    [{ unique: { order: ['n'] } }, undefined, undefined, /nothing inserted into the table order,/],
    [{}, ({ db }) => db.update('t', { stat: 1 }, { n: 0 }), undefined, /no row ever had the column stat,/],
    [{}, async ({ db }) => (await db.select('t'))[0].totl, undefined, /no row ever had the column totl,/],
    [{}, undefined, ({ db }) => db.row('t', 1).totl, /no row ever had the column totl,/],
    [{ unique: { t: ['emial'] } }, undefined, undefined, /no row ever had the column emial,/],
    [{}, ({ db }) => db.update('t', 1, { count: { add: 1 } }), undefined, /a row has no count/],
    [{}, ({ db }) => db.update('t', 1, { n: { decrement: 1 } }), undefined, /the only operator is add/],
    [{}, ({ db }) => db.transaction(async (tx) => {
      await tx.get('t', 1, { forUpdate: true });
      await db.update('t', 1, { n: 0 });
    }).catch(() => {}), undefined, /db.update\("t", …\) in this callback runs outside the transaction/],
    [{}, ({ db }) => db.get('t', '1'), undefined, /"1" does not match 1/],
    [{}, ({ db }) => db.insert('t', { id: '1' }), undefined, /"1" does not match 1/],
    [{}, ({ db }) => db.select('t', { n: { in: ['10'] } }), undefined, /the column n of the table t/],
    [{}, ({ db }) => db.select('t', { n: { above: '9' } }), undefined, /a range compares them as numbers/],
    [{}, undefined, ({ db }) => db.row('t', '2'), /"1" does not match 1/],
  ]) {
    const warnings = warnings_of(options, drive, inspect);
    assert.equal(warnings.length, 1, `${drive ?? inspect}: ${warnings}`);
    assert.match(warnings[0], /line \d+/);
    assert.match(warnings[0], message);
  }
});

test('a name that is declared, written later, or written by code that did not run gets no warning', () => {
  assert.deepEqual(warnings_of({ columns: { empty: ['state'] } }, async ({ db }) => {
    const [table, column] = ['late', 'flag'];
    await db.select('empty', { state: 1 });
    await db.select(table, { [column]: true });
    await db.insert(table, { [column]: true });
    if ((await db.get('t', 1)).failedAt) {
      await db.insert('failures', {});
      await db.update('t', 1, { failedAt: 1 });
    }
  }, ({ db }) => db.rows('failures')), []);
});
