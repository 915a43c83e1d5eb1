// node:http and node:https. Both ends of each request are Node's own code, joined by two sockets in
// memory. An outgoing request ends in network.js, and an incoming one in the project's handler.

import { current_site } from './host.js';
import { send } from './network.js';
import { note_served } from './served.js';
import { Socket } from './sockets.js';

/** @typedef {import('node:http').RequestListener} Listener */

/** @type {typeof import('node:http')} */
const http = netsplitRunner.require('node:http');
const { text } = netsplitRunner.require('node:stream/consumers');
const { urlToHttpOptions } = netsplitRunner.require('node:url');

// A server starts a real interval, so all heaps share one.
if (!netsplitShared.has('http')) {
  const server = http.createServer({ requestTimeout: 0 }, (request, response) => {
    response.sendDate = false;
    Reflect.get(request.socket, 'listener')(request, response);
  });
  netsplitShared.set('http', server);
}

/** @type {(listener: Listener) => Socket} */
function socket_to(listener) {
  const [client, server] = [
    new Socket(),
    Object.assign(new Socket(), { listener, encrypted: true }),
  ];
  for (const [from, to] of [
    [client, server],
    [server, client],
  ]) {
    from.peer.on_data = to.peer.send;
    from.peer.on_end = to.peer.end;
  }
  netsplitShared.get('http').emit('connection', server);
  return client;
}

/**
 * Sends a request to the listener, and returns its response.
 * @type {(incoming: import('./incoming.js').Incoming, listener: Listener) => Promise<import('./handlers.js').Reply>}
 */
export const exchange = ({ url, method, headers, body }, listener) =>
  new Promise((resolve, reject) => {
    const options = {
      method,
      headers: Object.fromEntries(headers),
      createConnection: () => socket_to(listener),
    };
    http
      .request(url.replace(/^https/, 'http'), /** @type {any} */ (options), async (response) =>
        resolve({
          status: response.statusCode ?? 0,
          body: await text(response),
          location: response.headers.location,
          cookies: response.headers['set-cookie'],
        }),
      )
      .on('error', reject)
      .end(body);
  });

/** @type {(protocol: string, site?: import('./host.js').Site) => Listener} */
const service_listener = (protocol, site) => async (request, response) => {
  const { method = 'GET', url: path = '/' } = request;
  const url = new URL(path, `${protocol}//${request.headers.host}`);
  const headers = new Headers(/** @type {Record<string, string>} */ (request.headers));
  try {
    const result = await send({ method, url, headers, body: await text(request), site });
    response.writeHead(result.status, Object.fromEntries(result.headers)).end(await result.text());
  } catch {
    response.destroy(); // the client reports "socket hang up"
  }
};

/** @param {any[]} given */
function createServer(...given) {
  const server = Object.assign(new (netsplitRunner.require('node:events'))(), {
    listen() {
      note_served(given.at(-1), true);
      return server;
    },
  });
  return server;
}

/** @param {'http:' | 'https:'} protocol */
export function node_http(protocol) {
  /** @param {any[]} given  an address, options and a callback, each of which is optional */
  function request(...given) {
    const callback = typeof given.at(-1) === 'function' ? given.pop() : undefined;
    const has_url = typeof given[0] === 'string' || given[0] instanceof URL;
    const options = { ...(has_url && urlToHttpOptions(new URL(given.shift()))), ...given[0] };
    const listener = service_listener(protocol, current_site());
    const transport = {
      protocol: 'http:',
      agent: undefined,
      createConnection: () => socket_to(listener),
    };
    return http.request(
      { ...options, ...transport, defaultPort: protocol === 'http:' ? 80 : 443 },
      callback,
    );
  }
  const { Agent, IncomingMessage, OutgoingMessage, ServerResponse, METHODS, STATUS_CODES } = http;
  return {
    ...{ Agent, IncomingMessage, OutgoingMessage, ServerResponse, METHODS, STATUS_CODES },
    validateHeaderName: http.validateHeaderName,
    validateHeaderValue: http.validateHeaderValue,
    globalAgent: {},
    createServer,
    request,
    get: (/** @type {any[]} */ ...given) => request(...given).end(),
  };
}
