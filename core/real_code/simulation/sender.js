// The source of a test's requests: it delivers each at least once, and notes what has happened to them.
//
// A handler's clock is the time that comes with its request. A sender advances that time with each
// retry, and so no run reads the simulator's clock, which would prevent a proof.
import { is_listed } from 'netsplit/parts/outcomes.js';
import { is_success } from '../comparison/success.js';
import { Service } from './service.js';

export const start_s = 1_767_225_600; // usual_start_date_ms in core/run/setup.h
const retry_delay_s = 30;
const retry_delay_s_max = 4 * 3600;
// A sender gives up only on a request that is rejected this often without a fault. Each of these
// rejections makes it wait ten times as long, so that a lock of a crashed request can expire.
const rejections_max = 4;
// The handler's clock in an ordinary run lies between these two; see core/script/parts/generated_values.js.
const clock_offsets_ms = {
  early: 1000,
  other: 1000,
  late: 2111 + 12 * 3_600_000,
  ordinary: 10_000,
};

/**
 * A step of a reference run. A number is a request, with the random numbers of a delivery. The
 * requests of a race start together, or else the first one stalls after that many calls, while the
 * second one runs.
 * @typedef {number | { kind: 'race', first: number, second: number, calls: number } | Preparation} Step
 * @typedef {import('./provider.js').Preparation | import('./users.js').Preparation} Preparation
 */

/** @type {(number: number, delivery: number) => number} */
export const delivery_of = (number, delivery) => number + 100 * (delivery - 1);
/** @param {number} value */
export const number_of = (value) => value % 100;

/** @param {{ _disturbed: string[], _retried?: boolean }} response */
export const is_disturbed = (response) =>
  response._disturbed.length > 0 || Boolean(response._retried);

export class Sender extends Service {
  static shape = 'client';
  static options = {
    ...Service.options,
    targets: [],
    irregularities: 1,
    ignore: [],
    failures: [],
    serverErrors: false,
    process: 'fresh',
  };
  // In a reference run, the value is a step as JSON.
  static get requests() {
    return { submit: { value: netsplitHost.referenceRun ? '' : 1 } };
  }
  static responseTimeout = '20s';
  // After the last rejection, the sender waits this long for one more attempt; 0 if it makes none.
  static lastRetryDelay = 0;

  _irregularities = 0;
  /** @type {number[]} The number of deliveries of each request. */
  _deliveries = [];
  /** @type {number[]} The requests with a delivery that has not ended. */
  _pending = [];
  // What has happened in the run, from which causes.js derives a cause.
  _seen = { duplicate: false, reordering: false, failure: false, swallowed: false };
  /** @type {number[][]} Each successful delivery that has drawn a random number, and how many had been sent. */
  _acknowledged = [];
  /** @type {any[]} Only a reference run keeps the responses, and takes turns. */
  _responses = [];
  _turns = { given: 0, ended: 0 };

  /** @type {OnAsync<{ value: any }>} */
  async submit(ctx, { value }) {
    if (!netsplitHost.referenceRun) return this.begin(ctx, value);
    const turn = this._turns.given++;
    await ctx.until(() => this._turns.ended === turn);
    /** @type {Step} */
    const step = JSON.parse(value);
    if (typeof step === 'number')
      this._responses.push({ number: number_of(step), ...(await this.request(ctx, step)) });
    else if (step.kind !== 'race') await this.prepareReference(ctx, step);
    else {
      const { first, second, calls } = step;
      const stalled = this.request(ctx, first, '', calls);
      if (calls > 0) await ctx.sleep('1s');
      await Promise.all([stalled, this.request(ctx, second)]);
    }
    this._turns.ended += 1;
  }

  /** @type {(ctx: Context, value: number) => void} Starts the deliveries of a request. */
  begin() {}
  /** @type {(ctx: Context, step: Preparation) => void | Promise<void>} */
  prepareReference() {}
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
      : is_disturbed(response);
    this._seen.swallowed ||= is_success(response) && response._disturbed.some(matters);
    if (!this.retries(number, response, is_retry)) return 'ended';
    return is_disturbed(response) ? 'failed' : 'rejected';
  }

  /** @type {(ctx: Context, value: number, remark?: string, calls_before_stall?: number) => Promise<any>} */
  async request(ctx, value, remark = '', calls_before_stall = 0) {
    const number = number_of(value);
    const { targets, serverErrors, process } = this.options;
    const { callee, label } = targets[number - 1];
    while (this._deliveries.length < number) this._deliveries.push(0);
    const count = ++this._deliveries[number - 1];
    const delivery = count + Math.floor(value / 100);
    this._seen.duplicate ||= count > 1;
    if (process === 'fresh') noteSimplification('fresh heap');
    const variant = netsplitHost.referenceRun;
    const { now, ...dates } = this.timeOf(number, count);
    const response = await ctx
      .call(
        ctx.handlersOf('Request')[0][0],
        'Request',
        {
          number,
          now: now + clock_offsets_ms[variant ?? 'ordinary'],
          ...dates,
          seed: 1000 * delivery + number + (variant === 'other' ? 500 : 0),
          _explains: variant !== null,
          ...(process === 'shared' && { _shares: true }),
          ...(serverErrors && count === 1 && { _may_fail: true }),
          ...(calls_before_stall > 0 && { _stall: calls_before_stall }),
          '_#as': [
            callee,
            [label, remark !== 'duplicate' && count > 1 ? 'retry' : remark]
              .filter(Boolean)
              .join(', '),
          ],
        },
        { timeout: /** @type {typeof Sender} */ (this.constructor).responseTimeout },
      )
      .catch(no_response);
    const { _body: body = '', ...others } = response;
    const result = {
      ...others,
      body,
      ...(this.options.failures.some((/** @type {string} */ text) => body.includes(text)) && {
        failed: true,
      }),
    };
    if (result._draws && is_success(result))
      this._acknowledged.push([delivery_of(number, delivery), this._deliveries[number - 1]]);
    return result;
  }
}

const no_response = () => ({ status: 0, _disturbed: [''] });
