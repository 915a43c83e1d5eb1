// A worker reads a record, writes its result to another log, and commits its offset. Whoever takes over
// between the last two writes the result again, so both go into one transaction. A worker that only seemed
// dead goes on as a zombie, so taking over raises an epoch, and the broker refuses older ones.
// Kafka's KIP-98, "Exactly Once Delivery and Transactional Messaging".
// Simplified: one broker is both logs and the coordinator, so a commit needs no second phase; the input
// is the numbers from 1 on; all workers have one transactional id, and no consumer group fences them;
// `output` is what a read_committed consumer sees.

export const title = "Transactions in a log";
export const sentence = "A worker reads each record of an input log and writes a result to an output log.";
export const parameters = {
  transactions: false,
  fencing: false,
  records: { usual: 3, from: 1, to: 20 },
  resend: { usual: "2s", from: "500ms", to: "10s" },
};

/** @typedef {{ record: number, epoch: Counted }} Step */

export class Broker {
  static shape = "storage";
  disk = {
    output: /** @type {Log<Step>} */ (log()),
    uncommitted: /** @type {Step[]} */ ([]),
    epoch: epoch(0),
    offset: 0, // how many records are done
    _aborted: 0,
    _started: /** @type {Map<NetworkNode, { _start: number, epoch: Counted, offset: number }>} */ (new Map()),
    _sequences: /** @type {Map<number, number>} */ (new Map()), // by epoch
  };

  /** @type {OnMessage<{ _start: number }>} */
  Init(ctx, from, { _start }) {
    const disk = this.disk;
    if (_start > (disk._started.get(from)?._start ?? 0)) {
      disk.epoch = disk.epoch.next();
      disk._aborted += disk.uncommitted.splice(0).length;
      disk._started.set(from, { _start, epoch: disk.epoch, offset: disk.offset });
    }
    ctx.send(from, "Ready", disk._started.get(from));
  }
  /** @type {OnMessage<Step>} */
  Produce(ctx, from, step) {
    if (this.isZombie(ctx, step)) return ctx.send(from, "Fenced", step);
    if (this.advances(step, 2 * step.record)) {
      if (ctx.parameters.transactions) this.disk.uncommitted.push(step);
      else this.disk.output.append(step);
    }
    ctx.send(from, "Produced", step);
  }
  /** @type {OnMessage<Step>} */
  Commit(ctx, from, step) {
    if (this.isZombie(ctx, step)) return ctx.send(from, "Fenced", step);
    if (this.advances(step, 2 * step.record + 1)) {
      for (const result of this.disk.uncommitted.splice(0)) this.disk.output.append(result);
      this.disk.offset = step.record;
    }
    ctx.send(from, "Committed", step);
  }
  /** @type {(ctx: Context, step: Step) => boolean} */
  isZombie(ctx, step) { return ctx.parameters.fencing && step.epoch < this.disk.epoch; }
  // The idempotent producer: what one worker sends twice is known by its sequence number.
  /** @type {(step: Step, sequence: number) => boolean} */
  advances(step, sequence) {
    if (sequence <= (this.disk._sequences.get(step.epoch.value) ?? 0)) return false;
    this.disk._sequences.set(step.epoch.value, sequence);
    return true;
  }
  caption() { return `committed offset ${this.disk.offset}`; }
}

export class Worker {
  static shape = "server";
  static requests = { takeOver: {} };
  state = "idle";
  epoch = epoch(0);
  _record = 0;
  disk = { _starts: 0, _inCharge: false };

  /** @type {On} */
  takeOver(ctx) {
    this.disk._starts += 1;
    this.epoch = epoch(0);
    this.enter(ctx, "starting");
  }
  /** @type {On} */
  restart(ctx) {
    if (this.disk._inCharge) this.takeOver(ctx);
  }
  /** @type {OnMessage<{ _start: number, epoch: Counted, offset: number }>} */
  Ready(ctx, from, ready) {
    if (this.state !== "starting" || ready._start !== this.disk._starts) return;
    this.epoch = ready.epoch;
    this.process(ctx, ready.offset + 1);
  }
  /** @type {On<number>} */
  process(ctx, record) {
    this._record = record;
    this.enter(ctx, record <= ctx.parameters.records ? "writing" : "done");
  }
  /** @type {OnMessage<Step>} */
  Produced(ctx, from, step) {
    if (this.state === "writing" && this.isAt(step)) this.enter(ctx, "committing");
  }
  /** @type {OnMessage<Step>} */
  Committed(ctx, from, step) {
    if (this.state === "committing" && this.isAt(step)) this.process(ctx, step.record + 1);
  }
  /** @type {OnMessage<Step>} */
  Fenced(ctx, from, step) {
    if (this.isAt(step)) this.enter(ctx, "fenced");
  }

  /** @param {Step} step */
  isAt(step) { return step.epoch === this.epoch && step.record === this._record; }
  /** @type {On<string>} */
  enter(ctx, state) {
    this.state = state;
    this.disk._inCharge = state !== "done" && state !== "fenced";
    if (this.disk._inCharge) this.resend(ctx);
    else ctx.cancel("resend");
  }
  /** @type {On} */
  resend(ctx) {
    const step = { record: this._record, epoch: this.epoch };
    if (this.state === "starting") ctx.send(ctx.first(Broker), "Init", { _start: this.disk._starts });
    else ctx.send(ctx.first(Broker), this.state === "writing" ? "Produce" : "Commit", step);
    ctx.after(ctx.parameters.resend, "resend");
  }
  caption() {
    return this.state === "writing" || this.state === "committing" ? `${this.state} record ${this._record}` : this.state;
  }
}

/** @type {Properties} */
export const always = {
  noResultTwice(world) {
    const broker = world.first(Broker);
    const results = broker?.disk.output.entries ?? [];
    for (const [at, later] of results.entries()) {
      const first = results.slice(0, at).find(({ record }) => record === later.record);
      if (!first) continue;
      const why = `Record ${later.record} is in the output twice: from epoch ${first.epoch.value} and from epoch ${later.epoch.value}.`;
      return { why, nodes: [broker] };
    }
  },
};
/** @type {Properties} */
export const eventually = {
  noResultMissing(world) {
    const broker = world.first(Broker);
    if (!broker || broker.disk.epoch.value === 0) return;
    for (let record = 1; record <= world.parameters.records; record++)
      if (!broker.disk.output.entries.some((result) => result.record === record))
        return { why: `Record ${record} is not in the output.`, nodes: [broker] };
  },
};
/** @type {Meters} */
export const meters = { resultsAborted: (world) => world.first(Broker)?.disk._aborted ?? 0 };
/** @type {Stopwatches} */
export const stopwatches = { resultsHidden: (world, node) => node instanceof Broker && node.disk.uncommitted.length > 0 };
export const linked = [[Worker, Broker]];
export const sentences = {
  transactions: "A worker commits each result and its input offset in one transaction.",
  fencing: "Zombie fencing: the broker rejects requests from a worker with an old epoch.",
  records: "Number of records in the input log.",
  resend: "How long a node waits for an acknowledgement before it resends a message.",
  noResultTwice: "No duplicates: each record's result appears in the output at most once.",
  noResultMissing: "Once work has begun, every record's result ends up in the output.",
  resultsAborted: "Results that were discarded because their transaction was aborted.",
  resultsHidden: "Time during which the broker held uncommitted results, which consumers cannot read.",
};

/** @type {Views} */
export const views = (world) => {
  const broker = world.first(Broker);
  if (!broker) return [];
  const { output, uncommitted, offset, _aborted } = broker.disk;
  const results = output.entries;
  /** @type {Cell[]} */
  const written = results.map(({ record, epoch: { value } }, at) =>
    ({ term: value, text: record, status: results.findIndex((first) => first.record === record) < at ? "bad" : "plain" }));
  for (const step of uncommitted) written.push({ term: step.epoch.value, text: step.record, committed: false });
  const input = Array.from({ length: world.parameters.records }, (_, at) => ({ term: -1, text: at + 1, committed: at < offset }));
  /** @type {(worker: Seen<Worker>) => ViewRow} */
  const row = ({ node, state, epoch: { value } }) => {
    if (value === 0) return { node, cells: ["", { text: state, status: "muted" }] };
    const own = { term: value, text: `epoch ${value}` };
    if (state === "fenced") return { node, status: "good", cells: [own, "zombie, fenced"] };
    const isZombie = state !== "done" && value < broker.disk.epoch.value;
    return isZombie ? { node, status: "warning", cells: [own, `zombie, ${state}`] } : { node, cells: [own, state] };
  };
  return [
    {
      kind: "log", title: "Records", owner: broker.node,
      rows: [{ label: "input", cells: input }, { label: "output", cells: written }],
      note: _aborted > 0 ? `Committed offset: ${offset}. Aborted results: ${_aborted}.` : `Committed offset: ${offset}.`,
    },
    { kind: "table", title: "Workers", rows: world.all(Worker).slice(0, 50).map(row) },
  ];
};
