// The node for a real PostgreSQL. Its data and its sessions are hashes, and each of its steps is a
// question to core/real_code/servers/postgres_steps.mjs. The node decides when a session continues.
import { Part } from 'netsplit/parts/part.js';
import { ask, with_record, withhold_proof } from './recorded.js';

/** @typedef {{ name: string, status: "idle" | "paused" | "waiting" | "ready" }} Session */

// The server notices after this long that the client of an open transaction has gone.
const idle_timeout = '10s';

/** @type {(postgres: { disk: { data: string } }) => import('../comparison/table_rows.js').ChangedTable[]} */
export const changed_tables = ({ disk }) => ask('postgres', { data: disk.data });

/** @type {(row: Record<string, any>) => any} Each write would list the time of its update. */
const readable = (row) =>
  Object.fromEntries(
    Object.entries(row)
      .filter(([column]) => !/^updated_?at$/i.test(column))
      .map(([column, value]) => [column, value?.decimal ?? value]),
  );

/** @type {(key: string[], rows: Record<string, any>[]) => [unknown, TableRow][]} Without a key, rows are numbered. */
const by_key = (key, rows) =>
  rows.map(readable).map((row, i) => {
    const values = key.map((column) => row[column]);
    return [values.length > 1 ? values.join(', ') : (values[0] ?? i + 1), row];
  });

// Interchangeable sessions take their names in alphabetical order, so that their order is no state.
/** @type {(sessions: { was: number, rank: number, status: Session["status"] }[], names: string[]) => Session[]} */
const named_sessions = (sessions, names) =>
  sessions.map((session) => {
    const twins = sessions.filter(({ rank }) => rank === session.rank);
    const sorted = twins.map(({ was }) => names[was]).sort();
    return { name: sorted[twins.indexOf(session)], status: session.status };
  });

export class Postgres extends Part {
  static shape = 'storage';
  static crashes = true;
  static options = { initial: '' };
  static reductions = { reads: [] };
  static timers = { idle: {} };

  disk = {
    data: /** @type {string} */ (this.options.initial),
    _has_started: false, // with the other initial rows of a variation
    _clock: 0, // near a deadline, the latest time of any client
    _records: /** @type {string[]} */ ([]), // of the inputs of the commits
  };
  _state = ''; // while a session is open
  /** @type {Session[]} */
  _sessions = [];

  /** @param {string} name */
  session(name) {
    return this._sessions.find((one) => one.name === name);
  }

  /** @type {OnCall} */
  async Query(ctx, from, fields) {
    const { _connection: name, _continues, _payload, _start, _clock = 0 } = { ...fields };
    this.disk._clock = Math.max(this.disk._clock, _clock);
    if (_start && !this.disk._has_started)
      Object.assign(this.disk, { data: _start, _has_started: true });
    if (this.session(name)?.status !== (_continues ? 'idle' : undefined))
      throw new Failure('connection closed');
    ctx.cancel('idle', { name });
    let response = this.step(name, 'start', _payload);
    while (!response) {
      if (this.session(name)?.status === 'waiting') {
        await ctx.until(() => this.session(name)?.status === 'ready');
        const runnable = this._sessions.filter(({ status }) =>
          ['ready', 'paused'].includes(status),
        );
        if (runnable.length > 1) await ctx.sleep(0);
      } else {
        await ctx.sleep(0); // any other event of this instant may come first
      }
      response = this.step(name, 'resume', _payload);
    }
    if (this.session(name)) ctx.after(idle_timeout, 'idle', { name });
    return _clock > 0 ? { ...response, _clock: this.disk._clock } : response;
  }

  /** @type {OnRequest} */
  Close(ctx, from, { _connection: name }) {
    ctx.cancel('idle', { name });
    this.idle(ctx, { name });
    return null;
  }

  /** @type {On<{ name: string }>} */
  idle(ctx, { name }) {
    if (this.session(name)?.status === 'idle') this.step(name, 'close');
  }

  /** @type {(name: string, kind: string, payload?: string) => object | undefined} The response. */
  step(name, kind, payload) {
    const names = [...this._sessions.map((one) => one.name), name];
    const question = {
      state: this._state || this.disk.data,
      session: names.indexOf(name),
      kind,
      payload,
      now: this.disk._clock || undefined,
    };
    const step = ask('postgres', question);
    const { state, data, sessions, reply, summary, doubt, is_deadlock } = step;
    if (doubt) withhold_proof(doubt);
    if (is_deadlock)
      netsplitHost.remark('assumption', 'a request may fail with a deadlock, as some runs do');
    this._state = state === data ? '' : state;
    this._sessions = named_sessions(sessions, names);
    this.disk.data = data;
    this.noteStep(step);
    return reply && { _payload: reply, summary };
  }

  /** @param {Record<string, any>} step */
  noteStep({ record }) {
    this.disk._records = with_record(this.disk._records, record);
  }

  /** @type {(table: string) => TableRow[]} For the properties of a test file. */
  rows(table) {
    /** @type {TableRow[]} */
    const rows = ask('postgres', { data: this.disk.data, table });
    for (const row of rows) {
      for (const column of Object.keys(row).filter(
        (name) => typeof row[name] === 'object' && row[name] && '_is_secret' in row[name],
      )) {
        const reason = `a property reads ${table}.${column}, whose value counts as a secret; in the test, use a value of fewer than 8 characters`;
        Object.defineProperty(row, column, {
          enumerable: false,
          get: () => netsplitHost.refuse(reason),
        });
      }
    }
    return rows;
  }

  /** @type {(table: string, id: Key) => TableRow | null} */
  row(table, id) {
    return this.rows(table).find((row) => row.id === id) ?? null;
  }

  /** @type {(postgres: any, other?: any) => Record<string, Map<unknown, TableRow>>} */
  static publicState(postgres, other = postgres) {
    /** @type {Record<string, Map<unknown, TableRow>>} */
    const tables = {};
    // A row that only the other state has changed still has its initial values here.
    for (const { table, key, removed } of changed_tables(other))
      tables[table] = new Map(by_key(key, removed));
    for (const { table, key, removed, added } of changed_tables(postgres)) {
      const rows = (tables[table] ??= new Map());
      for (const [id] of by_key(key, removed)) rows.delete(id);
      for (const [id, row] of by_key(key, added)) rows.set(id, row);
    }
    return tables;
  }

  /** @type {(postgres: Seen<Postgres>) => ProtocolView[]} */
  static views(postgres) {
    return changed_tables(postgres).map(({ table, added }) =>
      this.table(postgres, added.map(readable), `${postgres.name}.${table}`),
    );
  }
}
