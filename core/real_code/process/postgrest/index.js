// Stands for the PostgREST server of Supabase: runs each request as one transaction on the private
// PostgreSQL, in the role of the request's key. A finding shows the request as the client's call.

import project from 'netsplit:data';
import { Connection } from '../database.js';
import { host, refuse, replace_advice, shown } from '../host.js';
import { claims_of } from '../supabase_auth.js';
import { Rejection, Unsupported } from './query.js';
import { error_response, response_of, row_count } from './response.js';
import { Missing } from './select.js';
import { path_of, translate } from './translate.js';

/** @typedef {import('../network.js').Outgoing} Outgoing */

/** @type {(request: Outgoing) => string[][]} The client's methods, with their arguments. */
function chain_of(request) {
  const { method, url, headers, body } = request;
  const name = path_of(request);
  const value = body ? shown(JSON.parse(body)) : '';
  if (name.startsWith('rpc/'))
    return [['rpc', [shown(name.slice(4)), value].filter(Boolean).join(', ')]];
  const insert = headers.get('prefer')?.includes('resolution') ? 'upsert' : 'insert';
  const verb = { POST: insert, PATCH: 'update', DELETE: 'delete' }[method];
  const filters = [...url.searchParams]
    .filter(([key]) => !['select', 'columns', 'on_conflict'].includes(key))
    .map(([key, text]) => {
      if (/^(order|limit|offset|or|and)$/.test(key)) return [key, text];
      const [operator, operand] = text.split(/\.(.*)/s);
      return [operator, `${shown(key)}, ${shown(operand)}`];
    });
  const select = ['select', shown(url.searchParams.get('select') ?? '*')];
  return [['from', shown(name)], verb ? [verb, value] : select, ...filters];
}

/** @param {Outgoing} request */
function shown_call(request) {
  const chain = chain_of(request);
  const [last, text] = chain.pop() ?? [];
  const client = /^(.+?)\.(from|rpc|schema)\b/.exec(request.site?.callee ?? '')?.[1] ?? 'supabase';
  const calls = chain.map(
    ([method, given]) => `${method}(${given.replace(/^(.{70}).{5,}$/u, '$1… }')})`,
  );
  return {
    site: { offset: 0, place: '', ...request.site, callee: [client, ...calls, last].join('.') },
    text,
  };
}

/** @type {(request: Outgoing) => Promise<Response>} */
async function run(request) {
  /** @type {import('../../servers/catalog.mjs').Catalog} */
  const catalog = project.catalog;
  const claims = claims_of(request.headers);
  const translation = translate(catalog, request, claims ?? { role: 'service_role' });
  const { sql, verb, table, role } = translation;
  // Supabase's own tables of storage always have row-level security.
  const tables = catalog.tables.filter((one) => one.schema !== 'storage' || one.label === table);
  if (!claims && tables.some((one) => one.has_row_security))
    refuse(
      'a key for Supabase whose role is unknown, because the schema has row-level security',
      'in env, write "sb_secret_test" for the service key or "sb_publishable_test" for the anon key',
      request.site,
    );
  const { site, text } = shown_call(request);
  const connection = new Connection();
  const reply = await connection
    .query(
      { sql, is_one_request: true },
      { site, text, summarise: (reply) => ({ verb, table, count: row_count(reply) }) },
    )
    .finally(() => connection.close());
  const report = host.request?.report;
  const call = `${site.callee}(${text})${site.place && ` in ${site.place}`}`;
  // If single() has rolled back a write of no row, the missing row is the better explanation.
  if (report && reply.error?.code === 'PG116' && row_count(reply) === 0) {
    report.rejections = report.rejections.filter((one) => !one.startsWith(call));
    report.misses.push({ table: table ?? '', text: call });
  }
  const miss = report?.misses.find((one) => one.text === call);
  const has_policies = tables.some((one) => one.label === table && one.has_row_security);
  if (miss && has_policies && role !== 'service_role')
    miss.text += `, under row-level security as ${role},`;
  return response_of(translation, request.method, reply);
}

/** @type {import('../network.js').Service} */
export async function postgrest_response(request) {
  const report = host.request?.report;
  try {
    return await run(request);
  } catch (error) {
    if (error instanceof Missing) {
      if (report) (report.unknown ??= []).push(error.unknown);
      const advice =
        'add it to them, or name an SQL file or folder that has it with the option schema';
      refuse(`${error.message}, which the migrations do not create`, advice, request.site);
    }
    if (error instanceof Unsupported)
      refuse(`${error.message} in Supabase`, replace_advice, request.site);
    if (!(error instanceof Rejection)) throw error;
    if (report) report.error = `${request.site?.place ?? 'Supabase'}: ${error.message}`;
    return error_response(error.status, error);
  }
}
