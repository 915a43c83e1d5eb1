// fetch() and https.request(). The only host that they reach is the simulated Stripe.

import { Buffer } from 'buffer/';
import EventEmitter from 'events/';
import { Headers, Request, Response } from 'whatwg-fetch';
import { refuse, unsupported } from './host.js';
import { stripe_response } from './stripe_api.js';

/** @type {(method: string, url: URL, headers: any, body: string) => Promise<{ status: number, body: string }>} */
function send(method, url, headers, body) {
  if (url.hostname !== 'api.stripe.com')
    refuse(`a request to ${url.host}, or to any other real host`, 'list the module that sends it under replace in the test file');
  return stripe_response(method, url, new Headers(headers).get('idempotency-key'), body);
}

/** The library has no streams, and reads a text as bytes only where there are Blobs. */
for (const { prototype } of [Request, Response]) {
  Object.defineProperties(prototype, {
    body: { get() { return this._bodyInit === undefined || this._bodyInit === null ? null : unsupported('a body as a stream', 'read it with text() or arrayBuffer()'); } },
    arrayBuffer: { async value() { return Uint8Array.from(Buffer.from(await this.text())).buffer; } },
  });
}

Response.json = function (/** @type {unknown} */ body, /** @type {any} */ options) {
  const headers = new Headers(options?.headers);
  if (!headers.has('content-type')) headers.set('content-type', 'application/json');
  return new (this ?? Response)(JSON.stringify(body), { ...options, headers });
};

/** @type {(input: any, options?: object) => Promise<unknown>} */
async function fetch(input, options) {
  const request = new Request(input, options);
  const { status, body } = await send(request.method, new URL(request.url), request.headers, request._bodyText ?? '');
  return new Response(body, { status, headers: { 'content-type': 'application/json' } });
}

Object.assign(globalThis, { Headers, Request, Response, fetch });

/** @type {(target: any, ...more: any[]) => unknown} */
function request(target, ...more) {
  const has_url = typeof target === 'string' || target instanceof URL;
  const { method = 'GET', hostname, host = hostname, path = '/', headers } = has_url ? { ...more[0] } : target;
  const url = new URL(has_url ? target : `https://${host}${path}`);
  const outgoing = new EventEmitter();
  let body = '';
  const respond = (/** @type {{ status: number, body: string }} */ response) => {
    const incoming = Object.assign(new EventEmitter(), { statusCode: response.status, headers: {}, setEncoding() {} });
    outgoing.emit('response', incoming);
    setImmediate(() => {
      incoming.emit('data', response.body);
      incoming.emit('end');
    });
  };
  if (typeof more.at(-1) === 'function') outgoing.on('response', more.at(-1));
  if (url.hostname !== 'api.stripe.com') send(method, url, headers, body);  // refuses while the caller is on the stack
  queueMicrotask(() => outgoing.emit('socket', { connecting: false }));
  return Object.assign(outgoing, {
    setTimeout() {},  // the simulator's call has a timeout of its own
    write(/** @type {unknown} */ chunk) { body += chunk ?? ''; },
    end: () => send(method, url, headers, body).then(respond, (error) => outgoing.emit('error', error)),
  });
}

export const node_http = { request, Agent: class {} };
