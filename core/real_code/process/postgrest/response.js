// Turns PostgreSQL's reply to a translated request into PostgREST's response. The statuses of
// errors are those of docs.postgrest.org, "Errors".

import { not_single } from './translate.js';

/** @typedef {{ code?: string, message?: string, detail?: string, hint?: string }} SqlError */
/** @typedef {import('../../servers/postgres_steps.mjs').Reply} Reply */
/** @typedef {import('./translate.js').Translation} Translation */

/** @type {[RegExp, number][]} By SQLSTATE. The first match counts, and the default is 400. */
const statuses = [
  [/^P0001/, 400],
  [/^(0L|0P|28|42501)/, 403],
  [/^(42883|42P01)/, 404],
  [/^25006/, 405],
  [/^PG116/, 406],
  [/^2350[35]/, 409],
  [/^(08|53(?!400)|57P01)/, 503],
  [/^(09|21000|PT|2[5D]|3[89B]|40|42P17|5[34578]|F0|HV|P0|XX)/, 500],
];

/** @type {(status: number, error: SqlError) => Response} */
export const error_response = (status, { code, message, detail, hint }) =>
  Response.json({ code, details: detail ?? null, hint: hint ?? null, message }, { status });

/** @type {(error: SqlError, role: string) => Response} */
function sql_error_response(error, role) {
  const { code = '', message = '', detail = '' } = error;
  if (code === 'PGRST') {
    try {
      const [stated, { status, headers }] = [JSON.parse(message), JSON.parse(detail)];
      return Response.json({ details: null, hint: null, ...stated }, { status, headers });
    } catch {
      const message = 'Could not parse JSON in the "RAISE SQLSTATE \'PGRST\'" error';
      return error_response(500, { code: 'PGRST121', message });
    }
  }
  if (/^PT[2-5]\d\d/.test(code)) return error_response(Number(code.slice(2)), error);
  if (code === '42501' && role === 'anon') return error_response(401, error);
  const status = statuses.find(([codes]) => codes.test(code))?.[1] ?? 400;
  return error_response(status, {
    ...error,
    message,
    code: code.replace(/^PG(?=116|124)/, 'PGRST'),
  });
}

/** @type {(reply: Reply) => number} Also if a wrong number has rolled the transaction back. */
export const row_count = ({ results }) => Number(results[1]?.rows[0]?.[0] ?? 0);

/** @type {(translation: Translation, method: string, reply: Reply) => Response} */
export function response_of(translation, method, reply) {
  const { verb, role, has_body, is_single, preferences, offset } = translation;
  if (reply.error) return sql_error_response(reply.error, role);
  const count = row_count(reply);
  if (is_single && count !== 1) {
    const detail = `The result contains ${count} rows`;
    return error_response(406, { code: 'PGRST116', message: not_single, detail });
  }
  const body = reply.results.at(-1)?.rows[0][0];
  const [, all, merged, own_status, own_headers] = reply.results[1].rows[0];
  const total = Number(all ?? count);
  if (all !== null && offset > total) {
    const detail = `An offset of ${offset} was requested, but there are only ${total} rows.`;
    return error_response(416, {
      code: 'PGRST103',
      message: 'Requested range not satisfiable',
      detail,
    });
  }
  const has_range = count > 0 && verb !== 'INSERT' && verb !== 'DELETE';
  const range = has_range ? `${offset}-${offset + count - 1}` : '*';
  const headers = new Headers({ 'content-range': `${range}/${preferences.count ? total : '*'}` });
  if (has_body) headers.set('content-type', 'application/json; charset=utf-8');
  for (const [name, value] of JSON.parse(own_headers ?? '[]').flatMap(Object.entries))
    headers.set(name, value);
  let status = has_body ? 200 : 204;
  if (has_body && count < total) status = 206;
  if (verb === 'INSERT')
    status = preferences.resolution === 'merge-duplicates' && Number(merged) === count ? 200 : 201;
  status = Number(own_status ?? status);
  return new Response(has_body && method !== 'HEAD' && status !== 204 ? body : null, {
    status,
    headers,
  });
}
