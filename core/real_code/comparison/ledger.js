// What another service remembers: the effects of its calls, their idempotency keys and their quotas.
// The simulator and the reference runs use this file.

/**
 * The calls with one name share a limit, as the refunds of a charge do. A call without an amount takes
 * all that is left.
 * @typedef {{ name: string, limit: number, amount?: number }} Quota
 */
/**
 * @typedef {object} Effect
 * @property {string} action
 * @property {string} id  the arguments
 * @property {Record<string, any>} [_notes]
 * @property {string} [_record]  of the caller's inputs; see inputs.mjs
 * @property {number} [_serial]  for the id of the object that it creates
 * @property {[address: string, body: string]} [_update]  that a later GET of the address sees
 * @property {[name: string, amount: number]} [_used]  of a quota
 */
/**
 * @typedef {object} Obstacles  to a request to Stripe
 * @property {number[]} versions  of the objects, in which the request is refused
 * @property {string} after  it is also refused after this action
 * @property {string} [id]  of the object, if the action does not name it
 */
/** @typedef {{ count?: number, failure?: string }} Result  `count` is the number of effects up to this one */
/** @typedef {{ effects: Effect[], _keys: Map<string, any> }} Ledger */

/** @type {(effects: Effect[], effect: Effect, quota?: Quota) => Result} */
function add_effect(effects, effect, quota) {
  if (!quota) return { count: effects.push(effect) };
  const { name, limit, amount } = quota;
  const left = effects.reduce(
    (rest, { _used }) => (_used?.[0] === name ? rest - _used[1] : rest),
    limit,
  );
  if (left <= 0) return { failure: 'already done' };
  if (Number(amount) > left) return { failure: 'amount too large' };
  return { count: effects.push({ ...effect, _used: [name, amount ?? left] }) };
}

/** @type {(effects: Effect[], obstacles: Obstacles, version: number) => boolean} */
const is_refused = (effects, { versions, after, id }, version) =>
  versions.includes(version) ||
  effects.some((one) => one.action === after && JSON.parse(one.id).id === id);

/** @type {(ledger: Ledger, call: Record<string, any>, version: number) => Result} The first result for a key is repeated. */
export function perform(ledger, call, version) {
  const { action, id, idempotencyKey, _notes, _record, _serial, _quota, _obstacles, _update } =
    call;
  const earlier = ledger._keys.get(idempotencyKey);
  if (earlier)
    return earlier.action === action && earlier.id === id
      ? earlier.result
      : { failure: 'key reused' };
  const effect = {
    action,
    id,
    ...(_notes && { _notes }),
    ...(_record && { _record }),
    ...(_serial && { _serial }),
    ...(_update && { _update }),
  };
  const result =
    _obstacles && is_refused(ledger.effects, { id: undefined, ..._obstacles }, version)
      ? { failure: 'wrong status' }
      : add_effect(ledger.effects, effect, _quota);
  if (idempotencyKey !== undefined) ledger._keys.set(idempotencyKey, { action, id, result });
  return result;
}

/** @type {(effects: Effect[], read: { _address?: string }) => string[] | null} The body of each. */
export const updates_at = (effects, read) =>
  '_address' in read
    ? effects.flatMap((one) =>
        '_update' in one && one._update?.[0] === read._address ? [String(one._update?.[1])] : [],
      )
    : null;

/**
 * The process has Stripe's objects as they are after each event, and needs only the number of the
 * latest event, and the handler's own requests.
 * @type {(version: number, effects: Effect[]) => { _version: number, _updates: unknown[][] }}
 */
export const stripe_account = (version, effects) => ({
  _version: version,
  _updates: effects.map((effect) =>
    '_serial' in effect ? [effect.action, effect.id, effect._serial] : [effect.action, effect.id],
  ),
});
