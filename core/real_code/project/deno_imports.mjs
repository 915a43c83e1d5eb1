// Maps the imports of a Deno module to installed packages. Nothing is downloaded.

import { dirname, join, resolve } from 'node:path';
import { imports_in, nodes_of } from './call_sites.mjs';
import { folders_above, InputError, is_file, read_source, relative_path } from './input.mjs';
import { from_runtime, generated, is_library } from './modules.mjs';

const remote = /^(npm:|jsr:|https?:\/\/)/;
const registry_package =
  /^(?:npm:|jsr:|https:\/\/(?:esm\.sh(?:\/v\d+)?|cdn\.skypack\.dev|cdn\.jsdelivr\.net\/npm|unpkg\.com)\/)\/?((?:@[^/]+\/)?[^/@?]+)(?:@[^/?]*)?([^?]*)/;

/** @type {(tools: import('./tools.mjs').Tools, route: string) => boolean} */
export function is_for_deno(tools, route) {
  const nodes = nodes_of(tools, route, read_source(route));
  const owners = nodes.map((node) => (node.type === 'TSQualifiedName' ? node.left : node.object));
  return (
    owners.some((owner) => (owner?.property ?? owner)?.name === 'Deno') ||
    imports_in(nodes).some((name) => remote.test(name))
  );
}

/** @type {(specifier: string) => string | undefined} */
function package_of(specifier) {
  const [, name, path] =
    registry_package.exec(specifier) ??
    /^https:\/\/deno\.land\/x\/([^/@]+)()/.exec(specifier) ??
    [];
  return name && name.replace(/^@(hono|zod)\/\1$/, '$1') + path.replace(/\/\+esm$/, '');
}

/** @type {(route: string) => [string, string][]} */
function import_map(route) {
  const file = folders_above(route)
    .flatMap((folder) =>
      ['deno.json', 'deno.jsonc', 'import_map.json'].map((name) => join(folder, name)),
    )
    .find((path) => is_file(path) && read_source(path).includes('"imports"'));
  if (!file) return [];
  try {
    const { imports = {} } = JSON.parse(
      read_source(file)
        .replace(/^\s*\/\/.*$/gm, '')
        .replace(/,(?=\s*[}\]])/g, ''),
    );
    return Object.entries(imports).map(([name, target]) => [
      name,
      target.startsWith('.')
        ? resolve(dirname(file), target) + (name.endsWith('/') ? '/' : '')
        : target,
    ]);
  } catch (error) {
    throw new InputError(
      `${relative_path('', file)}: the import map cannot be read: ${/** @type {Error} */ (error).message}`,
    );
  }
}

/** @type {(build: any, route: string) => void} */
export function map_deno_imports(build, route) {
  const map = import_map(route);
  build.onResolve(
    { filter: /^[^.]/, namespace: 'file' },
    async (/** @type {any} */ { path, importer, resolveDir, kind, pluginData }) => {
      const [prefix, target] = map.find(
        ([name]) => path === name || path.startsWith(name.replace(/\/?$/, '/')),
      ) ?? ['', ''];
      const specifier = target + path.slice(prefix.length);
      if (pluginData === 'mapped' || is_library(importer) || !(prefix || remote.test(path)))
        return undefined;
      if (/\.d\.ts$|deno\.land\/x\/xhr|\/dotenv(\/|$)/.test(specifier)) return generated('');
      if (/(deno\.land\/|jsr:@)std.*\/http\b/.test(specifier))
        return generated(`export { serve } from ${from_runtime('served.js').slice(8, -1)};`);
      const name = remote.test(specifier) ? package_of(specifier) : specifier;
      if (!name || name.startsWith('@std/'))
        return {
          errors: [
            {
              text: `Netsplit downloads no modules: list "${path}" under replace in the test file`,
            },
          ],
        };
      const found = await build.resolve(name, { kind, resolveDir, importer, pluginData: 'mapped' });
      return found.errors.length === 0
        ? found
        : {
            errors: [
              {
                text: `"${path}" needs the package ${name}: install it with "npm install --save-dev ${name.replace(/^((@[^/]+\/)?[^/]+).*/, '$1')}"`,
              },
            ],
          };
    },
  );
}
