// The conditions of app/sql_database.js, with the three-valued logic of SQL. An expression is an
// array that begins with its operator:
//   ["and", …], ["or", …], ["not", e]      ["null", column]      ["has", column, element]
//   ["=", column, value], and "<", "<=", ">", ">="                ["in", columns, tuples]
//   ["like", column, pattern, ignores_case]

// A state holds only integers, so another number is stored as { decimal: "1.5" }.
/** @param {any} value */
export const scalar = (value) => value?.decimal === undefined ? value ?? null : Number(value.decimal);

/** @type {Record<string, (a: any, b: any) => boolean>} */
const comparisons = {
  "=": (a, b) => equal(a, b),
  "<": (a, b) => scalar(a) < scalar(b),
  "<=": (a, b) => scalar(a) <= scalar(b),
  ">": (a, b) => scalar(a) > scalar(b),
  ">=": (a, b) => scalar(a) >= scalar(b),
  has: (list, element) => list.some((/** @type {unknown} */ one) => equal(one, element)),
};

/** @type {(text: string, pattern: string, ignores_case: boolean) => boolean} */
const is_like = (text, pattern, ignores_case) => {
  const source = pattern.replace(/\\?[^]/g, (part) =>
    part === "%" ? "[^]*" : part === "_" ? "[^]" : part.slice(-1).replace(/\W/, "\\$&"));
  return new RegExp(`^${source}$`, ignores_case ? "i" : "").test(text);
};

/** @type {(expression: any[], row: TableRow) => boolean | null} */
export const truth_of = ([operator, ...operands], row) => {
  if (operator === "and" || operator === "or") {
    const truths = operands.map((operand) => truth_of(operand, row));
    const decisive = operator === "or";
    return truths.includes(decisive) ? decisive : truths.includes(null) ? null : !decisive;
  }
  if (operator === "not") {
    const truth = truth_of(operands[0], row);
    return truth === null ? null : !truth;
  }
  const [column, wanted, ignores_case] = operands;
  if (operator === "in") {
    const values = column.map((/** @type {string} */ name) => row[name] ?? null);
    return wanted.length > 0 && values.includes(null) ? null : comparisons.has(wanted, values);
  }
  const value = row[column] ?? null;
  if (operator === "null") return value === null;
  if (value === null || wanted === null) return null;
  return operator === "like" ? is_like(value, wanted, ignores_case) : comparisons[operator](value, wanted);
};
