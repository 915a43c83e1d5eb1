// The conditions of released/sql_database.js, with the three-valued logic of SQL. An expression is an
// array that begins with its operator:
//   ["and", …], ["or", …], ["not", e]      ["null", column]      ["has", column, element]
//   ["=", column, value], and "<", "<=", ">", ">="                ["in", columns, tuples]
//   ["like", column, pattern, ignores_case]
// A column may be a path into JSON, as in "data->plan->>name", and a value may be { column }.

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

/** @type {(row: TableRow, column: string) => any} */
const value_of = (row, column) => {
  const [name, ...path] = column.split(/->>?/);
  if (path.length === 0) return row[name] ?? null;
  const value = path.reduce((object, key) => object?.[key], JSON.parse(row[name]?.json ?? row[name] ?? "null")) ?? null;
  return value === null || typeof value === "string" ? value : JSON.stringify(value);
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
  const [column, operand, ignores_case] = operands;
  const wanted = operand?.column ? value_of(row, operand.column) : operand;
  if (operator === "in") {
    const values = column.map((/** @type {string} */ name) => value_of(row, name));
    return wanted.length > 0 && values.includes(null) ? null : comparisons.has(wanted, values);
  }
  const value = value_of(row, column);
  if (operator === "null") return value === null;
  if (value === null || wanted === null) return null;
  return operator === "like" ? is_like(value, wanted, ignores_case) : comparisons[operator](value, wanted);
};
