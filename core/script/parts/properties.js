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

/** @type {(list: unknown[], value: unknown) => number} */
const count_of = (list, value) => list.filter((other) => equal(other, value)).length;

/** @type {typeof import("netsplit/parts").atMostOnce} */
export const atMostOnce = (select) => {
  const name = subject(select, "The list");
  return (world) => {
    const seen = new Set();
    for (const value of list_of(select, world)) {
      if (seen.size === seen.add(hash(value)).size)
        return witness`${name} contains ${shown(value)} twice.`;
    }
  };
};

/** @type {typeof import("netsplit/parts").exactlyOnce} */
export const exactlyOnce = (selectors) => {
  if (typeof selectors !== "object")
    throw new TypeError(
      "exactlyOnce needs two selectors: exactlyOnce({ actual: …, required: … })");
  const { actual, required } = checkedOptions("exactlyOnce", selectors, ["actual", "required"]);
  const name = subject(actual, "The list");
  const source = subject(required, "the required list");
  return (world) => {
    const list = list_of(actual, world);
    for (const value of list_of(required, world)) {
      const count = count_of(list, value);
      if (count === 0) return witness`${name} lacks ${shown(value)}, which ${source} requires.`;
      if (count > 1) return witness`${name} contains ${shown(value)} twice.`;
    }
  };
};

/** @type {typeof import("netsplit/parts").agree} */
export const agree = (one, other) => {
  const names = [subject(one, "One value"), subject(other, "the other")];
  return (world) => {
    const [a, b] = [one(world.parts) ?? null, other(world.parts) ?? null];
    if (!equal(a, b)) return witness`${names[0]} is ${shown(a)}, but ${names[1]} is ${shown(b)}.`;
  };
};

/** @type {typeof import("netsplit/parts").neverNegative} */
export const neverNegative = (select) => {
  const name = subject(select, "The value");
  return (world) => {
    const value = select(world.parts);
    const numbers = [value].flat();
    if (numbers.some((number) => typeof number !== "number"))
      throw new TypeError(`${name} is ${shown(value)}: expected a number, or an array of numbers`);
    if (numbers.some((number) => number < 0)) return witness`${name} is negative: ${shown(value)}.`;
  };
};
