// The values with which `new` answers the issues of zod 3 and zod 4.
import assert from 'node:assert/strict';
import test from 'node:test';
import { value_for_issue, variable_named } from '../../../core/real_code/test_file/guessed_values.mjs';

test('a value satisfies the issue that zod has reported', () => {
  for (const [issue, present, expected] of [
    [{ code: 'invalid_type', expected: 'number' }, undefined, 5],
    [{ code: 'invalid_type', expected: 'array' }, undefined, ['name_1']],
    [{ code: 'invalid_type', expected: "'a' | 'b'" }, undefined, 'a'],
    [{ code: 'invalid_value', values: ['a', 'b'] }, 'name_1', 'a'],
    [{ code: 'invalid_string', validation: 'email' }, 'name_1', 'user1@example.com'],
    [{ code: 'invalid_format', format: 'starts_with', prefix: 'sk_' }, 'name_1', 'sk_test'],
    [{ code: 'too_small', minimum: 8, inclusive: true }, 'name_1', 'name_1xx'],
    [{ code: 'too_big', maximum: 3, inclusive: false }, 5, 2],
  ]) {
    assert.deepEqual(value_for_issue(issue, 'name_1', present), expected);
  }
});

test('each price has its own id, a key shows its role, and a setting keeps its default', () => {
  assert.equal(variable_named('PRO_PRICE_ID', { BASIC_PRICE_ID: 'price_1' }), 'price_2');
  assert.equal(variable_named('SUPABASE_ANON_KEY', {}), 'sb_publishable_test');
  assert.equal(variable_named('SUPABASE_SERVICE_ROLE_KEY', {}), 'sb_secret_test');
  assert.equal(variable_named('RETRY_LIMIT', {}), undefined);
});
