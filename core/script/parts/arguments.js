// Checks for the arguments and options of parts. A handle runs them before it sends a request, so
// that the error names the caller's line. Each check returns its value; `what` names the value.
// The check of a value that any release has accepted must only warn: see `advised` and `warnOnly`.

/** @type {(what: string, value: unknown, expected: string) => string} */
const complaint = (what, value, expected) =>
  `${what} is ${JSON.stringify(value)}: expected ${expected}`;

/** @param {unknown} value */
const is_plain = (value) =>
  typeof value === "object" && value !== null && !(Symbol.iterator in value);

/** @type {(report: (text: string) => void) => typeof import("netsplit/parts").checked} */
const checks = (report) => ({
  warnOnly: (consequence) => checks((text) => noteMistake(`${text}. ${consequence}`)),

  that(what, value, is_valid, expected) {
    if (!is_valid) report(complaint(what, value, expected));
    return value;
  },

  advised(what, value, is_valid, expected) {
    if (!is_valid) noteMistake(complaint(what, value, expected));
    return value;
  },

  // A node or a token has a text form, so it can serve as a key too. A client library sends any
  // other value as text, and the server accepts that.
  key(what, value) {
    checked.that(what, value, value !== undefined, "a string or an integer");
    const has_text = typeof value === "object" && value !== null && "toJSON" in value;
    if (typeof value !== "string" && !Number.isInteger(value) && !has_text) {
      const text = is_plain(value) ? "[object Object], like every other object" : "text";
      noteMistake(`${what} is converted to ${text}: use a string or an integer`);
    }
    return value;
  },

  integer(what, value, expected) {
    if (typeof value === "string" && /^-?\d+$/.test(value)) {
      noteMistake(`${what} is a string: convert it with Number()`);
      return Number(value);
    }
    if (!Number.isInteger(value)) report(complaint(what, value, expected));
    return /** @type {number} */ (value);
  },

  count(what, value) {
    const is_count = value === Infinity || (Number.isInteger(value) && value >= 1);
    if (!is_count) report(complaint(what, value, "a positive integer"));
    return value;
  },

  fields(what, value) {
    return checked.advised(what, value, is_plain(value), "an object with fields");
  },

  // The value may be a range [min, max], as for ctx.after. The runtime already warns about the unit
  // of an option whose default is a duration, so the check of such an option turns `warns` off.
  duration(what, value, { min = 0, max, warns = true } = {}) {
    const unit = typeof value === "number" ? ", and a number counts microseconds" : "";
    for (const bound of Array.isArray(value) ? value : [value]) {
      if (warns && typeof bound === "number" && bound > 0)
        noteMistake(`${what} has no unit, and a number means microseconds: write "5s", or n + "us"`);
      if (typeof bound !== "string" && !(Number.isInteger(bound) && bound >= 0))
        report(complaint(what, value, 'a duration such as "5s"'));
      else if (microseconds(bound) < microseconds(min))
        report(complaint(what, value, `at least ${min}${unit}`));
      else if (max !== undefined && microseconds(bound) > microseconds(max))
        report(complaint(what, value, `at most ${max}${unit}`));
    }
    return value;
  },
});

export const checked = checks((text) => { throw new TypeError(text); });
