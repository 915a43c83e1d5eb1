// What a protocol finds beside JavaScript itself, for editors that complete and check.
/// <reference lib="es2023" />

/** Microseconds, or a text such as "5s", "250ms", "1m". */
type Duration = number | string;

/** A node of the network. Two of them are the same when `===` says so. */
interface NetworkNode {
  readonly name: string;
  readonly id: number;
}

/** A number that is drawn by what it means. `<` compares, `===` tells the same. */
interface Counted {
  readonly value: number;
  next(): this;
  previous(): this;
  valueOf(): number;
}
/** A number that only grows and is handed out once: a fencing token, a version. */
declare function token(value: number): Counted;
/** A period of leadership: a term, a ballot, an epoch. */
declare function epoch(value: number): Counted;
/** A place in a log; entries are numbered from 1. */
declare function logIndex(value: number): Counted;

interface OwnedLock {
  owner: any;
  readonly held: boolean;
  heldBy(who: any): boolean;
  /** False when somebody else holds it. */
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
  /** Forgets every entry after `index`. */
  cutAfter(index: Counted): void;
  /** Forgets every entry up to `index`, which a snapshot holds. */
  dropThrough(index: Counted): void;
}
declare function log<Entry = any>(): Log<Entry>;

/** Whether two values hold the same, as they would in a state: `===` compares lists and objects by identity. */
declare function equal(a: unknown, b: unknown): boolean;
/** A whole number of 53 bits that stands for a value, the same everywhere. */
declare function hash(value: unknown): number;

interface Console {
  /** In a handler: the output appears at that event. */
  log(...values: any[]): void;
}
declare var console: Console;

/** A class of the protocol. */
type Role<State = object> = new () => State;
type Outcome = "ok" | "failed" | "unknown";

/** A method that a message of its name calls; `Fields` is what the message holds. */
type OnMessage<Fields = any> = (ctx: Context, from: NetworkNode, message: Fields) => void;
/** A method for a timer or a request that holds `Fields`; without them also `start` and `restart`. */
type On<Fields = void> = (ctx: Context, fields: Fields) => void;

/** What a handler may do. It runs to its end at one instant. */
interface Context {
  readonly self: NetworkNode;
  readonly nodeCount: number;
  /** As the run has them: times in microseconds, flags as booleans, choices as texts. */
  readonly parameters: any;

  /** To one node, or to each of a list; to null nothing is sent. */
  send(to: NetworkNode | null | readonly NetworkNode[], message: string, fields?: object): void;
  /** The method `timer` is called after this time, or somewhere in [from, to]. An equal timer is replaced. */
  after(time: Duration | [Duration, Duration], timer: string, fields?: object): void;
  cancel(timer: string, fields?: object): void;

  /** One of 0 to n - 1: drawn in a run, all of them tried in a check. */
  choose(n: number): number;
  /** True with this probability: "10%", or parts in a million. */
  chance(probability: number | string): boolean;
  /** The node is busy for so long; what is sent after this leaves when it is done. */
  work(time: Duration): void;

  /** The node's own clocks, in microseconds. */
  clock(): number;
  wallClock(): number;

  /** The first node of a role, or null; all of them, in order. */
  first(role: Role): NetworkNode | null;
  all(role: Role): NetworkNode[];
  /** All of a role but this node itself. */
  others(role: Role): NetworkNode[];
  /** The node with this `id`, from 0 to nodeCount - 1; null for any other. */
  node(id: number): NetworkNode | null;

  /** A client's operation begins, and ends; "unknown" where nobody can know. */
  invoke(name: string, of?: { key?: number; value?: any; expected?: any }): number;
  complete(operation: number, outcome: Outcome, result?: any): void;
  /** What this client asked for happens here and now. */
  tookEffect(client: NetworkNode, key: number): void;
  /** It is so from now on, whoever forgets it. Only properties can ask. */
  establish(fact: string, key: any, value?: any, node?: NetworkNode): void;
}

/** What a property sees: the fields of a role, and these. */
interface SeenNode {
  readonly name: string;
  readonly id: number;
  readonly node: NetworkNode;
  readonly condition: "up" | "paused" | "down" | "absent";
}
type Seen<State> = Readonly<State> & SeenNode;
interface SeenOperation {
  readonly client: NetworkNode;
  /** Among its client's, as `ctx.invoke` returned it. */
  readonly number: number;
  readonly name: string;
  readonly key: number;
  readonly value: any;
  readonly expected: any;
  readonly outcome: Outcome | "pending";
  readonly result: any;
  /** In a check these tell only that one was over before another began: `a.ended < b.begun`. */
  readonly begun: number;
  readonly ended: number | null;
  readonly effects: number;
}
interface Fact {
  readonly key: number;
  readonly value: number;
  readonly node: NetworkNode | null;
  /** Who established it. A check does not know, and reports a property that depends on it as not checked. */
  readonly by: NetworkNode | null;
  /** When, in microseconds. A check does not know that either. */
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
  /** By key, value and node. */
  facts(name: string): readonly Fact[];
  /** A witness, in these words, when two facts of this name have the same key and differ. */
  neverTwo(name: string, words: (first: Fact, second: Fact) => string): { why: string } | undefined;
  /** Those on their way, with their fields. */
  messages(name: string): readonly any[];
  /** For views only: up to 200 of the last handlers that ran, oldest first, each with its node's state afterwards. */
  recentSteps(): readonly { readonly event: number; readonly state: SeenNode & { readonly [field: string]: any } }[];
}

/** Why a property does not hold, in a sentence, and the nodes that show it. */
type Witness = string | { why: string; nodes?: readonly (NetworkNode | SeenNode | null)[] };
/**
 * A function returns a witness: in `always` and `eventually` when the property is violated, and in `sometimes` when it is seen.
 * `{ holds }` is a predicate instead: true means that the property holds.
 */
type Properties = Record<string, ((world: World) => Witness | false | null | void) | { holds: (world: World) => boolean }>;
type Measure = (world: World) => number;
type Budgets = Record<string, {
  limit: Duration | Measure;
  measure: (world: World) => number | { value: number; why: string };
}>;
type Meters = Record<string, Measure | { unit: "count" | "time" | "bytes" | "ppm"; measure: Measure }>;
/** Whether the clock runs at this node now; `node instanceof Server` tells its role. */
type Stopwatches = Record<string, (world: World, node: SeenNode) => boolean>;
/** What `operations` says of those that clients begin with `ctx.invoke`. */
interface Operations {
  /** An operation in words; and what its client was told beyond OK. */
  describe?(operation: SeenOperation): string;
  describeAnswer?(operation: SeenOperation): string;
  /** Their `value` is a node: a check that takes nodes for interchangeable renames it. */
  valueIsNode?: boolean;
}

/** Drawn as a colour with a sign: good is a tick, warning an exclamation mark, bad a cross. */
type Status = "plain" | "muted" | "good" | "warning" | "bad";
/** Numbers are whole; times are microseconds. A node is written as its name. */
type Cell = string | number | NetworkNode | ({ status?: Status } & (
  | { text: string | number }
  | { token: number }
  | { bar: number; of: number; text?: string }
  | { countdown: number; of: number }
  /** An entry of a log or a queue, coloured by its term. It is dashed unless it is committed. */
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
  /** A few words beside a log, or below a queue, a tree or a ring member. */
  note?: string;
  /** In a table: set apart from the rows above. */
  total?: boolean;
  /** In a log: the index of the first cell. Defaults to 1. */
  firstIndex?: number;
  /** In a plot: the value now; whether its growth per second is drawn; a dashed reference line. */
  value?: number;
  perSecond?: boolean;
  limit?: boolean;
}
interface ProtocolView {
  kind: "table" | "queue" | "log" | "tree" | "ring" | "clocks" | "plot";
  title: string;
  /** With a name, a scenario's "views" decides whether it is shown. */
  name?: string;
  owner?: NetworkNode;
  /** In a table: headings for the label and then for each cell. */
  columns?: readonly string[];
  rows: readonly ViewRow[];
  note?: string;
  noteStatus?: Status;
  unit?: "count" | "time" | "bytes" | "ppm";
  /** In a ring: the key's label, and the row before which it lies. */
  key?: string;
  keyBefore?: number;
}
/** What to show of the present state, the most important first. */
type Views = (world: World) => readonly (
  | ProtocolView
  /** A leader is drawn filled. */
  | { leader: NetworkNode }
  /** A part of `disk` that `restart` discards on purpose: `{ role: "Server", unsaved: "disk.votedFor" }`. */
  | { role: string; unsaved: string }
  /** Logical timestamps for events from `world.recentSteps()`. The named messages show their sender's. */
  | { stamps: readonly { event: number; clock: Cell | readonly number[] }[]; onMessages?: readonly string[]; cut?: boolean; name?: string }
  /** The protocol keeps logical clocks, so the window hides those of the engine. */
  | { ownLogicalClocks: boolean })[];
