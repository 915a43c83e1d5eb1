// Decides what an import of the project's code gets, where that is not the installed package: a module
// from the folder "process", or an object that refuses any use.

import { createHash } from 'node:crypto';
import { builtinModules } from 'node:module';
import { dirname, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { imports_in, nodes_of } from './call_sites.mjs';
import { read_source } from './input.mjs';
import {
  database_advice,
  database_of,
  is_store,
  unsupported_databases,
} from '../process/databases.js';

/** @typedef {import('./bundle.mjs').Project} Project */

export const runtime = fileURLToPath(new URL('../process', import.meta.url));
// RegExp.escape writes some spaces as \uXXXX, which the filters of esbuild do not accept.
export const escaped = (/** @type {string} */ text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
export const is_library = (/** @type {string} */ path) =>
  path.includes(`${sep}node_modules${sep}`) || path.startsWith(dirname(runtime) + sep);
export const from_runtime = (/** @type {string} */ file) =>
  `require(${JSON.stringify(`./${file}`)})`;

/** @type {(contents: string) => object} */
export const generated = (contents) => ({
  path: createHash('sha1').update(contents).digest('hex').slice(0, 12),
  namespace: 'generated',
  pluginData: contents,
});
/** @type {(expression: string) => object} */
const exporting = (expression) => generated(`module.exports = ${expression};`);

/** @param {string} specifier  of a replaced module; the names of its calls begin with the result */
export const service_name = (specifier) => specifier.replace(/^(\.{1,2}|[@~])\/|\.[jt]s$/g, '');

/** @param {string} specifier */
export function replacement_of(specifier) {
  const given = JSON.stringify([specifier, service_name(specifier)]);
  return exporting(`${from_runtime('replacements.js')}.replacement(...${given})`);
}

/** @type {[string, RegExp][]} These packages need not be installed, because any call of theirs is refused. */
const refused_packages = [
  ...unsupported_databases,
  ['queues', /^(bull|bullmq|bee-queue|pg-boss|amqplib|kafkajs)$/],
  ['WebSocket', /^ws$/],
];

const id_packages = /^(nanoid|uuid|uuidv7|ulidx?|cuid|@paralleldrive\/cuid2|@bugsnag\/cuid)$/;

/** @type {(name: string, importer: string) => object} */
function built_in_module(name, importer) {
  const modules = from_runtime('node_modules.js');
  if (name === 'child_process' && /node_modules.stripe\b/.test(importer))
    return exporting(`${modules}.child_process_for_stripe`);
  return exporting(`${modules}.node_module(${JSON.stringify(name)})`);
}

/** @type {(build: any, tools: import('./tools.mjs').Tools, absent: string[]) => void} */
export function provide_platform(build, tools, absent) {
  /** @type {(filter: RegExp, result: (path: string, importer: string) => unknown) => void} */
  const provide = (filter, result) =>
    build.onResolve({ filter }, (/** @type {any} */ { path, importer }) => result(path, importer));
  provide(new RegExp(`^(${absent.map(escaped).join('|')})$`), (path) =>
    generated(
      `module.exports = {}; throw Object.assign(new Error("Cannot find module " + ${JSON.stringify(path)}), { code: "MODULE_NOT_FOUND" });`,
    ),
  );
  provide(new RegExp(`^(node:.*|${builtinModules.map(escaped).join('|')})$`), (path, importer) =>
    built_in_module(path.replace('node:', ''), importer),
  );
  provide(/^next(\/|$)/, (path) =>
    exporting(
      `${from_runtime('next.js')}.next_module(${JSON.stringify(path.replace(/\.js$/, ''))})`,
    ),
  );
  provide(/^(server-only|dotenv|dotenv\/config)$/, () =>
    exporting('{ config: () => ({ parsed: {} }) }'),
  );
  provide(/^(pino|winston)$/, () => exporting(`${from_runtime('node_modules.js')}.logger`));
  provide(/^(@supabase\/node-fetch|node-fetch|cross-fetch)$/, () =>
    exporting(
      'Object.assign((...given) => fetch(...given), { fetch, Headers, Request, Response })',
    ),
  );
  // Neon's pool is that of pg over a WebSocket.
  build.onResolve(
    { filter: /^@neondatabase\/serverless$/ },
    async (/** @type {any} */ { path, resolveDir, pluginData }) => {
      const found =
        pluginData === 'own'
          ? undefined
          : await build.resolve(path, { kind: 'require-call', resolveDir, pluginData: 'own' });
      if (!found?.path) return found;
      const [neon, pg] = [
        found.path,
        /** @type {NodeJS.Require} */ (tools.require).resolve('pg'),
      ].map((one) => `require(${JSON.stringify(one)})`);
      return exporting(`{ ...${neon}, Pool: ${pg}.Pool, Client: ${pg}.Client }`);
    },
  );
  build.onResolve(
    { filter: id_packages },
    async (/** @type {any} */ { path, importer, kind, resolveDir, pluginData }) => {
      if (pluginData === 'own' || is_library(importer)) return undefined;
      const found = await build.resolve(path, { kind, resolveDir, pluginData: 'own' });
      if (!found.path) return undefined;
      const module = `require(${JSON.stringify(found.path)})`;
      return exporting(`${from_runtime('inputs.js')}.with_recorded_ids(${module})`);
    },
  );
  provide(/^@hono\/node-server$/, () => exporting(from_runtime('served.js')));
  for (const [name, filter] of refused_packages)
    provide(filter, (path) =>
      exporting(
        `${from_runtime('host.js')}.unsupported_module(${JSON.stringify(`${name} (${path})`)}, ${JSON.stringify(database_of(path) && database_advice)}, true)`,
      ),
    );
  build.onLoad({ filter: /(?:)/, namespace: 'generated' }, (/** @type {any} */ { pluginData }) => ({
    contents: pluginData,
    resolveDir: runtime,
  }));
  build.onLoad({ filter: /[/\\]\.env(\.[^/\\]*)?$/ }, () => ({
    errors: [
      { text: 'Netsplit never reads .env files: list the variables under env in the test file' },
    ],
  }));
}

/** @type {(build: any, tools: import('./tools.mjs').Tools, project: Project, used: Set<string>, stores: Map<string, string>) => void} */
export function replace_modules(build, tools, { replaced, test_file = '' }, used, stores) {
  const replacement = (/** @type {string} */ name) => {
    used.add(name);
    return replacement_of(name);
  };
  /** @type {Map<string, string>} A file of the project may be imported under several names. */
  const names_by_path = new Map();
  /** @type {Promise<unknown> | undefined} */
  let resolving;
  const resolve_all = () =>
    Promise.all(
      replaced.map(async (name) => {
        const { path } = await build.resolve(name, {
          kind: 'import-statement',
          resolveDir: dirname(test_file),
          pluginData: 'own',
        });
        names_by_path.set(path, name);
      }),
    );
  const bare = replaced.filter((name) => !name.startsWith('.'));
  build.onResolve(
    { filter: new RegExp(`^(node:)?(${bare.map(escaped).join('|')})$`) },
    (/** @type {any} */ { path, pluginData, importer }) =>
      pluginData === 'own' || importer.startsWith(runtime)
        ? undefined
        : replacement(bare.includes(path) ? path : path.slice(5)),
  );
  build.onResolve(
    { filter: /./, namespace: 'file' },
    async (/** @type {any} */ { path: specifier, pluginData, importer, kind, resolveDir }) => {
      if (pluginData === 'own' || is_library(importer)) return undefined;
      await (resolving ??= resolve_all());
      const { path } = await build.resolve(specifier, {
        importer,
        kind,
        resolveDir,
        pluginData: 'own',
      });
      const name = path ? names_by_path.get(path) : undefined;
      const is_own = name && path.includes(sep) && !is_library(path);
      const client = is_own && imports_in(nodes_of(tools, path, read_source(path))).find(is_store);
      if (name && client) stores.set(name, database_of(client) ?? client);
      return name && replacement(name);
    },
  );
}
