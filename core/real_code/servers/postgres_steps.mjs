// PostgreSQL as a function: a state and an operation give the next state, and perhaps a reply.
// core/script/parts/app/postgres.js asks the questions, and the command line memoises the answers.
//
// Two paths lead to the same state if they have the same committed data, and if each open session
// has the same history. Under read committed, a statement that neither waits for a lock nor tests one
// cannot notice what others have not committed. Its history therefore has only the statement, its
// response, and the committed data that it saw. Any other session records every step of all sessions.

import { InputError } from '../project/input.mjs';
import { hash_of } from './contents.mjs';
import { PostgresData } from './postgres_data.mjs';
import { add_hooks, schema_change_code } from './postgres_hooks.mjs';
import { is_in_cycle, PostgresReplay } from './postgres_replay.mjs';
import { statement_kinds } from './sql_text.mjs';

/** @typedef {import('./postgres_data.mjs').Data} Data */
/** @typedef {import('./postgres_replay.mjs').Operation} Operation */
/** @typedef {import('./postgres_replay.mjs').Path} Path */
/** @typedef {import('./postgres_session.mjs').Inputs} Inputs */
/** @typedef {import('./postgres_session.mjs').PostgresSession} PostgresSession */
/** @typedef {import('./postgres_session.mjs').Statement} Statement */
/**
 * @typedef {object} ReplyNotes
 * @property {string[]} written  the tables in which the transaction has committed rows
 * @property {string} [table]  the first one of the statement
 * @property {boolean} [is_held]  the session stays open, because of a transaction or a lock
 * @property {boolean} [has_drawn]  a random number
 * @property {boolean} [is_transient]  the error is a deadlock or a serialization failure
 * @property {Record<string, string>} [settings]  of the connection, if they may have changed
 */
/** @typedef {import('./postgres_session.mjs').Response & ReplyNotes} Reply */
/**
 * @typedef {object} Session
 * @property {number} slot
 * @property {string} history  its hash
 * @property {'idle' | 'paused' | 'waiting' | 'ready'} status  a waiter is ready once it has its lock
 * @property {string} text  of its statements and settings
 * @property {number[]} tables  that it may have written
 * @property {number} pauses  of its latest statement
 * @property {number} [transaction_ms]  once its transaction has read the clock
 */
/** @typedef {Data & { clock_ms: number }} Committed  with the time of the latest write that read the clock */
/** @typedef {{ data: string, sessions: Session[], path: Path }} State */
/**
 * @typedef {object} Step
 * @property {string} state  equal to `data` if no session is open
 * @property {string} data
 * @property {{ was: number, status: Session['status'] }[]} sessions  `was` is the former index
 * @property {string} [reply]  its hash
 * @property {string} [summary]  of the reply
 * @property {string[][]} [replaced]  the rows that a commit has removed and added
 * @property {string} [doubt]  why no proof can rest on this step
 */

const pauses_max = 30;
const sees_others = /repeatable read|serializable|skip\s+locked|nowait|pg_try_|pg_locks|pg_stat_/i;
const data_statements = ['SelectStmt', 'InsertStmt', 'UpdateStmt', 'DeleteStmt', 'MergeStmt', 'CallStmt'];

/** @param {string} sql */
const excerpt = (sql) => `"${sql.replace(/\s+/g, ' ').trim().replace(/^(.{60}).+/u, '$1…')}"`;

/** @param {Reply} reply */
function summary_of({ error, results }) {
  if (error) return `ERROR: ${error.message}`;
  const { fields, rows = [], tag = 'ok' } = results.findLast((one) => one.fields) ?? results.at(-1) ?? {};
  if (!fields || !tag.startsWith('SELECT')) return tag.replace(/^INSERT 0/, 'INSERT').replace(/^(BEGIN|COMMIT)$/, 'ok');
  if (rows.length !== 1) return rows.length === 0 ? 'no row' : `${rows.length} rows`;
  const text = fields.map(({ name }, i) => `${name}: ${rows[0][i] === '' ? '""' : rows[0][i]}`).join(', ');
  return `{ ${text.replace(/\s+/g, ' ').replace(/^(.{80}).+/u, '$1…')} }`;
}

export class PostgresSteps {
  /** @type {Map<string, State>} The first path to each state stands for all of them. */
  #states = new Map();
  /** @type {Map<string, Step>} The steps that depend on neither the clock nor the seed. */
  #steps = new Map();
  /** @type {Map<string, Reply>} */
  #descriptions = new Map();
  /** @type {Set<string>} The effects that a second execution has confirmed. */
  #confirmed = new Set();
  /** @type {import('./postgres_hooks.mjs').Traits} */
  #traits = { code: '', unpausable: [], has_deferred_triggers: false, roles: [] };
  #may_lock_tables = false;
  #contents;
  #admin;
  #replay;

  /**
   * @param {import('./postgres_server.mjs').Postgres} postgres
   * @param {import('./catalog.mjs').Catalog} catalog
   * @param {import('./contents.mjs').Contents} contents
   */
  constructor(postgres, catalog, contents) {
    this.#contents = contents;
    this.#admin = postgres.admin;
    this.tables = catalog.tables.filter(({ kind }) => kind === 'table');
    this.data = new PostgresData(postgres.admin, this.tables);
    this.#replay = new PostgresReplay(postgres, this.data, (oid) => {
      this.data.dirty.add(this.data.table(oid).oid);
      this.data.forget_sequences(this.data.table(oid).sequences);
    });
  }

  /** Takes the present rows as the initial ones, and returns their states. */
  async start() {
    this.#traits = await add_hooks(this.#admin, this.tables);
    await this.#admin.query("SET lock_timeout = '200ms'");
    const { usual, other } = await this.data.read_initial();
    return { usual: this.#contents.add({ ...usual, clock_ms: 0 }), other: this.#contents.add({ ...other, clock_ms: 0 }) };
  }

  /** @type {(question: any) => Promise<unknown>} */
  answer(question) {
    if ('state' in question) return this.#step(question);
    const data = this.#contents.get(question.data);
    if (!('table' in question)) return this.#changed_records(data);
    const table = this.tables.find(({ label }) => label === question.table);
    if (!table) throw new InputError(`a property reads the table ${question.table}, which the schema lacks`);
    return this.data.records(table.oid, this.data.rows_in(data, table.oid));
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

  /** @param {Statement} statement  Every user that the migrations do not create is the owner. */
  #as_known_user(statement) {
    return { ...statement, user: this.#traits.roles.find((name) => name === statement.user) };
  }

  /** @type {(statement: Statement) => Promise<Reply>} For a statement that reads no rows of the project. */
  async describe(statement) {
    const key = hash_of(statement);
    if (!this.#descriptions.has(key)) {
      await this.#replay.leave();
      const [session, setup] = await this.#replay.unused_session(this.#as_known_user(statement));
      this.#descriptions.set(key, { ...(await session.run(statement, setup)), written: [] });
      await session.reset();
    }
    return /** @type {Reply} */ (this.#descriptions.get(key));
  }

  /**
   * `session` is an index into the state's sessions. Their count stands for a new session.
   * @param {{ state: string, session: number, kind: Operation['kind'], payload?: string }} question
   */
  async #step({ state: id, session: index, kind, payload }) {
    const state = this.#states.get(id) ?? { data: id, sessions: [], path: { base: this.#contents.get(id), operations: [] } };
    /** @type {{ statement?: Statement, inputs?: Inputs }} */
    const { statement, inputs } = payload ? this.#contents.get(payload) : {};
    const key = hash_of([id, index, kind, statement]);
    const known = this.#steps.get(key);
    if (known) return known;
    const slot = state.path.operations.length;
    const session = { ...(state.sessions[index] ?? { slot, history: '', status: 'idle', text: '', tables: [], pauses: 0 }) };
    /** @type {Operation} */
    const operation = { slot: session.slot, kind, skips_pauses: kind === 'resume' && ++session.pauses === pauses_max };
    if (statement && inputs) {
      // Each handler has its own clock, but in a database a later write has a later time.
      const earliest_ms = this.#contents.get(state.data).clock_ms + 1;
      const transaction_ms = session.transaction_ms ?? Math.max(inputs.transaction_ms, earliest_ms);
      const statement_ms = Math.max(inputs.statement_ms, transaction_ms, earliest_ms);
      Object.assign(operation, { statement: this.#as_known_user(statement), inputs: { ...inputs, transaction_ms, statement_ms } });
      session.text += ` ${statement.sql} ${JSON.stringify(statement.settings)}`;
      session.pauses = 0;
    }
    const effect = await this.#confirmed_effect(state, session, operation);
    const step = this.#next_state(id, state, index, session, operation, effect);
    if (!effect.uses_inputs) this.#steps.set(key, step);
    return step;
  }

  /** @type {(state: State, session: Session, operation: Operation) => Promise<Effect>} */
  async #confirmed_effect(state, session, operation) {
    const effect = await this.#effect(state, state.path, session, operation);
    const signature = (/** @type {Effect} */ { progress, reply, changes }) => hash_of([session.text, progress, reply, changes]);
    if (!this.#confirmed.has(signature(effect))) {
      const again = await this.#effect(state, effect.path, session, operation);
      if (signature(again) === signature(effect)) this.#confirmed.add(signature(effect));
      else effect.doubt ??= `${excerpt(effect.statement?.sql ?? '')} does not do the same each time`;
      effect.release = again.release;
    }
    return effect;
  }

  /**
   * @typedef {object} Effect  of an operation
   * @property {import('./postgres_replay.mjs').Progress} progress
   * @property {Path} path  before the operation
   * @property {Committed} data
   * @property {import('./postgres_data.mjs').Change[]} changes
   * @property {number[]} ready  the slots of the sessions that wait for nothing
   * @property {number[]} tables  that the session may have written
   * @property {boolean} uses_inputs
   * @property {Statement} [statement]
   * @property {Reply} [reply]
   * @property {number} [transaction_ms]
   * @property {Operation} [release]  has closed the session
   * @property {string} [doubt]
   */

  /** @type {(state: State, path: Path, session: Session, operation: Operation) => Promise<Effect>} */
  async #effect(state, path, session, operation) {
    const replay = this.#replay;
    const { progress, irregular } = await replay.step(path, operation);
    const live = replay.sessions.get(operation.slot);
    const start = operation.statement ? operation : path.operations.findLast((one) => one.slot === operation.slot && one.statement);
    const blockers = await replay.blockers();
    if (live && start && progress === 'waiting' && is_in_cycle(blockers, live.pid)) {
      // The session that closes a cycle is the victim, as if the others had waited for a second.
      const detecting = { ...start, detects_deadlocks: true };
      delete operation.outcome;
      operation.detects_deadlocks = start === operation;
      const operations = path.operations.map((one) => (one === start ? detecting : one));
      return this.#effect(state, { ...path, operations }, session, operation);
    }
    const reports = [...(live?.reports ?? [])];
    const oids_after = (/** @type {string} */ word) =>
      reports.filter((one) => one.startsWith(`${word} `)).map((one) => this.data.table(Number(one.split(' ')[1])).oid);
    const tables = [...new Set([...session.tables, ...oids_after('write')])].sort();
    const reads_clock = reports.includes('clock');
    /** @type {Committed} */
    const data = { ...this.#contents.get(state.data) };
    /** @type {Effect} */
    const effect = {
      progress, path, data, tables, changes: [], statement: start?.statement,
      ready: [...replay.sessions].filter(([, { pid }]) => blockers.get(pid)?.length === 0).map(([slot]) => slot),
      // After the pause before a commit, only a deferred trigger can still read an input.
      uses_inputs: reads_clock || reports.includes('random') || (progress !== 'ended' && (live?.pause !== 'commit' || this.#traits.has_deferred_triggers)),
      transaction_ms: reads_clock ? start?.inputs?.transaction_ms : session.transaction_ms,
      doubt: irregular ? `${excerpt(irregular.sql)} does not do the same each time` : this.#doubt_about(operation, session),
    };
    if (!live) return effect;
    if (reads_clock && oids_after('write').length > 0) data.clock_ms = Math.max(data.clock_ms, start?.inputs?.statement_ms ?? 0);
    const mentions = (/** @type {RegExp} */ pattern) => pattern.test(session.text) || pattern.test(this.#traits.code);
    const sequences = mentions(/nextval|setval/i) ? Object.keys(data.sequences) : tables.flatMap((oid) => this.data.table(oid).sequences);
    this.data.forget_sequences(sequences);
    data.sequences = { ...data.sequences, ...(await this.data.read_sequences(sequences)) };
    if (progress === 'ended') {
      effect.reply = await this.#reply(live, session, mentions);
      effect.reply.written = [...new Set(oids_after('row'))].map((oid) => this.data.table(oid).label);
      if (!effect.reply.is_held) effect.release = await replay.release(operation.slot);
    }
    const { status = '', results = [] } = effect.reply ?? {};
    // A procedure may commit before it ends.
    if (status === 'I' || results.some(({ tag }) => tag === 'COMMIT') || /^\s*call\b/i.test(start?.statement?.sql ?? '')) {
      // A session that has locked a whole table would keep the administrator from reading it.
      if (mentions(/\block\s|truncate/i)) this.#may_lock_tables = true;
      if (this.#may_lock_tables && replay.sessions.size > 0) await replay.leave();
      const read = await this.data.read_tables(data, tables);
      data.tables = read.tables;
      effect.changes = read.changes;
    }
    return effect;
  }

  /** @type {(operation: Operation, session: Session) => string | undefined} */
  #doubt_about({ statement, skips_pauses }, { text }) {
    if (skips_pauses) return `a statement runs more than ${pauses_max} others, and requests interleave only with the first ones`;
    if (!statement) return undefined;
    const callers = `${text} ${this.#traits.code.replace(/CREATE OR REPLACE \w+ \S+/g, '')}`;
    const unpausable = this.#traits.unpausable.find((name) => callers.includes(name));
    if (unpausable) return `requests do not interleave inside the function ${unpausable}`;
    if (statement.is_one_request || !/;\s*\S|\bdo\s*[$'l]/i.test(statement.sql)) return undefined;
    const kinds = statement_kinds(statement.sql);
    const is_whole = kinds.includes('DoStmt') || kinds.filter((kind) => data_statements.includes(kind)).length > 1;
    return is_whole ? `requests do not interleave inside ${excerpt(statement.sql)}` : undefined;
  }

  /** @type {(live: PostgresSession, session: Session, mentions: (pattern: RegExp) => boolean) => Promise<Reply>} */
  async #reply(live, session, mentions) {
    const { response, reports, table = 0 } = live;
    const { code = '', message } = response.error ?? {};
    if (code === schema_change_code) throw new InputError(`the handler runs ${message}, but Netsplit keeps the schema as it is; move that statement into a migration`);
    /** @type {Reply} */
    const reply = {
      ...response, written: [], table: this.data.tables.get(table)?.label, is_held: response.status !== 'I',
      has_drawn: reports.has('random') || undefined, is_transient: code.startsWith('40'),
    };
    if (reply.is_held) return reply;
    if (mentions(/advisory_lock/i)) {
      const locks = await this.#admin.query(`SELECT FROM pg_locks WHERE locktype = 'advisory' AND pid = ${live.pid}`);
      reply.is_held = locks.rowCount > 0;
    }
    if (/(^|;|}) *(re)?set\s+(?!local|transaction|constraints)|set_config(?![^;]*true\))/i.test(session.text)) {
      // pg_settings lists neither the role nor the settings that a project invents.
      const names = ['role', ...(session.text.match(/\b\w+(\.\w+)+/g) ?? [])];
      const { results } = await live.run({
        sql: `SELECT name, current_setting(name) FROM pg_settings WHERE source = 'session' AND name !~ 'seed|deadlock'
          UNION SELECT name, current_setting(name, true) FROM unnest('{${names}}'::text[]) name ORDER BY 1`,
      });
      reply.settings = Object.fromEntries(results[0].rows.filter(([, value]) => value));
    }
    return reply;
  }

  /** @type {(id: string, state: State, index: number, session: Session, operation: Operation, effect: Effect) => Step} */
  #next_state(id, state, index, session, operation, effect) {
    const { progress, reply, path, release, tables, transaction_ms, doubt } = effect;
    const data = this.#contents.add(effect.data);
    const event = [operation.kind, operation.statement, effect.uses_inputs && operation.inputs, operation.outcome];
    const is_in_transaction = reply?.status !== 'I';
    /** @type {Session} */
    const own = { ...session, status: progress === 'ended' ? 'idle' : progress, tables, transaction_ms: is_in_transaction ? transaction_ms : undefined };
    const stays = operation.kind !== 'close' && !release;
    const sessions = [...state.sessions.slice(0, index), own, ...state.sessions.slice(index + 1)]
      .map((one, was) => {
        const sees_all = one.status === 'waiting' || one.status === 'ready' || state.sessions[was]?.status === 'ready' ||
          sees_others.test(one.text) || sees_others.test(this.#traits.code);
        let { history, status } = one;
        if (sees_all) history = hash_of([id, index, was, event]);
        else if (one === own) history = hash_of([history, state.data, event]);
        if (status === 'waiting' && effect.ready.includes(one.slot)) status = 'ready';
        return { ...one, history, status, was };
      })
      .filter(({ was }) => stays || was !== index)
      .sort((a, b) => (a.history < b.history ? -1 : Number(a.history > b.history)));
    const next = sessions.length === 0 ? data : hash_of([data, sessions.map(({ history, status }) => [history, status])]);
    const operations = [...path.operations, operation, ...(release ? [release] : [])];
    if (next !== data && !this.#states.has(next)) this.#states.set(next, { data, sessions, path: { base: path.base, operations } });
    const replaced = effect.changes.filter(({ removed }) => removed.length > 0).map(({ removed, added }) => [removed.join(), added.join()]);
    return {
      state: next, data, sessions: sessions.map(({ was, status }) => ({ was, status })), replaced, doubt,
      ...(reply && { reply: this.#contents.add(reply), summary: summary_of(reply) }),
    };
  }
}
