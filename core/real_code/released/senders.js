// The senders with the reference runs of 0.7.0, which the simulator makes in three variants; see
// core/script/parts/generated_values.js.
import { late_s, other_serials_min } from 'netsplit/parts/generated_values.js';
import { is_success } from '../comparison/success.js';
import * as provider from '../simulation/provider.js';
import * as users from '../simulation/users.js';

/**
 * A step of a reference run. A number is a request, with the random numbers of a delivery. The
 * requests of a race start together, or else the first one stalls after that many calls, while the
 * second one runs.
 * @typedef {number | { kind: 'race', first: number, second: number, calls: number } | Preparation} Step
 * @typedef {{ kind: 'create', upTo: number } // creates events without delivering them
 *   | { kind: 'same_second', number: number } // gives an event the second of an earlier one
 *   | { kind: 'next_day' } // begins the day of the last retries
 *   | { kind: 'moving_dates' } // moves the dates of the events with the clock
 *   | { kind: 'expire_keys' } | { kind: 'wait', seconds: number }
 * } Preparation
 */

// By how much each variant's clock is ahead of that in an ordinary run.
const clock_offsets_ms = { early: -9000, other: -9000, late: 12 * 3_600_000 - 7889 };

/** @type {(number: number, delivery: number) => number} */
export const delivery_of = (number, delivery) => number + 100 * (delivery - 1);
/** @param {number} value */
export const number_of = (value) => value % 100;

/** @type {(Sender: any) => any} */
const with_reference_runs = (Sender) =>
  class extends Sender {
    static get requests() {
      return { submit: { value: netsplitHost.referenceRun ? '' : 1 } };
    }

    /** @type {number[][]} Each successful delivery that has drawn a random number, and how many had been sent. */
    _acknowledged = [];
    /** @type {any[]} */
    _responses = [];
    _turns = { given: 0, ended: 0 };

    /** @type {OnAsync<{ value: any }>} */
    async submit(ctx, { value }) {
      if (!netsplitHost.referenceRun) return super.submit(ctx, { value });
      const turn = this._turns.given++;
      await ctx.until(() => this._turns.ended === turn);
      /** @type {Step} */
      const step = JSON.parse(value);
      if (typeof step === 'number') {
        const number = number_of(step);
        const response = await this.request(ctx, number, '', { skipped: Math.floor(step / 100) });
        this._responses.push({ number, ...response });
      } else if (step.kind !== 'race') {
        await this.prepareReference(ctx, step);
      } else {
        const stalled = this.request(ctx, step.first, '', { stall: step.calls });
        if (step.calls > 0) await ctx.sleep('1s');
        await Promise.all([stalled, this.request(ctx, step.second)]);
      }
      this._turns.ended += 1;
    }

    /** @type {(ctx: Context, fields: Record<string, any>, reference?: { skipped?: number, stall?: number }) => Promise<any>} */
    async exchange(ctx, fields, { skipped = 0, stall = 0 } = {}) {
      const variant = netsplitHost.referenceRun;
      const response = await super.exchange(ctx, {
        ...fields,
        now: fields.now + (variant ? clock_offsets_ms[variant] : 0),
        seed: fields.seed + 1000 * skipped + (variant === 'other' ? 500 : 0),
        _explains: variant !== null,
        ...(stall > 0 && { _stall: stall }),
      });
      const { body } = response;
      const is_listed = this.options.failures.some((/** @type {string} */ text) =>
        body.includes(text),
      );
      if (is_listed || /^false$|^\{([^{}]*,)?"(ok|success)":false/.test(body))
        response.failed = true;
      if (response._draws && is_success(response)) {
        const delivery = Math.floor(fields.seed / 1000) + skipped;
        this._acknowledged.push([
          delivery_of(fields.number, delivery),
          this._deliveries[fields.number - 1],
        ]);
      }
      return response;
    }
  };

export class Provider extends with_reference_runs(provider.Provider) {
  noteStart() {}

  _dates_move = false;
  _was_asked = false;

  /** @type {(ctx: Context, step: Preparation) => void} */
  prepareReference(ctx, step) {
    if (step.kind === 'moving_dates') this._dates_move = true;
    if (step.kind === 'next_day') this._day = 1;
    if (step.kind === 'same_second') this._shared = step.number;
    if (step.kind === 'create') this._created = Math.max(this._created, step.upTo);
  }

  /** @type {(number: number, delivery: number) => object} */
  timeOf(number, delivery) {
    this._created = Math.max(this._created, number);
    const is_moved =
      this._dates_move && netsplitHost.referenceRun === 'late' && number !== this._shared;
    return { ...super.timeOf(number, delivery), ...(is_moved && { shift: late_s }) };
  }

  // By how many seconds a handler's clock can differ from that in a reference run.
  clockLead() {
    const last = this.options.targets.length;
    return this.creationTime(last) - this.creationTime(1) + 3600 * this._hours + 120;
  }

  /** @type {OnMessage} */
  Get(ctx, from, fields) {
    const object = super.Get(ctx, from, fields);
    if (netsplitHost.referenceRun) this._was_asked = true;
    return object;
  }

  /** @param {object[]} effects */
  account(effects) {
    const is_other = netsplitHost.referenceRun === 'other';
    return { ...super.account(effects), ...(is_other && { _serial: 9 * other_serials_min }) };
  }
}

export class Users extends with_reference_runs(users.Users) {
  /** @type {(ctx: Context, step: Preparation) => Promise<void>} */
  async prepareReference(ctx, step) {
    if (step.kind === 'expire_keys') await /** @type {any} */ (ctx.parts).redis.expireAll();
    if (step.kind === 'wait') this._waited_s += step.seconds;
  }

  history() {
    return { waited_s: this._waited_s };
  }

  /** @type {(number: number, response: any) => boolean} A reference run shows the response to a duplicate. */
  replacesResponse(number, response) {
    return (
      super.replacesResponse(number) || Boolean(netsplitHost.referenceRun && is_success(response))
    );
  }

  clockLead() {
    return this._waited_s * this.options.targets.length + 120;
  }
}
