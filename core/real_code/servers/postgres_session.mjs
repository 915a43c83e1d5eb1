// One connection to the private PostgreSQL, whose statement can be held at a lock or at a pause.
// It speaks through the protocol layer of the package pg, and keeps all values as text.

import assert from 'node:assert';
import { with_simulated_clock } from './sql_text.mjs';

/**
 * @typedef {object} Statement
 * @property {string} sql
 * @property {(string | null | { hex: string })[]} [values]  without them, `sql` may have several statements
 * @property {number[]} [types]  of the parameters
 * @property {boolean} [is_description]  the statement is only described
 * @property {boolean} [is_one_request]  all but one of its statements only set up a transaction
 * @property {string} [user]
 * @property {Record<string, string>} [settings]  of the connection
 */
/** @typedef {{ transaction_ms: number, statement_ms: number, seed: number, is_exact?: boolean }} Inputs */
/** @typedef {{ fields?: { name: string, type: number }[], rows: (string | null)[][], tag: string }} Result */
/**
 * @typedef {object} Response
 * @property {Result[]} results
 * @property {Record<string, string | undefined>} [error]
 * @property {number[]} [parameters]  their types, in a description
 * @property {string} status  "I" outside a transaction block, "T" inside, and "E" in a failed one
 */

const error_fields =
  'severity code message detail hint schema table column constraint routine'.split(' ');
const report_code = 'NS000'; // see prelude.sql

export class PostgresSession {
  /** @type {Response} */
  response = { results: [], status: 'I' };
  /** @type {Set<string>} What the functions of prelude.sql have reported during the statement. */
  reports = new Set();
  /** @type {string | undefined} Why the statement has paused. */
  pause;
  /** @type {number | undefined} The oid of the first table that the statement has read or written. */
  table;
  /** @type {Statement | undefined} The latest one. */
  statement;
  is_stopped = false;
  /** @type {Promise<void>} Resolves when the statement ends or pauses. */
  progress = Promise.resolve();
  /** Is called when the statement waits for a lock, and has found no deadlock. */
  on_wait = () => {};

  #client;
  #admin;
  #unanswered = 0; // only the last of these queries is the statement
  #notify = () => {};
  /** @type {Result} */
  #result = { rows: [], tag: '' };

  /**
   * @param {import('./postgres_server.mjs').Client} client
   * @param {import('./postgres_server.mjs').Client} admin  holds the lock of netsplit.pause()
   * @param {(oid: number) => void} on_write  learns of each table that a statement may change
   */
  constructor(client, admin, on_write) {
    this.#client = client;
    this.#admin = admin;
    this.pid = client.processID;
    /** @type {Record<string, (message: any) => void>} */
    const listeners = {
      parameterDescription: ({ dataTypeIDs }) => (this.response.parameters = dataTypeIDs),
      rowDescription: ({ fields }) => {
        this.#result.fields = fields.map((/** @type {any} */ one) => ({
          name: one.name,
          type: one.dataTypeID,
        }));
        this.table ||= fields[0]?.tableID;
      },
      dataRow: ({ fields }) => this.#result.rows.push(fields),
      commandComplete: ({ text }) => this.#end_result(text),
      copyInResponse: () => client.connection.sendCopyFail('not supported'),
      errorMessage: (error) => {
        this.response.error = Object.fromEntries(error_fields.map((name) => [name, error[name]]));
        if (error.code === '40P01') delete this.response.error.detail; // it names real processes
      },
      notice: ({ code, message, routine }) => {
        if (code === report_code) this.#note(message, on_write);
        else if (routine === 'ProcSleep' && message.includes('still waiting')) this.on_wait();
      },
    };
    client.connection.removeAllListeners().on('error', () => {});
    for (const [name, listener] of Object.entries(listeners))
      client.connection.on(
        name,
        (/** @type {any} */ message) => this.#unanswered === 1 && listener(message),
      );
    client.connection.on('readyForQuery', (/** @type {{ status: string }} */ { status }) => {
      if (--this.#unanswered > 0) return;
      if (this.#result.fields && !this.response.error) this.#end_result(''); // of a description
      this.response.status = status;
      this.#notify();
    });
  }

  get is_running() {
    return this.#unanswered > 0;
  }

  /** @param {string} tag */
  #end_result(tag) {
    this.response.results.push({ ...this.#result, tag });
    this.#result = { rows: [], tag: '' };
  }

  /** @type {(report: string, on_write: (oid: number) => void) => void} */
  #note(report, on_write) {
    const [kind, oid] = report.split(' ');
    this.reports.add(report);
    if (kind === 'write' || kind === 'row') {
      on_write(Number(oid));
      this.table ||= Number(oid);
    } else if (kind === 'pause' || kind === 'commit') {
      this.pause = kind;
      this.#notify();
    }
  }

  #expect_progress() {
    this.pause = undefined;
    this.progress = new Promise((resolve) => (this.#notify = resolve));
  }

  /** @type {(statement: Statement, preparations?: string[]) => void} Their responses are dropped. */
  send({ sql, values, types, is_description }, preparations = []) {
    assert(!this.is_running);
    this.statement = { sql };
    this.response = { results: [], status: this.response.status };
    this.#result = { rows: [], tag: '' };
    this.reports = new Set();
    this.table = undefined;
    this.#unanswered = preparations.length + 1;
    this.#expect_progress();
    const { connection } = this.#client;
    const text = with_simulated_clock(sql);
    connection.stream.cork();
    for (const preparation of preparations) connection.query(preparation);
    if (values || is_description) {
      const bytes = values?.map((one) =>
        one && typeof one === 'object' ? Buffer.from(one.hex, 'hex') : one,
      );
      connection.parse({ text, types });
      if (bytes) connection.bind({ values: bytes });
      connection.describe({ type: bytes ? 'P' : 'S' });
      if (bytes) connection.execute();
      connection.sync();
    } else {
      connection.query(text);
    }
    connection.stream.uncork();
  }

  /** @type {(statement: Statement, preparations?: string[]) => Promise<Response>} It must not wait. */
  async run(statement, preparations) {
    this.send(statement, preparations);
    await this.progress;
    return this.response;
  }

  /** A waiter is stopped, so that it does not race with others when its lock becomes free. */
  stop() {
    this.is_stopped = process.kill(this.pid, 'SIGSTOP');
  }

  async resume() {
    if (this.is_stopped) {
      this.is_stopped = !process.kill(this.pid, 'SIGCONT');
    } else {
      assert(this.pause);
      this.#expect_progress();
      await this.#admin.query(`SELECT netsplit.resume(${this.pid})`);
    }
  }

  /** Ends the statement and the transaction, and releases all locks. */
  async reset() {
    while (this.is_running) {
      this.#expect_progress();
      process.kill(this.pid, 'SIGINT');
      if (this.is_stopped) await this.resume();
      await this.progress;
    }
    await this.run({ sql: 'DISCARD ALL' }, this.response.status === 'I' ? [] : ['ROLLBACK']);
    assert(!this.response.error);
  }
}
