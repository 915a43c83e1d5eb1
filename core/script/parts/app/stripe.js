// Stripe as a webhook's handler sees it: it creates the test's events in order, delivers each at
// least once, and answers the API's requests. cli/loader/stripe_model.mjs has the objects themselves.
//
// A handler's clock is the time that comes with its request. This part advances that time with each
// event and each retry, and so no run reads the simulator's clock, which would prevent a proof.
import { Api } from "../api.js";

export const event_distance_us = 5_000_000;
const response_timeout = "20s";
const retry_delay = "30s";
// Stripe retries for three days. Here it gives up only if an event fails this often without a fault.
const rejections_max = 4;
const hour_ms = 3_600_000;
const clock_hours_max = 10;
// The handler's clock in an ordinary run lies between these two; see ../outcomes.js.
const clock_offsets_ms = { early: 1000, other: 1000, late: 2111 + 12 * hour_ms, ordinary: 10_000 };

// Records the calls that the process makes to another service as effects.
export class Service extends Api {
  /** @type {OnCall} */
  Perform(ctx, from, { action, id, idempotencyKey }) { return this.perform(ctx, idempotencyKey, { action, id }); }

  // The call itself shows its arguments, so an explanation only counts the effects.
  /** @type {typeof Api.publicState} */
  static publicState(service) {
    return Object.fromEntries(service.effects.map((/** @type {any} */ { action }) => [`calls of ${action}`, service.done(action).length]));
  }
}

export class Stripe extends Service {
  static shape = "client";
  static options = { ...Api.options, events: [], irregularities: 1 };
  static requests = { submit: { value: 1 } };

  _created = 0;
  _is_finished = false;  // the run ends with this prefix of the events
  _irregularities = 0;
  _hours = 0;
  /** @type {number[]} The number of deliveries of each event. */
  _deliveries = [];
  /** @type {number[]} The events with a delivery that has not ended. */
  _pending = [];
  // What has happened in the run, from which webhook_properties.js derives a cause.
  _seen = { duplicate: false, reordering: false, failure: false, swallowed: false };
  /** @type {any[]} Only a reference run keeps the responses. */
  _responses = [];
  _was_asked = false;

  /** @type {OnAsync<{ value: number }>} */
  async submit(ctx, { value }) {
    if (netsplitHost.referenceRun) {
      // A negative value only creates the events up to that number.
      this._created = Math.max(this._created, Math.abs(value));
      if (value > 0) this._responses.push({ event: value, ...await this.request(ctx, value) });
      return;
    }
    const { events, irregularities } = this.options;
    if (this._is_finished || this._created === events.length) return;
    const number = ++this._created;
    const later = events.length - number;
    // A final cancellation would hide a lost upgrade, so each prefix of the events is checked.
    this._is_finished = later === 0 || ctx.chance("10%");
    if (this._irregularities === irregularities || !ctx.chance("25%")) return this.send(ctx, number, 0);
    this._irregularities += 1;
    const after_all = later + 0.5;
    /** @type {[number, number?][]} The delays of the event and of its duplicate, in events. */
    const plans = [[0, after_all], [0, 0]];
    if (!this._is_finished) plans.push([1], [after_all], ...later > 1 ? [/** @type {[number]} */ ([1.5])] : []);
    const [delay, duplicate_delay] = plans[ctx.choose(plans.length)];
    this.send(ctx, number, delay);
    if (duplicate_delay !== undefined) this.send(ctx, number, duplicate_delay, true);
  }

  /** @type {(ctx: Context, number: number, delay: number, is_duplicate?: boolean) => Promise<void>} */
  async send(ctx, number, delay, is_duplicate = false) {
    this._pending = [...this._pending, number].sort((a, b) => a - b);
    if (delay > 0) await ctx.sleep(delay * event_distance_us);
    for (let rejections = 0; ;) {
      const result = await this.attempt(ctx, number, is_duplicate ? "duplicate" : delay > 0 ? "late" : "");
      // An event may rightly be rejected until an earlier one has been handled.
      if (result === "rejected" && this._pending[0] === number) rejections += 1;
      if (result === "acknowledged" || is_duplicate || rejections === rejections_max) break;
      await ctx.sleep(retry_delay);
      this._hours = Math.min(this._hours + 1, clock_hours_max);
    }
    this._pending.splice(this._pending.indexOf(number), 1);
  }

  /** @type {(ctx: Context, number: number, remark: string) => Promise<"acknowledged" | "rejected" | "failed">} */
  async attempt(ctx, number, remark) {
    const { status, _is_disturbed } = await this.request(ctx, number, remark);
    const is_acknowledged = status >= 200 && status < 300;
    this._seen.reordering ||= number < this._created;
    this._seen.failure ||= !is_acknowledged;
    this._seen.swallowed ||= is_acknowledged && _is_disturbed;
    return is_acknowledged ? "acknowledged" : _is_disturbed ? "failed" : "rejected";
  }

  /** @type {(ctx: Context, number: number, remark?: string) => Promise<any>} */
  request(ctx, number, remark = "") {
    const { events } = this.options;
    while (this._deliveries.length < number) this._deliveries.push(0);
    const delivery = ++this._deliveries[number - 1];
    this._seen.duplicate ||= delivery > 1;
    const variant = netsplitHost.referenceRun;
    const label = remark !== "duplicate" && delivery > 1 ? "retry" : remark;
    return ctx.call(ctx.handlersOf("POST")[0][0], "POST", {
      event: number,
      now: 1000 * (events[this._created - 1].created + number) + 100 * Math.min(delivery, 9) +
        this._hours * hour_ms + clock_offsets_ms[variant ?? "ordinary"],
      seed: 1000 * delivery + number + (variant === "other" ? 500 : 0),
      _explains: variant !== null,
      "_#as": ["POST", [`event ${number}`, events[number - 1].type, label].filter(Boolean).join(", ")],
    }, { timeout: response_timeout }).catch(no_response);
  }

  // By how many seconds a handler's clock can differ from that in a reference run. The margin is for its timers.
  clockLead() {
    const { events } = this.options;
    return events.at(-1).created - events[0].created + 3600 * this._hours + 120;
  }

  // The process has the objects as they are after each event, and needs only the number, and the
  // handler's own updates.
  /** @type {OnMessage} */
  Get(ctx, from, { id }) {
    if (netsplitHost.referenceRun) this._was_asked = true;
    const _updates = this.effects.filter(({ action }) => id !== "" && action.includes(`/${id}`)).map((effect) => [effect.action, effect.id]);
    return { ...this.options.events[this._created - 1].summaries[id], _version: this._created, _updates };
  }
}

const no_response = () => ({ status: 0, _is_disturbed: true });
