// PostgreSQL as a function: a state and an operation give the next state, and perhaps a reply.
// core/real_code/simulation/postgres.js asks the questions, and the command line memoises the answers.
//
// postgres_state.mjs decides which paths lead to the same state, and postgres_inert.mjs keeps the
// sessions that cannot affect others outside these states.

import { InputError } from '../project/input.mjs';
import { hash_of } from './contents.mjs';
import { PostgresData } from './postgres_data.mjs';
import { PostgresEffects } from './postgres_effects.mjs';
import { InertSessions } from './postgres_inert.mjs';
import { closing_of, PostgresReplay, start_of } from './postgres_replay.mjs';
import { with_draws } from './postgres_serials.mjs';
import { new_session, sessions_after } from './postgres_state.mjs';
import { statement_kinds } from './sql_text.mjs';

/** @typedef {import('./postgres_data.mjs').Data} Data */
/** @typedef {import('./postgres_effects.mjs').Effect} Effect */
/** @typedef {import('./postgres_effects.mjs').Reply} Reply */
/** @typedef {import('./postgres_replay.mjs').Operation} Operation */
/** @typedef {import('./postgres_session.mjs').Inputs} Inputs */
/** @typedef {import('./postgres_session.mjs').Statement} Statement */
/** @typedef {import('./postgres_state.mjs').Session} Session */
/** @typedef {import('./postgres_state.mjs').Transition} Transition */
/** @typedef {{ data: string, sessions: (Session & { rank: number })[], path: import('./postgres_replay.mjs').Path }} State */
/**
 * @typedef {object} Question
 * @property {string} state
 * @property {number} session  an index into the state's sessions; their count stands for a new session
 * @property {Operation['kind']} kind
 * @property {string} [payload]  "resume" has that of "start", because a state has no unused inputs
 */
/**
 * @typedef {object} Step
 * @property {string} state  equal to `data` if no session is open
 * @property {string} data
 * @property {{ was: number, status: Session['status'], rank: number }[]} sessions  `was` is the former
 *   index, and sessions with the same rank are interchangeable
 * @property {string} [reply]  its hash
 * @property {string} [summary]  of the reply
 * @property {Record<number, string[]>} [committed]  if it has committed a write, the new rows by oid
 * @property {string} [record]  of the inputs of that commit, which ProjectHost adds
 * @property {boolean} [is_aborted]  see Effect
 * @property {boolean} [is_deadlock]  the statement was its victim
 * @property {string} [doubt]  why no proof can rest on this step
 */

const pauses_max = 30;
const steps_ahead_max = 12; // a statement that has followed itself would be expected for ever

/** @param {Reply} reply */
function summary_of({ error, results }) {
  if (error) return `ERROR: ${error.message}`;
  const {
    fields,
    rows = [],
    tag = 'ok',
  } = results.findLast((one) => one.fields) ?? results.at(-1) ?? {};
  if (!fields || !tag.startsWith('SELECT'))
    return tag.replace(/^INSERT 0/, 'INSERT').replace(/^(BEGIN|COMMIT)$/, 'ok');
  if (rows.length !== 1) return rows.length === 0 ? 'no row' : `${rows.length} rows`;
  const text = fields
    .map(({ name }, i) => `${name}: ${rows[0][i] === '' ? '""' : rows[0][i]}`)
    .join(', ');
  return `{ ${text.replace(/\s+/g, ' ').replace(/^(.{80}).+/u, '$1…')} }`;
}

/**
 * Each handler has its own clock, but in a database a later statement has a later time.
 * @type {(inputs: Inputs, session: Session) => Inputs}
 */
function later_inputs(inputs, { earliest_ms, begin_ms = earliest_ms, transaction_ms: known_ms }) {
  if (inputs.is_exact) return inputs;
  const transaction_ms = known_ms ?? Math.max(inputs.transaction_ms, begin_ms);
  const statement_ms = Math.max(inputs.statement_ms, transaction_ms, earliest_ms);
  return { ...inputs, transaction_ms, statement_ms };
}

/** @type {(path: State['path'], resumption: Operation, inputs: Inputs) => State['path']} */
function with_inputs(path, resumption, inputs) {
  const start = start_of(path.operations, resumption);
  if (hash_of(start?.inputs) === hash_of(inputs)) return path;
  const operations = path.operations.map((one) => (one === start ? { ...one, inputs } : one));
  return { ...path, operations };
}

export class PostgresSteps {
  /** @type {Map<string, State>} The shortest known path to each state stands for all of them. */
  #states = new Map();
  /** @type {Map<string, Step>} A key has the inputs only if the step has used them. */
  #steps = new Map();
  /** @type {Map<string, string>} The payload that has followed each reply, by `latest`. */
  #successors = new Map();
  /** @type {string | undefined} The state at which the server is, if the latest step has discovered it. */
  #newest_state;
  #contents;
  #replay;
  #effects;
  /** @type {InertSessions | undefined} */
  #inert;

  /**
   * @param {import('./postgres_server.mjs').Postgres} postgres
   * @param {import('./catalog.mjs').Catalog} catalog
   * @param {import('./contents.mjs').Contents} contents
   */
  constructor(postgres, catalog, contents) {
    this.#contents = contents;
    this.tables = catalog.tables.filter(({ kind }) => kind === 'table');
    this.data = new PostgresData(postgres.admin, this.tables);
    this.#replay = new PostgresReplay(postgres, this.data);
    this.#effects = new PostgresEffects(this.#replay);
  }

  /** Takes the present rows as the initial ones, and returns their state. */
  async start() {
    const data = await this.data.read_initial();
    await this.#effects.start(this.tables, Object.keys(data.sequences));
    const initial = this.#contents.add({ ...data, clock_ms: 0 });
    this.#inert = new InertSessions(this, this.#contents, initial);
    return initial;
  }

  get writes_of_functions() {
    return this.#effects.writes_of_functions;
  }

  /** @type {(question: any) => Promise<any>} */
  async answer(question) {
    if ('state' in question) return this.#inert?.step(question);
    const data = this.#contents.get(question.data);
    if (!('table' in question)) return this.#replay.unblocked(() => this.#changed_records(data));
    const table = this.tables.find(({ label }) => label === question.table);
    if (!table)
      throw new InputError(`a property reads the table ${question.table}, which the schema lacks`);
    return this.records(table.oid, this.data.rows_in(data, table.oid));
  }

  /** @type {(oid: number, rows: string[]) => Promise<Record<string, unknown>[]>} */
  records(oid, rows) {
    return this.#replay.unblocked(() => this.data.records(oid, rows));
  }

  /** @param {Data} data */
  async #changed_records(data) {
    const tables = [];
    for (const [oid, { removed, added }] of Object.entries(data.tables)) {
      const { label, columns, primary_key } = this.data.table(Number(oid));
      tables.push({
        table: label,
        key: columns.filter(({ name }) => primary_key.includes(name)).map((column) => column.label),
        has_others: this.data.rows_in(data, Number(oid)).length > added.length,
        removed: await this.data.records(Number(oid), removed),
        added: await this.data.records(Number(oid), added),
      });
    }
    return tables;
  }

  /** @param {Statement} statement  which reads no rows of the project */
  describe(statement) {
    return this.#effects.describe(statement);
  }

  /** @type {(id: string) => State} */
  state(id) {
    const known = this.#states.get(id);
    return (
      known ?? { data: id, sessions: [], path: { base: this.#contents.get(id), operations: [] } }
    );
  }

  /**
   * A replay costs far more than a further step, so the server takes the steps that the search will
   * probably ask for next. Their errors count only if the search does ask.
   * @param {string} id  of the latest step's state
   */
  async look_ahead(id) {
    for (let i = 0; i < steps_ahead_max && id === this.#newest_state; ++i) {
      this.#newest_state = undefined;
      const question = this.#expected_question(id);
      const step = question && (await this.step(question).catch(() => undefined));
      if (step && !step.is_aborted) id = step.state;
    }
  }

  /** @type {(id: string) => Question | undefined} Requests take turns, as their latencies are equal. */
  #expected_question(id) {
    const { sessions, path } = this.state(id);
    const turn_of = (/** @type {Session} */ one) =>
      one.status === 'idle' ? path.operations.findLastIndex(({ slot }) => slot === one.slot) : -1;
    for (const one of [...sessions].sort((a, b) => turn_of(a) - turn_of(b))) {
      const question = { state: id, session: sessions.indexOf(one) };
      if (one.payload && this.#contents.get(one.payload).next_serials) return undefined;
      if (one.status === 'ready' || one.status === 'paused')
        return { ...question, kind: 'resume', payload: one.payload };
      const payload = one.status === 'idle' && this.#successors.get(this.#latest(one, one.payload));
      if (payload) return { ...question, kind: 'start', payload };
    }
    return undefined;
  }

  /** @type {(session: Session, payload?: string) => string} The time identifies a request's transaction. */
  #latest({ latest }, payload = '') {
    return `${latest} ${this.#contents.get(payload).inputs.transaction_ms}`;
  }

  /** @type {(question: Question) => Promise<Step>} */
  async step({ state: id, session: index, kind, payload }) {
    const state = this.state(id);
    /** @type {{ statement?: Statement, inputs?: Inputs, next_serials?: Operation['serials'] }} */
    const { statement, inputs, next_serials: serials } = payload ? this.#contents.get(payload) : {};
    const session = {
      ...(state.sessions[index] ?? { ...new_session, slot: state.path.operations.length }),
    };
    if (kind === 'start') this.#successors.set(this.#latest(session, payload), String(payload));
    const key = hash_of([id, index, kind, statement, serials]);
    const key_with_inputs = key + JSON.stringify(inputs);
    const known = this.#steps.get(key) ?? this.#steps.get(key_with_inputs);
    if (known) return known;
    const data = this.#contents.get(state.data);
    session.payload = payload;
    session.pauses = kind === 'resume' ? session.pauses + 1 : 0;
    /** @type {Operation} */
    const operation = {
      slot: session.slot,
      kind,
      serials,
      skips_pauses: session.pauses >= pauses_max,
    };
    if (kind === 'start') {
      session.draws = undefined;
      const open_writes = state.sessions.map(({ write_ms = 0 }) => write_ms);
      session.earliest_ms = Math.max(data.clock_ms, ...open_writes) + 1;
      // now() is the start of a transaction, however long that waits afterwards.
      const follows_begin =
        session.kinds.length > 0 && session.kinds.every((one) => one === 'TransactionStmt');
      if (follows_begin) session.begin_ms = data.clock_ms + 1;
    }
    let { path } = state;
    if (inputs && kind === 'resume')
      path = with_inputs(path, operation, later_inputs(inputs, session));
    if (statement && inputs && kind === 'start') {
      operation.inputs = later_inputs(inputs, session);
      operation.statement = this.#effects.adapted(statement);
      const { sql, settings, values } = operation.statement;
      operation.sequences = this.#effects.named_sequences(sql);
      session.text += ` ${sql} ${JSON.stringify([settings, /set_config/i.test(sql) && values])}`;
      session.kinds = [...new Set([...session.kinds, ...statement_kinds(sql)])];
    }
    /** @type {Transition} */
    const transition = {
      id,
      data: state.data,
      sessions: state.sessions,
      index,
      session,
      operation,
      start: start_of(path.operations, operation),
      mentions: (one, pattern) => this.#effects.mentions(one, pattern),
    };
    const effect = await this.#effects.confirmed({ path, data, session, operation });
    if (operation.skips_pauses)
      effect.doubt ??= `a statement runs more than ${pauses_max} others, and requests interleave only with the first ones`;
    session.latest = hash_of([transition.start?.statement, operation.outcome]);
    session.draws = with_draws(
      session.draws,
      { ...data.sequences, ...serials },
      effect.data.sequences,
    );
    if (effect.reply && (effect.uses_inputs || session.draws))
      effect.reply.inputs = { ...effect.used, serials: session.draws };
    const step = this.#next_state(transition, path, effect);
    this.#steps.set(effect.uses_inputs ? key_with_inputs : key, step);
    return step;
  }

  /** @type {(transition: Transition, path: State['path'], effect: Effect) => Step} */
  #next_state(transition, { base, operations }, effect) {
    const { reply, doubt, is_aborted } = effect;
    const { operation } = transition;
    const data = this.#contents.add(effect.data);
    const { sessions, key } = sessions_after(transition, effect, data);
    const next = sessions.length === 0 ? data : hash_of([data, key]);
    if (next !== data) {
      const release = reply && !reply.is_held ? [closing_of(operation.slot)] : [];
      const path = { base, operations: [...operations, operation, ...release] };
      const known_length = this.#states.get(next)?.path.operations.length ?? Infinity;
      if (known_length === Infinity) this.#newest_state = next;
      if (path.operations.length < known_length) this.#states.set(next, { data, sessions, path });
    }
    const added = effect.changes.map((change, i) => [effect.tables[i], change.added]);
    return {
      state: next,
      data,
      sessions: sessions.map(({ was, status, rank }) => ({ was, status, rank })),
      committed: effect.has_committed ? Object.fromEntries(added) : undefined,
      doubt,
      is_aborted,
      is_deadlock: reply?.error?.code === '40P01',
      ...(reply && { reply: this.#contents.add(reply), summary: summary_of(reply) }),
    };
  }
}
