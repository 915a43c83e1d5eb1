// Starts a project's process and servers, and appends the project to its test file, in the layout of
// core/run/script_bundle.h.

import { dirname, resolve } from 'node:path';
import { hash_of } from '../servers/contents.mjs';
import { start_postgres } from '../servers/postgres_server.mjs';
import { read_schema } from '../servers/schema.mjs';
import { event_order } from '../test_file/event_order.mjs';
import { stripe_history } from '../test_file/stripe_model.mjs';
import {
  accepted_names,
  check_accepted,
  check_options,
  clock_offset_ms,
  options_in,
  targets_of,
} from '../test_file/test_options.mjs';
import { bundle_project, uses_postgres } from './bundle.mjs';
import { nodes_of } from './call_sites.mjs';
import {
  check_platform,
  files_read,
  InputError,
  is_file,
  project_root,
  read_source,
  relative_path,
} from './input.mjs';
import { prisma_assets } from './prisma_modules.mjs';
import { read_prisma_schema } from './prisma_schema.mjs';
import { ProjectHost } from './project_host.mjs';
import { survey_project } from './project_survey.mjs';
import { Secrets, without_env } from './secrets.mjs';
import { WatchedCalls } from './watched_calls.mjs';

/** @typedef {import('./bundle.mjs').Bundle} Bundle */
/** @typedef {import('./prisma_schema.mjs').Schema} PrismaSchema */
/** @typedef {import('../test_file/test_options.mjs').Options} Options */
/** @typedef {import('../test_file/test_options.mjs').Target} Target */
/** @typedef {import('./tools.mjs').Tools} Tools */

const project_format = 2;

/**
 * An error in the options names the test file.
 * @template T
 * @param {string} file
 * @param {() => T} read
 */
async function in_file(file, read) {
  try {
    return await read();
  } catch (error) {
    throw error instanceof InputError ? new InputError(`${file}: ${error.message}`) : error;
  }
}

/** @type {(design: string, title: string) => string} */
const with_title = (design, title) =>
  /\bexport const title\b/.test(design)
    ? design
    : design.replace(
        /\n\/\/# file: |$/,
        (end) => `\nexport const title = ${JSON.stringify(title.slice(-80))};${end}`,
      );

/** @param {string} json */
const json_line = (json) =>
  json.replace(
    /[\p{Cc}\u2028\u2029]/gu,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** @type {(script: string, bundle: Bundle) => { text: string, file_offsets: Record<string, number> }} */
function with_sources(script, { own_files }) {
  /** @type {Record<string, number>} */
  const file_offsets = {};
  let text = `${script}\n//# sources:`;
  for (const { name, source } of own_files) {
    text += `\n//# file: ${name}\n`;
    file_offsets[name] = Buffer.byteLength(text);
    text += source;
  }
  return { text, file_offsets };
}

/**
 * What the folder "simulation" must know about the test and its code.
 * @param {{ options: Options, targets: Target[], stripe: ReturnType<typeof stripe_history>, is_from_stripe: boolean }} test
 * @param {Bundle} bundle
 */
export function description_of(test, bundle) {
  const { options, targets, stripe, is_from_stripe } = test;
  const { clients } = bundle;
  const own_code = bundle.own_files.map(({ source }) => source).join('\n');
  const order = event_order(options.events ?? [], stripe.events, /\bcreated\b/.test(own_code));
  const has_stripe = is_from_stripe || clients.has('stripe') || own_code.includes('api.stripe.com');
  const has_hosts = Object.keys(options.responses ?? {}).some((route) => route.includes('://'));
  return {
    targets: targets.map(({ callee, label, repeats, statuses }, i) => ({
      callee,
      label,
      repeats,
      statuses,
      created: stripe.events[i]?.created,
      ...order[i],
    })),
    ignore: accepted_names(options, 'ignore'),
    is_from_stripe,
    stripe: has_stripe ? stripe.summaries : null,
    has_services:
      Object.keys(options.replace ?? {}).length > 0 || has_hosts || bundle.data.publishes,
    has_http_calls: has_stripe || has_hosts,
  };
}

/**
 * Without `connects`, it only reads the project's files, which `files_read` then lists.
 * @type {(tools: Tools, file: string, design: string, connects?: boolean) => Promise<{ script: string, host?: ProjectHost }>}
 */
export async function open_project(tools, file, design, connects = true) {
  check_platform(file);
  const options = await options_in(tools, file);
  const { routes, targets } = await in_file(
    file,
    () => (check_options(options), targets_of(tools, options, file)),
  );
  const root = project_root(routes[0]);
  const paths = [options.schema ?? []].flat().map((one) => resolve(dirname(file), one));
  const path = paths.length > 1 ? paths : paths[0];
  const found_schema = read_prisma_schema(tools, root, paths[0], options.assumePostgres);
  const is_from_stripe = options.events?.[0].body === undefined && !options.requests;
  const stripe = await in_file(file, () =>
    stripe_history(is_from_stripe ? options.events : [], options.objects),
  );
  const replaced = Object.keys(options.replace ?? {});
  /** @type {ReturnType<typeof start_postgres> | undefined} It starts while the bundle is built. */
  let starting;
  const bundle = await bundle_project(tools, {
    root,
    routes,
    prisma_schema: found_schema,
    test_file: resolve(file),
    replaced,
    on_postgres() {
      if (connects) (starting ??= start_postgres(tools)).catch(() => {});
    },
  });
  const { clients } = bundle;
  const prisma_schema = clients.has('prisma') ? found_schema : null;
  const source = { route: routes[0], path, prisma_schema, uses_supabase: clients.has('postgrest') };
  if (!connects) {
    if (uses_postgres(clients)) read_schema(tools, source);
    return { script: design };
  }
  if (prisma_schema && prisma_schema.provider !== 'postgresql' && !options.assumePostgres) {
    throw new InputError(
      `${file}: the schema is for ${prisma_schema.provider}, but Netsplit runs only PostgreSQL: ` +
        'to test the handler as if it used PostgreSQL, set assumePostgres: true',
    );
  }
  const nodes = nodes_of(tools, file, design);
  const { text, file_offsets } = with_sources(
    with_title(without_env(design, nodes), relative_path(root, routes[0])),
    bundle,
  );
  const host = new ProjectHost(bundle.code, prisma_schema ? prisma_assets(tools) : {});
  const users = (options.requests ?? []).flatMap((/** @type {any} */ { user }) => user?.id ?? []);
  const database = { ...source, users, rows: options.rows ?? {} };
  const names = nodes.flatMap(({ type, name }) => (type === 'Identifier' ? [name] : []));
  const [postgres, redis] = await in_file(file, () =>
    Promise.all([
      starting?.then((server) => host.add_postgres(tools, server, database)),
      clients.has('redis') ? host.add_redis(options.redis ?? {}) : undefined,
    ]).catch((error) => {
      error.message = new Secrets(options.env, text, names).masked(error.message);
      throw error;
    }),
  );
  const { tables = [], functions = [] } = postgres?.catalog ?? {};
  await in_file(file, () => check_accepted(options, postgres?.catalog));
  // A row that a migration inserts may appear in a finding.
  const sources = [design, text, ...(postgres?.files ?? []).map(read_source)].join('\n');
  host.secrets = new Secrets(options.env, sources, [...names, ...tables.map(({ label }) => label)]);
  host.watched = new WatchedCalls(bundle.own_files, {
    replaced,
    sql_writes: postgres?.writes,
    accepted: options.untested ?? [],
    sql_functions: {
      volatile: functions.flatMap(({ name, volatility }) =>
        volatility === 'volatile' ? [name] : [],
      ),
      stable: functions.flatMap(({ name, volatility }) =>
        volatility === 'volatile' ? [] : [name],
      ),
    },
  });
  host.configure({
    ...bundle.data,
    targets,
    stripe,
    file_offsets,
    watched: host.watched.ids,
    has_writing_interval: host.watched.has_writing_interval,
    clock_offset_ms: clock_offset_ms(options),
    catalog: postgres?.catalog,
    postgres_version: postgres?.version,
    postgres_settings: options.isolation
      ? { default_transaction_isolation: options.isolation.replace('snapshot', 'repeatable read') }
      : {},
  });
  await host.process.started;

  const description = description_of({ options, targets, stripe, is_from_stripe }, bundle);
  const project = {
    format: project_format, // this key comes first; see core/script/interpreter/modules.cpp
    ...description,
    postgres: postgres?.initial,
    redis,
    ...(await survey_project(host, {
      options,
      description,
      stripe,
      root,
      bundle,
      prisma_schema,
      postgres,
      redis,
    })),
  };
  // The command line memoises answers under this id, so it covers all that they depend on.
  const id = hash_of([
    bundle.code,
    options,
    [...files_read].filter(is_file).sort().map(read_source),
  ]);
  const { secrets } = host;
  const lines = `//# project: ${json_line(secrets.masked_json(project))}\n//# answers: ${id}`;
  return { host, script: `${secrets.masked_script(text)}\n${lines}\n` };
}
