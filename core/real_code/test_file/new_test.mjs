// Writes a test file for a route. It bundles the route with probes, starts the servers, and lets
// best_trial.mjs find out by running the handler what the test must contain.

import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { database_advice, database_of } from '../process/databases.js';
import { bundle_project } from '../project/bundle.mjs';
import { is_for_deno } from '../project/deno_imports.mjs';
import { InputError, is_file, project_root, relative_path } from '../project/input.mjs';
import { runtime } from '../project/modules.mjs';
import { prisma_assets } from '../project/prisma_modules.mjs';
import { read_prisma_schema } from '../project/prisma_schema.mjs';
import { ProjectHost } from '../project/project_host.mjs';
import { start_postgres } from '../servers/postgres_server.mjs';
import { create_schema, guess_marker } from '../servers/schema.mjs';
import { best_trial, has_effect, one_line } from './best_trial.mjs';
import { value_named } from './guessed_values.mjs';
import { entry_of, imported_names, nodes_of, with_probes } from './probes.mjs';
import { entry_lines, test_text } from './source_text.mjs';
import { targets_of } from './test_options.mjs';
import { Trials } from './trial.mjs';
import { TrialDatabase } from './trial_database.mjs';

/** @typedef {import('../project/tools.mjs').Tools} Tools */
/** @typedef {import('./source_text.mjs').Draft} Draft */

const service_packages = new RegExp(
  '^(resend|nodemailer|postmark|mailgun\\.js|twilio|openai|next-auth|posthog-node|pusher|loops|' +
    'dodopayments|bcrypt|sharp|jsonwebtoken|@upstash/(ratelimit|qstash)|razorpay|multer|groq-sdk|' +
    '(playwright|puppeteer)[-a-z]*|@anthropic-ai/sdk|firebase-admin|@(sendgrid|clerk|sentry|slack|' +
    'aws-sdk|react-email|auth0|segment|getbrevo|mailchimp|trigger\\.dev)/[^/]+)(/|$)',
);
// A stub for one of these would leave nothing to test.
const essential_packages =
  /redis|webhook|^@?(supabase|prisma|drizzle|neon|hono|stripe|pg|postgres|kysely|knex|express|zod|svix)/;

/** @type {typeof bundle_project} It adds each package that is not installed to `replaced`. */
async function first_bundle(tools, project) {
  try {
    return await bundle_project(tools, project);
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    const name =
      /^(?!.*node_modules).*(?:find the module "|needs the package )((@\w|\w)[^":]*)/.exec(
        message,
      )?.[1];
    if (!name || essential_packages.test(name) || project.replaced.includes(name)) throw error;
    project.replaced.push(name);
    return first_bundle(tools, project);
  }
}

/**
 * A Supabase project whose migrations fail starts with no tables.
 * @type {(tools: Tools, starting: ReturnType<typeof start_postgres>, project: Parameters<typeof create_schema>[2]) =>
 *   Promise<{ database?: TrialDatabase, files: string[], failure?: string }>}
 */
async function open_database(tools, starting, project) {
  let server = await starting;
  try {
    const { files } = await create_schema(tools, server, project);
    return { database: new TrialDatabase(server, project.prisma_schema ?? null), files };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (!project.uses_supabase || project.prisma_schema)
      return { files: [], failure: error.message };
    server = await start_postgres(tools);
    await create_schema(tools, server, { ...project, path: [] });
    return { database: new TrialDatabase(server, null), files: [], failure: error.message };
  }
}

/** @type {(file: string, sql: string[], migrations: string[]) => string[]} Returns the option schema. */
function save_guessed_schema(file, sql, migrations) {
  const stem = join(dirname(resolve(file)), basename(file).replace(/\.\w+$/, ''));
  let path = `${stem}.sql`;
  for (let number = 2; existsSync(path); ++number) path = `${stem}.${number}.sql`;
  const advice =
    '-- It lacks your real keys, on which a verdict depends. Replace it with the output of "supabase db dump".';
  writeFileSync(path, `${guess_marker}\n${advice}\n\n${sql.join('')}`, { flag: 'wx' });
  const paths = migrations.map((one) =>
    basename(dirname(one)) === 'migrations' ? dirname(one) : one,
  );
  return [...new Set([...paths, path])].map((one) => `./${relative_path(dirname(path), one)}`);
}

/** @type {(tools: Tools, file: string, route: string, more?: string[]) => Promise<string>} `more` are packages to replace. */
export async function new_test_file(tools, file, route, more = []) {
  if (!is_file(route))
    throw new InputError(
      `--for: there is no file ${route}; expected a route such as app/api/webhooks/stripe/route.ts`,
    );
  if (process.platform === 'win32')
    throw new InputError(
      '--for: tests of real code need Linux or macOS; on Windows, run Netsplit in WSL',
    );
  const starting = start_postgres(tools);
  starting.catch(() => {});
  const root = project_root(route);
  const found_schema = read_prisma_schema(tools, root, undefined, true);
  const project = {
    root,
    routes: [resolve(route)],
    prisma_schema: found_schema,
    test_file: join(runtime, 'trial.js'),
    instrument: with_probes,
  };
  let bundle = await first_bundle(tools, { ...project, replaced: more, skipped: service_packages });
  const nodes = bundle.own_files.flatMap(({ name, source }) => nodes_of(tools, name, source));
  const words = new Set(
    nodes.flatMap(({ name, value }) => [name, value].filter((one) => typeof one === 'string')),
  );
  const { clients } = bundle;
  const packages = [...bundle.packages.keys()].filter((name) => service_packages.test(name)).sort();
  const uses_supabase =
    clients.has('supabase') || bundle.own_files.some(({ source }) => source.includes('/rest/v1'));
  const uses_postgres = uses_supabase || clients.has('prisma') || clients.has('sql');
  const [unsupported] = [
    ...bundle.databases,
    ...(packages.includes('firebase-admin')
      ? ['firestore', 'database']
          .filter((name) => words.has(name))
          .map((name) => `firebase-admin/${name}`)
      : []),
  ];
  if (unsupported && !uses_postgres)
    throw new InputError(
      `--for: ${route} uses ${database_of(unsupported)} (${unsupported}), which Netsplit does not support; ${database_advice}`,
    );
  const relative = `./${relative_path(dirname(resolve(file)), resolve(route))}`;
  const [{ path: usual_path }] = targets_of({ route: relative, requests: [{}] }, file).targets;
  const entry = { route: relative, usual_path, ...entry_of(tools, route) };
  const replaced = [...packages, ...more].filter(
    (name) => !database_of(name) && !/^@clerk\/.*\/webhooks$/.test(name),
  );
  if (packages.length > 0) bundle = await bundle_project(tools, { ...project, replaced });

  const prisma_schema = clients.has('prisma') ? found_schema : null;
  const {
    database,
    files = [],
    failure,
  } = uses_postgres
    ? await open_database(tools, starting, { route: resolve(route), prisma_schema, uses_supabase })
    : {};
  const host = new ProjectHost(bundle.code, prisma_schema ? prisma_assets(tools) : {});
  const redis = clients.has('redis') ? await host.add_redis({}) : undefined;
  const { own_lines, package_lines } = bundle;
  const member_names = [...words].filter(
    (word) => /^[a-z]\w*$/i.test(word) && !(word in String.prototype) && word !== 'then',
  );
  const data = {
    member_names,
    own_lines,
    package_lines,
    file_offsets: {},
    clock_offset_ms: 0,
    postgres_version: '15',
    uses_redis: Boolean(redis),
    uses_deno: is_for_deno(route),
  };
  /** @type {Draft} */
  const first = {
    ...{
      kind: 'endpoint',
      entry,
      env: {},
      rows: {},
      body: {},
      headers: {},
      params: {},
      query: {},
      types: [],
      event: {},
    },
    ...{ objects: {}, responses: {}, results: {}, sql: [], left_out: {} },
    replace: Object.fromEntries(replaced.map((name) => [name, imported_names(nodes, name)])),
  };
  await database?.start(first);
  const parts = (entry.path ?? usual_path).split('/');
  for (const [i, part] of parts.entries()) {
    const name = /^[:[](\w+)/.exec(part)?.[1];
    const meaning = name === 'id' ? `${parts[i - 1].replace(/s$/, '')}Id` : name;
    if (name && meaning)
      first.params[name] = String(
        value_named(database?.catalog ?? { tables: [], functions: [] }, meaning),
      );
  }
  const best = await best_trial(new Trials(host, data, { file, database, redis }), first, words);
  host.process.stop();

  const refused = best.outcomes
    .map(({ error = '' }) => /in the package (\S+): .*Netsplit does not support/.exec(error)?.[1])
    .find(Boolean);
  if (
    refused &&
    words.has(refused) &&
    !replaced.includes(refused) &&
    !essential_packages.test(refused)
  )
    return new_test_file(tools, file, route, [...more, refused]);
  const { draft, outcomes } = best;
  const notes = failure
    ? [`// TODO: the project's schema cannot be applied: ${one_line(failure)}`]
    : [];
  if (more.length > 0)
    notes.push(
      `// TODO: check the stubs for what is not installed or cannot run here: ${more.join(', ')}`,
    );
  if (draft.sql.length > 0) {
    const schema = save_guessed_schema(file, draft.sql, files);
    notes.push(
      `// TODO: ${basename(schema[schema.length - 1])} is a guess at what the migrations lack, without your real keys.`,
    );
    notes.push(...entry_lines({ schema: schema.length > 1 ? schema : schema[0] }));
  }
  if (prisma_schema && prisma_schema.provider !== 'postgresql')
    notes.push(
      `assumePostgres: true,  // TODO: the schema is for ${prisma_schema.provider}, whose locks and isolation differ`,
    );
  if (!outcomes.some(has_effect)) {
    const error = outcomes.find((one) => one.error)?.error;
    notes.push(
      `// TODO: in a trial, the handler ${error ? `stopped at this: ${one_line(error)}` : 'changed nothing.'}`,
    );
  }
  return test_text(draft, notes);
}
