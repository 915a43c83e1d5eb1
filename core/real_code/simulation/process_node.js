// The node that runs a project's code. It passes events to the process, and carries out the commands
// that come back; core/real_code/process/host.js describes both.
import { server_errors } from './service.js';

/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Process
 * @property {boolean} is_fresh  it serves only one request
 * @property {string[]} _events  all that it has received, which are its whole state
 * @property {Map<number, object>} _timers
 * @property {Map<number, number>} _transactions  the database's id for each call that began one
 * @property {boolean} _may_fail  one more call may meet a server error
 * @property {number} _stall  the number of calls after which released/senders.js stalls it, or -1
 * @property {string} _start  the other initial rows of a variation
 * @property {number} _clock  near a deadline, the time of its request, which the stores pass on; or 0
 * @property {(request: number, response: Fields) => void} respond
 */

const call_timeout = '5s';
// A client may retry for as long as the network is slow. A platform ends such a request, as a crash would.
const timeouts_max = 5;
const stall_ms = 4000;

// A finding that 0.6.0 has saved contains its process, and its database has ids for transactions.
const has_own_process = 'database' in JSON.parse(netsplitHost.project);

/** @param {string[]} events */
const commands_after = (events) =>
  has_own_process ? netsplitHost.runProcess(events) : netsplitHost.ask(`process [${events}]`);

// The process never sees the id of a transaction, so the model checker can rename those ids.
/** @type {(ctx: Context, process: Process, command: Fields) => void} */
const send = (ctx, process, command) => {
  if (process._stall >= 0 && process._stall-- === 0)
    return void setTimeout(() => send(ctx, process, command), stall_ms);
  const { call, to, message, transaction, is_http } = command;
  const fields = { ...command.fields };
  if (process._clock > 0 && (to === 'db' || to === 'redis')) fields._clock = process._clock;
  if (process._start && message === 'Query') fields._start = process._start;
  if (is_http && process._may_fail && ctx.chance('10%')) {
    process._may_fail = false;
    fields._error =
      server_errors[
        ctx.choose(message === 'Perform' ? server_errors.length : server_errors.length - 1)
      ];
  }
  const scope = transaction === undefined ? {} : { tx: process._transactions.get(transaction) };
  if (message === 'Commit' || message === 'Rollback') process._transactions.delete(transaction);
  await_response(
    ctx,
    process,
    call,
    message === 'Begin',
    ctx.call(to, message, { ...fields, ...scope }, { timeout: call_timeout }),
  );
};

// This is a function of its own, so that the request is not saved while the node waits.
/** @type {(ctx: Context, process: Process, call: number, begins: boolean, response: Promise<any>) => void} */
const await_response = (ctx, process, call, begins, response) => {
  response.then(
    (result) => {
      if (begins) process._transactions.set(call, result);
      feed_after_timers(ctx, process, { call, result: begins ? null : result });
    },
    ({ code }) => feed_after_timers(ctx, process, { call, failure: code }),
  );
};

// After a pause, the process must learn that time has passed before it sees a response.
/** @type {typeof feed} */
const feed_after_timers = (ctx, process, event) => {
  if (process._clock === 0) return feed(ctx, process, event);
  const now = { ...event.result }._clock;
  setTimeout(() => feed(ctx, process, { ...event, now }), 0);
};

/** @type {(ctx: Context, process: Process, timer: number, delay_ms: number) => void} */
const set_timer = (ctx, process, timer, delay_ms) => {
  process._timers.set(
    timer,
    setTimeout(() => {
      process._timers.delete(timer);
      feed(ctx, process, { timer });
    }, delay_ms),
  );
};

/** @type {(ctx: Context, process: Process, event: Fields) => void} */
const feed = (ctx, process, event) => {
  if (
    process.is_fresh &&
    process._events.filter((text) => text.endsWith('"timeout"}')).length === timeouts_max
  ) {
    for (const timer of process._timers.values()) clearTimeout(timer);
    return process.respond(0, { status: 504, _disturbed: [''] });
  }
  process._events.push(JSON.stringify(event));
  for (const command of JSON.parse(commands_after(process._events))) {
    if ('refusal' in command) netsplitHost.refuse(command.refusal);
    else if ('remark' in command) netsplitHost.remark(command.remark, command.text);
    else if ('log' in command) console.log(command.log);
    else if ('call' in command) send(ctx, process, command);
    else if ('timer' in command) set_timer(ctx, process, command.timer, command.delay_ms);
    else if ('respond' in command) process.respond(command.respond, command.response);
    else {
      clearTimeout(process._timers.get(command.cancel));
      process._timers.delete(command.cancel);
    }
  }
};

/** @type {(ctx: Context, process: Process, request: Fields, id: number) => void} */
const begin = (
  ctx,
  process,
  {
    number,
    now,
    seed,
    day,
    shift,
    _explains,
    _may_fail,
    _stall,
    _start,
    _inputs,
    _lapse_ms,
    _shares_clock,
  },
  id,
) => {
  if (_may_fail) process._may_fail = true;
  if (_stall) process._stall = _stall;
  if (_start) process._start = _start;
  if (_shares_clock) process._clock = Math.max(process._clock, now);
  feed(ctx, process, {
    request: id,
    number,
    now,
    seed,
    explains: _explains,
    day,
    shift,
    inputs: _inputs,
    lapse_ms: _lapse_ms,
    ...(!process.is_fresh && !has_own_process && { is_shared: true }),
  });
};

const fresh_process = () => {
  /** @type {(response: Fields) => void} */
  let resolve;
  const promise = new Promise((settle) => {
    resolve = settle;
  });
  /** @type {Process} */
  const process = {
    is_fresh: true,
    _may_fail: false,
    _stall: -1,
    _start: '',
    _clock: 0,
    _events: [],
    _timers: new Map(),
    _transactions: new Map(),
    respond: (request, response) => resolve(response),
  };
  return { promise, process };
};

// If each request gets a fresh heap, the node's fields never change, so the model checker can prove it.
// Otherwise the node itself is the process, and serves all requests until it crashes.
export class App {
  static shape = 'server';
  static isLongLived = false;

  is_fresh = false;
  _may_fail = false;
  _stall = -1;
  _start = '';
  _clock = 0;
  // An object in a field would rule out the model checker's reductions, even if it never changed.
  /** @type {any} */ _events = null;
  /** @type {any} */ _timers = null;
  /** @type {any} */ _transactions = null;
  /** @type {any} */ _responses = null;

  /** @type {Process["respond"]} */
  respond(request, response) {
    this._responses.set(request, response);
  }

  /** @type {OnCall} */
  Request(ctx, from, fields) {
    const request = { ...fields }; // a copy may lack a field without a warning
    if (request._shares || /** @type {typeof App} */ (this.constructor).isLongLived)
      return serve_shared(ctx, this, request);
    const { promise, process } = fresh_process();
    begin(ctx, process, request, 0);
    return promise;
  }
}

/** @type {(ctx: Context, app: App, request: Fields) => Promise<Fields>} */
const serve_shared = async (ctx, app, request) => {
  if (app._events === null)
    Object.assign(app, {
      _events: [],
      _timers: new Map(),
      _transactions: new Map(),
      _responses: new Map(),
    });
  const number = app._events.length;
  begin(ctx, app, request, number);
  await ctx.until(() => app._responses.has(number));
  const response = app._responses.get(number);
  app._responses.delete(number);
  return response;
};
