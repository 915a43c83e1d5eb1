// Decides what an import of the project's code gets, where that is not the installed package: a module
// from the folder "runtime", a library, or an object that refuses any use.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { basename, dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { read_source } from './input.mjs';
import { database_advice, database_of, unsupported_databases } from '../process/databases.js';

/** @typedef {import('./bundle.mjs').Project} Project */
/** @typedef {import('./bundle.mjs').Bundle['clients']} Clients */

export const runtime = fileURLToPath(new URL('../process', import.meta.url));
export const escaped = (/** @type {string} */ text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
export const is_library = (/** @type {string} */ path) => path.includes(`${sep}node_modules${sep}`) || path.startsWith(runtime);
export const from_runtime = (/** @type {string} */ file) => `require(${JSON.stringify(`./${file}`)})`;

/** @type {(contents: string) => object} */
export const generated = (contents) =>
  ({ path: createHash('sha1').update(contents).digest('hex').slice(0, 12), namespace: 'generated', pluginData: contents });
/** @type {(expression: string) => object} */
const exporting = (expression) => generated(`module.exports = ${expression};`);

/** @type {Record<string, string>} The larger built-in modules, which are bundled only where they are imported. */
const libraries = {
  http: `${from_runtime('node_http.js')}.node_http`, https: `${from_runtime('node_http.js')}.node_http`,
  path: 'require("path-browserify")', querystring: 'require("querystring-es3")', stream: 'require("readable-stream")',
  string_decoder: 'require("string_decoder/")', url: 'require("url/")', util: 'require("util/")',
};
const library_names = /^(@noble\/|core-js\/|(decimal\.js|whatwg-fetch|path-browserify|querystring-es3|readable-stream)$|(buffer|events|util|url|string_decoder)\/$)/;

/** @type {[string, RegExp][]} These packages need not be installed, because any call of theirs is refused. */
const refused_packages = [
  ...unsupported_databases,
  ['queues', /^(bull|bullmq|bee-queue|pg-boss|amqplib|kafkajs)$/], ['WebSocket', /^ws$/],
];

/** @type {[RegExp, string, string, string][]} For each client: a file, its class, the method that queues a call, and the call's name. */
const traced_methods = [
  [/node_modules.stripe.(cjs|esm).StripeResource\.js$/, 'StripeResource', '_makeRequest', '() => "stripe"'],
  [/node_modules.ioredis.built.[cC]ommand\.js$/, 'Command', 'initPromise', '(command) => command.name'],
  [/node_modules.@redis.client.dist.lib.client.commands-queue\.js$/, 'RedisCommandsQueue', 'addCommand', '(queue, words) => String(words[0])'],
];

/** @type {(name: string, importer: string) => object} */
function built_in_module(name, importer) {
  const modules = from_runtime('node_modules.js');
  if (name === 'child_process' && /node_modules.stripe\b/.test(importer)) return exporting(`${modules}.child_process_for_stripe`);
  const is_socket = /^(net|tls)$/.test(name) && /node_modules.(ioredis|@redis)\b/.test(importer);
  return exporting(`${modules}.node_module(${JSON.stringify(name)}, ${is_socket ? `${from_runtime('redis_socket.js')}.${name}` : libraries[name]})`);
}

/** @type {(build: any, tools: import('./tools.mjs').Tools) => void} */
export function provide_platform(build, tools) {
  /** @type {(filter: RegExp, result: (path: string, importer: string) => unknown) => void} */
  const provide = (filter, result) => build.onResolve({ filter }, (/** @type {any} */ { path, importer }) => result(path, importer));
  build.onResolve({ filter: library_names }, (/** @type {any} */ { path, importer, kind, namespace }) =>
    importer.startsWith(runtime) || namespace === 'generated' ? build.resolve(path, { kind, resolveDir: tools.folder, pluginData: 'own' }) : undefined);
  // For Node.js, this library would import the built-in module that it replaces.
  provide(/^(node:)?stream$/, (path, importer) => /node_modules.readable-stream.lib.(ours|stream)/.test(importer) ? exporting('undefined') : undefined);
  provide(new RegExp(`^(node:.*|${builtinModules.map(escaped).join('|')})$`), (path, importer) => built_in_module(path.replace('node:', ''), importer));
  provide(/^next(\/|$)/, (path) => exporting(`${from_runtime('next.js')}.next_module(${JSON.stringify(path.replace(/\.js$/, ''))})`));
  provide(/^(server-only|dotenv|dotenv\/config)$/, () => exporting('{ config: () => ({ parsed: {} }) }'));
  provide(/^(pino|winston)$/, () => exporting(`${from_runtime('node_modules.js')}.logger`));
  provide(/^(@supabase\/node-fetch|node-fetch|cross-fetch)$/, () => exporting('Object.assign((...given) => fetch(...given), { fetch, Headers, Request, Response })'));
  provide(/^follow-redirects$/, () => exporting(`{ http: ${libraries.http}, https: ${libraries.http} }`));  // no service redirects
  provide(/^abort-controller$/, () => exporting('{ AbortController, AbortSignal }'));
  provide(/^@hono\/node-server$/, () => exporting(from_runtime('served.js')));
  for (const [name, filter] of refused_packages)
    provide(filter, (path) => exporting(`${from_runtime('host.js')}.unsupported_module(${JSON.stringify(`${name} (${path})`)}, ${JSON.stringify(database_of(path) && database_advice)}, true)`));
  for (const [filter, type, method, name_of] of traced_methods) {
    build.onLoad({ filter }, (/** @type {any} */ { path }) =>
      ({ contents: `${readFileSync(path, 'utf8')}\n;globalThis.netsplitTraceCalls(${type}.prototype, "${method}", ${name_of});` }));
  }
  build.onLoad({ filter: /(?:)/, namespace: 'generated' }, (/** @type {any} */ { pluginData }) => ({ contents: pluginData, resolveDir: runtime }));
  build.onLoad({ filter: /[/\\]\.env(\.[^/\\]*)?$/ }, () => ({ errors: [{ text: 'Netsplit never reads .env files: list the variables under env in the test file' }] }));
}

/** @type {(build: any, project: Project, clients: Clients) => void} */
export function replace_prisma(build, { prisma_schema: schema }, clients) {
  const client = () => {
    clients.add('prisma');
    return schema ? exporting(`${from_runtime('prisma_client.js')}.prisma_module`)
      : { errors: [{ text: 'the project uses Prisma, but has no prisma/schema.prisma: name the file with the option schema, or in package.json as "prisma": { "schema": "PATH" }' }] };
  };
  build.onResolve({ filter: /^(@prisma\/client|\.prisma\/client)(\/|$)/ }, client);
  build.onResolve({ filter: /^@prisma\/adapter-/ }, () =>
    exporting('Object.create(new Proxy({}, { get: (all, name) => /^Prisma/.test(String(name)) ? class {} : undefined }))'));
  const output = schema?.output;
  if (!output) return;
  // The generated client may not exist, so an alias is recognized by the end of its path.
  const ending = new RegExp(`/${escaped(basename(dirname(output)))}/${escaped(basename(output))}(/|$)`);
  build.onResolve({ filter: new RegExp(escaped(basename(output))) }, (/** @type {any} */ { path, resolveDir, importer }) => {
    const is_inside = path.startsWith('.') ? `${resolve(resolveDir, path)}${sep}`.startsWith(output + sep) : ending.test(`/${path}`);
    return is_inside && !is_library(importer) && !path.startsWith(runtime) ? client() : undefined;
  });
}

/** @type {(build: any, project: Project, used: Set<string>, assumptions: string[]) => void} */
export function replace_modules(build, { replaced, test_file = '' }, used, assumptions) {
  const replacement = (/** @type {string} */ name) => {
    used.add(name);
    return `module.exports = ${from_runtime('replacements.js')}.replacement(${JSON.stringify(name)});`;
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
    pluginData === 'own' || importer.startsWith(runtime) ? undefined : generated(replacement(bare.includes(path) ? path : path.slice(5))));
  build.onLoad({ filter: /./, namespace: 'file' }, async (/** @type {any} */ { path }) => {
    await (resolving ??= resolve_all());
    const name = names_by_path.get(path);
    const database = name && [...read_source(path).matchAll(/(?:from|require\()\s*["']([^"']+)/g)].map(([, one]) => database_of(one)).find(Boolean);
    if (database) assumptions.push(`the data that ${name} keeps with ${database} is not tested, because the test replaces that module`);
    return name && { contents: replacement(name), resolveDir: runtime };
  });
}
