// The usual fix for each cause, by the client that has made the difference. tests/project/fixes_test.mjs
// shows for each of them a handler that gets this advice, and that passes once it follows it.

const keyed_call = (/** @type {string} */ key) =>
  `Make the call on every attempt, with the same arguments and with ${key} that is derived from the event or the order.`;
const if_supported =
  ' Netsplit assumes that the service honours such a key, so check that it does.';
const retried_call =
  'A call cannot be rolled back. Let the client retry, mark the request with repeats: true, ' +
  'and give the call an idempotency key that is derived from the order.';
const ordered_call =
  'Keep this state in your own database, because a call that has timed out can still arrive after a newer one.';
const awaited = 'Await the call before you respond, and let its error become the status 500.';
const own_key =
  'Give each request a key of its own and write it with one SET, instead of changing a shared value.';
const supabase_function = 'Move the writes into one database function, and call it with rpc().';

const no_row_lock = 'A check that finds no row does not stop another request from adding one.';

const calls = {
  handlesReordering: ordered_call,
  reportsFailures: awaited,
  failsCleanly: retried_call,
};

/** @type {Record<string, Record<string, string>>} advice.mjs chooses the entry. */
export const fixes = {
  prisma: {
    handlesDuplicates:
      'Insert the id of the event or request under a unique key, in the same $transaction as the writes, ' +
      'and skip the writes if that id exists.',
    handlesReordering:
      "In one $transaction, first lock the row by updating it, then retrieve the object's current state, " +
      'and store that. Do not order events by their dates, because two can share a second.',
    handlesConcurrency:
      'Let the database decide instead of reading first: use increment, a unique key, or an updateMany ' +
      'with the condition in its where, and check its count.',
    phantom:
      `${no_row_lock} Add a unique key if the rows are equal. Otherwise check and create in one $transaction ` +
      'with the isolationLevel Serializable, and repeat it after the error P2034.',
    reportsFailures: awaited,
    replaced:
      'Store the generated value only if there is none yet, with an updateMany whose where requires null.',
    other: 'Make the writes one $transaction, together with the record that the request is done.',
  },
  sql: {
    handlesDuplicates:
      'In the same transaction as the writes, first insert the id of the event or request under a unique key ' +
      'with ON CONFLICT DO NOTHING, and skip the writes if that inserts no row.',
    handlesReordering:
      "In one transaction, first lock the row with SELECT … FOR UPDATE, then retrieve the object's current state, " +
      'and store that. Do not order events by their dates, because two can share a second.',
    handlesConcurrency:
      'Let the database decide instead of reading first: use a unique key, or an UPDATE with the arithmetic ' +
      'and the condition in it. If you must read first, or the condition is about other rows, first read them ' +
      'with FOR UPDATE, in a transaction. ' +
      'A query that finds no row locks nothing, so lock the parent row before an INSERT.',
    phantom:
      `${no_row_lock} Add a unique or an exclusion constraint, and insert with ON CONFLICT DO NOTHING. ` +
      'Or lock the parent row with FOR UPDATE before the check, in one transaction with the INSERT.',
    reportsFailures: awaited,
    replaced:
      'Store the generated value only if there is none yet, with an UPDATE whose condition requires NULL.',
    other: 'Make the writes one transaction, together with the record that the request is done.',
  },
  supabase: {
    handlesDuplicates:
      `${supabase_function} The function first inserts the id of the event or request under a unique key, ` +
      'and returns if that id exists.',
    handlesReordering:
      "Read a version column, retrieve the object's current state, and update the row only where the version " +
      'is unchanged; respond with 500 if no row matches, and list the version under ignore. Do not order events by their dates, ' +
      'because two can share a second.',
    handlesConcurrency:
      'Let the database decide instead of reading first: put the condition into the update with .eq() and ' +
      'check the rows that .select() returns, or use a database function that reads with FOR UPDATE.',
    reportsFailures:
      'supabase-js returns its errors instead of throwing them. Await each call, check its error, and respond with 500.',
    replaced:
      'Store the generated value only if there is none yet, with .is("column", null) on the update.',
    other: supabase_function,
  },
  redis: {
    handlesReordering:
      "Delete the key instead of storing the event's state, and let its readers retrieve the object's current state.",
    reportsFailures: awaited,
    replaced: 'Store the generated value only if there is none yet, with the option NX.',
    other: own_key,
  },
  stripe: { ...calls, other: keyed_call('an idempotencyKey') },
  fetch: {
    ...calls,
    reportsFailures:
      'fetch() does not throw on the status 429 or 500. Await the call, check response.ok, and respond with 500 if it fails.',
    other: keyed_call('a header Idempotency-Key') + if_supported,
  },
  replacement: { ...calls, other: keyed_call('an option idempotencyKey') + if_supported },
  process: {
    other:
      'Keep the data of a request in local variables or in the database, because requests share the variables of a module.',
  },
};

/** @type {(place: string, store: string) => string} `store` is the client of the tables and of the responses. */
export const client_of = (place, store) =>
  place === 'redis'
    ? place
    : place === 'stripe' || /^[A-Z]+ \/v1\//.test(place)
      ? 'stripe'
      : /^[A-Z]+ .*\(\)$/.test(place)
        ? 'fetch'
        : place.endsWith('()')
          ? 'replacement'
          : store;
