// The signed-in user of a request, as Supabase's clients find it: a session in a cookie, and its
// token in a header. Supabase Auth accepts the token at once, and never fails. The role of any key
// follows from its value.

import { Buffer } from 'node:buffer';
import { Connection } from './database.js';
import { process } from './globals.js';
import { shown, start_ms } from './host.js';

const lifetime_s = 365 * 86_400;

/** @param {unknown} value */
const encoded = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');

/** @param {Record<string, any>} given */
export function session_headers(given) {
  const user = {
    aud: 'authenticated',
    role: 'authenticated',
    app_metadata: {},
    user_metadata: {},
    ...given,
  };
  const expires_at = start_ms / 1000 + lifetime_s;
  const claims = { ...user, sub: given.id, exp: expires_at };
  const token = `${encoded({ alg: 'HS256', typ: 'JWT' })}.${encoded(claims)}.test`;
  const session = {
    access_token: token,
    refresh_token: 'test',
    token_type: 'bearer',
    expires_in: lifetime_s,
    expires_at,
    user,
  };
  const url =
    Object.entries(process.env).find(([name]) => /SUPABASE\w*_URL$/.test(name))?.[1] ?? '';
  const name = `sb-${/\/\/([^.:/]*)/.exec(url)?.[1]}-auth-token`;
  return {
    authorization: `Bearer ${token}`,
    ...(url && { cookie: `${name}=${encodeURIComponent(JSON.stringify(session))}` }),
  };
}

/** @type {(code: number, error_code: string, msg: string) => Response} */
const auth_error = (code, error_code, msg) =>
  Response.json({ code, error_code, msg }, { status: code });

/** @type {import('./network.js').Service} GET /auth/v1/user or /auth/v1/admin/users/ID */
export async function user_response(request) {
  if (request.url.pathname.includes('/admin/')) return stored_user_response(request);
  const claims = claims_of(request.headers);
  if (claims && 'sub' in claims) return Response.json(claims);
  return auth_error(403, 'bad_jwt', 'invalid JWT: give the request a user in the test file');
}

const user_query = `SELECT to_json(one) FROM (SELECT id, aud, role, email, phone, created_at,
  coalesce(raw_app_meta_data, '{}') AS app_metadata, email_confirmed_at, last_sign_in_at,
  coalesce(raw_user_meta_data, '{}') AS user_metadata FROM auth.users WHERE id::text = $1) one`;

/** @type {import('./network.js').Service} */
async function stored_user_response({ url, headers, site }) {
  if ((claims_of(headers)?.role ?? 'service_role') !== 'service_role')
    return auth_error(403, 'not_admin', 'User not allowed');
  const id = url.pathname.slice(url.pathname.lastIndexOf('/') + 1);
  const connection = new Connection();
  const { results } = await connection
    .query({ sql: user_query, values: [id] }, { site, text: shown(id) })
    .finally(() => connection.close());
  const user = results[0]?.rows[0]?.[0];
  return user
    ? Response.json(JSON.parse(user))
    : auth_error(404, 'user_not_found', 'User not found');
}

/**
 * The claims with which PostgREST runs a request, or undefined if its key does not show its role.
 * @type {(headers: Headers) => { role: string } | undefined}
 */
export function claims_of(headers) {
  const key = headers.get('authorization')?.replace(/^Bearer /i, '') ?? headers.get('apikey') ?? '';
  if (key.startsWith('sb_secret_')) return { role: 'service_role' };
  if (key.startsWith('sb_publishable_')) return { role: 'anon' };
  try {
    return { role: 'anon', ...JSON.parse(Buffer.from(key.split('.')[1], 'base64url').toString()) };
  } catch {
    return undefined;
  }
}
