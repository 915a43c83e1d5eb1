// Lowers Prisma's `where` and `orderBy` to the expressions of core/script/parts/expression.js.

import project from 'netsplit:data';
import { defined_entries, field_of, invalid_query, is_plain_object, to_stored, unsupported_query } from './prisma_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {import('../project/prisma_schema.mjs').Field} Field */
/** @typedef {any[]} Expression */

/** @type {Record<string, string>} */
const comparisons = { lt: '<', lte: '<=', gt: '>', gte: '>=' };
/** @type {Record<string, (text: string) => string>} */
const patterns = { contains: (text) => `%${text}%`, startsWith: (text) => `${text}%`, endsWith: (text) => `%${text}` };

/** @type {(expression: Expression) => boolean} An empty filter is dropped, whatever surrounds it. */
const is_empty = ([operator, ...operands]) => operator === 'and' && operands.every(is_empty);
/** @type {(expression: Expression) => Expression} */
const negated = (expression) => is_empty(expression) ? expression : ['not', expression];

/** @type {(model: Model, name: string) => { related: Model, relation: import('../project/prisma_schema.mjs').Relation }} */
export function relation_of(model, name) {
  const { type, relation } = field_of(model, name);
  if (!relation?.own.length) unsupported_query(`the implicit many-to-many relation ${model.name}.${name}`);
  return { related: project.models[type], relation };
}

/** @type {(name: string, field: Field, filter: any, ignores_case?: boolean) => Expression} */
function scalar_filter(name, field, filter, ignores_case = filter?.mode === 'insensitive') {
  if (field.type === 'Json') unsupported_query(`a filter on the JSON column ${name}`);
  // A value in a condition is not rounded to its column's scale.
  const stored = (/** @type {unknown} */ value, is_list = false) => to_stored(name, { ...field, is_list, scale: field.scale && 30 }, value);
  if (!is_plain_object(filter)) {
    const value = stored(filter, field.is_list);
    return value === null ? ['null', name] : ignores_case ? ['like', name, value, true] : ['=', name, value];
  }
  return ['and', ...defined_entries(filter).filter(([operator]) => operator !== 'mode').map(([operator, value]) => {
    if (operator === 'equals') return scalar_filter(name, field, value, ignores_case);
    if (operator === 'not') return negated(scalar_filter(name, field, value, ignores_case));
    if (operator in patterns) return ['like', name, patterns[operator](stored(value)), ignores_case];
    if (operator === 'has') return ['has', name, stored(value)];
    if (ignores_case || field.is_list || operator === 'search') return unsupported_query(`this use of the filter ${operator}`);
    if (operator in comparisons && !(field.type in project.enums)) return [comparisons[operator], name, stored(value)];
    if (operator !== 'in' && operator !== 'notIn') return invalid_query(`Unknown argument \`${operator}\`.`);
    const membership = ['in', [name], stored(value, true).map((/** @type {unknown} */ one) => [one])];
    return operator === 'in' ? membership : ['not', membership];
  })];
}

/** @type {(model: Model, name: string, filter: any) => Expression} */
function relation_filter(model, name, filter) {
  const { related, relation } = relation_of(model, name);
  const exists = (/** @type {Expression} */ condition) => ['exists', related.name, relation.own, relation.other, condition];
  const is_explicit = field_of(model, name).is_list || (filter && ('is' in filter || 'isNot' in filter));
  return ['and', ...(is_explicit ? defined_entries(filter) : [['is', filter]]).map(([operator, where]) => {
    const condition = where_of(related, where ?? {});
    if (operator === 'every') return ['not', exists(['not', condition])];
    if (!['some', 'none', 'is', 'isNot'].includes(operator)) invalid_query(`Unknown argument \`${operator}\`.`);
    return ['some', 'is'].includes(operator) === (where !== null) ? exists(condition) : ['not', exists(condition)];
  })];
}

/** @type {(model: Model, where: any) => Expression} */
export function where_of(model, where) {
  return ['and', ...defined_entries(where).map(([name, filter]) => {
    const parts = () => [filter].flat().map((one) => where_of(model, one));
    if (name === 'AND') return ['and', ...parts()];
    if (name === 'OR') return ['or', ...parts().filter((part) => !is_empty(part))];
    if (name === 'NOT') return ['and', ...parts().map(negated)];
    if (model.keys[name]?.length > 1) {
      const missing = model.keys[name].find((column) => (filter?.[column] ?? null) === null);
      return missing ? invalid_query(`Argument \`${missing}\` is missing.`) : where_of(model, filter);
    }
    const field = field_of(model, name);
    return field.relation ? relation_filter(model, name, filter) : scalar_filter(name, field, filter);
  })];
}

/** @type {(model: Model, where: any) => string[]} The names of the unique keys that have a value. */
export const keys_in = (model, where) => defined_entries(where)
  .filter(([name, value]) => name in model.keys && value !== null && (model.keys[name].length > 1 || !is_plain_object(value))).map(([name]) => name);

/** @type {(model: Model, where: any) => Expression} */
export const unique_where_of = (model, where) => keys_in(model, where).length > 0 ? where_of(model, where)
  : invalid_query(`Argument \`where\` of type ${model.name}WhereUniqueInput needs at least one of ${Object.keys(model.keys).join(', ')}.`);

/** @type {(model: Model, order_by: any) => unknown[]} */
export const order_of = (model, order_by = []) => [order_by].flat().flatMap(defined_entries).map(([name, direction]) => {
  const { type, relation } = field_of(model, name);
  if (relation || typeof direction !== 'string') unsupported_query(`this orderBy on ${name}`);
  return [name, direction === 'desc' ? -1 : 1, ...type in project.enums ? [direction === 'desc', project.enums[type]] : []];
});
