// A connection to PostgreSQL. It sends each statement to core/real_code/simulation/postgres.js, and
// notes in the request's report what the statement has done.

import project from 'netsplit:data';
import { private_random } from './determinism.js';
import { call_part, current_site, host, shortened } from './host.js';
import { input_place, origin_of } from './inputs.js';
import { masked } from './secrets.js';
import { note_reached } from './sites.js';

/** @typedef {import('../servers/postgres_session.mjs').Statement} Statement */
/** @typedef {import('../servers/postgres_steps.mjs').Reply} Reply */
/** @typedef {{ verb: string, count: number, table?: string }} Summary */
/**
 * @typedef {object} Call  how a finding shows a statement
 * @property {import('./host.js').Site} [site]
 * @property {string} [text]
 * @property {(reply: Reply) => Summary} [summarise]
 */

const columns_shown_max = 3;

/** @type {(statement: Statement) => string} The SQL with its values, and without what an ORM adds. */
export function readable_sql({ sql, values = [] }) {
  const tables = new Set(
    [...sql.matchAll(/\b(?:from|into|update|join) (?:"\w+"\.)?"?(\w+)/gi)].map(([, name]) => name),
  );
  const columns = String.raw`((?:[\w."]+(?:::\w+)?, ?){${columns_shown_max}})[\w.":, ]+?`;
  return sql
    .replace(/\s+/g, ' ')
    .replaceAll('"public".', '')
    .replace(/"(\w+)"\.(?=")/g, (all, table) => (tables.size === 1 && tables.has(table) ? '' : all))
    .replace(/"(\w+)"/g, '$1')
    .replace(new RegExp(String.raw`\b(select |returning )${columns}(?= from |$)`, 'gi'), '$1$2…')
    .replace(/\$(\d+)/g, (all, number) => {
      const value = values[number - 1];
      if (typeof value !== 'string') return value === null ? 'NULL' : all;
      return /^-?\d+(\.\d+)?$/.test(value) ? value : `'${value}'`;
    })
    .replace(/ AND 1=1| OFFSET 0\b|;? ?$/g, '')
    .replace(/(WHERE|=) \(([^()]*)\)(?= [A-Z]{5}|$)/g, (all, word, inner) =>
      /\bselect\b/i.test(inner) ? all : `${word} ${inner}`,
    )
    .trim();
}

/** @type {(reply: Reply) => Summary} */
function summary_of({ results, table }) {
  const words = results.at(-1)?.tag.split(' ') ?? [];
  return { verb: words[0], count: Number(words.at(-1)), table };
}

/** @type {(reply: Reply, call: Call) => void} */
function note_in_report(reply, { site, text, summarise = summary_of }) {
  if (!host.request) return;
  const { report } = host.request;
  report.written.push(...reply.written);
  const call = `${site?.callee}(${text})${site?.place ? ` in ${site.place}` : ''}`;
  if (reply.error) {
    report.error = `${site?.place}: ${reply.error.message}`; // the handler may hide it
    report.rejections.push(`${call} is rejected: ${reply.error.message}`);
    return;
  }
  const { verb, count, table = '' } = summarise(reply);
  if (count === 0 && verb !== 'INSERT') report.misses.push({ table, text: call });
  if (verb !== 'UPDATE') return;
  let why = /[+-] 0\b(?!\.)/.test(text ?? '') ? 'adds 0' : '';
  if (count === 0) why = 'changes no row';
  report.updates.push({ table, text: call, offset: site?.offset, why });
}

let connection_count = 0;

export class Connection {
  // No other connection of a run has this name, because each delivery has a seed of its own.
  #name = `${host.request?.seed}.${++connection_count}`;
  #user;
  #settings;
  #is_held = false; // the server keeps a transaction or a lock for this connection
  /** @type {{ time_ms: number, site?: import('./host.js').Site } | undefined} */
  #transaction;

  /** @param {{ user?: string, settings?: Record<string, string> }} parameters */
  constructor({ user, settings = {} } = {}) {
    this.#user = user;
    this.#settings = { ...project.postgres_settings, ...settings };
  }

  /** @param {Statement} statement */
  #in_session(statement) {
    return { ...statement, user: this.#user, settings: this.#settings };
  }

  /** @type {(statement: Statement, call?: Call) => Promise<Reply>} Rejects if the connection is lost. */
  async query(statement, call = {}) {
    const transaction = this.#transaction ?? { time_ms: host.now_ms, site: current_site() };
    const { text = readable_sql(statement) } = call;
    // A library ends a transaction while the latest call in the project's code is still its last query.
    const is_end = /^(commit|rollback)$/i.test(text) && !current_site()?.callee.endsWith('query');
    const { site = is_end ? transaction.site : current_site() } = call;
    const { place, given, record } = input_place('statement');
    const inputs = {
      transaction_ms: given('transaction_time') ?? transaction.time_ms,
      statement_ms: given('statement_time') ?? host.now_ms,
      is_exact: given('statement_time') !== undefined || undefined,
      seed: given('number_seed') ?? given('id_seed') ?? private_random('database'),
    };
    const payload = {
      statement: this.#in_session(statement),
      inputs,
      serials: given('serials'),
      origin: { ...origin_of(), place },
    };
    const fields = {
      sql: shortened(masked(text)),
      _connection: this.#name,
      _continues: this.#is_held,
    };
    const { result: reply, failure } = await call_part(
      { to: 'db', message: 'Query', fields, payload },
      site,
      text,
    );
    this.#is_held = Boolean(reply?.is_held);
    if (failure) throw new Error(failure);
    for (const [kind, value] of Object.entries(reply.inputs ?? {}))
      record(/** @type {import('../comparison/inputs.mjs').Kind} */ (kind), value);
    reply.reached?.forEach(note_reached);
    this.#settings = reply.settings ?? this.#settings;
    this.#transaction = reply.status === 'I' ? undefined : transaction;
    note_in_report(reply, { ...call, site, text });
    return reply;
  }

  /**
   * Describes a statement, or runs one whose result never changes, without a simulated round trip.
   * @type {(statement: Statement) => Reply}
   */
  ask_directly(statement) {
    return netsplitRunner.ask(this.#in_session(statement));
  }

  close() {
    if (this.#is_held)
      call_part(
        { to: 'db', message: 'Close', fields: { _connection: this.#name } },
        current_site(),
        'disconnect',
      );
    this.#is_held = false;
  }
}
