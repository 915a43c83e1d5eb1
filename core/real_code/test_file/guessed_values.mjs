// Suggests a value for an input that a handler has missed, from the input's name and the schema.

import { placeholder, placeholder_id } from './initial_rows.mjs';

/** @typedef {import('../servers/catalog.mjs').Catalog} Catalog */

export const secret = 'a_test_secret_of_32_characters__';
export const email = 'user1@example.com';
export const future = '2026-02-01T12:00:00.000Z';
export const later = '2026-02-02T12:00:00.000Z';
const uuid = '00000000-0000-4000-8000-000000000001';

/** @type {[RegExp, string][]} */
const variables = [
  [/SUPABASE\w*_URL/, 'https://test.supabase.co'],
  [/SUPABASE\w*(ANON|PUBLISHABLE)|PUBLIC_SUPABASE_KEY/, 'sb_publishable_test'],
  [/SUPABASE\w*(_KEY|SERVICE|SECRET)|SERVICE_ROLE/, 'sb_secret_test'],
  [/(UPSTASH|KV)\w*_URL/, 'https://test.upstash.io'],
  [/REDIS\w*_URL/, 'redis://localhost:6379'],
  [/(WEBHOOK|SIGNING|ENDPOINT)\w*_(SECRET|KEY)/, 'whsec_test'],
  [/PRICE|_PLAN_ID/, 'price_'],
  [/PRODUCT/, 'prod_'],
  [/STRIPE.*(KEY|SECRET)/, 'sk_test_key'],
  [/(DATABASE|DIRECT|POSTGRES|DB)\w*_UR[LI]/, 'postgresql://user:test@db.example.com/test'],
  [/URL|ORIGIN/, 'https://example.com'],
  [/(EMAIL|FROM|_TO)$/, 'shop@example.com'],
  [/ENCRYPT/, 'ab12'.repeat(16)],
  [/SECRET/, secret],
  [/(KEY|TOKEN|_S?ID|PASS(WORD)?|USER|HOST)$/, 'test'],
];

/** @type {(name: string, env: Record<string, string>) => string | undefined} A setting gets none. */
export function variable_named(name, env) {
  const value = variables.find(([pattern]) => pattern.test(name))?.[1];
  if (!value?.endsWith('_') || value === secret) return value;
  return `${value}${Object.values(env).filter((one) => one.startsWith(value)).length + 1}`;
}

/** @type {[RegExp, unknown][]} Each expression matches a name in lower case, without underscores. */
const fields = [
  [/^(data|object|meta(data)?|attributes|payload|customdata)$/, {}],
  [/(stripe|^)customerid$/, 'cus_1'],
  [/stripesub(scription)?id$/, 'sub_1'],
  [/sessionid$/, 'cs_1'],
  [/paymentintent(id)?$/, 'pi_1'],
  [/priceid$/, 'price_1'],
  [/email$/, email],
  [/phone(number)?$/, '+12025550100'],
  [/url$/, 'https://example.com'],
  [/currency$/, 'usd'],
  [
    /(credit|amount|quantity|qty|(?<!ac)count|tokens|seat|month|day|point|minute|second|duration|price|total)s?$/,
    5,
  ],
];

/** @param {string} name */
export const plain = (name) => name.replace(/[\W_]/g, '').toLowerCase();

/** @type {(catalog: Catalog, name: string) => unknown} */
export function value_named(catalog, name) {
  const own = plain(name);
  const singular = (/** @type {string} */ label) =>
    plain(label).replace(/ies$/, 'y').replace(/s$/, '');
  const [owner] = catalog.tables
    .filter(({ label, schema }) => schema !== 'storage' && own.endsWith(`${singular(label)}id`))
    .sort((a, b) => b.label.length - a.label.length);
  if (owner && !/^(stripe|sessionid)/.test(own)) return placeholder_id(owner, 1);
  const has_name = (/** @type {{ label: string }} */ { label }) =>
    plain(label) === own && own !== 'id';
  const table = catalog.tables.find(
    ({ schema, columns }) => !/^(auth|storage)$/.test(schema) && columns.some(has_name),
  );
  const column = table?.columns.find(has_name);
  if (column?.choices) return column.choices[1] ?? column.choices[0];
  const named = fields.find(([pattern]) => pattern.test(own));
  if (named) return structuredClone(named[1]);
  const is_key = table?.foreign_keys.some(({ columns }) => columns.includes(column?.name ?? ''));
  if (column?.base_type.startsWith('timestamp') || /(_at|[a-z]At|[dD]ate)$/.test(name))
    return future;
  if (table && column && (is_key || !/^(text|varchar|json)/.test(column.base_type)))
    return placeholder(catalog, table, column, 1) || true;
  if (/user_?id$/i.test(name))
    return catalog.tables.some(({ label }) => label === 'auth.users') ? uuid : 'user_1';
  return /^(is|has)[A-Z_]/.test(name) || `${name}_1`;
}

/** @type {Record<string, unknown>} By the names of zod's types and formats, and of PostgreSQL's types. */
export const values_of_types = {
  ...{ number: 5, integer: 5, int: 5, bigint: 5, smallint: 5, numeric: 5, double: 5, real: 5 },
  ...{ boolean: true, object: {}, record: {}, json: {}, uuid, email, url: 'https://example.com' },
  ...{ date: future.slice(0, 10), datetime: future, timestamp: future, time: '12:00' },
};

/** @type {(issue: Record<string, any>, usual: unknown, present: any) => unknown} What satisfies zod 3 or 4. */
export function value_for_issue(issue, usual, present) {
  const { code, expected, minimum, maximum } = issue;
  const choices = issue.options ?? issue.values ?? /^'(.*?)'/.exec(expected)?.slice(1);
  if (choices) return choices[0];
  if (code === 'invalid_literal') return expected;
  if (expected === 'string') return typeof usual === 'object' ? 'text_1' : String(usual);
  if (expected === 'array') return [usual];
  if (code === 'too_small' || code === 'too_big') {
    const size = Number(minimum ?? maximum);
    if (typeof present === 'string') return present.padEnd(size, 'x').slice(0, size);
    if (Array.isArray(present)) return Array(size).fill(present[0] ?? usual);
    return issue.inclusive ? size : size + (code === 'too_small' ? 1 : -1);
  }
  const prefix = issue.prefix ?? issue.validation?.startsWith;
  if (typeof prefix === 'string') return `${prefix}test`;
  return structuredClone(values_of_types[expected ?? issue.format ?? issue.validation]) ?? usual;
}
