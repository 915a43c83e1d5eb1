// The provider of webhooks: it creates the test's events in order, and retries each until it is
// acknowledged. As Stripe, it also answers requests to the API, whose objects are in
// test_file/stripe_model.mjs.
import { stripe_account } from '../comparison/ledger.js';
import { Sender, is_disturbed, start_s } from './sender.js';

export const event_distance_us = 5_000_000;
const clock_hours_max = 10;

export class Provider extends Sender {
  static options = { ...Sender.options, summaries: [] };
  // Stripe retries for three days, and may forget an idempotency key after one.
  static lastRetryDelay = 25 * 3600;

  _created = 0;
  _is_finished = false; // the run ends with this prefix of the events
  _hours = 0;
  _day = 0;
  _shared = 0; // the event that has the second of an earlier one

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

  /** @type {Sender["haveFreeOrder"]} */
  haveFreeOrder(first, second) {
    const { overtakes = [] } = { ...this.options.targets[Math.max(first, second) - 1] };
    return overtakes.includes(Math.min(first, second));
  }

  /** @param {number} number */
  creationTime(number) {
    return this.options.targets[number - 1].created ?? start_s + 60 * number;
  }

  /** @type {Sender["timeOf"]} */
  timeOf(number, delivery) {
    const waited_s = 3600 * this._hours + Provider.lastRetryDelay * this._day;
    const shift = number === this._shared && this.options.targets[number - 1].sharedShift;
    const now =
      1000 * (this.creationTime(this._created) + number + waited_s) + 100 * Math.min(delivery, 9);
    return { now, ...(this._day > 0 && { day: this._day }), ...(shift && { shift }) };
  }

  /** @type {Sender["noteStart"]} A duplicate that follows all events comes as late as a retry. */
  noteStart(delay_us, is_duplicate) {
    if (is_duplicate && delay_us > 0) this.noteWait(0, false);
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
  request(ctx, number, remark, options) {
    this._seen.reordering ||= number < this._deliveries.length;
    return super.request(
      ctx,
      number,
      remark || (number === this._shared ? 'same second' : ''),
      options,
    );
  }

  /** @type {Sender["retries"]} */
  retries(number, response, is_retry) {
    this._seen.reordering ||= number < this._created && !is_disturbed(response);
    return super.retries(number, response, is_retry);
  }

  /** @type {OnMessage} */
  Get(ctx, from, fields) {
    const { id, _all, _error } = { ...fields };
    if (_error) throw new Failure(_error);
    const account = this.account(
      this.effects.filter(({ action }) => _all || (id !== '' && action.includes(`/${id}`))),
    );
    return { ...this.options.summaries[account._version - 1][id], ...account };
  }

  /** @type {import('./service.js').Service["Perform"]} */
  Perform(ctx, from, fields) {
    const count = this.record(ctx, { ...fields });
    return '_all' in fields ? this.account(this.effects.slice(0, count)) : undefined;
  }

  /** @param {import('../comparison/ledger.js').Effect[]} effects */
  account(effects) {
    return stripe_account(this.version(), effects);
  }

  version() {
    return Math.max(Math.min(this._created, this.options.summaries.length), 1);
  }
}
