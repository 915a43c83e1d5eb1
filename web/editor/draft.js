// What was typed, kept for the next visit: also a text that cannot be read yet, which no link and no saved run holds. Each
// protocol has an entry of its own, so that neither the next one nor another tab writes over it.

/**
 * @typedef {object} Draft
 * @property {string} text as it was typed last
 * @property {string} running the last version of it that could be read
 * @property {string} address the page's at that time, which may be a moment behind
 * @property {string} title
 * @typedef {Draft & {key: string, at_ms: number}} KeptDraft
 *
 * @typedef {object} Visit
 * @property {number} [lesson] the step of the first protocol's lesson; -1 outside of it
 * @property {boolean} [open] whether the editor was
 */

const drafts_max = 20;

/** @param {string} key */
function read(key) {
  try {
    return JSON.parse(localStorage.getItem(key) ?? '{}') ?? {};
  } catch {
    return {};
  }
}

/** @type {(key: string, value: object) => void} */
function write(key, value) {
  try {
    localStorage.setItem(key, JSON.stringify(value));
  } catch { /* the browser keeps nothing: the last good version is in the address */ }
}

/** @returns {Visit} */
export const last_visit = () => read(netsplit.draft_key);

/** @param {Visit} changes */
export const keep_visit = (changes) => write(netsplit.draft_key, { ...last_visit(), ...changes });

/** @returns {KeptDraft[]} The latest first. A text may also stand in the visit's entry, without title and time. */
export function kept_drafts() {
  try {
    return Object.keys(localStorage).filter((key) => `${key} `.startsWith(`${netsplit.draft_key} `))
      .map((key) => ({ title: '', at_ms: 0, ...read(key), key }))
      .filter(({ text, running }) => typeof text === 'string' && typeof running === 'string')
      .sort((one, other) => other.at_ms - one.at_ms);
  } catch {
    return [];
  }
}

/** @type {(draft: Draft, before?: KeptDraft) => KeptDraft} In place of `before`, unless another tab has changed that since. */
export function keep_draft(draft, before) {
  if (before?.text === draft.text && before.running === draft.running && before.address === draft.address) return before;
  const at_ms = Date.now();
  let key = before && read(before.key).at_ms === before.at_ms ? before.key : '';
  if (!key) {
    for (const old of kept_drafts().slice(drafts_max - 1)) localStorage.removeItem(old.key);
    key = `${netsplit.draft_key} ${at_ms}`;
  }
  write(key, { ...draft, at_ms });
  return { ...draft, key, at_ms };
}
