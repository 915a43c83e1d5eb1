// Guesses a test's environment, values and initial rows from the text of the project's code.


export const placeholder_id = (model, number) => model.fields.id?.type === 'Int' ? number : `${model.client_name}_${number}`;

/** @typedef {import('../project/prisma_schema.mjs').Schema} Schema */
/** @typedef {import('../project/prisma_schema.mjs').Model} Model */

export const amount_names = /credit|amount|quantity|count\b|token|seat|month|day|point|minutes|price$/i;
/** @type {[RegExp, string][]} */
const stripe_ids = [
  [/(stripe_?customer|^customer)_?id$/i, 'cus_1'], [/subscription_?id$|^stripe_?sub_?id$/i, 'sub_1'],
  [/(stripe|checkout)_?session_?id$/i, 'cs_1'], [/payment_?intent(_?id)?$/i, 'pi_1'],
];

/** @type {(code: string, pattern: RegExp) => string[]} */
export const all_of = (code, pattern) => [...new Set([...code.matchAll(pattern)].map((match) => match.slice(1).find(Boolean) ?? ''))];
/** @type {(lists: string[]) => string[]} */
export const names_in = (lists) => lists.flatMap((list) => all_of(list, /(?:^|,)\s*([\w$]+)/g));

/** @param {string} code */
export function environment(code) {
  const names = [
    ...all_of(code, /\benv\d*(?:\.([A-Z][A-Z0-9_]+)\b|(?:\[|\.get\()"([A-Z][A-Z0-9_]+)")/g),
    ...names_in(all_of(code, /\{([^{}]*)\} = process\.env\b/g)),
    ...all_of(code, /\b([A-Z][A-Z0-9_]+): [\w.]*\.(?:string|url|email)\((?!.*\.default\((?!""))/g),  // the keys of a schema for zod
    ...code.includes('Redis.fromEnv(') ? ['UPSTASH_REDIS_REST_URL', 'UPSTASH_REDIS_REST_TOKEN'] : [],
  ];
  let prices = 0;
  /** @type {[RegExp, () => string][]} */
  const rules = [
    [/SUPABASE\w*_URL/, () => 'https://test.supabase.co'], [/(UPSTASH|KV)\w*_URL/, () => 'https://test.upstash.io'], [/REDIS\w*_URL/, () => 'redis://localhost:6379'],
    [/(WEBHOOK|SIGNING|ENDPOINT)\w*_(SECRET|KEY)/, () => 'whsec_test'], [/PRICE|_PLAN_ID/, () => `price_${++prices}`], [/STRIPE.*KEY/, () => 'sk_test_key'],
    [/^(DATABASE|DIRECT|POSTGRES)\w*_URL/, () => 'postgresql://localhost/test'], [/URL/, () => 'https://example.com'],
    [/EMAIL|FROM/, () => 'shop@example.com'], [/LOG_LEVEL/, () => 'error'], [/PORT$/, () => '1'],
    [/SECRET/, () => 'a_test_secret_of_32_characters__'],
  ];
  return Object.fromEntries([...new Set(names)].filter((name) => !/^(NODE_ENV|CI|VERCEL\w*|NEXT_RUNTIME|SKIP_\w+|DEBUG)$/.test(name))
    .map((name) => [name, rules.find(([pattern]) => pattern.test(name))?.[1]() ?? 'test']));
}

/** @type {(schema: Schema | null, name: string) => Model | undefined} The model whose id this name holds. */
export const model_named_by = (schema, name) => Object.values(schema?.models ?? {})
  .filter((model) => name.replaceAll('_', '').toLowerCase().match(`${model.name.replace(/\W|_/g, '').replace(/ies$/, 'y').replace(/s$/, '').toLowerCase()}s?id$`)).sort((a, b) => b.name.length - a.name.length)[0];

/** @type {(schema: Schema | null, name: string) => string} */
export function value_named(schema, name) {
  const model = model_named_by(schema, name);
  if (model) return String(placeholder_id(model, 1));
  if (/user_?id$/i.test(name)) return 'user_1';
  if (/email/i.test(name)) return 'user1@example.com';
  if (/price_?id/i.test(name)) return 'price_1';
  if (amount_names.test(name)) return '5';
  const choices = Object.values(schema?.models ?? {}).map(({ fields }) => schema?.enums[fields[name]?.type] ?? fields[name]?.choices).find(Boolean);
  return choices?.[1] ?? choices?.[0] ?? `${name}_1`;
}

/** @type {(code: string, name: string) => string | undefined} A text that the code compares this field with. */
export const compared_text = (code, name) =>
  all_of(code, new RegExp(`(?<!typeof [\\w.?]*)\\b${name}(?: ===? |\\) \\{\\s*case )"([^"]+)"|\\["([^"]*)"[^\\]]*\\]\\.includes\\([\\w.]*\\b${name}\\)`, 'g'))[0];

/** @type {(schema: Schema, column: string, is_foreign_key?: boolean) => string | undefined} A value that the requests will match. */
const searched_value = (schema, column, is_foreign_key) => (is_foreign_key ? undefined : stripe_ids.find(([pattern]) => pattern.test(column))?.[1])
  ?? (/id$|email/i.test(column) ? value_named(schema, column) : undefined);

/** A model needs a row if the code reads or changes it without ever creating one, or links new rows to it. */
/** @type {(schema: Schema, code: string, metadata: Record<string, string>) => Record<string, object[]>} */
export function prisma_rows(schema, code, metadata) {
  const models = Object.values(schema.models);
  const uses = (/** @type {Model} */ { client_name }, /** @type {string} */ methods) =>
    new RegExp(`\\.${client_name}\\)?\\.(${methods})\\w*\\(`).test(code);
  const created = models.filter((model) => uses(model, 'create|upsert'));
  const related = (/** @type {Model} */ model) => Object.entries(model.fields).filter(([name, { relation }]) => relation &&
    (new RegExp(`\\b${name}: (true|\\{)`).test(code) || (created.includes(model) && relation.holds_key && !model.fields[name].is_optional)));
  const used = models.filter((model) => uses(model, 'find|update|delete|count|aggregate|create|upsert'));
  const needed = new Set([
    ...used, ...used.flatMap(related).map(([, { type }]) => schema.models[type]), ...Object.keys(metadata).flatMap((name) => model_named_by(schema, name) ?? []),
  ].filter((model) => !created.includes(model) || Object.keys(metadata).some((name) => model_named_by(schema, name) === model && !uses(model, 'create'))));
  // A column that the code searches by must match the events.
  const searched = all_of(code, /where: \{([^{}]*)/g).join();
  return Object.fromEntries([...needed].map((model) => [model.name, [Object.fromEntries(Object.entries(model.fields).flatMap(([column, { type, relation }]) => {
    if (column === 'id') return [[column, placeholder_id(model, 1)]];
    if (relation || type !== 'String' || !new RegExp(`\\b${column}\\b`).test(searched)) return [];
    const is_foreign_key = Object.values(model.fields).some((field) => field.relation?.holds_key && field.relation.own.includes(column));
    const value = searched_value(schema, column, is_foreign_key);
    return value === undefined ? [] : [[column, value]];
  }))]]));
}

/** @param {string} code */
export const supabase_calls = (code) => [...code.matchAll(/(?<!storage)\.from\("(\w+)"\)\.(select|insert|upsert|update|delete)\(([^;]*)/g)]
  .map(([, table, method, rest]) => ({ table, method, rest }));

/** A table needs a row if the code never adds one, or if the metadata names one. */
/** @type {(schema: Schema, code: string, metadata: Record<string, string>) => Record<string, object[]>} */
export function supabase_rows(schema, code, metadata) {
  const calls = supabase_calls(code);
  const tables = [...new Set(calls.map(({ table }) => table))].filter((name) =>
    !calls.some(({ table, method }) => table === name && /sert$/.test(method)) || Object.keys(metadata).some((field) => model_named_by(schema, field)?.name === name));
  return Object.fromEntries(tables.map((name) => {
    const model = schema.models[name];
    const filters = calls.filter(({ table }) => table === name).flatMap(({ rest }) => [...rest.matchAll(/\.(?:eq|in)\("(\w+)", (true|false|"[^"]*")?/g)]);
    const balances = Object.keys(model.fields).filter((column) => /balance|credits|stock/.test(column) && /Int|Float|Decimal/.test(model.fields[column].type));
    return [name, [Object.fromEntries([
      ...'id' in model.fields ? [['id', placeholder_id(model, 1)]] : [],
      ...filters.filter(([, column]) => column !== 'id' && (model.is_untyped || column in model.fields))
        .map(([, column, constant]) => [column, constant ? JSON.parse(constant) : searched_value(schema, column)]).filter(([, value]) => value !== undefined),
      ...balances.map((column) => [column, 100]),
    ])]];
  }));
}
