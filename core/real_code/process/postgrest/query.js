// Parses the query of a request to PostgREST into a tree, with a node for each embedded table.
// The grammar is that of docs.postgrest.org, "Tables and Views" and "Resource Embedding".

/** @typedef {{ name: string, path: { arrow: string, key: string | number }[] }} Field  `a->b` */
/** @typedef {{ field: Field, alias?: string, cast?: string }} Selected */
/**
 * @typedef {object} Comparison
 * @property {Field} field
 * @property {string} operator
 * @property {string} [modifier]  "any", "all", or the language of a text search
 * @property {string[]} values  only `in` may have more or fewer than one
 */
/** @typedef {{ logic: string, operands: Filter[] }} Combination  "and" or "or" */
/** @typedef {(Comparison | Combination) & { is_negated: boolean }} Filter */
/** @typedef {{ field: Field, embedded?: string, direction: string }} Order */
/**
 * @typedef {object} Query
 * @property {string} name  of a table, a function or a foreign key
 * @property {string} [alias]
 * @property {string[]} marks  "inner", "left", or a hint that picks a foreign key
 * @property {boolean} [is_spread]
 * @property {Selected[]} columns
 * @property {Query[]} embedded
 * @property {Filter[]} filters
 * @property {Order[]} order
 * @property {number} [limit]
 * @property {number} [offset]
 */

/** PostgREST would respond with this error. */
export class Rejection extends Error {
  /** @param {number} status @param {string} code @param {string} message */
  constructor(status, code, message) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/** Netsplit cannot tell what PostgREST would do. The message names the construct. */
export class Unsupported extends Error {}

/** @type {(what: string) => never} */
export function unsupported(what) {
  throw new Unsupported(what);
}

class Scanner {
  at = 0;
  /** @param {string} text */
  constructor(text) {
    this.text = text;
  }
  /** @param {RegExp} token  sticky; the result is its first group, if it has any */
  take(token) {
    token.lastIndex = this.at;
    const match = token.exec(this.text);
    if (match) this.at = token.lastIndex;
    return match ? (match[1] ?? match[0]) : undefined;
  }
  /** @param {RegExp} token */
  expect(token) {
    return this.take(token) ?? unsupported(`the syntax of ${this.text}`);
  }
  /** @param {RegExp} unquoted */
  word(unquoted) {
    const quoted = this.take(/"((?:\\.|[^"\\])*)"(?![^-,.:!()\s])/sy);
    return quoted?.replace(/\\(.)/gs, '$1') ?? this.expect(unquoted);
  }
  name() {
    return this.word(/\s*((?:[\p{L}\d_$ ]|-(?!>))+)\s*/uy).trim();
  }
  /** @template T @param {() => T} item @param {RegExp} [end] @param {RegExp} [separator] */
  list(item, end = /$/y, separator = /\s*,/y) {
    const items = [];
    if (this.take(end) !== undefined) return [];
    do items.push(item());
    while (this.take(separator));
    this.expect(end);
    return items;
  }
}

const closing = /\s*\)/y;
const operator_name =
  /(n?eq|[gl]te?|i?like|i?match|in|is|isdistinct|c[sd]|ov|s[lr]|nx[lr]|adj|(?:p[lh]|w)?fts)\b/y;
const filter_start = new RegExp(`^(not\\.)?${operator_name.source}(\\(\\w+\\))?\\.`);

/** @type {(scanner: Scanner, name?: string) => Field} */
function field(scanner, name = scanner.name()) {
  const path = [];
  for (let arrow; (arrow = scanner.take(/->>?/y));) {
    const index = scanner.take(/-?\d+(?=->|[:.,)]|$)/y);
    path.push({ arrow, key: index ? Number(index) : scanner.word(/(?:[^-:.,>()]|-(?!>))+/y) });
  }
  return { name, path };
}

/** @type {(scanner: Scanner, field: Field, is_nested: boolean) => Filter} */
function comparison(scanner, field, is_nested) {
  const is_negated = Boolean(scanner.take(/not\./y));
  const operator = scanner.expect(operator_name);
  const modifier = scanner.take(/\((\w+)\)/y);
  scanner.expect(operator === 'in' ? /\.\s*\(\s*/y : /\./y);
  const values =
    operator === 'in'
      ? scanner.list(() => scanner.word(/[^,)]*/y), closing)
      : [is_nested ? scanner.word(/\{[^{}]*\}|[^,)]*/y) : scanner.expect(/.*/sy)];
  return { field, operator, modifier, values, is_negated };
}

/** @type {(scanner: Scanner) => Filter} */
function nested_filter(scanner) {
  const logic = scanner.take(/\s*((?:not\.)?(?:and|or))\s*\(/y);
  if (logic) {
    const operands = scanner.list(() => nested_filter(scanner), closing);
    return { logic: logic.replace('not.', ''), operands, is_negated: logic.startsWith('not.') };
  }
  const compared = field(scanner);
  scanner.expect(/\./y);
  return comparison(scanner, compared, true);
}

/** @type {(scanner: Scanner) => Order} */
function order(scanner) {
  const embedded = scanner.take(/(\w+)\(/y);
  const sorted = field(scanner);
  if (embedded) scanner.expect(closing);
  const direction = scanner.expect(/(?:\.asc|\.desc)?(?:\.nullsfirst|\.nullslast)?/y);
  const words = direction.replace('nulls', 'nulls ').replaceAll('.', ' ');
  return { field: sorted, embedded, direction: words.toUpperCase() };
}

/** @typedef {Pick<Query, 'name' | 'alias' | 'marks' | 'is_spread'>} Head */
/** @type {(scanner: Scanner, head: Head, end?: RegExp) => Query} */
function selection(scanner, head, end) {
  /** @type {Query} */
  const query = { ...head, columns: [], embedded: [], filters: [], order: [] };
  scanner.list(() => {
    if (scanner.take(/\s*\*\s*/y)) return query.columns.push({ field: { name: '*', path: [] } });
    const is_spread = Boolean(scanner.take(/\s*\.\.\./y));
    const first = scanner.name();
    const [alias, name] = scanner.take(/:(?!:)/y) ? [first, scanner.name()] : [undefined, first];
    const marks = [];
    while (scanner.take(/!/y)) marks.push(scanner.name());
    if (scanner.take(/\(/y))
      return query.embedded.push(selection(scanner, { name, alias, marks, is_spread }, closing));
    return query.columns.push({
      field: field(scanner, name),
      alias,
      cast: scanner.take(/::(\w+)/y),
    });
  }, end);
  return query;
}

/** @type {(query: Query, name: string) => Query} */
export function embedded_query({ embedded }, name) {
  const found =
    embedded.find((one) => one.alias === name) ?? embedded.find((one) => one.name === name);
  if (found) return found;
  throw new Rejection(400, 'PGRST108', `'${name}' is not an embedded resource in this request`);
}

/** @type {(text: string | null) => string[] | undefined} */
export function names_in(text) {
  const scanner = new Scanner(text ?? '');
  return text ? scanner.list(() => scanner.name()) : undefined;
}

/** @type {(key: string, value: string) => boolean} In a GET of a function, it is no filter. */
export const is_argument = (key, value) =>
  !/(^|\.)(select|order|limit|offset|and|or)$/.test(key) && !filter_start.test(value);

/** @type {(name: string, parameters: [string, string][]) => Query} */
export function parse_query(name, parameters) {
  const select = parameters.find(([key]) => key === 'select')?.[1] || '*';
  const root = selection(new Scanner(select), { name, marks: [] });
  for (const [key, value] of parameters) {
    if (['select', 'columns', 'on_conflict'].includes(key)) continue;
    const [, prefix, logic] = /^(.*?)\.?\b((?:not\.)?(?:and|or))$/.exec(key) ?? [];
    const keys = new Scanner(prefix ?? key);
    const path = keys.list(() => field(keys), /$/y, /\./y);
    const last = logic ? undefined : path.pop();
    const query = path.reduce((parent, step) => embedded_query(parent, step.name), root);
    const scanner = new Scanner((logic ?? '') + value);
    if (!last) query.filters.push(nested_filter(scanner));
    else if (last.name === 'order') query.order = scanner.list(() => order(scanner));
    else if (last.name === 'limit' || last.name === 'offset')
      query[last.name] = Number(scanner.expect(/\d+$/y));
    else query.filters.push(comparison(scanner, last, false));
  }
  return root;
}
