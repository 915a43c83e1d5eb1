// A session is inert if its transaction has only begun, or has been aborted. It has no lock and no
// snapshot, so it neither notices nor affects other sessions. Each inert session therefore has a state
// of its own, and joins the state of the others only for a statement that may read or write.
// That spares the server most combinations of sessions.
//
// A whole state is the state of the other sessions, followed by that of each inert session.

import { statement_kinds } from './sql_text.mjs';

/** @typedef {import('./postgres_steps.mjs').PostgresSteps} PostgresSteps */
/** @typedef {import('./postgres_steps.mjs').Question} Question */
/** @typedef {import('./postgres_steps.mjs').Step} Step */
/** @typedef {Pick<Step, 'state' | 'sessions'>} Position  `was` is an index of the whole state */

const aborting_sql = 'BEGIN; SELECT 1 / 0';

export class InertSessions {
  /** @type {Map<string, string[]>} The statements that lead to each inert session's state. */
  #payloads = new Map();
  #steps;
  #contents;
  #empty;

  /**
   * @param {PostgresSteps} steps
   * @param {import('./contents.mjs').Contents} contents
   * @param {string} empty  any state without sessions
   */
  constructor(steps, contents, empty) {
    this.#steps = steps;
    this.#contents = contents;
    this.#empty = empty;
  }

  /** @type {(from: Position, own: number, kind: Question['kind'], payload?: string) => Promise<Step>} */
  async #advance({ state, sessions }, own, kind, payload) {
    const indices = [...sessions.map(({ was }) => was), own];
    const step = await this.#steps.step({ state, session: indices.indexOf(own), kind, payload });
    return { ...step, sessions: step.sessions.map((one) => ({ ...one, was: indices[one.was] })) };
  }

  /** @type {(from: Position, own: number, payloads: string[]) => Promise<Position>} */
  async #after(from, own, payloads) {
    for (const payload of payloads) from = await this.#advance(from, own, 'start', payload);
    return from;
  }

  /** @type {(own: number, payloads: string[]) => Promise<string[]>} Its state, if the session is open. */
  async #alone(own, payloads) {
    const { state, sessions } = await this.#after(
      { state: this.#empty, sessions: [] },
      own,
      payloads,
    );
    this.#payloads.getOrInsert(state, payloads);
    return sessions.length > 0 ? [state] : [];
  }

  /** @param {string} payload  of the statement that has failed */
  #aborting_payload(payload) {
    const { statement, inputs } = this.#contents.get(payload);
    const { user, settings } = statement;
    return this.#contents.add({ statement: { sql: aborting_sql, user, settings }, inputs });
  }

  /** @param {string} [payload]  A step without one closes the session. */
  #keeps_inert(payload) {
    const kinds = payload ? statement_kinds(this.#contents.get(payload).statement.sql) : [];
    return kinds.every((kind) => kind === 'TransactionStmt');
  }

  /** @type {(question: Question) => Promise<Step>} */
  async step({ state: whole, session: own, kind, payload }) {
    const [state, ...inert_states] = whole.split(' ');
    const { data, sessions } = this.#steps.state(state);
    const shared = {
      state,
      data,
      sessions: sessions.map(({ status, rank }, was) => ({ was, status, rank })),
    };
    const is_inert = own >= sessions.length;
    const own_state = inert_states[own - sessions.length];
    const earlier = this.#payloads.get(own_state) ?? [];
    /** @type {Step} */
    let step;
    /** @type {string[]} */
    let own_states = [];
    if (is_inert && this.#keeps_inert(payload)) {
      const alone = await this.#after({ state: this.#empty, sessions: [] }, own, earlier);
      step = { ...(await this.#advance(alone, own, kind, payload)), ...shared };
      if (payload) own_states = await this.#alone(own, [...earlier, payload]);
    } else {
      step = await this.#advance(await this.#after(shared, own, earlier), own, kind, payload);
      if (step.is_aborted && payload) {
        const { state, sessions } = await this.#advance(step, own, 'close');
        step = { ...step, state, sessions };
      }
      await this.#steps.look_ahead(step.state);
      if (step.is_aborted && payload)
        own_states = await this.#alone(own, [this.#aborting_payload(payload)]);
    }
    const inert = [
      ...inert_states
        .map((id, i) => ({ id, was: sessions.length + i }))
        .filter(({ was }) => was !== own),
      ...own_states.map((id) => ({ id, was: own })),
    ].sort((a, b) => (a.id < b.id ? -1 : Number(a.id > b.id)));
    const ids = inert.map(({ id }) => id);
    return {
      ...step,
      state: [step.state, ...ids].join(' '),
      sessions: [
        ...step.sessions,
        ...inert.map(({ id, was }) => ({
          was,
          status: /** @type {const} */ ('idle'),
          rank: -1 - ids.indexOf(id),
        })),
      ],
    };
  }
}
