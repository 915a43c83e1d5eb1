// Connects the bundle with the project's own files, so that findings name the user's calls and lines.

import { SourceMap } from 'node:module';
import { resolve } from 'node:path';
import { read_source, relative_path } from './input.mjs';

/**
 * A call in the bundle: its column there, the offset of its parenthesis in the script, its file and
 * line, and its callee as the user wrote it.
 * @typedef {[number, number, string, string]} Site
 */

const line_length_max = 2000;  // a longer line is data

/** @type {(bundle: import('./bundle.mjs').Bundle, script: string, root: string) => { text: string, files: Map<string, any> }} */
function with_sources({ own_files }, script, root) {
  const files = new Map();
  let text = script;
  for (const path of [...own_files].sort()) {
    const name = relative_path(root, path);
    text += `\n//# file: ${name}\n`;
    const lines = read_source(path).split('\n');
    let offset = Buffer.byteLength(text);
    const offsets = lines.map((line) => (offset += Buffer.byteLength(line) + 1) - Buffer.byteLength(line) - 1);
    files.set(path, { name, lines, offsets });
    text += lines.join('\n');
  }
  return { text, files };
}

/**
 * @param {import('./bundle.mjs').Bundle} bundle
 * @param {string} script  to which the project's files are appended
 * @param {string} root
 * @param {import('./prisma_schema.mjs').Schema | null} schema
 * @returns {{ text: string, table: Record<number, Site[]>, database_calls: number[], own_code: string }}
 *   `table` has the sites on each line of the bundle, and `own_code` those lines
 */
export function call_sites(bundle, script, root, schema) {
  const { text, files } = with_sources(bundle, script, root);
  const map = new SourceMap(bundle.map);
  const models = Object.keys(bundle.clients.has('prisma') && schema?.models || {}).map((name) => name.toLowerCase());
  /** @type {Record<number, Site[]>} */
  const table = {};
  const database_calls = new Set();
  const own_lines = [];
  /** @type {Map<string, any>} */
  const by_source = new Map(bundle.map.sources.map((/** @type {string} */ name) => [name, files.get(resolve(root, name.replace(/(%[0-9A-F]{2})+/g, decodeURIComponent)))]));  // each name is a URL
  for (const [index, code] of bundle.code.split('\n').entries()) {
    const last = /** @type {any} */ (map.findEntry(index, code.length));
    if (last.generatedLine !== index || !by_source.get(last.originalSource) || /^\s*(\w+ = )?(__toESM\()?(init|require)_\w+\(\)/.test(code)) continue;
    own_lines.push(code);
    const calls = code.length > line_length_max ? [] : [...code.matchAll(/(?<![\w$])([\w$]+\??\.)*([\w$]+)\(/g)];
    table[index + 1] = (calls.length > 0 ? calls : [null]).flatMap((call) => {
      const open = call ? call.index + call[0].length - 1 : code.length;
      const { originalSource, originalLine, originalColumn } = /** @type {any} */ (map.findEntry(index, open - (call?.[2].length ?? 0)));
      const file = by_source.get(originalSource);
      const line = file?.lines[originalLine];
      if (line === undefined) return [];
      const column = Math.max(line.indexOf('(', originalColumn), originalColumn);
      const offset = file.offsets[originalLine] + Buffer.byteLength(line.slice(0, column));
      const written = /([\w$]+(\(\))?\??\.)*[\w$]+$/.exec(line.slice(Math.max(column - 100, 0), column))?.[0] ?? '';
      const callee = written.includes('.') || !call ? written : call[0].slice(0, -1);
      const [model, method] = callee.split('.').slice(-2);
      const is_prisma = models.includes(model?.toLowerCase()) && /^(find|create|update|upsert|delete|count|aggregate)/.test(method ?? '');
      const is_supabase = bundle.clients.has('supabase') && /(?<!Buffer|Array|storage)\.(from|rpc)$/.test(callee) && code[open + 1] === '"';
      if (is_prisma || is_supabase) database_calls.add(offset);
      return [/** @type {Site} */ ([open + 1, offset, `${file.name}:${originalLine + 1}`, callee])];
    });
  }
  return { text, table, database_calls: [...database_calls].sort((a, b) => a - b), own_code: own_lines.join('\n') };
}
