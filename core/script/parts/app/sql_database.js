// The Database part with the statements that clients such as Prisma are lowered to. It adds the
// expressions of ../expression.js, statements that return their rows, and foreign keys.
//
//   Select { table, where, orderBy: [[column, sign]], offset, limit }
//   Insert { table, rows, onConflict: "ignore" | { columns, set } }
//   Update { table, where, set }    a change is { to }, or { operator, by, scale }
//   Delete { table, where }
//
// `where` may also contain ["exists", table, own columns, that table's columns, where]. `result` is
// "rows", "row" or "count". A statement that breaks a constraint fails with the constraint's kind
// and columns, as in "duplicate key: email".
import { Database } from "../database.js";
import { scalar } from "../expression.js";
import { is_update_time } from "../outcomes.js";
import { compare, invalid_statement, matches } from "../query.js";
import { key_values, unique_keys } from "../schema.js";

/** @typedef {import("../database.js").Transaction} Transaction */
/** @typedef {{ table: string, columns: string[], parent: string, keys: string[], onDelete: string }} ForeignKey */
/** @typedef {Record<string, any>} Fields */

/** @type {Record<string, (a: number, b: number) => number>} */
const arithmetic = { "+": (a, b) => a + b, "-": (a, b) => a - b, "*": (a, b) => a * b, "/": (a, b) => a / b };

// `scale` is 0 for an integer, null for a float, and otherwise the digits after the point.
/** @type {(value: any, change: Fields) => unknown} */
const computed = (value, { operator, by, scale }) => {
  if (scalar(value) === null) return null;
  let number = arithmetic[operator](scalar(value), scalar(by));
  if (!Number.isFinite(number)) throw new Failure("division by zero");
  if (scale === 0) number = Math.trunc(number);
  else if (scale !== null) {
    const units = Number(`${Math.abs(number).toFixed(20).slice(0, 16)}e${scale}`);
    number = Math.sign(number) * Number(`${Math.round(Number(units.toPrecision(14)))}e-${scale}`);
  }
  return Number.isSafeInteger(number) ? number + 0 : { decimal: String(number) };
};

/** @type {(columns: string[], row: TableRow) => unknown[]} */
const values_of = (columns, row) => columns.map((column) => row[column] ?? null);

/** @type {(rows: TableRow[], result: string) => unknown} */
const result_of = (rows, result) => result === "count" ? rows.length : result === "row" ? rows[0] ?? null : rows;

export class SqlDatabase extends Database {
  static options = { ...Database.options, foreignKeys: /** @type {ForeignKey[]} */ ([]) };

  // The client has checked every name against the schema, so none can be misspelt.
  start() {}
  noteWritten() {}

  /** @type {typeof Database.publicState} */
  static publicState(database) {
    /** @type {(row: TableRow) => object} */
    const without_time = (row) => Object.fromEntries(Object.entries(row).filter(([column]) => !is_update_time(column)));
    return Object.fromEntries([...database.disk.tables].map(([table, rows]) =>
      [table, new Map([...rows].map(([id, row]) => [id, without_time(row)]))]));
  }

  /** @type {OnCall} */
  Select(ctx, from, { table, where, orderBy = [], offset = 0, limit = Infinity, result, tx }) {
    /** @type {(a: TableRow, b: TableRow) => number} */
    const order = (a, b) => orderBy.reduce((/** @type {number} */ found, /** @type {any[]} */ [column, sign]) =>
      found || sign * compare(scalar(a[column]), scalar(b[column])), 0);
    return this.statement(ctx, { tx }, (open) =>
      result_of(this.read(ctx, open, this.query(ctx, open, table, where)).sort(order).slice(offset, offset + limit), result));
  }

  /** @type {OnCall} */
  Insert(ctx, from, { table, rows, onConflict, result, tx }) {
    return this.statement(ctx, { tx }, async (open) => {
      const written = [];
      for (const row of rows) written.push(await this.insertRow(ctx, open, table, row, onConflict));
      return result_of(written.flatMap((row) => row ?? []), result);
    });
  }

  /** @type {OnCall} */
  Update(ctx, from, { table, where, set, result, tx }) {
    return this.statement(ctx, { tx }, async (open) => {
      /** @type {TableRow[]} */
      const written = [];
      await this.lockRows(ctx, open, this.query(ctx, open, table, where),
        async (row) => written.push(await this.updateRow(ctx, open, table, row, set)));
      return result_of(written, result);
    });
  }

  /** @type {OnCall} */
  Delete(ctx, from, { table, where, result, tx }) {
    return this.statement(ctx, { tx }, async (open) =>
      result_of(await this.deleteRows(ctx, open, this.query(ctx, open, table, where)), result));
  }

  // Replaces each subquery with its result.
  /** @type {(ctx: Context, open: Transaction, table: string, where: any[]) => { table: string, where: any[] }} */
  query(ctx, open, table, where) {
    /** @type {(expression: any[]) => any[]} */
    const resolved = ([operator, ...operands]) => {
      if (["and", "or", "not"].includes(operator)) return [operator, ...operands.map(resolved)];
      if (operator !== "exists") return [operator, ...operands];
      const [other, own_columns, other_columns, condition] = operands;
      const tuples = this.read(ctx, open, this.query(ctx, open, other, condition)).map((row) => values_of(other_columns, row));
      return ["and", ...own_columns.map((/** @type {string} */ column) => ["not", ["null", column]]), ["in", own_columns, tuples]];
    };
    return { table, where: resolved(where) };
  }

  /** @type {Database["read"]} */
  read(ctx, open, { table, where }) {
    if (open.isolation === "serializable") open.reads.push({ table, where });
    return this.visible(open, table, true).filter((row) => matches(row, where));
  }

  /** @type {(ctx: Context, open: Transaction, table: string, given: TableRow, on_conflict: any) => Promise<TableRow | null>} */
  async insertRow(ctx, open, table, given, on_conflict) {
    const row = { ...given, id: given.id ?? this.nextId(table) };
    const arbiters = unique_keys(this.options, table).filter(({ columns }) =>
      on_conflict === "ignore" || equal([...columns].sort(), [...on_conflict?.columns ?? []].sort()));
    for (let rival; (rival = await this.conflict(ctx, open, table, row, arbiters));) {
      this.checkUnchanged(open, table, rival.id);
      if (on_conflict === "ignore") return null;
      const where = ["in", on_conflict.columns, [values_of(on_conflict.columns, row)]];
      const [current] = await this.lockRows(ctx, open, { table, where });
      if (current) return this.updateRow(ctx, open, table, current, on_conflict.set);
    }
    await this.claimKeys(ctx, open, table, row, true);
    this.write(open, table, row.id, row);
    this.checkParents(open, table, row, Object.keys(row));
    return row;
  }

  /** @type {(ctx: Context, open: Transaction, table: string, old: TableRow, set: Fields) => Promise<TableRow>} */
  async updateRow(ctx, open, table, old, set) {
    const values = Object.fromEntries(Object.entries(set).map(([column, change]) =>
      [column, "to" in change ? change.to : computed(old[column], change)]));
    const columns = Object.keys(values).filter((column) => !equal(values[column], old[column] ?? null));
    const is_referenced = (/** @type {ForeignKey} */ key) =>
      key.parent === table && key.keys.some((column) => columns.includes(column));
    if (columns.includes("id") || this.options.foreignKeys.some(is_referenced))
      throw new Failure(`${invalid_statement}changing a primary key or a referenced column`);
    await this.change(ctx, open, table, old, values);
    this.checkParents(open, table, { ...old, ...values }, columns);
    return { ...old, ...values };
  }

  /** @type {(ctx: Context, open: Transaction, query: { table: string, where: any[] }) => Promise<TableRow[]>} */
  async deleteRows(ctx, open, query) {
    const rows = await this.lockRows(ctx, open, query, ({ id }) => {
      this.write(open, query.table, id, null);
      open.deleted.push(JSON.stringify([query.table, id]));
    });
    for (const { table, columns, parent, keys, onDelete } of /** @type {ForeignKey[]} */ (this.options.foreignKeys)) {
      if (parent !== query.table || rows.length === 0) continue;
      const children = { table, where: ["in", columns, rows.map((row) => values_of(keys, row))] };
      const nulls = Object.fromEntries(columns.map((column) => [column, { to: null }]));
      if (onDelete === "Cascade") await this.deleteRows(ctx, open, children);
      else if (onDelete === "SetNull")
        await this.lockRows(ctx, open, children, (row) => this.updateRow(ctx, open, table, row, nulls));
      else if (this.read(ctx, open, children).length > 0) throw new Failure(`foreign key: ${columns}`);
    }
    return rows;
  }

  /** @type {(open: Transaction, table: string, row: TableRow, written: string[]) => void} */
  checkParents(open, table, row, written) {
    for (const key of /** @type {ForeignKey[]} */ (this.options.foreignKeys)) {
      const values = values_of(key.columns, row);
      if (key.table !== table || values.includes(null) || !key.columns.some((column) => written.includes(column))) continue;
      if (!this.visible(open, key.parent, false).some((parent) => equal(values_of(key.keys, parent), values)))
        throw new Failure(`foreign key: ${key.columns}`);
    }
  }

  /** @type {Database["claimKeys"]} */
  async claimKeys(ctx, open, table, row, is_new) {
    try {
      await super.claimKeys(ctx, open, table, row, is_new);
    } catch (failure) {
      if (/** @type {Failure} */ (failure).code !== "duplicate key") throw failure;
      const others = this.visible(open, table, false).filter(({ id }) => is_new || id !== row.id);
      const broken = unique_keys(this.options, table).find((key) =>
        key_values(key, row) && others.some((other) => equal(key_values(key, other), key_values(key, row))));
      throw new Failure(`duplicate key: ${broken?.columns}`);
    }
  }
}
