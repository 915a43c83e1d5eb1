// Finds the places at which a project's code chooses one of several functions, for watched_calls.mjs.

import { parse } from 'node:path';

/** @typedef {import('./call_sites.mjs').Chain} Chain */
/** @typedef {import('./bundle.mjs').OwnFile} OwnFile */

/** @param {Chain} chain */
export const own_name = ({ methods }) =>
  methods.findLast((one) => !/^(then|catch|finally)$/.test(one)) ?? '';

/**
 * The code chooses one of several functions while it runs, so all of them must be reached.
 * @typedef {object} Table
 * @property {string[]} functions  the ids of those that choose
 * @property {string[]} [members]  the names of the choices
 * @property {string} [file]
 * @property {[start: number, end: number]} [range]  in that file, which has further choices
 */

/** @type {(files: OwnFile[]) => Table[]} The objects from which the code takes a function by a key. */
function dispatch_tables(files) {
  const lookups = Map.groupBy(
    files.flatMap((file) => file.lookups),
    ({ name }) => name,
  );
  return files
    .flatMap((file) => file.variables)
    .filter(({ name, members }) => members && lookups.has(name))
    .map((table) => ({
      ...table,
      functions: lookups.get(table.name)?.flatMap((one) => one.functions) ?? [],
    }));
}

/** @type {typeof choices_in} A local object may belong to any class with the method that is called. */
function overloaded_methods(files, is_of_client) {
  const definitions = Map.groupBy(
    files.flatMap((file) => file.function_names),
    (name) => name,
  );
  return files.flatMap(({ chains, imports, variables }) => {
    const is_local = (/** @type {string} */ root) =>
      /^\w+$/.test(root) &&
      root !== 'this' &&
      !(root in imports) &&
      !variables.some((one) => one.is_global && one.name === root);
    return chains.flatMap((chain) => {
      const name = own_name(chain);
      const has_choice =
        Number(definitions.get(name)?.length) > 1 && chain.callee === `${chain.root}.${name}`;
      return has_choice && !is_of_client(name) && is_local(chain.root)
        ? [{ members: [name], functions: chain.functions }]
        : [];
    });
  });
}

/** @type {(chain: Chain, table: Table) => boolean} */
export const is_in_table = (chain, { file, range: [start, end] = [0, 0], members = [] }) =>
  (chain.file === file && chain.start > start && chain.start < end) ||
  chain.enclosing_names.some((name) => members.includes(name));

/** @type {(files: OwnFile[]) => Table[]} As in import * as actions from "./actions", and actions[kind]. */
const module_tables = (files) =>
  files.flatMap(({ lookups, namespaces, imports }) =>
    lookups
      .filter(({ name }) => namespaces.includes(name))
      .flatMap(({ name, functions }) =>
        files
          .filter(
            (file) => parse(file.name.replace(/\/index\./, '.')).name === parse(imports[name]).name,
          )
          .map(
            (file) => /** @type {Table} */ ({ file: file.name, range: [0, Infinity], functions }),
          ),
      ),
  );

/** @type {(files: OwnFile[]) => Table[]} As in kind ? first : second. Most such variables are no functions. */
function named_choices(files) {
  const function_names = new Set(files.flatMap((file) => file.function_names));
  return files
    .flatMap((file) => file.choices)
    .filter(({ name }) => function_names.has(name))
    .map(({ name, functions }) => ({ members: [name], functions }));
}

/** @type {(files: OwnFile[], is_of_client: (method: string) => boolean) => Table[]} */
export const choices_in = (files, is_of_client) => [
  ...dispatch_tables(files),
  ...module_tables(files),
  ...overloaded_methods(files, is_of_client),
  ...named_choices(files),
];
