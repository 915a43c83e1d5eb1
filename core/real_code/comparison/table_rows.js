// The rows of PostgreSQL, as the comparison reads them.

/**
 * @typedef {object} ChangedTable  how a table differs from its initial rows
 * @property {string} table
 * @property {string[]} key  the columns of its primary key
 * @property {boolean} has_others  some initial rows are unchanged
 * @property {Record<string, any>[]} removed
 * @property {Record<string, any>[]} added
 */

/** @type {(tables: ChangedTable[]) => Record<string, Record<string, any>[]>} It has only the changed rows. */
export const changed_rows = (tables) =>
  Object.fromEntries(
    tables.map(({ table, has_others, removed, added }) => [
      table,
      [
        ...added.map((row) => (has_others ? { ...row, '#': {} } : row)),
        ...removed.map((row) => ({ ...row, '#': { is_removed: true, has_others } })),
      ],
    ]),
  );
