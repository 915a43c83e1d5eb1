// The users of an endpoint. Each request is sent together with the first one, or a little later. A request
// that `repeats` may also be sent twice, as by a double click, and is retried while its outcome is unknown.
import { is_success } from '../comparison/success.js';
import { Sender, is_disturbed, start_s } from './sender.js';

const turn_us = 2_000_000;

export class Users extends Sender {
  static responseTimeout = '50s';

  /** @type {Record<string, import('../comparison/outcome.mjs').Response>} The first success of each request, or else its latest response. */
  responses = {};
  _waited_s = 0;

  /** @type {Sender["begin"]} */
  begin(ctx, number) {
    const { targets, irregularities } = this.options;
    if (!targets[number - 1] || this._deliveries[number - 1] > 0 || this._pending.includes(number))
      return;
    const { late_request, delay_ms = 0 } = this.variation();
    let delay_us = 1000 * delay_ms;
    if (number !== late_request) delay_us = number > 1 ? ctx.choose(2) * (number - 1) * turn_us : 0;
    this.send(ctx, number, delay_us);
    if (
      !targets[number - 1].repeats ||
      this._irregularities === irregularities ||
      !ctx.chance('50%')
    )
      return;
    this._irregularities += 1;
    this.send(
      ctx,
      number,
      ctx.choose(2) ? Math.max(targets.length * turn_us, delay_us) : delay_us,
      true,
    );
  }

  /** @type {Sender["noteStart"]} These few seconds matter only if the run is near a deadline. */
  noteStart(delay_us) {
    const { lapse_s, later_ms } = this.variation();
    if (lapse_s || later_ms) this.noteWait(Math.floor(delay_us / 1_000_000));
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

  /** @param {number} waited_s */
  noteWait(waited_s) {
    this._waited_s = Math.max(this._waited_s, waited_s);
  }

  /** @type {Sender["request"]} */
  async request(ctx, number, remark, options) {
    const response = await super.request(ctx, number, remark === 'late' ? '' : remark, options);
    const { status, body, location, cookies, failed, expected } = response;
    if (this.replacesResponse(number, response)) {
      this.responses[number] = {
        status,
        body,
        ...(location && { location }),
        ...(cookies && { cookies }),
        ...(failed && { failed }),
        ...(expected && { expected }),
      };
    }
    return response;
  }

  /** @type {(number: number, response?: any) => boolean} */
  replacesResponse(number) {
    return !is_success(this.responses[number]);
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
}
