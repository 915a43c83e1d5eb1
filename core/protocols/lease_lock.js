// A lock that is lent for a while, with optional fencing: the same protocol as lease_lock.h, which says
// why it is hard and where it comes from. Under every scenario both give the same run, event by event.

export const title = "Lease lock";
export const sentence =
  "Clients acquire a lock as a time-limited lease and then write to shared storage.";

/** @typedef {{ _request: number, _clockUs: number }} Asked  which request it is, and when by its client's clock */

/** @param {{ readFirst: boolean, fencing: string }} parameters */
const reads = ({ readFirst, fencing }) =>
  readFirst || fencing === "conditional_write" || fencing === "epoch";
/** @param {Context} ctx */
const clockOf = (ctx) => (ctx.parameters.leaseClock === "wall" ? ctx.wallClock() : ctx.clock());
/** @type {(a: Counted, b: Counted) => Counted} */
const highest = (a, b) => (a > b ? a : b);

export class LockService {
  static shape = "server";
  static timers = { leaseOver: { lease: true } };
  disk = { next: token(1), leased: false };
  /** @type {NetworkNode | null} */
  holder = null;
  token = token(0);
  leaseUntilUs = 0;
  /** @type {NetworkNode[]} */
  queue = [];
  /** @type {{ request: number, clockUs: number }[]} */
  _asks = []; // of each in the queue; its clock less our own
  _holdersRequest = 0;

  // After a crash who held the lock is forgotten, but not that someone may: a full lease must pass.
  /** @type {On} */
  start(ctx) {
    if (this.disk.leased) ctx.after(ctx.parameters.lease, "leaseOver");
  }
  /** @type {OnMessage<Asked>} */
  Acquire(ctx, from, { _request, _clockUs }) {
    const { lease, leaseClock } = ctx.parameters;
    // Asked again, since the grant was lost: what is left of the same lease.
    if (from === this.holder && _request <= this._holdersRequest) {
      const left = Math.min(Math.max(this.leaseUntilUs - clockOf(ctx), 0), lease);
      return ctx.send(from, "Granted", { token: this.token, leaseUs: left, _request, _clockUs });
    }
    this.enqueue(from, { request: _request, clockUs: _clockUs - ctx.clock() });
    // Who asks for something new has done with its last lease.
    if (from === this.holder) return this.next(ctx);
    // A wall clock that jumped ahead makes a lease look over that is not.
    if (leaseClock === "wall" && this.holder && ctx.wallClock() >= this.leaseUntilUs)
      return this.next(ctx);
    if (!this.disk.leased) this.next(ctx);
  }
  /** @type {(from: NetworkNode, ask: { request: number, clockUs: number }) => void} */
  enqueue(from, ask) {
    const at = this.queue.indexOf(from);
    if (at < 0) {
      this.queue.push(from);
      this._asks.push(ask);
    } else if (this._asks[at].request < ask.request) {
      this._asks[at] = ask;
    }
  }
  /** @type {OnMessage<{ token: Counted }>} */
  Release(ctx, from, { token }) {
    if (from === this.holder && token === this.token) this.next(ctx);
  }
  /** @type {On} */
  leaseOver(ctx) { this.next(ctx); }

  /** @type {On} */
  next(ctx) {
    const { lease } = ctx.parameters;
    ctx.cancel("leaseOver");
    this.disk.leased = this.queue.length > 0;
    this.holder = this.queue.shift() ?? null;
    this.token = token(0);
    this._holdersRequest = 0;
    const ask = this._asks.shift();
    if (!ask) return;
    this._holdersRequest = ask.request;
    this.token = this.disk.next;
    this.disk.next = this.disk.next.next();
    this.leaseUntilUs = clockOf(ctx) + lease;
    ctx.after(lease, "leaseOver");
    ctx.send(this.holder, "Granted", {
      token: this.token, leaseUs: lease, _request: ask.request, _clockUs: ask.clockUs + ctx.clock(),
    });
  }
  caption() {
    if (this.holder) return `held by ${this.holder.name}`;
    return this.disk.leased ? "waiting out an old lease" : "free";
  }
}

export class Storage {
  static shape = "storage";
  disk = {
    /** @type {NetworkNode | null} */
    value: null,
    token: token(0), highest: token(0), version: 0, epoch: token(0),
    _taken: new Set(), // the token of each write that it took
    /** @type {NetworkNode | null} */
    _unread: null, // whose write the last one has replaced without its writer knowing it
  };

  /** @type {OnMessage<{ token: Counted }>} */
  Read(ctx, from, { token }) {
    if (ctx.parameters.fencing === "epoch") this.disk.epoch = highest(this.disk.epoch, token);
    const { value, token: last, version } = this.disk;
    ctx.send(from, "ReadReply", { value, token: last, version, _reader: token });
  }
  /** @type {OnMessage<{ value: NetworkNode, token: Counted, version: number }>} */
  Write(ctx, from, { value, token, version }) {
    const { fencing, knowsCopies } = ctx.parameters;
    const disk = this.disk;
    // A copy of what it has taken is answered alike, whoever has written since.
    if (fencing !== "off" && knowsCopies && disk._taken.has(token))
      return ctx.send(from, "Written", { token });
    const stale = (fencing === "token" && token < disk.highest) ||
      (fencing === "conditional_write" && version !== disk.version) ||
      (fencing === "epoch" && token < disk.epoch);
    if (stale)
      return ctx.send(from, "Rejected", { token, highest: highest(disk.highest, disk.epoch) });
    const unread = reads(ctx.parameters) && version !== disk.version && token !== disk.token;
    disk._unread = unread ? disk.value : null;
    disk.value = value;
    disk.token = token;
    disk.highest = highest(disk.highest, token);
    disk.version += 1;
    disk._taken.add(token);
    ctx.establish("written", token, 1);
    ctx.send(from, "Written", { token });
  }
  caption() { return this.disk.value ? `holds "${this.disk.value.name}"` : "empty"; }
}

export class Client {
  static shape = "client";
  static requests = { lockAndWrite: { work: "1s" } };
  state = "idle";
  token = token(0);
  leaseUntilUs = 0; // on its own clock; not later than the service thinks
  version = 0; // what it read, for a conditional write
  _work = 0;
  _operation = 0;

  /** @type {On<{ work: number }>} */
  lockAndWrite(ctx, { work }) {
    const number = ctx.invoke("write", { value: ctx.self });
    if (this.state !== "idle") return ctx.complete(number, "failed");
    this._operation = number;
    this._work = work;
    this.state = "waiting";
    this.askAgain(ctx);
  }
  /** @type {On} */
  askAgain(ctx) {
    ctx.send(ctx.first(LockService), "Acquire", { _request: this._operation, _clockUs: ctx.clock() });
    ctx.after(ctx.parameters.retry, "askAgain");
  }
  /** @type {OnMessage<{ token: Counted, leaseUs: number } & Asked>} */
  Granted(ctx, from, { token, leaseUs, _request, _clockUs }) {
    if (this.state !== "waiting" || _request !== this._operation) return; // an old copy
    ctx.cancel("askAgain");
    this.state = "holding";
    this.token = token;
    this.leaseUntilUs = _clockUs + leaseUs;
    if (reads(ctx.parameters)) ctx.send(ctx.first(Storage), "Read", { token });
    else ctx.after(this._work, "valueReady");
    ctx.after(ctx.parameters.giveUp, "giveUp");
  }
  /** @type {OnMessage<{ token: Counted, version: number, _reader: Counted }>} */
  ReadReply(ctx, from, { token, version, _reader }) {
    if (this.state !== "holding" || _reader !== this.token) return;
    // A later holder has written: the condition could not tell, since the version is the new one.
    if (token > this.token) return this.finish(ctx, "failed");
    this.version = version;
    ctx.after(this._work, "valueReady");
  }
  /** @type {On} */
  valueReady(ctx) {
    if (ctx.parameters.checkLease && ctx.clock() >= this.leaseUntilUs)
      return this.finish(ctx, "failed");
    this.state = "writing";
    const { token, version } = this;
    ctx.send(ctx.first(Storage), "Write", { value: ctx.self, token, version });
  }
  // An answer to an earlier write, late or doubled, says nothing about this one.
  /** @type {OnMessage<{ token: Counted }>} */
  Written(ctx, from, { token }) {
    if (this.state === "writing" && token === this.token) this.finish(ctx, "ok");
  }
  /** @type {OnMessage<{ token: Counted }>} */
  Rejected(ctx, from, { token }) {
    if (this.state !== "writing" || token !== this.token) return;
    ctx.establish("written", token, 0); // as far as it is told
    this.finish(ctx, "failed");
  }
  /** @type {On} */
  giveUp(ctx) { this.finish(ctx, this.state === "writing" ? "unknown" : "failed"); }

  /** @type {On<Outcome>} */
  finish(ctx, outcome) {
    if (this.state === "idle") return;
    this.state = "idle";
    ctx.cancel("giveUp");
    ctx.cancel("valueReady");
    ctx.complete(this._operation, outcome);
    ctx.send(ctx.first(LockService), "Release", { token: this.token });
  }
  caption() {
    return { idle: "", waiting: "waiting for the lock", holding: "thinks it holds the lock",
      writing: "writing" }[this.state];
  }
}

/** @param {Client} client */
const believes = (client) => client.state === "holding" || client.state === "writing";

/** @type {Properties} */
export const always = {
  noStaleWrite(world) {
    for (const { node, disk: { value, token, highest } } of world.all(Storage)) {
      if (token >= highest) continue;
      const why = `${node} accepted ${value}'s write with token ${token} after a write with token ${highest}.`;
      return { why, nodes: [node, value] };
    }
  },
  oneBeliever(world) {
    const nodes = world.all(Client).filter(believes);
    if (nodes.length > 1)
      return { why: `${nodes[0].name} and ${nodes[1].name} both believe that they hold the lock.`, nodes };
  },
  noLostUpdate(world) {
    for (const { node, disk: { value, _unread } } of world.all(Storage)) {
      if (!_unread) continue;
      const why = `${node} accepted ${value}'s write, which overwrote ${_unread}'s update without having read it.`;
      return { why, nodes: [node, value, _unread] };
    }
  },
  answersTrue: (world) => world.neverTwo("written", ({ key }) =>
    `The write with token ${key} was reported as failed, but storage had applied it.`)?.why,
};
/** @type {Properties} */
export const eventually = {
  allAnswered(world) {
    const open = world.history.find((operation) => operation.outcome === "pending");
    if (open) return { why: `${open.client} is still waiting for a response to its write.`, nodes: [open.client] };
  },
};
/** @type {Meters} */
export const meters = {
  leases: (world) => world.all(LockService).reduce((sum, { disk }) => sum + disk.next.value - 1, 0),
  writes: (world) => world.all(Storage).reduce((sum, { disk }) => sum + disk.version, 0),
};
export const sentences = {
  noStaleWrite:
    "No stale writes: storage never accepts a write from an earlier lock holder after one from a later holder.",
  oneBeliever: "Mutual exclusion: at most one client believes that it holds the lock.",
  allAnswered: "Every write request eventually completes, possibly with an unknown outcome.",
  noLostUpdate: "No lost updates: a client that reads and then writes overwrites only the value that it read.",
  answersTrue: "Storage never applies a write that is reported to its client as failed.",
  leases: "Leases that the lock service granted.",
  writes: "Writes that storage accepted.",
};

export const parameters = {
  fencing: { usual: "off", of: ["off", "token", "conditional_write", "epoch"],
    sentence: "What storage checks before it accepts a write: nothing, the fencing token, the version that the " +
      "client read (conditional write), or the epoch that the latest lock holder announced." },
  lease: { usual: "5s", from: "10ms", to: "1h",
    sentence: "Duration of a lease; a few seconds is typical in practice. A client's estimate of the expiry time " +
      "is slightly early, to allow for network delays." },
  leaseClock: { usual: "monotonic", of: ["monotonic", "wall"],
    sentence: "The clock that the lock service uses to decide that a lease has expired." },
  checkLease: { usual: false,
    sentence: "If on, a client checks its own clock just before it writes, and abandons the write if its lease " +
      "has expired." },
  retry: { usual: "10s", from: "10ms", to: "1h",
    sentence: "How long a client waits for the lock before it resends its request." },
  giveUp: { usual: "20s", from: "10ms", to: "10h",
    sentence: "How long a client waits for its write to complete, counted from when it acquires the lock." },
  readFirst: { usual: false,
    sentence: "If on, a client reads storage before it computes its write (read-modify-write). With conditional " +
      "writes or epochs, a client always reads first." },
  knowsCopies: { usual: true,
    sentence: "If on, and fencing is enabled, storage recognizes a duplicate of an accepted write and repeats the" +
      " acknowledgement." },
};
export const linked = [[Client, LockService], [Client, Storage]];
/** @type {Operations} */
export const operations = { valueIsNode: true, describe: ({ value }) => `write "${value}"` };

export const scenario = {
  nodes: { lock: LockService, storage: Storage, alice: Client, bob: Client },
  until: "20s",
  script: [
    { at: "500ms", request: "lockAndWrite", node: "alice" },
    { at: "1s", request: "lockAndWrite", node: "bob" },
    { at: "1200ms", pause: "alice" },
    { at: "8s", resume: "alice" },
  ],
};

/** @type {Views} */
export const views = (world) => {
  /** @type {ViewRow[]} */
  const beliefs = [];
  for (const { node, holder, token, disk } of world.all(LockService)) {
    const unheld = disk.leased ? "waits for an old lease" : "free";
    beliefs.push({ node, cells: holder ? [{ token: token.value }, holder] : ["", { text: unheld, status: "muted" }] });
  }
  for (const client of world.all(Client).slice(0, 50)) {
    const { node, state, token } = client;
    if (believes(client)) beliefs.push({ node, cells: [{ token: token.value }, state === "holding" ? "holds it" : "writes"] });
    else beliefs.push({ node, cells: ["", { text: state, status: "muted" }] });
  }
  /** @type {(storage: Seen<Storage>) => ProtocolView} */
  const writes = ({ node, disk }) => {
    // The facts say which tokens were accepted (1) and which were rejected (0).
    /** @type {ViewRow[]} */
    const rows = world.facts("written").filter(({ value }) => value === 0).slice(-50)
      .map(({ key, by }) => ({ label: by?.name, cells: [{ token: key }, "rejected"], status: "good" }));
    const stale = disk.token < disk.highest;
    const result = stale ? `accepted, though ${disk.token} < ${disk.highest}` : "accepted";
    if (disk.value) rows.unshift({ node: disk.value, cells: [{ token: disk.token.value }, result], status: stale ? "bad" : "plain" });
    return {
      kind: "table", title: "Latest write and rejections", owner: node, columns: ["client", "token", "result"], rows,
      ...(disk._unread && { note: `Lost update: ${disk.value} overwrote ${disk._unread} without reading.`, noteStatus: "bad" }),
    };
  };
  return [{ kind: "table", title: "Lease, as each node sees it", rows: beliefs }, ...world.all(Storage).slice(0, 4).map(writes)];
};
