// The modules of Next.js that a route handler imports.

import './fetch.js';
import { host, refuse, with_others_unsupported } from './host.js';

const ignore = () => {};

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
    set: ignore,
    delete: ignore,
  };
}

export class NextRequest extends Request {
  get nextUrl() {
    return new URL(this.url);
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
  static redirect = (url, options = 307) =>
    new NextResponse(null, {
      status: options.status ?? options,
      headers: { location: String(url) },
    });
}

/** @param {string} name */
const current_request = (name) =>
  host.request ?? refuse(`${name}() outside a request`, 'call it in the handler');

/**
 * Since version 15, these functions return promises, and before that the values themselves.
 * @type {(value: any) => unknown}
 */
const value_or_promise = (value) =>
  new Proxy(Promise.resolve(value), {
    get(promise, name) {
      const owner = name in promise ? promise : value;
      return typeof owner[name] === 'function' ? owner[name].bind(owner) : owner[name];
    },
  });

const after = (/** @type {any} */ task) =>
  void current_request('after').after.push(typeof task === 'function' ? task : () => task);

/** @type {Record<string, object>} */
const modules = {
  'next/server': { NextRequest, NextResponse, after, unstable_after: after },
  'next/headers': {
    headers: () => value_or_promise(current_request('headers').headers),
    cookies: () => value_or_promise(cookies_of(current_request('cookies').headers)),
  },
  'next/cache': { revalidatePath() {}, revalidateTag() {}, unstable_noStore() {} }, // no page is cached here
};

/** @param {string} name */
export const next_module = (name) => with_others_unsupported(name, modules[name] ?? {});
