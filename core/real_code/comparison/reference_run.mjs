// Runs a test's requests on the real programs without the simulator: one at a time, without faults,
// and with given inputs. To look for the cause of a difference, a plan may also stall a request.

import { InputError } from '../project/input.mjs';
import { SerialReplay } from '../servers/postgres_serials.mjs';
import { times_in } from './inputs.mjs';
import { perform, stripe_account, updates_at } from './ledger.js';
import { is_success } from './success.js';

/** @typedef {import('./inputs.mjs').Inputs} Inputs */
/** @typedef {import('./outcome.mjs').Run} Run */
/** @typedef {Record<string, any>} Command  process/host.js lists the kinds */
/**
 * @typedef {object} Step
 * @property {number} number  of the request
 * @property {Inputs} [inputs]
 * @property {number} [delivery]  whose random numbers it draws where it has no inputs
 * @property {number} [later_ms]  than usual it starts, if it has no clock readings among its inputs
 * @property {number} [shift]  of the event's date, in seconds
 * @property {number} [day]  for which its idempotency keys are valid
 * @property {boolean} [expires_keys]  all keys with a time to live expire beforehand
 * @property {number} [stalls_after]  this many calls, and continues after the next step
 * @property {number} [stall_ms]  by which its clock moves meanwhile
 * @property {boolean} [takes_turns]  with the stalled request after each call
 * @property {boolean} [is_idle]  a new process only runs its intervals
 * @property {number} [held_for]  this many steps it keeps its locks, and then fails without a commit
 */
/** @typedef {{ steps: Step[], start?: string }} Plan  `start` is the hash of other initial rows */
/**
 * @typedef {object} Handled  a request of a reference run
 * @property {Step} step
 * @property {Record<string, any>} response
 * @property {Inputs} inputs  that it has used
 * @property {Action[]} actions
 */
/**
 * @typedef {object} Action  a call that has had a result
 * @property {string} to
 * @property {number} site
 * @property {string} text  of a statement, or the arguments of another call
 * @property {string | unknown[]} [change]  what it has changed, but not to which values
 */
/** @typedef {Run & { requests: Handled[], reached: string[] }} Reference */
/**
 * @typedef {object} Setting
 * @property {import('../project/project_host.mjs').ProjectHost} host
 * @property {number[]} start_times_ms  of the requests
 * @property {number[][]} statuses  that count as a success of each request, besides those below 400
 * @property {number} stripe_versions  the number of the states of Stripe's objects
 * @property {boolean} has_users
 * @property {boolean} is_long_lived
 * @property {boolean} has_intervals  that may write
 * @property {string} [data]  the initial state of PostgreSQL
 * @property {string} [redis]
 */

const events_max = 5_000;
const idle_delivery = 9;
const turn_events = 40; // a request that polls for another one's lock must let that one continue

class Delivery {
  /** @type {Command[]} */
  calls = [];
  /** @type {Command[]} Statements that wait for a lock. */
  blocked = [];
  /** @type {Map<number, number>} The time at which each timer is due. */
  timers = new Map();
  waited_ms = 0;
  call_count = 0;
  is_halted = false;
  /** @type {number | undefined} The time at which its next event happens. */
  resumes_at_ms;

  /**
   * @param {Step} step
   * @param {object[]} events  of its process
   */
  constructor(step, events) {
    this.events = events;
    /** @type {Handled} */
    this.handled = { step, response: { status: 0 }, inputs: {}, actions: [] };
  }

  get is_busy() {
    return !this.is_halted && this.calls.length + this.blocked.length + this.timers.size > 0;
  }
}

class ReferenceRun {
  /** @type {{ name: string, status: string, owner: Delivery }[]} */
  #sessions = [];
  #serials = new SerialReplay();
  /** @type {Record<string, import('./ledger.js').Ledger>} */
  #ledgers;
  /** @type {object[]} */
  #shared_events = [];
  /** @type {Delivery[]} */
  #holders = [];
  #stripe_version = 1;
  #event_count = 0;
  #now_ms = 0;
  #setting;
  #host;
  #state;

  /**
   * @param {Setting} setting
   * @param {Partial<Run>} start
   */
  constructor(
    setting,
    { data = setting.data, redis = setting.redis, stripe = [], services = [], keys = {} },
  ) {
    this.#ledgers = {
      stripe: { effects: [...stripe], _keys: new Map(keys.stripe) },
      services: { effects: [...services], _keys: new Map(keys.services) },
    };
    this.#setting = setting;
    this.#host = setting.host;
    this.#state = data;
    /** @type {Reference} */
    this.result = {
      data,
      redis,
      stripe: this.#ledgers.stripe.effects,
      services: this.#ledgers.services.effects,
      responses: {},
      records: [],
      deliveries: setting.start_times_ms.map(() => 0),
      requests: [],
      reached: [],
    };
  }

  /** @param {Step[]} steps */
  async follow(steps) {
    /** @type {Delivery[]} */
    let running = [];
    for (const [position, step] of steps.entries()) {
      for (const holder of this.#holders)
        if (steps.indexOf(holder.handled.step) + Number(holder.handled.step.held_for) < position)
          await this.#close_sessions(holder);
      if (step.expires_keys) await this.#expire_keys();
      const delivery = await this.#begin(step, running.length > 0);
      if (step.held_for) this.#holders.push(delivery);
      running = [delivery, ...running];
      if (step.stalls_after !== undefined) {
        await this.#advance(delivery, () => delivery.call_count < Number(step.stalls_after));
        if (step.stall_ms) delivery.resumes_at_ms = this.#start_ms(step) + step.stall_ms;
        if (position + 1 < steps.length) continue;
      }
      await this.#finish(running, step.takes_turns ? 1 : turn_events);
      running = [];
    }
    const { stripe, services } = this.#ledgers;
    this.result.keys = { stripe: [...stripe._keys], services: [...services._keys] };
  }

  /** @param {Step} step */
  #start_ms({ number, inputs = {}, later_ms = 0 }) {
    const times = times_in(inputs);
    if (times.length > 0) return Math.min(...times) - this.#host.clock_offset_ms;
    return Math.max(this.#setting.start_times_ms[number - 1] + later_ms, this.#now_ms + 1);
  }

  /** @type {(step: Step, overlaps: boolean) => Promise<Delivery>} */
  async #begin(step, overlaps) {
    const { number, inputs = {}, shift, day, held_for, is_idle } = step;
    const { has_users, is_long_lived, stripe_versions } = this.#setting;
    const count = held_for ? 0 : ++this.result.deliveries[number - 1];
    if (!has_users) this.#see_version(Math.min(number, stripe_versions));
    const is_shared = is_long_lived && !overlaps && !held_for;
    const delivery = new Delivery(step, is_shared ? this.#shared_events : []);
    await this.#feed(delivery, {
      request: delivery.events.length,
      number,
      now: this.#start_ms(step),
      seed: 1000 * (step.delivery ?? count) + number,
      explains: true,
      day,
      shift,
      inputs: Object.keys(inputs).length > 0 ? this.#host.contents.add(inputs) : undefined,
      is_shared: is_shared || undefined,
      is_idle,
    });
    if (!held_for) this.result.requests.push(delivery.handled);
    return delivery;
  }

  /** @param {number} version  A later request never sees an earlier state. */
  #see_version(version = 1) {
    this.#stripe_version = Math.max(this.#stripe_version, version);
  }

  /** @type {(deliveries: Delivery[], turn: number) => Promise<void>} They take turns of so many events. */
  async #finish(deliveries, turn) {
    while (deliveries.some(({ is_busy }) => is_busy)) {
      const count_before = this.#event_count;
      for (const delivery of deliveries) {
        const turn_end = this.#event_count + turn;
        await this.#advance(delivery, () => this.#event_count < turn_end);
        if (!delivery.is_busy && !delivery.handled.step.held_for)
          await this.#close_sessions(delivery);
      }
      if (this.#event_count === count_before) await this.#unblock(deliveries);
    }
  }

  /** @param {Delivery[]} deliveries  None of them can continue. */
  async #unblock(deliveries) {
    const holder = this.#sessions.find(({ owner }) => !deliveries.includes(owner))?.owner;
    if (holder) return this.#close_sessions(holder);
    const delivery = deliveries.find(({ blocked }) => blocked.length > 0);
    const command = delivery?.blocked.shift();
    if (!delivery || !command) return undefined;
    await this.#database_step(delivery, command.fields._connection, 'close');
    return this.#feed(delivery, { call: command.call, failure: 'timeout' });
  }

  /** @type {(delivery: Delivery, may_continue: () => boolean) => Promise<void>} */
  async #advance(delivery, may_continue) {
    const { calls, blocked, timers } = delivery;
    while (delivery.is_busy && may_continue()) {
      const ready = blocked.findIndex(({ fields }) => this.#status(fields._connection) === 'ready');
      if (ready >= 0) {
        await this.#query(delivery, blocked.splice(ready, 1)[0], 'resume');
      } else if (calls.length > 0) {
        delivery.call_count += 1;
        await this.#call(delivery, /** @type {Command} */ (calls.shift()));
      } else if (blocked.length === 0) {
        const [[timer, due_ms]] = [...timers].sort((a, b) => a[1] - b[1]);
        timers.delete(timer);
        delivery.waited_ms = due_ms;
        await this.#feed(delivery, { timer });
      } else {
        return;
      }
    }
  }

  /** @type {(delivery: Delivery, event: object) => Promise<void>} */
  async #feed(delivery, event) {
    if (++this.#event_count > events_max) throw new InputError('a run without faults does not end');
    delivery.events.push({ now: delivery.resumes_at_ms, ...event });
    for (const command of await this.#host.commands_after(delivery.events)) {
      if ('refusal' in command) throw new InputError(command.refusal);
      if ('call' in command) delivery.calls.push(command);
      if ('timer' in command)
        delivery.timers.set(command.timer, delivery.waited_ms + command.delay_ms);
      if ('cancel' in command) delivery.timers.delete(command.cancel);
      if ('respond' in command) this.#note_response(delivery, command.response);
      if ('reached' in command) this.result.reached.push(...command.reached);
    }
  }

  /** @type {(delivery: Delivery, response: Record<string, any>) => void} */
  #note_response({ handled }, { _body: body = '', _record, ...others }) {
    const { responses, records } = this.result;
    const { number, held_for } = handled.step;
    if (held_for) return;
    const expected = this.#setting.statuses[number - 1].includes(others.status);
    handled.response = { ...others, body, expected };
    const response = /** @type {import('./outcome.mjs').Response} */ (handled.response);
    handled.inputs = _record ? this.#host.contents.get(_record).inputs : {};
    this.#now_ms = Math.max(
      this.#now_ms,
      others._report.now_ms,
      ...times_in(handled.inputs).map((one) => one - this.#host.clock_offset_ms),
    );
    if (_record && is_success(response)) records.push(_record);
    if (this.#setting.has_users && !is_success(responses[number])) responses[number] = response;
  }

  /** @type {(delivery: Delivery, command: Command) => Promise<void>} */
  async #call(delivery, command) {
    const { call, to, message, fields } = command;
    if (message === 'Query') {
      if (this.#status(fields._connection) === (fields._continues ? 'idle' : undefined))
        return this.#query(delivery, command, 'start');
      return this.#feed(delivery, { call, failure: 'connection closed' });
    }
    if (delivery.handled.step.held_for) return void (delivery.is_halted = true);
    /** @type {Action} */
    const action = { to, site: fields['_#at'], text: fields.id ?? fields['_#as'][1] };
    delivery.handled.actions.push(action);
    if (to === 'redis')
      return this.#feed(delivery, { call, result: await this.#execute(fields, action) });
    if (message === 'Close' && this.#status(fields._connection) === 'idle')
      await this.#database_step(delivery, fields._connection, 'close');
    if (message === 'Read')
      return this.#feed(delivery, { call, result: updates_at(this.result.services, fields) });
    if (message !== 'Get' && message !== 'Perform')
      return this.#feed(delivery, { call, result: null });
    return this.#feed(delivery, { call, ...this.#ask_service(command, action) });
  }

  /** @type {(command: Command, action: Action) => { result?: object, failure?: string }} */
  #ask_service({ to, message, fields }, action) {
    const ledger = this.#ledgers[to];
    this.#see_version(fields._version);
    let count = ledger.effects.length;
    if (message === 'Perform') {
      const _serial =
        fields._serial ?? 1 + Math.max(count, ...ledger.effects.map((one) => one._serial ?? 0));
      const result = perform(ledger, { ...fields, _serial }, this.#stripe_version);
      if (result.failure) return { failure: result.failure };
      if (ledger.effects.length > count) action.change = fields.action;
      count = Number(result.count);
    }
    if (to !== 'stripe') return {};
    return { result: stripe_account(this.#stripe_version, ledger.effects.slice(0, count)) };
  }

  /** @type {(fields: Record<string, any>, action: Action) => Promise<object>} */
  async #execute({ _payload: request }, action) {
    const {
      state,
      result,
      record,
      changes = [],
    } = await this.#host.execute({ state: this.result.redis, request });
    this.result.redis = state;
    if (record) this.result.records.push(record);
    if (changes.length > 0)
      action.change = changes.map((/** @type {any} */ { after }) =>
        after.type ? 'set' : `delete ${after.id}`,
      );
    return { _payload: result };
  }

  async #expire_keys() {
    for (const { id, ttl_ms } of await this.#host.execute({ state: this.result.redis })) {
      if (!ttl_ms) continue;
      this.result.redis = (
        await this.#host.execute({ state: this.result.redis, expire: id })
      ).state;
    }
  }

  /** @param {string} name */
  #status(name) {
    return this.#sessions.find((one) => one.name === name)?.status;
  }

  /** @type {(delivery: Delivery, command: Command, kind: 'start' | 'resume') => Promise<void>} */
  async #query(delivery, command, kind) {
    const { contents } = this.#host;
    const { _connection: name, _payload } = command.fields;
    const payload = contents.get(_payload);
    const { sequences } = contents.get(String(this.result.data));
    const next_serials = this.#serials.changes(sequences, payload.serials, kind === 'start');
    const own_payload = next_serials ? contents.add({ ...payload, next_serials }) : _payload;
    const step = await this.#database_step(delivery, name, kind, own_payload);
    if (delivery.is_halted) return undefined;
    if (!step.reply && this.#status(name) === 'waiting') return void delivery.blocked.push(command);
    if (!step.reply) return this.#query(delivery, command, 'resume');
    const { sql, values } = payload.statement;
    delivery.handled.actions.push({
      to: 'db',
      site: command.fields['_#at'],
      text: `${sql} ${values ?? ''}`,
      change:
        step.committed && Object.entries(step.committed).map(([oid, rows]) => [oid, rows.length]),
    });
    return this.#feed(delivery, { call: command.call, result: { _payload: step.reply } });
  }

  /** @type {(owner: Delivery, name: string, kind: 'start' | 'resume' | 'close', payload?: string) => Promise<import('../servers/postgres_steps.mjs').Step>} */
  async #database_step(owner, name, kind, payload) {
    const sessions = [...this.#sessions, { name, owner }];
    const session = sessions.findIndex((one) => one.name === name);
    const step = await this.#host.step({ state: String(this.#state), session, kind, payload });
    if (step.committed && owner.handled.step.held_for) {
      owner.is_halted = true; // a step is a pure function, so the run can do without it
      return step;
    }
    this.#state = step.state;
    this.#sessions = step.sessions.map(({ was, status }) => ({ ...sessions[was], status }));
    this.result.data = step.data;
    if (step.record) this.result.records.push(step.record);
    return step;
  }

  /** @param {Delivery} delivery */
  async #close_sessions(delivery) {
    for (const { name } of this.#sessions.filter(({ owner }) => owner === delivery))
      await this.#database_step(delivery, name, 'close');
  }
}

/** @type {(setting: Setting, plan: Plan) => Promise<Reference>} */
export async function reference_run(setting, { steps, start }) {
  const run = new ReferenceRun(setting, { data: start });
  await run.follow(steps);
  return run.result;
}

/**
 * An interval may send what a table holds, as for an outbox. Some process will run it again, even if
 * the last one has crashed or its call has failed.
 * @type {(setting: Setting, ended: Run, later_ms: number) => Promise<Run>}
 */
export async function after_intervals(setting, ended, later_ms) {
  const run = new ReferenceRun(setting, ended);
  await run.follow([{ number: 1, is_idle: true, delivery: idle_delivery, later_ms }]);
  return { ...run.result, responses: ended.responses };
}
