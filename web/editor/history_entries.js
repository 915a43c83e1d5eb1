// Records which design each entry of the browser's history shows. An address holds only the last version that ran when the
// address was written, so Back, Forward and reload need this record to find the user's latest text.

/** @typedef {{id: string, lesson_step: number, is_shared?: boolean}} EntryRecord */

/** @returns {string | undefined} The name that web/accessibility.js has given to the current entry. */
export const current_entry = () => history.state?.entry;

/** @type {(entry: string | undefined) => EntryRecord | undefined} */
export function record_of(entry) {
  try {
    return JSON.parse(sessionStorage.getItem(`${entry} design`) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

/** @type {(entry: string, record: EntryRecord) => void} */
export function save_record(entry, record) {
  try {
    sessionStorage.setItem(`${entry} design`, JSON.stringify(record));
  } catch { /* the editor then looks for a design with the address's code */ }
}
