// The committed data of the private PostgreSQL as a value, which can be read and restored. A value
// lists only how the rows differ from the initial ones, so its size does not depend on those.

import { hash_of } from './contents.mjs';

/** @typedef {import('./catalog.mjs').Table} Table */
/** @typedef {{ removed: string[], added: string[] }} Change  each row is the text of a record */
/**
 * @typedef {object} Data
 * @property {Record<number, Change>} tables  by oid
 * @property {Record<string, string>} sequences  the last arguments of setval(), by name
 */

const other_serials_min = 1e8; // see core/script/parts/generated_values.js

/** @type {(rows: string[], removed: string[]) => string[]} A table may have equal rows. */
function without(rows, removed) {
  const counts = new Map();
  for (const row of removed) counts.set(row, (counts.get(row) ?? 0) + 1);
  return rows.filter((row) => counts.set(row, (counts.get(row) ?? 0) - 1).get(row) < 0);
}

/** @type {(text: string, type: string) => unknown} A value as properties and reports get it. */
function plain_value(text, type) {
  if (type === 'bool') return text === 't';
  if (/^(int\d|float\d|numeric)$/.test(type)) {
    const digits = text.replace(/\.0*$|(\.\d*[1-9])0+$/, '$1');
    return Number.isSafeInteger(Number(digits)) && !digits.includes('.')
      ? Number(digits)
      : { decimal: digits };
  }
  const [, date, time, fraction = ''] = /^(\S+) ([\d:]+)(?:\.(\d+))?(?:\+00)?$/.exec(text) ?? [];
  if (type.startsWith('timestamp') && date) return `${date}T${time}.${fraction.padEnd(3, '0')}Z`;
  return type.startsWith('json') || type.startsWith('_') ? JSON.parse(text) : text;
}

/** @param {Table} table  whose rows exclude those of the tables that inherit from it */
const own_rows = ({ sql, partitions }) => (partitions.length > 0 ? sql : `ONLY ${sql}`);

export class PostgresData {
  /** @type {Set<number>} The tables that may differ from `#restored`, even if only in their layout. */
  #dirty = new Set();
  /** @type {Data} */
  #restored = { tables: {}, sequences: {} };
  /** @type {Map<number, string[]>} */
  #initial_rows = new Map();
  /** @type {Map<string, Record<string, unknown>>} */
  #records = new Map();
  #admin;

  /**
   * @param {import('./postgres_server.mjs').Client} admin
   * @param {Table[]} tables
   */
  constructor(admin, tables) {
    this.#admin = admin;
    /** @type {Map<number, Table>} A partition leads to its table. */
    this.tables = new Map(
      tables.flatMap((table) => [table.oid, ...table.partitions].map((oid) => [oid, table])),
    );
  }

  /** @param {number} oid */
  table(oid) {
    return /** @type {Table} */ (this.tables.get(oid));
  }

  /** @type {(queries: string[]) => Promise<string[][]>} The first column of each result. */
  async #columns(queries) {
    if (queries.length === 0) return [];
    const results = await this.#admin.query({ text: queries.join(';'), rowMode: 'array' });
    return [results].flat().map(({ rows }) => rows.flat());
  }

  /** @type {(oids: number[]) => Promise<string[][]>} */
  #rows(oids) {
    return this.#columns(
      oids.map((oid) => `SELECT ROW(t.*)::text FROM ${own_rows(this.table(oid))} t`),
    );
  }

  /** @type {(names: string[]) => Promise<Data['sequences']>} */
  async read_sequences(names) {
    const values = await this.#columns(
      names.map((name) => `SELECT last_value || ',' || is_called FROM ${name}`),
    );
    return Object.fromEntries(names.map((name, i) => [name, values[i][0]]));
  }

  /**
   * Takes the present rows as the initial ones. One variant of a reference run has other ids.
   * @returns {Promise<{ usual: Data, other: Data }>}
   */
  async read_initial() {
    const oids = [...new Set([...this.tables.values()].map(({ oid }) => oid))];
    for (const [i, rows] of (await this.#rows(oids)).entries())
      this.#initial_rows.set(oids[i], rows);
    const { rows } = await this.#admin
      .query(`SELECT format('%I.%I', schemaname, sequencename) AS name,
      max_value > 1e9 AS is_wide FROM pg_sequences ORDER BY 1`);
    const sequences = await this.read_sequences(rows.map((/** @type {any} */ { name }) => name));
    const others = { ...sequences };
    for (const [i, { name, is_wide }] of rows.entries())
      if (is_wide) others[name] = `${other_serials_min + 10_000 * i},true`;
    this.#restored = { tables: {}, sequences };
    this.#dirty = new Set(oids);
    return { usual: this.#restored, other: { tables: {}, sequences: others } };
  }

  /** @type {(data: Data, oid: number) => string[]} */
  rows_in({ tables }, oid) {
    const { removed = [], added = [] } = tables[oid] ?? {};
    return [...without(this.#initial_rows.get(oid) ?? [], removed), ...added];
  }

  /**
   * Reads these tables after a commit. New rows come last, so the order is that of the commits.
   * @type {(data: Data, oids: number[]) => Promise<{ tables: Data['tables'], changes: Change[] }>}
   */
  async read_tables(data, oids) {
    const tables = { ...data.tables };
    const changes = (await this.#rows(oids)).map((rows, i) => {
      const before = this.rows_in(data, oids[i]);
      const change = { removed: without(before, rows), added: without(rows, before) };
      const after = [...without(before, change.removed), ...change.added];
      const initial = this.#initial_rows.get(oids[i]) ?? [];
      tables[oids[i]] = { removed: without(initial, after), added: without(after, initial) };
      if (tables[oids[i]].removed.length + tables[oids[i]].added.length === 0)
        delete tables[oids[i]];
      return change;
    });
    return { tables, changes };
  }

  /** @param {number} oid  of a table that a statement may have written */
  forget_table(oid) {
    this.#dirty.add(this.table(oid).oid);
    this.forget_sequences(this.table(oid).sequences);
  }

  /** @param {string[]} names  of the sequences that a statement may have advanced */
  forget_sequences(names) {
    if (names.length === 0) return;
    const unknown = Object.fromEntries(names.map((name) => [name, '']));
    this.#restored = { ...this.#restored, sequences: { ...this.#restored.sequences, ...unknown } };
  }

  /**
   * An unordered query sees the layout of a table, and VACUUM gives an empty table the same layout
   * each time. Requires: no transaction is open.
   * @param {Data} data
   */
  async restore(data) {
    const old = this.#restored;
    for (const oid of Object.keys({ ...old.tables, ...data.tables }).map(Number))
      if (hash_of(old.tables[oid] ?? null) !== hash_of(data.tables[oid] ?? null))
        this.#dirty.add(oid);
    const tables = [...this.#dirty].map((oid) => this.table(oid));
    this.#dirty.clear();
    this.#restored = data;
    if (tables.length > 0) {
      await this.#admin.query(tables.map((table) => `DELETE FROM ${own_rows(table)}`).join(';'));
      await this.#admin.query(`VACUUM (INDEX_CLEANUP ON) ${tables.map(({ sql }) => sql)}`);
    }
    const statements = [
      ...tables.flatMap((table) => this.#insertion(table, this.rows_in(data, table.oid))),
      ...Object.entries(data.sequences)
        .filter(([name, value]) => old.sequences[name] !== value)
        .map(([name, value]) => `SELECT setval(${this.#admin.escapeLiteral(name)}, ${value})`),
    ];
    if (statements.length > 0) await this.#admin.query(statements.join(';'));
  }

  /** @type {(table: Table, rows: string[]) => string} */
  #source({ sql }, rows) {
    return `unnest(ARRAY[${rows.map((row) => this.#admin.escapeLiteral(row))}]::${sql}[])`;
  }

  /** @type {(table: Table, rows: string[]) => string[]} */
  #insertion(table, rows) {
    if (rows.length === 0) return [];
    const columns = table.columns
      .filter((one) => !one.is_generated)
      .map(({ name }) => this.#admin.escapeIdentifier(name));
    return [
      `INSERT INTO ${table.sql} (${columns}) OVERRIDING SYSTEM VALUE SELECT ${columns} FROM ${this.#source(table, rows)}`,
    ];
  }

  /** @type {(oid: number, rows: string[]) => Promise<Record<string, unknown>[]>} By the labels of the columns. */
  async records(oid, rows) {
    const table = this.table(oid);
    const unknown = rows.filter((row) => !this.#records.has(oid + row));
    if (unknown.length > 0) {
      const columns = table.columns.map(({ name, base_type }) => {
        const column = this.#admin.escapeIdentifier(name);
        return base_type.startsWith('_') ? `to_json(${column})` : column;
      });
      const { rows: texts } = await this.#admin.query({
        text: `SELECT ${columns} FROM ${this.#source(table, unknown)}`,
        rowMode: 'array',
        types: { getTypeParser: () => String },
      });
      for (const [i, row] of unknown.entries()) {
        const values = table.columns.map(({ label, base_type }, j) => [
          label,
          texts[i][j] && plain_value(texts[i][j], base_type),
        ]);
        this.#records.set(oid + row, Object.fromEntries(values));
      }
    }
    return rows.map((row) => this.#records.get(oid + row) ?? {});
  }
}
