// Bundles a project's routes with their imports and with the folder "process", which stands between
// them and the machine, and stands in for the frameworks and the services.

import { SourceMap } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { with_call_sites } from './call_sites.mjs';
import { is_for_deno, map_deno_imports } from './deno_imports.mjs';
import {
  declared_version,
  files_read,
  folders_above,
  InputError,
  is_file,
  read_source,
  relative_path,
  throw_build_error,
} from './input.mjs';
import { generated, is_library, provide_platform, replace_modules, runtime } from './modules.mjs';
import { provide_prisma } from './prisma_modules.mjs';
import { adapt_queued_calls } from './queued_calls.mjs';
import { provide_workspaces } from './workspaces.mjs';
import { database_of } from '../process/databases.js';

/**
 * @typedef {object} Project
 * @property {string} root
 * @property {string[]} routes
 * @property {import('./prisma_schema.mjs').Schema | null} prisma_schema
 * @property {string} [test_file]
 * @property {string[]} replaced  the modules that the test file replaces
 * @property {() => void} [on_postgres]  is called as soon as the code is known to use PostgreSQL
 * @property {(build: any) => void} [setup]  may resolve the imports that would get an installed package
 * @property {typeof import('../test_file/probes.mjs').with_probes} [instrument]  for the trials of `new`
 */
/** @typedef {{ name: string, source: string } & import('./call_sites.mjs').Outline} OwnFile */
/**
 * @typedef {object} Bundle
 * @property {string} code  the body of a function, which process/runner.mjs calls
 * @property {OwnFile[]} own_files  those of the project itself, in the order of their names
 * @property {Set<string>} clients  some of "prisma", "supabase", "postgrest", "sql", "redis" and "stripe"
 * @property {string[]} databases  the unsupported database clients that the project's own files import
 * @property {Map<string, string>} replaced_stores  the database client of each own module that the test replaces
 * @property {BundleData} data
 */
/**
 * @typedef {object} BundleData  its part of the module "netsplit:data"
 * @property {Record<number, string>} own_lines  the file and line of each line that comes from an own file
 * @property {[number, string][]} package_lines  the line at which each package's code begins, or other code with no name
 * @property {boolean} uses_redis
 * @property {boolean} publishes  messages through Redis, which are effects
 * @property {boolean} uses_deno
 * @property {number} [next_version]  the major version of Next.js, if package.json names one
 */

/** @param {string} path */
const package_of = (path) => /^.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1];

const client_packages = {
  supabase: /^@supabase\/(supabase|postgrest)-js$/,
  postgrest: /^@supabase\/(supabase|postgrest)-js$/,
  sql: /^(pg|postgres|@neondatabase\/serverless)$/,
  redis: /^(ioredis|@redis\/client|@upstash\/redis)$/,
  stripe: /^stripe$/,
};

/**
 * Outside the design's own interpreter, the parts of a test file are only placeholders.
 * @param {object} api  the contents of "netsplit/app"
 */
export const test_file_plugin = (api) => ({
  name: 'test file',
  setup(/** @type {any} */ build) {
    const parts =
      'const any = new Proxy(function () {}, { get: (f, name) => name === "prototype" ? f[name] : any, apply: () => any });' +
      'module.exports = Object.create(any);';
    build.onResolve({ filter: /^netsplit\/(app|parts)$/ }, (/** @type {any} */ { path }) => ({
      path,
      namespace: 'netsplit',
    }));
    build.onLoad({ filter: /app/, namespace: 'netsplit' }, () => api);
    build.onLoad({ filter: /parts/, namespace: 'netsplit' }, () => ({ contents: parts }));
  },
});

/** @type {(route: string, root: string, uses_deno: boolean) => string} An element of the list that process/handlers.js reads. */
function route_entry(route, root, uses_deno) {
  const members = [`load: () => import(${JSON.stringify(route)})`];
  const manifest = join(root, 'package.json');
  if (/[/\\]route\.\w+$/.test(route) && /[/\\]app[/\\]/.test(route)) return `{ ${members} }`;
  members.push('may_be_for_node: true');
  const may_use_express = /["']express["']/.test(
    read_source(route) + (is_file(manifest) ? read_source(manifest) : ''),
  );
  if (may_use_express && !uses_deno && !/[/\\]pages[/\\]api[/\\]/.test(route))
    members.push(`express: () => require(${JSON.stringify(`netsplit:express:${route}`)})`);
  return `{ ${members} }`;
}

/** @type {(build: any, project: Project, for_deno: string[]) => void} */
function provide_project(build, { root, routes, test_file }, for_deno) {
  build.onResolve({ filter: /^netsplit:/ }, async (/** @type {any} */ { path, kind }) => {
    const [name, route] = path.slice('netsplit:'.length).split(/:(.*)/);
    if (name === 'test' && test_file) return { path: test_file };
    if (name === 'routes')
      return {
        ...generated(
          `export const routes = [${routes.map((one) => route_entry(one, root, for_deno.includes(one)))}];`,
        ),
        path: 'routes',
      };
    if (name !== 'express') return generated('module.exports = netsplitRunner.data;');
    const found = await build.resolve('express', { kind, resolveDir: dirname(route) });
    return found.errors.length === 0 ? found : generated('module.exports = undefined;');
  });
}

/** @type {(clients: Set<string>) => boolean} Prisma's adapter imports pg. */
export const uses_postgres = (clients) => clients.has('postgrest') || clients.has('sql');

/** @type {(build: any, tools: import('./tools.mjs').Tools, project: Project, files: OwnFile[], clients: Set<string>) => void} */
function load_files(build, tools, { root, test_file, instrument, on_postgres }, files, clients) {
  /** @param {string} client */
  function note(client) {
    clients.add(client);
    if (uses_postgres(clients)) on_postgres?.();
  }
  build.onLoad({ filter: /./, namespace: 'file' }, (/** @type {any} */ { path }) => {
    for (const [client, pattern] of Object.entries(client_packages))
      if (pattern.test(package_of(path) ?? '')) note(client);
    if (is_library(path)) return undefined;
    files_read.add(path);
    if (path === test_file || !/\.[cm]?[jt]sx?$/.test(path)) return undefined;
    const [name, source] = [relative_path(root, path), read_source(path)];
    if (source.includes('/rest/v1')) note('postgrest');
    const { code, ...outline } = with_call_sites(tools, name, source);
    files.push({ name, source, ...outline });
    return { contents: instrument?.(tools, name, code) ?? code, loader: 'default' };
  });
}

/** @type {(lines: string[], map: any, files: OwnFile[]) => BundleData['own_lines']} */
function own_lines_of(lines, map, files) {
  const source_map = new SourceMap(map);
  const names = new Set(files.map(({ name }) => name));
  /** @type {BundleData['own_lines']} */
  const own_lines = {};
  let is_own = false;
  for (const [index, line] of lines.entries()) {
    // esbuild begins each module with a comment that names its file.
    if (line.startsWith('// ')) is_own = names.has(line.slice(3));
    const entry = is_own && /** @type {any} */ (source_map.findEntry(index, line.length));
    if (entry.generatedLine !== index) continue;
    const name = entry.originalSource.replace(/(%[0-9A-F]{2})+/g, decodeURIComponent); // it is a URL
    if (names.has(name)) own_lines[index + 1] = `${name}:${entry.originalLine + 1}`;
  }
  return own_lines;
}

/** @type {(failure: any) => string[]} A package may require others that only some projects install. */
const optional_packages = ({ errors = [] }) =>
  errors.flatMap(
    (/** @type {any} */ { text, location }) =>
      (location?.file.includes('node_modules/') &&
        /\b(require|import)\(/.test(location.lineText) &&
        /^Could not resolve "(.*)"$/.exec(text)?.[1]) ||
      [],
  );

/** @type {(tools: import('./tools.mjs').Tools, project: Project, absent?: string[]) => Promise<Bundle>} */
export async function bundle_project(tools, project, absent = []) {
  const { root, routes, test_file, replaced } = project;
  /** @type {Set<string>} */
  const used = new Set();
  // esbuild reads these itself.
  const settings = routes
    .flatMap(folders_above)
    .flatMap((folder) =>
      ['package.json', 'tsconfig.json', 'jsconfig.json'].map((name) => join(folder, name)),
    );
  for (const file of settings.filter(is_file)) files_read.add(file);
  /** @type {Set<string>} */
  const clients = new Set();
  /** @type {Map<string, string>} */
  const replaced_stores = new Map();
  /** @type {OwnFile[]} */
  const own_files = [];
  const for_deno = routes.filter((route) => is_for_deno(tools, route));
  const setup = (/** @type {any} */ build) => {
    provide_project(build, project, for_deno);
    if (replaced.length > 0) replace_modules(build, tools, project, used, replaced_stores);
    if (for_deno.length > 0) map_deno_imports(build, routes[0]);
    provide_prisma(build, tools, project.prisma_schema, clients);
    provide_platform(build, tools, absent);
    adapt_queued_calls(build);
    provide_workspaces(build, root);
    project.setup?.(build);
    load_files(build, tools, project, own_files, clients);
  };
  // Only this format allows a module to await at its top level.
  const built = await tools.esbuild
    .build({
      stdin: {
        contents: 'import * as process from "./process.js"; netsplitExport(process);',
        resolveDir: runtime,
      },
      absWorkingDir: root,
      outfile: 'process.js',
      bundle: true,
      write: false,
      metafile: true,
      logLevel: 'silent',
      format: 'esm',
      target: 'es2022',
      jsx: 'automatic',
      legalComments: 'none',
      banner: {
        js: '"use strict"; let netsplitEntry; const netsplitExport = (entry) => netsplitEntry = entry;',
      },
      footer: { js: 'return netsplitEntry;' },
      platform: 'neutral',
      mainFields: ['main', 'module'],
      conditions: ['node'],
      sourcemap: 'external',
      sourcesContent: false,
      define: { 'import.meta': '{ "url": "file:///index.js", "dirname": "/", "main": true }' },
      loader: { '.css': 'empty', '.node': 'empty' },
      plugins: [
        test_file_plugin({ contents: 'export * from "./replacements.js";', resolveDir: runtime }),
        { name: 'project', setup },
      ],
    })
    .catch((/** @type {unknown} */ failure) => failure);
  if (built instanceof Error) {
    const optional = optional_packages(built).filter((name) => !absent.includes(name));
    return optional.length > 0
      ? bundle_project(tools, project, [...absent, ...optional])
      : throw_build_error(built, root);
  }
  const {
    outputFiles: [map, code],
    metafile,
  } = built;
  const unused = replaced.find((name) => !used.has(name));
  if (unused !== undefined)
    throw new InputError(
      `${relative_path('', test_file ?? '')}: replace lists "${unused}", which the handler does not import`,
    );

  const own = Object.entries(/** @type {Record<string, any>} */ (metafile.inputs)).filter(
    ([name]) =>
      !/^(\w{2,}:|<)/.test(name) &&
      !is_library(resolve(root, name)) &&
      resolve(root, name) !== test_file,
  );
  /** @type {string[]} */
  const lines = code.text.split('\n');
  /** @type {any[]} */
  const package_lines = lines
    .flatMap((line, i) => (line.startsWith('// ') ? [[i + 1, package_of(line) ?? '']] : []))
    .filter(
      (/** @type {any[]} */ [, name], /** @type {number} */ i, /** @type {any[]} */ all) =>
        name !== all[i - 1]?.[1],
    );
  return {
    code: code.text,
    own_files: own_files.sort((a, b) => (a.name < b.name ? -1 : 1)),
    clients,
    data: {
      own_lines: own_lines_of(lines, JSON.parse(map.text), own_files),
      package_lines,
      uses_redis: clients.has('redis'),
      publishes:
        clients.has('redis') && own_files.some(({ source }) => source.includes('.publish(')),
      uses_deno: for_deno.length > 0,
      next_version: declared_version([root], 'next'),
    },
    databases: own
      .flatMap(([, { imports }]) =>
        imports.map((/** @type {any} */ one) => one.original ?? one.path),
      )
      .filter(database_of),
    replaced_stores,
  };
}
