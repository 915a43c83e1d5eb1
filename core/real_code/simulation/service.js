// Records the calls that the process makes to another service as effects. core/real_code/process decides
// what a call means, and process_node.js whether it meets a server error.
import { Api } from 'netsplit/parts/api.js';
import { perform, updates_at } from '../comparison/ledger.js';

// The effect of a call happens before the last of these errors, and not with the others.
export const server_errors = [
  '429 Too Many Requests',
  '500 Internal Server Error',
  '500 Internal Server Error after the effect',
];

export class Service extends Api {
  static reductions = { reads: ['Get', 'Read'] };

  /** @type {(ctx: Context, from: unknown, fields: Record<string, any>) => any} */
  Perform(ctx, from, fields) {
    this.record(ctx, { ...fields });
  }

  // The process has the response, and needs only the updates of that address.
  /** @type {OnRequest} */
  Read(ctx, from, fields) {
    if ('_error' in fields) throw new Failure(fields._error);
    return updates_at(this.effects, fields);
  }

  // The number of the latest state of the service's objects.
  version() {
    return 1;
  }

  // Returns the number of effects up to this one.
  /** @type {(ctx: Context, fields: Record<string, any>) => number} */
  record(ctx, fields) {
    const { _error } = fields;
    if (_error && _error !== server_errors.at(-1)) throw new Failure(_error);
    const { count = 0, failure = _error } = perform(this.disk, fields, this.version());
    if (failure === 'key reused') netsplitHost.remark('reused_key', ctx.self.name);
    if (failure) throw new Failure(failure);
    return count;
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
