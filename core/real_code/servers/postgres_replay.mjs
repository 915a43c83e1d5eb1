// Brings the private PostgreSQL to the end of a path, and takes one more step there. A path is the
// data at the last time when no transaction was open, and the operations since then.

import { InputError } from '../project/input.mjs';
import { hash_of } from './contents.mjs';
import { PostgresSession } from './postgres_session.mjs';
import { excerpt } from './sql_text.mjs';

/** @typedef {import('./postgres_session.mjs').Statement} Statement */
/**
 * @typedef {object} Operation
 * @property {number} slot  stands for one session throughout a path
 * @property {'start' | 'resume' | 'close'} kind
 * @property {Statement} [statement]  this and the next two are for "start"
 * @property {import('./postgres_session.mjs').Inputs} [inputs]
 * @property {string[]} [sequences]  that the statement may advance, besides those of its tables
 * @property {Record<string, string>} [serials]  the states to which sequences are set beforehand
 * @property {boolean} [skips_pauses]
 * @property {string} [outcome]  the hash of what the operation did the first time
 */
/** @typedef {{ base: import('./postgres_data.mjs').Data, operations: Operation[] }} Path */
/** @typedef {'ended' | 'paused' | 'waiting'} Progress */

// Some waits have no notice, such as that of a deferrable transaction for its snapshot.
const poll_ms = 50;
const skipped_pauses_max = 10_000;
const statement_ms_max = 10_000;

/** @param {Statement} [statement] */
export const endless_statement = (statement) =>
  new InputError(`the statement ${excerpt(statement)} does not end; look for an endless loop`);

/** @param {number} time_ms */
const sql_time = (time_ms) => `'${new Date(time_ms).toISOString()}'`;

/** @type {(blockers: Map<number, number[]>, slot: number) => Set<number>} The indirect ones too. */
export function blockers_of(blockers, slot) {
  const reached = new Set(blockers.get(slot));
  for (const one of reached) for (const next of blockers.get(one) ?? []) reached.add(next);
  return reached;
}

/** @type {(operations: Operation[], operation: Operation) => Operation | undefined} Of its statement. */
export function start_of(operations, operation) {
  const earlier = operations.includes(operation)
    ? operations.slice(0, operations.indexOf(operation))
    : operations;
  return [...earlier, operation].findLast((one) => one.slot === operation.slot && one.statement);
}

/** @type {Operation[]} A position consists of the same objects as the paths that lead through it. */
const closings = [];
/** @type {(slot: number) => Operation} */
export const closing_of = (slot) => (closings[slot] ??= { slot, kind: 'close', outcome: 'ended' });

export class PostgresReplay {
  /** @type {Map<number, PostgresSession>} */
  sessions = new Map();
  /** @type {Path | undefined} Where the server is. */
  #position;
  /** @type {Map<PostgresSession, string>} The user of each connection. */
  #connections = new Map();

  /**
   * @param {import('./postgres_server.mjs').Postgres} postgres
   * @param {import('./postgres_data.mjs').PostgresData} data
   */
  constructor(postgres, data) {
    this.postgres = postgres;
    this.data = data;
  }

  /** @type {(statement: Statement) => Promise<[PostgresSession, string[]]>} With what sets it up. */
  async unused_session({ user = 'postgres', settings = {} }) {
    const { admin } = this.postgres;
    const used = [...this.sessions.values()];
    let [session] =
      [...this.#connections].find(([one, name]) => name === user && !used.includes(one)) ?? [];
    if (!session) {
      session = new PostgresSession(await this.postgres.connect(user), admin, (oid) =>
        this.data.forget_table(oid),
      );
      this.#connections.set(session, user);
      await admin.query(`SELECT pg_advisory_lock(netsplit.gate(1), ${session.pid})`);
    }
    const setup = Object.entries(settings).map(
      (entry) => `SELECT set_config(${entry.map((text) => admin.escapeLiteral(text))}, false)`,
    );
    return [session, setup];
  }

  /** @returns {Promise<Map<number, number[]>>} The slots for which each running session waits. */
  async blockers() {
    const slots = new Map([...this.sessions].map(([slot, { pid }]) => [pid, slot]));
    const pids = [...this.sessions.values()]
      .filter((one) => one.is_running && !one.pause)
      .map(({ pid }) => pid);
    if (pids.length === 0) return new Map();
    const { rows } = await this.postgres.admin.query(`SELECT pid,
      pg_blocking_pids(pid) || pg_safe_snapshot_blocking_pids(pid) AS others FROM unnest(ARRAY[${pids}]) pid`);
    const slots_of = (/** @type {number[]} */ others) =>
      [...new Set(others)].flatMap((pid) => slots.get(pid) ?? []);
    return new Map(
      rows.map((/** @type {any} */ one) => [slots.get(one.pid), slots_of(one.others)]),
    );
  }

  /** @type {(session: PostgresSession, slot: number) => Promise<Progress>} */
  async #settle(session, slot) {
    const deadline = Date.now() + statement_ms_max;
    while (session.is_running && !session.pause) {
      if (Date.now() > deadline) throw endless_statement(session.statement);
      let timer;
      await new Promise((resolve) => {
        session.progress.then(resolve);
        session.on_wait = () => resolve(undefined);
        timer = setTimeout(resolve, poll_ms);
      });
      clearTimeout(timer);
      if (!session.is_running || session.pause) break;
      const blockers = blockers_of(await this.blockers(), slot);
      if (blockers.size > 0 && !blockers.has(slot)) {
        session.stop();
        return 'waiting';
      }
    }
    return session.is_running ? 'paused' : 'ended';
  }

  /** @type {(operation: Operation) => Promise<PostgresSession>} */
  async #start({ slot, statement = { sql: '' }, inputs, sequences = [] }) {
    const known = this.sessions.get(slot);
    const [session, setup] = known ? [known, []] : await this.unused_session(statement);
    this.sessions.set(slot, session);
    this.data.forget_sequences(sequences);
    const { transaction_ms = 0, statement_ms = 0, seed = 0 } = inputs ?? {};
    setup.push(`SET seed TO ${seed.toFixed(12)};
      SET netsplit.transaction_time TO ${sql_time(transaction_ms)};
      SET netsplit.statement_time TO ${sql_time(statement_ms)};
      SET netsplit.pauses TO '${session.response.status === 'I' ? 'all' : 'functions'}'`);
    session.send(statement, setup);
    return session;
  }

  /** @param {number} slot */
  async #close(slot) {
    const session = /** @type {PostgresSession} */ (this.sessions.get(slot));
    await session.reset();
    this.sessions.delete(slot);
  }

  /** @type {(operation: Operation) => Promise<{ progress: Progress, outcome: string }>} */
  async #perform(operation) {
    if (operation.kind === 'close') {
      await this.#close(operation.slot);
      return { progress: 'ended', outcome: 'ended' };
    }
    await this.data.set_sequences(operation.serials ?? {});
    const session =
      operation.kind === 'start' ? await this.#start(operation) : this.sessions.get(operation.slot);
    if (!session) throw new Error('only an open session can resume');
    if (operation.kind === 'resume') await session.resume();
    let progress = await this.#settle(session, operation.slot);
    for (let count = 0; progress === 'paused' && operation.skips_pauses; ++count) {
      if (count === skipped_pauses_max)
        throw new InputError(
          `a function runs more than ${count} statements; if it polls for a lock, let it wait for the lock instead`,
        );
      await session.resume();
      progress = await this.#settle(session, operation.slot);
    }
    return {
      progress,
      outcome: progress === 'ended' ? `ended ${hash_of(session.response)}` : progress,
    };
  }

  /** Ends all transactions without a commit. */
  async leave() {
    this.#position = undefined;
    // A waiter must be cancelled before its lock becomes free.
    const running = [...this.sessions].filter(([, one]) => one.is_running && !one.pause);
    await Promise.all(running.map(([slot]) => this.#close(slot)));
    await Promise.all([...this.sessions.keys()].map((slot) => this.#close(slot)));
  }

  /** @type {<T>(read: () => Promise<T>) => Promise<T>} Reads as the administrator, despite LOCK TABLE. */
  async unblocked(read) {
    try {
      return await read();
    } catch (/** @type {any} */ error) {
      if (error.code !== '55P03') throw error;
      await this.leave();
      return read();
    }
  }

  /**
   * `irregular` is a statement of the path whose response has differed from its first one.
   * @type {(path: Path, operation: Operation) => Promise<{ progress: Progress, irregular?: Statement }>}
   */
  async step({ base, operations }, operation) {
    let done = this.#position?.operations ?? [];
    if (this.#position?.base !== base || done.some((one, i) => one !== operations[i])) {
      await this.leave();
      await this.data.restore(base);
      done = [];
    }
    this.#position = undefined;
    let irregular;
    for (const earlier of operations.slice(done.length)) {
      const { progress, outcome } = await this.#perform(earlier);
      if (outcome !== earlier.outcome) irregular ??= start_of(operations, earlier)?.statement;
      if (!earlier.outcome?.startsWith(progress))
        throw new InputError(
          `PostgreSQL does not take the same locks each time for: ${irregular?.sql}`,
        );
    }
    const { progress, outcome } = await this.#perform(operation);
    operation.outcome ??= outcome;
    this.#position = { base, operations: [...operations, operation] };
    return { progress, irregular };
  }

  /** @param {number} slot  of a session that ends at the present position */
  async release(slot) {
    await this.#close(slot);
    this.#position?.operations.push(closing_of(slot));
  }
}
