// Resolves an import of one of a monorepo's own packages to its source, if it has not been built.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { folders_above, is_file, is_folder, read_source } from './input.mjs';
import { escaped } from './modules.mjs';

/** @type {(root: string) => string[]} The folders of the packages beside a project, and in it. */
export const workspace_folders = (root) =>
  folders_above(join(root, 'package.json'))
    .slice(0, 3)
    .map((folder) => join(folder, 'packages'))
    .filter(is_folder)
    .flatMap((folder) =>
      readdirSync(folder)
        .sort()
        .map((name) => join(folder, name)),
    );

/** @type {(folder: string) => string | undefined} */
function package_name(folder) {
  const manifest = join(folder, 'package.json');
  try {
    return is_file(manifest) ? JSON.parse(read_source(manifest)).name : undefined;
  } catch {
    return undefined; // esbuild reports the error if the package is imported
  }
}

/** @type {(build: any, root: string) => void} */
export function provide_workspaces(build, root) {
  for (const folder of workspace_folders(root)) {
    const name = package_name(folder);
    if (!name) continue;
    build.onResolve(
      { filter: new RegExp(`^${escaped(name)}(/|$)`) },
      async (/** @type {any} */ given) => {
        const { path, importer, kind, resolveDir, pluginData } = given;
        if (pluginData === 'own') return undefined;
        const subpath = path.slice(name.length);
        const attempts = [
          [path, resolveDir],
          [`./src${subpath}`, folder],
          [`.${subpath || '/index'}`, folder],
        ];
        for (const [specifier, from] of attempts) {
          const found = await build.resolve(specifier, {
            importer,
            kind,
            resolveDir: from,
            pluginData: 'own',
          });
          if (found.path) return found;
        }
        return {
          errors: [
            {
              text: `the project's own package "${name}" has no file for "${path}": build that package first`,
            },
          ],
        };
      },
    );
  }
}
