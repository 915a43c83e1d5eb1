// PostgreSQL as a function: a state and an operation give the next state, and perhaps a reply.
// core/real_code/simulation/postgres.js asks the questions, and the command line memoises the answers.
//
// Two paths lead to the same state if they have the same committed data, and if each open session
// has the same history. Under read committed, a statement that tests no lock cannot notice what
// others have not committed. Its history therefore has only the statement, its response, the
// committed data that it saw, and the transactions that have committed or freed it meanwhile. While
// it waits, the state also has the whole state in which the wait began. Any other session records
// every step of all sessions.
// The physical order of rows is no part of a state, just as SQL does not promise it.

import { InputError } from '../project/input.mjs';
import { hash_of } from './contents.mjs';
import { PostgresData } from './postgres_data.mjs';
import { PostgresEffects } from './postgres_effects.mjs';
import { PostgresReplay, start_of } from './postgres_replay.mjs';
import { statement_kinds } from './sql_text.mjs';

/** @typedef {import('./postgres_data.mjs').Data} Data */
/** @typedef {import('./postgres_effects.mjs').Effect} Effect */
/** @typedef {import('./postgres_effects.mjs').Reply} Reply */
/** @typedef {import('./postgres_replay.mjs').Operation} Operation */
/** @typedef {import('./postgres_session.mjs').Inputs} Inputs */
/** @typedef {import('./postgres_session.mjs').Statement} Statement */
/**
 * @typedef {object} Session
 * @property {number} slot
 * @property {string} history  its hash
 * @property {'idle' | 'paused' | 'waiting' | 'ready'} status  a waiter is ready once it has its lock
 * @property {string} [wait]  the hash of the step with which it began to wait
 * @property {number} earliest_ms  the earliest time that its latest statement can read
 * @property {string} text  of its statements and settings
 * @property {string[]} kinds  of its statements
 * @property {boolean} [has_snapshot]  it is in the middle of a statement, or has a cursor
 * @property {number[]} tables  that it may have written
 * @property {number} pauses  of its latest statement
 * @property {number} [transaction_ms]  once its transaction has read the clock
 */
/** @typedef {{ data: string, sessions: Session[], path: import('./postgres_replay.mjs').Path }} State */
/**
 * @typedef {object} Step
 * @property {string} state  equal to `data` if no session is open
 * @property {string} data
 * @property {{ was: number, status: Session['status'] }[]} sessions  `was` is the former index
 * @property {string} [reply]  its hash
 * @property {string} [summary]  of the reply
 * @property {string[][]} [replaced]  the rows that a commit has removed and added
 * @property {boolean} [is_deadlock]  the statement was its victim
 * @property {string} [doubt]  why no proof can rest on this step
 */

const pauses_max = 30;
const sees_others =
  /repeatable\s+read|serializable|skip\s+locked|nowait|pg_try_|pg_locks|pg_stat_/i;
/** @type {Omit<Session, 'slot'>} */
const new_session = {
  history: '',
  status: 'idle',
  text: '',
  kinds: [],
  tables: [],
  pauses: 0,
  earliest_ms: 0,
};

/** @param {Session} session */
const key_of = ({ history, wait, status }) => `${history} ${wait} ${status}`;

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
 * Each handler has its own clock, but in a database a later write has a later time.
 * @type {(inputs: Inputs, session: Session) => Inputs}
 */
function later_inputs(inputs, { earliest_ms, transaction_ms: known_ms }) {
  const transaction_ms = known_ms ?? Math.max(inputs.transaction_ms, earliest_ms);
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
  /** @type {Map<string, State>} The first path to each state stands for all of them. */
  #states = new Map();
  /** @type {Map<string, Step>} A key has the inputs only if the step has used them. */
  #steps = new Map();
  #contents;
  #replay;
  #effects;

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

  /** Takes the present rows as the initial ones, and returns their states. */
  async start() {
    const { usual, other } = await this.data.read_initial();
    await this.#effects.start(this.tables, Object.keys(usual.sequences));
    return {
      usual: this.#contents.add({ ...usual, clock_ms: 0 }),
      other: this.#contents.add({ ...other, clock_ms: 0 }),
    };
  }

  /** @type {(question: any) => Promise<unknown>} */
  answer(question) {
    if ('state' in question) return this.#step(question);
    const data = this.#contents.get(question.data);
    if (!('table' in question)) return this.#replay.unblocked(() => this.#changed_records(data));
    const table = this.tables.find(({ label }) => label === question.table);
    if (!table)
      throw new InputError(`a property reads the table ${question.table}, which the schema lacks`);
    return this.#replay.unblocked(() =>
      this.data.records(table.oid, this.data.rows_in(data, table.oid)),
    );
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

  /**
   * `session` is an index into the state's sessions. Their count stands for a new session.
   * "resume" has the same payload as "start", because a state has no inputs that are still unused.
   * @param {{ state: string, session: number, kind: Operation['kind'], payload?: string }} question
   */
  async #step({ state: id, session: index, kind, payload }) {
    const state = this.#states.get(id) ?? {
      data: id,
      sessions: [],
      path: { base: this.#contents.get(id), operations: [] },
    };
    /** @type {{ statement?: Statement, inputs?: Inputs }} */
    const { statement, inputs } = payload ? this.#contents.get(payload) : {};
    const key = hash_of([id, index, kind, statement]);
    const known = this.#steps.get(key) ?? this.#steps.get(key + payload);
    if (known) return known;
    const session = {
      ...(state.sessions[index] ?? { ...new_session, slot: state.path.operations.length }),
    };
    const data = this.#contents.get(state.data);
    session.pauses = kind === 'resume' ? session.pauses + 1 : 0;
    /** @type {Operation} */
    const operation = { slot: session.slot, kind, skips_pauses: session.pauses >= pauses_max };
    if (kind === 'start') session.earliest_ms = data.clock_ms + 1;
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
    const effect = await this.#effects.confirmed({ path, data, session, operation });
    if (operation.skips_pauses)
      effect.doubt ??= `a statement runs more than ${pauses_max} others, and requests interleave only with the first ones`;
    const step = this.#next_state(id, { ...state, path }, index, session, operation, effect);
    this.#steps.set(effect.uses_inputs ? key + payload : key, step);
    // The search will ask for the commit too, and the server needs no replay for it now.
    if (effect.progress === 'paused' && !effect.is_unfinished) {
      const own = step.sessions.findIndex(({ was }) => was === index);
      await this.#step({ state: step.state, session: own, kind: 'resume', payload });
    }
    return step;
  }

  /** @type {(id: string, state: State, index: number, session: Session, operation: Operation, effect: Effect) => Step} */
  #next_state(id, state, index, session, operation, effect) {
    const { progress, reply, release, doubt } = effect;
    const data = this.#contents.add(effect.data);
    const event = [
      operation.kind,
      operation.statement,
      effect.uses_inputs && start_of(state.path.operations, operation)?.inputs,
      operation.outcome,
    ];
    const has_only_begun = session.kinds.every((kind) => kind === 'TransactionStmt');
    /** @type {Session} */
    const own = {
      ...session,
      history: hash_of([session.history, has_only_begun || state.data, event]),
      wait: progress === 'waiting' ? hash_of([id, index, event]) : undefined,
      status: progress === 'ended' ? 'idle' : progress,
      tables: effect.tables,
      transaction_ms: reply?.status === 'I' ? undefined : effect.transaction_ms,
      has_snapshot: effect.is_unfinished || session.kinds.includes('DeclareCursorStmt'),
    };
    const stays = operation.kind !== 'close' && !release;
    const sessions = [...state.sessions.slice(0, index), own, ...state.sessions.slice(index + 1)]
      .map((one, was) => {
        const is_freed = one.status === 'waiting' && effect.ready.includes(one.slot);
        let { history } = one;
        if (this.#effects.mentions(one, sees_others)) history = hash_of([id, index, was, event]);
        // An old snapshot leads to an updated row, but not to an equal one that has been inserted.
        else if (one !== own && (is_freed || (one.has_snapshot && effect.has_committed)))
          history = hash_of([history, own.history]);
        return { ...one, history, status: is_freed ? 'ready' : one.status, was };
      })
      .filter(({ was }) => stays || was !== index)
      .sort((a, b) => (key_of(a) < key_of(b) ? -1 : Number(key_of(a) > key_of(b))));
    const next = sessions.length === 0 ? data : hash_of([data, sessions.map(key_of)]);
    if (next !== data && !this.#states.has(next)) {
      const operations = [...state.path.operations, operation, ...(release ? [release] : [])];
      this.#states.set(next, { data, sessions, path: { base: state.path.base, operations } });
    }
    const replaced = effect.changes
      .filter(({ removed }) => removed.length > 0)
      .map(({ removed, added }) => [removed.join(), added.join()]);
    return {
      state: next,
      data,
      sessions: sessions.map(({ was, status }) => ({ was, status })),
      replaced,
      doubt,
      is_deadlock: reply?.error?.code === '40P01',
      ...(reply && { reply: this.#contents.add(reply), summary: summary_of(reply) }),
    };
  }
}
