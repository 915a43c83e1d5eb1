// Turns what a trial has observed into amendments of its draft. A needed amendment supplies something
// that the handler has missed. Any other is a guess, which stays only if the handler gets further.

import { row_count } from '../process/postgrest/response.js';
import { event_type } from './guessed_events.mjs';
import { add_row, is_insert, missing_sql, rows_sought } from './guessed_rows.mjs';
import {
  email,
  future,
  later,
  plain,
  secret,
  value_for_issue,
  value_named,
  values_of_types,
  variable_named,
} from './guessed_values.mjs';
import { is_number, placeholder, placeholder_id } from './initial_rows.mjs';

/** @typedef {import('../servers/catalog.mjs').Table} Table */
/** @typedef {import('./source_text.mjs').Draft} Draft */
/** @typedef {import('./trial.mjs').Outcome} Outcome */
/** @typedef {import('../process/trial.js').Note} Note */
/** @typedef {import('../process/trial.js').Path} Path */
/** @typedef {{ key: string, is_needed: boolean, apply: (draft: Draft) => void }} Amendment */
/**
 * `words` are the names and strings in the project's own code.
 * @typedef {import('./trial.mjs').Trial & { words: Set<string> } &
 *   Pick<import('./trial_database.mjs').TrialDatabase, 'catalog' | 'function_bodies'>} Evidence
 */

const standard_header = /^(svix-|webhook-|stripe-signature$)/;
const inputs = ['body', 'headers', 'params', 'query', 'user', 'objects', 'responses', 'results'];
/** @type {Record<string, unknown>} What each probe expects. */
const expected_values = { Date: future, JSON: '{}', boolean: true, object: {} };

/** @type {(value: any, path: Path) => [Path, unknown][]} */
const leaves_in = (value, path) =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([name, one]) =>
        leaves_in(one, [...path, Array.isArray(value) ? Number(name) : name]),
      )
    : [[path, value]];
/** @type {(draft: Record<string, any>, sections?: string[]) => [Path, unknown][]} */
const leaves = (draft, sections = inputs) =>
  sections.flatMap((name) => leaves_in(draft[name], [name]));
/** @type {(draft: any, path: Path) => any} */
const value_at = (draft, path) => path.reduce((part, name) => part?.[name], draft);
/** @param {Path} path */
const name_in = (path) => String(path.findLast((name) => typeof name === 'string'));

/** @type {(draft: any, path: Path, value: unknown) => void} Without a value, it removes the field. */
function put(draft, path, value) {
  const parent = path
    .slice(0, -1)
    .reduce(
      (part, name) => (typeof part[name] === 'object' ? part[name] : (part[name] = {})),
      draft,
    );
  const is_text =
    /^(env|headers|params|query)$/.test(`${path[0]}`) ||
    (path[0] === 'objects' && path[2] === 'metadata');
  const name = path[path.length - 1];
  if (value === undefined) delete parent[name];
  else
    parent[name] =
      is_text && typeof value !== 'string' ? JSON.stringify(value) : structuredClone(value);
}

/** @type {(is_needed: boolean, what: unknown[], apply: Amendment['apply']) => Amendment} */
const amendment = (is_needed, what, apply) => ({ key: JSON.stringify(what), is_needed, apply });
/** @type {(is_needed: boolean, path: Path, value: unknown) => Amendment} */
const setting = (is_needed, path, value) =>
  amendment(is_needed, [path, value], (draft) => put(draft, path, value));

/** @type {(table: Table, row: Record<string, unknown>) => Amendment} */
const adding = (table, row) =>
  amendment(true, [table.label, row], (draft) => add_row(draft.rows, table, row));

/** @type {(is_needed: boolean, draft: Draft, old: unknown, value: (path: Path) => unknown) => Amendment[]} */
function replacing(is_needed, draft, old, value) {
  const changes = leaves(draft)
    .filter(([, one]) => one === old)
    .map(([path]) => /** @type {const} */ ([path, value(path)]));
  if (changes.length === 0) return [];
  return [amendment(is_needed, changes, (next) => changes.forEach((one) => put(next, ...one)))];
}

/** @type {(header: string, evidence: Evidence) => Amendment} The header has the signature. */
const as_webhook = (header, { words }) =>
  amendment(true, ['webhook', header === 'stripe-signature'], (draft) => {
    const kind = header === 'stripe-signature' ? 'stripe' : 'provider';
    Object.assign(draft, { kind, body: {}, headers: {}, user: undefined });
    if (!standard_header.test(header))
      draft.signature = { header, hash: 'sha256', secret: 'whsec_test' };
    if (kind !== 'stripe') return;
    draft.types = [...words].filter((word) => event_type.test(word));
    const sells_once = ![...words].some((word) => /subscription/i.test(word));
    if (sells_once && draft.types.some((type) => type.startsWith('checkout')))
      draft.objects['checkout.session'] = { metadata: {}, mode: 'payment', subscription: null };
  });

/** @type {(evidence: Evidence, name: string) => Amendment[]} */
function for_header(evidence, name) {
  const { kind, headers } = evidence.draft;
  if (standard_header.test(name) || /signature|hmac/.test(name))
    return kind === 'endpoint' || name === 'stripe-signature' ? [as_webhook(name, evidence)] : [];
  if (kind === 'stripe' || name in headers || /^(content-|cookie|host)/.test(name)) return [];
  if (name.includes('idempoten')) return [setting(true, ['headers', name], 'key_1')];
  const value = /secret|key|token/.test(name) ? secret : `${plain(name)}_1`;
  return [setting(false, ['headers', name], name === 'authorization' ? `Bearer ${secret}` : value)];
}

/** @type {(evidence: Evidence, note: Note) => Amendment[]} */
function for_read(evidence, { path = [], value }) {
  const { draft, catalog } = evidence;
  const [section, name] = [path[0], name_in(path)];
  if (section === 'headers') return for_header(evidence, name);
  if ((value ?? value_at(draft, path) ?? undefined) !== undefined || /^errors?$/.test(name))
    return [];
  if (section === 'env') {
    if (!variable_named(name, {})) return [setting(false, path, 'test')];
    return [amendment(true, path, (next) => put(next, path, variable_named(name, next.env)))];
  }
  const invented = value_named(catalog, name === 'client_reference_id' ? 'userId' : name);
  if (section === 'objects') {
    const is_metadata = path.length === 4 && path[2] === 'metadata';
    if (name === 'client_reference_id') return [setting(true, path, String(invented))];
    return is_metadata || path.length === 3 ? [setting(is_metadata, path, invented)] : [];
  }
  if (!inputs.includes(`${section}`) || (section === 'body' && draft.kind === 'stripe')) return [];
  return [setting(/^(body|params|user)$/.test(`${section}`), path, invented)];
}

/** @type {(evidence: Evidence, outcome: Outcome, note: Note) => Amendment[]} */
function for_comparison({ draft }, { notes }, { value, other }) {
  if (value === other || other === '') return [];
  if (value === 'price_1' && /^price_/.test(other) && !Object.values(draft.env).includes(value))
    return ['checkout.session', 'subscription', 'invoice'].map((kind) => ({
      ...setting(true, ['objects', kind, 'price'], other),
      key: `price of ${kind}`,
    }));
  const is_invented = leaves(draft).some(
    ([path, one]) => one === value && one === `${name_in(path)}_1` && !/id_1$/i.test(value),
  );
  const of_stripe = notes.filter(
    (one) => one.path?.[0] === 'objects' && one.path.length === 3 && one.value === value,
  );
  const replacements = replacing(is_invented, draft, value, () => other);
  return [
    ...replacements.map((one) => (is_invented ? { ...one, key: `compared ${value}` } : one)),
    ...of_stripe.map(({ path = [] }) => setting(false, path, other)),
  ];
}

/** @type {(evidence: Evidence, outcome: Outcome, note: Note) => Amendment[]} */
function for_note(evidence, outcome, note) {
  const { draft, catalog } = evidence;
  const { kind, path = [], value, other } = note;
  if (kind === 'reached' || kind === 'unknown') return [];
  if (kind === 'read') return for_read(evidence, note);
  if (kind === 'equal') return for_comparison(evidence, outcome, note);

  if (kind === 'createHmac')
    return draft.signature
      ? [setting(true, ['signature', 'hash'], other), setting(true, ['signature', 'secret'], value)]
      : [];
  if (kind === 'issue') {
    const usual =
      path[0] === 'env'
        ? (variable_named(name_in(path), draft.env) ?? 'test')
        : value_named(catalog, name_in(path));
    const is_input = path.length > 1 && [...inputs, 'env'].includes(`${path[0]}`);
    return is_input
      ? [setting(true, path, value_for_issue(value, usual, value_at(draft, path)))]
      : [];
  }
  if (kind === 'isArray')
    return replacing(true, draft, value, () => [`${value}`.replace(/_1$/, '_item_1')]);
  if (!/_1$/.test(value)) return [];
  // Metadata holds a list or an object only as JSON.
  return replacing(true, draft, value, (own) =>
    kind === 'JSON' && /s$/.test(name_in(own)) ? '[]' : (expected_values[kind] ?? 5),
  );
}

/** @type {(evidence: Evidence, error: Record<string, string | undefined>) => Amendment[]} */
function for_rejection({ draft, catalog }, { code, message = '', detail = '', constraint }) {
  const key = catalog.tables
    .flatMap((one) => one.foreign_keys)
    .find(({ name }) => name === constraint);
  const parent = catalog.tables.find(({ oid }) => oid === key?.parent);
  if (code === '23503' && key && parent) {
    const values = /\)=\((.*)\) is not present/.exec(detail)?.[1].split(', ');
    const columns = key.parent_columns.flatMap((name) =>
      parent.columns.filter((one) => one.name === name),
    );
    const row = Object.fromEntries(
      columns.map((column, i) => {
        const value = values?.[i] ?? placeholder(catalog, parent, column, 1);
        return [column.label, is_number(column) ? Number(value) : value];
      }),
    );
    return [adding(parent, row)];
  }
  if (code === '23505' && draft.kind === 'endpoint')
    return [setting(false, ['has_distinct_bodies'], true)];
  const [, type, value] =
    /^invalid input (?:syntax for type|value for enum) (\S+).*?: "(.*)"$/.exec(message) ?? [];
  const choices = catalog.tables
    .flatMap(({ columns }) => columns)
    .find((one) => one.type === type)?.choices;
  return type
    ? replacing(true, draft, value, () => values_of_types[type] ?? choices?.[0] ?? value)
    : [];
}

/** @type {(evidence: Evidence, sql: string) => string} The code of the functions that the statement calls. */
const function_text = ({ catalog, function_bodies }, sql) =>
  catalog.functions
    .flatMap(({ name }) =>
      sql.replaceAll('"', '').includes(`${name}(`) ? function_bodies[name] : [],
    )
    .join();

/** @type {(evidence: Evidence, outcome: Outcome) => Table[]} The database rejected an INSERT into each. */
const rejecting_tables = ({ catalog }, { queries }) =>
  queries
    .filter(({ statement, reply }) => reply.error && is_insert(statement))
    .flatMap(({ statement }) => [...rows_sought(catalog, statement).keys()]);

/** @type {(evidence: Evidence, outcome: Outcome, query: Outcome['queries'][0], rejecting: Table[]) => Amendment[]} */
function for_query(evidence, { grown }, { statement, reply }, rejecting) {
  const { catalog, draft } = evidence;
  const code = function_text(evidence, statement.sql);
  const words = code.split(/\W+/);
  // A function may read the fields of the items in a JSON argument.
  const fields = (code.match(/(?<=->> ?')\w+/g) ?? []).map((name) => [
    name,
    value_named(catalog, name),
  ]);
  const items = leaves(draft).filter(
    ([, value]) => fields.length > 0 && /_item_1$/.test(`${value}`),
  );
  const is_miss = statement.is_one_request
    ? row_count(reply) === 0
    : / 0$/.test(reply.results.at(-1)?.tag ?? '');
  const is_failed_lookup =
    is_miss && (reply.error?.code ?? 'PG116') === 'PG116' && !is_insert(statement);
  const sought = is_failed_lookup ? [...rows_sought(catalog, statement)] : [];
  const rows = sought.filter(([, row], i) => i === 0 || Object.keys(row).length > 0);
  for (const table of catalog.tables)
    if (table.kind === 'table' && words.includes(table.name)) rows.push([table, {}]);
  return [
    ...(reply.error ? for_rejection(evidence, reply.error) : []),
    ...items.map(([path]) => setting(true, path, Object.fromEntries(fields))),
    // A handler that adds the row itself has only looked for a duplicate. An initial row would then
    // hide races, so it is only a guess if the database has rejected the handler's own row.
    ...rows
      .filter(([{ label }]) => !grown.includes(label))
      .map(([table, row]) => ({
        ...adding(table, row),
        is_needed: !rejecting.includes(table),
      })),
  ];
}

/** @type {(evidence: Evidence, outcome: Outcome) => Amendment[]} The handler may need more than a default. */
function column_guesses(evidence, { notes, queries }) {
  const { catalog, rows, words, draft } = evidence;
  const code = queries.map(({ statement }) => function_text(evidence, statement.sql)).join();
  const names = new Set([...words, ...(code.match(/\w+/g) ?? [])].map(plain));
  return catalog.tables.flatMap((table) =>
    table.columns.flatMap((column) => {
      const { label, base_type } = column;
      const present = rows[table.label]?.[0]?.[label];
      const is_balance = is_number(column) && /balance|credit|stock|quantity|capacity/i.test(label);
      if (present === undefined || draft.rows[table.label]?.[0][label] !== undefined) return [];
      if (!is_balance && !names.has(plain(label))) return [];
      const values = notes
        .filter(({ kind, value }) => kind === 'equal' && value === present)
        .map(({ other }) => other);
      values.push(...(column.choices ?? []).slice(0, 4).filter((one) => one !== present));
      if (base_type === 'bool') values.push(!present);
      else if (is_number(column) && /amount|total|price/i.test(label))
        values.push(1000, 10); // as paid
      else if (is_balance || (is_number(column) && !present && !/id$/i.test(label)))
        values.push(100);
      else if (
        base_type.startsWith('timestamp') &&
        /expir|end|until|start|due|deadline|(?<!up)date/i.test(label)
      )
        values.push(future);
      else if (present === null)
        values.push(
          /id$/i.test(label) ? value_named(catalog, label) : placeholder(catalog, table, column, 1),
        );
      return values.map((value) =>
        amendment(false, [table.label, label, value], (next) => {
          if (!next.rows[table.label]) add_row(next.rows, table, {});
          for (const row of next.rows[table.label]) row[label] = value;
        }),
      );
    }),
  );
}

/** @type {(evidence: Evidence) => Amendment} */
const signing_in = ({ catalog }) =>
  amendment(false, ['user'], (next) => {
    next.user = { id: String(value_named(catalog, 'userId')), email };
    delete next.headers.authorization;
  });

/** @type {(evidence: Evidence, outcome: Outcome) => Amendment[]} No observation points to these. */
function blind_guesses({ draft, catalog }, { queries, calls, is_success }) {
  const { kind, signature, env } = draft;
  const own = leaves(draft, ['body', 'params', 'query', 'objects', 'user']).filter(
    ([path]) => path.join() !== 'user,id',
  );
  const invented = own.filter(([, value]) => calls > 0 && /_1$/.test(`${value}`));
  const tables = queries.flatMap(({ statement }) => [...rows_sought(catalog, statement).keys()]);
  const values = [5, future, ...tables.map((table) => placeholder_id(table, 1))];
  const secrets = Object.keys(env).filter((name) => kind !== 'endpoint' && name.includes('SECRET'));
  const formats = signature ? { encoding: 'base64', prefix: `${signature.hash}=` } : {};
  return [
    ...secrets.map((name) => setting(false, ['env', name], 'whsec_test')),
    ...Object.entries(formats).map(([name, value]) => setting(false, ['signature', name], value)),
    // An interval must end after its start.
    ...own.filter(([, value]) => value === future).map(([path]) => setting(false, path, later)),
    // A request that succeeds keeps the fields that the handler reads, because NULL equals nothing.
    ...[...(is_success ? [] : own), ...leaves(draft, ['env'])].map(([path]) =>
      setting(false, path, undefined),
    ),
    ...invented.flatMap(([, old]) =>
      values.flatMap((value) => replacing(false, draft, old, () => value)),
    ),
  ];
}

/** @type {(draft: Draft) => Amendment[]} Each of these leaves out one row. */
export const row_removals = ({ rows }) =>
  Object.entries(rows).flatMap(([table, list]) =>
    list.map((row) =>
      amendment(false, ['without', table, row], (next) => {
        next.rows[table] =
          next.rows[table]?.filter((one) => JSON.stringify(one) !== JSON.stringify(row)) ?? [];
        if (next.rows[table].length === 0) delete next.rows[table];
      }),
    ),
  );

/** @type {(draft: Draft, outcome: Outcome, index: number) => boolean} A user's second request may be declined. */
export const is_declined = ({ kind }, { status = 500, is_success }, index) =>
  kind === 'endpoint' && index > 0 && !is_success && status < 500;

/** @type {(evidence: Evidence, outcome: Outcome) => Amendment[]} For an address or a table that is unknown. */
export function for_refusal({ draft, catalog }, { error = '', notes }) {
  const unknown = notes.find(({ kind }) => kind === 'unknown')?.value;
  const create = (/** @type {Draft} */ next) => next.sql.push(...missing_sql(catalog, unknown));
  if (unknown?.table) return [amendment(true, [unknown.table, draft.sql.length], create)];
  const route = /responses: \{ "([^"]+)"/.exec(error)?.[1];
  if (!route) return [];
  // The addresses of other services may hold generated ids.
  const general = route.includes('://')
    ? route.replace(/\/(\w+_\d+|[\da-f-]{36})(?=\/|$)/g, '/*')
    : route;
  return [setting(true, ['responses', general], { id: 'id_1' })];
}

/** @type {(evidence: Evidence) => Amendment[]} The likelier guesses come first. */
export function amendments_for(evidence) {
  const { draft, outcomes } = evidence;
  return outcomes.flatMap((outcome, i) => {
    if (is_declined(draft, outcome, i)) return [];
    const rejecting = rejecting_tables(evidence, outcome);
    const missed = outcome.queries.flatMap((one) => for_query(evidence, outcome, one, rejecting));
    const observed = [
      ...for_refusal(evidence, outcome),
      ...outcome.notes.flatMap((note) => for_note(evidence, outcome, note)),
      ...missed,
    ];
    if (outcome.is_success && outcome.effects.size > 0 && !outcome.error && missed.length === 0)
      return observed.filter(({ is_needed }) => is_needed);
    return [
      ...(draft.kind === 'endpoint' ? [signing_in(evidence)] : []),
      ...observed,
      ...row_removals(draft),
      ...column_guesses(evidence, outcome),
      ...blind_guesses(evidence, outcome),
    ];
  });
}
