// Appends a project to its test file, in the layout of core/run/script_bundle.h.

import { dirname, resolve } from 'node:path';
import { runInNewContext } from 'node:vm';
import { bundle_project, test_file_plugin } from './bundle.mjs';
import { call_sites } from './call_sites.mjs';
import { database_options } from './initial_rows.mjs';
import { check_keys, InputError, is_file, project_root, relative_path, throw_build_error } from './input.mjs';
import { read_schema } from './prisma_schema.mjs';
import { stripe_history } from './stripe_model.mjs';

/** @typedef {import('./tools.mjs').Tools} Tools */

const bundle_bytes_max = 8 << 20;
const option_names = [
  'route', 'env', 'rows', 'events', 'objects', 'responses', 'replace', 'setup', 'ignore', 'strict', 'process', 'irregularities',
  'schema', 'assumePostgres', 'isolation', 'faultModel', 'longestFault',
];

/**
 * Evaluates the test file, without Node's globals, to learn the options of its webhook().
 * @type {(tools: Tools, file: string) => Promise<Record<string, any>>}
 */
async function options_in(tools, file) {
  const api = 'export const webhook = (given) => { globalThis.options = given; return {}; }; export const stub = () => () => {};';
  const { outputFiles } = await tools.esbuild.build({
    entryPoints: [file], bundle: true, write: false, logLevel: 'silent', plugins: [test_file_plugin({ contents: api })],
  }).catch(throw_build_error);
  /** @type {{ options?: Record<string, any> }} */
  const globals = {};
  try {
    runInNewContext(outputFiles[0].text, globals, { timeout: 5000 });
  } catch (error) {
    throw new InputError(`${file}: ${error}`);
  }
  if (!globals.options) throw new InputError(`${file}: expected export const scenario = webhook({ route, events, … })`);
  return globals.options;
}

/** @type {(options: Record<string, any>, route: string) => void} */
function check_options(options, route) {
  const require = (/** @type {unknown} */ condition, /** @type {string} */ message) => {
    if (!condition) throw new InputError(message);
  };
  check_keys('webhook()', options, option_names);
  const { env = {}, ignore = [], strict = [], irregularities = 1, process = 'fresh' } = options;
  require(is_file(route), `the route ${JSON.stringify(options.route)} is not a file: expected a path from the test file's folder`);
  require(Object.values(env).every((value) => typeof value === 'string'), 'each value in env must be a string');
  require(Object.values(env).some((value) => value.startsWith('whsec_')),
    'env has no signing secret: give the variable that the handler passes to constructEvent a value such as "whsec_test"');
  require([ignore, strict].every((list) => Array.isArray(list) && list.every((name) => typeof name === 'string')),
    'ignore and strict must be lists of names, such as ["AuditLog", "User.syncedAt"]');
  require(['fresh', 'long-lived'].includes(process), 'process must be "fresh" or "long-lived"');
  require(Number.isInteger(irregularities) && irregularities >= 0, 'irregularities must be a count, such as 2');
}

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

/** @type {(tools: Tools, file: string, design: string) => Promise<string>} */
export async function project_script(tools, file, design) {
  const options = await options_in(tools, file);
  const route = resolve(dirname(file), String(options.route));
  in_file(file, () => check_options(options, route));
  const root = project_root(route);
  const schema = read_schema(tools, root, options.schema && resolve(dirname(file), options.schema));
  const stripe = in_file(file, () => stripe_history(options.events, options.objects));
  const url = `/${relative_path(root, dirname(route)).replace(/^(.*\/)?app\/|\([^/]*\)\//g, '')}`;
  const bundle = await bundle_project(tools, {
    root, route, schema, test_file: resolve(file), replaced: Object.keys(options.replace ?? {}), data: { url, stripe },
  });
  if (bundle.code.length > bundle_bytes_max) {
    throw new InputError(`${file}: the handler and its imports have ${bundle.code.length >> 20} MiB, but the limit is ` +
      `${bundle_bytes_max >> 20} MiB: list the largest module under replace, which is ${bundle.largest}`);
  }
  if (bundle.uses_prisma && schema?.provider !== 'postgresql' && !options.assumePostgres) {
    throw new InputError(`${file}: the schema is for ${schema?.provider}, but Netsplit simulates only PostgreSQL: ` +
      'to test the handler as if it used PostgreSQL, set assumePostgres: true');
  }
  const { text, table, database_calls } = call_sites(bundle, `${design}\n//# sources:`, root, schema);
  const project = {
    events: stripe.events.map(({ type, created }, i) => ({ type, created, summaries: stripe.summaries[i] })),
    database: schema && bundle.uses_prisma ? in_file(file, () => database_options(schema, options.rows ?? {})) : null,
    replaces: bundle.replaces,
    calls: database_calls,
  };
  const code = `${bundle.code}\nglobalThis.netsplitSites = ${JSON.stringify(table)};\nnetsplitProcess;`;
  const line = (/** @type {unknown} */ value) =>
    JSON.stringify(value).replace(/[\p{Cc}\u2028\u2029]/gu, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return `${text}\n//# project: ${line(project)}\n//# process: ${line(code)}\n`;
}
