// node:http and node:https, as clients such as Stripe's and axios use them, and as Express does.

import { Buffer } from 'buffer/';
import EventEmitter from 'events/';
import { Readable, Writable } from 'readable-stream';
import { host, site_of } from './host.js';
import { send } from './network.js';
import { note_served } from './served.js';

// Express replaces the prototypes of both messages, so they have no private fields.
export class IncomingMessage extends Readable {
  /**
   * @param {Headers} headers
   * @param {string} body
   */
  constructor(headers, body) {
    super({ read() {} });
    const socket = Object.assign(new EventEmitter(), { readable: true, writable: true, encrypted: true, remoteAddress: '192.0.2.1' });
    Object.assign(this, { headers: Object.fromEntries(headers), rawHeaders: [...headers].flat(), httpVersion: '1.1', complete: true, socket, connection: socket });
    this.push(Buffer.from(body));
    this.push(null);
  }
}

/** The stream emits "finish" when `text` is complete. */
class OutgoingMessage extends Writable {
  text = '';
  headersSent = false;
  finished = false;
  /** @type {Record<string, any>} */
  _headers = {};

  constructor() { super({ autoDestroy: false }); }

  /** @type {(chunk: Buffer, encoding: string, done: () => void) => void} */
  _write(chunk, encoding, done) {
    this.text += chunk;
    done();
  }

  /** @param {any[]} given */
  end(...given) {
    this.headersSent = this.finished = true;
    return super.end(...given);
  }

  /** @type {(name: string, value: unknown) => this} */
  setHeader(name, value) {
    if (this.headersSent) throw new Error('Cannot set headers after they are sent to the client');
    this._headers[name.toLowerCase()] = value;
    return this;
  }
  /** @param {string} name */
  getHeader(name) { return this._headers[name.toLowerCase()]; }
  /** @param {string} name */
  hasHeader(name) { return name.toLowerCase() in this._headers; }
  /** @param {string} name */
  removeHeader(name) { delete this._headers[name.toLowerCase()]; }
  getHeaders() { return { ...this._headers }; }
  getHeaderNames() { return Object.keys(this._headers); }
  flushHeaders() {}
  setTimeout() { return this; }  // the simulator's call has a timeout of its own
  abort() { this.destroy(); }
}

export class ServerResponse extends OutgoingMessage {
  statusCode = 200;

  /** @param {number} status */
  writeHead(status) {
    this.statusCode = status;
    return this;
  }
}

/** @type {(target: any, ...more: any[]) => OutgoingMessage} */
function request(target, ...more) {
  const has_url = typeof target === 'string' || target instanceof URL;
  const { method = 'GET', hostname, protocol = 'https:', port, path = '/', headers, ...options } = has_url ? { ...more[0] } : target;
  const url = new URL(has_url ? target : `${protocol.replace(/:?$/, ':')}//${hostname ?? options.host}${port ? `:${port}` : ''}${path}`);
  const [site, active] = [site_of(), host.request];
  const outgoing = new OutgoingMessage();
  for (const [name, value] of Object.entries(headers ?? {})) outgoing.setHeader(name, value);
  if (typeof more.at(-1) === 'function') outgoing.on('response', more.at(-1));
  queueMicrotask(() => outgoing.emit('socket', Object.assign(new EventEmitter(), { connecting: false, setKeepAlive() {}, setTimeout() {} })));
  outgoing.on('finish', async () => {
    host.request = active;
    const response = await send({ method: method.toUpperCase(), url, headers: new Headers(outgoing.getHeaders()), body: outgoing.text, site })
      .catch((error) => void outgoing.emit('error', error));
    if (!response) return;
    outgoing.emit('response', Object.assign(new IncomingMessage(response.headers, await response.text()), { statusCode: response.status, statusMessage: '', req: outgoing }));
  });
  return outgoing;
}

/** @param {any[]} given */
function createServer(...given) {
  const server = Object.assign(new EventEmitter(), {
    listen() {
      note_served(given.at(-1), true);
      return server;
    },
  });
  return server;
}

export const node_http = {
  request, get: (/** @type {any} */ target, /** @type {any[]} */ ...more) => request(target, ...more).end(), createServer, IncomingMessage, ServerResponse,
  Agent: class {}, globalAgent: {}, METHODS: ['DELETE', 'GET', 'HEAD', 'OPTIONS', 'PATCH', 'POST', 'PUT'], STATUS_CODES: {},
};
