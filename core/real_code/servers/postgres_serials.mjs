// Records which numbers a statement has drawn from sequences, and makes a statement draw them again.
// The state of a sequence is the last two arguments of setval(), as in "5,true".

/** @typedef {Record<string, string>} States  by the name of the sequence */
/**
 * For each sequence, its states before and after each run of consecutive draws. Another session has
 * drawn between two runs.
 * @typedef {Record<string, [before: string, after: string][]>} Draws
 */

/** @type {(draws: Draws | undefined, before: States, after: States) => Draws | undefined} Adds one step. */
export function with_draws(draws, before, after) {
  for (const name of Object.keys(after).filter((one) => after[one] !== before[one])) {
    const runs = [...(draws?.[name] ?? [])];
    const continued = runs.at(-1)?.[1] === before[name] ? runs.pop() : undefined;
    draws = { ...draws, [name]: [...runs, [continued?.[0] ?? before[name], after[name]]] };
  }
  return draws;
}

/** @param {string} state  Its rank among the states of an ascending sequence. */
export const rank_of = (state) => 2 * parseInt(state) + Number(state.endsWith('true'));

/** Sets the sequences for the statements of one reference run. */
export class SerialReplay {
  /** @type {States} A statement without recorded draws continues from here, so that it repeats no id. */
  #highest = {};

  /**
   * The sequences that must be set before the next step of a statement.
   * @type {(present: States, draws: Draws | undefined, is_start: boolean) => States | undefined}
   */
  changes(present, draws = {}, is_start) {
    const wanted = { ...present };
    for (const [name, state] of Object.entries(present)) {
      if (rank_of(state) > rank_of(this.#highest[name] ?? '-1')) this.#highest[name] = state;
      const runs = draws[name] ?? [];
      if (is_start) wanted[name] = runs[0]?.[0] ?? this.#highest[name] ?? state;
      const ended = runs.findIndex(([, after]) => after === state);
      if (!is_start && ended >= 0) wanted[name] = runs[ended + 1]?.[0] ?? state;
    }
    const changed = Object.entries(wanted).filter(([name, state]) => state !== present[name]);
    return changed.length > 0 ? Object.fromEntries(changed) : undefined;
  }
}
