// The PostgreSQL of the trials of `new`. Requests do not overlap there, so statements run directly.

import { InputError } from '../project/input.mjs';
import { read_catalog } from '../servers/catalog.mjs';
import { PostgresData } from '../servers/postgres_data.mjs';
import { start_postgres } from '../servers/postgres_server.mjs';
import { PostgresSession } from '../servers/postgres_session.mjs';
import { create_schema } from '../servers/schema.mjs';
import { insert_rows } from './initial_rows.mjs';

/** @typedef {import('../servers/postgres_session.mjs').Statement} Statement */

/**
 * A Supabase project whose migrations fail starts with no tables.
 * @type {(tools: import('../project/tools.mjs').Tools, source: import('../servers/schema.mjs').SchemaSource) =>
 *   Promise<{ database?: TrialDatabase, files?: string[], error?: string }>}
 */
export async function open_database(tools, source) {
  const server = await start_postgres(tools);
  try {
    const { files } = await create_schema(tools, server, source);
    return { database: new TrialDatabase(server, source.prisma_schema ?? null), files };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const may_guess = source.uses_supabase && !source.prisma_schema && !source.path;
    const empty = may_guess ? await open_database(tools, { ...source, path: [] }) : {};
    return { ...empty, error: error.message };
  }
}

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

  /** @type {(draft: import('./source_text.mjs').Draft) => Promise<Record<string, Record<string, unknown>[]>>} Returns the added rows, with their defaults and placeholders. */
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
      const tables = this.catalog.tables.filter(({ kind }) => kind === 'table');
      this.data = new PostgresData(admin, tables);
      this.#initial = await this.data.read_initial();
      const functions = await admin.query('SELECT proname, prosrc FROM pg_proc WHERE oid >= 16384');
      for (const { proname, prosrc } of functions.rows) this.function_bodies[proname] = prosrc;
    }
    this.#current = this.#initial;
    const users = user ? [user.id] : [];
    await insert_rows(admin, this.catalog, rows, { prisma_schema: this.prisma_schema, users });
    await this.changes();
    /** @type {typeof rows} */
    const complete = {};
    for (const [oid, { added }] of Object.entries(this.#current.tables))
      complete[this.data.table(Number(oid)).label] = await this.data.records(Number(oid), added);
    return complete;
  }

  /** The tables that have changed since the last call. */
  async changes() {
    const tables = [...new Set(this.data.tables.values())];
    const oids = tables.map(({ oid }) => oid);
    const read = await this.data.read_tables(this.#current, oids);
    this.#current = { ...this.#current, tables: read.tables };
    return read.changes.flatMap(({ added, removed }, i) =>
      added.length + removed.length > 0
        ? [{ table: tables[i].label, has_grown: added.length > removed.length }]
        : [],
    );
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

  /** @param {string[]} names  of connections; by default, all */
  async close(names = [...this.#held.keys()]) {
    for (const name of names) if (this.#held.has(name)) await this.query(name, { sql: 'ROLLBACK' });
  }
}
