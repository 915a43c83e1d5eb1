// Reads the user's files, and reports what is wrong in them.

import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

export class InputError extends Error {}

/** @type {Set<string>} --watch follows these, and no output option may replace them. */
export const files_read = new Set();

/** @param {string} path */
export const is_file = (path) => existsSync(path) && statSync(path).isFile();
/** @param {string} path */
export const is_folder = (path) => existsSync(path) && statSync(path).isDirectory();

/** @type {(folder: string, path: string) => string} */
export const relative_path = (folder, path) => relative(folder, path).split(sep).join('/');

/** @type {(bytes: Buffer) => string} Only a byte-order mark tells UTF-16 from UTF-8. */
const encoding_of = (bytes) =>
  ({ fffe: 'utf-16le', feff: 'utf-16be' })[bytes.toString('hex', 0, 2)] ?? 'utf-8';

/**
 * The text keeps its lines and columns, but has no control characters, and no line that would read
 * as a marker of core/run/script_bundle.h.
 * @param {string} path
 */
export function read_source(path) {
  files_read.add(resolve(path));
  const bytes = readFileSync(path);
  return new TextDecoder(encoding_of(bytes))
    .decode(bytes)
    .replace(/\r\n?/g, '\n')
    .replace(/[^\n\t\P{Cc}]/gu, ' ')
    .replace(/^\/\/# /gm, '//  ');
}

/** @param {string} path  of a file whose every character matters */
export function read_exactly(path) {
  const text = read_source(path);
  const bytes = readFileSync(path);
  if (encoding_of(bytes) !== 'utf-8' || isUtf8(bytes)) return text;
  const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
  throw new InputError(
    `${relative_path('', path)}:${line}: the file is not UTF-8; save it as UTF-8`,
  );
}

/**
 * The file's folder and those above it, from the innermost.
 * @type {(file: string) => string[]}
 */
export function folders_above(file) {
  const folder = dirname(resolve(file));
  return folder === resolve(file) ? [] : [folder, ...folders_above(folder)];
}

/** @type {(file: string) => string} A function for Deno may have no package.json. */
export const project_root = (file) =>
  folders_above(file).find((folder) => is_file(join(folder, 'package.json'))) ??
  folders_above(file).find((folder) => existsSync(join(folder, 'supabase'))) ??
  dirname(resolve(file));

/** @type {(places: string[], names: string) => number | undefined} In the nearest package.json that has one. */
export function declared_version(places, names) {
  const files = places
    .flatMap((place) => folders_above(join(place, 'package.json')))
    .map((folder) => join(folder, 'package.json'))
    .filter(is_file);
  const expression = new RegExp(String.raw`"(?:${names})"\s*:\s*"[\^~>= ]*(\d+)`);
  const version = files
    .values()
    .map((file) => expression.exec(read_source(file)))
    .find(Boolean);
  return version ? Number(version[1]) : undefined;
}

/**
 * Rethrows the failure of a build as its first error.
 * @param {any} failure
 * @param {string} [folder]  against which the error's file is resolved
 * @returns {never}
 */
export function throw_build_error(failure, folder = '') {
  if (!failure.errors?.length) throw failure;
  const { location, text } = failure.errors[0];
  const place = location
    ? `${relative_path('', resolve(folder, location.file))}:${location.line}: `
    : '';
  const missing = /^Could not resolve (".*")$/.exec(text)?.[1];
  throw new InputError(
    place +
      (missing
        ? `cannot find the module ${missing}: install the project's packages with "npm install", or list it under replace in the test file`
        : text),
  );
}

/** @param {string} place  begins the message */
export function check_platform(place) {
  const why = 'tests of real code need Linux or macOS; on Windows, run Netsplit in WSL';
  if (process.platform === 'win32') throw new InputError(`${place}: ${why}`);
}

/** @type {(what: string, given: object, known: string[]) => void} */
export function check_keys(what, given, known) {
  const unknown = Object.keys(given).find((key) => !known.includes(key));
  if (unknown !== undefined)
    throw new InputError(`${what} has no "${unknown}": expected one of ${known.join(', ')}`);
}
