// Runs before every script, and gives it what a protocol needs beside JavaScript itself. What would
// make a run depend on more than its setup is replaced by a sentence that says what to write
// instead. The interpreter calls what is returned. `native` is its own part: nearest(name, names)
// is the one that was meant, or "".
/**
 * @typedef {object} Native
 * @property {(name: string, names: string[]) => string} nearest
 * @property {(name: string) => string} snake
 * @property {(object: object) => boolean} isProxy
 * @property {(node: NetworkNode) => string} condition
 * @property {(object: object, name: string) => string} missingField  the warning, or ""
 * @property {(stack: string | undefined, word: string, text: string) => void} warn
 * @property {(line: string, stack: string | undefined) => void} print
 */
(function (/** @type {Native} */ native) {
  "use strict";

  const ProxyOfOurs = Proxy;
  // With the word that is to blame, where one stands in the script.
  /** @type {(text: string, word?: string) => never} */
  const say = (text, word = "") => {
    const error = new TypeError(text);
    Object.defineProperty(error, "word", { value: word });
    throw error;
  };
  /** @type {(from: object, name: string, text: string) => object} */
  // Bound, since the variables of a closure are looked at after every call.
  const gone = (from, name, text) =>
    Object.defineProperty(from, name, { get: say.bind(null, text, name), configurable: true });

  const wait = 'handlers are synchronous: set a timer with ctx.after("1s", "name")';
  for (const [name, text] of Object.entries({
    Date: "Date is not deterministic: use ctx.clock() or ctx.wallClock()",
    Promise: wait, setTimeout: wait, setInterval: wait, queueMicrotask: wait,
    eval: "eval is not supported: write the code in the file",
    Function: "Function is not supported: write the function in the file",
    WeakRef: "WeakRef depends on garbage collection: use a Map",
    FinalizationRegistry: "FinalizationRegistry is not supported: it depends on garbage collection",
    WeakMap: "a WeakMap cannot be saved between handlers: use a Map",
    WeakSet: "a WeakSet cannot be saved between handlers: use a Set",
    Proxy: "Proxy is not supported: use plain objects and functions",
    BigInt: "BigInt is not supported, and numbers are exact up to 2^53: use larger units",
  })) gone(globalThis, name, text);
  const inexact = "its last digit differs between machines, so use integers";
  for (const name of ["acos", "acosh", "asin", "asinh", "atan", "atan2", "atanh", "cbrt", "cos",
    "cosh", "exp", "expm1", "hypot", "log", "log10", "log1p", "log2", "sin", "sinh", "tan", "tanh"])
    gone(Math, name, `Math.${name} cannot be used: ${inexact}`);
  gone(Math, "random", 'Math.random is not deterministic: use ctx.chance("10%") or ctx.choose(n)');

  /** @type {(value: any, depth?: number) => string} */
  const shown = (value, depth = 0) => {
    if (typeof value === "string") return depth === 0 ? value : JSON.stringify(value);
    if (typeof value === "function") return `[function ${value.name}]`;
    if (value === null || typeof value !== "object") return String(value);
    if (depth > 4) return "…";
    /** @type {(items: Iterable<any>, show: (item: any) => string) => string} */
    const list = (items, show) => [...items].slice(0, 100).map(show).join(", ");
    /** @param {unknown} part */
    const inner = (part) => shown(part, depth + 1);
    if (Array.isArray(value)) return `[${list(value, inner)}]`;
    if (value instanceof Set) return `Set {${list(value, inner)}}`;
    if (value instanceof Map)
      return `Map {${list(value, ([key, part]) => `${inner(key)} => ${inner(part)}`)}}`;
    if ("toJSON" in value || value instanceof Error) return String(value);
    return `{${list(Object.entries(value), ([name, part]) => `${name}: ${inner(part)}`)}}`;
  };
  /** @param {unknown[]} values */
  const print = (...values) => {
    for (const line of values.map((value) => shown(value)).join(" ").split("\n"))
      native.print(line, new Error().stack);
  };
  Object.defineProperty(globalThis, "console", {
    value: { log: print, info: print, debug: print, warn: print, error: print },
  });

  // A lock that one owner holds, or nobody.
  class Lock {
    /** @type {unknown} */
    owner = null;
    get held() { return this.owner !== null; }
    /** @param {unknown} who */
    heldBy(who) { return this.owner === who; }
    /** @param {unknown} who */
    take(who) {
      if (this.owner !== null && this.owner !== who) return false;
      this.owner = who;
      return true;
    }
    /** @param {unknown} who */
    release(who) { if (this.owner === who) this.owner = null; }
  }

  // Entries numbered from 1; those up to `dropped` are gone, kept only in a snapshot.
  class Log {
    /** @type {any[]} */
    entries = [];
    dropped = logIndex(0);
    get empty() { return this.entries.length === 0; }
    first() { return this.dropped.next(); }
    last() { return logIndex(this.dropped.value + this.entries.length); }
    /** @param {Counted} index */
    has(index) {
      const place = +index - this.dropped.value;
      return place > 0 && place <= this.entries.length;
    }
    /** @param {Counted} index */
    get(index) {
      if (!this.has(index)) say(`the log has no entry ${index}: check has(index) first`);
      return this.entries[+index - this.dropped.value - 1];
    }
    /** @param {unknown} entry */
    append(entry) { this.entries.push(entry); return this.last(); }
    /** @param {Counted} index */
    cutAfter(index) {
      if (index < this.dropped)
        say(`cannot cut after ${index}: the log is compacted up to ${this.dropped}`);
      if (index < this.last()) this.entries.length = +index - this.dropped.value;
    }
    /** @param {Counted} index */
    dropThrough(index) {
      if (index <= this.dropped) return;
      this.entries.splice(0, +index - this.dropped.value);
      this.dropped = logIndex(Number(index));
    }
  }
  globalThis.lock = () => new Lock();
  globalThis.log = () => new Log();

  // Stands behind an object whose names are known, and speaks when another is asked for.
  /** @param {object} object */
  const names_of = (object) => {
    const names = [];
    for (let at = object; at && at !== Object.prototype; at = Object.getPrototypeOf(at)) {
      if (native.isProxy(at)) break;  // a guard
      names.push(...Object.getOwnPropertyNames(at));
    }
    return names.filter((name) => name !== "constructor");
  };
  /** @type {(what: string, name: string, object: object) => never} */
  const unknown = (what, name, object) => {
    const meant = native.nearest(name, names_of(object));
    say(`${what} has no ${name}${meant ? `: did you mean ${meant}?` : ""}`, name);
  };
  /** @param {string} what */
  const guard = (what) => new ProxyOfOurs(Object.prototype, {
    get(target, name, object) {
      if (typeof name === "symbol" || name in target || name === "toJSON")
        return Reflect.get(target, name);
      return unknown(what, name, object);
    },
    set(target, name, value, object) { return unknown(what, String(name), object); },
  });

  // Stands behind messages and nodes. A missing field is still undefined, but may get a warning.
  const watcher = new ProxyOfOurs({}, {
    get(target, name, object) {
      if (typeof name === "symbol" || name in target || name === "toJSON")
        return Reflect.get(target, name, object);
      const warning = native.missingField(object, name);
      if (warning) native.warn(new Error().stack, name, warning);
      return undefined;
    },
  });

  // Puts a guard behind a role's methods.
  /** @type {(role: Role, name: string) => void} */
  const guard_role = (role, name) => {
    let at = role.prototype;
    while (Object.getPrototypeOf(at) !== Object.prototype) {
      at = Object.getPrototypeOf(at);
      if (at === null || native.isProxy(at)) return;
    }
    Object.setPrototypeOf(at, guard(name));
  };

  // What a property sees of a node: its role's fields, and these.
  /** @param {Role} role */
  const view_of = (role) => Object.create(role.prototype, {
    name: { get() { return this.node.name; } },
    id: { get() { return this.node.id; } },
    condition: { get() { return native.condition(this.node); } },
  });

  // --- The scenario, as its file has it ---------------------------------------------------------
  const { snake } = native;
  const named = new Set(["request", "property", "timer", "fire", "parameter", "meter"]);
  const by_node = new Set(["positions", "zones"]);
  /** @param {string} text */
  const path = (text) => text.split(".").map(snake).join(".");
  /** @type {(value: any, key?: string) => any} */
  const file_value = (value, key = "") => {
    if (typeof value === "function") return snake(value.name);
    if (typeof value === "string")
      return named.has(key) ? snake(value) : key === "field" ? path(value) : value;
    if (Array.isArray(value)) return value.map((one) => file_value(one));
    if (value === null || typeof value !== "object") return value;
    /** @type {Record<string, unknown>} */
    const object = {};
    for (const [name, part] of Object.entries(value))
      object[by_node.has(key) ? name : snake(name)] = file_value(part, snake(name));
    return object;
  };
  /** @param {Record<string, any>} nodes */
  const file_nodes = (nodes) => Object.entries(nodes).map(([name, of]) => {
    const [role, count, more] = Array.isArray(of) ? of : typeof of === "function" ? [of]
      : [of.role, of.count, of];
    if (typeof role !== "function")
      say(`the scenario's node ${name} needs a role: ${name}: Server, or ${name}: [Server, 5]`);
    const rest = file_value({ ...more });
    return { ...rest, name, role: snake(role.name), ...(count > 1 ? { count } : {}) };
  });
  /** @param {Record<string, any>} value */
  const scenario = (value) => {
    const { nodes, ...rest } = value;
    delete rest.protocol;
    if (nodes === null || typeof nodes !== "object")
      say("the scenario has no nodes: nodes: {alice: Client, lock: Lock}");
    return JSON.stringify({
      nodes: Array.isArray(nodes) ? file_value(nodes) : file_nodes(nodes), ...file_value(rest),
    });
  };

  return { lock: Lock.prototype, log: Log.prototype, guard, guard_role, watcher, view_of, scenario };
})
