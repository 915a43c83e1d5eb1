// Finds the parts of a project that serve the tested route in production, but that no run includes.

import { join } from 'node:path';
import { is_file, read_source, relative_path } from './input.mjs';

/** @typedef {import('./watched_calls.mjs').Watched} Watched */

// Version 16 of Next.js has renamed the file.
const middleware_files = ['', 'src'].flatMap((folder) =>
  ['middleware.ts', 'middleware.js', 'proxy.ts', 'proxy.js'].map((name) => join(folder, name)),
);

/** @type {(root: string, bundle: import('./bundle.mjs').Bundle) => Watched[]} */
export function parts_left_out(root, { own_files, replaced_stores }) {
  const mentions_next = (/** @type {string} */ file) =>
    is_file(file) && /["']next["'/]/.test(read_source(file));
  const middleware = middleware_files
    .map((name) => join(root, name))
    .filter((file) => is_file(file) && [file, join(root, 'package.json')].some(mentions_next))
    .map((file) => relative_path(root, file))
    .filter((name) => !own_files.some((file) => file.name === name));
  return [
    ...middleware.map((name) => ({
      name,
      text: `${name} (Netsplit runs no middleware of Next.js)`,
    })),
    ...[...replaced_stores].sort().map(([name, client]) => ({
      name,
      text: `${name} (the test replaces this module, which uses ${client})`,
    })),
  ];
}
