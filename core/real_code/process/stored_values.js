// Converts the values of a schema's types to those of the simulated database: a time is an ISO string,
// JSON is a string with the key order of jsonb, and a number that is no integer is { decimal: "1.5" }.
// A column of the type Any holds an object or an array as { json: "…" }.

/** @typedef {import('../project/prisma_schema.mjs').Field} Field */
/** @typedef {{ invalid: (why: string) => never, unsupported: (why: string) => never }} Failures */

const digits_max = 15;  // a double keeps this many

/** @param {number} number */
const stored_number = (number) => Number.isSafeInteger(number) ? number + 0 : { decimal: String(number) };

/** @type {(value: any) => string} */
function jsonb(value) {
  if (Array.isArray(value)) return `[${value.map(jsonb)}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const keys = Object.keys(value).sort((a, b) => a.length - b.length || Number(a > b) - Number(a < b));
  return `{${keys.map((key) => `${JSON.stringify(key)}:${jsonb(value[key])}`)}}`;
}

/** @type {(field: Field, value: any, failures: Failures) => unknown} */
function stored_decimal({ scale }, value, { invalid, unsupported }) {
  const number = String(value).trim() === '' ? NaN : Number(String(value));
  if (!Number.isFinite(number)) return invalid('must be a Decimal');
  const [digits, exponent = '0'] = String(Math.abs(number)).split('e');
  const is_exact = (digits.split('.')[1] ?? '').length - Number(exponent) <= Number(scale);
  const rounded = is_exact ? number : Math.sign(number) * Number(`${Math.round(Number(`${digits}e${Number(exponent) + Number(scale)}`))}e-${scale}`);
  return Number(rounded.toPrecision(digits_max)) === rounded ? stored_number(rounded) : unsupported(`has more than ${digits_max} digits`);
}

/** @type {(field: Field, enums: Record<string, string[]>, value: any, failures: Failures) => any} */
export function stored_value(field, enums, value, failures) {
  const { type, is_list, is_optional } = field;
  const { invalid, unsupported } = failures;
  const require = (/** @type {boolean} */ is_valid) => is_valid ? value : invalid(`must be ${enums[type] ? `one of ${enums[type].join(', ')}` : `of the type ${type}`}`);
  if (is_list) {
    return Array.isArray(value) ? value.map((one) => stored_value({ ...field, is_list: false }, enums, one, failures)) : invalid('must be a list');
  }
  if (value === null && (is_optional || type !== 'Json')) return is_optional ? null : invalid('must not be null');
  switch (type) {
    case 'Any': return typeof value === 'object' ? { json: jsonb(value) } : typeof value === 'number' ? stored_number(value) : value;
    case 'String': return require(typeof value === 'string');
    case 'Boolean': return require(typeof value === 'boolean');
    case 'Float': return stored_number(require(Number.isFinite(value)));
    case 'Decimal': return stored_decimal(field, value, failures);
    case 'Int': return Math.abs(require(Number.isFinite(value))) < 2 ** 31 ? Math.trunc(value) + 0 : invalid('does not fit into an Int');
    case 'BigInt': return Number.isSafeInteger(Number(require(/^-?\d+$/.test(String(value))))) ? Number(value) : unsupported('is larger than 2^53');
    case 'Json': return jsonb(JSON.parse(JSON.stringify(value)));
    case 'DateTime':
      require(!Number.isNaN(value instanceof Date ? value.getTime() : /^\d{4}-.*T.*(Z|[+-]\d\d:\d\d)$/.test(value) ? Date.parse(value) : NaN));
      return new Date(value).toISOString();
    default: return type in enums ? require(enums[type].includes(value)) : unsupported(`has the type ${type}`);
  }
}

/** @type {(name: string) => import('../project/prisma_schema.mjs').Model} A table that no schema declares. */
export const untyped_table = (name) => ({
  name, client_name: name, is_untyped: true, keys: { [`${name}_pkey`]: ['id'] }, primary_key: ['id'],
  assumptions: [`${name} is in no schema, so it has no constraint but a unique id`],
  fields: {
    id: { type: 'Any', is_list: false, is_optional: false, scale: null, default: { call: 'uuid' } },
    created_at: { type: 'DateTime', is_list: false, is_optional: true, scale: 0, default: { call: 'now' } },
  },
});
