// Type declarations of the Netsplit protocol API, for completion and type checking in editors.
/// <reference lib="es2023" />

/** A number of microseconds, or a string such as "5s", "250ms" or "1min". */
type Duration = number | string;

/** A node in the network. Compare nodes with `===`. */
interface NetworkNode {
  readonly name: string;
  readonly id: number;
}

/** A token, epoch or log index: an integer that the lab displays according to its type. Compare with `<` and `===`. */
interface Counted {
  readonly value: number;
  next(): this;
  previous(): this;
  valueOf(): number;
}
/** Creates a token: a unique, increasing number, such as a fencing token or a version. */
declare function token(value: number): Counted;
/** Creates an epoch: the number of a leadership period, such as a Raft term or a Paxos ballot. */
declare function epoch(value: number): Counted;
/** Creates a log index. The first entry has index 1. */
declare function logIndex(value: number): Counted;

interface OwnedLock {
  owner: any;
  readonly held: boolean;
  heldBy(who: any): boolean;
  /** Acquires the lock for `who`. Returns false if another owner holds the lock. */
  take(who: any): boolean;
  release(who: any): void;
}
declare function lock(): OwnedLock;

interface Log<Entry = any> {
  readonly entries: Entry[];
  readonly dropped: Counted;
  readonly empty: boolean;
  first(): Counted;
  last(): Counted;
  has(index: Counted): boolean;
  get(index: Counted): Entry;
  append(entry: Entry): Counted;
  /** Truncates the log by removing every entry after `index`. */
  cutAfter(index: Counted): void;
  /** Compacts the log by removing every entry up to and including `index`, for example after a snapshot. */
  dropThrough(index: Counted): void;
}
declare function log<Entry = any>(): Log<Entry>;

/** Compares two values by content (deep equality). In contrast, `===` compares arrays and objects by identity. */
declare function equal(a: unknown, b: unknown): boolean;
/** Returns a 53-bit integer hash of a value. The hash is the same in every run and on every platform. */
declare function hash(value: unknown): number;
/** Returns a deep copy of data. */
declare function structuredClone<Value>(value: Value): Value;

interface Console {
  /** Prints the values. Output from a handler is shown with the event that called the handler. */
  log(...values: any[]): void;
}
declare var console: Console;

declare var crypto: {
  /** Returns a UUID that no node has returned before. Like `Date.now()`, it works only in a handler. */
  randomUUID(): string;
};
/** Calls the function after this many milliseconds of the node's clock, unless the node crashes first. */
declare function setTimeout(callback: (...values: any[]) => unknown, milliseconds?: number, ...values: any[]): object;
/** Cancels the timer for which `setTimeout` has returned this object. */
declare function clearTimeout(timer: object | null | undefined): void;
/** Calls the function again and again. Unlike `ctx.every`, it does not wait until the previous run has ended. */
declare function setInterval(callback: (...values: any[]) => unknown, milliseconds?: number, ...values: any[]): object;
/** Cancels the timer for which `setInterval` has returned this object. */
declare function clearInterval(timer: object | null | undefined): void;

/** A role: an exported class whose fields are a node's state and whose methods are its handlers. */
type Role<State = object> = new () => State;
type Outcome = "ok" | "failed" | "unknown";

/** A message handler: a method with the same name as the message. `Fields` is the type of the message's fields. */
type OnMessage<Fields = any> = (ctx: Context, from: NetworkNode, message: Fields) => void;
/** A handler for a timer or request whose fields have the type `Fields`. Use plain `On` for `start`, `restart` and other handlers without fields. */
type On<Fields = void> = (ctx: Context, fields: Fields) => void;

/** A part's message handler that is not async. Its result is the reply. */
type OnRequest<Fields = any> = (ctx: Context, from: NetworkNode, message: Fields) => any;
/** An async message handler. Its result is the reply. */
type OnCall<Fields = any> = (ctx: Context, from: NetworkNode, message: Fields) => Promise<any>;
/** An async handler for a timer or request. Use plain `OnAsync` for `start` and `restart`. */
type OnAsync<Fields = void> = (ctx: Context, fields: Fields) => Promise<void>;

/** A call has failed or timed out. Throw one to refuse a request. It exists in scripts that use async or import, like the functions that follow. */
declare class Failure extends Error {
  constructor(code: string, options?: { unknown?: boolean; cause?: unknown });
  /** "timeout", or the code that the receiver threw. */
  readonly code: string;
  /** Whether the call may have taken effect, or may still take effect. */
  readonly unknown: boolean;
}
/** Converts a duration to microseconds. */
declare function microseconds(time: Duration): number;
/** Returns a copy of the options, or throws if they have a key that `names` lacks. `what` names their function in the error. */
declare function checkedOptions(what: string, options: unknown, names: string[]): Record<string, any>;
/** Returns a deep copy in which, as in JSON, undefined fields are omitted and undefined elements are null. */
declare function withoutUndefined(value: any): any;
/** Tells `verify` that a property's helper exists, or whether its selector has found any data. A selector that never does leaves the property untested. */
declare function noteSelector(name: string, hasData?: boolean): void;
/** Prints a warning, at the script's line that is running, or else at the first occurrence of `word`. */
declare function noteMistake(text: string, word?: string): void;
/** Used by `asIfOnce` and by "netsplit/app". A design needs none of it. */
declare const netsplitHost: {
  /** What the loader has learnt about the project, as JSON. */
  project: string;
  /** The variant of the reference run that this is, if it is one. */
  referenceRun: "early" | "other" | "late" | null;
  /** Returns the JSON with which one of the project's programs answers. Its name begins the question. */
  ask(question: string): string;
  /** In a finding that 0.6.0 has saved, returns what the process does after the last of these events. */
  runProcess(events: string[]): string;
  /** Makes the verdict "not tested", for this reason. */
  refuse(reason: string): never;
  /** Returns what the running property reports at the end of a reference run. */
  referenceOutcome(key: string): string;
  /** Calls the function only if no result is known for this key. */
  remembered(key: string, compute: () => string): string;
  /** Adds a line to the report. Remark in core/search/threads/probe.h explains the kinds. */
  remark(kind: "masked_cause" | "no_effect" | "fresh_process" | "long_lived_process" | "assumption" | "reused_key" | "no_proof" | "expected_code" | "reached_code", text: string): void;
  /** Returns the id of each effect that has this action. */
  idsOfAction(effects: readonly any[], action: string): any[];
  /** Returns the index of the first wanted value that is not in the list exactly once, or -1. The result is undefined if that depends on a value other than a number or a string. */
  firstNotOnce(wanted: unknown[], list: unknown[]): number | undefined;
  /** Writes a value as a card shows it, such as `rider=1, seats=[2, 3]`. */
  plain(value: any, depth?: number): string;
};
/** Tells `verify` that this run depends on a simplification of a built-in part, which `verify` then lifts, or lists under "Not modelled". */
declare function noteSimplification(name: string): void;
/** Tells an explanation that this timer releases a message which a part has never delivered. */
declare function noteDelayEnded(): void;
/** Whether a timer has resumed this handler. A part uses it to tell the timeout of its own call from a timeout that the callee has passed on. */
declare function resumedByTimer(): boolean;
/** Records that the design reads a table or column, or that it exists. A name that is read, and exists in no run, gets a warning. */
declare function noteSchema(kind: "table" | "column", name: string, exists?: boolean): void;
/** Returns a copy of a row. Reading a column that the copy lacks calls `noteSchema`, or throws if the table's columns are declared. */
declare function watchedRow(row: TableRow, isDeclared: boolean): TableRow;

interface Timeout {
  /** How long to wait for the reply: by default 1 s for a part, and 3 s for a service. */
  timeout?: Duration;
}
interface RetryOptions {
  /** The default is 3. */
  attempts?: number;
  /** The first delay, 500 ms by default. It doubles each time, up to 16 times its length. */
  backoff?: Duration;
  /** Which failures to retry. By default, those with an unknown outcome. */
  when?(failure: Failure): boolean;
}
interface CallOptions {
  /** How long to wait for the response: a duration, or a range [min, max] for a random delay. */
  timeout: Duration | [Duration, Duration];
  /** The name of the method that runs if no response arrives in time. */
  onTimeout: string;
  /** Any serializable value. The value stays on the caller, which gets a copy back when the call ends. */
  context?: unknown;
}
/** A call that has ended: its receiver, the fields of its request, and its `context` option (null by default). */
interface Call<Request = any, Saved = any> {
  readonly to: NetworkNode | null;
  readonly request: Request;
  readonly context: Saved;
}
/** A handler for a message that `ctx.reply` sends. For the handler of a call's timeout, use `On<Call>`. */
type OnReply<Fields = any, Request = any, Saved = any> = (ctx: Context, from: NetworkNode, message: Fields, call: Call<Request, Saved>) => void;

/** The API available to a handler. A handler runs atomically, at a single instant of simulated time. */
interface Context {
  readonly self: NetworkNode;
  readonly nodeCount: number;
  /** The parameter values of this run. Durations are in microseconds, flags are booleans, and choices are strings. */
  readonly parameters: any;

  /** Sends a message to one node or to every node in an array. Does nothing if `to` is null. */
  send(to: NetworkNode | null | readonly NetworkNode[], message: string, fields?: object): void;
  /** Starts a timer that calls the method named `timer` after `time`, or after a random delay in the range [min, max]. Replaces a running timer with the same name and fields. */
  after(time: Duration | [Duration, Duration], timer: string, fields?: object): void;
  /** Cancels the running timer with this name and these fields. */
  cancel(timer: string, fields?: object): void;
  /** Sends a request, as a separate call to each node if `to` is an array. Either the handler of the response or the `onTimeout` method then runs, once, with the `Call` as its last argument. */
  call(to: NetworkNode | null | readonly NetworkNode[], message: string, fields: object, options: CallOptions): void;
  /** Calls a handler on a node, and returns its reply. Throws a Failure if the handler fails or the call times out. */
  call(to: NetworkNode | string | null, message: string, fields?: object, options?: Timeout): Promise<any>;
  /** Waits for `time`, or for a random time in the range [min, max]. */
  sleep(time: Duration | [Duration, Duration]): Promise<void>;
  /** Waits until the condition is true. It is tested after each handler of this node. */
  until(condition: () => unknown): Promise<void>;
  /** Runs `task` in the background until the node crashes, and waits for `interval` before each run. A Failure ends only the current run. */
  every(interval: Duration | [Duration, Duration], task: () => unknown): void;
  /** Repeats `attempt`, with exponential backoff, while it fails with an unknown outcome. */
  retry<Result>(attempt: () => Result | Promise<Result>, options?: RetryOptions): Promise<Result>;
  /** Returns the first `count` results of the calls. Throws a Failure when too many have failed. */
  quorum<Result>(count: number, calls: Promise<Result>[]): Promise<Result[]>;
  /** A handle for each key of the scenario's nodes. */
  readonly parts: Handles;
  /** Returns the instances of each service that has a handler for the message. */
  handlersOf(message: string): NetworkNode[][];
  /** Sends the response to the request that this handler is handling, or to `request`, a message that an earlier handler saved. */
  reply(message: string, fields?: object, request?: object): void;

  /** Returns an integer from 0 to n - 1. A simulation picks one at random; the model checker explores all of them. */
  choose(n: number): number;
  /** Returns true with the given probability, which is a string such as "10%" or a number in parts per million. */
  chance(probability: number | string): boolean;
  /** Returns a new string, such as "shop-3", that no node has returned before, even before a crash. */
  uniqueId(): string;
  /** Keeps the node busy for `time`. Messages sent after this call leave when the work is done. */
  work(time: Duration): void;
  /** Makes `disk`, as this handler leaves it, durable before the handler's messages are sent. Needed only under the `unsynced_writes` fault. */
  sync(): void;

  /** Reads the node's monotonic clock, in microseconds. */
  clock(): number;
  /** Reads the node's wall clock, in microseconds. */
  wallClock(): number;

  /** Returns the first node with this role, or null if there is none. */
  first(role: Role): NetworkNode | null;
  /** Returns every node with this role, in order. */
  all(role: Role): NetworkNode[];
  /** Returns every node with this role except the current node. */
  others(role: Role): NetworkNode[];
  /** Returns the node with this `id`, or null if `id` is outside the range 0 to nodeCount - 1. */
  node(id: number): NetworkNode | null;

  /** Records the start of a client operation in the history. Returns the operation's number, for `complete`. */
  invoke(name: string, of?: { key?: number; value?: any; expected?: any }): number;
  /** Records the end of a client operation. Use "unknown" if the client cannot tell whether the operation took effect. */
  complete(operation: number, outcome: Outcome, result?: any): void;
  /** Records that the client's operation on `key` takes effect now, whether or not the client finds out. */
  tookEffect(client: NetworkNode, key: number): void;
  /** Records a fact (a history variable). Facts are stored outside the nodes and survive crashes. Properties can read facts; handlers cannot. */
  establish(fact: string, key: any, value?: any, node?: NetworkNode): void;
}

/** A read-only view of a node, as a property sees it. The view has these fields and the fields of the node's role. */
interface SeenNode {
  readonly name: string;
  readonly id: number;
  readonly node: NetworkNode;
  readonly condition: "up" | "paused" | "down" | "absent";
}
type Seen<State> = Readonly<State> & SeenNode;
interface SeenOperation {
  readonly client: NetworkNode;
  /** The number that `ctx.invoke` returned. Each client numbers its own operations. */
  readonly number: number;
  readonly name: string;
  readonly key: number;
  readonly value: any;
  readonly expected: any;
  readonly outcome: Outcome | "pending";
  readonly result: any;
  /** The operation's start time. In the model checker, `begun` and `ended` only order operations: `a.ended < b.begun` means that a completed before b started. */
  readonly begun: number;
  readonly ended: number | null;
  readonly effects: number;
}
interface Fact {
  readonly key: number;
  readonly value: number;
  readonly node: NetworkNode | null;
  /** The node that first established the fact. The model checker does not track this, and reports a property that depends on it as not checked. */
  readonly by: NetworkNode | null;
  /** The time at which the fact was first established, in microseconds. The model checker does not track this. */
  readonly establishedAt: number | null;
}
interface World {
  readonly nodeCount: number;
  readonly parameters: any;
  readonly now: number;
  readonly history: readonly SeenOperation[];
  /** The node, or the array of nodes, for each key of the scenario's nodes. */
  readonly parts: SeenParts;
  all<State>(role: Role<State>): Seen<State>[];
  first<State>(role: Role<State>): Seen<State> | null;
  node(which: NetworkNode | number): SeenNode & { readonly [field: string]: any };
  /** Returns the facts with this name, sorted by key, value and node. */
  facts(name: string): readonly Fact[];
  /** Returns a witness if two different facts with this name have the same key. `words` describes the conflict. */
  neverTwo(name: string, words: (first: Fact, second: Fact) => string): { why: string } | undefined;
  /** Returns the in-flight messages with this name, including their fields. */
  messages(name: string): readonly any[];
  /** Returns the last handler calls (at most 200), oldest first, each with the node's state after the call. Only views can use this method. */
  recentSteps(): readonly { readonly event: number; readonly state: SeenNode & { readonly [field: string]: any } }[];
}

/** A sentence that explains a violation or a reached state, optionally with the nodes involved. */
type Witness = string | { why: string; nodes?: readonly (NetworkNode | SeenNode | null)[] };
/**
 * A safety (`always`) or liveness (`eventually`) property returns a witness when it is violated. A reachability (`sometimes`) property returns a witness when its state is reached.
 * Alternatively, write `{ holds }` with a predicate that returns true when the property holds.
 */
type Properties = Record<string, ((world: World) => Witness | false | null | void) | { holds: (world: World) => boolean }>;
type Measure = (world: World) => number;
type Budgets = Record<string, {
  limit: Duration | Measure;
  measure: (world: World) => number | { value: number; why: string };
}>;
type Meters = Record<string, Measure | { unit: "count" | "time" | "bytes" | "ppm"; measure: Measure }>;
/** A stopwatch adds up the time during which its function returns true for a node. Use `node instanceof Server` to test the node's role. */
type Stopwatches = Record<string, (world: World, node: SeenNode) => boolean>;
/** The type of the `operations` export, which describes the operations that clients start with `ctx.invoke`. */
interface Operations {
  /** Returns a short description of the operation. */
  describe?(operation: SeenOperation): string;
  /** Returns a description of the response, if the response says more than OK. */
  describeAnswer?(operation: SeenOperation): string;
  /** Set to true if an operation's `value` is a node, so that symmetry reduction renames it. */
  valueIsNode?: boolean;
}

/** A status is drawn as a colour and an icon: a tick for good, an exclamation mark for warning, and a cross for bad. */
type Status = "plain" | "muted" | "good" | "warning" | "bad";
/** A cell in a view. Numbers must be integers, times are in microseconds, and a node is shown by its name. */
type Cell = string | number | NetworkNode | ({ status?: Status } & (
  | { text: string | number }
  /** On a card, `text` labels a token or a countdown. */
  | { token: number; text?: string }
  | { bar: number; of: number; text?: string }
  | { countdown: number; of: number; text?: string }
  /** A log or queue entry, coloured by its term. An uncommitted entry has a dashed outline. */
  | { term: number; text?: string | number; committed?: boolean }
  | { vector: readonly number[] }
  | { time: number }
  | { offset: number }
  /** A text that is struck through. */
  | { removed: string }));
/** The state that is drawn inside a node. */
interface ViewCard {
  node: NetworkNode;
  /** Drawn large. A `time` is drawn as a clock face. */
  value?: Cell;
  /** One below the other. If they do not all fit, the earliest plain items are left out. */
  items?: readonly Cell[];
  /** The room for items, from 0 to 8 lines. Defaults to 3 if there are `items`. */
  lines?: number;
  /** Drawn in a hexagon beside the node's name. */
  token?: number;
}
interface ViewRow {
  /** Defaults to the name of `node`. */
  label?: string | number;
  node?: NetworkNode;
  cells?: readonly Cell[];
  status?: Status;
  /** A short note, shown beside a log or below a queue, a tree or a member of a ring or a set. */
  note?: string;
  /** In a table: separates this row from the rows above it. In steps: shows the first cell in large type beside the steps. */
  total?: boolean;
  /** In a log: the index of the first cell. Defaults to 1. */
  firstIndex?: number;
  /** In a log: labelled pointers at entries, such as the position of a reader. */
  cursors?: readonly { index: number; label?: string; status?: Status }[];
  /** In steps: these steps undo those of the row above, and run leftwards from its first bad step. */
  backward?: boolean;
  /** In a plot: the current value. */
  value?: number;
  /** In a plot: draws the value's increase per second instead of the value. */
  perSecond?: boolean;
  /** In a plot: draws the value as a dashed reference line. */
  limit?: boolean;
}
interface ProtocolView {
  kind: "table" | "queue" | "log" | "tree" | "ring" | "clocks" | "plot" | "steps" | "sets";
  title: string;
  /** Makes the view optional. A scenario selects optional views by name in its "views" key. */
  name?: string;
  owner?: NetworkNode;
  /** In a table: the column headings. The first heading is for the row labels. */
  columns?: readonly string[];
  rows: readonly ViewRow[];
  note?: string;
  noteStatus?: Status;
  unit?: "count" | "time" | "bytes" | "ppm";
  /** In a ring: the label of the key. */
  key?: string;
  /** In a ring: the row before which the key lies. */
  keyBefore?: number;
  /** In sets: labelled outlines. `rows` holds the indexes of the members, counted from 0. */
  groups?: readonly { label?: string; rows: readonly number[]; status?: Status }[];
}
/** The outcome of an event from `world.recentSteps()`. A bad mark reports a violation, and a good mark a violation that was prevented. */
interface ViewMark { event: number; label: string; status?: Status; sentence?: string }
/** A period on a node's line, in microseconds of true time. It lasts while `to` is missing. A bad bar reports that the node is blocked. */
interface ViewBar { node: NetworkNode; from: number; to?: number; label: string; status?: Status; sentence?: string }
/** Returns the views of the current state, with the most important view first. */
type Views = (world: World) => readonly (
  | ProtocolView
  /** Cards for some or all of the nodes. */
  | { cards: readonly ViewCard[]; name?: string; calls?: boolean }
  /** Marks the leader, whose card gets a heavy blue frame. */
  | { leader: NetworkNode }
  /** Declares a part of `disk` that `restart` deliberately discards, such as `{ role: "Server", unsaved: "disk.votedFor" }`. */
  | { role: string; unsaved: string }
  /** Logical timestamps for events from `world.recentSteps()`. The messages named in `onMessages` show their sender's timestamp. */
  | { stamps: readonly { event: number; clock: Cell | readonly number[] }[]; onMessages?: readonly string[]; cut?: boolean; name?: string }
  /** Marks and bars for the space-time diagram. */
  | { marks?: readonly ViewMark[]; bars?: readonly ViewBar[]; name?: string }
  /** Declares that the protocol has its own logical clocks, so the lab hides the simulator's logical clocks. */
  | { ownLogicalClocks: boolean })[];

// --- netsplit/parts: see docs/parts.md ---

type Key = string | number;
/** The usual names have types. Any other key of the scenario's nodes works too. */
interface Handles {
  readonly cache: CacheHandle;
  readonly db: DatabaseHandle;
  readonly queue: QueueHandle;
  readonly topic: TopicHandle;
  readonly locks: LocksHandle;
  readonly bucket: ObjectStoreHandle;
  readonly payments: PaymentsHandle;
  readonly email: EmailHandle;
  readonly [name: string]: any;
}
type IfValue = { /** Changes the key only if it holds this value. */ ifValue?: unknown };
interface CacheHandle {
  /** Returns the value, or null. */
  get(key: Key, options?: Timeout): Promise<any>;
  /** Returns false if `ifAbsent` is set and the key exists, or if the key does not hold `ifValue`. Without `ttl`, the key no longer expires. */
  set(key: Key, value: unknown, options?: Timeout & IfValue & {
    /** The key expires after this time. */ ttl?: Duration;
    /** Sets the key only if it does not exist. */ ifAbsent?: boolean;
    /** Sets the key only if it exists. */ ifPresent?: boolean;
  }): Promise<boolean>;
  /** Returns the new value. A missing key counts as 0. In the same step, `ttl` gives the key an expiry if it has none. */
  increment(key: Key, by?: number, options?: Timeout & { /** The expiry of a key that has none. */ ttl?: Duration }): Promise<number>;
  /** Sets the key's expiry. With `ifValue`, only if the key has that value. */
  expire(key: Key, ttl: Duration, options?: Timeout & IfValue): Promise<boolean>;
  /** Deletes the key. With `ifValue`, only if the key has that value. */
  delete(key: Key, options?: Timeout & IfValue): Promise<boolean>;
}
type TableRow = { id: any; [column: string]: any };
/** An id, an array of ids, or for each column a value or a condition: { above }, { below }, { atLeast }, { atMost }, { in } or { not }. */
type Where = Key | Record<string, any>;
type ReadOptions = Timeout & {
  /** Locks the returned rows until the transaction ends. */ forUpdate?: boolean;
  /** Omits locked rows instead of waiting for them. Needs `forUpdate`. */ skipLocked?: boolean;
  /** Reads from the replica, which may lag. */ replica?: boolean;
  /** Makes the replica wait until it has reached this `db.position()`. */ after?: number;
};
/** A column, such as "id" or "priority desc", or an array of them. */
type OrderBy = string | string[];
type SelectOptions = ReadOptions & {
  /** A column, such as "priority desc", or an array of them. */ orderBy?: OrderBy;
  /** The maximum number of rows. */ limit?: number;
  /** The number of rows to skip first. */ offset?: number;
};
type Isolation = "read committed" | "snapshot" | "repeatable read" | "serializable";
interface Statements {
  /** Returns the row, or null. */
  get(table: string, id: Key, options?: ReadOptions): Promise<any>;
  /** Returns the matching rows, ordered by `orderBy` and then by id. `skipLocked` needs `forUpdate`. */
  select(table: string, where?: Where, options?: SelectOptions): Promise<TableRow[]>;
  /** Returns the row's id, or null if a conflict was ignored. Otherwise a conflict fails with "duplicate key". */
  insert(table: string, row: object, options?: Timeout & { /** Handles a duplicate key instead of failing. */ onConflict?: "ignore" | "update" }): Promise<Key | null>;
  /** Returns the number of changed rows. A change is a value, or { add: n }. */
  update(table: string, where: Where, changes: object, options?: Timeout): Promise<number>;
  /** Returns the number of deleted rows. */
  delete(table: string, where: Where, options?: Timeout): Promise<number>;
}
interface DatabaseHandle extends Statements {
  /** Runs the function in a transaction, and commits. An exception rolls the transaction back. */
  transaction<Result>(body: (tx: Statements) => Promise<Result>, options?: Timeout & { /** Overrides the database's isolation level. */ isolation?: Isolation }): Promise<Result>;
  /** Returns the position of the latest commit, for a read from the replica with `after`. */
  position(options?: Timeout): Promise<number>;
}
/** The fields of a message that a queue delivers. */
type Delivery<Body = any> = { body: Body; receipt: string };
interface QueueHandle {
  /** Delivers { body, receipt } to a service's handler named `message`, until the message is deleted. */
  send(message: string, body: unknown, options?: Timeout & {
    /** Delays the delivery. A FIFO queue takes no delay. */ delay?: Duration;
    /** A FIFO queue delivers the messages of a group in order. A standard queue accepts a group, but does not order it. */ group?: Key;
    /** A FIFO queue discards a message whose id it has seen in the last five minutes. */ deduplicationId?: Key;
  }): Promise<void>;
  /** Deletes the message. An old receipt may not delete it. */
  delete(receipt: string, options?: Timeout): Promise<void>;
  /** Hides the message for `duration` from now. */
  extend(receipt: string, duration: Duration, options?: Timeout): Promise<void>;
  /** Moves the dead letters back, as new messages. */
  redrive(options?: Timeout): Promise<void>;
}
type TopicRecord = { partition: number; offset: number; value: any; _owner?: unknown };
interface TopicHandle {
  /** Appends a value, or an array of values. Each service's handler named `message` gets { records }. */
  append(message: string, value: unknown, options?: Timeout & { /** Records with the same key share a partition. */ partitionKey?: Key }): Promise<{ partition: number; offset: number }>;
  /** Commits this record and all earlier records of its partition. */
  commit(record: TopicRecord, options?: Timeout): Promise<void>;
}
type Lease = { name: Key; token: number };
interface LocksHandle {
  /** Returns a lease with a fencing token, or null if the lock is held. */
  acquire(name: Key, options?: Timeout & { /** The lease expires after this time. */ ttl?: Duration }): Promise<Lease | null>;
  /** Returns whether the lease was still valid. */
  renew(lease: Lease, options?: Timeout): Promise<boolean>;
  /** Returns whether the lease was still valid. */
  release(lease: Lease, options?: Timeout): Promise<boolean>;
}
type IfMatch = { /** Changes the object only if it has this ETag. */ ifMatch?: string | null };
interface ObjectStoreHandle {
  /** Stores the object. Fails with "precondition failed" if `ifNoneMatch` is "*" and the key exists, or if `ifMatch` is not the object's ETag. */
  put(key: Key, body: unknown, options?: Timeout & IfMatch & { /** Writes only if the key does not exist. */ ifNoneMatch?: "*" }): Promise<{ etag: string }>;
  /** Returns the object, or null. */
  get(key: Key, options?: Timeout): Promise<{ body: any; etag: string } | null>;
  /** Deletes the object. Without `ifMatch`, deleting a missing object succeeds. */
  delete(key: Key, options?: Timeout & IfMatch): Promise<void>;
  /** Returns the keys that begin with the prefix, in order. */
  list(prefix?: string, options?: Timeout & { /** Lists only later keys. */ startAfter?: string; /** The maximum number of keys. */ limit?: number }): Promise<string[]>;
}
type Idempotent = Timeout & {
  /** A repeated key returns the first response, and has no second effect. */ idempotencyKey?: Key | null;
};
interface ApiHandle {
  /** Has an effect that cannot be undone. */
  perform(action: string, id: Key, fields?: object, options?: Idempotent): Promise<any>;
  /** Creates or changes an object that the provider keeps. */
  put(id: Key, fields: object, options?: Idempotent): Promise<any>;
  /** Returns the provider's object, or null. */
  get(id: Key, options?: Timeout): Promise<any>;
}
interface PaymentsHandle extends ApiHandle {
  /** Charges the order. A repeated idempotency key returns the first response. */
  charge(order: Key, amount: number, options?: Idempotent): Promise<any>;
  /** Refunds at most what was charged. */
  refund(order: Key, amount: number, options?: Idempotent): Promise<any>;
}
interface EmailHandle extends ApiHandle {
  /** Sends an email, which cannot be undone. */
  send(to: Key, options?: Idempotent): Promise<any>;
}

interface SeenClient {
  /** The `n` of each call that succeeded. */ readonly confirmed: number[];
  /** The `n` of each call that failed. */ readonly refused: number[];
  /** The `n` of each call that ended with an unknown outcome. */ readonly unknown: number[];
  /** The value that `call` returned, by `n`. */ readonly results: Record<number, any>;
}
interface SeenDatabase {
  /** Returns the committed rows. */ rows(table: string): TableRow[];
  /** Returns one committed row. */ row(table: string, id: Key): any;
}
interface SeenCache {
  /** Returns the key's value. */ value(key: Key): any;
  /** Returns whether the key exists and has a ttl. */ expires(key: Key): boolean;
  /** The entries, whose keys are strings. */ readonly entries: Map<string, any>;
}
interface SeenQueue {
  /** The bodies of the stored messages. */ readonly messages: any[];
  /** The bodies of the dead letters. */ readonly dead: any[];
}
interface SeenTopic { /** The appended records. */ readonly records: TopicRecord[] }
interface SeenLocks { /** Returns the node that holds the lock, or null. */ holder(name: Key): NetworkNode | null }
interface SeenObjectStore {
  /** The keys of the stored objects. */ readonly keys: string[];
  /** Returns the object's body, or null. */ object(key: Key): any;
}
interface SeenApi {
  /** The effects that have happened. */ readonly effects: any[];
  /** Returns the id of each effect of this action. */ done(action: string): Key[];
  /** Returns the object that the provider keeps. */ object(id: Key): any;
}
interface SeenPayments extends SeenApi {
  /** The order of each charge. */ readonly charged: Key[];
  /** The order of each refund. */ readonly refunded: Key[];
  /** Returns the amount that was charged and not refunded. */ net(order: Key): number;
}
interface SeenEmail extends SeenApi { /** The recipient of each email. */ readonly sent: Key[] }
/** The inspection members of all parts. A node has those of its own part, and a service has its fields. */
interface SeenPart extends SeenNode, SeenClient, SeenDatabase, SeenCache, SeenQueue, SeenTopic, SeenLocks, SeenObjectStore, SeenPayments, SeenEmail {
  readonly [field: string]: any;
}
type SeenParts = Readonly<Record<string, SeenPart & readonly SeenPart[]>>;
type Selector<Value> = (parts: SeenParts) => Value;

/** What a part's `connect` gets. `call` reaches the part's node. */
interface Link {
  readonly name: string;
  readonly ctx: Context;
  call(message: string, fields?: object, options?: Timeout): Promise<any>;
}

declare module "netsplit/parts" {
  /** The base class for a part of your own. */
  export class Part {
    static options: Record<string, any>;
    static choices: Record<string, unknown[]>;
    static stated: string[];
    static crashes: boolean;
    static timeouts: string[];
    /** What the model checker may assume of a built-in part. */
    static reductions: Record<string, unknown>;
    /** Returns the part with other options. */
    static with(options: Record<string, any>): typeof Part;
    static check(options: Record<string, any>): void;
    static companions(): Record<string, Function>;
    static connect(link: Link): object;
    /** For each request, the arguments of the handle's method, as an explanation writes them. */
    static signatures: Record<string, (fields: Record<string, any>) => unknown[]>;
    /** For each request, the values that name it on a card and in a storyline. */
    static subjects: Record<string, (fields: Record<string, any>) => unknown[]>;
    /** The fields whose changes an explanation shows. */
    static publicState(part: any, compared?: any): Record<string, any>;
    static table(part: SeenNode, records: Record<string, any>[], title?: string): ProtocolView & { rows: ViewRow[] };
    get options(): Record<string, any>;
  }
  /** Returns a function that calls one of a part's handlers, for use in `connect`. */
  export function requester(link: Link): (message: string, fields: object, options?: object, names?: string[]) => Promise<any>;

  /** Each check returns the value, or throws a TypeError that says what was expected of `what`. */
  export const checked: {
    that<Value>(what: string, value: Value, isValid: boolean, expected: string): Value;
    /** Like `that`, but only warns. */
    advised<Value>(what: string, value: Value, isValid: boolean, expected: string): Value;
    /** Returns the same checks, which accept an invalid value with a warning that ends in `consequence`. */
    warnOnly(consequence: string): typeof checked;
    /** Converts a string of digits, with a warning. */
    integer(what: string, value: unknown, expected: string): number;
    key<Value>(what: string, value: Value): Value;
    count(what: string, value: number): number;
    fields<Value>(what: string, value: Value): Value;
    duration<Value>(what: string, value: Value, limits?: { min?: Duration; max?: Duration; warns?: boolean }): Value;
  };

  type Configurable<Options> = Role<Part> & { /** Returns the part with other options. */ with(options: Options): Configurable<Options> };
  type ApiOptions = {
    /** After this time, a repeated idempotency key executes again. */ keyLifetime?: Duration;
    /** How long a request runs. */ processing?: Duration;
    /** A request may fail with "server error" and an unknown outcome. */ errors?: boolean;
    /** An effect may be refused with "declined". */ declines?: boolean;
    /** Whether webhooks may overtake each other without a fault. The default is true. */ reorders?: boolean;
    /** Whether a webhook may be delivered twice without a fault. The default is true. */ duplicates?: boolean;
    /** After this many failed deliveries, the API gives up on a webhook. */ webhookAttempts?: number;
  };
  /** Calls the design, and repeats a call whose outcome is unknown. `n` counts the calls from 1. */
  export const Client: Configurable<{
    /** Makes one call, or awaits several. `n` counts the calls from 1. */ call?(parts: Handles, n: number, ctx: Context): unknown;
    /** The number of calls that each client makes. The default is 1. */ calls?: number;
    /** The time of the first call, or a range of times. By default, `verify` varies it. */ at?: Duration | [Duration, Duration];
    /** The time between the starts of two calls. The default is "1s". */ every?: Duration;
    /** How often a call with an unknown outcome is tried. The default is 2. */ attempts?: number;
    /** The delay before the first retry. The default is "500ms". */ backoff?: Duration;
    /** Starts each call twice at once, like a double click. */ doubleSubmit?: boolean;
    /** Lets `verify` pass although no call succeeds. */ mayAlwaysFail?: boolean;
  }>;
  /** A database with transactions and row locks, after PostgreSQL. */
  export const Database: Configurable<{
    /** The initial rows of each table. */ tables?: Record<string, TableRow[]>;
    /** The columns of each table. Any other column is then an error. */ columns?: Record<string, string[]>;
    /** The unique keys of each table, in addition to `id`. */ unique?: Record<string, (string | string[] | { columns: string | string[]; where?: Record<string, any> })[]>;
    /** The isolation level of transactions. The default is "read committed". */ isolation?: Isolation;
    /** Aborts a transaction that has sent no statement for this long. The default is "10s". */ idleTimeout?: Duration;
    /** What `transaction` does after its function has caught the failure of a statement. */ abortedCommit?: "either" | "fails" | "succeeds";
    /** The order of the rows that `orderBy` does not order. The default is "id". */ rowOrder?: "id" | "any";
    /** Adds a standby. */ replica?: boolean;
    /** How far the replica may lag. The default is "1s". */ lag?: Duration;
    /** Whether a commit waits until the replica has stored it ("on") or shows it ("remote apply"). */ synchronous?: "local" | "off" | "on" | "remote apply";
    /** After a crash, the database continues with the replica's data. */ failover?: boolean;
  }>;
  /** A cache that loses its keys in a crash, after Redis. */
  export const Cache: Configurable<{
    /** The initial keys and their values. */ entries?: object;
    /** The number of keys that fit. */ capacity?: number;
    /** Which keys a full cache may evict. The default is "any". */ eviction?: "any" | "expiring" | "none";
  }>;
  /** A queue with a visibility timeout, after Amazon SQS. */
  export const Queue: Configurable<{
    /** How long a delivered message stays hidden. The default is "30s". */ visibility?: Duration;
    /** After this many deliveries, a message becomes a dead letter. */ maxReceives?: number;
    /** Delivers the messages of each group in order, and discards duplicates. */ fifo?: boolean;
    /** Whether messages may overtake each other without a fault. The default is true. */ reorders?: boolean;
    /** Whether a message may be delivered twice without a fault. The default is true. */ duplicates?: boolean;
  }>;
  /** A partitioned log, after Kafka. */
  export const Topic: Configurable<{
    /** The number of partitions. The default is 1. */ partitions?: number;
    /** Whether a batch may be committed "after" or "before" its handler runs, or only by `commit`. */ autoCommit?: "after" | "before" | "off";
    /** The time after which a silent consumer is expelled. The default is "45s". */ session?: Duration;
    /** A batch may hold only the first few of the available records. */ splits?: boolean;
    /** The automatic commit may also cover a batch whose handler has failed, as close() does in Kafka's clients. */ commitsFailed?: boolean;
  }>;
  /** Leases with fencing tokens, after etcd. */
  export const Locks: Configurable<{ /** The length of a lease. The default is "10s". */ ttl?: Duration }>;
  /** A bucket with conditional writes, after Amazon S3. */
  export const ObjectStore: Configurable<{
    /** The initial objects by key. */ objects?: object;
    /** A write may fail with "server error" and an unknown outcome. */ errors?: boolean;
  }>;
  /** An external API with idempotency keys and webhooks, after Stripe. */
  export const Api: Configurable<ApiOptions>;
  /** An `Api` that charges and refunds orders. */
  export const Payments: Configurable<ApiOptions & { /** Whether each charge gets a unique `chargeId`. */ chargeIds?: boolean }>;
  /** An `Api` that sends emails. */
  export const Email: Configurable<ApiOptions & { /** Whether the provider honours idempotency keys. */ idempotencyKeys?: boolean }>;

  /** Returns a scenario with these nodes, the clients' calls and a fault model. Other options replace keys of the scenario. */
  export function design(nodes: Record<string, Role | [Role, number]>, options?: {
    /** How long a crash, pause or delay may last. The default is at least one minute. */ longestFault?: Duration;
    /** How far a service's wall clock can jump at a time. */ clockSkew?: Duration;
    /** The value of `Date.now()` at the start. The default is midnight UTC on 1 January 2026. */ startDate?: number;
    /** How long a node stays down after a Failure that nothing handles. The default is 1s, or "never" if crashes are permanent. */ restartAfter?: Duration | "never";
    /** The length of a run. */ until?: Duration;
    /** Replaces the scenario's network, in which each message takes 50 ms. */ network?: object;
    /** Replaces the faults that `verify` may inject. */ faultModel?: any;
    /** Replaces the schedule, which includes the clients' calls. */ script?: object[];
    [key: string]: any;
  }): Record<string, any>;

  type Property = (world: World) => Witness | undefined;
  /** Says what went wrong. A function gets the offending value, then its count (`exactlyOnce`) or the other value (`agree`). */
  type Sentence = string | ((value: any, other: any) => string);
  type HelperOptions = {
    /** Your own sentence about a violation, or a function that makes it from the offending value. */ why?: Sentence;
    /** Counts the property as tested even if its selector never finds anything. */ mayBeEmpty?: boolean;
  };
  /** For `always`: no value occurs twice in the list. */
  export function atMostOnce(list: Selector<Iterable<unknown>>, options?: HelperOptions | Sentence): Property;
  /** For `always`: no number is negative. */
  export function neverNegative(numbers: Selector<number | number[]>, options?: HelperOptions | Sentence): Property;
  /** For `eventually`: each required value occurs exactly once in the actual list. */
  export function exactlyOnce(lists: { actual: Selector<Iterable<unknown>>; required: Selector<Iterable<unknown>> }, options?: HelperOptions | Sentence): Property;
  /**
   * For `eventually`: the rows, effects and results equal those of a run that makes the same calls one at a time, without faults.
   * `ignore` lists places that may differ, such as "db.audit" or "db.orders.attempts", and `mayRepeat` effects such as "email.send()" that may repeat but must not be lost.
   */
  export function asIfOnce(options?: { ignore?: string[]; mayRepeat?: string[] }): Property;
  /** For `eventually`: the two values are equal. */
  export function agree(one: Selector<unknown>, other: Selector<unknown>, options?: HelperOptions | Sentence): Property;
}
