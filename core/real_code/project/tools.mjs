// Finds the packages that package.json lists. The npm package depends on them, and a user of the
// native command installs them once.

import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { InputError, project_root } from './input.mjs';

/** @typedef {{ folder: string, require: (name: string) => any, esbuild: any }} Tools */

const read_json = (/** @type {string | URL} */ path) => JSON.parse(readFileSync(path, 'utf8'));

/** @type {(folder: string, name: string) => string | undefined} */
function installed_version(folder, name) {
  const folders = createRequire(join(folder, 'index.js')).resolve.paths('any-package') ?? [];
  const file = folders.map((one) => join(one, name, 'package.json')).find(existsSync);
  return file && read_json(file).version;
}

/**
 * @param {string} file  of the user's project
 * @param {string} settings  the folder of the user's settings
 * @param {'esbuild' | 'all'} needed  any version of esbuild can remove types
 * @returns {Tools}
 */
export function find_tools(file, settings, needed) {
  const wanted = Object.entries(
    read_json(new URL('../package.json', import.meta.url)).dependencies,
  );
  const project = project_root(file);
  const own = resolve(process.env.NETSPLIT_TOOLS || join(settings || project, 'tools'));
  const folder = [own, join(project, 'node_modules', 'netsplit'), project].find((one) =>
    needed === 'esbuild'
      ? installed_version(one, 'esbuild')
      : wanted.every(([name, version]) => installed_version(one, name) === version),
  );
  if (folder === undefined) {
    const packages = wanted.map(([name, version]) => `${name}@${version}`).join(' ');
    throw new InputError(
      `${file}: TypeScript and projects need esbuild and some libraries; install them once with: ` +
        `npm install --ignore-scripts --prefix "${own}" ${packages}`,
    );
  }
  const require = createRequire(join(folder, 'index.js'));
  return { folder, require, esbuild: require('esbuild') };
}
