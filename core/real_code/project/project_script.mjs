// Starts a project's process and servers, and appends the project to its test file, in the layout of
// core/run/script_bundle.h.

import { dirname, resolve } from 'node:path';
import { masked_script, secrets_in } from '../process/secrets.js';
import { hash_of } from '../servers/contents.mjs';
import { start_postgres } from '../servers/postgres_server.mjs';
import { read_schema } from '../servers/schema.mjs';
import { event_order } from '../test_file/event_order.mjs';
import { stripe_history } from '../test_file/stripe_model.mjs';
import {
  check_accepted,
  check_options,
  clock_offset_ms,
  options_in,
  targets_of,
} from '../test_file/test_options.mjs';
import { bundle_project, uses_postgres } from './bundle.mjs';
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

/** @typedef {import('./bundle.mjs').Bundle} Bundle */
/** @typedef {import('./prisma_schema.mjs').Schema} PrismaSchema */
/** @typedef {import('../test_file/test_options.mjs').Options} Options */
/** @typedef {import('../test_file/test_options.mjs').Target} Target */
/** @typedef {import('./tools.mjs').Tools} Tools */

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

/** @param {unknown} value */
const json_line = (value) =>
  JSON.stringify(value).replace(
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

/** @type {(callee: string, bundle: Bundle, prisma: PrismaSchema | null) => boolean} */
function is_query(callee, { clients }, prisma) {
  const [method, owner] = callee.split('.').reverse();
  if (prisma?.models.some(({ client_name }) => client_name === owner))
    return /^(find|create|update|upsert|delete|count|aggregate|groupBy)/.test(method);
  if (/^(from|rpc)$/.test(method))
    return clients.has('supabase') && !/^(Buffer|Array|storage)$/.test(owner);
  return clients.has('sql') && /^(query|sql)$/.test(method);
}

/**
 * What the folder "simulation" must know about the test and its code.
 * @param {{ options: Options, targets: Target[], stripe: ReturnType<typeof stripe_history>, is_from_stripe: boolean }} test
 * @param {Bundle} bundle
 * @param {PrismaSchema | null} prisma_schema
 * @param {Record<string, number>} file_offsets
 */
function description_of(test, bundle, prisma_schema, file_offsets) {
  const { options, targets, stripe, is_from_stripe } = test;
  const { clients } = bundle;
  const own_code = bundle.own_files.map(({ source }) => source).join('\n');
  const order = event_order(options.events ?? [], stripe.events, /\bcreated\b/.test(own_code));
  const has_stripe = is_from_stripe || clients.has('stripe') || own_code.includes('api.stripe.com');
  const has_hosts = Object.keys(options.responses ?? {}).some((route) => route.includes('://'));
  return {
    targets: targets.map(({ callee, label, repeats }, i) => ({
      callee,
      label,
      repeats,
      created: stripe.events[i]?.created,
      ...order[i],
    })),
    is_from_stripe,
    stripe: has_stripe ? stripe.summaries : null,
    has_services: Object.keys(options.replace ?? {}).length > 0 || has_hosts,
    has_http_calls: has_stripe || has_hosts,
    store: [
      ...['prisma', 'supabase', 'sql', 'redis'].filter((name) => clients.has(name)),
      'process',
    ][0],
    // Prisma changes such a column with every write, even with one that changes nothing else.
    updateTimes: (prisma_schema?.models ?? []).flatMap((model) =>
      model.fields
        .filter((field) => field.is_updated_at)
        .map((field) => `${model.name}.${field.name}`),
    ),
    reads_clock: /\bnew Date\(\)|\bDate\.now\(/.test(own_code),
    calls: bundle.own_files
      .flatMap(({ name, chains }) =>
        chains
          .filter(({ callee, is_awaited }) => is_awaited && is_query(callee, bundle, prisma_schema))
          .map(({ offset }) => file_offsets[name] + offset),
      )
      .sort((a, b) => a - b),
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
  const { text, file_offsets } = with_sources(
    with_title(design, relative_path(root, routes[0])),
    bundle,
  );
  const secrets = secrets_in(text, options.env ?? {});
  /** @type {<T>(value: T) => T} */
  const masked = (value) => JSON.parse(masked_script(JSON.stringify(value), secrets));
  const host = new ProjectHost(
    masked_script(bundle.code, secrets),
    prisma_schema ? prisma_assets(tools) : {},
  );

  const users = (options.requests ?? []).flatMap((/** @type {any} */ { user }) => user?.id ?? []);
  const database = { ...source, users, rows: masked(options.rows ?? {}) };
  const [postgres, redis] = await in_file(file, () =>
    Promise.all([
      starting?.then((server) => host.add_postgres(tools, server, database)),
      clients.has('redis') ? host.add_redis(masked(options.redis ?? {})) : null,
    ]),
  );
  await in_file(file, () => check_accepted(options, postgres?.catalog));
  host.configure({
    ...bundle.data,
    ...masked({ targets, stripe }),
    file_offsets,
    clock_offset_ms: clock_offset_ms(options),
    catalog: postgres?.catalog,
    postgres_version: postgres?.version,
    postgres_settings: options.isolation
      ? { default_transaction_isolation: options.isolation.replace('snapshot', 'repeatable read') }
      : {},
  });

  await host.process.started;
  // A row that a migration inserts may appear in a finding.
  host.secrets = secrets_in((postgres?.files ?? []).map(read_source).join('\n'), {});

  const project = {
    ...description_of(
      { options, targets, stripe, is_from_stripe },
      bundle,
      prisma_schema,
      file_offsets,
    ),
    postgres: postgres?.initial,
    real_redis: redis,
    assumptions: [...bundle.assumptions, ...(postgres?.assumptions ?? [])],
    has_masks: secrets.length > 0,
  };
  // The command line memoises answers under this id, so it covers all that they depend on.
  const id = hash_of([
    bundle.code,
    options,
    [...files_read].filter(is_file).sort().map(read_source),
  ]);
  return {
    host,
    script: masked_script(
      `${text}\n//# project: ${json_line(project)}\n//# answers: ${id}\n`,
      secrets,
    ),
  };
}
