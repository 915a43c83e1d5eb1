// Lists the calls in the project's own files that may write or have another effect. A verdict is
// undecided if a function has run, but no run has reached one of its watched calls.
//
// The source alone cannot tell what a call does. An awaited call therefore counts unless it is known
// only to read, because a needless entry costs a line in the test file, and a missing one a false proof.

import { choices_in, is_in_table, own_name } from './function_choices.mjs';

/** @typedef {import('./call_sites.mjs').Chain} Chain */
/** @typedef {import('./bundle.mjs').OwnFile} OwnFile */
/** @typedef {{ volatile: string[], stable: string[] }} SqlFunctions  by their names */
/** @typedef {{ name: string, text: string }} Watched  the name is for the option `untested` */

const sql_start = /^\s*(select|with|begin|start|commit|rollback|savepoint|set|show)\b/i;
const sql_write = /\b(insert\s+into|update\s+(\S+\s+){1,4}set|delete\s+from|merge\s+into)\b/i;
const writing_method =
  /^(insert|update|upsert|delete|del$|create|rpc$|set|incr|decr|\$executeRaw|save|remove|send)|^get(del|set|ex)$|(Or|And)(?!Throw|Fail|Null|Count)[A-Z]/;
const reading_method = new RegExp(
  '^(find|count|aggregate|groupBy|select|get|retrieve|list|search|exists|constructEvent)|' +
    '^(h?get(all)?|h?mget|p?ttl|[sz]card|smembers|sm?ismember|[lxz](rev)?ran(ge|k)(by\\w+)?|zm?score|zcount|' +
    '([hlx]|str)len|lindex|h?keys|hvals|hexists|[hsz]?scan|type|ping|log|info|warn|error|debug|trace|fatal|child|' +
    'json|text|formData|arrayBuffer|headers|cookies|(safeP|p)arse(Async)?|digest|sleep|setTimeout|' +
    '\\$?(dis)?connect|release|end|quit|destroy|rollback|discard|unwatch|on|once)$',
);
const sending_method = /^(query|execute|unsafe|raw)$/;
const harmless_roots = /^(Promise|console|JSON|Object|Array|Math|Date|Response|NextResponse)$/;
const is_batch = (/** @type {string} */ method) => method === 'multi' || method === 'pipeline';
const name_words_max = 3;

/** @param {Chain} chain */
function name_of({ callee, literal }) {
  const words = literal.match(/[\w./:-]+/g) ?? [];
  const is_sql = sql_write.test(literal) || sql_start.test(literal);
  const shown = words.slice(0, is_sql ? name_words_max : Number(words.length === 1));
  return `${callee}(${shown.join(' ')})`;
}

/** @type {(chain: Chain, sql_functions: SqlFunctions) => boolean} */
const is_reading_sql = ({ literal }, sql_functions) =>
  sql_start.test(literal) &&
  !sql_write.test(literal) &&
  !sql_functions.volatile.some((name) =>
    new RegExp(`\\b${RegExp.escape(name)}"?\\s*\\(`, 'i').test(literal),
  );

/** @type {(chain: Chain, sql_functions: SqlFunctions) => boolean} */
function only_reads(chain, sql_functions) {
  const { root, methods, literal, has_method_option } = chain;
  if (harmless_roots.test(root)) return true;
  if (root === 'fetch') return !has_method_option;
  if (sql_write.test(literal) || sql_start.test(literal))
    return is_reading_sql(chain, sql_functions);
  if (methods.includes('rpc')) return sql_functions.stable.includes(literal);
  if (methods.some(is_batch))
    return (
      methods.length > 1 &&
      methods.every((one) => is_batch(one) || one === 'exec' || reading_method.test(one))
    );
  // The first call may only return a client, as in getRedis().incr().
  const names = methods.length > 1 && methods[0] === root ? methods.slice(1) : methods;
  return (
    names.some((one) => reading_method.test(one)) &&
    !methods.some((one) => writing_method.test(one))
  );
}

/** @type {(files: OwnFile[]) => Chain[]} A constant with SQL counts as a literal. */
function chains_of(files) {
  const variables = Map.groupBy(
    files.flatMap((file) => file.variables),
    ({ name }) => name,
  );
  return files.flatMap(({ chains }) =>
    chains.map((chain) => {
      const [constant, other] = variables.get(chain.first_argument ?? '') ?? [];
      return constant?.text && !other ? { ...chain, literal: constant.text } : chain;
    }),
  );
}

/**
 * @param {OwnFile[]} files
 * @param {{ replaced: string[], sql_functions: SqlFunctions }} project
 */
function effects_in(files, { replaced, sql_functions }) {
  const chains = chains_of(files);
  const function_names = new Set(files.flatMap((file) => file.function_names));
  const replaced_roots = files.flatMap(({ imports }) =>
    Object.keys(imports).filter((name) => replaced.includes(imports[name])),
  );
  // A package has made these objects, as in const pool = new Pool().
  const instances = files.flatMap(({ variables }) =>
    variables.flatMap(({ name, callee: [maker, ...methods], is_global }) => {
      const is_of_package = maker && !function_names.has(maker) && !(maker in globalThis);
      return (is_global && is_of_package) || methods.some(is_batch) ? [name] : [];
    }),
  );
  /** @param {Chain} chain  A method such as create() or query() may belong to a client and to the project. */
  const may_be_foreign = (chain) =>
    !function_names.has(own_name(chain)) ||
    (chain.root !== own_name(chain) &&
      (writing_method.test(own_name(chain)) ||
        sending_method.test(own_name(chain)) ||
        instances.includes(chain.root)));
  const clients = new Set([
    ...replaced_roots,
    ...instances,
    ...chains.filter((one) => one.is_awaited).map((one) => one.root),
  ]);
  /** @param {Chain} chain */
  const is_asynchronous = (chain) =>
    chain.is_awaited ||
    chain.root === 'fetch' ||
    (chain.root !== '' && clients.has(chain.root)) ||
    (chain.is_returned && sending_method.test(own_name(chain)));
  const effects = new Set(
    chains.filter(
      (one) =>
        !only_reads(one, sql_functions) &&
        (sql_write.test(one.literal) || (may_be_foreign(one) && is_asynchronous(one))),
    ),
  );
  /** @type {Map<string, Chain[]>} */
  const callers = new Map();
  for (const chain of chains.filter((one) => !is_reading_sql(one, sql_functions))) {
    const names = [...(may_be_foreign(chain) ? [] : [own_name(chain)]), ...chain.named_arguments];
    for (const name of names) callers.getOrInsert(name, []).push(chain);
  }
  // This loop also visits the callers that it adds.
  for (const { enclosing_names } of effects) {
    for (const name of enclosing_names) {
      for (const caller of callers.get(name) ?? []) effects.add(caller);
      callers.delete(name);
    }
  }
  return [...effects];
}

export class WatchedCalls {
  /** @type {Map<string, Watched>} By the id of the call. */
  #calls = new Map();
  /** @type {Map<string, string[]>} The ids of the watched calls, by the id of their function. */
  #by_function = new Map();
  /** @type {Set<string>} Every run without faults reaches these. */
  #always_reached = new Set();
  #accepted;

  /**
   * @param {OwnFile[]} files
   * @param {{ replaced: string[], accepted: string[], sql_functions: SqlFunctions,
   *   sql_writes?: import('../servers/postgres_hooks.mjs').FunctionWrite[] }} test
   */
  constructor(files, { accepted, sql_writes = [], ...project }) {
    this.#accepted = accepted;
    const effects = effects_in(files, project);
    this.has_writing_interval = effects.some(
      (chain) => chain.is_in_interval || chain.root === 'setInterval',
    );
    const tables = choices_in(
      files,
      (name) => writing_method.test(name) || sending_method.test(name),
    );
    for (const chain of effects.filter(({ file }) => !accepted.includes(file))) {
      const dispatchers = tables
        .filter((table) => is_in_table(chain, table))
        .flatMap((table) => table.functions);
      this.#watch(chain.id, name_of(chain), `${chain.file}:${chain.line}`, [
        ...chain.functions,
        ...dispatchers,
      ]);
    }
    for (const { id, function_id, function_name, number, words } of sql_writes) {
      const name = `${function_name}(${words
        .filter((word) => /\w/.test(word))
        .slice(0, name_words_max)
        .join(' ')})`;
      this.#watch(id, name, `write ${number} of that SQL function`, [function_id]);
    }
  }

  /** @type {(id: string, name: string, place: string, functions: string[]) => void} */
  #watch(id, name, place, functions) {
    if (this.#accepted.includes(name)) return;
    this.#calls.set(id, { name, text: `${name} (${place})` });
    for (const one of functions) this.#by_function.getOrInsert(one, []).push(id);
  }

  /** The calls and functions that the process must report. */
  get ids() {
    const all = [...this.#calls.keys(), ...this.#by_function.keys()];
    return Object.fromEntries(all.map((id) => [id, true]));
  }

  /** @param {string[]} ids  The simulator need not hear of these. */
  note_always_reached(ids) {
    for (const id of ids) this.#always_reached.add(id);
  }

  /** @type {(ids: string[]) => { expected: string[], reached: string[] }} */
  remarks_about(ids) {
    const texts = (/** @type {string[]} */ calls) =>
      calls.flatMap((id) =>
        this.#always_reached.has(id) ? [] : (this.#calls.get(id)?.text ?? []),
      );
    return {
      expected: texts(ids.flatMap((id) => this.#by_function.get(id) ?? [])),
      reached: texts(ids),
    };
  }

  /** @param {Watched[]} parts  of the project that no run includes */
  unaccepted(parts) {
    return parts.filter(({ name }) => !this.#accepted.includes(name)).map(({ text }) => text);
  }
}
