// The PostgreSQL of the trials of `new`. Requests do not overlap there, so statements run directly.

import { InputError } from '../project/input.mjs';
import { read_catalog } from '../servers/catalog.mjs';
import { PostgresData } from '../servers/postgres_data.mjs';
import { PostgresSession } from '../servers/postgres_session.mjs';
import { insert_rows } from './initial_rows.mjs';

/** @typedef {import('../servers/postgres_session.mjs').Statement} Statement */

export class TrialDatabase {
  /** @type {import('../servers/catalog.mjs').Catalog} */
  catalog = { tables: [], functions: [] };
  /** @type {Record<string, string>} */
  function_bodies = {};
  /** @type {Map<string, PostgresSession>} Those with an open transaction. */
  #held = new Map();
  /** @type {PostgresSession[]} */
  #idle = [];
  /** @type {import('../servers/postgres_data.mjs').Data} */
  #initial = { tables: {}, sequences: {} };
  #current = this.#initial;
  #guess_count = -1;

  /**
   * @param {import('../servers/postgres_server.mjs').Postgres} server  with the project's schema
   * @param {import('../project/prisma_schema.mjs').Schema | null} prisma_schema
   */
  constructor(server, prisma_schema) {
    this.server = server;
    this.prisma_schema = prisma_schema;
    this.data = new PostgresData(server.admin, []);
  }

  /** @type {(draft: import('./source_text.mjs').Draft) => Promise<boolean>} False if its rows are invalid. */
  async start({ sql, rows, user }) {
    const { admin } = this.server;
    await this.changes();
    for (const oid of Object.keys(this.#current.tables)) this.data.forget_table(Number(oid));
    await admin.query('SET session_replication_role = replica');
    await this.data.restore(this.#initial);
    if (sql.length > this.#guess_count) {
      await this.query('', { sql: `${sql.slice(Math.max(this.#guess_count, 0)).join('')} SELECT` });
      this.#guess_count = sql.length;
      this.catalog = await read_catalog(admin, this.prisma_schema);
      this.data = new PostgresData(
        admin,
        this.catalog.tables.filter(({ kind }) => kind === 'table'),
      );
      this.#initial = (await this.data.read_initial()).usual;
      const functions = await admin.query('SELECT proname, prosrc FROM pg_proc WHERE oid >= 16384');
      for (const { proname, prosrc } of functions.rows) this.function_bodies[proname] = prosrc;
    }
    this.#current = this.#initial;
    try {
      await insert_rows(admin, this.catalog, rows, {
        prisma_schema: this.prisma_schema,
        users: user ? [user.id] : [],
      });
    } catch (error) {
      if (error instanceof InputError) return false;
      throw error;
    }
    await this.changes();
    return true;
  }

  /** The tables that have changed since the last call. */
  async changes() {
    const tables = [...new Set(this.data.tables.values())];
    const read = await this.data.read_tables(
      this.#current,
      tables.map(({ oid }) => oid),
    );
    this.#current = { ...this.#current, tables: read.tables };
    return read.changes.flatMap(({ added, removed }, i) =>
      added.length + removed.length > 0
        ? [{ table: tables[i].label, has_grown: added.length > removed.length }]
        : [],
    );
  }

  /** The rows that the draft has added to each table, with their defaults and placeholders. */
  async added_rows() {
    /** @type {Record<string, Record<string, unknown>[]>} */
    const rows = {};
    for (const [oid, { added }] of Object.entries(this.#current.tables))
      rows[this.data.table(Number(oid)).label] = await this.data.records(Number(oid), added);
    return rows;
  }

  /** @type {(name: string, statement: Statement, time_ms?: number) => Promise<import('../servers/postgres_steps.mjs').Reply>} */
  async query(name, statement, time_ms = 0) {
    const { admin, connect } = this.server;
    const known = this.#held.get(name);
    const session =
      known ?? this.#idle.pop() ?? new PostgresSession(await connect(), admin, () => {});
    const time = new Date(time_ms).toISOString();
    const settings = {
      'netsplit.transaction_time': time,
      'netsplit.statement_time': time,
      lock_timeout: '200ms',
      statement_timeout: '5s',
      ...statement.settings,
    };
    const setup = Object.entries(settings).map(
      (entry) => `set_config(${entry.map((text) => admin.escapeLiteral(text))}, false)`,
    );
    const response = await session.run(statement, known ? [] : [`SELECT ${setup}`]);
    const is_held = response.status !== 'I';
    this.#held.delete(name);
    if (is_held) this.#held.set(name, session);
    else this.#idle.push(session);
    return { ...response, written: [], is_held };
  }

  async close_all() {
    for (const name of this.#held.keys()) await this.close(name);
  }

  /** @param {string} name */
  async close(name) {
    if (this.#held.has(name)) await this.query(name, { sql: 'ROLLBACK' });
  }
}
