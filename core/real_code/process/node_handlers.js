// Calls a handler that takes Node's request and response: an app, a router or a controller of Express,
// or an API route of the pages router of Next.js.

import { exchange } from './node_http.js';
import { test } from './replacements.js';

/** @typedef {import('./incoming.js').Incoming} Incoming */

/** @type {(layers?: any[]) => boolean} */
const parses_body = (layers = []) =>
  layers.some(
    ({ name, route }) =>
      /^(raw|json|text|urlencoded)Parser$/.test(name) || parses_body(route?.stack),
  );

/**
 * The project's app usually parses the body before a router or a controller gets it.
 * @type {(express: any, handler: any, incoming: Incoming) => any}
 */
function mounted(express, handler, { headers, params }) {
  const app = express();
  if (!parses_body(handler.stack)) {
    const keep_bytes = (
      /** @type {any} */ request,
      /** @type {unknown} */ response,
      /** @type {unknown} */ bytes,
    ) => {
      request.rawBody = bytes;
    };
    app.use(
      headers.has('stripe-signature')
        ? express.raw({ type: '*/*', verify: keep_bytes })
        : express.json({ verify: keep_bytes }),
    );
  }
  return app.use(
    handler.stack
      ? handler
      : (/** @type {object} */ request, /** @type {unknown[]} */ ...rest) =>
          handler(Object.assign(request, { params }), ...rest),
  );
}

/** @type {(request: any, response: any, incoming: Incoming, config: any) => void} */
function add_next_helpers(request, response, { url, headers, body, params }, config) {
  request.query = { ...Object.fromEntries(new URL(url).searchParams), ...params };
  request.cookies = Object.fromEntries(
    [...(headers.get('cookie') ?? '').matchAll(/([^=;\s]+)=([^;]*)/g)].map(([, name, value]) => [
      name,
      decodeURIComponent(value),
    ]),
  );
  if (config?.api?.bodyParser !== false)
    request.body = body && headers.get('content-type')?.includes('json') ? JSON.parse(body) : body;
  Object.assign(response, {
    status: (/** @type {number} */ statusCode) => Object.assign(response, { statusCode }),
    json: (/** @type {unknown} */ value) => void response.end(JSON.stringify(value)),
    send: (/** @type {unknown} */ value) =>
      void response.end(typeof value === 'string' ? value : JSON.stringify(value)),
    redirect: (/** @type {unknown[]} */ ...given) =>
      response.writeHead(307, { location: given.at(-1) }).end(),
  });
}

/** @type {(handler: any, incoming: Incoming, module: Record<string, any>, express: any) => Promise<import('./handlers.js').Reply>} */
export const call_node_handler = (handler, incoming, module, express) =>
  new Promise((resolve, reject) => {
    const app = express && !handler.listen ? mounted(express, handler, incoming) : handler;
    exchange(incoming, async (request, response) => {
      const fall_through = (/** @type {any} */ error) =>
        error && !(error.status < 500)
          ? reject(error)
          : resolve({
              status: error?.status ?? 404,
              body:
                error?.message ??
                `no route matches ${request.method} ${request.url}; check path in the test file`,
            });
      try {
        if (!express && !handler.listen)
          add_next_helpers(request, response, incoming, module.config);
        test.trial?.watch_node_request(request);
        await app(Object.assign(request, { user: incoming.user }), response, fall_through);
      } catch (error) {
        reject(error);
      }
    }).then(resolve, reject);
  });
