// Turns a design and the files that it imports into one script without types. Each statement stays on
// its line, because errors and findings name lines.

import { SourceMap } from 'node:module';
import { basename, dirname, resolve } from 'node:path';
import { InputError, is_file, read_source, relative_path, throw_build_error } from './input.mjs';

/** @type {(code: string, map: string) => string} */
function on_original_lines(code, map) {
  const source_map = new SourceMap(JSON.parse(map));
  let text = '';
  let line = 0;
  let may_join = true;
  for (const [index, generated] of code.split('\n').entries()) {
    const entry = /** @type {any} */ (
      source_map.findEntry(index, Math.max(generated.search(/\S/), 0))
    );
    // A line without a place of its own may be part of a template literal.
    const is_placed = entry.generatedLine === index;
    const wanted = Math.max(
      is_placed ? entry.originalLine : 0,
      is_placed && may_join ? line : line + 1,
    );
    text +=
      wanted === line && index > 0
        ? ` ${generated.trimStart()}`
        : '\n'.repeat(wanted - line) + generated;
    line = wanted;
    may_join = !generated.includes('//');
  }
  return text;
}

/** @type {(tools: import('./tools.mjs').Tools, path: string) => Promise<string>} */
async function without_types({ esbuild }, path) {
  const source = read_source(path);
  if (!/\.m?ts$/.test(path)) return source;
  const { code, map } = await esbuild
    .transform(source, {
      loader: 'ts',
      sourcefile: path,
      sourcemap: true,
      charset: 'utf8',
      legalComments: 'none',
    })
    .catch(throw_build_error);
  return on_original_lines(code, map);
}

/** @type {(tools: import('./tools.mjs').Tools, file: string) => Promise<string>} */
export async function design_script(tools, file) {
  const paths = [resolve(file)];
  let script = '';
  for (const path of paths) {
    // the loop also visits the imports that it appends
    const code = (await without_types(tools, path)).replace(
      /\b(from|import)\s*["'](\.\.?\/[^"'\n]*)["']/g,
      (all, keyword, name) => {
        const target = resolve(dirname(path), name);
        const found = [
          target,
          `${target}.ts`,
          target.replace(/js$/, 'ts'),
          `${target}.js`,
          `${target}/index.ts`,
        ].find(is_file);
        if (!found || !/\.m?[jt]s$/.test(found))
          throw new InputError(
            `${relative_path('', path)}: cannot import "${name}": expected a file that ends in .ts or .js`,
          );
        if (found === paths[0]) return `${keyword} "netsplit/entry"`;
        if (!paths.includes(found)) paths.push(found);
        return `${keyword} "./${relative_path(dirname(path), found)}"`;
      },
    );
    script +=
      path === paths[0] ? code : `\n//# file: ${relative_path(dirname(paths[0]), path)}\n${code}`;
  }
  if (!script.includes('export '))
    throw new InputError(`${basename(file)}: the file exports no scenario`);
  return script;
}
