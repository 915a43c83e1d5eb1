// Translates a request to PostgREST into the SQL of one transaction, as a pure function of the
// catalog. It follows PostgREST 14 with the settings of Supabase. The first statement sets the
// role. The second does the work, and returns the number of rows, their total without the limit,
// and what a function has set. The last returns the body or the count, which a finding shows.

import { is_argument, names_in, parse_query, Rejection, unsupported } from './query.js';
import {
  checked_table,
  clock_value,
  literal,
  Missing,
  quoted,
  relationship,
  select_sql,
  where_sql,
} from './select.js';

/** @typedef {import('./select.js').Context} Context */
/** @typedef {import('./select.js').Source} Source */
/** @typedef {import('../../servers/catalog.mjs').SqlFunction} SqlFunction */
/** @typedef {import('./select.js').Row} Row */
/** @typedef {Record<string, string | undefined>} Preferences  from the header Prefer */
/** @typedef {{ method: string, url: URL, headers: Headers, body: string }} Request */
/** @typedef {{ role: string }} Claims */
/** @typedef {'SELECT' | 'INSERT' | 'UPDATE' | 'DELETE' | 'CALL'} Verb */
/**
 * @typedef {object} Action
 * @property {Verb} verb
 * @property {Source} source  the query of its result
 * @property {string} [sql]  the write or the call that yields the rows
 * @property {SqlFunction} [called]
 */
/**
 * @typedef {object} Translation
 * @property {string} sql
 * @property {Verb} verb
 * @property {string} [table]  its label
 * @property {string} role
 * @property {boolean} has_body
 * @property {boolean} is_single
 * @property {Preferences} preferences
 * @property {number} offset
 */

const row_max = 1000; // the default of Supabase
const known_preference = /^(return|resolution|missing|handling|max-affected)=|^count=e/;

/** @param {Request} request */
export const path_of = ({ url }) => decodeURIComponent(url.pathname.slice('/rest/v1/'.length));

/** @type {(body: string) => any} */
function parsed_body(body) {
  let value;
  try {
    value = JSON.parse(body);
  } catch {
    throw new Rejection(400, 'PGRST102', 'Empty or invalid json');
  }
  const rounded = body.match(/\d{16,}/g)?.find((digits) => !JSON.stringify(value).includes(digits));
  return rounded ? unsupported(`a JSON number with the digits ${rounded}`) : value;
}

/** @type {(value: unknown, type: string, base_type?: string) => string} PostgreSQL converts it. */
const value_sql = (value, type, base_type = type) =>
  clock_value(value, base_type) ??
  `(SELECT value FROM json_to_record(${literal(JSON.stringify({ value }))}) AS _(value ${type}))`;

/** @type {(context: Context, request: Request, preferences: Preferences) => Action} */
function table_action(context, request, preferences) {
  const { method, url, body } = request;
  const query = parse_query(path_of(request), [...url.searchParams]);
  /** @type {Row[]} */
  const rows = method === 'POST' || method === 'PATCH' ? [parsed_body(body) ?? []].flat() : [];
  const listed = names_in(url.searchParams.get('columns'));
  const names = [...(listed ?? Object.keys(rows[0] ?? {}))].sort();
  if (rows.some((row) => row !== Object(row))) unsupported('a row that is not an object');
  if (!listed && rows.some((row) => String(Object.keys(row).sort()) !== String(names)))
    throw new Rejection(400, 'PGRST102', 'All object keys must match');
  const samples = names.map((name) => [name, rows.find((row) => row[name] != null)?.[name]]);
  const conflict = names_in(url.searchParams.get('on_conflict'));
  const table = checked_table(context, query, Object.fromEntries(samples), conflict);
  const source = { query, table, alias: 't' };
  if (method === 'GET' || method === 'HEAD') return { verb: 'SELECT', source };

  /** @type {(row: Row, name: string) => string} */
  const cell = (row, name) => {
    if (!(name in row) && preferences.missing === 'default') return 'DEFAULT';
    const [{ type, base_type }] = table.columns.filter((one) => one.name === name);
    return value_sql(row[name], type, base_type);
  };
  // A statement that returns a column needs the privilege and a policy to read it.
  const returned = [
    ...[...query.columns, ...query.order].map(({ field }) => field.name),
    ...query.embedded.flatMap((one) => relationship(context, table, one).own),
    ...table.primary_key,
  ];
  const columns = returned.includes('*') ? ['*'] : [...new Set(returned)].map(quoted);
  const outputs =
    (preferences.return === 'representation' && columns.map((name) => `t.${name}`).join(', ')) ||
    '1';
  const result = {
    ...source,
    query: { ...query, filters: [], limit: undefined, offset: undefined },
  };
  /** @type {(verb: Verb, sql: string) => Action} */
  const write = (verb, sql) => ({ verb, source: result, sql: `${sql} RETURNING ${outputs}` });

  if (method === 'POST') {
    const tuples = rows.map((row) => `(${names.map((name) => cell(row, name)).join(', ')})`);
    const values =
      names.length > 0 && rows.length > 0
        ? `(${names.map(quoted).join(', ')}) VALUES ${tuples.join(', ')}`
        : `SELECT FROM generate_series(1, ${rows.length})`;
    const key = preferences.resolution ? (conflict ?? table.primary_key) : [];
    const upsert = conflict_sql(key, preferences.resolution === 'merge-duplicates' ? names : []);
    return write('INSERT', `INSERT INTO ${table.sql} AS t ${values}${upsert}`);
  }
  const verb =
    method === 'PATCH'
      ? 'UPDATE'
      : method === 'DELETE'
        ? method
        : unsupported(`the method ${method}`);
  if (query.limit !== undefined) unsupported(`limit() on ${verb.toLowerCase()}()`);
  if (verb === 'UPDATE' && (names.length === 0 || rows.length === 0))
    return { verb, source: result, sql: `SELECT ${outputs} FROM ${table.sql} t WHERE false` };
  if (query.filters.length === 0)
    throw new Rejection(400, '21000', `${verb} requires a WHERE clause`);
  const changes = names.map((name) => `${quoted(name)} = ${cell(rows[0], name)}`).join(', ');
  const head =
    verb === 'DELETE' ? `DELETE FROM ${table.sql} t` : `UPDATE ${table.sql} t SET ${changes}`;
  return write(verb, head + where_sql(source));
}

/** @param {string} name */
const setting = (name) => `nullif(current_setting('${name}', true), '')`;

/** @type {(key: string[], merged: string[]) => string} The status needs the merged rows. */
function conflict_sql(key, merged) {
  if (key.length === 0) return '';
  const changes = merged.map(quoted).map((name) => `${name} = EXCLUDED.${name}`);
  const count = `(coalesce(${setting('pgrst.merged')}::int, 0) + 1)::text`;
  const head = ` ON CONFLICT (${key.map(quoted).join(', ')}) DO`;
  if (merged.length === 0) return `${head} NOTHING`;
  return `${head} UPDATE SET ${changes} WHERE set_config('pgrst.merged', ${count}, true) <> ''`;
}

/** @type {(context: Context, name: string, keys: string[], has_body: boolean) => SqlFunction} */
function overload({ catalog, schema }, name, keys, has_body) {
  const named = catalog.functions.filter((one) => one.schema === schema && one.name === name);
  const matching = named.filter(
    ({ parameters }) =>
      parameters.every((one) => one.has_default || keys.includes(one.name)) &&
      keys.every((key) => parameters.some((one) => one.name === key)),
  );
  const takes_body = named.filter(
    ({ parameters: [first, second] }) =>
      has_body && !second && first?.name === '' && /^jsonb?$/.test(first.type),
  );
  const found = matching.length > 0 ? matching : takes_body;
  if (found.length > 1)
    throw new Rejection(
      300,
      'PGRST203',
      `Could not choose the best candidate function for ${name}`,
    );
  const label = schema === 'public' ? name : `${schema}.${name}`;
  if (found.length === 0)
    throw new Missing(`the function ${label}(${keys.join(', ')})`, { function: label });
  return found[0];
}

/** @type {(context: Context, request: Request) => Action} */
function call_action(context, request) {
  const { method, url, body } = request;
  const has_body = method === 'POST';
  if (!has_body && method !== 'GET' && method !== 'HEAD') unsupported(`${method} of a function`);
  const parameters = [...url.searchParams];
  const in_url = parameters.filter(([key, value]) => !has_body && is_argument(key, value));
  const others = parameters.filter((one) => !in_url.includes(one));
  const query = parse_query(path_of(request).slice('rpc/'.length), others);
  const given = has_body ? parsed_body(body || '{}') : Object.fromEntries(in_url);
  /** @type {Row} */
  const values = [given].flat()[0] ?? {};
  const called = overload(context, query.name, Object.keys(values), has_body);
  const inputs = called.parameters.flatMap(({ name, type, is_variadic }) => {
    if (name === '' && /^jsonb?$/.test(type) && has_body) return value_sql(given, type);
    if (!Object.hasOwn(values, name)) return [];
    const unlimited = type.replace(/^(character|bit)(?=\[|$)/, '$1 varying');
    const texts = url.searchParams.getAll(name);
    const in_text = is_variadic
      ? value_sql(texts, type)
      : (clock_value(values[name], type) ?? `${literal(String(values[name]))}::${unlimited}`);
    const value = has_body ? value_sql(values[name], unlimited) : in_text;
    return `${is_variadic ? 'VARIADIC ' : ''}${quoted(name)} := ${value}`;
  });
  const call = `${called.sql}(${inputs.join(', ')})`;
  const table = context.catalog.tables.find(({ oid }) => oid === called.table);
  if (table) checked_table({ ...context, schema: table.schema }, { ...query, name: table.name });
  const sql = called.returns === 'row' ? `SELECT * FROM ${call}` : `SELECT ${call} AS scalar`;
  return { verb: 'CALL', source: { query, table, alias: 't' }, sql, called };
}

/**
 * A statement that rolls the transaction back if the previous one has counted the wrong rows.
 * @type {(test: string, code: string, message: string, detail: string) => string}
 */
const count_check = (test, code, message, detail) =>
  `DO $$ DECLARE n int := current_setting('pgrst.count'); BEGIN IF n ${test} THEN ` +
  `RAISE '${message}' USING ERRCODE = '${code}', ` +
  `DETAIL = format('${detail} %s rows', n); END IF; END $$`;

export const not_single = 'Cannot coerce the result to a single JSON object';

/** @type {(request: Request, schema: string, claims: Claims, is_read_only: boolean) => string} */
function setup_sql(request, schema, claims, is_read_only) {
  // The other headers hold keys, or depend on the version of Node.js.
  const headers = [...request.headers].filter(
    ([name]) => !/^(authorization|apikey|x-client-info)$/.test(name),
  );
  const settings = {
    search_path: `${quoted(schema)}, public, extensions`,
    role: claims.role,
    'request.jwt.claims': JSON.stringify(claims),
    'request.method': request.method,
    'request.path': `/${path_of(request)}`,
    'request.headers': JSON.stringify(Object.fromEntries(headers)),
    ...(is_read_only && { transaction_read_only: 'on' }),
  };
  const calls = Object.entries(settings).map(
    ([name, value]) => `set_config('${name}', ${literal(value)}, true)`,
  );
  return `SELECT ${calls.join(', ')}`;
}

/**
 * Errors: Rejection, Unsupported and Missing.
 * @type {(catalog: Context['catalog'], request: Request, claims: Claims) => Translation}
 */
export function translate(catalog, request, claims) {
  const { method, headers } = request;
  const is_get = method === 'GET' || method === 'HEAD';
  const schema = headers.get(is_get ? 'accept-profile' : 'content-profile') ?? 'public';
  const preferred = headers.get('prefer')?.match(/[^,\s]+/g) ?? [];
  /** @type {Preferences} */
  const preferences = Object.fromEntries(preferred.map((one) => one.split('=')));
  for (const one of preferred) if (!known_preference.test(one)) unsupported(`Prefer: ${one}`);
  const content = headers.get('content-type') ?? 'application/json';
  if (request.body && !content.startsWith('application/json')) unsupported(`a body in ${content}`);
  const format = headers.get('accept') ?? '*/*';
  if (!/\*\/\*|application\/(vnd\.pgrst\.(object|array)|json)/.test(format))
    unsupported(`the format ${format}`);
  if (headers.has('range')) unsupported('the header Range');
  if (schema === 'auth') unsupported('the schema auth, which is not exposed,');

  const is_call = path_of(request).startsWith('rpc/');
  const context = { catalog, schema, row_max: is_get || is_call ? row_max : undefined };
  const { verb, source, sql, called } = is_call
    ? call_action(context, request)
    : table_action(context, request, preferences);
  const is_write = verb !== 'SELECT' && verb !== 'CALL';
  const has_rows = !is_write || preferences.return === 'representation';
  const has_body = has_rows && called?.returns !== 'void';
  const is_single = format.includes('vnd.pgrst.object');
  const is_read_only = is_get || (called !== undefined && called.volatility !== 'volatile');

  const from = sql ? 'source' : (source.table?.sql ?? '');
  const page = has_rows ? select_sql(context, source, from) : 'SELECT FROM source';
  const unlimited = { ...source, query: { ...source.query, limit: undefined, offset: undefined } };
  const total =
    preferences.count && !is_write
      ? `(SELECT count(*) FROM (${select_sql({ catalog, schema }, unlimited, from)}) _)`
      : 'NULL';
  const list = `json_agg(page.${called && called.returns !== 'row' ? 'scalar' : '*'})`;
  const json =
    is_single || called?.returns_set === false
      ? `coalesce(${list} -> 0, 'null')`
      : `coalesce(${list}, '[]')`;
  const body = format.includes('nulls=stripped') ? `json_strip_nulls(${json})` : json;
  const outputs = [
    `set_config('pgrst.count', count(*)::text, true)`,
    total,
    ...['pgrst.merged', 'response.status', 'response.headers'].map(setting),
    `set_config('pgrst.body', (${has_body ? body : "'null'"})::text, true) <> ''`,
  ];
  const statements = [
    setup_sql(request, schema, claims, is_read_only),
    `${sql ? `WITH source AS (${sql}) ` : ''}SELECT ${outputs.join(', ')} FROM (${page}) page`,
  ];
  if (is_single && !is_read_only)
    statements.push(count_check('<> 1', 'PG116', not_single, 'The result contains'));
  const affected_max = parseInt(preferences['max-affected'] ?? '');
  if (
    preferences.handling === 'strict' &&
    affected_max >= 0 &&
    verb !== 'INSERT' &&
    !is_read_only
  ) {
    const message = 'Query result exceeds max-affected preference constraint';
    statements.push(count_check(`> ${affected_max}`, 'PG124', message, 'The query affects'));
  }
  const last = has_rows ? `${setting('pgrst.body')} AS data` : `${setting('pgrst.count')} AS count`;
  statements.push(`SELECT ${last}`);
  const [table, offset] = [source.table?.label, source.query.offset ?? 0];
  return {
    sql: statements.join('; '),
    verb,
    table,
    role: claims.role,
    has_body,
    is_single,
    preferences,
    offset,
  };
}
