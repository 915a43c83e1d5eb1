// The provider of webhooks: it creates the test's events in order, and retries each until it is
// acknowledged. As Stripe, it also answers requests to the API, whose objects are in
// test_file/stripe_model.mjs.
import { late_s, other_serials_min } from 'netsplit/parts/generated_values.js';
import { Sender, is_disturbed, number_of, start_s } from './sender.js';

export const event_distance_us = 5_000_000;
const clock_hours_max = 10;

/**
 * @typedef {{ kind: 'create', upTo: number } // creates events without delivering them
 *   | { kind: 'same_second', number: number } // gives an event the second of an earlier one
 *   | { kind: 'next_day' } // begins the day of the last retries
 *   | { kind: 'moving_dates' } // moves the dates of the events with the clock
 * } Preparation
 */

export class Provider extends Sender {
  static options = { ...Sender.options, summaries: [] };
  // Stripe retries for three days, and may forget an idempotency key after one.
  static lastRetryDelay = 25 * 3600;

  _created = 0;
  _is_finished = false; // the run ends with this prefix of the events
  _hours = 0;
  _day = 0;
  _shared = 0; // the event that has the second of an earlier one
  _dates_move = false;
  _was_asked = false;

  /** @param {Context} ctx */
  begin(ctx) {
    const { targets, irregularities } = this.options;
    if (this._is_finished || this._created === targets.length) return;
    const number = ++this._created;
    const later = targets.length - number;
    if (this._shared === 0 && targets[number - 1].sharedShift && ctx.chance('25%'))
      this._shared = number;
    // A final cancellation would hide a lost upgrade, so each prefix of the events is checked.
    this._is_finished = later === 0 || ctx.chance('10%');
    if (this._irregularities === irregularities || !ctx.chance('25%'))
      return void this.send(ctx, number, 0);
    this._irregularities += 1;
    const after_all = later + 0.5;
    /** @type {[number, number?][]} The delays of the event and of its duplicate, in events. */
    const plans = [
      [0, after_all],
      [0, 0],
    ];
    if (!this._is_finished)
      plans.push([1], [after_all], ...(later > 1 ? [/** @type {[number]} */ ([1.5])] : []));
    const [delay, duplicate_delay] = plans[ctx.choose(plans.length)];
    this.send(ctx, number, delay * event_distance_us);
    if (duplicate_delay !== undefined)
      this.send(ctx, number, duplicate_delay * event_distance_us, true);
  }

  /** @type {Sender["prepareReference"]} */
  prepareReference(ctx, step) {
    if (step.kind === 'moving_dates') this._dates_move = true;
    if (step.kind === 'next_day') this._day = 1;
    if (step.kind === 'same_second') this._shared = step.number;
    if (step.kind === 'create') this._created = Math.max(this._created, step.upTo);
  }

  /** @param {number} number */
  creationTime(number) {
    return this.options.targets[number - 1].created ?? start_s + 60 * number;
  }

  /** @type {Sender["timeOf"]} */
  timeOf(number, delivery) {
    const waited_s = 3600 * this._hours + Provider.lastRetryDelay * this._day;
    const shift =
      number === this._shared
        ? this.options.targets[number - 1].sharedShift
        : this._dates_move && netsplitHost.referenceRun === 'late' && late_s;
    const now =
      1000 * (this.creationTime(this._created) + number + waited_s) + 100 * Math.min(delivery, 9);
    return { now, ...(this._day > 0 && { day: this._day }), ...(shift && { shift }) };
  }

  /** @type {Sender["noteWait"]} */
  noteWait(waited_s, is_last) {
    if (is_last) this._day = 1;
    else this._hours = Math.min(this._hours + 1, clock_hours_max);
  }

  history() {
    return { created: this._created, shared: this._shared, day: this._day };
  }

  // An event is out of order if it follows a newer one, or is still on its way when that is created.
  /** @type {Sender["request"]} */
  request(ctx, value, remark, calls_before_stall) {
    const number = number_of(value);
    this._created = Math.max(this._created, number);
    this._seen.reordering ||= number < this._deliveries.length;
    return super.request(
      ctx,
      value,
      remark || (number === this._shared ? 'same second' : ''),
      calls_before_stall,
    );
  }

  /** @type {Sender["retries"]} */
  retries(number, response, is_retry) {
    this._seen.reordering ||= number < this._created && !is_disturbed(response);
    return super.retries(number, response, is_retry);
  }

  // By how many seconds a handler's clock can differ from that in a reference run. The margin is for its timers.
  clockLead() {
    return (
      this.creationTime(this.options.targets.length) -
      this.creationTime(1) +
      3600 * this._hours +
      120
    );
  }

  /** @type {OnMessage} */
  Get(ctx, from, fields) {
    const { id, _all, _error } = { ...fields };
    if (_error) throw new Failure(_error);
    if (netsplitHost.referenceRun) this._was_asked = true;
    const account = this.account(
      this.effects.filter(({ action }) => _all || (id !== '' && action.includes(`/${id}`))),
    );
    return { ...this.options.summaries[account._version - 1][id], ...account };
  }

  /** @type {OnCall} */
  async Perform(ctx, from, fields) {
    const count = await this.record(ctx, { ...fields });
    return '_all' in fields ? this.account(this.effects.slice(0, count)) : undefined;
  }

  // The process has the objects as they are after each event, and needs only the number of the latest
  // event, and the handler's own requests. It numbers the objects that those create from `_serial`.
  /** @param {{ action: string, id: string }[]} effects */
  account(effects) {
    return {
      _version: Math.max(Math.min(this._created, this.options.summaries.length), 1),
      _updates: effects.map(({ action, id }) => [action, id]),
      ...(netsplitHost.referenceRun === 'other' && { _serial: 9 * other_serials_min }),
    };
  }
}
