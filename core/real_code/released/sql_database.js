// Only a finding that Netsplit 0.6.0 has saved uses this node. It is the Database part with the
// statements to which that version lowered Prisma and PostgREST. It adds the
// expressions of core/script/parts/expression.js, statements that return their rows, foreign keys and checks.
//
//   Select { table, where, orderBy: [[column, sign, has_nulls_first, enum labels]], offset, limit, forUpdate }
//   Insert { table, rows, onConflict: "ignore" | { columns, set } }
//   Update { table, where, set }
//   Delete { table, where }
//
// A change is { to }, { operator, by, scale }, or in an insert { excluded }. A new row's value may be
// { serial } or { now }. `where` may also contain ["exists", table, own columns, that table's columns,
// where]. `result` is "rows", "row" or "count". A returned row has only `columns`, if those are given,
// and for each { column, own, other, query } in `embed` the related rows. With `exactlyOne`, any other
// number of rows fails. A statement that breaks a constraint fails with the constraint's kind and
// columns, as in "duplicate key: email".
import { Database, row_lock } from 'netsplit/parts/database.js';
import { scalar, truth_of } from 'netsplit/parts/expression.js';
import { compare, invalid_statement, matches } from 'netsplit/parts/query.js';
import { key_values, unique_keys } from 'netsplit/parts/schema.js';
import { with_replaced_words } from './app_outcome.js';

/** @typedef {import("netsplit/parts/database.js").Transaction} Transaction */
/** @typedef {{ table: string, columns: string[], parent: string, keys: string[], onDelete: string }} ForeignKey */
/** @typedef {Record<string, any>} Fields */

/** @type {Record<string, (a: number, b: number) => number>} */
const arithmetic = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
};

// `scale` is 0 for an integer, null for a float, and otherwise the digits after the point.
/** @type {(value: any, change: Fields) => unknown} */
const computed = (value, { operator, by, scale }) => {
  if (scalar(value) === null) return null;
  let number = arithmetic[operator](scalar(value), scalar(by));
  if (!Number.isFinite(number)) throw new Failure('division by zero');
  if (scale === 0) number = Math.trunc(number);
  else if (scale !== null) {
    const units = Number(`${Math.abs(number).toFixed(20).slice(0, 16)}e${scale}`);
    number = Math.sign(number) * Number(`${Math.round(Number(units.toPrecision(14)))}e-${scale}`);
  }
  return Number.isSafeInteger(number) ? number + 0 : { decimal: String(number) };
};

/** @type {(columns: string[], row: TableRow) => unknown[]} */
const values_of = (columns, row) => columns.map((column) => row[column] ?? null);

/** @type {(rows: TableRow[], query: Fields) => TableRow[]} */
const page_of = (rows, { orderBy = [], offset = 0, limit = Infinity }) =>
  rows
    .sort((a, b) =>
      orderBy.reduce(
        (
          /** @type {number} */ found,
          /** @type {any[]} */ [column, sign, has_nulls_first = sign < 0, labels],
        ) => {
          const [first, second] = [a, b].map(({ [column]: value = null }) =>
            labels && value !== null ? labels.indexOf(value) : scalar(value),
          );
          return (
            found ||
            (first === null || second === null ? (has_nulls_first ? -1 : 1) : sign) *
              compare(first, second)
          );
        },
        0,
      ),
    )
    .slice(offset, offset + limit);

// Each handler has its own clock, but in a database a later row has a later time.
/** @type {(now: string, others: unknown[]) => string} */
const time_after = (now, others) => {
  const latest = others
    .filter((time) => typeof time === 'string' && time.slice(0, 18) === now.slice(0, 18))
    .sort()
    .at(-1);
  return typeof latest !== 'string' || latest < now
    ? now
    : latest.replace(/\d{3}(?=Z$)/, (ms) => String(Math.min(Number(ms) + 1, 999)).padStart(3, '0'));
};

export class SqlDatabase extends Database {
  // The tables in `hiddenIds` have no column id in the user's schema.
  static options = {
    ...Database.options,
    foreignKeys: /** @type {ForeignKey[]} */ ([]),
    checks: {},
    hiddenIds: [],
  };

  // The condition of a partial key is an expression here, and such a key may list columns as `caseless`.
  /** @param {Fields} options */
  static check(options) {
    const unique = Object.entries(options.unique).map(([table, keys]) => [
      table,
      keys.filter(Array.isArray),
    ]);
    super.check({ ...options, unique: Object.fromEntries(unique) });
  }

  constructor() {
    super();
    this.disk = { ...this.disk, _former: /** @type {string[]} */ ([]) }; // the random words that writes have replaced
  }

  // The client has checked every name against the schema, so none can be misspelt.
  start() {}
  noteWritten() {}

  records() {
    return Object.fromEntries(
      [...this.disk.tables.keys()].map((table) => [table, this.storedRows(table)]),
    );
  }

  /** @type {typeof Database.publicState} */
  static publicState(database) {
    /** @type {(table: string, column: string) => boolean} Each write would list the time of its update. */
    const is_shown = (table, column) =>
      !/^updated_?at$/i.test(column) &&
      !(column === 'id' && database.options.hiddenIds.includes(table));
    /** @type {(table: string, row: TableRow) => object} */
    const readable = (table, row) =>
      Object.fromEntries(
        Object.entries(row)
          .filter(([column]) => is_shown(table, column))
          .map(([column, value]) => [column, value?.decimal ?? value?.json ?? value]),
      );
    return Object.fromEntries(
      [...database.disk.tables].map(([table, rows]) => [
        table,
        new Map([...rows].map(([id, row]) => [id, readable(table, row)])),
      ]),
    );
  }

  /** @type {OnCall} */
  Select(ctx, from, fields) {
    return this.returning(ctx, fields, async (open) => {
      const query = this.query(ctx, open, fields.table, fields.where);
      return page_of(
        fields.forUpdate ? await this.lockRows(ctx, open, query) : this.read(ctx, open, query),
        fields,
      );
    });
  }

  /** @type {OnCall} */
  Insert(ctx, from, fields) {
    return this.returning(ctx, fields, async (open) => {
      const written = [];
      for (const row of fields.rows)
        written.push(await this.insertRow(ctx, open, fields.table, row, fields.onConflict));
      return written.flatMap((row) => row ?? []);
    });
  }

  /** @type {OnCall} */
  Update(ctx, from, fields) {
    const { table, where, set } = fields;
    return this.returning(ctx, fields, async (open) => {
      /** @type {TableRow[]} */
      const written = [];
      await this.lockRows(ctx, open, this.query(ctx, open, table, where), async (row) =>
        written.push(await this.updateRow(ctx, open, table, row, set)),
      );
      return written;
    });
  }

  /** @type {OnCall} */
  Delete(ctx, from, fields) {
    return this.returning(ctx, fields, (open) =>
      this.deleteRows(ctx, open, this.query(ctx, open, fields.table, fields.where)),
    );
  }

  /** @type {(ctx: Context, fields: Fields, run: (open: Transaction) => Promise<TableRow[]>) => Promise<unknown>} */
  returning(ctx, fields, run) {
    return this.statement(ctx, { tx: fields.tx }, async (open) => {
      const rows = await run(open);
      if (fields.exactlyOne && rows.length !== 1) throw new Failure(`not one row: ${rows.length}`);
      if (fields.result === 'count') return rows.length;
      const returned = rows.map((row) => this.projected(ctx, open, row, fields));
      return fields.result === 'row' ? (returned[0] ?? null) : returned;
    });
  }

  /** @type {(ctx: Context, open: Transaction, row: TableRow, query: Fields) => Fields} */
  projected(ctx, open, row, { columns, embed = [] }) {
    /** @type {Fields} */
    const result = columns
      ? Object.fromEntries(
          columns.map((/** @type {string} */ column) => [column, row[column] ?? null]),
        )
      : { ...row };
    for (const { column, own, other, query } of embed) {
      const related = this.read(
        ctx,
        open,
        this.query(ctx, open, query.table, [
          'and',
          ['in', other, [values_of(own, row)]],
          query.where,
        ]),
      );
      result[column] = page_of(related, query).map((one) => this.projected(ctx, open, one, query));
    }
    return result;
  }

  // Replaces each subquery with its result.
  /** @type {(ctx: Context, open: Transaction, table: string, where: any[]) => { table: string, where: any[] }} */
  query(ctx, open, table, where) {
    /** @type {(expression: any[]) => any[]} */
    const resolved = ([operator, ...operands]) => {
      if (['and', 'or', 'not'].includes(operator)) return [operator, ...operands.map(resolved)];
      if (operator !== 'exists') return [operator, ...operands];
      const [other, own_columns, other_columns, condition] = operands;
      const tuples = this.read(ctx, open, this.query(ctx, open, other, condition)).map((row) =>
        values_of(other_columns, row),
      );
      return [
        'and',
        ...own_columns.map((/** @type {string} */ column) => ['not', ['null', column]]),
        ['in', own_columns, tuples],
      ];
    };
    return { table, where: resolved(where) };
  }

  /** @type {Database["read"]} */
  read(ctx, open, { table, where }) {
    if (open.isolation === 'serializable') open.reads.push({ table, where });
    return this.visible(open, table, true).filter((row) => matches(row, where));
  }

  /** @type {(ctx: Context, open: Transaction, table: string, given: TableRow, on_conflict: any) => Promise<TableRow | null>} */
  async insertRow(ctx, open, table, given, on_conflict) {
    /** @type {TableRow} */
    const row = { ...given, id: given.id ?? this.nextId(table) };
    for (const [column, value] of Object.entries(given)) {
      if (value?.serial)
        row[column] = this.nextId(`${table}.${column}`) + (this.options.tables[table]?.length ?? 0);
      if (value?.now)
        row[column] = time_after(
          value.now,
          this.visible(open, table, false).map((other) => other[column]),
        );
    }
    this.checkRow(table, row);
    const arbiters = unique_keys(this.options, table).filter(
      ({ columns, where }) =>
        on_conflict === 'ignore' ||
        (!Array.isArray(where) &&
          equal([...columns].sort(), [...(on_conflict?.columns ?? [])].sort())),
    );
    for (let rival; (rival = await this.conflict(ctx, open, table, row, arbiters));) {
      this.checkUnchanged(open, table, rival.id);
      if (!on_conflict.set) return null;
      const where = ['in', on_conflict.columns, [values_of(on_conflict.columns, row)]];
      const [current] = await this.lockRows(ctx, open, { table, where });
      const set = Object.entries(on_conflict.set).map(([column, change]) => [
        column,
        change.excluded ? { to: row[column] } : change,
      ]);
      if (current) return this.updateRow(ctx, open, table, current, Object.fromEntries(set));
    }
    await this.claimKeys(ctx, open, table, row, true);
    this.write(open, table, row.id, row);
    this.checkParents(open, table, row, Object.keys(row));
    return row;
  }

  /** @type {(ctx: Context, open: Transaction, table: string, old: TableRow, set: Fields) => Promise<TableRow>} */
  async updateRow(ctx, open, table, old, set) {
    const values = Object.fromEntries(
      Object.entries(set).map(([column, change]) => [
        column,
        'to' in change ? change.to : computed(old[column], change),
      ]),
    );
    const columns = Object.keys(values).filter(
      (column) => !equal(values[column], old[column] ?? null),
    );
    const is_referenced = (/** @type {ForeignKey} */ key) =>
      key.parent === table && key.keys.some((column) => columns.includes(column));
    if (columns.includes('id') || this.options.foreignKeys.some(is_referenced))
      throw new Failure(`${invalid_statement}changing a primary key or a referenced column`);
    this.checkRow(table, { ...old, ...values });
    await this.change(ctx, open, table, old, values);
    this.checkParents(open, table, { ...old, ...values }, columns);
    return { ...old, ...values };
  }

  /** @type {(ctx: Context, open: Transaction, query: { table: string, where: any[] }) => Promise<TableRow[]>} */
  async deleteRows(ctx, open, query) {
    const rows = await this.lockRows(ctx, open, query, ({ id }) => {
      this.write(open, query.table, id, null);
      open.deleted.push(row_lock(query.table, id));
    });
    for (const { table, columns, parent, keys, onDelete } of /** @type {ForeignKey[]} */ (
      this.options.foreignKeys
    )) {
      if (parent !== query.table || rows.length === 0) continue;
      const children = { table, where: ['in', columns, rows.map((row) => values_of(keys, row))] };
      const nulls = Object.fromEntries(columns.map((column) => [column, { to: null }]));
      if (onDelete === 'Cascade') await this.deleteRows(ctx, open, children);
      else if (onDelete === 'SetNull')
        await this.lockRows(ctx, open, children, (row) =>
          this.updateRow(ctx, open, table, row, nulls),
        );
      else if (this.read(ctx, open, children).length > 0)
        throw new Failure(`foreign key: ${columns}`);
    }
    return rows;
  }

  /** @type {Database["write"]} */
  write(open, table, id, row) {
    this.disk._former = with_replaced_words(this.disk._former, this.latest(open, table, id), row);
    super.write(open, table, id, row);
  }

  /** @type {(table: string, row: TableRow) => void} */
  checkRow(table, row) {
    for (const [failure, expression] of this.options.checks[table] ?? [])
      if (truth_of(expression, row) === false) throw new Failure(failure);
  }

  /** @type {(open: Transaction, table: string, row: TableRow, written: string[]) => void} */
  checkParents(open, table, row, written) {
    for (const key of /** @type {ForeignKey[]} */ (this.options.foreignKeys)) {
      const values = values_of(key.columns, row);
      if (
        key.table !== table ||
        values.includes(null) ||
        !key.columns.some((column) => written.includes(column))
      )
        continue;
      if (
        !this.visible(open, key.parent, false).some((parent) =>
          equal(values_of(key.keys, parent), values),
        )
      )
        throw new Failure(`foreign key: ${key.columns}`);
    }
  }

  /** @type {Database["claimKeys"]} */
  async claimKeys(ctx, open, table, row, is_new) {
    try {
      await super.claimKeys(ctx, open, table, row, is_new);
    } catch (failure) {
      if (/** @type {Failure} */ (failure).code !== 'duplicate key') throw failure;
      const others = this.visible(open, table, false).filter(({ id }) => is_new || id !== row.id);
      const broken = unique_keys(this.options, table).find(
        (key) =>
          key_values(key, row) &&
          others.some((other) => equal(key_values(key, other), key_values(key, row))),
      );
      throw new Failure(`duplicate key: ${broken?.columns}`);
    }
  }
}
