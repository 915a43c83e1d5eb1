// The source of a test's requests: it delivers each at least once, and notes what has happened to them.
//
// A handler's clock is the time that comes with its request. A sender advances that time with each
// retry, and so no run reads the simulator's clock, which would prevent a proof.
import { Api } from "../api.js";
import { rules_of } from "../outcomes.js";

export const start_s = 1_767_225_600;  // usual_start_date_ms in core/run/setup.h
const retry_delay_s = 30;
const retry_delay_s_max = 4 * 3600;
// A sender gives up only on a request that is rejected this often without a fault. Each of these
// rejections makes it wait ten times as long, so that a lock of a crashed request can expire.
const rejections_max = 4;
// The handler's clock in an ordinary run lies between these two; see ../outcomes.js.
const clock_offsets_ms = { early: 1000, other: 1000, late: 2111 + 12 * 3_600_000, ordinary: 10_000 };

// Some endpoints refuse a request with the status 200.
/** @param {{ status: number, body?: string }} [response] */
export const is_success = ({ status, body = "" } = { status: 0 }) =>
  status >= 200 && status < 400 && !/^false$|^\{([^{}]*,)?"(ok|success)":false/.test(body);

// Records the calls that the process makes to another service as effects.
export class Service extends Api {
  static reductions = { reads: ["Get", "Read"] };

  /** @type {OnCall} */
  async Perform(ctx, from, { action, id, idempotencyKey }) { await this.perform(ctx, idempotencyKey, { action, id }); }

  // The process has the response, so this call can only fail.
  /** @type {OnRequest} */
  Read() { return null; }

  // The call itself shows its arguments, so an explanation only counts the effects.
  /** @type {typeof Api.publicState} */
  static publicState(service) {
    return Object.fromEntries(service.effects.map((/** @type {any} */ { action }) => [`calls of ${action}`, service.done(action).length]));
  }
}

export class Sender extends Service {
  static shape = "client";
  static options = { ...Api.options, targets: [], irregularities: 1, ignore: [], strict: [] };
  static requests = { submit: { value: 1 } };
  static responseTimeout = "20s";

  _irregularities = 0;
  /** @type {number[]} The number of deliveries of each request. */
  _deliveries = [];
  /** @type {number[]} The requests with a delivery that has not ended. */
  _pending = [];
  // What has happened in the run, from which causes.js derives a cause.
  _seen = { duplicate: false, reordering: false, failure: false, swallowed: false };
  /** @type {any[]} Only a reference run keeps the responses, and takes turns. */
  _responses = [];
  _turns = { given: 0, ended: 0 };

  /** @type {OnAsync<{ value: number }>} */
  async submit(ctx, { value }) {
    if (!netsplitHost.referenceRun) return this.begin(ctx, value);
    const turn = this._turns.given++;
    await ctx.until(() => this._turns.ended === turn);
    await this.prepareReference(ctx, value);
    if (value > 0) this._responses.push({ number: value, ...await this.request(ctx, value) });
    this._turns.ended += 1;
  }

  /** @type {(ctx: Context, value: number) => void} Starts the deliveries of a request. */
  begin() {}
  /** @type {(ctx: Context, value: number) => void | Promise<void>} A negative value is no request, and only calls this. */
  prepareReference() {}
  /** @type {(number: number, delivery: number) => number} */
  clockMs() { return 1000 * start_s; }
  /** @type {(waited_s: number) => void} A request has waited this long for its retries. */
  noteWait() {}
  /** @type {(number: number, response: any, is_retry: boolean) => boolean} */
  retries(number, { status }) { return status < 200 || status >= 300; }

  /** @type {(ctx: Context, number: number, delay_us: number, is_duplicate?: boolean) => Promise<void>} */
  async send(ctx, number, delay_us, is_duplicate = false) {
    this._pending = [...this._pending, number].sort((a, b) => a - b);
    if (delay_us > 0) await ctx.sleep(delay_us);
    for (let rejections = 0, waited_s = 0; ;) {
      const result = await this.attempt(ctx, number, is_duplicate ? "duplicate" : delay_us > 0 ? "late" : "", waited_s > 0);
      // Each attempt runs the project's code again, so a long outage must not cause many.
      const backoff = 2 ** Math.max(this._deliveries[number - 1] - 4, 0);
      const delay_s = Math.min(retry_delay_s * Math.max(10 ** rejections, backoff), retry_delay_s_max);
      // A request may rightly be rejected until an earlier one has been handled.
      if (result === "rejected" && this._pending[0] === number) rejections += 1;
      if (result === "ended" || is_duplicate || rejections === rejections_max) break;
      await ctx.sleep(`${delay_s}s`);
      waited_s = Math.min(waited_s + delay_s, retry_delay_s * 10 ** rejections * 2);
      this.noteWait(waited_s);
    }
    this._pending.splice(this._pending.indexOf(number), 1);
  }

  /** @type {(ctx: Context, number: number, remark: string, is_retry: boolean) => Promise<"ended" | "rejected" | "failed">} */
  async attempt(ctx, number, remark, is_retry) {
    const response = await this.request(ctx, number, remark);
    const { is_harmless } = rules_of(this.options);
    if (!is_success(response)) this._seen.failure ||= response._disturbed.length > 0;
    else this._seen.swallowed ||= response._disturbed.some((/** @type {string} */ action) => !is_harmless(`${action}()`));
    if (!this.retries(number, response, is_retry)) return "ended";
    return response._disturbed.length > 0 ? "failed" : "rejected";
  }

  /** @type {(ctx: Context, number: number, remark?: string) => Promise<any>} */
  request(ctx, number, remark = "") {
    const { callee, label } = this.options.targets[number - 1];
    while (this._deliveries.length < number) this._deliveries.push(0);
    const delivery = ++this._deliveries[number - 1];
    this._seen.duplicate ||= delivery > 1;
    const variant = netsplitHost.referenceRun;
    return ctx.call(ctx.handlersOf("Request")[0][0], "Request", {
      number,
      now: this.clockMs(number, delivery) + clock_offsets_ms[variant ?? "ordinary"],
      seed: 1000 * delivery + number + (variant === "other" ? 500 : 0),
      _explains: variant !== null,
      "_#as": [callee, [label, remark !== "duplicate" && delivery > 1 ? "retry" : remark].filter(Boolean).join(", ")],
    }, { timeout: /** @type {typeof Sender} */ (this.constructor).responseTimeout }).catch(no_response);
  }
}

const no_response = () => ({ status: 0, _disturbed: [""] });
