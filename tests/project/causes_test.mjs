// A bug of each cause is found, a tempting wrong fix does not pass, and the right fix is proved.
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, write_test } from './harness.mjs';

const subscription_events = 'events: [{ type: "customer.subscription.updated", object: { status: "past_due" } }, "customer.subscription.deleted"],';
const causes = {
  duplicates: ['handles_duplicates', 'User.credits is 10, but would be 5', 'handles_concurrency'],
  reordering: ['handles_reordering', 'User.status is "past_due", but would be "canceled"', 'handles_reordering', subscription_events],
  concurrency: ['handles_concurrency', 'User.credits is 10, but would be 5', 'handles_concurrency'],
  failures: ['reports_failures', 'User.plan is "FREE", but would be "PRO"', 'reports_failures'],
  retries: ['recovers_on_retry', 'User.credits is 0, but would be 5', 'recovers_on_retry'],
};

for (const [cause, [property, why, property_of_wrong_fix, events = '']] of Object.entries(causes)) {
  const verify = (status, version) => netsplit(status, ['verify', '--runs', status === 0 ? '300' : '50', write_test('app/api/causes/route.ts', `${events}
    untested: ["app/api/causes/route.ts"],
    env: { STRIPE_SECRET_KEY: "sk_test_key", STRIPE_WEBHOOK_SECRET: "whsec_test", CAUSE: "${cause}", VERSION: "${version}" },`)]);

  test(`${cause}: the bug is found, with its cause and the user's lines`, () => {
    const report = verify(1, 'bug');
    assert.ok(report.includes(`✗ ${property} (liveness): violated\n    Why: ${why} if each request ran once.`), report);
    assert.match(report, /app\/api\/causes\/route\.ts:\d+: (prisma|db|tx)\.\w+\.\w+\((SELECT|INSERT|UPDATE) /);
  });
  test(`${cause}: the wrong fix fails`, () => assert.match(verify(1, 'wrong'), new RegExp(`✗ ${property_of_wrong_fix} `)));
  if (events) continue;  // its proof takes long, and fixes_test.mjs verifies the same fix
  test(`${cause}: the right fix is proved`, () => {
    const report = verify(0, 'right');
    assert.match(report, /^Done: proved for every run with up to \d faults?[^]*a fresh heap for each request/);
    assert.ok(report.trim().split('\n').length <= 5, report);
  });
}
