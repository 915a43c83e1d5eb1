// Records the calls that the process makes to another service as effects. core/real_code/process decides
// what a call means, and process_node.js whether it meets a server error.
import { Api } from 'netsplit/parts/api.js';

// The effect of a call happens before the last of these errors, and not with the others.
export const server_errors = [
  '429 Too Many Requests',
  '500 Internal Server Error',
  '500 Internal Server Error after the effect',
];

/**
 * The calls with one name share a limit, as the refunds of a charge do. A call without an amount takes
 * all that is left.
 * @typedef {{ name: string, limit: number, amount?: number }} Quota
 */

export class Service extends Api {
  static reductions = { reads: ['Get', 'Read'] };

  /** @type {OnCall} */
  async Perform(ctx, from, fields) {
    await this.record(ctx, { ...fields });
  }

  // The process has the response, so this call can only fail.
  /** @type {OnRequest} */
  Read(ctx, from, fields) {
    if ('_error' in fields) throw new Failure(fields._error);
    return null;
  }

  // Returns the number of effects up to this one.
  /** @type {(ctx: Context, fields: Record<string, any>) => Promise<number>} */
  async record(ctx, { action, id, idempotencyKey, _error, _notes, _quota }) {
    if (_error && _error !== server_errors.at(-1)) throw new Failure(_error);
    const count = await this.once(ctx, idempotencyKey, { action, id }, () =>
      this.effects.push({
        action,
        id,
        ...(_notes && { _notes }),
        ...(_quota && { _used: [_quota.name, this.take(_quota)] }),
      }),
    );
    if (_error) throw new Failure(_error);
    return count;
  }

  /** @param {Quota} quota */
  take({ name, limit, amount }) {
    const left = this.effects.reduce(
      (rest, { _used }) => (_used?.[0] === name ? rest - _used[1] : rest),
      limit,
    );
    if (left <= 0) throw new Failure('already done');
    if (Number(amount) > left) throw new Failure('amount too large');
    return amount ?? left;
  }

  // The call itself shows its arguments, so an explanation only counts the effects.
  /** @type {typeof Api.publicState} */
  static publicState(service) {
    return Object.fromEntries(
      service.effects.map((/** @type {any} */ { action }) => [
        `calls of ${action}`,
        service.done(action).length,
      ]),
    );
  }
}
