// The comparison of two outcomes, without the simulator.
import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { pathToFileURL } from 'node:url';
import { folder, root } from './harness.mjs';

// Node.js takes the parts for modules only beside such a manifest.
cpSync(join(root, 'core/script/parts'), join(folder, 'parts'), { recursive: true });
writeFileSync(join(folder, 'parts/package.json'), '{ "type": "module" }');
const load = (name) => import(pathToFileURL(join(folder, 'parts', name)));
const { differences, expected_records } = await load('comparison.js');
const { accepting_option, is_listed, rules_of, without_ignored } = await load('outcomes.js');
const { random_words } = await load('generated_values.js');

const uuid = (number) => `${String(number).repeat(8)}-abcd-4abc-8abc-${String(number).repeat(12)}`;
const start_ms = Date.UTC(2026, 0, 1);
const variants = [
  { a: uuid(1), b: uuid(2), serial: 1, now: start_ms },
  { a: uuid(3), b: uuid(4), serial: 300_000_001, now: start_ms },
  { a: uuid(1), b: uuid(2), serial: 1, now: start_ms + 12 * 3_600_000 },
];
const run = { a: uuid(5), b: uuid(6), serial: 7, now: start_ms + 60_000 };

// Both outcomes are functions of the generated values.
const compare = (reference, actual = reference, rules = {}) =>
  differences(actual(run), expected_records(...variants.map(reference)), { ...rules_of({}), clock_lead_s: 120, ...rules });
const kinds = (...given) => compare(...given).map(({ place, column, kind }) => [place, column, kind].filter(Boolean).join(' '));

test('no name of a table, a column or a call excuses a difference', () => {
  for (const place of ['AuditLog', 'ProcessedEvent', 'email.send()', 'users.getUser()'])
    assert.deepEqual(kinds(() => ({ [place]: [{ n: 1 }] }), () => ({ [place]: [{ n: 1 }, { n: 1 }] })), [`${place} repeated`]);
  assert.deepEqual(kinds(() => ({ t: [{ updatedAt: 1, lastEventId: 'a' }] }), () => ({ t: [{ updatedAt: 2, lastEventId: 'b' }] })),
    ['t updatedAt more', 't lastEventId changed']);
});

test('a generated id may be renamed inside JSON and text, and excuses nothing beside it', () => {
  const cart = (items) => ({ cart: [{ id: 'c', items: JSON.stringify(items) }] });
  const both = ({ a, b }) => cart([{ id: a, sku: 'tea' }, { id: b, note: `see mug-${b}.` }]);
  assert.deepEqual(kinds(both), []);
  assert.deepEqual(kinds(both, ({ a }) => cart([{ id: a, sku: 'tea' }])), ['cart items changed']);
  assert.deepEqual(kinds(both, ({ a, b }) => cart([{ id: a, sku: 'tea' }, { id: b, note: `see tea-${b}.` }])), ['cart items changed']);
  assert.deepEqual(kinds(({ a }) => ({ t: [{ ids: a }] }), ({ a, b }) => ({ t: [{ ids: `${a}-${b}` }] })), ['t ids changed']);
});

test('the renaming is consistent across places, and keeps two ids apart', () => {
  const sent = ({ a }, key = a) => ({ keys: [{ key: a }], 'mail()': [{ call: `Your key: ${key}` }] });
  assert.deepEqual(kinds((values) => sent(values)), []);
  assert.deepEqual(compare((values) => sent(values), (values) => sent(values, values.b)).map(({ values }) => values),
    [['mail().call', `"Your key: ${run.b}"`, `"Your key: ${run.a}"`]]);
  assert.equal(compare(({ a, b }) => ({ t: [{ n: 1, key: a }, { n: 2, key: b }] }), ({ a }) => ({ t: [{ n: 1, key: a }, { n: 2, key: a }] })).length, 1);
});

test('a serial id must still lead to the same row, even if the rows look alike', () => {
  const orders = (first, second) => ({ serial }) => ({
    orders: [{ id: serial }, { id: serial + 1 }],
    items: [{ sku: 'tea', order: serial + first, id: serial + 1000 }, { sku: 'tea', order: serial + second, id: serial + 1001 }],
    payments: [{ order: serial + second }],
  });
  assert.deepEqual(kinds(orders(0, 1), orders(1, 0)), []);
  assert.notDeepEqual(kinds(orders(0, 1), orders(0, 0)), []);
});

test('a token with punctuation is one id', () => {
  const tokens = { [uuid(1)]: 'Ab3-x_Y9kLm2+Qw/Zz0=', [uuid(3)]: 'pQ7rS8tU9v-W1xY2zA3=', [uuid(5)]: '_9fG4hJ5kL6mN7p/Q-8=' };
  assert.deepEqual(kinds(({ a }) => ({ t: [{ link: `https://a.example/?token=${tokens[a]}&x=1` }] })), []);
});

test('a random choice or amount is no id', () => {
  for (const values of [['heads', 'tails', 'edge'], [0.1234567891, 0.9876543211, 0.2469135782], [123456, 654321, 246912]]) {
    const value_for = ({ a }) => ({ t: [{ value: values[[uuid(1), uuid(3), uuid(5)].indexOf(a)] }] });
    assert.equal(compare(value_for).length, 1, String(values));
  }
});

test('a time may differ as much as the clocks do, and no more', () => {
  for (const format of [(ms) => new Date(ms).toISOString(), (ms) => new Date(ms).toISOString().replace('.000Z', '+00:00'), (ms) => ms, (ms) => `{"at":${ms / 1000}}`]) {
    const stored = (extra_ms) => ({ now }) => ({ t: [{ at: format(now + extra_ms) }] });
    assert.deepEqual(kinds(stored(0)), []);
    assert.equal(compare(stored(0), stored(600_000)).length, 1);
  }
  const by_hour = ({ now }) => ({ t: [{ state: now - start_ms > 1000 ? 'suspended' : 'activated' }] });
  assert.deepEqual(kinds(by_hour), ['t state changed']);
});

test('a call that may repeat must not be lost or changed', () => {
  const calls = (...texts) => () => ({ 'mail.send()': texts.map((call) => ({ call })) });
  const rules = rules_of({ mayRepeat: ['mail'] });
  assert.deepEqual(kinds(calls('a'), calls('a', 'a'), rules), []);
  assert.deepEqual(kinds(calls('a'), calls(), rules), ['mail.send() lost']);
  assert.deepEqual(kinds(calls('a'), calls('a', 'b'), rules), ['mail.send() added']);
  assert.deepEqual(compare(calls('a'), calls('a', 'a', 'b')).map(accepting_option), [['mayRepeat', 'mail.send()'], ['ignore', 'mail.send()']]);
});

test('a repeated call must send the stored id, even if that is made from the time', () => {
  for (const id_of of [({ a }) => a, ({ now }) => `ORD-${now}`]) {
    const sent = (...others) => (values) => ({ orders: [{ number: id_of(values) }], 'mail()': [values, ...others].map((one) => ({ call: id_of(one) })) });
    const rules = rules_of({ mayRepeat: ['mail'] });
    assert.deepEqual(kinds(sent(), sent(run), rules), []);
    assert.deepEqual(kinds(sent(), sent({ a: uuid(7), now: run.now + 5 }), rules), ['mail() added']);
  }
});

test('calls keep their order if they change one object, or come from related events', () => {
  const calls = (notes, ...numbers) => () => ({ 'crm.set()': numbers.map((request, position) => ({ call: `plan ${request}`, '#': { position, request, ...notes } })) });
  const [one_object, unknown] = [{ object: 'ada' }, { service: 'crm' }];
  assert.deepEqual(kinds(calls(one_object, 1, 2), calls({}, 2, 1)), ['crm.set() reordered']);
  assert.deepEqual(kinds(calls(unknown, 1, 2), calls({}, 2, 1)), []);
  assert.deepEqual(kinds(calls(unknown, 1, 2), calls({}, 2, 1), { keeps_order: (a, b) => a < b }), ['crm.set() reordered']);
  const rules = rules_of({ mayRepeat: ['crm'] });
  assert.deepEqual(kinds(calls(one_object, 1, 2), calls({}, 1, 2, 1), rules), ['crm.set() reordered']);
  assert.deepEqual(kinds(calls(one_object, 1, 2), calls({}, 2, 1, 2), rules), []);
});

test('rows and payments are reported before other calls and responses', () => {
  const outcome = (count) => () => ({
    'request 1': [{ body: `${count}` }], 'mail()': Array(count).fill({ call: 'a' }), 'POST /v1/refunds()': Array(count).fill({ call: 'a' }), users: [{ credits: count }],
  });
  assert.deepEqual(compare(outcome(1), outcome(2), { is_result: (place) => place === 'request 1' }).map(({ place }) => place),
    ['users', 'POST /v1/refunds()', 'mail()', 'request 1']);
});

test('an accepted name covers its own place, and none that only resembles it', () => {
  assert.ok(is_listed(['mail'], 'mail.send()') && is_listed(['api.example'], 'POST api.example/v1()'));
  assert.ok(!is_listed(['mail', 'mail.send()'], 'mailer.send()') && !is_listed(['POST a.example/x()'], 'POST a.example/x/y()'));
  const places = without_ignored({ User: [{ id: 1, seen: 2 }], UserLog: [{ seen: 3 }], Visit: [{}] }, ['User.seen', 'Visit']);
  assert.equal(JSON.stringify(places), '{"User":[{"id":1}],"UserLog":[{"seen":3}]}');
});

test('times and ordinary words are not random words', () => {
  assert.deepEqual(random_words('code 482913 for Customer at 2026-01-01T00:00:10.100Z, 1767225610100, cmjuojav1f00dfeedc0ffee42'), ['482913', 'feedc0ffee42']);
});
