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

interface Console {
  /** Prints the values. Output from a handler is shown with the event that called the handler. */
  log(...values: any[]): void;
}
declare var console: Console;

/** A role: an exported class whose fields are a node's state and whose methods are its handlers. */
type Role<State = object> = new () => State;
type Outcome = "ok" | "failed" | "unknown";

/** A message handler: a method with the same name as the message. `Fields` is the type of the message's fields. */
type OnMessage<Fields = any> = (ctx: Context, from: NetworkNode, message: Fields) => void;
/** A handler for a timer or request whose fields have the type `Fields`. Use plain `On` for `start`, `restart` and other handlers without fields. */
type On<Fields = void> = (ctx: Context, fields: Fields) => void;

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
  /** Sends the response to the request that this handler is handling, or to `request`, a message that an earlier handler saved. */
  reply(message: string, fields?: object, request?: object): void;

  /** Returns an integer from 0 to n - 1. A simulation picks one at random; the model checker explores all of them. */
  choose(n: number): number;
  /** Returns true with the given probability, which is a string such as "10%" or a number in parts per million. */
  chance(probability: number | string): boolean;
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
  | { token: number }
  | { bar: number; of: number; text?: string }
  | { countdown: number; of: number }
  /** A log or queue entry, coloured by its term. An uncommitted entry has a dashed outline. */
  | { term: number; text?: string | number; committed?: boolean }
  | { vector: readonly number[] }
  | { time: number }
  | { offset: number }));
interface ViewRow {
  /** Defaults to the name of `node`. */
  label?: string | number;
  node?: NetworkNode;
  cells?: readonly Cell[];
  status?: Status;
  /** A short note, shown beside a log or below a queue, a tree or a ring member. */
  note?: string;
  /** In a table: separates this row from the rows above it. */
  total?: boolean;
  /** In a log: the index of the first cell. Defaults to 1. */
  firstIndex?: number;
  /** In a plot: the current value. */
  value?: number;
  /** In a plot: draws the value's increase per second instead of the value. */
  perSecond?: boolean;
  /** In a plot: draws the value as a dashed reference line. */
  limit?: boolean;
}
interface ProtocolView {
  kind: "table" | "queue" | "log" | "tree" | "ring" | "clocks" | "plot";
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
}
/** Returns the views of the current state, with the most important view first. */
type Views = (world: World) => readonly (
  | ProtocolView
  /** Marks the leader, which is drawn as a filled shape. */
  | { leader: NetworkNode }
  /** Declares a part of `disk` that `restart` deliberately discards, such as `{ role: "Server", unsaved: "disk.votedFor" }`. */
  | { role: string; unsaved: string }
  /** Logical timestamps for events from `world.recentSteps()`. The messages named in `onMessages` show their sender's timestamp. */
  | { stamps: readonly { event: number; clock: Cell | readonly number[] }[]; onMessages?: readonly string[]; cut?: boolean; name?: string }
  /** Declares that the protocol has its own logical clocks, so the lab hides the simulator's logical clocks. */
  | { ownLogicalClocks: boolean })[];
