// node:net and node:tls. No socket reaches the address that it names. Its first bytes show whether
// it is meant for PostgreSQL or for Redis, and any other connection is refused.

import project from 'netsplit:data';
import { refuse, replace_advice } from './host.js';
import { serve_postgres } from './postgres_socket.js';
import { serve_redis } from './redis_socket.js';

/**
 * The server's end of a socket. The server assigns the two callbacks.
 * @typedef {object} Peer
 * @property {(chunk: Buffer) => void} on_data
 * @property {() => void} on_end
 * @property {(bytes: Buffer | string) => void} send
 * @property {() => void} reset
 * @property {() => void} end
 */

/** @type {typeof import('node:stream')} */
const { Duplex } = netsplitRunner.require('node:stream');
const { isIP, isIPv4, isIPv6 } = netsplitRunner.require('node:net');

export class Socket extends Duplex {
  connecting = false;
  encrypted = false;
  remoteAddress = '192.0.2.1';
  /** @type {Peer} */
  peer = {
    on_data: (chunk) => this.#choose_server(chunk),
    on_end: () => this.peer.end(),
    send: (bytes) => this.#receive(bytes),
    reset: () =>
      void setImmediate(() =>
        this.destroy(Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' })),
      ),
    end: () => this.#receive(null),
  };
  #address = '';
  #has_ended = false;

  constructor() {
    super({ read() {}, allowHalfOpen: false });
  }

  /** @param {any[]} given */
  connect(...given) {
    this.#address = given[0]?.host ?? given.find((one) => typeof one === 'string') ?? 'localhost';
    const event = this.encrypted ? 'secureConnect' : 'connect';
    if (typeof given.at(-1) === 'function') this.once(event, given.at(-1));
    this.connecting = true;
    setImmediate(() => {
      this.connecting = false;
      if (!this.destroyed) this.emit(event);
    });
    return this;
  }

  /** @param {Buffer | string | null} bytes  arrive in a turn of the event loop, as real ones do */
  #receive(bytes) {
    const has_ended = this.#has_ended;
    this.#has_ended ||= bytes === null;
    if (!has_ended) setImmediate(() => this.destroyed || this.push(bytes));
  }

  /** @param {Buffer} chunk */
  #choose_server(chunk) {
    // A client of PostgreSQL begins with a length, and a client of Redis with an array.
    if (chunk[0] === 0 && project.catalog) serve_postgres(this.peer);
    else if (chunk.toString('latin1', 0, 1) === '*' && project.uses_redis) serve_redis(this.peer);
    else refuse(`a connection to ${this.#address}, or to any other real host`, replace_advice);
    this.peer.on_data(chunk);
  }

  /** @type {(chunk: Buffer, encoding: string, done: () => void) => void} */
  _write(chunk, encoding, done) {
    this.peer.on_data(chunk);
    done();
  }

  /** @type {(chunks: { chunk: Buffer }[], done: () => void) => void} */
  _writev(chunks, done) {
    this._write(Buffer.concat(chunks.map(({ chunk }) => chunk)), '', done);
  }

  /** @param {() => void} done */
  _final(done) {
    this.peer.on_end();
    done();
  }

  /** @type {(error: Error | null, done: (error: Error | null) => void) => void} */
  _destroy(error, done) {
    if (!this.writableFinished) this.peer.on_end();
    done(error);
  }

  get readyState() {
    if (this.connecting) return 'opening';
    return this.destroyed ? 'closed' : 'open';
  }
}

// The simulator's calls have a timeout of their own.
for (const name of ['setTimeout', 'setNoDelay', 'setKeepAlive', 'ref', 'unref']) {
  Reflect.set(
    Socket.prototype,
    name,
    /** @this {Socket} */ function () {
      return this;
    },
  );
}

/** @param {any[]} given */
const connect = (...given) => new Socket().connect(...given);

export const net = { Socket, connect, createConnection: connect, isIP, isIPv4, isIPv6 };

export const tls = {
  TLSSocket: Socket,
  /** @param {any[]} given  With the option socket, that connection continues without encryption. */
  connect: (...given) =>
    Object.assign(given[0]?.socket ?? new Socket(), { encrypted: true }).connect(...given),
};
