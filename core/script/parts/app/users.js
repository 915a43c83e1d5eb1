// The users of an endpoint. Each request is sent together with the first one, or a little later. A request
// that `repeats` may also be sent twice, as by a double click, and is retried while its outcome is unknown.
import { Sender, is_success, start_s } from "./sender.js";

const turn_us = 2_000_000;
// In a reference run, these values send all requests and their duplicates at once, and let the keys of
// Redis expire. A smaller value is a wait in seconds.
export const all_at_once = -1;
export const expiry_of_keys = -2;

export class Users extends Sender {
  static responseTimeout = "50s";

  /** @type {Record<string, { status: number, body?: string }>} The first success of each request, or else its latest response. */
  responses = {};
  _waited_s = 0;

  /** @type {Sender["begin"]} */
  begin(ctx, number) {
    const { targets, irregularities } = this.options;
    if (!targets[number - 1] || this._deliveries[number - 1] > 0 || this._pending.includes(number)) return;
    const delay_us = number > 1 ? ctx.choose(2) * (number - 1) * turn_us : 0;
    this.send(ctx, number, delay_us);
    if (!targets[number - 1].repeats || this._irregularities === irregularities || !ctx.chance("50%")) return;
    this._irregularities += 1;
    this.send(ctx, number, ctx.choose(2) ? targets.length * turn_us : delay_us, true);
  }

  /** @type {Sender["prepareReference"]} */
  async prepareReference(ctx, value) {
    /** @type {number[]} */
    const all = this.options.targets.flatMap((/** @type {any} */ { repeats }, /** @type {number} */ i) => repeats ? [i + 1, i + 1] : [i + 1]);
    if (value === all_at_once) await Promise.all(all.map((number) => this.request(ctx, number)));
    else if (value === expiry_of_keys) await ctx.call(ctx.handlersOf("ExpireAll")[0][0], "ExpireAll");
    else if (value < 0) this._waited_s -= value;
  }

  clockMs() { return 1000 * (start_s + this._waited_s) + 100 * Math.min(this._deliveries.reduce((sum, count) => sum + count), 9); }

  /** @param {number} waited_s */
  noteWait(waited_s) { this._waited_s = Math.max(this._waited_s, waited_s); }

  /** @type {Sender["request"]} */
  async request(ctx, number, remark) {
    const { _body: body = "", ...response } = await super.request(ctx, number, remark === "late" ? "" : remark);
    if (!is_success(this.responses[number])) this.responses[number] = { status: response.status, body };
    return { ...response, body };
  }

  // A status such as 409 is final, unless an earlier attempt may still hold a lock.
  /** @type {Sender["retries"]} */
  retries(number, { status, body, _disturbed }, is_retry) {
    return Boolean(this.options.targets[number - 1].repeats) && !is_success({ status, body }) &&
      (_disturbed.length > 0 || (!is_success(this.responses[number]) && (status >= 500 || is_retry)));
  }

  clockLead() { return this._waited_s * this.options.targets.length + 120; }
}
