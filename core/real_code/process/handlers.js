// Finds the handler in a route's module, and calls it as its framework would.

import project from 'netsplit:data';
import { routes } from 'netsplit:routes';
import { refuse } from './host.js';
import { NextRequest, must_await } from './next.js';
import { call_node_handler } from './node_handlers.js';
import { define_deno, served } from './served.js';

/** @typedef {import('./incoming.js').Incoming} Incoming */
/** @typedef {{ status: number, body: string, location?: string, cookies?: string[] }} Reply */

/** @type {{ module: Record<string, any>, server?: typeof served[0] }[]} */
const loaded = [];

/** @param {() => void} [setup]  from the test file */
export async function load_routes(setup) {
  if (project.uses_deno) define_deno();
  setup?.();
  for (const { load } of routes) {
    const module = await load();
    loaded.push({ module, server: served.splice(0).at(-1) });
  }
}

/** @param {any} value */
const is_express = (value) => typeof value === 'function' && typeof value.handle === 'function';
/** @param {any} value */
const is_app = (value) => is_express(value) || typeof value?.fetch === 'function';

/** @type {(handler: any, incoming: Incoming) => Promise<Reply>} */
async function call_fetch_handler(handler, { url, method, headers, body, params }) {
  const request = new NextRequest(url, { method, headers, body: body || undefined });
  const response = await (handler.fetch
    ? handler.fetch(request, process.env, { waitUntil() {} })
    : handler(request, {
        params: Object.assign(Promise.resolve(params), !must_await() && params),
      }));
  if (!(response instanceof Response)) throw new Error('the handler returns no Response');
  const location = response.headers.get('location') ?? undefined;
  return {
    status: response.status,
    body: await response.text(),
    location,
    cookies: response.headers.getSetCookie(),
  };
}

/** @param {Incoming} incoming */
export async function call_handler(incoming) {
  const { module, server } = loaded[incoming.route];
  const { may_be_for_node, express } = routes[incoming.route];
  const name = incoming.export ?? (incoming.method in module ? incoming.method : undefined);
  const exports = [module.default, ...Object.values(module)];
  const handler = name ? module[name] : (server?.handler ?? exports.find(is_app) ?? module.default);
  if (typeof handler !== 'function' && !is_app(handler)) {
    refuse(
      `a route without ${name ? `the function ${name}` : `an app, a default export or the export ${incoming.method}`}`,
      `name one of its exports (${Object.keys(module).join(', ')}) with the option export`,
    );
  }
  if (incoming.arguments)
    return { status: 200, body: JSON.stringify(await handler(...incoming.arguments)) ?? '' };
  const is_for_node =
    is_express(handler) ||
    (server && !name
      ? server.is_for_node
      : !handler.fetch && name !== incoming.method && handler.length > 1);
  return is_for_node && may_be_for_node
    ? call_node_handler(handler, incoming, module, express?.())
    : call_fetch_handler(handler, incoming);
}
