// The server's end of a socket that speaks PostgreSQL's protocol (chapter "Frontend/Backend Protocol"
// of its manual). As a connection pooler does, it keeps the handshake and the prepared statements to
// itself, and passes on each statement together with its values.

import project from 'netsplit:data';
import { Connection } from './database.js';
import { refuse, replace_advice } from './host.js';

/** @typedef {import('./database.js').Reply} Reply */
/** @typedef {import('./database.js').Statement} Statement */
/** @typedef {Reply['results'][0]} Result */
/** @typedef {{ statement: Statement, result?: Result }} Portal  its result loses the rows that were sent */

const request_codes = { cancel: 80877102, encryption: 80877103 };
const error_fields = {
  ...{ S: 'severity', V: 'severity', C: 'code', M: 'message', D: 'detail', H: 'hint' },
  ...{ s: 'schema', t: 'table', c: 'column', n: 'constraint', R: 'routine' },
};
// Knex and postgres.js send these queries whenever they connect.
const handshake_query =
  /^(select version\(\);?$|\s*select b\.oid, b\.typarray\s+from pg_catalog\.pg_type a\s)/;

/** @param {number} value */
const int16 = (value) => Buffer.of(value >> 8, value);
/** @param {number} value */
const int32 = (value) => Buffer.of(value >> 24, value >> 16, value >> 8, value);
/** @param {string} value */
const string = (value) => Buffer.from(`${value}\0`);

/** @type {(type: string, parts?: Buffer[]) => Buffer} */
function message(type, parts = []) {
  const body = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(type), int32(body.length + 4), body]);
}

/** @param {Result['fields']} fields */
function row_description(fields) {
  if (!fields) return message('n');
  const parts = fields.flatMap(({ name, type }) => [
    string(name),
    int32(0),
    int16(0),
    int32(type),
    int16(-1),
    int32(-1),
    int16(0),
  ]);
  return message('T', [int16(fields.length), ...parts]);
}

/** @param {(string | null)[]} row */
function data_row(row) {
  const parts = row.flatMap((value) =>
    value === null ? [int32(-1)] : [int32(Buffer.byteLength(value)), Buffer.from(value)],
  );
  return message('D', [int16(row.length), ...parts]);
}

/** @param {Record<string, string | undefined>} error */
function error_response(error) {
  const parts = Object.entries(error_fields).flatMap(([code, name]) =>
    error[name] ? [string(code + error[name])] : [],
  );
  return message('E', [...parts, string('')]);
}

class Reader {
  #offset = 0;
  /** @param {Buffer} body */
  constructor(body) {
    this.body = body;
  }
  /** @param {number} size */
  bytes(size) {
    return this.body.subarray(this.#offset, (this.#offset += size));
  }
  int16 = () => this.bytes(2).readUInt16BE();
  int32 = () => this.bytes(4).readInt32BE();
  string = () =>
    this.bytes(this.body.indexOf(0, this.#offset) + 1 - this.#offset)
      .toString()
      .slice(0, -1);
  /** @type {<T>(read: (index: number) => T) => T[]} */
  list = (read) => Array.from({ length: this.int16() }, (unused, index) => read(index));
}

class Backend {
  connection = new Connection();
  /** @type {Buffer[]} */
  output = [];
  #status = 'I';
  /** @type {Map<string, Statement>} */
  #statements = new Map();
  /** @type {Map<string, Portal>} */
  #portals = new Map();
  /** @type {Portal | undefined} The client waits for its description. */
  #described;
  #has_failed = false; // all messages up to the next Sync are skipped
  #has_committed = false; // since the last Sync

  /** @param {Reader} reader */
  start(reader) {
    /** @type {Record<string, string>} */
    const parameters = {};
    for (let name; (name = reader.string());) parameters[name] = reader.string();
    const { user, options = '', ...settings } = parameters;
    for (const name of ['database', 'application_name', 'client_encoding']) delete settings[name];
    for (const [, name, value] of options.matchAll(/(?:-c ?|--)([\w.]+)=(\S*)/g))
      settings[name] = value;
    this.connection = new Connection({ user, settings });
    const reported = { server_version: project.postgres_version, integer_datetimes: 'on' };
    this.output.push(
      message('R', [int32(0)]),
      ...Object.entries(reported).map((entry) => message('S', entry.map(string))),
      message('K', [int32(1), int32(0)]),
    );
    this.#sync();
  }

  /** @type {(type: string, reader: Reader) => Promise<void>} */
  async receive(type, reader) {
    if (type === 'S' || type === 'H') await this.#describe_portal();
    if (type === 'S') return this.#sync();
    if (this.#has_failed || type === 'H') return undefined;
    if (type === 'Q') return this.#simple_query(reader.string());
    if (type === 'P') return this.#parse(reader);
    if (type === 'B') return this.#bind(reader);
    if (type === 'D') return this.#describe(reader.bytes(1).toString(), reader.string());
    if (type === 'E') return this.#execute(reader.string(), reader.int32() || Infinity);
    if (type === 'C') return void this.output.push(message('3'));
    return refuse(`the message ${type} of PostgreSQL's protocol`, replace_advice);
  }

  #sync() {
    this.#has_failed = this.#has_committed = false;
    this.output.push(message('Z', [Buffer.from(this.#status)]));
  }

  /** @param {Statement} statement */
  async #run(statement) {
    if (handshake_query.test(statement.sql)) return this.connection.ask_directly(statement);
    const reply = await this.connection.query(statement);
    this.#status = reply.status;
    return reply;
  }

  /** @param {Reply} reply */
  #fail({ error }) {
    this.output.push(error_response(error ?? {}));
    this.#has_failed = true;
    this.#described = undefined;
  }

  /** @param {string} sql */
  async #simple_query(sql) {
    const reply = await this.#run({ sql });
    for (const { fields, rows, tag } of reply.results) {
      if (fields) this.output.push(row_description(fields));
      this.output.push(Buffer.concat(rows.map(data_row)), message('C', [string(tag)]));
    }
    if (reply.error) this.#fail(reply);
    else if (reply.results.length === 0) this.output.push(message('I'));
    this.#sync();
  }

  /** @param {Reader} reader */
  #parse(reader) {
    this.#statements.set(reader.string(), {
      sql: reader.string(),
      types: reader.list(reader.int32),
    });
    this.output.push(message('1'));
  }

  /** @param {Reader} reader */
  #bind(reader) {
    const [portal, name] = [reader.string(), reader.string()];
    const formats = reader.list(reader.int16);
    const values = reader.list((index) => {
      const size = reader.int32();
      if (size < 0) return null;
      const bytes = reader.bytes(size);
      return (formats[index] ?? formats[0]) ? { hex: bytes.toString('hex') } : bytes.toString();
    });
    if (reader.list(reader.int16).includes(1))
      refuse('results in binary format', 'turn that option off');
    this.#portals.set(portal, { statement: { sql: '', ...this.#statements.get(name), values } });
    this.output.push(message('2'));
  }

  /** @type {(kind: string, name: string) => Promise<void>} */
  async #describe(kind, name) {
    if (kind === 'P') this.#described = this.#portals.get(name);
    else await this.#describe_statement(this.#statements.get(name), true);
  }

  /** A description usually comes with the rows, but a cursor asks for it first. */
  async #describe_portal() {
    if (this.#described) await this.#describe_statement(this.#described.statement, false);
    this.#described = undefined;
  }

  /** @type {(statement: Statement | undefined, has_parameters: boolean) => Promise<void>} */
  async #describe_statement({ sql, types } = { sql: '' }, has_parameters) {
    const statement = { sql, types, is_description: true };
    let reply = this.connection.ask_directly(statement);
    // An error must reach the real session, because it aborts a transaction.
    if (reply.error) reply = await this.#run(statement);
    if (reply.error) return this.#fail(reply);
    const { parameters = [] } = reply;
    if (has_parameters)
      this.output.push(message('t', [int16(parameters.length), ...parameters.map(int32)]));
    this.output.push(row_description(reply.results[0]?.fields));
    return undefined;
  }

  /** @type {(name: string, rows_max: number) => Promise<void>} */
  async #execute(name, rows_max) {
    const portal = this.#portals.get(name) ?? { statement: { sql: '' } };
    if (!portal.result) {
      if (this.#has_committed)
        refuse('a pipeline as an implicit transaction', 'begin a transaction first');
      const reply = await this.#run(portal.statement);
      if (reply.error) return this.#fail(reply);
      this.#has_committed = this.#status === 'I';
      portal.result = structuredClone(reply.results[0] ?? { rows: [], tag: '' });
    }
    const { fields, rows, tag } = portal.result;
    if (this.#described) this.output.push(row_description(fields));
    this.#described = undefined;
    this.output.push(Buffer.concat(rows.splice(0, rows_max).map(data_row)));
    this.output.push(rows.length > 0 ? message('s') : message('C', [string(tag)]));
    return undefined;
  }
}

/** @param {import('./sockets.js').Peer} peer */
export function serve_postgres(peer) {
  const backend = new Backend();
  let input = Buffer.alloc(0);
  let has_started = false;
  /** @type {Promise<unknown>} The tasks run in order, each on behalf of the code that has caused it. */
  let queue = Promise.resolve();
  /** @param {() => unknown} task */
  const enqueue = (task) => {
    queue = queue.then(task);
    queue.catch(peer.reset); // the queue stays rejected
  };
  const flush = () =>
    backend.output.length > 0 && peer.send(Buffer.concat(backend.output.splice(0)));
  peer.on_end = () => enqueue(() => (backend.connection.close(), peer.end()));
  peer.on_data = (chunk) => {
    input = Buffer.concat([input, chunk]);
    for (;;) {
      const type_size = Number(has_started); // the first messages have no type
      const size =
        input.length < type_size + 4 ? Infinity : type_size + input.readInt32BE(type_size);
      if (input.length < size) return;
      const type = input.toString('latin1', 0, type_size);
      const reader = new Reader(input.subarray(type_size + 4, size));
      input = input.subarray(size);
      const code = has_started ? 0 : reader.int32();
      has_started = code !== request_codes.encryption;
      if (code === request_codes.encryption) backend.output.push(Buffer.from('S'));
      else if (code === request_codes.cancel || type === 'X') peer.on_end();
      else enqueue(() => (type === '' ? backend.start(reader) : backend.receive(type, reader)));
      if ('QSH'.includes(type)) enqueue(flush);
    }
  };
}
