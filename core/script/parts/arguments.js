// Checks for the arguments and options of parts. A handle runs them before it sends a request, so
// that the error names the caller's line. Each check returns its value; `what` names the value.

/** @type {(what: string, value: unknown, expected: string) => never} */
const refuse = (what, value, expected) => {
  throw new TypeError(`${what} is ${JSON.stringify(value)}: expected ${expected}`);
};

/** @type {typeof import("netsplit/parts").checked} */
export const checked = {
  that(what, value, is_valid, expected) {
    return is_valid ? value : refuse(what, value, expected);
  },

  // A node or a token has a text form, so it can serve as a key too.
  key(what, value) {
    const has_text = typeof value === "object" && value !== null && "toJSON" in value;
    const is_key = typeof value === "string" || Number.isInteger(value) || has_text;
    return is_key ? value : refuse(what, value, "a string or an integer");
  },

  count(what, value) {
    const is_count = value === Infinity || (Number.isInteger(value) && value >= 1);
    return is_count ? value : refuse(what, value, "a positive integer");
  },

  fields(what, value) {
    const is_record = typeof value === "object" && value !== null && !(Symbol.iterator in value);
    return is_record ? value : refuse(what, value, "an object with fields");
  },

  // The value may be a range [min, max], as for ctx.after.
  duration(what, value, { min = 0, max } = {}) {
    const unit = typeof value === "number" ? ", and a number counts microseconds" : "";
    for (const bound of Array.isArray(value) ? value : [value]) {
      if (typeof bound !== "string" && typeof bound !== "number")
        refuse(what, value, 'a duration such as "5s"');
      if (typeof bound === "number" && bound > 0 && bound < 1_000_000 && bound % 10 === 0)
        noteMistake(`${what} is under a second, because a number means microseconds: write "5s"`);
      if (microseconds(bound) < microseconds(min)) refuse(what, value, `at least ${min}${unit}`);
      if (max !== undefined && microseconds(bound) > microseconds(max))
        refuse(what, value, `at most ${max}${unit}`);
    }
    return value;
  },
};
