// The node that runs a project's code. It passes events to the process, and carries out the commands
// that come back; cli/loader/runtime/host.js describes both.

/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Process
 * @property {boolean} is_fresh  it serves only one request
 * @property {string[]} events  all that it has received, which are its whole state
 * @property {Map<number, object>} timers
 * @property {Map<number, number>} transactions  the database's id for each call that began one
 * @property {(request: number, response: Fields) => void} respond
 */

const call_timeout = "5s";
// A client may retry for as long as the network is slow. A platform ends such a request, as a crash would.
const timeouts_max = 5;

// The process never sees the id of a transaction, so the model checker can rename those ids.
/** @type {(ctx: Context, process: Process, command: Fields) => void} */
const send = (ctx, process, { call, to, message, fields, transaction }) => {
  const scope = transaction === undefined ? {} : { tx: process.transactions.get(transaction) };
  if (message === "Commit" || message === "Rollback") process.transactions.delete(transaction);
  await_response(ctx, process, call, message === "Begin",
    ctx.call(to, message, { ...fields, ...scope }, { timeout: call_timeout }));
};

// This is a function of its own, so that the request is not saved while the node waits.
/** @type {(ctx: Context, process: Process, call: number, begins: boolean, response: Promise<any>) => void} */
const await_response = (ctx, process, call, begins, response) => {
  response.then((result) => {
    if (begins) process.transactions.set(call, result);
    feed(ctx, process, { call, result: begins ? null : result });
  }, ({ code }) => feed(ctx, process, { call, failure: code }));
};

/** @type {(ctx: Context, process: Process, timer: number, delay_ms: number) => void} */
const set_timer = (ctx, process, timer, delay_ms) => {
  process.timers.set(timer, setTimeout(() => {
    process.timers.delete(timer);
    feed(ctx, process, { timer });
  }, delay_ms));
};

/** @type {(ctx: Context, process: Process, event: Fields) => void} */
const feed = (ctx, process, event) => {
  if (process.is_fresh && process.events.filter((text) => text.endsWith('"timeout"}')).length === timeouts_max) {
    for (const timer of process.timers.values()) clearTimeout(timer);
    return process.respond(0, { status: 504, _disturbed: [""] });
  }
  process.events.push(JSON.stringify(event));
  for (const command of JSON.parse(netsplitHost.runProcess(process.events))) {
    if ("refusal" in command) netsplitHost.refuse(command.refusal);
    else if ("log" in command) console.log(command.log);
    else if ("call" in command) send(ctx, process, command);
    else if ("timer" in command) set_timer(ctx, process, command.timer, command.delay_ms);
    else if ("respond" in command) process.respond(command.respond, command.response);
    else {
      clearTimeout(process.timers.get(command.cancel));
      process.timers.delete(command.cancel);
    }
  }
};

/** @type {(request: Fields, id: number) => Fields} */
const request_event = ({ number, now, seed, _explains }, id) =>
  ({ request: id, number, now, seed, explains: _explains });

// Each request gets a fresh heap. The node has no fields, so the model checker can prove it.
export class App {
  static shape = "server";

  /** @type {OnCall} */
  Request(ctx, from, request) {
    const { promise, process } = fresh_process();
    feed(ctx, process, request_event(request, 0));
    return promise;
  }
}

const fresh_process = () => {
  /** @type {(response: Fields) => void} */
  let resolve;
  const promise = new Promise((settle) => { resolve = settle; });
  /** @type {Process} */
  const process = {
    is_fresh: true, events: [], timers: new Map(), transactions: new Map(), respond: (request, response) => resolve(response),
  };
  return { promise, process };
};

// One process serves all requests until the node crashes.
export class LongLivedApp {
  static shape = "server";

  is_fresh = false;
  /** @type {string[]} */
  events = [];
  timers = new Map();
  transactions = new Map();
  responses = new Map();

  /** @type {Process["respond"]} */
  respond(request, response) { this.responses.set(request, response); }

  /** @type {OnCall} */
  async Request(ctx, from, request) {
    const number = this.events.length;
    feed(ctx, this, request_event(request, number));
    await ctx.until(() => this.responses.has(number));
    const response = this.responses.get(number);
    this.responses.delete(number);
    return response;
  }
}
