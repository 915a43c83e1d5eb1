// Answers the question of simulation/properties.js about the end of a run: has it left exactly what the
// requests leave if each runs once? A saved finding has that answer, and so needs no reference run.

import { advice_for } from './advice.mjs';
import { Causes } from './causes.mjs';
import { fixes } from './fixes.js';
import { differences_of } from './matching.mjs';

/**
 * @typedef {object} Question
 * @property {import('./outcome.mjs').Run} run
 * @property {import('./orders.mjs').History} history
 * @property {import('./causes.mjs').Seen} seen
 * @property {boolean} is_shared  the requests share a process, although the test does not say so
 */
/** @typedef {{ cause?: string, hidden: string[], witness?: object }} Answer */

export class Judge {
  /** @type {Map<string, import('./references.mjs').Difference | undefined>} */
  #differences = new Map();
  #references;
  #causes;

  /** @param {import('./references.mjs').References} references */
  constructor(references) {
    this.#references = references;
    this.#causes = new Causes(references);
  }

  /** @type {(question: Question) => Promise<Answer>} */
  async answer({ run, history, seen, is_shared }) {
    const references = this.#references;
    const key = JSON.stringify([run, history]);
    if (!this.#differences.has(key))
      this.#differences.set(key, (await differences_of(references, run, history))[0]);
    const difference = this.#differences.get(key);
    if (!difference) return { hidden: [] };
    const { cause, hidden } = await this.#causes.cause_of(difference, run, history, seen);
    const finding = { difference, cause, run, plain: await references.plain() };
    const advice = is_shared
      ? { _fix: fixes.process.other, _accept: 'process: "fresh"' }
      : advice_for(finding, references.test);
    return {
      cause,
      hidden,
      witness: { why: difference.why, values: difference.values, ...advice },
    };
  }
}
