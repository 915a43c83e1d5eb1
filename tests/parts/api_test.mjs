// Api, Payments and Email.
/* global Api, Email, Payments, Failure, given, log, outcome */
import assert from 'node:assert/strict';
import test from 'node:test';
import { simulate } from './harness.mjs';

const run = (options, drive, more) => simulate({
  given: options, nodes: () => ({ api: Payments.with(given) }), drive, inspect: ({ api }) => api.charged, ...more,
});
const with_webhook = {
  nodes: () => ({
    api: Api.with(given),
    shop: class Shop {
      Webhook(ctx, from, event) {
        log(event);
        if (event.id === 'flaky' && !this.failed) {
          this.failed = true;
          throw new Failure('not now');
        }
      }
      failed = false;
    },
  }),
  inspect: undefined,
};
const regular = { reorders: false, duplicates: false };

test('perform records an effect, and put changes the given fields', () => {
  const result = run({}, async ({ api }) => {
    log([await api.perform('ship', 1, { to: 'Oslo' }), await api.perform('pack', 2), await api.get('a')]);
    log([await api.put('a', { x: 1, y: 1 }), await api.put('a', { y: 2 }), await api.get('a')]);
  }, { nodes: () => ({ api: Api }), inspect: ({ api }) => [api.effects, api.done('ship'), api.object('a'), api.object('b')] });
  const effects = [{ action: 'ship', id: 1, to: 'Oslo' }, { action: 'pack', id: 2 }];
  assert.deepEqual(result.log, [[...effects, null], [{ x: 1, y: 1 }, { x: 1, y: 2 }, { x: 1, y: 2 }]]);
  assert.deepEqual(result.state, [effects, [1], { x: 1, y: 2 }, null]);
});

test('a refund cannot exceed what is left of the charges', () => {
  const result = run({}, async ({ api }) => {
    for (const order of [1, 1, 2]) await api.charge(order, 50);
    log([await api.refund(1, 70), await outcome(api.refund(1, 31))]);
  }, { inspect: ({ api }) => [api.charged, api.refunded, api.net(1), api.net(2)] });
  assert.deepEqual(result.log, [[{ action: 'refund', id: 1, amount: 70 }, 'failed: nothing to refund']]);
  assert.deepEqual(result.state, [[1, 1, 2], [1], 30, 50]);
});

test('an email is sent again, unless its key repeats', () => {
  assert.deepEqual(run({}, async ({ email }) => {
    for (const [to, idempotencyKey] of [['ann'], ['ann'], ['bob', 1], ['bob', 1]]) await email.send(to, { idempotencyKey });
    await email.perform('bounce', 'eve');
  }, { nodes: () => ({ email: Email }), inspect: ({ email }) => [email.sent, email.done('bounce')] }).state,
  [['ann', 'ann', 'bob'], ['eve']]);
});

test('a key repeats the first response, and refuses other parameters', () => {
  const result = run({}, async ({ api }) => {
    for (const amount of [50, 50, 60]) log(await outcome(api.charge(1, amount, { idempotencyKey: 'k' })));
    for (const [x, idempotencyKey] of [[1, 'p'], [2], [1, 'p']]) await api.put('a', { x }, { idempotencyKey });
    log(await api.get('a'));
  });
  const charge = { action: 'charge', id: 1, amount: 50 };
  assert.deepEqual([result.log, result.state], [[charge, charge, 'failed: key reused', { x: 2 }], [1]]);
});

test('a key conflicts while its first request runs', () => {
  const result = run({ processing: '500ms' }, async ({ api }) => {
    const charge = () => outcome(api.charge(1, 50, { idempotencyKey: 1 }).then(() => 'ok'));
    log([...await Promise.all([charge(), charge()]), await charge()]);
  });
  assert.deepEqual([result.log, result.entries[0].ms, result.state], [[['ok', 'unknown: conflict', 'ok']], 700, [1]]);
});

test('a key executes again after its lifetime', () => {
  const drive = async ({ api }, ctx) => {
    for (const time of ['1s', '59s', '2s']) await ctx.sleep(time).then(() => api.charge(1, 50, { idempotencyKey: 1 }));
  };
  assert.deepEqual([run({ keyLifetime: '1min' }, drive).state, run({}, drive).state], [[1, 1], [1]]);
});

for (const [options, expected] of [
  [{}, ['ok 1']], [{ declines: true }, ['failed: declined 0', 'ok 1']],
  [{ errors: true }, ['ok 1', 'unknown: server error 0', 'unknown: server error 1']],
]) {
  test(`with ${JSON.stringify(options)}, the responses and numbers of charges are ${expected}`, () => {
    const result = run(options, async ({ api }) => {
      for (let order = 0; order < 80; ++order) {
        const charge = () => outcome(api.charge(order, 50, { idempotencyKey: order }).then(() => 'ok'));
        log([await charge(), await charge()]);
      }
    });
    assert.deepEqual(result.log.filter(([first, second]) => first !== second), []);
    const seen = result.log.map(([first], order) => `${first} ${result.state.filter((id) => id === order).length}`);
    assert.deepEqual([...new Set(seen)].sort(), expected);
  });
}

test('each change has a webhook', () => {
  assert.deepEqual(run(regular, async ({ api }) => {
    await api.put('a', { x: 1 });
    await api.put('a', { y: 2 });
    await api.perform('ship', 7);
  }, with_webhook).log.map(({ type, id, object }) => ({ type, id, object })), [
    { type: 'created', id: 'a', object: { x: 1 } },
    { type: 'updated', id: 'a', object: { x: 1, y: 2 } },
    { type: 'ship', id: 7, object: { action: 'ship', id: 7 } },
  ]);
});

test('event ids are unique, also between providers, and are not ordered', () => {
  const ids = run(regular, async (parts) => {
    for (const name of ['api', 'email']) for (let id = 0; id < 20; ++id) await parts[name].perform('ship', id);
  }, {
    nodes: () => ({ api: Api.with(given), email: Email.with(given), shop: class Shop { Webhook(ctx, from, { event }) { log(event); } } }),
    inspect: undefined,
  }).log;
  assert.deepEqual([ids.length, new Set(ids).size], [40, 40]);
  assert.deepEqual([1, 2, 3].map((i) => ids[i] > ids[i - 1]), [false, false, true]);
});

test('every service gets every event on one instance, and only a failed endpoint gets it again', () => {
  const { entries } = run(regular, ({ api }) => api.perform('ship', 1), {
    nodes: () => ({
      api: Api.with(given),
      mail: [class Mail { Webhook() { log('mail'); } }, 2],
      ship: class Ship { Webhook() { log('ship'); throw new Failure('broken'); } },
    }),
    inspect: undefined, until: '40s',
  });
  assert.deepEqual(entries.map(({ ms, value }) => `${ms} ${value}`).sort(), ['100 mail', '100 ship', '30200 ship']);
});

test('a failed webhook is repeated after 30 s', () => {
  const { entries } = run(regular, ({ api }) => api.perform('ship', 'flaky'), with_webhook);
  assert.deepEqual(entries.map(({ ms, value }) => [ms, value.event]), [100, 30_200].map((ms) => [ms, entries[0].value.event]));
});

test('webhooks are reordered and duplicated, unless the options forbid it', () => {
  for (const options of [{}, { reorders: false }, { duplicates: false }]) {
    const ids = run(options, async ({ api }) => { for (let id = 0; id < 40; ++id) await api.perform('ship', id); },
      with_webhook).log.map(({ id }) => id);
    const firsts = [...new Set(ids)];
    assert.deepEqual({ count: firsts.length, reorders: firsts.some((id, i) => id !== i), duplicates: ids.length > 40 },
      { count: 40, reorders: true, duplicates: true, ...options });
  }
});

test('some duplicate webhooks arrive together with the original, and some later', () => {
  const { entries } = run({ reorders: false }, async ({ api }) => { for (let id = 0; id < 80; ++id) await api.perform('ship', id); }, with_webhook);
  const first = (entry) => entries.find(({ value }) => value.event === entry.value.event);
  assert.deepEqual(new Set(entries.filter((entry) => first(entry) !== entry).map((entry) => entry.ms === first(entry).ms)), new Set([true, false]));
});

test('a key or an id is the same as a number and as a string', () => {
  const result = run({}, async ({ api }) => {
    for (const idempotencyKey of [1, '1']) await api.charge(1, 50, { idempotencyKey });
    log(await api.put(2, { x: 1 }).then(() => api.get('2')));
  });
  assert.deepEqual([result.log, result.state], [[{ x: 1 }], [1]]);
});

test('a null idempotency key is no key', () => {
  assert.deepEqual(run({}, async ({ api }) => {
    for (const order of [1, 1, 2]) await api.charge(order, 5, { idempotencyKey: null });
  }).state, [1, 1, 2]);
});

test('with chargeIds, each charge has its own id, which a repeated key returns again', () => {
  const result = run({ chargeIds: true }, async ({ api }) => {
    for (const idempotencyKey of ['a', 'a', 'b']) log((await api.charge(1, 50, { idempotencyKey })).chargeId);
    log(await api.refund(1, 50));
  });
  assert.deepEqual(result.log, ['ch_1', 'ch_1', 'ch_2', { action: 'refund', id: 1, amount: 50 }]);
});
