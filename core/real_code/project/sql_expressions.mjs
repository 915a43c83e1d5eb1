// Translates the defaults and the conditions in PostgreSQL's syntax tree. Each function returns
// undefined for what it cannot express.

/** @typedef {import('./prisma_schema.mjs').Field} Field */

const units_ms = { second: 1e3, minute: 6e4, hour: 36e5, day: 864e5, week: 7 * 864e5, month: 30 * 864e5, year: 365 * 864e5 };
/** @type {[RegExp, string][]} */
const functions = [[/uuid/, 'uuid'], [/^(now|timezone|\w+_timestamp)$/, 'now'], [/^nextval$/, 'autoincrement'], [/^uid$/, 'user']];

/** @type {(list?: any[]) => string[]} */
export const names_of = (list = []) => list.map((one) => one.String?.sval);
/** @type {(node: any) => any} */
const without_casts = (node) => node?.TypeCast ? without_casts(node.TypeCast.arg) : node;

/** @type {(node: any) => any} */
export function constant_of(node) {
  const { A_Const: constant, A_ArrayExpr: array, List: list } = without_casts(node) ?? {};
  const values = (array ? array.elements ?? [] : list?.items)?.map(constant_of);
  if (values) return values.includes(undefined) ? undefined : values;
  if (!constant) return undefined;
  const { isnull, ival, fval, boolval, sval } = constant;
  return isnull ? null : ival ? ival.ival ?? 0 : fval ? Number(fval.fval) : boolval ? Boolean(boolval.boolval) : sval?.sval ?? '';
}

/** @type {(node: any, field: Field) => Field['default']} */
export function default_of(node, { type, is_list }) {
  const value = constant_of(node);
  if (typeof value === 'string' && is_list) return { value: value.slice(1, -1).split(',').filter(Boolean).map((one) => one.replaceAll('"', '')) };
  if (typeof value === 'string' && type === 'Json') return { value: JSON.parse(value) };
  if (typeof value === 'string' && /Int|Float|Decimal|Boolean/.test(type)) return { value: type === 'Boolean' ? /^t/i.test(value) : Number(value) };
  if (value !== undefined) return { value: type === 'String' && value !== null && !is_list ? String(value) : value };
  const { FuncCall: call, SQLValueFunction: keyword, A_Expr: sum } = without_casts(node);
  if (keyword) return /CURRENT_DATE/.test(keyword.op) ? { call: 'today' } : /TIMESTAMP/.test(keyword.op) ? { call: 'now' } : undefined;
  const name = functions.find(([pattern]) => pattern.test(names_of(call?.funcname).at(-1) ?? ''))?.[1];
  if (name) return { call: name === 'now' && type === 'String' ? 'today' : name };
  const [, count, unit] = /^(\d+) (second|minute|hour|day|week|month|year)s?$/.exec(constant_of(sum?.rexpr)) ?? [];
  return unit && type === 'DateTime' && names_of(sum.name)[0] === '+' ? { call: 'later', offset_ms: Number(count) * units_ms[/** @type {keyof units_ms} */ (unit)] } : undefined;
}

/** @type {(node: any) => string | undefined} */
export const column_of = (node) => names_of(without_casts(node)?.ColumnRef?.fields).at(-1);

/** @type {(value: any) => unknown} */
const stored = (value) => typeof value === 'number' && !Number.isInteger(value) ? { decimal: String(value) } : value;

/** @type {(node: any) => any[] | undefined} An expression of core/script/parts/expression.js. */
export function condition_of(node) {
  const { BoolExpr: logic, NullTest: null_test, A_Expr: comparison } = node;
  if (logic) {
    const operands = logic.args.map(condition_of);
    return operands.includes(undefined) ? undefined : [logic.boolop.replace('_EXPR', '').toLowerCase(), ...operands];
  }
  const column = column_of(null_test?.arg ?? comparison?.lexpr ?? node);
  if (!column) return undefined;
  if (null_test) return null_test.nulltesttype === 'IS_NULL' ? ['null', column] : ['not', ['null', column]];
  if (!comparison) return ['=', column, true];
  const [operator] = names_of(comparison.name);
  const other = column_of(comparison.rexpr);
  const value = other ? { column: other } : constant_of(comparison.rexpr);
  if (value === undefined) return undefined;
  if (comparison.kind === 'AEXPR_BETWEEN') return ['and', ['>=', column, stored(value[0])], ['<=', column, stored(value[1])]];
  const test = Array.isArray(value) ? ['in', [column], value.map((one) => [stored(one)])] : ['=', column, stored(value)];
  if (!/^AEXPR_(OP|IN|OP_ANY)$/.test(comparison.kind)) return undefined;
  return operator === '=' ? test : operator === '<>' ? ['not', test] : /^[<>]=?$/.test(operator) ? [operator, column, stored(value)] : undefined;
}
