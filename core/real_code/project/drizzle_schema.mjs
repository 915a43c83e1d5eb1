// Gets the SQL of a Drizzle project that has no migrations, from the project's own drizzle-kit. That
// program runs in an empty folder with an empty environment. It gets a bundle of the schema, without
// Node's modules for files and the network. The configuration is only parsed, because it reads .env.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { folders_above, InputError, is_file, read_source, relative_path } from './input.mjs';

/** @typedef {import('./tools.mjs').Tools} Tools */

/** @type {(tools: Tools, config: string, key: string) => string[]} The key's literal strings. */
export function configured(tools, config, key) {
  const text = (config.endsWith('.json') ? 'export default ' : '') + read_source(config);
  const options = { sourceType: 'unambiguous', plugins: ['typescript'] };
  let nodes;
  try {
    nodes = [tools.require('@babel/parser').parse(text, options).program];
  } catch (error) {
    throw new InputError(`${relative_path('', config)}: ${/** @type {Error} */ (error).message}`);
  }
  // The search is breadth first, so `schema` is found before `migrations.schema`.
  for (const node of nodes) {
    if (node.type === 'ObjectProperty' && (node.key.name ?? node.key.value) === key) {
      return (node.value.elements ?? [node.value])
        .map((/** @type {any} */ one) => one.value ?? one.quasis?.[0].value.cooked)
        .filter(Boolean);
    }
    nodes.push(
      ...Object.values(node)
        .flat()
        .filter((/** @type {any} */ child) => child?.type),
    );
  }
  return [];
}

const absent_modules = ['fs', 'fs/promises', 'net', 'tls', 'http', 'https', 'http2', 'dgram', 'dns']
  .concat('child_process', 'worker_threads')
  .flatMap((name) => [name, `node:${name}`]);

/** @type {(tools: Tools, config: string, outfile: string) => void} */
function bundle_schema(tools, config, outfile) {
  const base = dirname(config);
  const common = { absWorkingDir: base, logLevel: 'silent', platform: 'node' };
  const entryPoints = configured(tools, config, 'schema').map((path) =>
    path.includes('*') || is_file(join(base, path)) ? path : `${path}/*.ts`,
  );
  const listing = { ...common, entryPoints, outdir: '.', write: false, metafile: true };
  const files = Object.keys(tools.esbuild.buildSync(listing).metafile.inputs);
  const contents = files.map((file) => `export * from ${JSON.stringify(`./${file}`)};`).join('');
  const js = `{ const real = require, absent = ${JSON.stringify(absent_modules)};
    require = (name) => (absent.includes(name) ? {} : real(name)); } var fetch, WebSocket;`;
  const stdin = { contents, resolveDir: base };
  const conditions = ['react-server']; // the package server-only throws otherwise
  tools.esbuild.buildSync({ ...common, stdin, outfile, conditions, bundle: true, banner: { js } });
}

/** @type {(tools: Tools, config: string, is_optional: boolean) => string | undefined} */
export function drizzle_sql(tools, config, is_optional) {
  const kit = folders_above(config)
    .map((folder) => join(folder, 'node_modules', 'drizzle-kit', 'bin.cjs'))
    .find(is_file);
  if (!kit && is_optional) return undefined;
  let why = 'drizzle-kit is not installed';
  const cwd = mkdtempSync(join(tmpdir(), 'netsplit-'));
  try {
    if (kit) {
      bundle_schema(tools, config, join(cwd, 'schema.cjs'));
      const is_old = /"version": "0\.(1\d|20)\./.test(read_source(join(kit, '../package.json')));
      const command = is_old ? ['generate:pg'] : ['generate', '--dialect=postgresql'];
      const casing = configured(tools, config, 'casing').map((name) => `--casing=${name}`);
      const args = [kit, ...command, ...casing, '--schema=schema.cjs', '--out=.'];
      const run = spawnSync(process.execPath, args, { cwd, env: {}, timeout: 60_000 });
      const file = readdirSync(cwd)
        .flatMap((name) => [join(cwd, name), join(cwd, name, 'migration.sql')])
        .find((path) => path.endsWith('.sql') && is_file(path));
      if (file) return readFileSync(file, 'utf8');
      why = /^\w*Error\b.*/m.exec(`${run.stderr}${run.stdout}`)?.[0] ?? 'drizzle-kit wrote no SQL';
    }
  } catch (error) {
    why = /** @type {Error} */ (error).message;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
  throw new InputError(
    `${relative_path('', config)}: the project has no SQL migrations (${why}): write them with ` +
      '"npx drizzle-kit generate", or name a SQL file with the option schema',
  );
}
