// JavaScript idioms, which idioms_test.mjs runs in Node and in Netsplit. An idiom has these keys:
//   body     the body of an async method, whose result is compared. `await pause(ctx)` saves and
//            restores the node's state in Netsplit
//   fields   the other members of its class
//   top      top-level code
// An idiom that is only a string is a body.

const states = 'const State = { OPEN: { name: "open" }, CLOSED: { name: "closed" } };';
const with_states = (body, fields = 'state = State.CLOSED;') => ({ top: states, fields, body });
const kept = (value, use) => ({ fields: `x = ${value};`, body: `await pause(ctx); ${use}` });
const stored = (value, use) =>
  ({ fields: 'x = null;', body: `this.x = ${value}; await pause(ctx); ${use}` });
const local = (value, use) => `const x = ${value}; await pause(ctx); ${use}`;

// These give the same result in both, without a warning.
export const same = [
  // Constants keep their identity.
  with_states('this.state = State.OPEN; await pause(ctx); return [this.state === State.OPEN, this.state === State.CLOSED];'),
  with_states('return [this.state === State.CLOSED, this.state !== State.OPEN, this.state == State.CLOSED];'),
  with_states('await pause(ctx); await pause(ctx); switch (this.state) { case State.OPEN: return 1; case State.CLOSED: return 2; }'),
  with_states('return [[State.CLOSED].includes(this.state), Object.values(State).indexOf(this.state), Object.is(this.state, State.CLOSED)];'),
  with_states('return [new Map([[State.CLOSED, 7]]).get(this.state), new Set([State.CLOSED, this.state]).size];'),
  with_states('const old = this.state; const seen = new Set([old]); this.state = State.OPEN; await pause(ctx); return [old === State.CLOSED, seen.has(State.CLOSED)];'),
  with_states('this.jobs.set(1, { states: [State.OPEN] }); await pause(ctx); return this.jobs.get(1).states[0] === State.OPEN;', 'jobs = new Map();'),
  with_states('this.disk.state = this.other = State.OPEN; await pause(ctx); return this.disk.state === this.other;', 'disk = { state: null }; other = null;'),
  with_states('return [Object.keys(this.state), Reflect.ownKeys(this.state), JSON.stringify(this.state), { ...this.state } === State.OPEN];'),
  { top: 'const A = Object.freeze({}), B = Object.freeze({});', fields: 'x = A;', body: 'await pause(ctx); return [this.x === A, this.x === B];' },
  { fields: 'static IDLE = { n: 1 }; x = this.constructor.IDLE;', body: 'await pause(ctx); return this.x === this.constructor.IDLE;' },
  { top: 'const DEFAULTS = { n: 1 };', fields: 'x = { ...DEFAULTS };', body: 'this.x.n++; await pause(ctx); return [this.x, DEFAULTS];' },
  { top: 'const START = { list: [] };', fields: 'x = structuredClone(START);', body: 'this.x.list.push(1); await pause(ctx); return [this.x, START];' },
  { top: 'const NAMES = ["a", "b"];', fields: 'names = NAMES;', body: 'await pause(ctx); return this.names[1];' },

  // Fields.
  { fields: 'a = 1; b = 2;', body: 'ctx.uniqueId(); await pause(ctx); return [Object.keys(this).sort(), Object.values({ ...this }).length];' },
  { fields: 'a = 1;', body: 'await pause(ctx); const names = []; for (const name in this) names.push(name); return [names, JSON.stringify(this)];' },
  { fields: 'n = 1; get double() { return 2 * this.n; } set double(n) { this.n = n / 2; }', body: 'this.double = 8; await pause(ctx); return [this.n, this.double];' },
  { fields: 'n = 0; constructor() { this.n = 5; }', body: 'return this.n;' },
  { fields: 'a = 0; b = 0;', body: 'Object.assign(this, { a: 1, b: 2 }); [this.a, this.b] = [this.b, this.a]; await pause(ctx); return [this.a, this.b];' },
  kept('null', 'this.x ??= []; this.x.push(1); await pause(ctx); return this.x;'),
  kept('{ a: 1, b: 2 }', 'delete this.x.a; await pause(ctx); return ["a" in this.x, this.x];'),
  kept('{}', 'this.x.constructor = 1; this.x.toString = 2; await pause(ctx); return [this.x.constructor, this.x.toString];'),
  kept('{}', 'this.x["user:1"] = 1; this.x[2] = 2; await pause(ctx); return [this.x["user:1"], this.x["2"]];'),
  kept('[3, 1, 2]', 'this.x.sort((a, b) => a - b); this.x.length = 2; await pause(ctx); return this.x;'),
  kept('[{ n: 1 }]', 'const first = this.x[0]; await pause(ctx); first.n++; return [this.x, this.x.indexOf(first)];'),
  kept('[{ n: 1 }, { n: 1 }]', 'return this.x.filter((other) => other !== this.x[0]).length;'),
  kept('new Map([[1, "a"], ["1", "b"]])', 'return [this.x.get(1), this.x.get("1"), this.x.size];'),
  stored('new Map([["b", 1], ["a", 2]])', 'let sum = 0; for (const n of this.x.values()) sum += n; return [sum, [...this.x.keys()].sort()];'),
  stored('new Set([2, 1, 2])', 'this.x.delete(2); await pause(ctx); return [this.x.has(1), this.x.size];'),
  stored('"é😀\\n"', 'return [this.x, this.x.length];'),
  stored('[2 ** 53 - 1, -5, true, null, ""]', 'return this.x;'),
  stored('[[1], [[2]], { a: { b: [] } }]', 'return this.x;'),

  // Local variables across an await.
  local('0.1 + 0.2', 'return [x, Object.is(-0 * x, -0)];'),
  local('[undefined, NaN, Infinity]', 'return x.map(String);'),
  local('new Map([["b", 1], ["a", 2]])', 'return [...x];'),
  local('Object.freeze({ a: 1 })', 'return Object.isFrozen(x);'),
  local('Object.create(null)', 'return "toString" in x;'),
  local('Object.assign([1], { total: 2 })', 'return x.total;'),
  local('new (class extends Map { first() { return 7; } })()', 'return x.first();'),
  local('new (class { n = 1; next() { return ++this.n; } })()', 'return x.next();'),
  local('{ get n() { return 4; } }', 'return x.n;'),
  local('(() => { let n = 0; return () => ++n; })()', 'x(); await pause(ctx); return x();'),
  local('(function* () { yield 1; yield 2; })()', 'x.next(); await pause(ctx); return x.next();'),
  local('/a/g', 'x.test("aa"); await pause(ctx); return x.lastIndex;'),
  local('"2024-05".match(/(?<year>\\d+)-/)', 'return [x.groups.year, x.index];'),
  local('new Error("a", { cause: 1 })', 'return [x.message, x.cause, x instanceof Error];'),
  local('Math.max.bind(null, 3)', 'return x(2);'),
  'const a = {}; a.self = a; await pause(ctx); return a.self === a;',

  // Control flow.
  'const seen = []; for (let i = 0; i < 2; i++) { seen.push(() => i); await pause(ctx); } return seen.map((get) => get());',
  'const seen = []; for (const [key, n] of Object.entries({ b: 1, a: 2 })) { await pause(ctx); seen.push(key + n); } return seen;',
  'const seen = []; for (const key in { b: 1, a: 2 }) { await pause(ctx); seen.push(key); } return seen;',
  'let n = 0; outer: for (;;) { do { await pause(ctx); if (++n > 2) break outer; } while (n < 2); } return n;',
  'const seen = []; try { try { await pause(ctx); throw new Error("a"); } finally { await pause(ctx); seen.push(1); } } catch ({ message }) { seen.push(message); } return seen;',
  'const seen = []; [1, 2].forEach(async (n) => { await pause(ctx); seen.push(n); }); return seen.length;',
  'return Promise.all([1, 2].map(async (n) => { await pause(ctx); return 2 * n; }));',
  'return Promise.allSettled([pause(ctx).then(() => 1), Promise.reject("no")]);',
  'return Promise.race([pause(ctx).then(() => "slow"), "fast"]);',
  'return Promise.any([Promise.reject(1), pause(ctx).then(() => 2)]);',
  'return Promise.any([Promise.reject(1)]).catch((error) => error.errors);',
  'const seen = []; await pause(ctx).finally(() => seen.push(1)).then(() => seen.push(2)); return seen;',
  'const seen = []; Promise.resolve().then(() => seen.push(1)); seen.push(2); await null; return seen;',
  'return [1, 2].reduce(async (sum, n) => await sum + await pause(ctx).then(() => n), 0);',
  'let release; const gate = new Promise((resolve) => { release = resolve; }); pause(ctx).then(() => release(3)); return gate;',
  'return await { then(resolve) { resolve(5); } };',
  'const count = async (n) => n === 0 ? 0 : (await pause(ctx), 1 + await count(n - 1)); return count(3);',

  // Errors.
  { top: 'class Busy extends Error { constructor() { super("busy"); this.name = "Busy"; } }', body: 'try { throw new Busy(); } catch (error) { await pause(ctx); return [String(error), error instanceof Busy]; }' },
  'const error = new Error(); error.message = "a"; error.code = 1; return [error.message, error.code];',
  'const failure = new Failure("a"); failure.message = `b: ${failure.message}`; return [failure.message, failure.code];',
  { top: 'class Declined extends Failure { constructor() { super("declined"); this.name = "Declined"; this.reason = 7; } }', body: 'return ctx.retry(() => { throw new Declined(); }).catch((error) => [error instanceof Declined, error.name, error.reason]);' },
  'return new Failure("a", { cause: 1 }).cause;',
  'try { JSON.parse("{"); } catch (error) { return error.name; }',
  'try { throw "text"; } catch (thrown) { return thrown; }',

  // The standard library.
  { top: 'const DIGIT = /\\d/g;', body: 'return ["a1b2".replace(DIGIT, "#"), "a1b2".match(DIGIT), [..."1".matchAll(DIGIT)].length];' },
  { top: 'const WORD = /^\\w+$/;', body: 'return [WORD.test("a"), WORD.test("a"), WORD.exec(" ")];' },
  'const a = { list: [1], map: new Map([[1, new Set([2])]]) }; const b = structuredClone(a); b.list.push(2); return [a.list, b.list, [...b.map.get(1)]];',
  'const a = { n: 0.5, none: undefined }; a.self = a; const b = structuredClone(a); return [b.self === b, b.n, "none" in b];',
  'return JSON.parse(JSON.stringify({ b: [undefined], a: undefined, c: new Map() }));',
  'return [[10, 9, 1].sort(), [3, 1].toSorted(), [1, 2].toReversed(), [1, 2].with(0, 5)];',
  'return [[1, [2, [3]]].flat(2), [1, 2].flatMap((n) => [n, n]), [1, 2].at(-1), [1, 2].findLast((n) => n < 2)];',
  'return [Array.from({ length: 2 }, (unused, i) => i), new Array(2).fill(0), [...new Set([1, 1])]];',
  'return [Object.fromEntries([["a", 1]]), Object.hasOwn({ a: 1 }, "a"), Object.keys({ b: 1, 1: 2 })];',
  'return ["7".padStart(3, "0"), " a ".trim(), "a-b".split("-"), "aa".replaceAll("a", "b"), "ß".toUpperCase()];',
  'return ["b", "a2", "a1"].sort((a, b) => a.localeCompare(b));',
  'return [(1.005).toFixed(2), (255).toString(16), parseInt("12px"), Number("1e3"), 1e21 + ""];',
  'return [Math.round(-2.5), Math.trunc(-1.5), Math.sqrt(2), 2 ** -1, -7 % 3, 1 << 31, Math.imul(3, 4)];',
  'return [encodeURIComponent("a b/é"), String.raw`\\n${1}`, typeof null, null ?? 1, undefined?.a];',
  'const { a = 1, ...rest } = { b: 2 }; const [, second, ...others] = [1, 2, 3]; return [a, rest, second, others];',
  'return [...{ *[Symbol.iterator]() { yield 1; } }, ...new Uint8Array([257])];',
  'const value = {}; value.valueOf = () => 2; return value + 1;',
  'function Old() {} Old.prototype.toString = () => "old"; return `${new Old()}`;',
];

// These give another result in Netsplit, with this warning.
export const warned = [
  [{ top: 'const NONE = [];', fields: 'x = NONE;', body: 'return this.x === NONE;' }, /compares a constant with a copy/],
  [{ top: 'const NONE = new Map();', ...stored('NONE', 'return this.x !== NONE;') }, /compares a constant with a copy/],
  [{ top: 'const NONE = [];', fields: 'x = NONE;', body: 'this.x.push(1); return NONE;' }, /\.x holds a top-level constant/],
  [{ top: 'const START = { n: 0 };', fields: 'x = START;', body: 'this.x.n++; return START;' }, /\.x holds a top-level constant/],
  [{ fields: 'all = [{ n: 1 }]; x = null;', body: 'this.x = this.all[0]; await pause(ctx); return this.all.includes(this.x);' }, /by identity, but .* became two copies/],
  [{ fields: 'all = [{ n: 1 }]; x = null;', body: 'this.x = this.all[0]; await pause(ctx); this.x.n++; return this.all;' }, /are one object/],
  [{ fields: 'a = []; b = this.a;', body: 'this.a.push(1); return this.b;' }, /are one object/],
  [stored('Object.assign([], { total: 1 })', 'return this.x.total;'), /\.x has an extra/],
  [stored('Object.assign(new Map(), { key: 1 })', 'return this.x.key;'), /\.x has an extra/],
  [stored('Object.defineProperty({}, "a", { value: 1 })', 'return this.x.a;'), /non-enumerable/],
  [kept('new (class extends Map { get() { return 1; } })()', 'return this.x.get(0);'), /loses its subclass/],
  [stored('[new (class extends Array {})()]', 'return this.x[0].constructor === Array;'), /loses its subclass/],
  [stored('Object.freeze({ a: 1 })', 'return Object.isFrozen(this.x);'), /is frozen/],
  [kept('Object.create(null)', 'return "toString" in this.x;'), /has no prototype/],
  [kept('1', 'delete this.x; await pause(ctx); return Object.keys(this);'), /\.x is deleted/],
  [stored('new Map([["b", 1], ["a", 2]])', 'return this.x.keys().next().value;'), /depends on the order of \w+\.x/],
  [stored('new Map([["b", 1], ["a", 2]])', 'return [...this.x.values()].at(-1);'), /depends on the order/],
  [stored('new Map([["b", 1], ["a", 2]])', 'for (const [key] of this.x) return key;'), /depends on the order/],
  [stored('new Set([2, 1])', 'const ids = this.x; return [...ids].join();'), /depends on the order/],
  [stored('new Set([2, 1])', 'const [oldest] = this.x; return oldest;'), /depends on the order/],
  [stored('new Set([2, 1])', 'return Array.from(this.x)[0];'), /depends on the order/],
  [stored('{ ["k" + 2]: 1, ["k" + 1]: 2 }', 'return Object.keys(this.x)[0];'), /depends on the order/],
  [stored('{ ["k" + 2]: 1, ["k" + 1]: 2 }', 'return JSON.stringify(this.x);'), /depends on the order/],
  ['return ["a", "B"].sort((a, b) => a.localeCompare(b));', /localeCompare ignores locales/],
  ['return (1234).toLocaleString("en-US");', /toLocaleString ignores locales/],
  ['return 2 ** 1.5;', /a power is NaN/],
];

// These run in Node, but Netsplit reports this error.
export const refused = [
  ['return Date.now();', /use ctx.clock/],
  ['return Math.random();', /ctx.choose/],
  ['return Math.log(2);', /use integers/],
  ['return crypto.randomUUID();', /use ctx.uniqueId/],
  ['return performance.now();', /use ctx.clock/],
  ['return process.env.MODE;', /ctx.parameters/],
  ['return typeof new AbortController();', /option timeout/],
  ['return Buffer.from("a").length;', /use strings/],
  ['await new Promise((resolve) => setTimeout(resolve, 1));', /ctx.sleep/],
  ['setInterval(() => {}, 1).unref();', /ctx.every/],
  ['return new WeakMap().has({});', /use a Map/],
  ['return String(10n);', /without the n/],
  ['for await (const n of [1]) return n;', /use await in a loop/],
  ['this.other = 1;', /has no other/],
  [{ fields: '#n = 1;', body: 'return this.#n;' }, /rename it to n/],
  [{ fields: 'x;', body: '' }, /use null/],
  [stored('0.5', ''), /use Math.floor/],
  [stored('() => 1', ''), /only data/],
  [stored('pause(ctx)', ''), /await it/],
  [stored('new (class {})()', ''), /use a plain object/],
  [stored('new Map([[{}, 1]])', ''), /use a number, a string/],
  [stored('Symbol()', ''), /use a string/],
  [{ top: 'let n = 0;', body: 'return ++n;' }, /make n a field/],
  [{ top: 'const seen = new Map();', body: 'seen.set(1, 2);' }, /keep state in a role's fields/],
  [{ top: 'const A = /a/g;', body: 'return A.test("a");' }, /remove its flag g/],
];
