// The socket of ioredis and of node-redis. It speaks RESP, handles the state of a connection, and
// passes the commands on data to core/script/parts/app/redis.js, one at a time.

import { Buffer } from 'buffer/';
import { Duplex } from 'readable-stream';
import { host, refuse, replace_advice, take_site } from './host.js';
import { checked_command, execute_command, execute_transaction } from './redis_commands.js';

/** @typedef {string | number | null | { status: string } | { error: string } | any[]} Reply */

const ok = { status: 'OK' };

/** @type {(reply: Reply, protocol: number) => string} */
function encoded(reply, protocol) {
  if (reply === null) return protocol === 3 ? '_\r\n' : '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${Buffer.byteLength(reply)}\r\n${reply}\r\n`;
  if (Array.isArray(reply)) return `*${reply.length}\r\n${reply.map((one) => encoded(one, protocol)).join('')}`;
  return 'error' in reply ? `-${reply.error}\r\n` : `+${reply.status}\r\n`;
}

/** @type {(bytes: Buffer) => { words: string[], size: number } | undefined} The first command, if it is complete. */
function first_command(bytes) {
  let at = 0;
  const header = () => {
    const end = bytes.indexOf('\r\n', at);
    const number = end < 0 ? Infinity : Number(bytes.toString('latin1', at + 1, end));
    at = end + 2;
    return number;
  };
  const words = [];
  for (let count = header(); count > 0; --count) {
    const size = header();
    if (at + size + 2 > bytes.length) return undefined;
    words.push(bytes.toString('utf8', at, at + size));
    at += size + 2;
  }
  return { words, size: at };
}

class RedisSocket extends Duplex {
  connecting = true;
  #input = Buffer.alloc(0);
  #protocol = 2;
  /** @type {Promise<unknown>} */
  #previous = Promise.resolve();
  /** @type {{ commands: string[][], is_invalid: boolean } | undefined} Between MULTI and EXEC. */
  #queued;
  /** @type {[string, number][]} Each key with its version. */
  #watched = [];

  /** @param {string} event */
  constructor(event) {
    super({ read() {}, allowHalfOpen: false });
    this.on('error', () => {});
    setImmediate(() => {
      this.connecting = false;
      this.emit(event);
    });
  }

  setNoDelay() { return this; }
  setKeepAlive() { return this; }
  setTimeout() { return this; }  // the simulator's call has a timeout of its own
  ref() { return this; }
  unref() { return this; }

  /** @type {(chunk: Buffer, encoding: string, done: () => void) => void} */
  _write(chunk, encoding, done) {
    this.#input = Buffer.concat([this.#input, chunk]);
    const request = host.request;
    /** @type {[string, string[], import('./host.js').Site | undefined][]} */
    const commands = [];
    for (let command; (command = first_command(this.#input)); this.#input = this.#input.subarray(command.size)) {
      const [name, ...given] = command.words;
      commands.push([name.toUpperCase(), given, take_site(name.toLowerCase())]);
    }
    // Redis sends the replies to a pipeline together, so a client that loses them sends all of it again.
    this.#previous = this.#previous.then(async () => {
      let text = '';
      for (const command of commands) {
        host.request = request ?? host.request;
        if (!this.destroyed) text += await this.#reply(...command);
      }
      if (!this.destroyed) this.push(Buffer.from(text));
    }).catch((error) => this.destroy(error));
    done();
  }

  /** @param {() => void} done */
  _final(done) {
    this.#previous.then(() => this.push(null));
    done();
  }

  /** @type {(name: string, given: string[], site?: import('./host.js').Site) => Promise<string>} */
  async #reply(name, given, site) {
    if (name !== 'HELLO') return encoded(this.#connection_reply(name, given, site) ?? await this.#data_reply(name, given, site), this.#protocol);
    this.#protocol = Number(given[0] ?? this.#protocol);
    const fields = encoded(['server', 'redis', 'version', '7.0.0', 'proto', this.#protocol, 'mode', 'standalone', 'role', 'master'], 2);
    return this.#protocol === 3 ? fields.replace('*10', '%5') : fields;
  }

  /** @type {(name: string, given: string[], site?: import('./host.js').Site) => Reply | undefined} */
  #connection_reply(name, given, site) {
    if (name === 'SELECT' && given[0] !== '0') refuse('a Redis database other than 0', 'remove its number from the address in env', site);
    if (name === 'CLIENT' && !/^set(name|info)$/i.test(given[0])) return { error: `ERR unknown subcommand '${given[0]}'` };
    if (name === 'QUIT') setImmediate(() => this.push(null));
    if (['AUTH', 'CLIENT', 'SELECT', 'QUIT'].includes(name)) return ok;
    if (name === 'PING') return given[0] ?? { status: 'PONG' };
    if (name === 'INFO') return 'redis_version:7.0.0\r\nloading:0\r\n';
    if (name === 'MULTI') return this.#queued ? { error: 'ERR MULTI calls can not be nested' } : (this.#queued = { commands: [], is_invalid: false }, ok);
    if ((name === 'EXEC' || name === 'DISCARD') && !this.#queued) return { error: `ERR ${name} without MULTI` };
    if (name === 'DISCARD') this.#queued = undefined;
    if (name === 'DISCARD' || name === 'UNWATCH') return (this.#watched = [], ok);
    return undefined;
  }

  /** @type {(name: string, given: string[], site?: import('./host.js').Site) => Promise<Reply>} */
  async #data_reply(name, given, site) {
    if (name === 'EXEC') return this.#execute_queued(site);
    const error = checked_command(name, given, site);
    if (this.#queued) {
      if (name === 'WATCH') refuse('WATCH inside MULTI', replace_advice, site);
      this.#queued.is_invalid ||= error !== undefined;
      this.#queued.commands.push([name, ...given]);
    }
    if (error || this.#queued) return error ? { error } : { status: 'QUEUED' };
    const reply = await execute_command([name, ...given], site);
    if (name !== 'WATCH') return reply;
    this.#watched.push(...reply);
    return ok;
  }

  /** @param {import('./host.js').Site} [site] */
  async #execute_queued(site) {
    const [{ commands = [], is_invalid = false } = {}, watched] = [this.#queued, this.#watched];
    [this.#queued, this.#watched] = [undefined, []];
    if (is_invalid) return { error: 'EXECABORT Transaction discarded because of previous errors.' };
    return execute_transaction(commands, watched, site);
  }
}

export const net = { connect: () => new RedisSocket('connect'), createConnection: () => new RedisSocket('connect') };
export const tls = { connect: () => new RedisSocket('secureConnect') };
