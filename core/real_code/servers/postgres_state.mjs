// Decides which paths lead to the same state of PostgreSQL: those with the same committed data, the
// same history of each open session, and the same waits between the sessions.
//
// Under read committed, a statement that tests no lock cannot notice what others have not committed.
// Its history therefore has only the statement, its response, and the committed data that it saw.
// A wait adds to the history only if the data changes meanwhile. Until the wait ends, the histories of
// the blockers stand for how far the statement has come.
// Any other session records every step of all sessions, and so does each one if a key is deferrable.
//
// Two orders that SQL does not promise are no part of a state: the physical order of rows, and the
// order in which a statement waits for several holders of a shared lock.

import { hash_of } from './contents.mjs';
import { blockers_of } from './postgres_replay.mjs';

/** @typedef {import('./postgres_effects.mjs').Effect} Effect */
/** @typedef {import('./postgres_replay.mjs').Operation} Operation */
/**
 * @typedef {object} Session
 * @property {number} slot
 * @property {string} history  its hash
 * @property {'idle' | 'paused' | 'waiting' | 'ready'} status  a waiter is ready once it has its lock
 * @property {number[]} blockers  the slots for which it waits now
 * @property {string} [wait]  the hash of the blockers at each wait of the present statement
 * @property {number} earliest_ms  the earliest time that its latest statement can read
 * @property {number} [begin_ms]  the same for its open transaction; it follows from the data in `history`
 * @property {string} text  of its statements and settings
 * @property {string[]} kinds  of its statements
 * @property {boolean} [has_snapshot]  it is in the middle of a statement, or has a cursor
 * @property {number[]} tables  that it may have written
 * @property {string} [payload]  of its latest statement, on the path that stands for the state
 * @property {string} [latest]  the hash of that statement and its outcome
 * @property {number} pauses  of its latest statement
 * @property {import('./postgres_serials.mjs').Draws} [draws]  of its latest statement
 * @property {number} [write_ms]  the time of its latest write that has read the clock
 * @property {number} [transaction_ms]  once its transaction has read the clock
 */
/**
 * @typedef {object} Transition
 * @property {string} id  of the state before it
 * @property {string} data  the hash of the committed data in that state
 * @property {Session[]} sessions  of that state
 * @property {number} index  of the session that acts; the number of sessions stands for a new one
 * @property {Session} session  which acts; its text includes the new statement
 * @property {Operation} operation
 * @property {Operation} [start]  of the statement
 * @property {(session: Session, pattern: RegExp) => boolean} mentions
 */

const sees_others =
  /repeatable\s+read|serializable|skip\s+locked|nowait|pg_try_|pg_locks|pg_stat_|deferrable/i;

/** @type {Omit<Session, 'slot'>} */
export const new_session = {
  history: '',
  status: 'idle',
  blockers: [],
  text: '',
  kinds: [],
  tables: [],
  pauses: 0,
  earliest_ms: 0,
};

/** @param {Session} session */
const key_of = ({ history, wait, status, earliest_ms }) =>
  status === 'idle' ? history : `${history} ${wait} ${status} ${earliest_ms}`;

/** @type {(sessions: Session[]) => string[]} Sessions with equal keys are interchangeable. */
function keys_with_waits(sessions) {
  /** @type {(one: Session, other: Session) => number} */
  const waits_for = (one, other) => Number(one.blockers.includes(other.slot));
  return sessions.map(
    (one) =>
      `${key_of(one)} ${sessions.map((other) => [waits_for(one, other), waits_for(other, one)])}`,
  );
}

/** @type {(transition: Transition, effect: Effect) => Session} */
function acting_session({ id, data, sessions, session, operation, start, mentions }, effect) {
  const { progress, reply } = effect;
  const has_only_begun = session.kinds.every((kind) => kind === 'TransactionStmt');
  const inputs = effect.uses_inputs && start?.inputs;
  const blockers = effect.blockers.get(session.slot) ?? [];
  let { history } = session;
  let wait;
  if (session.status !== 'ready')
    history = hash_of([history, has_only_begun || data, operation.statement]);
  // The response does not say where a deadlock has struck, and a function may even catch the error.
  const may_hide_deadlock =
    sessions.some((one) => one.blockers.includes(session.slot)) &&
    (reply?.error?.code === '40P01' || mentions(session, /\bexception\b[^;]*\bwhen\b/i));
  if (may_hide_deadlock) history = hash_of([history, id]);
  if (progress === 'waiting') {
    // The queue that a waiter joins also depends on what the owner of the row has done to it.
    const chain = blockers_of(effect.blockers, session.slot);
    const holders = sessions.filter(({ slot }) => chain.has(slot));
    wait = hash_of([session.wait, inputs, holders.map(key_of).sort()]);
  } else {
    history = hash_of([history, inputs, operation.outcome]);
  }
  return {
    ...session,
    history,
    wait,
    blockers,
    status: progress === 'ended' ? 'idle' : progress,
    tables: effect.tables,
    write_ms: effect.write_ms,
    begin_ms: reply?.status === 'I' ? undefined : session.begin_ms,
    transaction_ms: reply?.status === 'I' ? undefined : effect.transaction_ms,
    has_snapshot:
      effect.is_unfinished ||
      session.kinds.includes('DeclareCursorStmt') ||
      mentions(session, /refcursor/i),
  };
}

/** @type {(one: Session, own: Session, effect: Effect, changed_data?: string) => Session} */
function other_session(one, own, effect, changed_data) {
  const is_in_wait = one.wait !== undefined;
  // An old snapshot leads to an updated row, but not to an equal one that has been inserted.
  const sees_commit = effect.has_committed && (one.has_snapshot || is_in_wait);
  let { history, status } = one;
  if (sees_commit || (is_in_wait && changed_data))
    history = hash_of([history, one.wait, changed_data, sees_commit && own.history]);
  const blockers = effect.blockers.get(one.slot) ?? [];
  if (status === 'waiting' && blockers.length === 0) status = 'ready';
  return { ...one, history, status, blockers };
}

/**
 * The open sessions after a transition, in an order that does not depend on the path, and their key.
 * @param {Transition} transition
 * @param {Effect} effect
 * @param {string} data  the hash of the committed data after the transition
 */
export function sessions_after(transition, effect, data) {
  const { id, sessions, index, operation, start, mentions } = transition;
  const own = acting_session(transition, effect);
  const changed_data = data === transition.data ? undefined : data;
  const step = [
    id,
    index,
    operation.kind,
    operation.statement,
    operation.serials,
    effect.uses_inputs && start?.inputs,
  ];
  const stays = operation.kind !== 'close' && effect.reply?.is_held !== false;
  const sorted = [...sessions.slice(0, index), own, ...sessions.slice(index + 1)]
    .map((one, was) => ({
      ...(one === own ? own : other_session(one, own, effect, changed_data)),
      ...(mentions(one, sees_others) && { history: hash_of([step, was]) }),
      was,
    }))
    .filter(({ was }) => stays || was !== index)
    .sort((a, b) => (key_of(a) < key_of(b) ? -1 : Number(key_of(a) > key_of(b))));
  const key = keys_with_waits(sorted);
  return { sessions: sorted.map((one, i) => ({ ...one, rank: key.indexOf(key[i]) })), key };
}
