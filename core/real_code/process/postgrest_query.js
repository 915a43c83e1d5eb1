// Parses the query of a request to PostgREST: its filters, its order, and the columns and related rows
// that it selects. The grammar is that of docs.postgrest.org, "Tables and Views" and "Resource Embedding".

import project from 'netsplit:data';
import { field_of, from_stored, PostgrestError, table_of, to_stored, unsupported_query, whole_row } from './postgrest_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {Record<string, any>} Row */
/** @typedef {[string, string][]} Parameters */
/** @typedef {{ statement: Row, shape: (row: Row) => Row }} Query  `shape` turns a stored row into the response's */

/** @type {Record<string, string>} */
const comparisons = { gt: '>', gte: '>=', lt: '<', lte: '<=' };
const other_parameters = ['select', 'order', 'limit', 'offset', 'columns', 'on_conflict'];

/** @type {(text: string) => string[]} Splits at the commas outside brackets and quotes. */
export function items_of(text) {
  const items = [''];
  let depth = 0;
  for (const [token] of text.matchAll(/"(?:\\.|[^"\\])*"|[^]/g)) {
    depth += Number(token === '(' || token === '{') - Number(token === ')' || token === '}');
    if (token === ',' && depth === 0) items.push('');
    else items[items.length - 1] += token;
  }
  return text === '' ? [] : items;
}

/** @param {string} text */
export const unquoted = (text) => /^".*"$/s.test(text) ? text.slice(1, -1).replace(/\\(.)/g, '$1') : text;

/** @type {(table: Model, name: string, text: string) => unknown[]} The stored values that the text may mean. */
function values_of(table, name, text) {
  if (name.includes('->')) return [text];
  const { type } = field_of(table, name);
  if (type === 'Json') unsupported_query(`a filter on the JSON column ${name}`);
  const is_literal = type === 'Any' && /^(true|false|-?\d{1,15}(\.\d+)?)$/.test(text);
  return [...is_literal ? [JSON.parse(text)] : [], text].map((value) => to_stored(table, name, value));
}

/** @type {(table: Model, name: string, text: string, is_nested: boolean) => any[]} */
function condition_of(table, name, text, is_nested) {
  const [, negation, logic] = /^(not\.)?(and|or)$/.exec(name) ?? [];
  if (logic) {
    const operands = items_of(text.slice(1, -1)).map((item) => {
      const [, inner_name, rest] = /^\s*((?:not\.)?(?:and|or))(\(.*)$/s.exec(item) ?? /^\s*([^.]+)\.(.*)$/s.exec(item) ?? unsupported_query(`the filter ${item}`);
      return condition_of(table, inner_name, rest, true);
    });
    return negation ? ['not', [logic, ...operands]] : [logic, ...operands];
  }
  if (text.startsWith('not.')) return ['not', condition_of(table, name, text.slice(4), is_nested)];
  if (!/^\w+((->\w+)*->>\w+)?$/.test(name)) unsupported_query(`a filter on ${name}`);
  const [operator, given = ''] = text.split(/\.(.*)/s);
  const value = is_nested ? unquoted(given) : given;
  const list = () => items_of(given.slice(1, -1)).map(unquoted);
  const among = (/** @type {string[]} */ texts) => ['in', [name], texts.flatMap((one) => values_of(table, name, one)).map((one) => [one])];
  if (operator === 'eq' || operator === 'in') return among(operator === 'in' ? list() : [value]);
  if (operator === 'neq') return ['not', among([value])];
  if (operator in comparisons) return [comparisons[operator], name, values_of(table, name, value)[0]];
  if (operator === 'like' || operator === 'ilike') return ['like', name, value.replaceAll('*', '%'), operator === 'ilike'];
  if (operator === 'is' && value === 'null') return ['null', name];
  if (operator === 'is' && /^(true|false)$/.test(value)) return ['and', ['not', ['null', name]], ['=', name, value === 'true']];
  if (operator === 'cs' && field_of(table, name).is_list)
    return ['and', .../** @type {unknown[]} */ (to_stored(table, name, list())).map((one) => ['has', name, one])];
  return unsupported_query(`the filter ${operator} on ${name}`);
}

/** @type {(table: Model, text: string) => unknown[]} */
const order_of = (table, text) => items_of(text).map((item) => {
  const [, column, direction, nulls] = /^(\w+)(?:\.(asc|desc))?(?:\.nulls(first|last))?$/.exec(item) ?? unsupported_query(`the order ${item}`);
  const labels = project.enums?.[field_of(table, column).type];
  return [column, direction === 'desc' ? -1 : 1, nulls ? nulls === 'first' : direction === 'desc', ...labels ? [labels] : []];
});

/**
 * Finds the foreign key between two tables. A name may also be that of the key or of its column.
 * @type {(table: Model, name: string, hints: string[]) => { related: string, own: string[], other: string[], is_list: boolean }}
 */
function relationship(table, name, hints) {
  const keys = (/** @type {Model} */ owner) => Object.values(owner.fields).flatMap(({ type, relation }) => relation?.holds_key ? [{ type, ...relation }] : []);
  const child = project.models?.[name];
  const candidates = [
    ...keys(table).filter((key) => [key.type, key.name, String(key.own)].includes(name) && key.type !== table.name || String(key.own) === name)
      .map((key) => ({ key, related: key.type, own: key.own, other: key.other, is_list: false })),
    ...(child ? keys(child) : []).filter((key) => key.type === table.name).map((key) => ({
      key, related: name, own: key.other, other: key.own, is_list: !Object.values(child.keys).some((columns) => String(columns) === String(key.own)),
    })),
  ].filter(({ key }) => hints.every((hint) => [key.name, String(key.own), String(key.other)].includes(hint)));
  if (candidates.length > 1) PostgrestError.throw('PGRST201', `Could not embed because more than one relationship was found for '${table.name}' and '${name}'`);
  return candidates[0] ?? unsupported_query(`embedding ${name} in ${table.name} without a foreign key between them in the schema`);
}

/** @type {(table: Model, parameters: Parameters, select: string) => Query} */
export function query_of(table, parameters, select) {
  const own = parameters.filter(([name]) => !name.replace(/^not\./, '').includes('.'));
  const { order = '', limit, offset } = Object.fromEntries(own);
  /** @type {any[]} */
  const where = ['and', ...own.filter(([name]) => !other_parameters.includes(name)).map(([name, text]) => condition_of(table, name, text, false))];
  /** @type {Row[]} */
  const embed = [];
  /** @type {string[]} */
  const columns = [];
  /** @type {((row: Row) => Row)[]} */
  const parts = items_of(select).map((item) => {
    if (item === '*') return (columns.push('*'), (row) => whole_row(table, row));
    const [, alias, name, marks, inner] = /^(?:(\w+):)?(\w+)((?:!\w+)*)(?:\((.+)\))?$/s.exec(item.replaceAll('"', '')) ?? unsupported_query(`selecting ${item}`);
    if (name === 'count' && !(name in table.fields)) unsupported_query('selecting count');
    if (inner === undefined) return (columns.push(name), (row) => ({ [alias ?? name]: from_stored(field_of(table, name), row[name]) }));
    const { related, is_list, own: keys, other } = relationship(table, name, marks.split('!').filter((mark) => !['', 'inner', 'left'].includes(mark)));
    const nested = parameters.flatMap(([key, text]) => [alias, name].includes(key.split('.')[0]) ? [[key.replace(/^\w+\./, ''), text]] : []);
    const { statement, shape } = query_of(table_of(related), /** @type {Parameters} */ (nested), inner);
    const column = `#${alias ?? name}`;
    embed.push({ column, own: keys, other, query: statement });
    if (marks.includes('!inner')) where.push(['exists', related, keys, other, statement.where]);
    return (row) => ({ [alias ?? name]: is_list ? row[column].map(shape) : row[column].map(shape)[0] ?? null });
  });
  const stray = parameters.find(([name]) => !own.some(([other]) => other === name) && !new RegExp(`\\b${name.split('.')[0].replace(/\W/g, '')}[(!:]`).test(select));
  if (stray) PostgrestError.throw('PGRST108', `'${stray[0].split('.')[0]}' is not an embedded resource in this request`);
  return {
    statement: {
      table: table.name, where, orderBy: order ? order_of(table, order) : undefined, limit: limit && Number(limit), offset: offset && Number(offset),
      columns: columns.includes('*') ? undefined : columns, embed: embed.length > 0 ? embed : undefined,
    },
    shape: (row) => Object.assign({}, ...parts.map((part) => part(row))),
  };
}
