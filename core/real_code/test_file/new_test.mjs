// Writes a test file for a route. It bundles the route with probes, starts the servers, and lets
// best_trial.mjs find out by running the handler what the test must contain.

import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { database_advice, database_of, is_store } from '../process/databases.js';
import { bundle_project, uses_postgres } from '../project/bundle.mjs';
import { nodes_of } from '../project/call_sites.mjs';
import {
  check_platform,
  InputError,
  is_file,
  project_root,
  relative_path,
} from '../project/input.mjs';
import { is_library, replacement_of, runtime } from '../project/modules.mjs';
import { prisma_assets } from '../project/prisma_modules.mjs';
import { read_prisma_schema } from '../project/prisma_schema.mjs';
import { show_progress } from '../project/progress.mjs';
import { ProjectHost } from '../project/project_host.mjs';
import { guess_marker } from '../servers/schema.mjs';
import { best_trial, has_effect, one_line } from './best_trial.mjs';
import { entry_of, imported_names, with_probes } from './probes.mjs';
import { empty_draft, entry_lines, test_text } from './source_text.mjs';
import { targets_of } from './test_options.mjs';
import { Trials } from './trial.mjs';
import { open_database } from './trial_database.mjs';

const service_packages = new RegExp(
  '^(resend|nodemailer|postmark|mailgun\\.js|twilio|openai|next-auth|posthog-node|pusher|loops|' +
    'dodopayments|bcrypt|sharp|jsonwebtoken|@upstash/(ratelimit|qstash)|razorpay|multer|groq-sdk|' +
    '(playwright|puppeteer)[-a-z]*|@anthropic-ai/sdk|firebase-admin|@(sendgrid|clerk|sentry|slack|' +
    'aws-sdk|react-email|auth0|segment|getbrevo|mailchimp|trigger\\.dev)/[^/]+)(/|$)',
);
// A stub for one of these would leave nothing to test.
const essential_packages =
  /redis|webhook|^@?(supabase|prisma|drizzle|neon|hono|stripe|pg|postgres|kysely|knex|express|zod|svix)/;

/** @type {(build: any, stubs: Set<string>) => void} Replaces each service, and each package that is not installed. */
function provide_stubs(build, stubs) {
  build.onResolve({ filter: /^@?\w[^:]*$/ }, async (/** @type {any} */ given) => {
    const { path, importer, kind, resolveDir, pluginData } = given;
    if (
      pluginData === 'own' ||
      is_library(importer) ||
      essential_packages.test(path) ||
      is_store(path)
    )
      return;
    const { errors } = await build.resolve(path, { importer, kind, resolveDir, pluginData: 'own' });
    if (errors.length === 0 && !service_packages.test(path)) return;
    stubs.add(path);
    return replacement_of(path);
  });
}

/** @type {(file: string, sql: string[], migrations: string[]) => string[]} Returns the lines of the option schema. */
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
  const all = [...new Set([...paths, path])].map((one) => `./${relative_path(dirname(path), one)}`);
  return [
    `// TODO: ${basename(path)} is a guess at what the migrations lack, without your real keys.`,
    ...entry_lines({ schema: all.length > 1 ? all : all[0] }),
  ];
}

/** @type {(best: import('./trial.mjs').Trial, schema_error?: string) => string[]} What the user must still do. */
function open_tasks({ draft, outcomes }, schema_error) {
  const missing = Object.keys(draft.replace).filter((name) => !service_packages.test(name));
  const error = outcomes.find((one) => one.error)?.error;
  const ending = error ? `stopped at this: ${one_line(error)}` : 'changed nothing.';
  return [
    schema_error && `the project's schema cannot be applied: ${one_line(schema_error)}`,
    missing.length > 0 && `check the stubs for what is not installed here: ${missing.join(', ')}`,
    draft.row_error && `the handler looks for a row that you must write: ${draft.row_error}`,
    !outcomes.some(has_effect) && `in a trial, the handler ${ending}`,
  ].flatMap((task) => (task ? `// TODO: ${task}` : []));
}

/** @type {(tools: import('../project/tools.mjs').Tools, file: string, route: string) => Promise<string>} */
export async function new_test_file(tools, file, route) {
  if (!is_file(route))
    throw new InputError(
      `--for: there is no file ${route}; expected a route such as app/api/webhooks/stripe/route.ts`,
    );
  check_platform('--for');
  const root = project_root(route);
  show_progress(`Bundling ${route}`);
  const found_schema = read_prisma_schema(tools, root, undefined, true);
  /** @type {Set<string>} */
  const stubs = new Set();
  const { code, clients, databases, own_files, data } = await bundle_project(tools, {
    root,
    routes: [resolve(route)],
    prisma_schema: found_schema,
    test_file: join(runtime, 'trial.js'),
    replaced: [],
    instrument: with_probes,
    setup: (build) => provide_stubs(build, stubs),
  });
  if (databases.length > 0 && !uses_postgres(clients))
    throw new InputError(
      `--for: ${route} uses ${database_of(databases[0])} (${databases[0]}), which Netsplit does not support; ${database_advice}`,
    );
  const nodes = own_files.flatMap(({ name, source }) => nodes_of(tools, name, source));
  const words = new Set(
    nodes.flatMap(({ name, value }) => [name, value].filter((one) => typeof one === 'string')),
  );
  const relative = `./${relative_path(dirname(resolve(file)), resolve(route))}`;
  const [{ path: usual_path }] = targets_of(
    tools,
    { route: relative, requests: [{}] },
    file,
  ).targets;
  const first = empty_draft({ route: relative, usual_path, ...entry_of(tools, route) });
  for (const name of [...stubs].sort()) first.replace[name] = imported_names(nodes, name);

  const prisma_schema = clients.has('prisma') ? found_schema : null;
  const source = { route: resolve(route), prisma_schema, uses_supabase: clients.has('postgrest') };
  show_progress('Applying the schema');
  const opened = uses_postgres(clients) ? await open_database(tools, source) : {};
  const host = new ProjectHost(code, prisma_schema ? prisma_assets(tools) : {});
  const redis = clients.has('redis') ? await host.add_redis({}) : undefined;
  const trials = new Trials(host, data, { tools, file, words, database: opened.database, redis });
  for (const name of (first.entry.path ?? usual_path).match(/(?<=\/[:[])\w+/g) ?? [])
    first.params[name] = `${name}_1`;
  const best = await best_trial(trials, first);

  const notes = open_tasks(best, opened.error);
  if (trials.is_out_of_time)
    notes.push('// TODO: the trials ended at their time limit, so this test may lack inputs.');
  if (best.draft.sql.length > 0)
    notes.push(...save_guessed_schema(file, best.draft.sql, opened.files ?? []));
  if (prisma_schema && prisma_schema.provider !== 'postgresql')
    notes.push(
      `assumePostgres: true,  // TODO: the schema is for ${prisma_schema.provider}, whose locks and isolation differ`,
    );
  return test_text(best.draft, notes);
}
