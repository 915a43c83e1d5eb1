// Stores values under the hashes of their contents. The simulator keeps only those hashes, so its
// states stay small, and equal values give equal states in every run.

import { createHash } from 'node:crypto';

/** @param {unknown} value */
export const hash_of = (value) =>
  createHash('sha256').update(JSON.stringify(value)).digest('base64url').slice(0, 16);

export class Contents {
  /** @type {Map<string, unknown>} */
  #values = new Map();

  /** @param {unknown} value  which must not change afterwards */
  add(value) {
    const hash = hash_of(value);
    this.#values.getOrInsert(hash, value);
    return hash;
  }

  /** @type {(hash: string) => any} */
  get(hash) {
    if (!this.#values.has(hash)) throw new Error(`no value has the hash ${hash}`);
    return this.#values.get(hash);
  }
}
