// Runs before every script, and gives it what a protocol needs beside JavaScript itself. What would
// make a run depend on more than its setup is replaced by a sentence that says what to write
// instead. The interpreter calls what is returned. `native` is its own part: nearest(name, names)
// is the one that was meant, or "".
/**
 * @typedef {object} Native
 * @property {(name: string, names: string[]) => string} nearest
 * @property {(name: string) => string} snake
 * @property {(object: object) => boolean} isProxy
 * @property {(object: object) => boolean} isCounted  true for a node too
 * @property {Prelude["is_record"]} isRecord
 * @property {(node: NetworkNode) => string} condition
 * @property {(object: object, name: string) => string} missingField  the warning, or ""
 * @property {(kind: string, name: string, exists: boolean) => string} schemaWarning  or ""
 * @property {(stack: string | undefined, word: string, text: string) => void} warn
 * @property {(text: string) => void} note  warns at the script's line that is running
 * @property {(text: string) => void} difference  the same, for a difference from Node.js
 * @property {() => void} failureCreated  notes the line, in case nothing handles the Failure
 * @property {(text: string, has_failed_call: boolean) => void} unhandledFailure  crashes the node
 * @property {(name: string) => void} simplification
 * @property {(line: string, stack: string | undefined) => void} print
 * @property {() => boolean} isInHandler
 * @property {() => number} startDate  in milliseconds
 * @property {() => number | undefined} hiddenDate  see hidden_numbers.cpp
 * @property {() => Frame & CallTables} frame  throws if no handler is running
 * @property {(value: unknown, name: string) => any} copy  a deep copy of serializable data
 * @property {(time: Duration) => number} microseconds  these six only in a script with async
 * @property {(value: unknown) => boolean} isAsync
 * @property {(value: unknown) => boolean} isClass
 * @property {Record<string, number>} observed  the numbers of Observation::Kind, by name
 * @property {(kind: number, peer: unknown, call: number, request?: string, offset?: number) => void}
 *   observeCall
 * @property {(kind: number, selector: string) => void} observeHelper
 */
/**
 * @typedef {object} Prelude  what async_runtime.js and named_nodes.js use of this file
 * @property {PromiseConstructor} Promise
 * @property {(text: string, word?: string) => never} say
 * @property {(what: string) => object} guard
 * @property {(value: unknown) => value is Record<string, any>} is_record
 * @property {(what: string, options: unknown, names: string[]) => any} checked_options
 * @property {(message: unknown, fields: unknown, usage: string) => object} payload
 * @property {(message: string, copy: Record<string, any>) => object} without_route
 * @property {() => CallTables} call_tables
 * @property {(ctx: Context, to: any, message: string, request: object, field: string) => number}
 *   send_request
 * @property {(taken: number[]) => number} free_slot
 * @property {(request: string, to: any, slot: number) => PendingCall["fields"]} timeout_fields
 * @property {(from: NetworkNode, request: object) => boolean} receive  set by named_nodes.js
 * @property {(name: string) => void} require_handler
 * @property {typeof noteSchema} note_schema
 * @property {typeof watchedRow} watched_row
 * @property {(name: string, of: any) => {name: string, role: any, count: number}} node_entry
 */
/**
 * @typedef {object} Frame  the handler that is running
 * @property {Record<string, any>} self
 * @property {Record<string, any> | undefined} content  its message, timer or request
 * @property {string} [failed_call]  the request whose failure this handler delivers
 * @property {Wait[]} waits  only in a script with async
 */
/**
 * @typedef {object} PendingCall
 * @property {number} call
 * @property {string} timer
 * @property {{request: string, to: NetworkNode | null, "_#slot": number}} fields  of the timer
 * @property {object} request
 * @property {unknown} context
 */
/**
 * @typedef {{
 *   "_#numbers": Map<NetworkNode | null, number>,
 *   "_#pending": Map<NetworkNode | null, PendingCall[]>,
 *   "_#ids"?: number,
 *   "_#memories"?: Map<NetworkNode, Map<any, any>>,
 * }} CallTables  calls.cpp copies these fields from the node to the frame, and saves them
 */
(function (/** @type {Native} */ native) {
  "use strict";

  const ProxyOfOurs = Proxy;
  const PromiseOfOurs = Promise;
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

  const wait = 'in an async handler, use await ctx.sleep("1s"); or set a timer with ' +
    'ctx.after("1s", "name")';
  for (const [name, text] of Object.entries({
    Promise: wait, queueMicrotask: wait,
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
  gone(Math, "random", 'Math.random is not deterministic: use ctx.chance("10%"), ctx.choose(n) ' +
    'or ctx.uniqueId(); for jitter, give a range, as in ctx.sleep(["1s", "2s"])');

  // QuickJS has no locales. Its results equal those of Node.js only for plain words and numbers.
  const { localeCompare } = String.prototype;
  /** @type {(this: string, other: string, ...locale: any[]) => number} */
  String.prototype.localeCompare = function (other, ...locale) {
    if (locale.length > 0 || /[^a-z0-9 -]/.test(`${this}${other}`))
      native.difference("localeCompare ignores locales and orders by character code: use < and >");
    return localeCompare.call(this, other);
  };
  Object.defineProperty(Number.prototype, "toLocaleString", {
    value() {
      // A property only formats its witness with this.
      const note = native.isInHandler() ? native.difference : native.note;
      note("toLocaleString ignores locales here: use String(number)");
      return String(this);
    },
  });

  /** @type {(value: any, copies: Map<object, object>) => any} */
  const clone = (value, copies) => {
    if (typeof value === "function" || typeof value === "symbol" || value instanceof PromiseOfOurs)
      say("structuredClone cannot copy a function, a symbol or a promise: pass only data");
    if (typeof value !== "object" || value === null || native.isCounted(value)) return value;
    if (copies.has(value)) return copies.get(value);
    if (value instanceof RegExp) return new RegExp(value);
    if (value instanceof Lock || value instanceof Log) return native.copy(value, "the value");
    if (value instanceof Error || ArrayBuffer.isView(value))
      say("structuredClone cannot copy an error or a typed array here: use plain data");
    /** @type {any} */
    const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set()
      : Array.isArray(value) ? new Array(value.length) : {};
    copies.set(value, copy);
    if (value instanceof Map) {
      for (const [key, part] of value) copy.set(clone(key, copies), clone(part, copies));
    } else if (value instanceof Set) {
      for (const part of value) copy.add(clone(part, copies));
    } else {
      for (const [name, part] of Object.entries(value)) copy[name] = clone(part, copies);
    }
    return copy;
  };
  globalThis.structuredClone = (value) => clone(value, new Map());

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
  /** @type {(what: string | null, name: string, object: object) => never} */
  const unknown = (what, name, object) => {
    const meant = native.nearest(name, names_of(object));
    const is_own_role = what === null && !("connect" in object.constructor);
    const advice = is_own_role ? `: declare every field in the class, as in ${name} = null;` : "";
    what ??= object.constructor.name;
    say(`${what} has no ${name}${meant ? `: did you mean ${meant}?` : advice}`, name);
  };
  // JSON.stringify and await look for these members in any object.
  /** @param {string} name */
  const is_probed = (name) => name === "toJSON" || name === "then";
  /** @param {string | null} what  null to name the object's class */
  const guard = (what) => new ProxyOfOurs(Object.prototype, {
    get(target, name, object) {
      if (typeof name === "symbol" || name in target || is_probed(name))
        return Reflect.get(target, name);
      return unknown(what, name, object);
    },
    set(target, name, value, object) { return unknown(what, String(name), object); },
  });

  // Returns a prototype that reports each read of a missing field, which is still undefined.
  /** @param {(name: string, object: object) => void} report */
  const watching = (report) => new ProxyOfOurs({}, {
    get(target, name, object) {
      if (typeof name === "symbol" || name in target || is_probed(name))
        return Reflect.get(target, name, object);
      report(name, object);
      return undefined;
    },
  });

  // The prototype of messages and nodes.
  const watcher = watching((name, object) => {
    const warning = native.missingField(object, name);
    if (warning) native.warn(new Error().stack, name, warning);
  });

  /** @type {typeof noteSchema} */
  const note_schema = (kind, name, exists = false) => {
    const warning = native.schemaWarning(kind, name, exists);
    if (warning) native.warn(new Error().stack, name, warning);
  };
  // The prototypes of a database's rows, without and with a list of columns.
  const row = watching((name) => note_schema("column", name));
  const declared_row = watching((name, object) => unknown("the row", name, object));
  /** @type {typeof watchedRow} */
  const watched_row = (columns, is_declared) =>
    Object.setPrototypeOf({ ...columns }, is_declared ? declared_row : row);

  // Puts a guard behind a role's methods. Roles with a common base class share their guard.
  /** @param {Role} role */
  const guard_role = (role) => {
    let at = role.prototype;
    while (Object.getPrototypeOf(at) !== Object.prototype) {
      at = Object.getPrototypeOf(at);
      if (at === null || native.isProxy(at)) return;
    }
    Object.setPrototypeOf(at, guard(null));
  };

  // What a property sees of a node: its role's fields, and these.
  /** @param {Role} role */
  const view_of = (role) => Object.create(role.prototype, {
    name: { get() { return this.node.name; } },
    id: { get() { return this.node.id; } },
    condition: { get() { return native.condition(this.node); } },
  });

  // --- ctx.call() and ctx.reply() ---------------------------------------------------------------
  // A node gets two hidden fields with its first call: the number of its last call to each
  // receiver, which survives a crash (core/script/engine/script.cpp), and its pending calls. Both
  // are kept per receiver, so that calling several nodes in a loop preserves symmetry.
  //
  // core/base/call_fields.h describes every hidden field.
  /** @type {() => CallTables} */
  const call_tables = () => {
    const frame = native.frame();
    frame["_#numbers"] ??= new Map();
    frame["_#pending"] ??= new Map();
    return frame;
  };

  // Calls with callbacks and awaited calls share the next three functions. This one returns the
  // call's number, which the request carries in `field`.
  /** @type {Prelude["send_request"]} */
  const send_request = (ctx, to, message, request, field) => {
    const numbers = call_tables()["_#numbers"];
    const number = (numbers.get(to) ?? 0) + 1;
    ctx.send(to, message, { ...request, [field]: number, "_#route": [ctx.self, to] });
    numbers.set(to, number);
    return number;
  };

  // A timer has the lowest free slot instead of the call's number. A retry therefore sets the same
  // timer again, and the model checker's bound on repeats applies to it.
  /** @type {Prelude["free_slot"]} */
  const free_slot = (taken) => {
    if (taken.length === 0) return 0;
    const slots = new Set(taken);
    let slot = 0;
    while (slots.has(slot)) ++slot;
    return slot;
  };

  /** @type {Prelude["timeout_fields"]} */
  const timeout_fields = (request, to, slot) => ({ request, to, "_#slot": slot });

  // The count survives a crash like the numbers of calls.
  /** @param {Context} ctx */
  const unique_id = (ctx) => {
    const frame = native.frame();
    frame["_#ids"] = (frame["_#ids"] ?? 0) + 1;
    // One variant of a reference run has ids that share no word with the usual ones.
    if (typeof netsplitHost === "object" && netsplitHost.referenceRun === "other")
      return `other${ctx.self.id}x${frame["_#ids"]}x`;
    return `${ctx.self.name}-${frame["_#ids"]}`;
  };

  const is_record = native.isRecord;

  /** @type {Prelude["checked_options"]} */
  const checked_options = (what, options, names) => {
    if (options === undefined) return {};
    if (!is_record(options))
      say(`the options of ${what} are ${shown(options)}: expected { ${names.join(", ")} }`);
    const given = Object.keys(options);
    for (let i = 0; i < given.length; ++i) {
      const name = given[i];
      if (names.includes(name)) continue;
      const meant = native.nearest(name, names);
      say(`${what} has no option ${name}: ` +
        (meant ? `did you mean ${meant}?` : `expected ${names.join(", ")}`), name);
    }
    return { ...options };
  };

  // Returns a copy of a message's fields.
  /** @type {(message: unknown, fields: unknown, usage: string) => object} */
  const payload = (message, fields, usage) => {
    if (typeof message !== "string") say(`name the method that handles the message: ${usage}`);
    const copy = native.copy(fields === undefined ? {} : fields, message);
    if (!is_record(copy))
      say(`${message} is given ${shown(fields)}: name its fields, as in {value: 1}`);
    return without_route(message, copy);
  };

  // A request that is passed on loses its number and route.
  /** @type {Prelude["without_route"]} */
  const without_route = (message, copy) => {
    if ("call" in copy && !("_#route" in copy))
      say(`${message} has a field named call, which is reserved for the call's number: rename it`);
    delete copy.call;
    delete copy["_#route"];
    return copy;
  };

  /** @type {(options: unknown, usage: string) => CallOptions} */
  const call_options = (options, usage) => {
    if (!is_record(options)) say(`the fourth argument of ctx.call must be its options: ${usage}`);
    const { timeout, onTimeout, context = null, ...others } = { ...options };
    for (const name of Object.keys(others)) {
      say(`ctx.call has no option ${name}: expected timeout, onTimeout or context (the method ` +
        "that has the response's name handles the response)", name);
    }
    if (timeout === undefined) say(`ctx.call needs a timeout: ${usage}`);
    if (typeof onTimeout !== "string")
      say(`onTimeout must be the name of the method to call after the timeout: ${usage}`);
    // The role's guard throws if the role has no such member.
    if (typeof native.frame().self[onTimeout] !== "function")
      say(`onTimeout names the field ${onTimeout}: expected a method`, onTimeout);
    return { timeout, onTimeout, context };
  };

  /** @type {(ctx: Context, ...given: Parameters<Context["call"]>) => void} */
  const start_call = (ctx, receivers, message, fields, options) => {
    const pending = call_tables()["_#pending"];
    const usage = 'ctx.call(to, "Get", { key }, { timeout: "1s", onTimeout: "gaveUp" })';
    const { timeout, onTimeout, context } = call_options(options, usage);
    for (const to of Array.isArray(receivers) ? receivers : [receivers]) {
      const request = payload(message, fields, usage);
      const call = send_request(ctx, to, message, request, "call");
      const calls = pending.get(to) ?? [];
      const slot = free_slot(calls.map((other) => other.fields["_#slot"]));
      const timer = timeout_fields(message, to, slot);
      ctx.after(timeout, onTimeout, timer);
      calls.push({
        call, timer: onTimeout, fields: timer, request, context: native.copy(context, "context"),
      });
      pending.set(to, calls);
    }
  };

  /** @type {(ctx: Context, ...given: [message: string, fields?: object, saved?: any]) => void} */
  const reply = (ctx, ...given) => {
    const { content } = native.frame();
    const [message, fields, saved] = given;
    const usage = 'ctx.reply("Value", { value })';
    const response = payload(message, fields, usage);
    const request = given.length > 2 ? saved : content;
    if (!is_record(request) || !Object.hasOwn(request, "_#route")) {
      say(given.length > 2
        ? `the request to reply to is ${shown(saved)}: expected a whole message that ctx.call sent`
        : "this handler is not handling a message that ctx.call sent: use ctx.send, or pass a " +
          'saved request, as in ctx.reply("Value", { value }, request)' +
          (native.frame().waits ? "; to answer an awaited call, return the value" : ""));
    }
    const [caller, callee] = request["_#route"];
    ctx.send(caller, message, { ...response, call: request.call, "_#callee": callee });
  };

  // Runs before the handler of a response or timeout. Returns nothing if the call has ended.
  /** @type {(ctx: Context) => Call | undefined} */
  const end_call = (ctx) => {
    const { content = {} } = native.frame();
    const pending = call_tables()["_#pending"];
    const is_response = Object.hasOwn(content, "_#callee");
    const to = is_response ? content["_#callee"] : content.to;
    const calls = pending.get(to) ?? [];
    const index = calls.findIndex(({ call, fields }) =>
      is_response ? call === content.call : fields["_#slot"] === content["_#slot"]);
    if (index < 0) return undefined;
    const [{ timer, fields, request, context }] = calls.splice(index, 1);
    if (calls.length === 0) pending.delete(to);
    if (is_response) {
      ctx.cancel(timer, fields);
      delete content.call;
      delete content["_#callee"];
    }
    return { to, request, context };
  };

  /** @param {Context} ctx */
  const add_calls = (ctx) => {
    Object.defineProperties(ctx, {
      call: { value: start_call.bind(null, ctx), writable: true },
      reply: { value: reply.bind(null, ctx) },
      uniqueId: { value: unique_id.bind(null, ctx) },
    });
    add_node_globals(ctx);
  };

  // --- The clock and the ids of Node.js ---------------------------------------------------------

  /** @param {string} name */
  const require_handler = (name) => {
    if (!native.isInHandler())
      say(`${name}() needs a node, so it can be used only in a handler, such as start(ctx)`);
  };

  // The digits are a hash of a unique id, so that any part of a UUID looks random.
  /** @param {Context} ctx */
  const random_uuid = (ctx) => {
    require_handler("crypto.randomUUID");
    native.simplification("fixed uuid");
    const id = unique_id(ctx);
    const digits = [0, 1, 2].map((part) => hash([id, part]).toString(16).padStart(12, "0").slice(-12));
    return digits.join("").replace(/(.{8})(.{4})(.{3})(.{3})(.{12}).*/, "$1-$2-4$3-8$4-$5");
  };

  /** @param {Context} ctx */
  const add_node_globals = (ctx) => {
    const no_dates = "Date objects are not supported: use the milliseconds of Date.now()";
    const date = function () { say(no_dates, "Date"); };
    for (const name of ["parse", "UTC"]) gone(date, name, no_dates);
    date.now = () => {
      require_handler("Date.now");
      return native.hiddenDate() ?? native.startDate() + Math.floor(ctx.wallClock() / 1000);
    };
    Object.defineProperties(globalThis, {
      Date: { value: date },
      crypto: { value: Object.setPrototypeOf({ randomUUID: () => random_uuid(ctx) }, guard("crypto")) },
    });
  };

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
  /** @type {(name: string, of: any) => {name: string, role: any, count: number, more: any}} */
  const node_entry = (name, of) => {
    const [role, count, more] = Array.isArray(of) ? of : typeof of === "function" ? [of]
      : [of?.role, of?.count, of];
    if (typeof role !== "function")
      say(`the scenario's node ${name} needs a role: ${name}: Server, or ${name}: [Server, 5]`);
    return { name, role, count, more };
  };
  /** @param {Record<string, any>} nodes */
  const file_nodes = (nodes) => Object.entries(nodes).map(([name, of]) => {
    const { role, count, more } = node_entry(name, of);
    const rest = file_value({ ...more });
    return { ...rest, name, role: snake(role.name), ...(count > 1 ? { count } : {}) };
  });
  /** @type {(value: Record<string, any>, what: string) => object} */
  const file_scenario = (value, what) => {
    const { nodes, small, ...rest } = value;
    delete rest.protocol;
    if (nodes === null || typeof nodes !== "object")
      say(`${what} has no nodes: nodes: {alice: Client, lock: Lock}`);
    return {
      nodes: Array.isArray(nodes) ? file_value(nodes) : file_nodes(nodes), ...file_value(rest),
      ...(small ? { small: file_scenario(small, "the small setup") } : {}),
    };
  };
  /** @param {Record<string, any>} value */
  const scenario = (value) => JSON.stringify(file_scenario(value, "the scenario"));

  return {
    lock: Lock.prototype, log: Log.prototype, guard, guard_role, watcher, view_of, scenario,
    add_calls, end_call, row, declared_row, note_schema, watched_row,
    Promise: PromiseOfOurs, say, is_record, checked_options, payload, call_tables, node_entry,
    without_route, send_request, free_slot, timeout_fields, require_handler,
    receive: () => true,
  };
})
