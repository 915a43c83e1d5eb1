// The methods of ctx that can be awaited, and the replies of handlers. It runs after prelude.js, in
// scripts that use async or import. async_handlers.cpp calls what is returned.
//
// A node keeps a list of waits, each with the functions that settle its promise. Between two
// handlers, this list and the suspended functions behind it are saved in the node's state. The
// numbers of a call are in a ticket, which core/search/check/call_numbers.cpp recognizes by its fields.
/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Wait
 * @property {(value?: any) => void} resolve
 * @property {(failure: Failure) => void} [reject]  of a call
 * @property {Fields} [ticket]  of a call or a sleep
 * @property {() => unknown} [condition]  of ctx.until()
 * @property {object} [timer]  what setTimeout() has returned
 * @property {number} [delay_ms]  of that timer
 */
/**
 * @typedef {object} Runtime  what named_nodes.js uses of this file
 * @property {{latency_us: number, default_timeout: Duration, node_named: (name: string) => any}}
 *   network
 */
(function (/** @type {Native} */ native, /** @type {Prelude} */ prelude,
  /** @type {Context} */ ctx) {
  "use strict";

  const { Promise, say, guard, is_record, payload, checked_options } = prelude;
  const backoff_factor_max = 16;
  // The hidden field "_#wait" marks the events that end a wait, and says how to read them.
  const ending = { timer: 0, nothing: 1, value: 2, record: 3, failure: 4 };
  const { observed } = native;

  /** @type {typeof noteSelector} */
  const note_selector = (name, has_data) => {
    if (has_data === undefined) native.observeHelper(observed.helper_created, name);
    else native.observeHelper(observed[has_data ? "selected_something" : "selected_nothing"], name);
  };

  /** @type {typeof noteMistake} */
  const note_mistake = (text, word = "") => native.warn(new Error().stack, word, text);

  // It is no real Error, whose stack trace would make equal states differ.
  class Failure {
    /**
     * @param {string} code
     * @param {{ unknown?: boolean, cause?: unknown }} options
     */
    constructor(code, { unknown = false, cause } = {}) {
      if (typeof code !== "string") say('a Failure needs a code: new Failure("sold out")');
      native.failureCreated();
      this.code = code;
      this.unknown = unknown;
      if (cause !== undefined) define(this, "cause", cause);
    }
    get name() { return "Failure"; }
    set name(name) { define(this, "name", name); }
    get message() { return this.code; }
    set message(message) { define(this, "message", message); }
  }
  /** @type {(failure: Failure, name: string, value: unknown) => Failure} */
  const define = (failure, name, value) =>
    Object.defineProperty(failure, name, { value, writable: true, configurable: true });
  Object.setPrototypeOf(Failure.prototype, Error.prototype);

  // As in JSON, an undefined field is omitted, and an undefined element becomes null.
  /** @type {typeof withoutUndefined} */
  const without_undefined = (value) => {
    if (typeof value !== "object") return value;
    if (Array.isArray(value)) return Array.from(value, defined_element);
    return is_record(value) ? defined_fields(value, true) : value;
  };
  /** @param {unknown} element */
  const defined_element = (element) => without_undefined(element) ?? null;
  /** @type {(record: Fields, is_deep: boolean) => Fields} */
  const defined_fields = (record, is_deep) => {
    /** @type {Fields} */
    let copy = {};
    const names = Object.keys(record);
    for (let i = 0; i < names.length; ++i) {
      const name = names[i];
      const value = is_deep ? without_undefined(record[name]) : record[name];
      if (value === undefined) continue;
      if (name === "__proto__") copy = { ...copy, [name]: value };  // assigning would call a setter
      else copy[name] = value;
    }
    return copy;
  };

  Object.defineProperties(globalThis, {
    Promise: { value: Promise },
    Failure: { value: Failure },
    microseconds: { value: native.microseconds },
    checkedOptions: { value: checked_options },
    noteSelector: { value: note_selector },
    noteMistake: { value: note_mistake },
    noteDelayEnded: { value: () => native.observeCall(observed.delay_ended, ctx.self, 0) },
    noteSimplification: { value: native.simplification },
    resumedByTimer: { value: () => native.frame().content?.["_#wait"] === ending.timer },
    noteSchema: { value: prelude.note_schema },
    watchedRow: { value: prelude.watched_row },
    withoutUndefined: { value: without_undefined },
  });

  // A promise has no other members than its own, so reading one means that an await is missing.
  Object.setPrototypeOf(Promise.prototype, guard("a call without await gives a promise, which"));

  // --- Waiting ----------------------------------------------------------------------------------
  /** @type {() => Wait[]} */
  const waits = () => native.frame().waits;
  /** @param {Wait} wait */
  const rank = ({ ticket }) => ticket ? ticket.to?.id ?? -1 : Infinity;

  // The list is ordered by receiver, so the order of calls to different nodes leaves no trace.
  // This function and the next ones run in every step, so they use plain loops.
  /** @type {(wait: any, can_fail?: boolean) => Promise<any>} */
  const wait_for = (wait, can_fail = false) => new Promise((resolve, reject) => {
    wait.resolve = resolve;
    if (can_fail) wait.reject = reject;
    const list = waits();
    let index = 0;
    while (index < list.length && !(rank(list[index]) > rank(wait))) ++index;
    if (index === list.length) list.push(wait);
    else list.splice(index, 0, wait);
  });

  /** @param {NetworkNode | null | undefined} to  undefined for a sleep */
  const free_slot = (to) => {
    const taken = [];
    for (let list = waits(), i = 0; i < list.length; ++i) {
      const { ticket } = list[i];
      if (ticket && ticket.to === to) taken.push(ticket["_#slot"]);
    }
    return prelude.free_slot(taken);
  };

  /** @param {Fields} ticket */
  const timeout_fields = (ticket) => {
    /** @type {Fields} */
    const fields = prelude.timeout_fields(ticket.request, ticket.to, ticket["_#slot"]);
    fields["_#wait"] = ending.timer;
    return fields;
  };

  // The scenario's shortest latency, which named_nodes.js sets. It is used only for warnings.
  /** @type {Runtime["network"]} */
  const network = { latency_us: 0, default_timeout: "3s", node_named: (name) => name };

  // JavaScript counts in milliseconds, so a very small number is probably meant as milliseconds.
  /** @type {(what: string, time: unknown) => void} */
  const check_unit = (what, time) => {
    if (typeof time !== "number" || !(time > 0 && time < network.latency_us) || time % 10 !== 0)
      return;
    native.note(`${what} is shorter than the network's latency, because a number means ` +
      'microseconds: write a unit, as in "500ms" or "5s"');
  };

  /** @type {(to: unknown, timeout: Duration | Duration[]) => void} */
  const check_timeout = (to, timeout) => {
    const timeout_us = native.microseconds(Array.isArray(timeout) ? timeout[1] : timeout);
    if (timeout_us >= 2 * network.latency_us || to === ctx.self) return;
    const advice = typeof timeout === "number"
      ? ' and a number means microseconds: write a unit, as in "5s"' : ": raise its timeout";
    native.note("this call always times out, because a round trip takes " +
      `${2 * network.latency_us / 1000} ms${advice}`);
  };

  /** @type {(to: any, message: string, fields: any, options?: object) => Promise<any>} */
  const call = (to, message, fields, options) => {
    const { timeout: stated } = checked_options("an awaited call", options, ["timeout"]);
    const timeout = stated === undefined ? network.default_timeout : stated;
    if (Array.isArray(to))
      say("an awaited call has one receiver: use Promise.all(nodes.map(…)) to call several");
    // The request is not kept, so a shallow copy is enough.
    const request = typeof message === "string" && is_record(fields)
      ? prelude.without_route(message, defined_fields(fields, false))
      : payload(message, fields, 'await ctx.call(to, "Get", { key })');
    check_timeout(to, timeout);
    const number = prelude.send_request(ctx, to, message, request, "_#call");
    const slot = free_slot(to);
    const ticket = { "_#call": number, "_#callee": to, "_#slot": slot, to, request: message };
    native.observeCall(observed.call_sent, to, number, message,
      /** @type {Fields} */ (request)["_#at"]);
    ctx.after(timeout, "timeout", timeout_fields(ticket));
    if (stated === undefined) native.observeCall(observed.default_timeout_used, to, number);
    return wait_for({ ticket }, true);
  };

  /** @param {number} slot */
  const sleep_fields = (slot) => ({ "_#slot": slot, "_#wait": ending.timer });

  /** @type {(time: Parameters<Context["sleep"]>[0], wait?: Partial<Wait>) => Promise<void>} */
  const sleep = (time, wait = {}) => {
    const slot = free_slot(undefined);
    ctx.after(time, "sleep", sleep_fields(slot));
    wait.ticket = { "_#call": 0, "_#slot": slot };
    return wait_for(wait);
  };

  // As in Node.js, a delay that is no number between 1 and 2^31 - 1 becomes one millisecond.
  /** @type {(name: string, callback: unknown, milliseconds: unknown) => number} */
  const timer_delay_ms = (name, callback, milliseconds) => {
    prelude.require_handler(name);
    if (typeof callback !== "function") say(`${name} needs a function: ${name}(() => …, 100)`);
    const given_ms = Math.trunc(Number(milliseconds ?? 0));
    if (Number.isNaN(given_ms))
      native.note(`${name} waits 1 ms, because its delay is no number: write 5000 for 5 s`);
    return given_ms >= 1 && given_ms < 2 ** 31 ? given_ms : 1;
  };

  // A snapshot keeps the identity of an object in a field, so an empty object can name the timer.
  /** @type {typeof setTimeout} */
  const set_timeout = (callback, milliseconds, ...values) => {
    const delay_ms = timer_delay_ms("setTimeout", callback, milliseconds);
    const timer = {};
    sleep(1000 * delay_ms, { timer, delay_ms }).then(() => callback(...values));
    return timer;
  };

  // The next run is due whether or not this one has ended, so the runs can overlap.
  /** @type {typeof setInterval} */
  const set_interval = (callback, milliseconds, ...values) => {
    const delay_ms = timer_delay_ms("setInterval", callback, milliseconds);
    const timer = {};
    const arm = () => {
      sleep(1000 * delay_ms, { timer, delay_ms }).then(() => {
        arm();
        callback(...values);
      });
    };
    arm();
    return timer;
  };

  // Node.js fires timers with one delay in the order of their creation. Such an older timer is due
  // now too, so the two exchange their tickets. Returns the index of the wait that ends.
  /** @param {number} index */
  const oldest_due_timer = (index) => {
    const list = waits();
    const { delay_ms, ticket } = list[index];
    if (delay_ms === undefined) return index;
    const oldest = list.findIndex((wait) => wait.delay_ms === delay_ms);
    list[index].ticket = list[oldest].ticket;
    list[oldest].ticket = ticket;
    return oldest;
  };

  /** @type {typeof clearTimeout} */
  const clear_timeout = (timer) => {
    const index = timer ? waits().findIndex((wait) => wait.timer === timer) : -1;
    if (index >= 0) ctx.cancel("sleep", sleep_fields(waits().splice(index, 1)[0].ticket?.["_#slot"]));
  };

  Object.assign(globalThis, {
    setTimeout: set_timeout, clearTimeout: clear_timeout,
    setInterval: set_interval, clearInterval: clear_timeout,
  });

  /** @type {Context["until"]} */
  const until = (condition) => {
    if (typeof condition !== "function") say("ctx.until needs a function: () => !this.busy");
    native.observeCall(observed.condition_awaited, ctx.self, 0);
    return wait_for({ condition });
  };

  /** @param {Wait} wait */
  const is_met = ({ condition }) => condition?.();

  // Ends one wait, so that the next condition sees what the resumed function has done.
  const wake = () => {
    const index = waits().findIndex(is_met);
    if (index < 0) return false;
    const number = index - waits().findIndex((wait) => !wait.ticket);
    native.observeCall(observed.condition_met, ctx.self, number);
    waits().splice(index, 1)[0].resolve();
    return true;
  };

  // A response after the timeout, or a second response, finds no wait.
  /** @param {Fields} content */
  const end_wait = (content) => {
    const { "_#wait": kind, "_#call": number, "_#callee": callee, "_#slot": slot, ...fields } =
      { ...content };
    const index = waits().findIndex(({ ticket }) => ticket && (kind === ending.timer
      ? ticket["_#slot"] === slot && ticket.to === fields.to
      : ticket["_#call"] === number && ticket.to === callee));
    if (index < 0) return native.observeCall(observed.late_response, callee, number);
    const { ticket = {}, resolve, reject } = waits().splice(oldest_due_timer(index), 1)[0];
    if (!reject) return resolve();
    if (kind === ending.timer || kind === ending.failure)
      native.frame().failed_call = ticket.request;
    if (kind === ending.timer) {
      native.observeCall(observed.call_timed_out, ticket.to, ticket["_#call"]);
      return reject(new Failure("timeout", { unknown: true }));
    }
    const outcome = kind === ending.failure ? observed.call_refused : observed.call_succeeded;
    native.observeCall(outcome, callee, number);
    ctx.cancel("timeout", timeout_fields(ticket));
    if (kind === ending.failure) return reject(new Failure(fields.code, fields));
    resolve(kind === ending.record ? fields : fields.value);
  };

  // --- Combining calls --------------------------------------------------------------------------
  /** @param {Failure} failure */
  const is_unknown = (failure) => failure.unknown;

  // Returns a copy if it must change the failure, which may be a constant.
  /** @param {Failure} failure */
  const as_unknown = (failure) => failure.unknown ? failure
    : Object.create(Object.getPrototypeOf(failure), {
      ...Object.getOwnPropertyDescriptors(failure),
      unknown: { value: true, enumerable: true, writable: true },
    });

  // Promise.any() reports the failures of all its calls as one error. Returns other errors as they are.
  /** @param {unknown} error */
  const as_failure = (error) => {
    const errors = error instanceof AggregateError ? error.errors : [];
    if (errors.length === 0 || !errors.every((one) => one instanceof Failure)) return error;
    return errors.find(is_unknown) ?? errors[0];
  };

  /** @type {Context["retry"]} */
  const retry = async (attempt, options) => {
    const { attempts = 3, backoff = "500ms", when = is_unknown } =
      checked_options("ctx.retry", options, ["attempts", "backoff", "when"]);
    if (typeof attempt !== "function") say("ctx.retry needs a function: () => cache.get(key)");
    check_unit("the backoff", backoff);
    // An earlier attempt may still take effect, whatever a later attempt reports.
    let unknown = false;
    for (let left = attempts, factor = 1; ; --left) {
      try {
        return await attempt();
      } catch (error) {
        // A further variable would be saved with the sleep below, and so change released runs.
        // eslint-disable-next-line no-ex-assign
        error = as_failure(error);
        if (!(error instanceof Failure)) throw error;
        unknown ||= error.unknown;
        if (!(left > 1) || !when(error)) throw unknown ? as_unknown(error) : error;
      }
      await sleep(factor * native.microseconds(backoff));
      factor = Math.min(2 * factor, backoff_factor_max);
    }
  };

  /** @type {Context["quorum"]} */
  const quorum = (count, calls) => {
    if (!Array.isArray(calls) || !(count >= 1 && count <= calls.length))
      say("ctx.quorum needs a number, and an array of at least that many calls");
    return new Promise((resolve, reject) => {
      /** @type {any[]} */
      const results = [];
      let spare = calls.length - count;
      for (const one of calls) {
        Promise.resolve(one).then((result) => {
          if (results.length < count && results.push(result) === count) resolve(results);
        }, (error) => {
          if (!(error instanceof Failure)) throw error;
          if (--spare < 0) reject(new Failure("no quorum", { unknown: true }));
        });
      }
    });
  };

  /** @param {unknown} error */
  const ignore_failure = (error) => {
    if (!(as_failure(error) instanceof Failure)) throw error;
  };

  // This is a function of its own, so that a past failure is not saved with the loop below.
  /** @param {() => unknown} task */
  const run_task = async (task) => {
    try {
      await task();
    } catch (error) {
      ignore_failure(error);
    }
  };

  /** @type {(interval: Duration | [Duration, Duration], task: () => unknown) => Promise<never>} */
  const repeat = async (interval, task) => {
    for (;;) {
      await sleep(interval);
      await run_task(task);
    }
  };

  /** @type {Context["every"]} */
  const every = (interval, task) => {
    if (typeof task !== "function")
      say('ctx.every needs an interval and a function: ctx.every("1s", () => this.poll(ctx))');
    if (native.microseconds(Array.isArray(interval) ? interval[0] : interval) === 0)
      say('ctx.every needs an interval above zero, such as "1s"');
    check_unit("the interval", interval);
    repeat(interval, task);
  };

  // --- Running a handler ------------------------------------------------------------------------
  // Adds the hidden fields to `fields`.
  /** @type {(ticket: Fields, message: string, fields: Fields, kind: number) => void} */
  const respond = ({ "_#route": route, "_#call": number, awaited }, message, fields, kind) => {
    fields[awaited ? "_#call" : "call"] = number;
    fields["_#callee"] = route[1];
    if (awaited) fields["_#wait"] = kind;
    ctx.send(route[0], message, fields);
    native.observeCall(observed.response_sent, route[0], number);
  };

  /** @type {(ticket: Fields, value: unknown) => void} */
  const reply = (ticket, value) => {
    if (value === undefined) return respond(ticket, "Reply", {}, ending.nothing);
    if (typeof value === "number" || !is_record(value) || "call" in value)
      return respond(ticket, "Reply", { value: without_undefined(value) }, ending.value);
    respond(ticket, "Reply", without_undefined(value), ending.record);
  };

  /** @type {(ticket: Fields | undefined, thrown: unknown) => void} */
  const fail = (ticket, thrown) => {
    const error = as_failure(thrown);
    if (!(error instanceof Failure)) throw error;
    const { code, unknown } = error;
    if (!ticket) return;
    const lost = Object.keys(error).filter((name) => name !== "code" && name !== "unknown");
    if (lost.length > 0) {
      native.note(`the caller receives only the code of a Failure, and not its ${lost[0]}: ` +
        "put that into the code, or return it in a reply");
    }
    respond(ticket, "Failure", unknown ? { code, unknown } : { code }, ending.failure);
  };

  /** @param {Failure} failure */
  const report_unhandled = (failure) => {
    const { self, failed_call } = native.frame();
    const what = failed_call ? `a failure of its call ${failed_call}`
      : `Failure("${failure.code}")`;
    native.unhandledFailure(`${self.constructor.name} does not handle ${what}. That crashes ` +
      "a Node.js process: use try and await, or .catch()", failed_call !== undefined);
  };

  /** @type {(ticket: Fields, result: Promise<unknown>) => Promise<void>} */
  const reply_later = async (ticket, result) => {
    try {
      reply(ticket, await result);
    } catch (error) {
      fail(ticket, error);
    }
  };

  // Takes the address of the reply out of a request, unless its handler answers with ctx.reply().
  /** @type {(content: Fields, handler: Function) => Fields | undefined} */
  const take_ticket = (content, handler) => {
    if (!Object.hasOwn(content, "_#route")) return undefined;
    const awaited = Object.hasOwn(content, "_#call");
    if (!awaited && !native.isAsync(handler)) return undefined;
    const number = awaited ? "_#call" : "call";
    const ticket = { "_#call": content[number], "_#route": content["_#route"], awaited };
    native.observeCall(observed.request_handled, content["_#route"][0], content[number]);
    delete content[number];
    delete content["_#route"];
    return ticket;
  };

  /** @type {(handler: Function | undefined, ...given: unknown[]) => void} */
  const dispatch = (handler, ...given) => {
    const { self, content = {} } = native.frame();
    if (Object.hasOwn(content, "_#wait")) return end_wait(content);
    if (!handler) return;
    // The options of a part's methods are optional fields, which deserve no warning.
    if ("connect" in self.constructor) Object.setPrototypeOf(content, Object.prototype);
    const ticket = take_ticket(content, handler);
    // A server or consumer library catches the failures of the handlers that it calls, and so does
    // whatever makes a request of the schedule.
    const role = /** @type {any} */ (self.constructor);
    const is_message = given.length > 2 ||
      (!("connect" in role) && "requests" in role && Object.hasOwn(role.requests, handler.name));
    try {
      const is_for_handler = !ticket || prelude.receive(ticket["_#route"][0], content);
      const result = is_for_handler ? handler.apply(self, given) : undefined;
      if (ticket) (result instanceof Promise ? reply_later : reply)(ticket, result);
      else if (is_message && result instanceof Promise) result.catch(ignore_failure);
    } catch (error) {
      fail(ticket, error);
      if (!is_message) report_unhandled(/** @type {Failure} */ (error));
    }
  };

  const call_with_callbacks = ctx.call;
  /** @type {(to: any, message: string, fields: any, options?: any) => unknown} */
  const either_call = (to, message, fields, options) => is_record(options) && "onTimeout" in options
    ? call_with_callbacks(to, message, fields, /** @type {CallOptions} */ (options))
    : call(typeof to === "string" ? network.node_named(to) : to, message, fields, options);
  /** @type {Context["sleep"]} */
  const checked_sleep = (time) => {
    check_unit("the sleep", time);
    return sleep(time);
  };
  const methods = { call: either_call, sleep: checked_sleep, until, every, retry, quorum };
  for (const [name, value] of Object.entries(methods)) Object.defineProperty(ctx, name, { value });

  return { dispatch, wake, report_unhandled, Failure, network };
})
