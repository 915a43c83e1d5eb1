// The property "as if each request ran once", as one property for each cause, so that `verify` shows
// an example of each. comparison/judge.mjs compares the end of a run with the reference runs.
import { ask } from './recorded.js';

/**
 * @typedef {object} Survey  what the loader has learnt from runs without faults
 * @property {string} [refusal]  why the handler cannot be tested
 * @property {boolean} [has_intervals]  that may write
 * @property {[kind: any, text: string][]} remarks
 */

/** @type {(parts: Record<string, any>, sender: any, has_intervals?: boolean) => import('../comparison/judge.mjs').Question} */
const question_about = ({ db, redis, stripe, services }, sender, has_intervals) => {
  const { start, later_ms } = sender.variation();
  return {
    run: {
      data: db && (db.disk._has_started ? db.disk.data : (start ?? db.disk.data)),
      redis: redis?.state,
      stripe: stripe?.effects ?? [],
      services: services?.effects ?? [],
      keys: has_intervals
        ? { stripe: [...(stripe?.disk._keys ?? [])], services: [...(services?.disk._keys ?? [])] }
        : undefined,
      responses: 'responses' in sender ? sender.responses : {},
      records: [...(db?.disk._records ?? []), ...(redis?._records ?? []), ...sender._records],
      deliveries: sender._deliveries.map((/** @type {number} */ count) => Math.min(count, 2)),
    },
    history: {
      created: 0,
      shared: 0,
      day: 0,
      ...sender.history(),
      after: sender._after,
      has_expiry: Boolean(redis?._is_used_after_expiry),
      has_failure: sender._seen.failure,
      start,
      later_ms,
    },
    seen: { ...sender._seen, irregular: sender._irregularities > 0 },
    is_shared: sender.options.process === 'shared',
  };
};

/**
 * @param {string} name  of the sender's node
 * @param {string[]} causes
 * @param {Survey} survey
 * @returns {Record<string, (world: World) => any>}
 */
export const app_properties = (name, causes, { refusal, remarks, has_intervals }) => {
  /** @type {(cause: string) => string} Only requests that repeat have all causes. */
  const listed = (cause) => (causes.includes(cause) ? cause : 'failsCleanly');

  /** @type {(world: World, cause: string) => any} */
  const witness_of = (world, cause) => {
    if (refusal) netsplitHost.refuse(refusal);
    const parts = /** @type {Record<string, any>} */ ({ ...world.parts });
    const sender = parts[name];
    if (sender._pending.length > 0) {
      const request = `${name === 'users' ? 'Request' : 'Event'} ${sender._pending[0]}`;
      return (
        cause === listed('recoversOnRetry') && `${request} is retried for ever, and never succeeds.`
      );
    }
    const { process, irregularities } = sender.options;
    netsplitHost.remark(
      process === 'fresh' ? 'fresh_process' : 'long_lived_process',
      String(irregularities),
    );
    for (const [kind, text] of remarks) netsplitHost.remark(kind, text);
    /** @type {import('../comparison/judge.mjs').Answer} */
    const found = ask('judge', question_about(parts, sender, has_intervals));
    if (found.cause && listed(found.cause) === cause) return found.witness;
    if (found.hidden.map(listed).includes(cause))
      netsplitHost.remark(
        'masked_cause',
        cause.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
      );
    return undefined;
  };
  return Object.fromEntries(
    causes.map((cause) => [cause, (world) => witness_of(world, cause) || undefined]),
  );
};
