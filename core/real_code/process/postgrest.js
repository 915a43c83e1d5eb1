// The subset of PostgREST that supabase-js commonly uses. As in PostgREST, each request is one statement.

import project from 'netsplit:data';
import { execute } from './connection.js';
import { host, refuse, replace_advice, shown, site_of } from './host.js';
import { call_procedure } from './postgrest_procedures.js';
import { items_of, query_of, unquoted } from './postgrest_query.js';
import { new_row, PostgrestError, table_of, throw_failure, to_stored, Unsupported, unsupported_query } from './postgrest_values.js';

/** @typedef {import('../project/prisma_schema.mjs').Model} Model */
/** @typedef {import('./connection.js').Scope} Scope */
/** @typedef {Record<string, any>} Row */
/** @typedef {Record<string, string | undefined>} Preferences  from the header Prefer */

// The client sends a request only when it is awaited, but it makes the URL while the user's code is on
// the stack. The fragment, which no server ever sees, carries that site.
if (project.uses_supabase) {
  globalThis.URL = new Proxy(URL, {
    construct(target, given, subclass) {
      const url = Reflect.construct(target, given, subclass);
      const site = /\/rest\/v1\/[^#]+$/.test(given[0]) && site_of(url.pathname.includes('/rpc/') ? 'rpc' : 'from');
      if (site) url.hash = encodeURIComponent(JSON.stringify(site));
      return url;
    },
  });
}

/** @type {(table: Model, url: URL, columns: string[], preferences: Preferences) => { columns: string[], set?: object } | undefined} */
function conflict_clause(table, url, columns, { resolution }) {
  const wanted = url.searchParams.get('on_conflict')?.split(',').map((name) => unquoted(name.trim())) ?? table.primary_key;
  if (!resolution || !wanted) return undefined;
  if (!Object.values(table.keys).some((key) => String([...key].sort()) === String([...wanted].sort()))) {
    if (table.has_all_keys) PostgrestError.throw('42P10', 'there is no unique or exclusion constraint matching the ON CONFLICT specification');
    unsupported_query(`an upsert on ${wanted} without that unique key`, `add it to the test file: unique: { ${table.name}: ${JSON.stringify([wanted])} }`);
  }
  return { columns: wanted, set: resolution === 'merge-duplicates' ? Object.fromEntries(columns.map((column) => [column, { excluded: true }])) : undefined };
}

/** @type {(table: Model, url: URL, body: Row | Row[], preferences: Preferences) => object} */
function insertion(table, url, body, preferences) {
  const given = [body].flat();
  const columns = url.searchParams.has('columns') ? items_of(url.searchParams.get('columns') ?? '').map(unquoted) : Object.keys(given[0] ?? {});
  // In a bulk insert, a column that only other rows have is null, unless the request prefers defaults.
  const missing = preferences.missing === 'default' ? undefined : null;
  const rows = given.map((row) => new_row(table, Object.fromEntries(columns.flatMap((column) =>
    column in row || missing === null ? [[column, row[column] ?? null]] : []))));
  const onConflict = conflict_clause(table, url, columns, preferences);
  const keys = rows.map((row) => onConflict?.columns.map((column) => row[column] ?? null) ?? []).filter((key) => !key.includes(null)).map((key) => JSON.stringify(key));
  if (onConflict?.set && new Set(keys).size < keys.length) PostgrestError.throw('21000', 'ON CONFLICT DO UPDATE command cannot affect row a second time');
  return { rows, onConflict };
}

/** @type {(scope: Scope, name: string, request: import('./network.js').Outgoing) => Promise<Response>} */
async function table_response(scope, name, { method, url, headers, body }) {
  const table = table_of(name);
  /** @type {Preferences} */
  const preferences = Object.fromEntries((headers.get('prefer') ?? '').split(',').filter(Boolean).map((one) => one.trim().split('=')));
  const unknown = Object.keys(preferences).find((key) => !['return', 'count', 'resolution', 'missing'].includes(key));
  if (unknown || /csv|plan|geo|nulls=/.test(headers.get('accept') ?? '')) unsupported_query(`the ${unknown ? `preference ${unknown}` : `format ${headers.get('accept')}`}`);
  const is_single = Boolean(headers.get('accept')?.includes('vnd.pgrst.object'));
  const is_read = method === 'GET' || method === 'HEAD';
  const has_rows = method === 'GET' || preferences.return === 'representation';
  const { statement, shape } = query_of(table, [...url.searchParams], has_rows || is_read ? url.searchParams.get('select') ?? '*' : '');
  const { where, limit, offset = 0 } = statement;
  /** @type {(message: string, fields: object) => Promise<any>} */
  const write = (message, fields) => {
    if (limit !== undefined) unsupported_query(`limit() on ${message.toLowerCase()}()`);
    if (message !== 'Insert' && where.length === 1) PostgrestError.throw('21000', `${message.toUpperCase()} requires a WHERE clause`);
    return execute(scope, message, { ...statement, ...fields, result: has_rows ? 'rows' : 'count', exactlyOne: is_single || undefined });
  };
  const changes = method === 'PATCH' ? Object.entries(JSON.parse(body)).map(([column, value]) => [column, { to: to_stored(table, column, value) }]) : [];
  const result = is_read ? await execute(scope, 'Select', { ...statement, ...preferences.count && { limit: undefined, offset: undefined }, result: has_rows ? 'rows' : 'count' })
    : method === 'POST' ? await write('Insert', { ...insertion(table, url, JSON.parse(body), preferences), where: undefined })
      : method === 'DELETE' ? await write('Delete', {})
        : changes.length > 0 ? await write('Update', { set: Object.fromEntries(changes) }) : [];
  const all = has_rows ? result : [];
  const rows = (is_read && preferences.count ? all.slice(offset, offset + (limit ?? Infinity)) : all).map(shape);
  if (is_single && has_rows && rows.length !== 1) throw_failure(`not one row: ${rows.length}`);
  const total = result.length ?? result;
  const options = {
    status: method === 'POST' ? 201 : !is_read && !has_rows ? 204 : is_read && has_rows && rows.length < total ? 206 : 200,
    headers: { 'content-range': `${rows.length > 0 ? `${offset}-${offset + rows.length - 1}` : '*'}/${preferences.count ? total : '*'}` },
  };
  return has_rows ? Response.json(is_single ? rows[0] : rows, options) : new Response(null, options);
}

/** @type {(name: string, request: import('./network.js').Outgoing) => [string, string][]} The client's methods, with their arguments. */
function chain_of(name, { method, url, headers, body }) {
  const value = body ? shown(JSON.parse(body)) : '';
  if (name.startsWith('rpc/')) return [['rpc', [shown(name.slice(4)), value].filter(Boolean).join(', ')]];
  const verb = { POST: headers.get('prefer')?.includes('resolution') ? 'upsert' : 'insert', PATCH: 'update', DELETE: 'delete' }[method];
  const filters = [...url.searchParams].filter(([key]) => !['select', 'columns', 'on_conflict'].includes(key)).map(([key, text]) => {
    const [operator, operand] = text.split(/\.(.*)/s);
    return /** @type {[string, string]} */ (/^(order|limit|offset|or|and)$/.test(key) ? [key, text] : [operator, `${shown(key)}, ${shown(operand)}`]);
  });
  return [['from', shown(name)], verb ? [verb, value] : ['select', shown(url.searchParams.get('select') ?? '*')], ...filters];
}

/** @type {import('./network.js').Service} */
export async function postgrest_response(request) {
  const { url, headers } = request;
  const path = decodeURIComponent(url.pathname.slice('/rest/v1/'.length));
  const schema = headers.get('accept-profile') ?? headers.get('content-profile') ?? 'public';
  const own_site = url.hash ? JSON.parse(decodeURIComponent(url.hash.slice(1))) : request.site;
  const chain = chain_of(path, request);
  const [last, text] = chain.pop() ?? ['', ''];
  const client = /^(.+)\.(from|rpc)$/.exec(own_site?.callee)?.[1] ?? 'supabase';
  const site = { offset: 0, place: '', ...own_site, callee: [client, ...chain.map(([method, given]) => `${method}(${given.replace(/^(.{70}).{5,}$/u, '$1… }')})`), last].join('.') };
  const scope = { site, text, sent: { count: 0 }, throw_failure };
  try {
    if (!project.has_database) unsupported_query('a request from a client other than supabase-js');
    return await (path.startsWith('rpc/') ? call_procedure(scope, path.slice(4), request) : table_response(scope, schema === 'public' ? path : `${schema}.${path}`, request));
  } catch (error) {
    if (error instanceof Unsupported) refuse(`${error.message} in Supabase`, String(error.cause ?? replace_advice), own_site);
    if (!(error instanceof PostgrestError)) throw error;
    const { code, message, details, status } = /** @type {any} */ (error);
    if (host.request && code !== 'PGRST116') host.request.report.error = `${site.place}: ${message}`;  // the handler may hide it
    return Response.json({ code, details, hint: null, message }, { status });
  }
}
