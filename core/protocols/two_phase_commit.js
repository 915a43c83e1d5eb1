// Two-phase commit with presumed abort. The coordinator asks every shard to prepare; when all have voted
// yes it writes "committed" to its log, and that one write is the decision. A shard that has voted yes
// and hears nothing is in doubt: it holds its lock until somebody who knows comes back.
//
// Source: Mohan, Lindsay and Obermarck, "Transaction management in the R* distributed database
// management system" (TODS 1986). Simplified: one row a shard, and a shard whose row is locked votes no.
// The twin of two_phase_commit.h: under every scenario both give the same run, event by event.

export const title = "Two-phase commit";
export const sentence =
  "A coordinator asks every shard to prepare, and commits the transaction only if all shards vote yes.";

/** @typedef {{ transaction: number }} About  what every message and timer holds */
/** @typedef {"begun" | "prepared" | "committed" | "aborted" | "ended"} Written */

// Who keeps a write-ahead log: what stands in it survives a crash, and nothing else does.
class Logging {
  /** @type {{ log: Log<{ record: Written, transaction: number }> }} */
  disk = { log: log() };

  /** @type {(record: Written, transaction: number) => void} */
  write(record, transaction) { this.disk.log.append({ record, transaction }); }
  /** @param {number} transaction */
  lastOf(transaction) { return this.disk.log.entries.findLast((entry) => entry.transaction === transaction)?.record; }
  // The transactions of which this was written last.
  /** @param {Written} last */
  allThatAre(last) {
    const lasts = new Map();
    for (const { record, transaction } of this.disk.log.entries) lasts.set(transaction, record);
    return [...lasts.keys()].filter((transaction) => lasts.get(transaction) === last);
  }
}

const ownNumbers = 1_000_000; // of each client, so that no two transactions have the same

export class Client {
  static shape = "client";
  static requests = { transact: {} };
  waiting = new Set();

  /** @type {On} */
  transact(ctx) {
    const transaction = ctx.all(Client).indexOf(ctx.self) * ownNumbers + ctx.invoke("transact");
    this.waiting.add(transaction);
    ctx.send(ctx.first(Coordinator), "Begin", { transaction });
    ctx.after(ctx.parameters.giveUp, "giveUp", { transaction });
  }
  /** @type {OnMessage<About & { committed: boolean }>} */
  Answer(ctx, from, { transaction, committed }) { this.finish(ctx, transaction, committed ? "ok" : "failed"); }
  /** @type {On<About>} */
  giveUp(ctx, { transaction }) { this.finish(ctx, transaction, "unknown"); }

  /** @type {(ctx: Context, transaction: number, outcome: Outcome) => void} */
  finish(ctx, transaction, outcome) {
    if (!this.waiting.delete(transaction)) return; // a second answer
    ctx.cancel("giveUp", { transaction });
    ctx.complete(transaction % ownNumbers, outcome, transaction);
  }
  caption() { return this.waiting.size > 0 ? "waiting for a response" : ""; }
}

export class Coordinator extends Logging {
  static shape = "coordinator";
  /** @type {Map<number, { client: NetworkNode | null, committed: boolean, awaited: Set<NetworkNode> }>} */
  open = new Map(); // awaited: whose vote, or whose "done", has not come

  // Phase one: the votes.
  /** @type {OnMessage<About>} */
  Begin(ctx, client, { transaction }) {
    if (this.lastOf(transaction)) return; // a second copy
    this.write("begun", transaction);
    this.open.set(transaction, { client, committed: false, awaited: new Set(ctx.all(Shard)) });
    ctx.work(ctx.parameters.log);
    tell(ctx, ctx.all(Shard), "Prepare", transaction);
    ctx.after(ctx.parameters.voteTimeout, "voteTimeout", { transaction });
  }
  /** @type {OnMessage<About>} */
  Yes(ctx, from, { transaction }) {
    const round = this.open.get(transaction);
    if (!round || round.committed) return;
    round.awaited.delete(from);
    if (round.awaited.size === 0) this.commit(ctx, transaction, round.client);
  }
  /** @type {OnMessage<About>} */
  No(ctx, from, { transaction }) { this.abort(ctx, transaction); }
  /** @type {On<About>} */
  voteTimeout(ctx, { transaction }) { this.abort(ctx, transaction); }

  // Phase two: the decision.
  /** @type {(ctx: Context, transaction: number, client: NetworkNode | null) => void} */
  commit(ctx, transaction, client) {
    ctx.cancel("voteTimeout", { transaction });
    if (ctx.parameters.logFirst) {
      this.write("committed", transaction);
      ctx.work(ctx.parameters.log);
    } else {
      ctx.after(ctx.parameters.log, "writeLate", { transaction }); // the mistake
    }
    this.announce(ctx, transaction, client);
  }
  /** @type {On<About>} */
  writeLate(ctx, { transaction }) { this.write("committed", transaction); }
  /** @type {(ctx: Context, transaction: number, client: NetworkNode | null) => void} */
  announce(ctx, transaction, client) {
    this.open.set(transaction, { client, committed: true, awaited: new Set(ctx.all(Shard)) });
    this.tellAgain(ctx, { transaction });
    ctx.send(client, "Answer", { transaction, committed: true });
  }
  /** @type {On<About>} */
  tellAgain(ctx, { transaction }) {
    const round = this.open.get(transaction);
    if (!round) return;
    tell(ctx, round.awaited, "Commit", transaction);
    ctx.after(ctx.parameters.retry, "tellAgain", { transaction });
  }
  /** @type {OnMessage<About>} */
  Done(ctx, from, { transaction }) {
    const round = this.open.get(transaction);
    if (!round?.committed) return;
    round.awaited.delete(from);
    if (round.awaited.size > 0) return;
    this.write("ended", transaction); // nobody will ask again
    ctx.cancel("tellAgain", { transaction });
    this.open.delete(transaction);
  }
  // Nothing is written: a transaction of which the log does not say "committed" is aborted.
  /** @type {On<number>} */
  abort(ctx, transaction) {
    const round = this.open.get(transaction);
    if (!round || round.committed) return;
    ctx.cancel("voteTimeout", { transaction });
    tell(ctx, ctx.all(Shard), "Abort", transaction);
    ctx.send(round.client, "Answer", { transaction, committed: false });
    this.open.delete(transaction);
  }

  // Recovery. What had only begun is aborted, and its shards will ask.
  /** @type {On} */
  restart(ctx) {
    for (const transaction of this.allThatAre("committed")) this.announce(ctx, transaction, null);
  }
  /** @type {OnMessage<About>} */
  Inquire(ctx, from, { transaction }) {
    const round = this.open.get(transaction);
    if (round && !round.committed) return; // the votes are not all in
    const last = this.lastOf(transaction);
    ctx.send(from, round || last === "committed" || last === "ended" ? "Commit" : "Abort", { transaction });
  }
  caption() {
    const [round] = this.open.values();
    if (round) return round.committed ? "decided: commit" : "collecting votes";
  }
}

// A crash between two of these loses the rest.
/** @type {(ctx: Context, shards: Iterable<NetworkNode>, message: string, transaction: number) => void} */
function tell(ctx, shards, message, transaction) {
  for (const shard of shards) {
    ctx.work(ctx.parameters.send);
    ctx.send(shard, message, { transaction });
  }
}

export class Shard extends Logging {
  static shape = "storage";
  static requests = { refuseNext: {} };
  state = "idle";
  lock = lock(); // of its one row; after a crash it is taken again from the log
  refusesNext = false;

  refuseNext() { this.refusesNext = true; }

  /** @type {OnMessage<About>} */
  Prepare(ctx, from, { transaction }) {
    let vote = this.lastOf(transaction); // who is asked again says the same
    if (!vote) {
      vote = this.refusesNext || this.lock.held ? "aborted" : "prepared";
      this.refusesNext = false;
      this.write(vote, transaction);
      ctx.work(ctx.parameters.log);
      if (vote === "prepared") this.hold(ctx, transaction, "prepared");
    }
    if (vote !== "committed") ctx.send(from, vote === "prepared" ? "Yes" : "No", { transaction });
  }
  /** @type {(ctx: Context, transaction: number, state: string) => void} */
  hold(ctx, transaction, state) {
    this.state = state;
    this.lock.take(transaction);
    ctx.after(ctx.parameters.retry, "askAgain", { transaction });
  }

  /** @type {OnMessage<About>} */
  Commit(ctx, from, { transaction }) {
    this.finish(ctx, transaction, "committed");
    if (from === ctx.first(Coordinator)) ctx.send(from, "Done", { transaction });
  }
  /** @type {OnMessage<About>} */
  Abort(ctx, from, { transaction }) { this.finish(ctx, transaction, "aborted"); }
  /** @type {(ctx: Context, transaction: number, outcome: Written) => void} */
  finish(ctx, transaction, outcome) {
    const last = this.lastOf(transaction);
    if (last === "committed" || last === "aborted") return;
    this.write(outcome, transaction);
    if (!this.lock.heldBy(transaction)) return; // told to abort before it was asked
    this.lock.release(transaction);
    this.state = "idle";
    ctx.cancel("askAgain", { transaction });
  }

  // In doubt: it may not decide by itself.
  /** @type {On<About>} */
  askAgain(ctx, { transaction }) {
    ctx.send(ctx.first(Coordinator), "Inquire", { transaction });
    if (ctx.parameters.cooperative) ctx.send(ctx.others(Shard), "Inquire", { transaction });
    this.hold(ctx, transaction, "in_doubt");
  }
  // Another shard asks. One that has not voted can still make sure of the answer: it aborts.
  /** @type {OnMessage<About>} */
  Inquire(ctx, from, { transaction }) {
    if (!this.lastOf(transaction)) this.write("aborted", transaction);
    const last = this.lastOf(transaction);
    if (last !== "prepared") ctx.send(from, last === "committed" ? "Commit" : "Abort", { transaction });
  }
  /** @type {On} */
  restart(ctx) {
    for (const transaction of this.allThatAre("prepared")) this.askAgain(ctx, { transaction });
  }
  caption() {
    return { prepared: "voted yes, awaiting decision", in_doubt: "in doubt: requesting decision" }[this.state];
  }
}

// --- What it promises, and what locks cost ---

/** @type {Properties} */
export const always = {
  atomicity(world) {
    const committed = []; // logs and answers only grow, so that no crash hides a difference
    const aborted = [];
    for (const { node, disk } of world.all(Shard)) {
      for (const { record, transaction } of disk.log.entries) {
        if (record === "committed") committed.push({ transaction, node, did: "committed by" });
        if (record === "aborted") aborted.push({ transaction, node, did: "aborted by" });
      }
    }
    for (const { client: node, outcome, result: transaction } of world.history) {
      if (outcome === "ok") committed.push({ transaction, node, did: "acknowledged to" });
      if (outcome === "failed") aborted.push({ transaction, node, did: "reported as failed to" });
    }
    for (const { transaction, node, did } of committed) {
      const other = aborted.find((one) => one.transaction === transaction);
      if (other)
        return { why: `Transaction ${transaction} was ${did} ${node} but ${other.did} ${other.node}.`, nodes: [node, other.node] };
    }
  },
};
/** @type {Properties} */
export const eventually = {
  locksReleased(world) {
    for (const shard of world.all(Shard)) {
      const [transaction] = shard.allThatAre("prepared");
      if (transaction === undefined) continue;
      const why = shard.lock.held
        ? `The shard "${shard.name}" still holds its lock for transaction ${transaction}.`
        : `${shard.name} is down, and its log has transaction ${transaction} prepared but undecided.`;
      return { why, nodes: [shard] };
    }
  },
  allAnswered(world) {
    const open = world.history.find((operation) => operation.outcome === "pending");
    if (open) return { why: `${open.client} is still waiting for a response.`, nodes: [open.client] };
  },
};
/** @type {Stopwatches} */
export const stopwatches = {
  lockHeld: (world, node) => node instanceof Shard && node.lock.held,
  blocked: (world, node) => node instanceof Shard && node.state === "in_doubt",
  // Committed here, while another shard shows its row as if it had never been. A locked row shows nothing.
  halfDone: (world, node) => node instanceof Shard && node.disk.log.entries.some(({ record, transaction }) =>
    record === "committed" && world.all(Shard).some((other) =>
      !other.lock.heldBy(transaction) && other.lastOf(transaction) !== "committed" && other.condition === "up")),
};
export const sentences = {
  atomicity:
    "Atomicity: no shard commits a transaction that another shard aborts, and every outcome reported to a client is correct.",
  locksReleased:
    "Termination: every prepared shard eventually commits or aborts, which releases its lock.",
  allAnswered: "Every client eventually receives a response or times out.",
  lockHeld: "Time spent holding a row lock, summed over shards.",
  blocked: "Time spent blocked in doubt, holding a lock after a timeout or a restart, summed over shards.",
  halfDone:
    "Time during which a shard had committed a transaction while another shard still exposed its old value, summed " +
    "over shards.",
};

export const parameters = {
  logFirst: { usual: true,
    sentence: "The coordinator logs its commit decision before it announces it. If off, a coordinator crash can " +
      "violate atomicity." },
  cooperative: { usual: false,
    sentence: "Cooperative termination: an in-doubt shard asks the other shards for the decision as well as the " +
      "coordinator." },
  voteTimeout: { usual: "500ms", from: "1ms", to: "1h",
    sentence: "How long the coordinator waits for all votes before it aborts." },
  retry: { usual: "500ms", from: "1ms", to: "1h",
    sentence: "Interval at which a prepared shard asks for the decision, and at which the coordinator resends an " +
      "unacknowledged commit." },
  giveUp: { usual: "2s", from: "1ms", to: "10h",
    sentence: "How long a client waits for an operation to complete before it gives up." },
  log: { usual: "5ms", from: "0s", to: "10s", sentence: "Time needed to write one record to the write-ahead log." },
  send: { usual: "1ms", from: "0s", to: "10s",
    sentence: "Time the coordinator needs to send each message of a broadcast. A crash can interrupt the " +
      "broadcast." },
};
export const linked = [[Client, Coordinator], [Coordinator, Shard], [Shard, Shard]];
/** @type {Operations} */
export const operations = { describe: ({ number }) => `transaction ${number}` };

export const scenario = {
  nodes: { alice: Client, coordinator: Coordinator, shard: [Shard, 2] },
  until: "3s",
  script: [{ at: "500ms", request: "transact", node: "alice" }],
};

/** @type {Views} */
export const views = (world) => {
  const shards = world.all(Shard).slice(0, 50);
  const clients = world.all(Client).map(({ node }) => node);
  const all = world.history.slice(-50).map(({ client, number, outcome }) => {
    const transaction = clients.indexOf(client) * ownNumbers + number;
    const records = shards.map((shard) => shard.lastOf(transaction));
    const split = records.includes("committed") && records.includes("aborted");
    return { transaction, outcome, records, split, undecided: records.filter((record) => record === "prepared").length };
  });
  const shown = all.find(({ split }) => split) ?? all.find(({ undecided }) => undecided > 0) ?? all.at(-1);
  const transaction = shown?.transaction ?? 0;
  /** @type {Cell} */
  const dash = { text: "–", status: "muted" };
  /** @type {(record: Written | undefined) => Cell} */
  const logged = (record) => {
    if (record === "committed" || record === "ended") return { term: -1, text: "committed", status: "good" };
    if (record === "aborted") return { term: -1, text: "aborted", status: "warning" };
    return record ? { term: -1, text: record === "begun" ? "begin" : "prepare", committed: false } : dash;
  };
  /** @type {ViewRow[]} */
  const rows = world.all(Coordinator).map((one) => ({ node: one.node, cells: ["", logged(one.lastOf(transaction))] }));
  for (const shard of shards) {
    const last = shard.lastOf(transaction);
    const voted = shard.disk.log.entries.some((entry) => entry.transaction === transaction && entry.record === "prepared");
    /** @type {Cell} */
    const held = shard.state === "in_doubt" ? { text: "blocked", status: "bad" } : "held";
    rows.push({ node: shard.node, status: shown?.split && last === "aborted" ? "bad" : "plain",
      cells: [voted ? "yes" : dash, logged(last), last === "prepared" ? held : { text: "free", status: "muted" }] });
  }
  const told = { ok: "committed", failed: "aborted", unknown: "unknown", pending: "waiting" };
  /** @type {ViewRow[]} */
  const outcomes = all.slice(-4).map((one) => {
    const decided = one.records.find((record) => record) ?? dash;
    const atShards = one.split ? "commit and abort" : one.undecided > 0 ? `${one.undecided} undecided` : decided;
    return { label: `#${one.transaction}`, cells: [atShards, told[one.outcome]], status: one.split ? "bad" : "plain" };
  });
  const title = shown ? `Two-phase commit: transaction ${transaction}` : "Two-phase commit";
  return [
    { kind: "table", title, columns: ["", "vote", "log", "lock"], rows },
    { kind: "table", title: "Outcomes", columns: ["", "at the shards", "client sees"], rows: outcomes },
  ];
};
