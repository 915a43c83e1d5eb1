// Runs a draft of a test without the simulator: its requests arrive one at a time, every call
// succeeds, and every timer fires at once. process/trial.js is the other side.

import { is_success } from '../comparison/success.js';
import { start_ms } from '../process/start_time.js';
import { InputError } from '../project/input.mjs';
import { show_progress } from '../project/progress.mjs';
import { option_lines, options_of, replacement_line } from './source_text.mjs';
import { stripe_history, stripe_kinds } from './stripe_model.mjs';
import { targets_of } from './test_options.mjs';

/** @typedef {import('./source_text.mjs').Draft} Draft */
/**
 * @typedef {object} Outcome  of one request
 * @property {string} label  the key of the request in the draft's `left_out`
 * @property {number} [status]  a refusal has none
 * @property {boolean} is_success
 * @property {number} calls
 * @property {string} [error]
 * @property {import('../process/trial.js').Note[]} notes
 * @property {{ statement: Statement, reply: Reply }[]} queries
 * @property {Set<string>} effects  the changed tables, and the calls of other services
 * @property {string[]} grown  the tables that have got a row
 */
/** @typedef {import('../servers/postgres_session.mjs').Statement} Statement */
/** @typedef {import('../servers/postgres_steps.mjs').Reply} Reply */
/** @typedef {{ draft: Draft, outcomes: Outcome[], rows: Draft['rows'] }} Trial */

const steps_max = 200;
const time_ms_max = 120_000;

export class Trials {
  count = 0;
  row_error = ''; // why the latest rows were invalid
  /** @type {Outcome['notes']} */
  #notes = [];
  /** @type {object} */
  #message = {};
  /** @type {string[][]} */
  #stripe_updates = [];
  #redis_state = '';

  /**
   * @param {import('../project/project_host.mjs').ProjectHost} host
   * @param {import('../project/bundle.mjs').BundleData} data
   * @param {{ tools: import('../project/tools.mjs').Tools, file: string, words: Set<string>, database?: import('./trial_database.mjs').TrialDatabase, redis?: string }} setting
   */
  constructor(host, data, setting) {
    this.host = host;
    this.setting = setting;
    const member_names = [...setting.words].filter(
      (word) => /^[a-z]\w*$/i.test(word) && !(word in String.prototype) && word !== 'then',
    );
    const usual = {
      file_offsets: {},
      clock_offset_ms: 0,
      has_writing_interval: false,
      postgres_version: '15',
    };
    host.configure({ ...data, ...usual, member_names }, async (question) => {
      if (question.wants_draft) return this.#message;
      if (!question.notes) return setting.database?.query('', question);
      for (const text of question.notes) this.#notes.push(JSON.parse(text));
      return null;
    });
  }

  get is_out_of_time() {
    return performance.now() > time_ms_max;
  }

  /**
   * Returns nothing if the rows are invalid. The call with the number `lost` of each request is lost.
   * @type {(draft: Draft, lost?: number) => Promise<Trial | undefined>}
   */
  async run(draft, lost) {
    const { tools, file, database, redis = '' } = this.setting;
    this.count += 1;
    show_progress(`Running the handler to learn what it needs: trial ${this.count}`);
    let rows;
    try {
      rows = (await database?.start(draft)) ?? {};
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      this.row_error = error.message;
      return undefined;
    }
    const { options, labels } = options_of(draft);
    const stripe = stripe_history(draft.kind === 'stripe' ? options.events : [], options.objects);
    const { targets } = targets_of(tools, options, file);
    this.#message = {
      source: option_lines(draft).join('\n'),
      replace: Object.keys(draft.replace).map((name) => [name, replacement_line(draft, name)]),
      data: { stripe, stripe_kinds, targets, catalog: database?.catalog },
    };
    this.#stripe_updates = [];
    this.#redis_state = redis;
    /** @type {Trial} */
    const trial = { draft, outcomes: [], rows };
    /** @type {object[]} One process serves all requests, because it takes long to load. */
    let events = [];
    for (const [i, label] of labels.entries()) {
      const outcome = await this.#serve(events, i + 1, Math.min(i + 1, stripe.states.length), lost);
      if (outcome.status === undefined) events = [];
      await database?.close();
      trial.outcomes.push({ ...outcome, label });
    }
    return trial;
  }

  /** @type {(events: object[], number: number, version: number, lost?: number) => Promise<Outcome>} */
  async #serve(events, number, version, lost) {
    /** @type {Outcome} */
    const outcome = {
      label: '',
      calls: 0,
      is_success: false,
      notes: (this.#notes = []),
      queries: [],
      effects: new Set(),
      grown: [],
    };
    /** @type {Record<string, any>[]} */
    let pending = [];
    const now = start_ms + 900_000;
    /** @type {object | undefined} */
    let event = { request: number, number, now, seed: number, explains: true, trial: this.count };
    for (let steps = 0; event && steps < steps_max; ++steps) {
      events.push(event);
      for (const command of await this.host.answer('process', events)) {
        if (command.refusal)
          return { ...outcome, status: undefined, is_success: false, error: command.refusal };
        if ('call' in command || 'timer' in command) pending.push(command);
        if ('cancel' in command) pending = pending.filter(({ timer }) => timer !== command.cancel);
        if (!command.response) continue;
        const { status, failed, _report } = command.response;
        outcome.status = status;
        outcome.is_success = is_success({ status, failed });
        outcome.error = _report.error ?? _report.warning;
        if (!outcome.is_success)
          outcome.error =
            _report.error ||
            _report.body ||
            (status ? `the status is ${status}` : 'the handler does not respond');
      }
      const timers = pending.filter(
        ({ delay_ms }) => outcome.status === undefined || delay_ms < 5000,
      );
      const next =
        pending.find((one) => 'call' in one) ?? timers.sort((a, b) => a.delay_ms - b.delay_ms)[0];
      pending = pending.filter((one) => one !== next);
      if (!next?.call) event = next && { timer: next.timer };
      else if (++outcome.calls === lost) event = { call: next.call, failure: 'timeout' };
      else event = { call: next.call, ...(await this.#answer(next, outcome, version)) };
    }
    for (const { table, has_grown } of (await this.setting.database?.changes()) ?? []) {
      outcome.effects.add(table);
      if (has_grown) outcome.grown.push(table);
    }
    if (outcome.status === undefined) outcome.error = 'the handler does not respond';
    return outcome;
  }

  /** @type {(call: Record<string, any>, outcome: Outcome, version: number) => Promise<object>} */
  async #answer({ to, message, fields }, outcome, version) {
    const { database } = this.setting;
    if (message === 'Perform') outcome.effects.add(fields.action);
    if (to === 'stripe') {
      if (message === 'Perform') this.#stripe_updates.push([fields.action, fields.id]);
      return { result: { _version: version, _updates: [...this.#stripe_updates] } };
    }
    if (to === 'redis') {
      const { state, result } = await this.host.answer('redis', {
        state: this.#redis_state,
        request: fields._payload,
      });
      if (state !== this.#redis_state) outcome.effects.add('redis');
      this.#redis_state = state;
      return { result: { _payload: result } };
    }
    if (to !== 'db') return { result: null };
    if (!database) return { failure: 'connection closed' };
    if (message === 'Close') return { result: await database.close([fields._connection]) };
    const { statement, inputs } = this.host.contents.get(fields._payload);
    const reply = await database.query(fields._connection, statement, inputs.statement_ms);
    outcome.queries.push({ statement, reply });
    return { result: reply };
  }
}
