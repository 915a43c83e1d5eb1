// Runs one operation at the end of a path, and observes its effect: the reply, the committed data,
// the waiters that it has released, and any reason why no proof can rest on it. A pattern here only
// selects what to look at, so a needless match costs time or a proof, but never a finding.

import { InputError } from '../project/input.mjs';
import { hash_of } from './contents.mjs';
import { add_hooks } from './postgres_hooks.mjs';
import { endless_statement, start_of } from './postgres_replay.mjs';
import { excerpt, harmless_setting, statement_kinds, without_timeouts } from './sql_text.mjs';

/** @typedef {import('./postgres_replay.mjs').Operation} Operation */
/** @typedef {import('./postgres_session.mjs').PostgresSession} PostgresSession */
/** @typedef {import('./postgres_session.mjs').Statement} Statement */
/** @typedef {import('./postgres_state.mjs').Session} Session */
/**
 * @typedef {object} ReplyNotes
 * @property {string[]} written  the tables in which the transaction has committed rows
 * @property {string[]} [reached]  the ids of the functions and of their writes that have run
 * @property {string} [table]  the first one of the statement
 * @property {boolean} [is_held]  the session stays open, because of a transaction or a lock
 * @property {Record<string, number | import('./postgres_serials.mjs').Draws | undefined>} [inputs]  those that it has used
 * @property {boolean} [is_transient]  the error is a deadlock or a serialization failure
 * @property {Record<string, string>} [settings]  of the connection, if they may have changed
 */
/** @typedef {import('./postgres_session.mjs').Response & ReplyNotes} Reply */
/**
 * `clock_ms` is the time of the latest committed write that has read the clock.
 * @typedef {import('./postgres_data.mjs').Data & { clock_ms: number }} Committed
 */
/**
 * @typedef {object} Cause
 * @property {import('./postgres_replay.mjs').Path} path
 * @property {Committed} data  at the end of the path
 * @property {Session} session
 * @property {Operation} operation
 */
/**
 * @typedef {object} Effect
 * @property {import('./postgres_replay.mjs').Progress} progress
 * @property {Committed} data
 * @property {import('./postgres_data.mjs').Change[]} changes
 * @property {Map<number, number[]>} blockers  for each session in a wait; all numbers are slots
 * @property {number[]} tables  that the session may have written
 * @property {boolean} [is_unfinished]  more than the commit of the statement is left
 * @property {boolean} [uses_inputs]  it has read the clock or the seed
 * @property {Record<string, number>} [used]  those values, by their kinds in comparison/inputs.mjs
 * @property {boolean} [has_committed]  a write
 * @property {boolean} [is_aborted]  the transaction has failed, and the session has nothing left
 * @property {Reply} [reply]
 * @property {number} [transaction_ms]
 * @property {number} [write_ms]
 * @property {string} [doubt]
 */

const data_kinds = /^(Select|Insert|Update|Delete|Merge|Call)Stmt$/;
const lasting_setting =
  /set_config(?![^;]*true\s*\))|(;|\bbegin|\bthen)\s*(re)?set\s+(?!local|transaction|constraints)/i;
const real_time = /'now'|'(today|tomorrow|yesterday)'::(date|time)|\b(date|timestamp\w*) '[ty]/i;

const holdings_query = `SELECT FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
  UNION ALL SELECT FROM pg_class WHERE relnamespace = pg_my_temp_schema()
  UNION ALL SELECT FROM pg_prepared_statements UNION ALL SELECT FROM pg_cursors WHERE is_holdable`;

/** @param {Statement} [statement] */
const irregularity = (statement) => `${excerpt(statement)} does not do the same each time`;

/** @type {(live: PostgresSession, word: string) => string[]} What follows the word in its reports. */
const reported = ({ reports }, word) =>
  [...reports].filter((one) => one.startsWith(`${word} `)).map((one) => one.slice(word.length + 1));

/** @type {(live: PostgresSession, statement: Statement, is_new: boolean) => void} */
function refuse_unsupported(live, statement, is_new) {
  if (live.response.error?.code === '53400') throw endless_statement(statement); // temp_file_limit
  const [command] = reported(live, 'schema');
  if (command) {
    const advice = command.startsWith('REFRESH')
      ? 'test with a plain view'
      : 'move that statement into a migration';
    throw new InputError(
      `the handler runs ${command}, but Netsplit keeps the schema as it is; ${advice}`,
    );
  }
  if (statement_kinds(statement.sql).some((kind) => ['CopyStmt', 'ListenStmt'].includes(kind)))
    throw new InputError(
      `the handler runs ${excerpt(statement)}, but Netsplit supports neither COPY nor LISTEN`,
    );
  if (is_new && /^(currval|lastval)/.test(live.response.error?.routine ?? ''))
    throw new InputError(
      `${excerpt(statement)} reads an id that an earlier transaction has drawn, which Netsplit does not support; use INSERT with RETURNING`,
    );
}

export class PostgresEffects {
  /** @type {Set<string>} The effects that a second execution has confirmed. */
  #confirmed = new Set();
  /** @type {Map<string, Reply>} */
  #descriptions = new Map();
  /** @type {import('./postgres_hooks.mjs').Traits} */
  #traits = { code: '', unpausable: [], writes: [], has_deferred_triggers: false, roles: [] };
  /** @type {Map<string, boolean>} Whether the code of the schema matches each pattern. */
  #matches = new Map();
  /** @type {string[]} */
  #sequences = [];
  /** @type {string[]} */
  #sequences_of_code = [];
  #replay;

  /** @param {import('./postgres_replay.mjs').PostgresReplay} replay */
  constructor(replay) {
    this.#replay = replay;
  }

  /** @type {(tables: import('./catalog.mjs').Table[], sequences: string[]) => Promise<void>} */
  async start(tables, sequences) {
    this.#traits = await add_hooks(this.#replay.postgres.admin, tables);
    this.#sequences = sequences;
    this.#sequences_of_code = this.named_sequences(this.#traits.code);
  }

  get writes_of_functions() {
    return this.#traits.writes;
  }

  /** @type {(session: Session, pattern: RegExp) => boolean} In its statements, or in any function. */
  mentions({ text }, pattern) {
    const is_in_functions = () => pattern.test(this.#traits.code);
    return this.#matches.getOrInsertComputed(pattern.source, is_in_functions) || pattern.test(text);
  }

  /** @type {(sql: string) => string[]} The sequences that this text or any function may advance. */
  named_sequences(sql) {
    if (!/nextval|setval|restart/i.test(sql)) return this.#sequences_of_code;
    if (/(next|set)val"?\s*\((?!\s*'[\w."]+'\s*[),:])|restart\s+identity/i.test(sql))
      return this.#sequences;
    const text = sql.toLowerCase();
    return this.#sequences.filter(
      (name) =>
        this.#sequences_of_code.includes(name) ||
        text.includes(name.toLowerCase().replace(/.*\.|"/g, '')),
    );
  }

  /** @type {(statement: Statement) => Statement} Every user that the migrations do not create is the owner. */
  adapted({ sql, values, user, settings = {}, ...rest }) {
    const has_names = /set_config/i.test(sql);
    return {
      ...rest,
      sql: without_timeouts(sql),
      values: values?.map((one) =>
        has_names && typeof one === 'string' ? harmless_setting(one) : one,
      ),
      user: this.#traits.roles.find((name) => name === user),
      settings: Object.fromEntries(
        Object.entries(settings).map(([name, value]) => [harmless_setting(name), value]),
      ),
    };
  }

  /** @type {(statement: Statement) => Promise<Reply>} */
  async describe(statement) {
    const key = hash_of(statement);
    if (!this.#descriptions.has(key)) {
      await this.#replay.leave();
      const adapted = this.adapted(statement);
      const [session, setup] = await this.#replay.unused_session(adapted);
      this.#descriptions.set(key, { ...(await session.run(adapted, setup)), written: [] });
      await session.reset();
    }
    return /** @type {Reply} */ (this.#descriptions.get(key));
  }

  /** @type {(cause: Cause) => Promise<Effect>} An effect that is new must happen twice. */
  async confirmed(cause) {
    /** @param {Effect} effect */
    const signature = ({ progress, reply, changes }) =>
      hash_of([cause.session.text, progress, reply, changes]);
    const effect = await this.#effect(cause);
    if (this.#confirmed.has(signature(effect))) return effect;
    const again = await this.#effect(cause);
    if (signature(again) === signature(effect)) this.#confirmed.add(signature(effect));
    else effect.doubt ??= irregularity(start_of(cause.path.operations, cause.operation)?.statement);
    return { ...effect, doubt: effect.doubt ?? again.doubt };
  }

  /** @type {(cause: Cause) => Promise<Effect>} */
  async #effect({ path, data, session, operation }) {
    const replay = this.#replay;
    const { progress, irregular } = await replay.step(path, operation);
    /** @type {Effect} */
    const effect = {
      progress,
      data: { ...data },
      changes: [],
      tables: session.tables,
      write_ms: session.write_ms,
      blockers: await replay.blockers(),
      doubt: irregular && irregularity(irregular),
    };
    const live = replay.sessions.get(operation.slot);
    const { statement, inputs, sequences = [] } = start_of(path.operations, operation) ?? {};
    if (!live || !statement || !inputs) return effect;
    refuse_unsupported(live, statement, session.history === '');
    effect.doubt ??= this.#doubt_about(live, statement, session);

    const tables_of = (/** @type {string} */ word) =>
      reported(live, word).map((oid) => replay.data.table(Number(oid)));
    const committed = tables_of('row');
    const written = [...tables_of('write'), ...committed];
    effect.tables = [...new Set([...session.tables, ...written.map(({ oid }) => oid)])].sort();
    const kinds = statement_kinds(statement.sql);
    // The pause before a commit is usually the last thing in a statement.
    const may_commit_early =
      kinds.includes('CallStmt') ||
      kinds.includes('DoStmt') ||
      (kinds.length > 1 && !statement.is_one_request);
    const may_do_more =
      may_commit_early ||
      this.#traits.has_deferred_triggers ||
      this.mentions(session, /set\s+constraints/i);
    effect.is_unfinished = progress !== 'ended' && (live.pause !== 'commit' || may_do_more);
    const reads_clock = live.reports.has('clock');
    effect.used = {
      ...(reads_clock && {
        transaction_time: inputs.transaction_ms,
        statement_time: inputs.statement_ms,
      }),
      ...(live.reports.has('id') && { id_seed: inputs.seed }),
      ...(live.reports.has('random') && { number_seed: inputs.seed }),
    };
    effect.uses_inputs = Object.keys(effect.used).length > 0;
    effect.transaction_ms = reads_clock ? inputs.transaction_ms : session.transaction_ms;
    if (reads_clock && written.length > 0) effect.write_ms = inputs.statement_ms;

    if (progress === 'ended') {
      const labels = [...new Set(committed.map(({ label }) => label))];
      effect.reply = { ...(await this.#reply(live, session)), written: labels };
      if (reported(live, 'reached').length > 0) effect.reply.reached = reported(live, 'reached');
      if (!effect.reply.is_held) await replay.release(operation.slot);
      effect.is_aborted =
        effect.reply.status === 'E' &&
        !/savepoint|isolation|read\s+only/i.test(session.text) &&
        !this.#may_hold(session) &&
        !this.#may_set(session);
    }
    const advanced = [
      ...new Set([
        ...sequences,
        ...Object.keys(operation.serials ?? {}),
        ...written.flatMap((table) => table.sequences),
      ]),
    ];
    const { status, error, results: [first] = [] } = effect.reply ?? {};
    const may_have_committed =
      may_commit_early ||
      first?.tag === 'COMMIT' ||
      (status === 'I' && !error && first?.tag !== 'ROLLBACK');
    await replay.unblocked(async () => {
      effect.data.sequences = {
        ...data.sequences,
        ...(await replay.data.read_sequences(advanced)),
      };
      if (!may_have_committed) return;
      const { tables, changes } = await replay.data.read_tables(data, effect.tables);
      effect.data.tables = tables;
      effect.changes = changes;
    });
    if (effect.changes.some(({ removed, added }) => removed.length + added.length > 0))
      effect.data.clock_ms = Math.max(data.clock_ms, effect.write_ms ?? 0);
    // A transaction reports its rows just before the commit, unless it has asked for earlier checks.
    const may_have_rows = committed.length > 0 || (may_do_more && effect.tables.length > 0);
    effect.has_committed = may_have_committed && may_have_rows;
    return effect;
  }

  /** @type {(live: PostgresSession, statement: Statement, session: Session) => string | undefined} */
  #doubt_about(live, statement, session) {
    const { code, message = '' } = live.response.error ?? {};
    if (message.startsWith('canceling statement due to') || real_time.test(statement.sql))
      return `${excerpt(statement)} depends on real time`;
    if (this.mentions(session, real_time))
      return "a function or a view reads real time, as with 'now'";
    if (live.is_stopped && this.mentions(session, /\block_timeout/i))
      return `${excerpt(statement)} waits for a lock, but lock_timeout never expires here`;
    if (code === '55006')
      return `${excerpt(statement)} may fail only because Netsplit watches the table`;
    const unpausable = this.#traits.unpausable.find((name) =>
      this.mentions(session, new RegExp(`${name.replace(/\W/g, '.')}"?\\s*\\(`, 'i')),
    );
    if (unpausable) return `requests do not interleave inside the function ${unpausable}`;
    const kinds = statement.is_one_request ? [] : statement_kinds(statement.sql);
    const is_whole =
      kinds.includes('DoStmt') || kinds.filter((kind) => data_kinds.test(kind)).length > 1;
    return is_whole ? `requests do not interleave inside ${excerpt(statement)}` : undefined;
  }

  /** @param {Session} session  may keep a lock or an object beyond its transaction */
  #may_hold(session) {
    return (
      this.mentions(session, /advisory_lock/i) ||
      /\b(temp|temporary|prepare|hold)\b/i.test(session.text)
    );
  }

  /** @param {Session} session  may have changed a setting of its connection */
  #may_set(session) {
    return (
      session.kinds.some((kind) => ['VariableSetStmt', 'DiscardStmt'].includes(kind)) ||
      this.mentions(session, lasting_setting)
    );
  }

  /** @type {(live: PostgresSession, session: Session) => Promise<Omit<Reply, 'written'>>} */
  async #reply(live, session) {
    const { response, table = 0 } = live;
    const reply = {
      ...response,
      table: this.#replay.data.tables.get(table)?.label,
      is_held: response.status !== 'I',
      is_transient: Boolean(response.error?.code?.startsWith('40')),
    };
    if (!reply.is_held && this.#may_hold(session))
      reply.is_held = (await live.run({ sql: holdings_query })).results[0].rows.length > 0;
    if (reply.is_held || !this.#may_set(session)) return reply;
    // pg_settings lists neither the role nor the settings that a project invents.
    const names = new Set([
      'role',
      ...(`${session.text} ${this.#traits.code}`.match(/\b\w+(\.\w+)+/g) ?? []),
    ]);
    const { results } = await live.run({
      sql: `SELECT name, current_setting(name) FROM pg_settings WHERE source = 'session' AND name !~ '^transaction_'
        UNION SELECT name, current_setting(name, true) FROM unnest('{${[...names]}}'::text[]) name ORDER BY 1`,
    });
    return { ...reply, settings: Object.fromEntries(results[0].rows.filter(([, value]) => value)) };
  }
}
