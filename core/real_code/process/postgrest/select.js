// Writes the SELECT for a query. As in PostgREST, each embedded table is a lateral join, so the
// whole tree is read in one snapshot. Views have no foreign keys here, and cannot be embedded.

import { embedded_query, Rejection, unsupported, Unsupported } from './query.js';

/** @typedef {import('../../servers/catalog.mjs').Catalog} Catalog */
/** @typedef {import('../../servers/catalog.mjs').Table} Table */
/** @typedef {import('../../servers/catalog.mjs').ForeignKey} ForeignKey */
/** @typedef {import('./query.js').Query} Query */
/** @typedef {import('./query.js').Field} Field */
/** @typedef {import('./query.js').Filter} Filter */
/** @typedef {Record<string, unknown>} Row */
/** @typedef {{ table: string, columns: Row, conflict?: string[] } | { function: string }} Unknown */
/** @typedef {{ catalog: Catalog, schema: string, row_max?: number }} Context */
/** @typedef {{ query: Query, alias: string, table?: Table }} Source  a call may lack the table */
/**
 * @typedef {object} Relationship
 * @property {Table} table
 * @property {boolean} is_list
 * @property {string[]} own  the columns of the embedding table
 * @property {string[]} other  those that they equal, in the junction if there is one
 * @property {string[]} hints
 * @property {{ table: Table, key: ForeignKey }} [junction]  many-to-many, with its key to `table`
 */

/** The migrations do not create something that the request needs. */
export class Missing extends Unsupported {
  /** @param {string} what @param {Unknown} unknown */
  constructor(what, unknown) {
    super(what);
    this.unknown = unknown;
  }
}

/** @type {Record<string, string>} */
// prettier-ignore
const operators = {
  eq: '=', neq: '<>', gt: '>', gte: '>=', lt: '<', lte: '<=', isdistinct: 'IS DISTINCT FROM',
  like: 'LIKE', ilike: 'ILIKE', match: '~', imatch: '~*',
  cs: '@>', cd: '<@', ov: '&&', sl: '<<', sr: '>>', nxr: '&<', nxl: '&>', adj: '-|-',
  fts: 'to_tsquery', plfts: 'plainto_tsquery', phfts: 'phraseto_tsquery',
  wfts: 'websearch_to_tsquery',
};

/** @type {Record<string, string>} PostgreSQL would take these texts from the real clock. */
const clock_words = {
  now: 'now()',
  today: 'now()::date',
  tomorrow: '(now()::date + 1)',
  yesterday: '(now()::date - 1)',
};

/** @param {string} name */
export const quoted = (name) => `"${name.replace(/\0.*/s, '').replaceAll('"', '""')}"`;

/** @param {string} text */
export const literal = (text) => `'${text.replace(/\0.*/s, '').replaceAll("'", "''")}'`;

/** @type {(value: unknown, type?: string) => string | undefined} */
export function clock_value(value, type = '') {
  if (typeof value !== 'string' || !/^(date|time(stamp)?(tz| with.* zone)?)$/.test(type))
    return undefined;
  const word = /^\s*(now|today|tomorrow|yesterday)(\(\))?\s*$/.exec(value.toLowerCase())?.[1];
  return word && `${clock_words[word]}::${type}`;
}

/** @type {(filter: Filter) => Field[]} */
const fields_of = (filter) =>
  'logic' in filter ? filter.operands.flatMap(fields_of) : [filter.field];

/** @type {(query: Query, name: string) => number} */
const embedded_index = ({ embedded }, name) =>
  embedded.findIndex((one) => (one.alias ?? one.name) === name);

/**
 * Finds the table of a query, with every column that the request mentions.
 * @type {(context: Context, query: Query, values?: Row, conflict?: string[]) => Table}
 */
export function checked_table({ catalog, schema }, query, values = {}, conflict = undefined) {
  const table = catalog.tables.find((one) => one.schema === schema && one.name === query.name);
  const compared = query.filters
    .flatMap(fields_of)
    .filter(({ name }) => embedded_index(query, name) < 0);
  const listed = [...query.columns, ...query.order.filter((one) => !one.embedded)];
  const read = [...listed.map((one) => one.field), ...compared].map(({ name }) => name);
  // PostgreSQL reads `row.f` as `f(row)`, which gives PostgREST `count` and computed columns.
  const is_computed = (/** @type {string} */ name) =>
    ['*', 'count'].includes(name) ||
    catalog.functions.some(
      (one) =>
        one.name === name &&
        one.parameters[0]?.type.split('.').pop()?.replaceAll('"', '') === query.name,
    );
  const names = [
    ...Object.keys(values),
    ...(conflict ?? []),
    ...read.filter((name) => !is_computed(name)),
  ];
  const missing = names.find((name) => !table?.columns.some((column) => column.name === name));
  if (table && missing === undefined) return table;
  const label = schema === 'public' ? query.name : `${schema}.${query.name}`;
  const sample = (/** @type {string} */ name) =>
    query.filters.flatMap((one) =>
      'field' in one &&
      one.field.name === name &&
      one.operator === 'eq' &&
      one.field.path.length === 0
        ? one.values
        : [],
    )[0];
  const columns = Object.fromEntries(names.map((name) => [name, values[name] ?? sample(name)]));
  const what = table ? `the column ${label}.${missing}` : `the table ${label}`;
  throw new Missing(what, { table: label, columns, ...(conflict && { conflict }) });
}

/** @type {(context: Context, origin: Table | undefined, query: Query) => Relationship} */
export function relationship(context, origin, query) {
  if (!origin) return unsupported(`embedding ${query.name} in the result of this function`);
  const { tables } = context.catalog;
  const hint = query.marks.find((mark) => mark !== 'inner' && mark !== 'left');
  /** @type {(key: ForeignKey) => string[]} */
  const hints_of = (key) => [key.name, String(key.columns), String(key.parent_columns)];
  /** @type {(key: ForeignKey) => Table[]} */
  const parent_of = (key) => tables.filter((one) => one.oid === key.parent);
  /** @type {(table: Table, key: ForeignKey) => boolean} */
  const is_identifying = (table, key) =>
    key.columns.every((name) => table.primary_key.includes(name));
  /** @type {Relationship[]} */
  const all = [];
  for (const key of origin.foreign_keys) {
    const [own, other] = [key.columns, key.parent_columns];
    for (const table of parent_of(key))
      if (
        table === origin
          ? !hint && String(own) === query.name
          : [table.name, key.name, String(own)].includes(query.name)
      )
        all.push({ table, is_list: false, own, other, hints: hints_of(key) });
  }
  for (const child of tables.filter(({ schema }) => schema === context.schema)) {
    for (const key of child.foreign_keys.filter((one) => one.parent === origin.oid)) {
      const [own, other] = [key.parent_columns, key.columns];
      const is_list = ![child.primary_key, ...child.unique_keys].some(
        (columns) => String([...columns].sort()) === String([...other].sort()),
      );
      if ([child.name, key.name].includes(query.name))
        all.push({ table: child, is_list, own, other, hints: hints_of(key) });
      for (const onward of child.foreign_keys) {
        if (onward === key || !is_identifying(child, key) || !is_identifying(child, onward))
          continue;
        const junction = { table: child, key: onward };
        for (const table of parent_of(onward).filter(({ name }) => name === query.name))
          all.push({ table, is_list: true, own, other, hints: [child.name], junction });
      }
    }
  }
  const found = all.filter(
    ({ table, hints }) => table.schema === context.schema && (!hint || hints.includes(hint)),
  );
  const pair = `'${origin.name}' and '${query.name}'`;
  if (found.length > 1)
    throw new Rejection(
      300,
      'PGRST201',
      `Could not embed because more than one relationship was found for ${pair}`,
    );
  checked_table(context, { ...query, name: found[0]?.table.name ?? query.name });
  return found[0] ?? unsupported(`embedding without a foreign key between ${pair}`);
}

/** @type {(source: Source, name: string) => string | undefined} */
const type_of = ({ table }, name) => table?.columns.find((one) => one.name === name)?.base_type;

/** @type {(source: Source, field: Field) => string} */
function field_sql(source, { name, path }) {
  const column = `${source.alias}.${name === '*' ? name : quoted(name)}`;
  if (path.length === 0) return column;
  const steps = path.map(
    ({ arrow, key }) => `${arrow} ${typeof key === 'number' ? key : literal(key)}`,
  );
  const is_json = ['json', 'jsonb'].includes(type_of(source, name) ?? '');
  return `(${is_json ? column : `to_jsonb(${column})`} ${steps.join(' ')})`;
}

/** @type {(source: Source, comparison: import('./query.js').Comparison) => string} */
function comparison_sql(source, { field, operator, modifier, values }) {
  const left = field_sql(source, field);
  const type = field.path.length > 0 ? undefined : type_of(source, field.name);
  const right = values.map(
    (value) =>
      clock_value(value, type) ??
      literal(operator.endsWith('like') ? value.replaceAll('*', '%') : value),
  );
  if (operator === 'in')
    return values.length > 0 ? `${left} IN (${right.join(', ')})` : `${left} = ANY('{}')`;
  if (operator === 'is') {
    if (!/^(null|not_null|true|false|unknown)$/i.test(values[0])) unsupported(`is.${values[0]}`);
    const index = embedded_index(source.query, field.name);
    if (index >= 0 && values[0] === 'null')
      return `${source.alias}_${index} IS NOT DISTINCT FROM NULL`;
    return `${left} IS ${values[0].replace('_', ' ').toUpperCase()}`;
  }
  if (operator.endsWith('fts')) {
    const language = modifier ? `${literal(modifier)}, ` : '';
    const vector = type === 'tsvector' ? left : `to_tsvector(${language}${left})`;
    return `${vector} @@ ${operators[operator]}(${language}${right})`;
  }
  if (modifier && modifier !== 'any' && modifier !== 'all') unsupported(`${operator}(${modifier})`);
  return `${left} ${operators[operator]} ${modifier ? `${modifier}(${right})` : right}`;
}

/** @type {(source: Source, filter: Filter) => string} */
function filter_sql(source, filter) {
  const not = filter.is_negated ? 'NOT ' : '';
  if (!('logic' in filter)) return not + comparison_sql(source, filter);
  const operands = filter.operands.map((one) => filter_sql(source, one));
  return `${not}(${operands.join(` ${filter.logic.toUpperCase()} `)})`;
}

/** @type {(source: Source, more?: string[]) => string} */
export function where_sql(source, more = []) {
  const conditions = [...source.query.filters.map((one) => filter_sql(source, one)), ...more];
  return conditions.length > 0 ? ` WHERE ${conditions.join(' AND ')}` : '';
}

/** @type {(alias: string, columns: string[], other_alias: string, others: string[]) => string[]} */
const equalities = (alias, columns, other_alias, others) =>
  columns.map((name, i) => `${alias}.${quoted(name)} = ${other_alias}.${quoted(others[i])}`);

/** @type {(query: Query) => boolean} Such an embedding only filters its parent. */
const is_empty = (query) => query.columns.length === 0 && query.embedded.every(is_empty);

/** @typedef {{ join: string, output?: string }} Embedding */
/** @type {(context: Context, parent: Source, query: Query, index: number) => Embedding} */
function embedding(context, parent, query, index) {
  const { table, is_list, own, other, junction } = relationship(context, parent.table, query);
  const alias = `${parent.alias}_${index}`;
  const linked = junction ? `${alias}_junction` : alias;
  const conditions = equalities(linked, other, parent.alias, own);
  if (junction)
    conditions.push(
      ...equalities(linked, junction.key.columns, alias, junction.key.parent_columns),
    );
  const from = junction ? `${junction.table.sql} ${linked}, ${table.sql}` : table.sql;
  const rows = select_sql(context, { query, table, alias }, from, conditions);
  const kind = query.marks.includes('inner') ? 'INNER' : 'LEFT';
  const list = `SELECT json_agg(one.*)::jsonb AS list FROM (${rows}) one HAVING count(*) > 0`;
  const join = ` ${kind} JOIN LATERAL (${is_list ? list : rows}) ${alias} ON true`;
  if (is_empty(query)) return { join };
  if (query.is_spread)
    return {
      join,
      output: is_list ? unsupported(`spreading the list ${query.name}`) : `${alias}.*`,
    };
  const value = is_list ? `coalesce(${alias}.list, '[]')` : `row_to_json(${alias}.*)::jsonb`;
  return { join, output: `${value} AS ${quoted(query.alias ?? query.name)}` };
}

/** @type {(context: Context, source: Source, from: string, conditions?: string[]) => string} */
export function select_sql(context, source, from, conditions = []) {
  const { query, alias } = source;
  const columns = query.columns.map(({ field, alias, cast }) => {
    const value = cast ? `CAST(${field_sql(source, field)} AS ${cast})` : field_sql(source, field);
    const key = field.path
      .map(({ key }) => key)
      .filter((key) => typeof key === 'string')
      .pop();
    return field.name === '*' ? value : `${value} AS ${quoted(alias ?? key ?? field.name)}`;
  });
  const embedded = query.embedded.map((one, index) => embedding(context, source, one, index));
  const outputs = [...columns, ...embedded.flatMap(({ output }) => output ?? [])];
  const order = query.order.map(({ field, embedded, direction }) => {
    const index = embedded && query.embedded.indexOf(embedded_query(query, embedded));
    return field_sql(embedded ? { query, alias: `${alias}_${index}` } : source, field) + direction;
  });
  const limit = Math.min(query.limit ?? Infinity, context.row_max ?? Infinity);
  return [
    `SELECT ${outputs.join(', ')} FROM ${from} ${alias}`,
    ...embedded.map(({ join }) => join),
    where_sql(source, conditions),
    order.length > 0 ? ` ORDER BY ${order.join(', ')}` : '',
    limit < Infinity ? ` LIMIT ${limit}` : '',
    query.offset ? ` OFFSET ${query.offset}` : '',
  ].join('');
}
