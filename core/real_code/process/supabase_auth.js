// The signed-in user of a request, as Supabase's clients find it: a session in a cookie, and its
// token in a header. Supabase Auth accepts the token at once, and never fails. The role of any key
// follows from its value.

import { Buffer } from 'node:buffer';
import { process } from './globals.js';
import { start_ms } from './host.js';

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

/** @type {import('./network.js').Service} */
export async function user_response({ headers }) {
  const [, claims] =
    /^Bearer [\w-]+\.([\w-]+)\.test$/.exec(headers.get('authorization') ?? '') ?? [];
  return claims
    ? new Response(Buffer.from(claims, 'base64').toString(), {
        headers: { 'content-type': 'application/json' },
      })
    : Response.json(
        {
          code: 403,
          error_code: 'bad_jwt',
          msg: 'invalid JWT: give the request a user in the test file',
        },
        { status: 403 },
      );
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
