// Common properties of a design. A selector picks a value from `world.parts`.
import { shown } from "./part.js";

// The window translates a witness by its values, if interpreter.cpp has the same sentence.
/**
 * @param {TemplateStringsArray} texts
 * @param {string[]} values
 */
const witness = (texts, ...values) => ({ why: String.raw(texts, ...values), values });

// A witness names what a selector picks by quoting its code, if that is short.
/** @type {(select: Selector<unknown>, otherwise: string) => string} */
const subject = (select, otherwise) => {
  if (typeof select !== "function")
    throw new TypeError("expected a selector, such as ({ payments }) => payments.charged");
  const code = String(select).replace(/^[^=]*=>\s*/, "").replace(/\.(flatMap|map)\(.*$/s, "");
  return code.length <= 60 && !/[\n;]/.test(code) ? code : otherwise;
};

/** @type {(select: Selector<Iterable<unknown>>, world: World) => unknown[]} */
const list_of = (select, world) => {
  const list = select(world.parts);
  if (!Array.isArray(list) && !(list instanceof Set)) {
    const name = subject(select, "the selector's result");
    throw new TypeError(`${name} is ${shown(list)}: expected an array`);
  }
  return [...list];
};

/** @type {(value: unknown) => boolean} */
const has_data = (value) => {
  if (value === undefined || value === null) return false;
  if (typeof value !== "object" || "toJSON" in value) return true;
  if (value instanceof Set || value instanceof Map) return value.size > 0;
  return (Array.isArray(value) ? value : Object.values(value)).some(has_data);
};

// Returns a function that tells verify whether the helper had anything to check.
/** @type {(helper: string, name: string, options: unknown) => (selected: unknown) => void} */
const reporter = (helper, name, options) => {
  const given = typeof options === "object" ? options : undefined;  // map() passes an index
  const { mayBeEmpty } = checkedOptions(helper, given, ["mayBeEmpty"]);
  noteSelector(name);
  return (selected) => noteSelector(name, mayBeEmpty || has_data(selected));
};

/** @type {(list: unknown[], value: unknown) => number} */
const count_of = (list, value) => list.filter((other) => equal(other, value)).length;

/** @type {typeof import("netsplit/parts").atMostOnce} */
export const atMostOnce = (select, options) => {
  const name = subject(select, "The list");
  const report = reporter("atMostOnce", name, options);
  return (world) => {
    const list = list_of(select, world);
    report(list);
    const seen = new Set();
    for (const value of list) {
      if (seen.size === seen.add(hash(value)).size)
        return witness`${name} contains ${shown(value)} twice.`;
    }
  };
};

/** @type {typeof import("netsplit/parts").exactlyOnce} */
export const exactlyOnce = (selectors, options) => {
  if (typeof selectors !== "object")
    throw new TypeError(
      "exactlyOnce needs two selectors: exactlyOnce({ actual: …, required: … })");
  const { actual, required } = checkedOptions("exactlyOnce", selectors, ["actual", "required"]);
  const name = subject(actual, "The list");
  const source = subject(required, "the required list");
  const report = reporter("exactlyOnce", source, options);
  return (world) => {
    const list = list_of(actual, world);
    const wanted = list_of(required, world);
    report(wanted);
    for (const value of wanted) {
      const count = count_of(list, value);
      if (count === 0) return witness`${name} lacks ${shown(value)}, which ${source} requires.`;
      if (count > 1) return witness`${name} contains ${shown(value)} twice.`;
    }
  };
};

/** @type {typeof import("netsplit/parts").agree} */
export const agree = (one, other, options) => {
  const names = [subject(one, "One value"), subject(other, "the other")];
  const report = reporter("agree", names[0], options);
  // A comparison with a constant, such as () => [], asks for exactly that value.
  const has_constant = one.length === 0 || other.length === 0;
  return (world) => {
    const [a, b] = [one(world.parts) ?? null, other(world.parts) ?? null];
    report(has_constant || [a, b]);
    if (!equal(a, b)) return witness`${names[0]} is ${shown(a)}, but ${names[1]} is ${shown(b)}.`;
  };
};

/** @type {typeof import("netsplit/parts").neverNegative} */
export const neverNegative = (select, options) => {
  const name = subject(select, "The value");
  const report = reporter("neverNegative", name, options);
  return (world) => {
    const value = select(world.parts);
    const numbers = [value].flat();
    if (numbers.some((number) => typeof number !== "number" || Number.isNaN(number)))
      throw new TypeError(`${name} is ${shown(value)}: expected a number, or an array of numbers`);
    report(numbers);
    if (numbers.some((number) => number < 0)) return witness`${name} is negative: ${shown(value)}.`;
  };
};
