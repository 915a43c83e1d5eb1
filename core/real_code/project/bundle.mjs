// Bundles a project's routes with their imports and with the folder "runtime", which stands in for
// Node.js, the frameworks and the services.

import { dirname, join, resolve } from 'node:path';
import { is_for_deno, map_deno_imports } from './deno_imports.mjs';
import { files_read, folders_above, InputError, is_file, read_source, relative_path, throw_build_error } from './input.mjs';
import { from_runtime, generated, is_library, provide_platform, replace_modules, replace_prisma, runtime } from './modules.mjs';
import { database_of } from '../process/databases.js';

/**
 * @typedef {object} Project
 * @property {string} root
 * @property {string[]} routes
 * @property {import('./prisma_schema.mjs').Schema | null} prisma_schema
 * @property {string} [test_file]
 * @property {string[]} replaced  the modules that the test file replaces
 * @property {RegExp} [skipped]  packages that need not be installed, because the bundle will not run
 */
/**
 * @typedef {object} Bundle
 * @property {string} code  its first line is free for the runtime's data
 * @property {any} map
 * @property {string[]} own_files  those of the project itself
 * @property {Map<string, Set<string>>} packages  the files that import each skipped package
 * @property {Set<string>} clients  some of "prisma", "supabase", "redis" and "stripe"
 * @property {string[]} databases  the unsupported database clients that the project's own files import
 * @property {string[]} assumptions
 * @property {[number, string][]} package_lines  the line at which each package's code begins, or other code with no name
 * @property {string} largest  the package or file that contributes the most
 */

/** @param {string} path */
const package_of = (path) => /^.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1];

const client_packages = { supabase: /^@supabase\/(supabase|postgrest)-js$/, redis: /^(ioredis|@redis\/client|@upstash\/redis)$/, stripe: /^stripe$/ };

/**
 * Outside the design's own interpreter, the parts of a test file are only placeholders.
 * @param {object} api  the contents of "netsplit/app"
 */
export const test_file_plugin = (api) => ({
  name: 'test file',
  setup(/** @type {any} */ build) {
    const parts = 'const any = new Proxy(function () {}, { get: (f, name) => name === "prototype" ? f[name] : any, apply: () => any });' +
      'module.exports = Object.create(any);';
    build.onResolve({ filter: /^netsplit\/(app|parts)$/ }, (/** @type {any} */ { path }) => ({ path, namespace: 'netsplit' }));
    build.onLoad({ filter: /app/, namespace: 'netsplit' }, () => api);
    build.onLoad({ filter: /parts/, namespace: 'netsplit' }, () => ({ contents: parts }));
  },
});

/** @type {(route: string, root: string) => string} An element of the list that runtime/handlers.js reads. */
function route_entry(route, root) {
  const members = [`load: () => import(${JSON.stringify(route)})`];
  const manifest = join(root, 'package.json');
  if (/[/\\]route\.\w+$/.test(route) && /[/\\]app[/\\]/.test(route)) return `{ ${members} }`;
  members.push(`node: () => ${from_runtime('node_handlers.js')}`);
  const may_use_express = /["']express["']/.test(read_source(route) + (is_file(manifest) ? read_source(manifest) : ''));
  if (may_use_express && !is_for_deno(route) && !/[/\\]pages[/\\]api[/\\]/.test(route)) members.push(`express: () => require(${JSON.stringify(`netsplit:express:${route}`)})`);
  return `{ ${members} }`;
}

/** @type {(build: any, project: Project) => void} */
function provide_project(build, { root, routes, test_file }) {
  build.onResolve({ filter: /^netsplit:/ }, async (/** @type {any} */ { path, kind }) => {
    const [name, route] = path.slice('netsplit:'.length).split(/:(.*)/);
    if (name === 'test' && test_file) return { path: test_file };
    if (name === 'routes') return { ...generated(`export const routes = [${routes.map((one) => route_entry(one, root))}];`), path: 'routes' };
    if (name !== 'express') return generated('module.exports = netsplitData;');
    const found = await build.resolve('express', { kind, resolveDir: dirname(route) });
    return found.errors.length === 0 ? found : generated('module.exports = undefined;');
  });
  build.onLoad({ filter: /./, namespace: 'file' }, (/** @type {any} */ { path }) => void (is_library(path) || files_read.add(path)));
}

/** @type {(tools: import('./tools.mjs').Tools, project: Project) => Promise<Bundle>} */
export async function bundle_project(tools, project) {
  const { root, routes, test_file, replaced } = project;
  /** @type {Set<string>} */
  const used = new Set();
  // esbuild reads these itself.
  const settings = routes.flatMap(folders_above).flatMap((folder) => ['package.json', 'tsconfig.json', 'jsconfig.json'].map((name) => join(folder, name)));
  for (const file of settings.filter(is_file)) files_read.add(file);
  /** @type {Set<string>} */
  const clients = new Set();
  /** @type {string[]} */
  const assumptions = [];
  const setup = (/** @type {any} */ build) => {
    provide_project(build, project);
    if (replaced.length > 0) replace_modules(build, project, used, assumptions);
    if (routes.some(is_for_deno)) map_deno_imports(build, routes[0]);
    if (project.skipped) build.onResolve({ filter: project.skipped }, (/** @type {any} */ { path }) => ({ path, external: true }));
    replace_prisma(build, project, clients);
    provide_platform(build, tools);
  };
  // Only this format allows a module to await at its top level. The function around it is a script again.
  const { outputFiles: [map, code], metafile } = await tools.esbuild.build({
    stdin: { contents: 'import * as process from "./process.js"; globalThis.netsplitProcess = process;', resolveDir: runtime },
    absWorkingDir: root, outfile: 'process.js', bundle: true, write: false, metafile: true, logLevel: 'silent',
    format: 'esm', target: 'es2022', jsx: 'automatic', legalComments: 'none', banner: { js: '(() => { "use strict";' }, footer: { js: '})();' },
    platform: 'neutral', mainFields: ['main', 'module'], conditions: ['node'], sourcemap: 'external', sourcesContent: false,
    define: { 'import.meta': '{ "url": "file:///index.js", "dirname": "/", "main": true }' }, loader: { '.css': 'empty', '.node': 'empty' },
    plugins: [test_file_plugin({ contents: 'export * from "./replacements.js";', resolveDir: runtime }), { name: 'project', setup }],
  }).catch((/** @type {unknown} */ failure) => throw_build_error(failure, root));
  const unused = replaced.find((name) => !used.has(name));
  if (unused !== undefined)
    throw new InputError(`${relative_path('', test_file ?? '')}: replace lists "${unused}", which the handler does not import`);

  const inputs = Object.entries(/** @type {Record<string, any>} */ (metafile.inputs));
  const own = inputs.filter(([name]) => !/^(\w{2,}:|<)/.test(name) && !is_library(resolve(root, name)) && resolve(root, name) !== test_file);
  const packages = new Map();
  for (const [name, { imports }] of own) {
    for (const { path } of imports.filter((/** @type {any} */ one) => one.external))
      packages.set(path, (packages.get(path) ?? new Set()).add(resolve(root, name)));
  }
  const package_lines = code.text.split('\n').flatMap((/** @type {string} */ line, /** @type {number} */ i) =>
    line.startsWith('// ') ? [[i + 1, package_of(line) ?? '']] : []).filter((/** @type {any[]} */ [, name], /** @type {number} */ i, /** @type {any[]} */ all) => name !== all[i - 1]?.[1]);
  const sizes = new Map();
  for (const [name, { bytes }] of inputs) {
    const owner = package_of(name) ?? name;
    sizes.set(owner, (sizes.get(owner) ?? 0) + bytes);
    for (const [client, pattern] of Object.entries(client_packages)) if (pattern.test(owner)) clients.add(client);
  }
  return {
    code: without_paths(code.text), map: JSON.parse(map.text), own_files: own.map(([name]) => resolve(root, name)), packages, clients, package_lines,
    databases: own.flatMap(([, { imports }]) => imports.map((/** @type {any} */ one) => one.original ?? one.path)).filter(database_of),
    assumptions: assumptions.sort(),
    largest: [...sizes].sort((a, b) => b[1] - a[1])[0][0],
  };
}

/**
 * esbuild names each module by its path, which would make the bundle depend on the temporary folder.
 * @param {string} code
 */
const without_paths = (code) => code.replace(/^\/\/ .*$/gm, (line) => /process\/|node_modules|netsplit-|generated:/.test(line) ? '' : line)
  .replace(/(= __(?:commonJS|esm)\(\{\n\s*)(async )?(["']).*\3(?=\((exports\w*(, module\w*)?)?\) \{$)/gm, '$1$2"module"');
