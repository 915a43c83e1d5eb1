// Appends a project to its test file, in the layout of core/run/script_bundle.h.

import { dirname, resolve } from 'node:path';
import { bundle_project } from './bundle.mjs';
import { call_sites } from './call_sites.mjs';
import { is_for_deno } from './deno_imports.mjs';
import { event_order } from '../test_file/event_order.mjs';
import { database_options } from '../test_file/initial_rows.mjs';
import { InputError, project_root, relative_path } from './input.mjs';
import { read_prisma_schema } from './prisma_schema.mjs';
import { masked_script, secrets_in } from '../process/secrets.js';
import { stripe_history } from '../test_file/stripe_model.mjs';
import { supabase_schema } from './supabase_schema.mjs';
import { check_options, options_in, targets_of } from '../test_file/test_options.mjs';

/** @typedef {import('./tools.mjs').Tools} Tools */

const bundle_bytes_max = 8 << 20;

/**
 * An error in the options names the test file.
 * @template T
 * @param {string} file
 * @param {() => T} read
 */
function in_file(file, read) {
  try {
    return read();
  } catch (error) {
    throw error instanceof InputError ? new InputError(`${file}: ${error.message}`) : error;
  }
}

/** @type {(design: string, title: string) => string} */
const with_title = (design, title) => /\bexport const title\b/.test(design) ? design
  : design.replace(/\n\/\/# file: |$/, (end) => `\nexport const title = ${JSON.stringify(title.slice(-80))};${end}`);

/** @param {unknown} value */
const json_line = (value) => JSON.stringify(value).replace(/[\p{Cc}\u2028\u2029]/gu, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** @type {(tools: Tools, file: string, design: string) => Promise<string>} */
export async function project_script(tools, file, design) {
  const options = await options_in(tools, file);
  const { routes, targets } = in_file(file, () => (check_options(options), targets_of(options, file)));
  const root = project_root(routes[0]);
  const schema_path = options.schema && resolve(dirname(file), options.schema);
  const prisma_schema = read_prisma_schema(tools, root, schema_path);
  const is_from_stripe = options.events?.[0].body === undefined && !options.requests;
  const stripe = in_file(file, () => stripe_history(is_from_stripe ? options.events : [], options.objects));
  const replaced = Object.keys(options.replace ?? {});
  const bundle = await bundle_project(tools, { root, routes, prisma_schema, test_file: resolve(file), replaced });
  const { clients } = bundle;
  if (bundle.code.length > bundle_bytes_max) {
    throw new InputError(`${file}: the handler and its imports have ${bundle.code.length >> 20} MiB, but the limit is ` +
      `${bundle_bytes_max >> 20} MiB: list the largest module under replace, which is ${bundle.largest}`);
  }
  if (clients.has('prisma') && prisma_schema?.provider !== 'postgresql' && !options.assumePostgres) {
    throw new InputError(`${file}: the schema is for ${prisma_schema?.provider}, but Netsplit simulates only PostgreSQL: ` +
      'to test the handler as if it used PostgreSQL, set assumePostgres: true');
  }
  const schema = clients.has('prisma') ? prisma_schema : clients.has('supabase') ? await supabase_schema(tools, routes[0], schema_path, options) : null;
  const { text, table, database_calls, own_code } = call_sites(bundle, `${with_title(design, relative_path(root, routes[0]))}\n//# sources:`, root, schema);
  const reads_ttl = /\.p?ttl\(/i.test(own_code);
  const order = event_order(options.events ?? [], stripe.events, /\bcreated\b/.test(own_code));
  const has_stripe = is_from_stripe || clients.has('stripe') || own_code.includes('api.stripe.com');
  const has_hosts = Object.keys(options.responses ?? {}).some((route) => route.includes('://'));
  const secrets = secrets_in(text, options.env ?? {});
  const project = {
    targets: targets.map(({ callee, label, repeats }, i) => ({ callee, label, repeats, created: stripe.events[i]?.created, ...order[i] })),
    is_from_stripe,
    stripe: has_stripe ? stripe.summaries : null,
    database: schema && in_file(file, () => database_options(schema, options.rows ?? {})),
    redis: clients.has('redis') ? { entries: options.redis ?? {}, readsTtl: reads_ttl } : null,
    has_services: replaced.length > 0 || has_hosts,
    has_http_calls: has_stripe || has_hosts,
    store: [...['prisma', 'supabase', 'redis'].filter((name) => clients.has(name)), 'process'][0],
    // Prisma changes such a column with every write, even with one that changes nothing else.
    updateTimes: Object.values(schema?.models ?? {}).flatMap(({ name, fields }) =>
      Object.keys(fields).filter((column) => fields[column].is_updated_at).map((column) => `${name}.${column}`)),
    assumptions: bundle.assumptions,
    has_masks: secrets.length > 0,
    calls: database_calls,
  };
  const data = {
    targets, stripe, reads_ttl, models: schema?.models, enums: schema?.enums, has_database: schema !== null,
    uses_redis: clients.has('redis'), uses_supabase: clients.has('supabase'), uses_deno: routes.some(is_for_deno),
  };
  const code = `const netsplitData = JSON.parse(${json_line(JSON.stringify(data))}); ${bundle.code}\nObject.assign(globalThis, ${JSON.stringify({ netsplitSites: table, netsplitPackages: bundle.package_lines })});\nnetsplitProcess;`;
  return masked_script(`${text}\n//# project: ${json_line(project)}\n//# process: ${json_line(code)}\n`, secrets);
}
