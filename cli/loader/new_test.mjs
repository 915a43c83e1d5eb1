// Writes a test file for a route, from what the route's code and the schema reveal.

import { dirname, resolve } from 'node:path';
import { bundle_project } from './bundle.mjs';
import { call_sites } from './call_sites.mjs';
import { placeholder_id } from './initial_rows.mjs';
import { InputError, is_file, project_root, read_source, relative_path } from './input.mjs';
import { read_schema } from './prisma_schema.mjs';
import { kind_of, purchase_events } from './stripe_model.mjs';

/** @typedef {import('./prisma_schema.mjs').Schema} Schema */
/** @typedef {import('./prisma_schema.mjs').Model} Model */

const service_packages = new RegExp('^(pg|resend|nodemailer|postmark|mailgun\\.js|twilio|openai|next-auth|posthog-node|pusher|loops|firebase-admin|' +
  '@(sendgrid|clerk|sentry|slack|aws-sdk|react-email|auth0|segment|getbrevo|mailchimp)/[^/]+)(/|$)');
const event_type = /"((?:checkout\.session|customer(?:\.subscription)?|invoice|payment_intent|charge(?:\.dispute)?|refund|setup_intent|payment_method|account|price|product|transfer|payout)\.[a-z_]+)"/g;
const amount_names = /credit|amount|quantity|count|token|seat|month|day|point/i;
// The order in which a customer causes the events. Other types come before the last two.
const later_events = ['invoice.payment_failed', 'customer.subscription.updated', 'charge.refunded', 'customer.subscription.deleted'];
// These cannot follow a successful payment of the same object.
const failed_purchase = /\.(expired|async_payment_failed|canceled)$|^payment_intent\.payment_failed$/;
/** @type {[RegExp, string][]} */
const stripe_ids = [
  [/(stripe_?customer|^customer)_?id$/i, 'cus_1'], [/subscription_?id$|^stripe_?sub_?id$/i, 'sub_1'],
  [/(stripe|checkout)_?session_?id$/i, 'cs_1'], [/payment_?intent(_?id)?$/i, 'pi_1'],
];

/** @type {(code: string, pattern: RegExp) => string[]} */
const all_of = (code, pattern) => [...new Set([...code.matchAll(pattern)].map((match) => match.slice(1).find(Boolean) ?? ''))];
/** @type {(lists: string[]) => string[]} */
const names_in = (lists) => lists.flatMap((list) => all_of(list, /(?:^|,)\s*([\w$]+)/g));

/** @type {(value: unknown) => string} */
const literal = (value) => Array.isArray(value) ? `[${value.map(literal).join(', ')}]` : typeof value !== 'object' || value === null ? JSON.stringify(value)
  : `{ ${Object.entries(value).map(([name, part]) => `${key(name)}: ${literal(part)}`).join(', ')} }`.replace('{  }', '{}');
/** @param {string} name */
const key = (name) => /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name);

/** @param {string} code */
function environment(code) {
  const names = [
    ...all_of(code, /\benv\d*(?:\.([A-Z][A-Z0-9_]+)\b|\["([A-Z][A-Z0-9_]+)"\])/g),
    ...names_in(all_of(code, /\{([^{}]*)\} = process\.env\b/g)),
    ...all_of(code, /\b([A-Z][A-Z0-9_]+): [\w.]*\.(?:string|url|email)\(/g),  // the keys of a schema for zod
  ];
  let prices = 0;
  /** @type {[RegExp, () => string][]} */
  const rules = [
    [/WEBHOOK|SIGNING|ENDPOINT_SECRET/, () => 'whsec_test'], [/PRICE|_PLAN_ID/, () => `price_${++prices}`], [/STRIPE.*KEY/, () => 'sk_test_key'],
    [/^(DATABASE|DIRECT|POSTGRES)\w*_URL/, () => 'postgresql://localhost/test'], [/URL/, () => 'https://example.com'],
    [/EMAIL|FROM/, () => 'shop@example.com'], [/LOG_LEVEL/, () => 'error'], [/PORT$/, () => '1'],
    [/SECRET/, () => 'a_test_secret_of_32_characters__'],
  ];
  const env = Object.fromEntries([...new Set(names)].filter((name) => !/^(NODE_ENV|CI|VERCEL\w*|NEXT_RUNTIME|SKIP_\w+|DEBUG)$/.test(name))
    .map((name) => [name, rules.find(([pattern]) => pattern.test(name))?.[1]() ?? 'test']));
  return Object.values(env).includes('whsec_test') ? env : { ...env, STRIPE_WEBHOOK_SECRET: 'whsec_test' };
}

/** @type {(schema: Schema | null, name: string) => Model | undefined} The model whose id this name holds. */
const model_named_by = (schema, name) => Object.values(schema?.models ?? {})
  .filter((model) => name.replaceAll('_', '').toLowerCase().endsWith(`${model.name.toLowerCase()}id`)).sort((a, b) => b.name.length - a.name.length)[0];

/** @type {(schema: Schema | null, name: string) => string} */
function metadata_value(schema, name) {
  const model = model_named_by(schema, name);
  if (model) return String(placeholder_id(model, 1));
  if (/user_?id$/i.test(name)) return 'user_1';
  if (/email/i.test(name)) return 'user1@example.com';
  if (/price_?id/i.test(name)) return 'price_1';
  if (amount_names.test(name)) return '5';
  const choices = Object.values(schema?.models ?? {}).map(({ fields }) => schema?.enums[fields[name]?.type]).find(Boolean);
  return choices?.[1] ?? choices?.[0] ?? `${name}_1`;
}

/** A model needs a row if the code reads or changes it without ever creating one, or links new rows to it. */
/** @type {(schema: Schema, code: string, metadata: Record<string, string>) => Record<string, object[]>} */
function initial_rows(schema, code, metadata) {
  const models = Object.values(schema.models);
  const uses = (/** @type {Model} */ { client_name }, /** @type {string} */ methods) =>
    new RegExp(`\\.${client_name}\\.(${methods})\\w*\\(`).test(code);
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
    const stripe_id = is_foreign_key ? undefined : stripe_ids.find(([pattern]) => pattern.test(column))?.[1];
    const value = stripe_id ?? (/id$|email/i.test(column) ? metadata_value(schema, column) : undefined);
    return value === undefined ? [] : [[column, value]];
  }))]]));
}

/** @type {(code: string, env: Record<string, string>) => string[]} */
function event_lines(code, env) {
  const rank = (/** @type {string} */ type) => purchase_events.includes(type) ? purchase_events.indexOf(type)
    : failed_purchase.test(type) ? -1 : 100 + (later_events.includes(type) ? later_events.indexOf(type) : 1.5);
  const types = all_of(code, event_type).sort((a, b) => rank(a) - rank(b));
  if (types.length === 0) return ['"checkout.session.completed",  // TODO: list the events that the handler acts on'];
  const change = Object.values(env).includes('price_2') ? { price: 'price_2' } : { status: 'past_due' };
  return types.map((type) => type === 'customer.subscription.updated' ? `${literal({ type, object: change })},`
    : failed_purchase.test(type) && types.some((other) => purchase_events.includes(other))
      ? `// "${type}",  // TODO: add this if a customer can try again after it` : `"${type}",`);
}

/**
 * Two purchases can race on one balance. The event is only suggested if it would slow the search, or
 * if the metadata names something that is paid once.
 * @type {(events: string[], keys: string[]) => string[]}
 */
function with_second_purchase(events, keys) {
  const first = events.indexOf('"checkout.session.completed",');
  if (first < 0) return events;
  const event = '{ type: "checkout.session.completed", object: { id: "cs_2", payment_intent: "pi_2" } },';
  const is_likely = events.length === 1 && keys.some((name) => amount_names.test(name));
  const line = is_likely ? `${event}  // a second purchase` : `// ${event}  // TODO: add this if a customer can buy twice`;
  return [...events.slice(0, first + 1), line, ...events.slice(first + 1)];
}

/** @type {(packages: Map<string, Set<string>>) => string[]} */
const replacement_lines = (packages) => [...packages].filter(([name]) => service_packages.test(name)).map(([name, files]) => {
  const from = `\\s*from\\s*["']${name.replace(/[.]/g, '\\.')}["']`;
  const code = [...files].map(read_source).join('\n');
  const names = names_in(all_of(code, new RegExp(`import[^"';]*\\{([^}]*)\\}${from}`, 'g')).map((list) => list.replace(/\btype \w+/g, '')));
  const is_whole = names.length === 0 || new RegExp(`import\\s+(\\* as )?\\w+(,[^;]*)?${from}`).test(code);
  return `${key(name)}: ${is_whole ? 'stub()' : `{ ${names.map((one) => `${one}: stub()`).join(', ')} }`},`;
});

/** @type {(name: string, brackets: string, lines: string[], comment?: string) => string[]} */
const block = (name, [open, close], lines, comment) => lines.length === 0 ? []
  : [...comment ? [`  // ${comment}`] : [], `  ${name}: ${open}`, ...lines.map((line) => `    ${line}`), `  ${close},`];
/** @param {object} record */
const entry_lines = (record) => Object.entries(record).map(([name, value]) => `${key(name)}: ${literal(value)},`);

/** @type {(tools: import('./tools.mjs').Tools, file: string, route: string) => Promise<string>} */
export async function new_test_file(tools, file, route) {
  if (!is_file(route)) throw new InputError(`--for: there is no file ${route}; expected a route such as app/api/webhooks/stripe/route.ts`);
  const root = project_root(route);
  const schema = read_schema(tools, root);
  const bundle = await bundle_project(tools, { root, route: resolve(route), schema, replaced: [], data: {}, skipped: service_packages });
  const code = call_sites(bundle, '', root, schema).own_code;
  if (!/\bPOST\b/.test(code + read_source(route)))
    throw new InputError(`--for: ${route} exports no function POST; expected a route of the app router of Next.js`);
  const env = environment(code);
  const keys = [...all_of(code, /\bmetadata\d*(?:\??\.(\w+)|(?:\?\.)?\["(\w+)"\])/g), ...names_in(all_of(code, /\{([^{}]*)\} = [\w$?.(]*\bmetadata\b/g))];
  const metadata = Object.fromEntries(keys.map((name) => [name, metadata_value(schema, name)]));
  const events = with_second_purchase(event_lines(code, env), keys);
  const kinds = [...all_of(events.join(), event_type).map(kind_of), ...all_of(code, /\.(subscription|customer|product|invoice)s\.retrieve\(/g)];
  /** @type {Record<string, Record<string, unknown>>} */
  const objects = Object.fromEntries(keys.length > 0 ? kinds.map((kind) => [kind, { metadata }]) : []);
  const session = {
    ...code.includes('client_reference_id') && { client_reference_id: metadata_value(schema, 'userId') },
    ...!/subscription/i.test(code) && { mode: 'payment', subscription: null },
  };
  if (kinds.includes('checkout.session') && Object.keys(session).length > 0) objects['checkout.session'] = { ...objects['checkout.session'], ...session };
  const replacements = replacement_lines(bundle.packages);
  const has_database = schema && bundle.uses_prisma;
  return [
    '// @ts-nocheck',
    `import { ${replacements.length > 0 ? 'stub, ' : ''}webhook } from "netsplit/app";`,
    '',
    'export const scenario = webhook({',
    `  route: ${JSON.stringify(`./${relative_path(dirname(resolve(file)), resolve(route))}`)},`,
    ...has_database && schema.provider !== 'postgresql'
      ? [`  assumePostgres: true,  // TODO: the schema is for ${schema.provider}, whose locks and isolation differ`] : [],
    ...block('env', '{}', entry_lines(env)),
    ...block('rows', '{}', has_database ? entry_lines(initial_rows(schema, code, metadata)) : [], 'TODO: check that these rows exist before the first event.'),
    ...block('objects', '{}', entry_lines(objects), 'TODO: these values are invented. Write the metadata that your checkout sets; Stripe does not copy it between objects.'),
    ...block('events', '[]', events),
    ...block('replace', '{}', replacements),
    '});',
    '',
  ].join('\n');
}
