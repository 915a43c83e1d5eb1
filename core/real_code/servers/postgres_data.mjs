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

const copied_rows_min = 50; // so many initial rows are restored from a copy, instead of from text

/** @type {(rows: string[], removed: string[]) => string[]} A table may have equal rows. */
function without(rows, removed) {
  const counts = new Map();
  for (const row of removed) counts.set(row, (counts.get(row) ?? 0) + 1);
  return rows.filter((row) => !(counts.get(row) > 0 && counts.set(row, counts.get(row) - 1)));
}

/** @type {(before: string[], after: string[]) => Change} It is quick if their orders are alike. */
function difference(before, after) {
  /** @type {string[]} */
  const missing = [];
  let matched = 0;
  for (const row of before) {
    if (row === after[matched]) ++matched;
    else missing.push(row);
  }
  const rest = after.slice(matched);
  return { removed: without(missing, rest), added: without(rest, missing) };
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

/** @type {(value: unknown, names: import('./catalog.mjs').Column['enum_values']) => unknown} */
function renamed(value, names) {
  if (names && Array.isArray(value)) return value.map((one) => renamed(one, names));
  return names?.find(({ dbName }) => dbName !== null && dbName === value)?.name ?? value;
}

export class PostgresData {
  /** @type {string[]} The sequences that have room for much larger numbers. */
  #wide_sequences = [];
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
    return [results].flat().map(({ rows }) => rows.flat(2));
  }

  /** @type {(oids: number[]) => Promise<string[][]>} */
  async #rows(oids) {
    const query = (/** @type {number} */ oid) =>
      `SELECT json_agg(ROW(t.*)::text) FROM ${own_rows(this.table(oid))} t`;
    return (await this.#columns(oids.map(query))).map((rows) => rows.filter(Boolean));
  }

  /** @type {(names: string[]) => Promise<Data['sequences']>} */
  async read_sequences(names) {
    const values = await this.#columns(
      names.map((name) => `SELECT last_value || ',' || is_called FROM ${name}`),
    );
    return Object.fromEntries(names.map((name, i) => [name, values[i][0]]));
  }

  /** @param {Data['sequences']} sequences */
  async set_sequences(sequences) {
    this.forget_sequences(Object.keys(sequences));
    await this.#columns(Object.entries(sequences).map((entry) => this.#setval(entry)));
  }

  /** @param {[name: string, state: string]} sequence */
  #setval([name, state]) {
    return `SELECT setval(${this.#admin.escapeLiteral(name)}, ${state})`;
  }

  /** @returns {Promise<Data>} Takes the present rows as the initial ones. */
  async read_initial() {
    const oids = [...new Set([...this.tables.values()].map(({ oid }) => oid))];
    for (const [i, rows] of (await this.#rows(oids)).entries()) {
      this.#initial_rows.set(oids[i], rows);
      if (rows.length < copied_rows_min) continue;
      await this.#admin.query(`DROP TABLE IF EXISTS netsplit.initial_${oids[i]};
        CREATE TABLE netsplit.initial_${oids[i]} AS
        SELECT row_number() OVER () - 1 AS netsplit_index, * FROM ${own_rows(this.table(oids[i]))}`);
    }
    const { rows } = await this.#admin.query(`SELECT max_value > 1e4 AS is_wide,
      format('%I.%I', schemaname, sequencename) AS name FROM pg_sequences ORDER BY name`);
    const names = (/** @type {any[]} */ sequences) => sequences.map(({ name }) => name);
    this.#wide_sequences = names(rows.filter((/** @type {any} */ one) => one.is_wide));
    this.#restored = { tables: {}, sequences: await this.read_sequences(names(rows)) };
    this.#dirty = new Set(oids);
    return this.#restored;
  }

  /** @type {(data: Data, label: string) => Data | undefined} Nothing if rows of another table refer to it. */
  without_rows(data, label) {
    const tables = [...this.tables.values()];
    const oid = tables.find((table) => table.label === label)?.oid;
    const is_parent = tables.some(
      (one) =>
        one.oid !== oid &&
        this.rows_in(data, one.oid).length > 0 &&
        one.foreign_keys.some(({ parent }) => parent === oid),
    );
    if (oid === undefined || is_parent) return undefined;
    const removed = this.rows_in(data, oid).sort();
    return { ...data, tables: { ...data.tables, [oid]: { removed, added: [] } } };
  }

  /** @type {(data: Data, count: number) => Data} */
  with_advanced_sequences(data, count) {
    const advanced = this.#wide_sequences.map((name) => [
      name,
      `${parseInt(data.sequences[name]) + count},true`,
    ]);
    return { ...data, sequences: { ...data.sequences, ...Object.fromEntries(advanced) } };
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
      const { removed: was_removed = [], added: was_added = [] } = tables[oids[i]] ?? {};
      const { removed, added } = difference(this.#initial_rows.get(oids[i]) ?? [], rows);
      const change = difference([...removed, ...was_added], [...was_removed, ...added]);
      const remaining = without(was_added, without(was_added, added));
      tables[oids[i]] = {
        removed: removed.sort(),
        added: [...remaining, ...without(added, was_added)],
      };
      if (removed.length + added.length === 0) delete tables[oids[i]];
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
      ...tables.flatMap((table) => this.#insertions(table, data)),
      ...Object.entries(data.sequences)
        .filter(([name, value]) => old.sequences[name] !== value)
        .map((entry) => this.#setval(entry)),
    ];
    if (statements.length > 0) await this.#admin.query(statements.join(';'));
  }

  /** @type {(table: Table, rows: string[]) => string} */
  #source({ sql }, rows) {
    return `unnest(ARRAY[${rows.map((row) => this.#admin.escapeLiteral(row))}]::${sql}[])`;
  }

  /** @type {(table: Table, data: Data) => string[]} */
  #insertions(table, data) {
    const initial = this.#initial_rows.get(table.oid) ?? [];
    const { removed = [], added = [] } = data.tables[table.oid] ?? {};
    const has_copy = initial.length >= copied_rows_min;
    const rows = has_copy ? added : this.rows_in(data, table.oid);
    const sources = rows.length > 0 ? [this.#source(table, rows)] : [];
    if (has_copy) {
      const omitted = [-1];
      // Equal rows are adjacent in `removed`.
      for (const [i, row] of removed.entries())
        omitted.push(initial.indexOf(row, row === removed[i - 1] ? omitted[i] + 1 : 0));
      sources.unshift(`netsplit.initial_${table.oid} WHERE netsplit_index NOT IN (${omitted})`);
    }
    const columns = table.columns
      .filter((one) => !one.is_generated)
      .map(({ name }) => this.#admin.escapeIdentifier(name));
    return sources.map(
      (source) =>
        `INSERT INTO ${table.sql} (${columns}) OVERRIDING SYSTEM VALUE SELECT ${columns} FROM ${source}`,
    );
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
        const values = table.columns.map(({ label, base_type, enum_values }, j) => [
          label,
          texts[i][j] && renamed(plain_value(texts[i][j], base_type), enum_values),
        ]);
        this.#records.set(oid + row, Object.fromEntries(values));
      }
    }
    return rows.map((row) => this.#records.get(oid + row) ?? {});
  }
}
