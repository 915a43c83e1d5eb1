// Takes the place of the test file while `new` tries a draft of it (test_file/trial.mjs). It notes
// which inputs the project's code misses, and what that code expects of the inputs that it has.

import project from 'netsplit:data';
import { process } from './globals.js';
import { host } from './host.js';
import { hmac, signedInUser, stub, test } from './replacements.js';
import { is_in_package, packages_in } from './sites.js';

/** @typedef {(string | number)[]} Path  of a value in the draft */
/**
 * @typedef {object} Note
 * @property {string} kind  "read", "issue", "unknown", "reached", or the kind of a probe
 * @property {Path} [path]
 * @property {any} [value]
 * @property {any} [other]
 */

const { source, replace, data } = netsplitRunner.ask({ wants_draft: true });
/** @type {Set<string>} */
const notes = new Set();
/** @param {Note} one */
const note = (one) => void notes.add(JSON.stringify(one, (name, value) => value ?? null));
/** @type {WeakMap<object, Path>} */
const paths = new WeakMap();
/** @type {Map<string, any>} */
const first_operands = new Map();
const variables_of_packages = /^(NEXT_PUBLIC_SUPABASE|UPSTASH_REDIS_REST|CLERK_WEBHOOK)/;

/** @type {(path: Path, key: string) => boolean} A package also looks for what is optional. */
function is_needed(path, key) {
  if (!is_in_package()) return true;
  if (path[0] === 'headers') return /signature/.test(key);
  return (
    path[0] === 'env' &&
    (variables_of_packages.test(key) ||
      packages_in().some((name) => /^(@t3-oss|envalid)/.test(name)))
  );
}

/** @type {(value: any, path: Path) => any} */
function watched(value, path) {
  if (typeof value !== 'object' || value === null) return value;
  if (value._route) path = ['responses', value._route];
  else if (value.object === 'event' && path[0] === 'body') path = ['event'];
  else if (data.stripe_kinds.includes(value.object)) path = ['objects', value.object];
  else if (path.at(-1) === 'subscription_details') path = ['objects', 'subscription'];
  /** @type {Map<unknown, unknown>} */
  const members = new Map();
  const proxy = new Proxy(value, {
    get(target, key) {
      const member = target[key];
      if (typeof key === 'symbol' || /^(then|toJSON|_.*)$/.test(key)) return member;
      const own = [...path, Array.isArray(target) ? 0 : key];
      if (typeof member === 'object' && member !== null)
        return members.getOrInsertComputed(member, () => watched(member, own));
      if (
        !Array.isArray(target) &&
        typeof member !== 'function' &&
        (member ?? is_needed(path, key)) !== false
      )
        note({ kind: 'read', path: own, value: member });
      return member;
    },
  });
  paths.set(proxy, path);
  return proxy;
}

/** @type {(schema: any, value: any) => void} The schema is one of zod. */
function note_issues(schema, value) {
  for (const name of value === process.env ? Object.keys(schema.shape ?? {}) : [])
    if (!schema.shape[name].safeParse(undefined).data) note({ kind: 'read', path: ['env', name] });
  for (const issue of schema.safeParse(value).error?.issues ?? []) {
    const start = paths.get(value) ?? (/^[A-Z_\d]+$/.test(issue.path[0]) ? ['env'] : undefined);
    if (start) note({ kind: 'issue', path: [...start, ...issue.path], value: issue });
  }
}

/** @type {(kind: string, first: any, value: any) => void} */
function probe(kind, first, value) {
  if (kind === 'parse') return note_issues(first, value);
  if (kind === 'branch' || (typeof value !== 'string' && typeof value !== 'number')) return;
  if (kind === 'get' && !(first instanceof Map)) {
    const is_query = first instanceof URLSearchParams;
    if (is_query || !/^[A-Z_\d]+$/.test(`${value}`))
      note({
        kind: 'read',
        path: is_query ? ['query', value] : ['headers', `${value}`.toLowerCase()],
      });
  } else if (kind === 'get' || kind === 'has') {
    if (typeof first === 'string' && value === 0) return note({ kind: 'isArray', value: first });
    const is_collection = first instanceof Map || first instanceof Set;
    const keys = Array.isArray(first)
      ? first
      : is_collection
        ? [...first.keys()]
        : Object.keys(first);
    for (const other of typeof first === 'object' ? keys.slice(0, 8) : [])
      if (typeof other === 'string') note({ kind: 'equal', value, other });
  } else if (kind !== 'equal') {
    note({ kind, value, other: first });
  } else if (typeof first === 'string' && typeof value === 'string') {
    note({ kind, value: first, other: value });
    note({ kind, value, other: first });
  }
}

const { netsplitEnter: enter, JSON: real_json } = /** @type {any} */ (globalThis);
let incoming_body = '';
Object.assign(globalThis, {
  /** @type {(place: string, kind: string, index: number, value: unknown) => unknown} */
  netsplitProbe(place, kind, index, value) {
    note({ kind: 'reached', value: place });
    try {
      if (index === 0) first_operands.set(place, value);
      else probe(kind, first_operands.get(place), value);
    } catch {
      // The operand is not what the method's name has suggested.
    }
    return value;
  },
  /** @param {unknown[]} mark */
  netsplitEnter(mark) {
    note({ kind: 'reached', value: mark.join() });
    return enter(mark);
  },
  JSON: Object.assign(Object.create(real_json), {
    /** @type {(text: string, reviver?: (key: string, value: any) => any) => any} */
    parse(text, reviver) {
      const value = real_json.parse(text, reviver);
      if (String(text) === incoming_body) return watched(value, ['body']);
      return value?._route || (typeof value?.object === 'string' && packages_in()[0])
        ? watched(value, [])
        : value;
    },
  }),
});

// The code may take an invented string for an object or a list.
for (const name of project.member_names) {
  const kind = name in [] ? 'isArray' : name in Number.prototype ? 'number' : 'object';
  /** @this {string} */
  function get() {
    if (this.endsWith('_1') && is_needed([], name)) note({ kind, value: this });
  }
  Object.defineProperty(String.prototype, name, { get, configurable: true });
}

/** @type {(text: string, own_stub?: typeof stub) => any} */
const evaluated = (text, own_stub = stub) =>
  new Function('hmac', 'signedInUser', 'stub', `return {\n${text}\n}`)(
    hmac,
    signedInUser,
    own_stub,
  );

Object.assign(project, data);
process.env = watched(process.env, ['env']);
test.options = { ...evaluated(source), replace: {} };
for (const [name, line] of replace)
  Object.assign(
    test.options.replace,
    evaluated(line, (result = {}) => stub(watched(result, ['results', name]))),
  );
for (const [route, response] of Object.entries(test.options.responses ?? {}))
  response._route = route;
for (const request of test.options.requests ?? []) {
  // A column may also hold the text of an empty object.
  if (JSON.stringify(request.body) === '{}') request.body = '{ }';
  request.user = watched(request.user, ['user']);
}
test.trial = {
  /** @type {(body: string, params: object) => object} */
  watch(body, params) {
    incoming_body = body;
    return watched(params, ['params']);
  },
  /** @param {any} request  of Node.js */
  watch_node_request(request) {
    const query = {
      ...Object.fromEntries(new URL(request.url, 'https://example.com').searchParams),
      ...request.query,
    };
    for (const [name, value] of Object.entries({ headers: request.headers, query }))
      Object.defineProperty(request, name, { value: watched(value, [name]), writable: true });
  },
  finish() {
    for (const value of host.latest_request?.report.unknown ?? []) note({ kind: 'unknown', value });
    if (notes.size > 0) netsplitRunner.ask({ notes: [...notes] });
    notes.clear();
  },
};
