// The users of an endpoint. Each request is sent together with the first one, or a little later. A request
// that `repeats` may also be sent twice, as by a double click, and is retried while its outcome is unknown.
import { is_success } from '../comparison/success.js';
import { Sender, is_disturbed, number_of, start_s } from './sender.js';

const turn_us = 2_000_000;

/** @typedef {{ kind: 'expire_keys' } | { kind: 'wait', seconds: number }} Preparation */

export class Users extends Sender {
  static responseTimeout = '50s';

  /** @type {Record<string, { status: number, body?: string, location?: string }>} The first success of each request, or else its latest response. */
  responses = {};
  _waited_s = 0;

  /** @type {Sender["begin"]} */
  begin(ctx, number) {
    const { targets, irregularities } = this.options;
    if (!targets[number - 1] || this._deliveries[number - 1] > 0 || this._pending.includes(number))
      return;
    const delay_us = number > 1 ? ctx.choose(2) * (number - 1) * turn_us : 0;
    this.send(ctx, number, delay_us);
    if (
      !targets[number - 1].repeats ||
      this._irregularities === irregularities ||
      !ctx.chance('50%')
    )
      return;
    this._irregularities += 1;
    this.send(ctx, number, ctx.choose(2) ? targets.length * turn_us : delay_us, true);
  }

  /** @type {Sender["prepareReference"]} */
  async prepareReference(ctx, step) {
    if (step.kind === 'expire_keys') await /** @type {any} */ (ctx.parts).redis.expireAll();
    if (step.kind === 'wait') this._waited_s += step.seconds;
  }

  timeOf() {
    return {
      now:
        1000 * (start_s + this._waited_s) +
        100 *
          Math.min(
            this._deliveries.reduce((sum, count) => sum + count),
            9,
          ),
    };
  }

  history() {
    return { waited_s: this._waited_s };
  }

  /** @param {number} waited_s */
  noteWait(waited_s) {
    this._waited_s = Math.max(this._waited_s, waited_s);
  }

  /** @type {Sender["request"]} */
  async request(ctx, value, remark, calls_before_stall) {
    const response = await super.request(
      ctx,
      value,
      remark === 'late' ? '' : remark,
      calls_before_stall,
    );
    const { status, body, location, failed } = response;
    // A reference run repeats a request in order to show the response to the duplicate.
    if (
      !is_success(this.responses[number_of(value)]) ||
      (netsplitHost.referenceRun && is_success(response))
    )
      this.responses[number_of(value)] = {
        status,
        body,
        ...(location && { location }),
        ...(failed && { failed }),
      };
    return response;
  }

  // A status such as 409 is final, unless an earlier attempt may still hold a lock.
  /** @type {Sender["retries"]} */
  retries(number, response, is_retry) {
    return (
      Boolean(this.options.targets[number - 1].repeats) &&
      !is_success(response) &&
      (is_disturbed(response) ||
        (!is_success(this.responses[number]) && (response.status >= 500 || is_retry)))
    );
  }

  clockLead() {
    return this._waited_s * this.options.targets.length + 120;
  }
}
