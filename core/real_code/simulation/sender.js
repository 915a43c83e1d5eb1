// The source of a test's requests: it delivers each at least once, and notes what has happened to them.
//
// A handler's clock is the time that comes with its request. A sender advances that time with each
// retry, and so no run reads the simulator's clock, which would prevent a proof.
import { is_listed } from 'netsplit/parts/outcomes.js';
import { is_success } from '../comparison/success.js';
import { with_record } from './recorded.js';
import { Service } from './service.js';

export const start_s = 1_767_225_600; // usual_start_date_ms in core/run/setup.h
const retry_delay_s = 30;
const retry_delay_s_max = 4 * 3600;
// A sender gives up only on a request that is rejected this often without a fault. Each of these
// rejections makes it wait ten times as long, so that a lock of a crashed request can expire.
const rejections_max = 4;
const clock_offset_ms = 10_000;

/** @typedef {{ _disturbed: string[], _retried?: boolean, _conflict?: boolean }} Disturbances */

/** @param {Disturbances} response */
const has_met_fault = (response) => response._disturbed.length > 0 || Boolean(response._retried);
/** @param {Disturbances} response */
export const is_disturbed = (response) => has_met_fault(response) || Boolean(response._conflict);

export class Sender extends Service {
  static shape = 'client';
  static options = {
    ...Service.options,
    targets: [],
    variations: [],
    irregularities: 1,
    ignore: [],
    failures: [],
    serverErrors: false,
    process: 'fresh',
  };
  static requests = { submit: { value: 1 } };
  static responseTimeout = '20s';
  // After the last rejection, the sender waits this long for one more attempt; 0 if it makes none.
  static lastRetryDelay = 0;

  _irregularities = 0;
  /** @type {number[]} The number of deliveries of each request. */
  _deliveries = [];
  /** @type {number[]} The requests with a delivery that has not ended. */
  _pending = [];
  // What has happened in the run, from which comparison/causes.mjs derives a cause.
  _seen = { duplicate: false, reordering: false, overlap: false, failure: false, swallowed: false };
  _open_count = 0; // the deliveries that have no response yet
  /** @type {number[]} The requests that are acknowledged, and have no work left. */
  _done = [];
  /** @type {number[][]} For each request, those that were done when it began, if their order is free. */
  _after = [];
  /** @type {string[]} Of the inputs of the successful deliveries; see comparison/inputs.mjs. */
  _records = [];
  /** @type {number | null} The index of the run's variation, plus one. */
  _variation = null;

  /** @type {On<{ value: number }>} */
  submit(ctx, { value }) {
    const count = this.options.variations.length;
    this._variation ??= count > 0 ? ctx.choose(count + 1) : 0;
    this.begin(ctx, value);
  }

  /** @returns {Partial<import('../comparison/variations.mjs').Variation>} */
  variation() {
    return { ...this.options.variations[Number(this._variation) - 1] };
  }

  /** @type {(ctx: Context, value: number) => void} Starts the deliveries of a request. */
  begin() {}
  /** @type {(first: number, second: number) => boolean} A reference run may have them in either order. */
  haveFreeOrder() {
    return true;
  }
  /** @type {(delay_us: number, is_duplicate: boolean) => void} A delivery has waited this long for its start. */
  noteStart() {}
  history() {
    return {};
  }
  /** @type {(number: number, delivery: number) => { now: number, day?: number, shift?: number }} */
  timeOf() {
    return { now: 1000 * start_s };
  }
  /** @type {(waited_s: number, is_last: boolean) => void} A request has waited this long for its retries. */
  noteWait() {}
  /** @type {(number: number, response: any, is_retry: boolean) => boolean} */
  retries(number, { status }) {
    return status < 200 || status >= 300;
  }

  /** @type {(ctx: Context, number: number, delay_us: number, is_duplicate?: boolean) => Promise<void>} */
  async send(ctx, number, delay_us, is_duplicate = false) {
    this._pending = [...this._pending, number].sort((a, b) => a - b);
    if (delay_us > 0) await ctx.sleep(delay_us);
    this.noteStart(delay_us, is_duplicate);
    for (let rejections = 0, waited_s = 0; ;) {
      const result = await this.attempt(
        ctx,
        number,
        is_duplicate ? 'duplicate' : delay_us > 0 ? 'late' : '',
        waited_s > 0,
      );
      // Each attempt runs the project's code again, so a long outage must not cause many.
      const backoff = 2 ** Math.max(this._deliveries[number - 1] - 4, 0);
      const usual_s = Math.min(
        retry_delay_s * Math.max(10 ** rejections, backoff),
        retry_delay_s_max,
      );
      // A request may rightly be rejected until an earlier one has been handled.
      const counts = result === 'rejected' && this._pending[0] === number;
      if (counts) rejections += 1;
      const is_last = counts && rejections === rejections_max;
      const delay_s = is_last
        ? /** @type {typeof Sender} */ (this.constructor).lastRetryDelay
        : usual_s;
      if (result === 'ended' || is_duplicate || rejections > rejections_max || delay_s === 0) break;
      await ctx.sleep(`${delay_s}s`);
      waited_s = Math.min(waited_s + delay_s, retry_delay_s * 10 ** rejections * 2);
      this.noteWait(waited_s, is_last);
    }
    this._pending.splice(this._pending.indexOf(number), 1);
  }

  /** @type {(ctx: Context, number: number, remark: string, is_retry: boolean) => Promise<"ended" | "rejected" | "failed">} */
  async attempt(ctx, number, remark, is_retry) {
    const response = await this.request(ctx, number, remark);
    const matters = (/** @type {string} */ action) =>
      !is_listed(this.options.ignore, `${action}()`);
    this._seen.failure ||= is_success(response)
      ? Boolean(response._retried)
      : has_met_fault(response);
    this._seen.swallowed ||= is_success(response) && response._disturbed.some(matters);
    if (!this.retries(number, response, is_retry)) return 'ended';
    return is_disturbed(response) ? 'failed' : 'rejected';
  }

  /** @type {(ctx: Context, number: number, remark?: string, options?: object) => Promise<any>} */
  async request(ctx, number, remark = '', options = undefined) {
    const { targets, serverErrors, process } = this.options;
    const { callee, label } = targets[number - 1];
    while (this._deliveries.length < number) {
      this._deliveries.push(0);
      this._after.push([]);
    }
    const count = ++this._deliveries[number - 1];
    if (count === 1)
      this._after[number - 1] = this._done.filter((one) => this.haveFreeOrder(one, number));
    this._seen.duplicate ||= count > 1;
    this._seen.overlap ||= this._open_count > 0;
    if (process === 'fresh') noteSimplification('fresh heap');
    const { now, ...dates } = this.timeOf(number, count);
    const {
      start,
      inputs,
      lapse_s,
      later_ms = 0,
      late_request = number,
      label: variation,
    } = this.variation();
    const remarks = [
      remark !== 'duplicate' && count > 1 ? 'retry' : remark,
      late_request === number && variation,
    ];
    const fields = {
      number,
      now: now + clock_offset_ms + later_ms,
      ...dates,
      seed: 1000 * count + number,
      ...(start && { _start: start }),
      ...(inputs && count === 1 && { _inputs: inputs }),
      ...(lapse_s && { _lapse_ms: 1000 * lapse_s }),
      ...((lapse_s || later_ms > 0) && { _shares_clock: true }),
      ...(process === 'shared' && { _shares: true }),
      ...(serverErrors && count === 1 && { _may_fail: true }),
      '_#as': [callee, [label, ...remarks].filter(Boolean).join(', ')],
    };
    this._open_count += 1;
    return this.noteResponse(number, await this.exchange(ctx, fields, options));
  }

  /** @type {(ctx: Context, fields: Record<string, any>, options?: object) => Promise<any>} */
  exchange(ctx, fields) {
    const timeout = /** @type {typeof Sender} */ (this.constructor).responseTimeout;
    return ctx
      .call(ctx.handlersOf('Request')[0][0], 'Request', fields, { timeout })
      .catch(no_response)
      .then(with_body);
  }

  /** @type {(number: number, response: any) => any} */
  noteResponse(number, response) {
    this._open_count -= 1;
    if ({ ...this.options.targets[number - 1] }.statuses?.includes(response.status))
      response.expected = true;
    if (!is_success(response)) return response;
    this._records = with_record(this._records, response._record);
    const others = this.options.targets.map(
      (/** @type {unknown} */ target, /** @type {number} */ i) => i + 1,
    );
    const matters = others.some(
      (/** @type {number} */ one) => !this._deliveries[one - 1] && this.haveFreeOrder(number, one),
    );
    if (matters && response._disturbed.length === 0)
      this._done = [...new Set([...this._done, number])].sort();
    return response;
  }
}

/** @param {Record<string, any>} response */
const with_body = ({ _body: body = '', ...others }) => ({ ...others, body });
const no_response = () => ({ status: 0, _disturbed: [''] });
