// Writes a test file for a route, from what the route's code and the schema reveal.

import { dirname, resolve } from 'node:path';
import { bundle_project } from '../project/bundle.mjs';
import { stripe_events } from './guessed_events.mjs';
import { entry_of, provider_events, user_requests } from './guessed_requests.mjs';
import { all_of, environment, names_in, prisma_rows, supabase_calls, supabase_rows } from './guessed_values.mjs';
import { InputError, is_file, project_root, read_source, relative_path } from '../project/input.mjs';
import { escaped } from '../project/modules.mjs';
import { read_prisma_schema } from '../project/prisma_schema.mjs';
import { database_advice, database_of } from '../process/databases.js';
import { block, entry_lines, filled, key, literal } from './source_text.mjs';

/** @typedef {import('../project/prisma_schema.mjs').Schema} Schema */

const service_packages = new RegExp('^(resend|nodemailer|postmark|mailgun\\.js|twilio|openai|next-auth|posthog-node|pusher|loops|' +
  'dodopayments|bcrypt|sharp|jsonwebtoken|@upstash/(ratelimit|qstash)|razorpay|multer|(playwright|puppeteer)[-a-z]*|groq-sdk|@anthropic-ai/sdk|firebase-admin|' +
  '@(sendgrid|clerk|sentry|slack|aws-sdk|react-email|auth0|segment|getbrevo|mailchimp|trigger\\.dev)/[^/]+)(/|$)');
/** @type {Record<string, string>} Clerk and NextAuth.js return the signed-in user, and a rate limit lets the request pass. */
const known_exports = {
  Ratelimit: 'stub({ success: true })',
  auth: '() => ({ userId: signedInUser()?.id })', currentUser: 'signedInUser', getServerSession: '() => ({ user: signedInUser() })',
};

/** @type {(packages: Map<string, Set<string>>) => string[]} */
const replacement_lines = (packages) => [...packages].filter(([name]) => service_packages.test(name) && !database_of(name)).map(([name, files]) => {
  const from = `\\s*from\\s*["'](?:npm:|https://esm.sh/)?${escaped(name)}(?:@[^"']*)?["']`;
  const code = [...files].map(read_source).join('\n');
  const names = names_in(all_of(code, new RegExp(`import[^"';]*\\{([^}]*)\\}${from}`, 'g')).map((list) => list.replace(/\btype \w+/g, '')));
  const is_whole = names.length === 0 || new RegExp(`import\\s+(\\* as )?\\w+(,[^;]*)?${from}`).test(code);
  if (name === 'jsonwebtoken') return 'jsonwebtoken: { verify: signedInUser, sign: () => "token" },';
  if (name === 'next-auth' && /\bNextAuth\(/.test(code) && !names.includes('getServerSession'))
    return `"next-auth": () => ({ auth: ${known_exports.getServerSession}, handlers: {} }),`;
  return `${key(name)}: ${is_whole ? 'stub()' : `{ ${names.map((one) => `${one}: ${known_exports[one] ?? 'stub()'}`).join(', ')} }`},`;
});

/** @type {(code: string) => string[]} */
const response_lines = (code) => [
  ...[...code.matchAll(/\b(?:fetch|axios\w*\.(get|post|put|patch|delete))\(\s*["`](https:\/\/[^"`?]+)(?:[^;]{0,300}?\bmethod: "(\w+)")?/g)]
    .map(([, name, url, method]) => `${(name ?? method ?? 'GET').toUpperCase()} ${url.replace(/\$\{[^}]*\}/g, '*')}`).filter((route) => !route.includes('api.stripe.com')),
  ...all_of(code, /\bstripe\w*(?:\(\))?\.((?:checkout\.|billingPortal\.)?\w+)\.create\(/gi)
    .map((name) => `POST /v1/${name.replace('.', '/').replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}`),
].filter((route, i, all) => all.indexOf(route) === i).map((route) => `${key(route)}: { id: "id_1" },`);

/** @type {(code: string, schema: Schema) => Record<string, string[][]>} An upsert needs its unique key. */
const implied_keys = (code, schema) => Object.fromEntries(supabase_calls(code).filter(({ table }) => !schema.models[table]?.has_all_keys)
  .flatMap(({ table, rest }) => all_of(rest, /onConflict: "(?!id")([^"]+)"/g).map((columns) => [table, [columns.split(/,\s*/)]])));

/** @type {(tools: import('../project/tools.mjs').Tools, file: string, route: string) => Promise<string>} */
export async function new_test_file(tools, file, route) {
  if (!is_file(route)) throw new InputError(`--for: there is no file ${route}; expected a route such as app/api/webhooks/stripe/route.ts`);
  const root = project_root(route);
  const prisma_schema = read_prisma_schema(tools, root);
  const bundle = await bundle_project(tools, { root, routes: [resolve(route)], prisma_schema, replaced: [], skipped: service_packages });
  const has_prisma = bundle.clients.has('prisma');
  const schema = has_prisma && prisma_schema ? { provider: prisma_schema.provider, enums: {}, models: Object.fromEntries(prisma_schema.models.map((model) =>
    [model.name, { ...model, fields: Object.fromEntries(model.fields.map((field) => [field.name, field])) }])) } : null;
  const code = bundle.own_files.map(({ name, source }) => tools.esbuild.transformSync(source, { loader: name.endsWith('x') ? 'tsx' : 'ts' }).code).reverse().join('\n');
  const [unsupported] = [...bundle.databases, ...bundle.packages.has('firebase-admin') ? all_of(code, /\.(firestore|database)\(/g).map((name) => `firebase-admin/${name}`) : []];
  if (unsupported && !schema)
    throw new InputError(`--for: ${route} uses ${database_of(unsupported)} (${unsupported}), which Netsplit does not support; ${database_advice}`);
  const entry = entry_of(route);
  const env = environment(code);
  const is_from_stripe = /stripe-signature|constructEvent/i.test(code);
  if (is_from_stripe && !Object.values(env).includes('whsec_test')) env.STRIPE_WEBHOOK_SECRET = 'whsec_test';
  const { events = provider_events(code, env, schema), objects = {}, metadata = {} } = is_from_stripe ? stripe_events(code, env, schema) : {};
  const rows = !schema ? {} : has_prisma ? prisma_rows(schema, code, metadata) : supabase_rows(schema, code, metadata);
  const body = [
    `  route: ${JSON.stringify(`./${relative_path(dirname(resolve(file)), resolve(route))}`)},`,
    ...entry_lines(entry.options).map((line) => `  ${line}`),
    ...has_prisma && schema?.provider !== 'postgresql'
      ? [`  assumePostgres: true,  // TODO: the schema is for ${schema?.provider}, whose locks and isolation differ`] : [],
    ...block('env', '{}', filled(entry_lines(env))),
    ...block('rows', '{}', entry_lines(rows), 'TODO: check that these rows exist before the first request.'),
    ...block('objects', '{}', entry_lines(objects), 'TODO: these values are invented. Write the metadata that your checkout sets; Stripe does not copy it between objects.'),
    ...events ? block('events', '[]', events, is_from_stripe ? undefined : 'TODO: write the events as the provider sends them.')
      : block('requests', '[]', user_requests(code, env, schema, entry).map((request) => `${literal(request)},`),
        'TODO: these requests are invented. With repeats: true, a double click or a retry must count only once.'),
    ...block('responses', '{}', response_lines(code), 'TODO: write the fields that the handler reads.'),
    ...block('replace', '{}', replacement_lines(bundle.packages)),
  ];
  const kind = events ? 'webhook' : 'endpoint';
  const helpers = ['hmac', 'signedInUser', 'stub'].filter((name) => new RegExp(`[ (]${name}\\b[(, ]`).test(body.join(' ')));
  return ['// @ts-nocheck', `import { ${[kind, ...helpers].sort().join(', ')} } from "netsplit/app";`, '', `export const scenario = ${kind}({`, ...body, '});', ''].join('\n');
}
