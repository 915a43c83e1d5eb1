// Bundles a route with its imports and with the folder "runtime", which stands in for Node.js, Next.js
// and Prisma's client.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { basename, dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { InputError, relative_path, throw_build_error } from './input.mjs';

/**
 * @typedef {object} Project
 * @property {string} root
 * @property {string} route
 * @property {import('./prisma_schema.mjs').Schema | null} schema
 * @property {string} [test_file]
 * @property {string[]} replaced  the modules that the test file replaces
 * @property {RegExp} [skipped]  packages that need not be installed, because the bundle will not run
 * @property {object} data  for the runtime
 */
/**
 * @typedef {object} Bundle
 * @property {string} code
 * @property {any} map
 * @property {string[]} own_files  those of the project itself
 * @property {Map<string, Set<string>>} packages  the files that import each skipped package
 * @property {boolean} uses_prisma
 * @property {boolean} replaces
 * @property {string} largest  the package or file that contributes the most
 */

const runtime = fileURLToPath(new URL('runtime', import.meta.url));
const in_runtime = (/** @type {string} */ name) => JSON.stringify(`./${name}`);
const escaped = (/** @type {string} */ text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
const is_library = (/** @type {string} */ path) => path.includes(`${sep}node_modules${sep}`) || path.startsWith(runtime);

/** @type {(contents: string) => object} */
const generated = (contents) =>
  ({ path: createHash('sha1').update(contents).digest('hex').slice(0, 12), namespace: 'generated', pluginData: contents });
/** @type {(file: string, expression: string) => object} */
const exported_by = (file, expression) => generated(`module.exports = require(${in_runtime(file)}).${expression};`);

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

/** @type {(build: any, project: Project, used: Set<string>) => void} */
function replace_modules(build, { replaced, test_file = '' }, used) {
  const replacement = (/** @type {string} */ name) => {
    used.add(name);
    return `module.exports = require(${in_runtime('replacements.js')}).replacement(${JSON.stringify(name)});`;
  };
  /** @type {Map<string, string>} A file of the project may be imported under several names. */
  const names_by_path = new Map();
  /** @type {Promise<unknown> | undefined} */
  let resolving;
  const resolve_all = () => Promise.all(replaced.map(async (name) => {
    const { path } = await build.resolve(name, { kind: 'import-statement', resolveDir: dirname(test_file), pluginData: 'own' });
    names_by_path.set(path, name);
  }));
  const bare = replaced.filter((name) => !name.startsWith('.'));
  build.onResolve({ filter: new RegExp(`^(node:)?(${bare.map(escaped).join('|')})$`) }, (/** @type {any} */ { path, pluginData, importer }) =>
    pluginData || importer.startsWith(runtime) ? undefined : generated(replacement(bare.includes(path) ? path : path.slice(5))));
  build.onLoad({ filter: /./, namespace: 'file' }, async (/** @type {any} */ { path }) => {
    await (resolving ??= resolve_all());
    const name = names_by_path.get(path);
    return name && { contents: replacement(name), resolveDir: runtime };
  });
}

/** @type {(build: any, project: Project, on_use: () => void) => void} */
function replace_prisma(build, { schema }, on_use) {
  const client = () => {
    on_use();
    return schema ? exported_by('prisma_client.js', 'prisma_module')
      : { errors: [{ text: 'the project uses Prisma, but has no prisma/schema.prisma: name the file with the option schema' }] };
  };
  build.onResolve({ filter: /^(@prisma\/client|\.prisma\/client)(\/|$)/ }, client);
  build.onResolve({ filter: /^@prisma\/adapter-/ }, () =>
    generated('module.exports = Object.create(new Proxy({}, { get: (all, name) => /^Prisma/.test(String(name)) ? class {} : undefined }));'));
  const output = schema?.output;
  if (!output) return;
  // The generated client may not exist, so an alias is recognized by the end of its path.
  const ending = new RegExp(`/${escaped(basename(dirname(output)))}/${escaped(basename(output))}(/|$)`);
  build.onResolve({ filter: new RegExp(escaped(basename(output))) }, (/** @type {any} */ { path, resolveDir, importer }) => {
    const is_inside = path.startsWith('.') ? `${resolve(resolveDir, path)}${sep}`.startsWith(output + sep) : ending.test(`/${path}`);
    return is_inside && !is_library(importer) && !path.startsWith(runtime) ? client() : undefined;
  });
}

/** @type {(build: any, tools: import('./tools.mjs').Tools, project: Project) => void} */
function provide_platform(build, tools, { route, test_file, schema, data }) {
  const own = { route, test: test_file };
  build.onResolve({ filter: /^netsplit:/ }, (/** @type {any} */ { path }) => {
    const file = own[/** @type {keyof own} */ (path.slice(9))];
    return file ? { path: file } : generated(`module.exports = ${JSON.stringify({ ...data, models: schema?.models, enums: schema?.enums })};`);
  });
  build.onResolve({ filter: /^(@noble\/|core-js\/|decimal\.js$|whatwg-fetch$|path-browserify$|(buffer|events|util)\/$)/ },
    (/** @type {any} */ { path, importer, kind }) => importer.startsWith(runtime)
      ? build.resolve(path, { kind, resolveDir: tools.folder, pluginData: 'own' }) : undefined);
  build.onResolve({ filter: new RegExp(`^(node:.*|${builtinModules.map(escaped).join('|')})$`) }, (/** @type {any} */ { path, importer }) =>
    exported_by('node_modules.js', `node_module(${JSON.stringify(path.replace('node:', ''))}, ${/node_modules.stripe\b/.test(importer)})`));
  build.onResolve({ filter: /^next(\/|$)/ }, (/** @type {any} */ { path }) =>
    exported_by('next.js', `next_module(${JSON.stringify(path.replace(/\.js$/, ''))})`));
  build.onResolve({ filter: /^(server-only|dotenv|dotenv\/config)$/ }, () => generated('module.exports = { config: () => ({ parsed: {} }) };'));
  build.onLoad({ filter: /(?:)/, namespace: 'generated' }, (/** @type {any} */ { pluginData }) => ({ contents: pluginData, resolveDir: runtime }));
  // Stripe's client sends a request later than the user's code calls it; see runtime/stripe_api.js.
  build.onLoad({ filter: /node_modules.stripe.(cjs|esm).StripeResource\.js$/ }, (/** @type {any} */ { path }) =>
    ({ contents: `${readFileSync(path, 'utf8')}\n;globalThis.netsplitTraceCalls(StripeResource.prototype);` }));
  build.onLoad({ filter: /[/\\]\.env(\.[^/\\]*)?$/ }, () => ({ errors: [{ text: 'Netsplit never reads .env files: list the variables under env in the test file' }] }));
}

/** @type {(tools: import('./tools.mjs').Tools, project: Project) => Promise<Bundle>} */
export async function bundle_project(tools, project) {
  const { root, test_file, replaced } = project;
  /** @type {Set<string>} */
  const used = new Set();
  let uses_prisma = false;
  const setup = (/** @type {any} */ build) => {
    if (replaced.length > 0) replace_modules(build, project, used);
    if (project.skipped) build.onResolve({ filter: project.skipped }, () => ({ external: true }));
    replace_prisma(build, project, () => { uses_prisma = true; });
    provide_platform(build, tools, project);
  };
  const { outputFiles: [map, code], metafile } = await tools.esbuild.build({
    stdin: { contents: `export * from ${in_runtime('process.js')};`, resolveDir: runtime },
    absWorkingDir: root, outfile: 'process.js', bundle: true, write: false, metafile: true, logLevel: 'silent',
    format: 'iife', globalName: 'netsplitProcess', target: 'es2022', jsx: 'automatic', legalComments: 'none',
    platform: 'neutral', mainFields: ['main', 'module'], conditions: ['node'], sourcemap: 'external', sourcesContent: false,
    banner: { js: '"use strict";' }, loader: { '.css': 'empty', '.node': 'empty' },
    plugins: [test_file_plugin({ contents: `export * from ${in_runtime('replacements.js')};`, resolveDir: runtime }), { name: 'project', setup }],
  }).catch((/** @type {unknown} */ failure) => throw_build_error(failure, root));
  const unused = replaced.find((name) => !used.has(name));
  if (unused !== undefined)
    throw new InputError(`${relative_path('', test_file ?? '')}: replace lists "${unused}", which the handler does not import`);

  const inputs = Object.entries(/** @type {Record<string, any>} */ (metafile.inputs));
  const own = inputs.filter(([name]) => !/^(\w{2,}:|<stdin>)/.test(name) && !is_library(resolve(root, name)) && resolve(root, name) !== test_file);
  const packages = new Map();
  for (const [name, { imports }] of own) {
    for (const { path } of imports.filter((/** @type {any} */ one) => one.external))
      packages.set(path, (packages.get(path) ?? new Set()).add(resolve(root, name)));
  }
  const sizes = new Map();
  for (const [name, { bytes }] of inputs) {
    const owner = /^.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(name)?.[1] ?? name;
    sizes.set(owner, (sizes.get(owner) ?? 0) + bytes);
  }
  return {
    code: without_paths(code.text), map: JSON.parse(map.text), own_files: own.map(([name]) => resolve(root, name)), packages,
    uses_prisma, replaces: replaced.length > 0, largest: [...sizes].sort((a, b) => b[1] - a[1])[0][0],
  };
}

/**
 * esbuild names each module by its path, which would make the bundle depend on the temporary folder.
 * @param {string} code
 */
const without_paths = (code) => code.replace(/^ {2}\/\/ .*$/gm, (line) => /runtime|node_modules|netsplit-/.test(line) ? '' : line)
  .replace(/(= __(?:commonJS|esm)\(\{\n\s*)(async )?(["']).*\3(?=\((exports\w*(, module\w*)?)?\) \{$)/gm, '$1$2"module"');
