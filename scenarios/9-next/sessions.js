// Any server takes a read or a write, and servers tell each other later. A client that changes servers may
// then miss its own write, or lose what it has read. So it keeps two version vectors, of what it wrote and
// of what it read, and is served only by a server whose own vector dominates them.
// Terry, Demers, Petersen, Spreitzer, Theimer and Welch, "Session Guarantees for Weakly Consistent
// Replicated Data", 1994. Simplified: one document, whose highest version wins; of the four guarantees the
// two about reads; the server compares the vectors, and a client tries the next only when it is turned down.
// A write gets a version above that of its server's copy and that of its session's last write. Messages leave
// the version out where it equals the number before it.

export const title = "Session guarantees";
export const sentence = "Clients read and write a document at any of several weakly consistent servers.";
export const parameters = {
  writeVector: false,
  readVector: false,
  syncEvery: { usual: "3s", from: "200ms", to: "10s" },
};
export const history = "register";

/** @typedef {Map<NetworkNode, number>} Vector  how many of each server's writes */

/** @type {(a: Vector, b: Vector) => boolean} */
const dominates = (a, b) => [...b].every(([server, count]) => (a.get(server) ?? 0) >= count);
/** @type {(into: Vector, other: Vector) => void} */
function merge(into, other) {
  for (const [server, count] of other) into.set(server, Math.max(into.get(server) ?? 0, count));
}

/** @typedef {{ draft: number, version?: number }} Copy */

// Concurrent writes may get the same version, and then the higher draft wins.
/** @type {(a: Copy, b: Copy) => boolean} */
const isOlder = (a, b) => ((a.version ?? a.draft) - (b.version ?? b.draft) || a.draft - b.draft) < 0;

export class Server {
  static shape = "server";
  disk = {
    draft: 0,
    vector: /** @type {Vector} */ (new Map()),
    version: 0,
    _calls: /** @type {Map<NetworkNode, number>} */ (new Map()), // each client's latest write
  };

  /** @type {On} */
  start(ctx) { ctx.after(ctx.parameters.syncEvery, "syncDue"); }
  /** @type {On} */
  syncDue(ctx) {
    if (this.disk.vector.size > 0) ctx.send(ctx.others(Server), "Sync", this.copy());
    this.start(ctx);
  }
  /** @type {OnMessage<Copy & { vector: Vector }>} */
  Sync(ctx, from, { draft, version = draft, vector }) {
    if (isOlder(this.disk, { draft, version })) Object.assign(this.disk, { draft, version });
    merge(this.disk.vector, vector);
  }
  /** @type {OnMessage<{ draft: number, follows?: number, _call: number }>} */
  Write(ctx, from, { draft, follows = 0, _call }) {
    if (_call <= (this.disk._calls.get(from) ?? -1)) return; // a duplicate
    this.disk._calls.set(from, _call);
    const count = (this.disk.vector.get(ctx.self) ?? 0) + 1;
    const version = Math.max(this.disk.version, follows) + 1;
    this.disk.vector.set(ctx.self, count);
    Object.assign(this.disk, { draft, version });
    ctx.send(from, "Written", { count, _call, ...(version !== count && { version }) });
  }
  /** @type {OnMessage<{ needed: Vector, _call: number }>} */
  Read(ctx, from, { needed, _call }) {
    if (dominates(this.disk.vector, needed)) ctx.send(from, "Document", { ...this.copy(), _call });
    else ctx.send(from, "Behind", { _call });
  }
  copy() {
    const { draft, vector, version } = this.disk;
    return { draft, vector, ...(version !== draft && { version }) };
  }
}

export class Client {
  static shape = "client";
  static requests = { write: { draft: 1 }, read: {}, changeServer: {} };
  disk = {
    writeVector: /** @type {Vector} */ (new Map()),
    readVector: /** @type {Vector} */ (new Map()),
    _lastVersion: 0,
    _detours: 0,
  };
  /** @type {NetworkNode[]} the nearest first */
  servers = [];
  _screen = "";
  _call = -1;
  _asked = 0; // which of the servers

  /** @type {On} */
  start(ctx) {
    this.servers = ctx.all(Server);
    for (let i = ctx.all(Client).indexOf(ctx.self); i > 0; i--) this.changeServer();
  }
  changeServer() { this.servers.push(...this.servers.splice(0, 1)); }
  /** @type {On<{ draft: number }>} */
  write(ctx, { draft }) {
    const follows = this.disk._lastVersion;
    if (this.begin(ctx, ctx.invoke("write", { value: draft })))
      ctx.send(this.servers[0] ?? null, "Write", { draft, _call: this._call, ...(follows > 0 && { follows }) });
  }
  /** @type {OnMessage<{ count: number, version?: number, _call: number }>} */
  Written(ctx, from, { count, version = count, _call }) {
    if (_call !== this._call) return;
    ctx.establish("version", _call, version, ctx.self);
    if (ctx.parameters.writeVector) {
      this.disk.writeVector.set(from, count);
      this.disk._lastVersion = version;
    }
    this._screen = "has saved";
    this.finish(ctx, "ok");
  }
  /** @type {On} */
  read(ctx) {
    if (this.begin(ctx, ctx.invoke("read"))) this.ask(ctx);
  }
  /** @type {On} */
  ask(ctx) {
    if (this._asked === this.servers.length) return this.finish(ctx, "failed");
    const needed = new Map(this.disk.writeVector);
    merge(needed, this.disk.readVector);
    ctx.send(this.servers[this._asked], "Read", { needed, _call: this._call });
  }
  /** @type {OnMessage<{ _call: number }>} */
  Behind(ctx, from, { _call }) {
    if (_call !== this._call || from !== this.servers[this._asked]) return;
    this.disk._detours += 1;
    this._asked += 1;
    this.ask(ctx);
  }
  /** @type {OnMessage<Copy & { vector: Vector, _call: number }>} */
  Document(ctx, from, { draft, version = draft, vector, _call }) {
    if (_call !== this._call) return;
    ctx.establish("version", _call, version, ctx.self);
    if (ctx.parameters.readVector) merge(this.disk.readVector, vector);
    this._screen = draft ? `sees draft ${draft}` : "sees an empty page";
    this.finish(ctx, "ok", draft || null);
  }

  // A session does one thing at a time.
  /** @type {(ctx: Context, call: number) => boolean} */
  begin(ctx, call) {
    if (this._call >= 0) {
      ctx.complete(call, "failed");
      return false;
    }
    this._call = call;
    ctx.after("2s", "giveUp");
    return true;
  }
  /** @type {On} */
  giveUp(ctx) { this.finish(ctx, "unknown"); }
  /** @type {(ctx: Context, outcome: Outcome, result?: number | null) => void} */
  finish(ctx, outcome, result) {
    ctx.cancel("giveUp");
    ctx.complete(this._call, outcome, result);
    this._call = -1;
    this._asked = 0;
  }
  caption() { return this._screen; }
}

// The earlier operation of the same client, with this name, that was newer than what `read` returned.
// A client's own writes are in the order in which it made them, whatever versions the servers gave them.
/** @type {(world: World, read: SeenOperation, name: "read" | "write") => SeenOperation | undefined} */
function newerBefore(world, read, name) {
  const versions = world.facts("version");
  /** @type {(operation: SeenOperation) => Copy} */
  const copyOf = ({ client, number, name, value, result }) => ({
    draft: (name === "write" ? value : result) ?? 0,
    version: versions.find(({ key, node }) => key === number && node === client)?.value ?? 0,
  });
  const earlier = world.history.filter((one) => one.outcome === "ok" && one.client === read.client && one.number < read.number);
  const shown = copyOf(read);
  const own = earlier.findLast((one) => one.name === "write" && equal(copyOf(one), shown));
  return earlier.findLast((one) => one.name === name &&
    (own && name === "write" ? one.number > own.number : isOlder(shown, copyOf(one))));
}

/** @type {(world: World, name: "read" | "write", did: string) => Witness | void} */
function readOlderThan(world, name, did) {
  for (const read of world.history.filter((one) => one.name === "read" && one.outcome === "ok")) {
    const newer = newerBefore(world, read, name);
    if (!newer) continue;
    const draft = name === "write" ? newer.value : newer.result;
    return { why: `${read.client.name} ${did} draft ${draft}, and was then shown an older page.`, nodes: [read.client] };
  }
}

/** @type {Properties} */
export const always = {
  readYourWrites: (world) => readOlderThan(world, "write", "saved"),
  monotonicReads: (world) => readOlderThan(world, "read", "saw"),
};
/** @type {Meters} */
export const meters = { detours: (world) => world.all(Client).reduce((sum, { disk }) => sum + disk._detours, 0) };
export const linked = [[Client, Server], [Server, Server]];
export const sentences = {
  writeVector: "Read your writes: a client reads only from a server that has all of that client's writes.",
  readVector: "Monotonic reads: a client reads only from a server that has every write the client has seen.",
  syncEvery: "Interval at which each replica sends its state to the other replicas.",
  readYourWrites: "Read your writes: no client reads a version older than its own last write.",
  monotonicReads: "Monotonic reads: no client reads a version older than one it has already read.",
  detours: "Reads that a server rejected because its copy was too stale for the session.",
};

/** @type {Views} */
export const views = (world) => {
  const servers = world.all(Server).slice(0, 50);
  const clients = world.all(Client);
  /** @type {(draft: number | null) => string} */
  const page = (draft) => (draft ? `draft ${draft}` : "empty");
  /** @type {(...vectors: Vector[]) => Cell} */
  const merged = (...vectors) => ({ vector: servers.map(({ node }) => Math.max(...vectors.map((one) => one.get(node) ?? 0))) });
  /** @param {Copy} copy */
  const isStale = (copy) => servers.some(({ disk }) => isOlder(copy, disk));
  /** @type {ViewRow[]} */
  const rows = servers.map(({ node, disk }) =>
    ({ node, cells: [merged(disk.vector), { text: page(disk.draft), status: isStale(disk) ? "warning" : "plain" }] }));
  for (const { node, disk } of clients.slice(0, 50)) {
    if (disk.writeVector.size + disk.readVector.size > 0)
      rows.push({ node, total: true, cells: [merged(disk.writeVector, disk.readVector), "required by the session"] });
  }
  const answered = world.history.filter(({ outcome }) => outcome === "ok");
  /** @type {(operation: SeenOperation) => ViewRow} */
  const row = (operation) => {
    const { client, name, value, result } = operation;
    if (name === "write") return { node: client, cells: ["write", page(value)] };
    const missesWrite = newerBefore(world, operation, "write");
    const goesBack = newerBefore(world, operation, "read");
    if (!missesWrite && !goesBack) return { node: client, cells: ["read", page(result)] };
    return { node: client, status: "bad", cells: ["read", page(result), missesWrite ? "violates read-your-writes" : "violates monotonic reads"] };
  };
  const detours = clients.reduce((sum, { disk }) => sum + disk._detours, 0);
  return [
    { ownLogicalClocks: true },
    { kind: "table", title: "Version vectors", rows },
    {
      kind: "table", title: "Latest operations", rows: answered.slice(-4).map(row),
      ...(detours > 0 && { note: `Reads refused by a stale server: ${detours}`, noteStatus: "good" }),
    },
  ];
};
