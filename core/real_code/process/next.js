// The modules of Next.js that a route handler imports.

import project from 'netsplit:data';
import './fetch.js';
import { host, refuse, with_others_unsupported } from './host.js';

const ignore = () => {};

/** @type {(name: string | { name: string, value: string }, value?: string) => void} */
function set_cookie(name, value) {
  const text = typeof name === 'string' ? `${name}=${value}` : `${name.name}=${name.value}`;
  host.request?.cookies.push(text);
}

/**
 * No later request carries a cookie that the handler sets.
 * @param {Headers} [headers]
 */
function cookies_of(headers) {
  const all = [...(headers?.get('cookie') ?? '').matchAll(/([^=;\s]+)=([^;]*)/g)].map(
    ([, name, value]) => ({ name, value: decodeURIComponent(value) }),
  );
  const get = (/** @type {string} */ name) => all.find((cookie) => cookie.name === name);
  return {
    get,
    has: (/** @type {string} */ name) => Boolean(get(name)),
    getAll: () => all,
    set: set_cookie,
    delete: (/** @type {any} */ cookie) => set_cookie(cookie.name ?? cookie, ''),
  };
}

class NextURL extends URL {
  clone() {
    return new NextURL(this.href);
  }
}

export class NextRequest extends Request {
  #url = new NextURL(this.url);
  get nextUrl() {
    return this.#url;
  }
  get cookies() {
    return cookies_of(this.headers);
  }
}

class NextResponse extends Response {
  get cookies() {
    return cookies_of();
  }
  /** @type {typeof Response.json} */
  static json = (...given) =>
    Object.setPrototypeOf(Response.json(...given), NextResponse.prototype);
  /** @type {(url: string | URL, options?: any) => Response} */
  static redirect = (url, options = {}) => {
    const { status = 307, headers } =
      typeof options === 'number' ? { status: options, headers: {} } : options;
    const response = new NextResponse(null, { status, headers });
    response.headers.set('location', new URL(url).href);
    return response;
  };
}

/** The functions of next/navigation end a handler with this error. */
class Navigation extends Error {
  /**
   * @param {number} status
   * @param {string} [location]
   */
  constructor(status, location) {
    super(location ? 'NEXT_REDIRECT' : `NEXT_HTTP_ERROR_FALLBACK;${status}`);
    this.digest = location ? `NEXT_REDIRECT;replace;${location};${status};` : this.message;
    this.reply = { status, body: '', location };
  }
}

/** @type {(error: unknown) => import('./handlers.js').Reply} Throws any other error again. */
export function reply_for_navigation(error) {
  if (error instanceof Navigation) return error.reply;
  throw error;
}

/** @type {(status: number) => (location?: string) => never} */
const navigating = (status) => (location) => {
  throw new Navigation(status, status < 400 ? location : undefined);
};

/** @type {(read: (...given: unknown[]) => unknown) => (...given: unknown[]) => Promise<unknown>} */
const unstable_cache =
  (read) =>
  async (...given) => {
    host.request?.report.assumptions.push('unstable_cache() never returns a stale result');
    return read(...given);
  };

/** @param {string} name */
const current_request = (name) =>
  host.request ?? refuse(`${name}() outside a request`, 'call it in the handler');

export const must_await = () => Number(project.next_version) >= 16;

/**
 * Version 15 has made the headers, the cookies and the parameters promises, which still had the
 * members of their values. Since version 16, they must be awaited.
 * @type {(value: any) => unknown}
 */
function value_or_promise(value) {
  if (must_await()) return Promise.resolve(value);
  return new Proxy(Promise.resolve(value), {
    get(promise, name) {
      const owner = name in promise ? promise : value;
      return typeof owner[name] === 'function' ? owner[name].bind(owner) : owner[name];
    },
  });
}

const after = (/** @type {any} */ task) =>
  void current_request('after').after.push(typeof task === 'function' ? task : () => task);

/** @type {Record<string, object>} */
const modules = {
  'next/server': { NextRequest, NextResponse, after, unstable_after: after },
  'next/headers': {
    headers: () => value_or_promise(current_request('headers').headers),
    cookies: () => value_or_promise(cookies_of(current_request('cookies').headers)),
  },
  // Nothing is cached here.
  'next/cache': {
    revalidatePath: ignore,
    revalidateTag: ignore,
    updateTag: ignore,
    unstable_noStore: ignore,
    unstable_cache,
  },
  'next/navigation': {
    redirect: navigating(307),
    permanentRedirect: navigating(308),
    unauthorized: navigating(401),
    forbidden: navigating(403),
    notFound: navigating(404),
    RedirectType: { push: 'push', replace: 'replace' },
    /** @param {unknown} error */
    unstable_rethrow(error) {
      if (error instanceof Navigation) throw error;
    },
  },
};

/** @param {string} name */
export const next_module = (name) => with_others_unsupported(name, modules[name] ?? {});
