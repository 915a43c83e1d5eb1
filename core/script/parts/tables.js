// What a database and its replica share: committed rows, and the conditions that select them.
import { Part } from "netsplit/parts";

/** @typedef {Map<string, Map<Key, TableRow>>} Tables */
/** @typedef {{ table: string, id: Key, row: TableRow | null }} Write  null deletes the row */

/** @type {Record<string, (value: any, operand: any) => boolean>} */
const comparisons = {
  above: (value, operand) => value > operand,
  below: (value, operand) => value < operand,
  atLeast: (value, operand) => value >= operand,
  atMost: (value, operand) => value <= operand,
  not: (value, operand) => !equal(value, operand),
};

/** @type {(value: unknown) => value is Record<string, any>} */
export const is_object = (value) =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !("toJSON" in value);

// Returns `where` as an object, or throws if it has an unknown condition. An undefined value is
// usually a misspelt name, and must not select every row.
/** @type {(where: Where) => Record<string, any>} */
export const conditions_of = (where) => {
  if (where === undefined)
    throw new TypeError("where is undefined: expected an id, or conditions, or {} for all rows");
  if (!is_object(where)) return { id: where };
  for (const name of Object.values(where).filter(is_object).flatMap(Object.keys)) {
    const known = Object.keys(comparisons);
    if (!known.includes(name))
      throw new TypeError(`there is no condition ${name}: expected ${known.join(", ")}`);
  }
  return where;
};

// As in SQL, a missing value is neither above nor below anything.
/** @type {(row: TableRow | null, where: Record<string, any>) => boolean} */
export const matches = (row, where) =>
  row !== null && Object.entries(where).every(([column, wanted]) => {
    const value = row[column] ?? null;
    if (!is_object(wanted)) return equal(value, wanted);
    return value !== null &&
      Object.entries(wanted).every(([name, operand]) => comparisons[name](value, operand));
  });

/** @type {(a: TableRow, b: TableRow) => number} */
export const by_id = (a, b) => a.id < b.id ? -1 : a.id > b.id ? 1 : 0;

export class TableStore extends Part {
  static shape = "storage";

  /** @type {{ tables: Tables, [more: string]: any }} */
  disk = {
    tables: new Map(Object.entries(/** @type {Record<string, TableRow[]>} */ (this.options.tables))
      .map(([table, rows]) => [table, new Map(rows.map((row) => [row.id, row]))])),
    _epoch: 0,  // counts the failovers
    _position: 0,  // counts the replicated commits
    _log: [],  // of the primary, the commits to ship; of the replica, those to apply
    _serials: new Map(),  // the last generated id of each table
    _transactions: 0,
  };

  /** @param {string} table */
  rows(table) { return [...this.disk.tables.get(table)?.values() ?? []].sort(by_id); }
  /** @type {(table: string, id: Key) => TableRow | null} */
  row(table, id) { return this.disk.tables.get(table)?.get(id) ?? null; }

  /** @param {Write[]} writes */
  apply(writes) {
    for (const { table, id, row } of writes) {
      const rows = this.disk.tables.get(table) ?? new Map();
      if (row) rows.set(id, row);
      else rows.delete(id);
      this.disk.tables.set(table, rows);
    }
  }

  /** @type {(store: Seen<TableStore>) => ProtocolView[]} */
  static views(store) {
    return [...store.disk.tables.keys()].map((table) => this.table(store,
      store.rows(table).map(({ id, ...columns }) => ({ id, ...columns })),
      `${store.name}.${table}`));
  }
}
