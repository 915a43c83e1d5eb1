export const title = "A lock with leases";
export const parameters = { lease: "5s" };

export class Lock {
  static shape = "server";
  disk = { next: token(1) };            // survives a crash; all else is memory
  holder = null;
  queue = [];
  Acquire(ctx, from) {                  // with a capital: a message
    this.queue.push(from);
    if (!this.holder) this.grant(ctx);
  }
  grant(ctx) {
    this.holder = this.queue.shift() ?? null;
    if (!this.holder) return;
    ctx.send(this.holder, "Granted", { token: this.disk.next });
    this.disk.next = this.disk.next.next();
    ctx.after(ctx.parameters.lease, "leaseOver");
  }
  leaseOver(ctx) { this.grant(ctx); }   // named by ctx.after: a timer
}

export class Client {
  static shape = "client";
  static requests = { lock: {} };       // what a person, or the script, asks of it
  token = null;
  lock(ctx) { ctx.send(ctx.first(Lock), "Acquire"); }
  Granted(ctx, from, { token }) { this.token = token; }
}

export const always = {
  oneHolder(world) {                    // a text says why it does not hold
    const holders = world.all(Client).filter((client) => client.token);
    if (holders.length > 1) return `${holders[0].name} and ${holders[1].name} both think that they hold the lock.`;
  },
};

export const scenario = {
  nodes: { lock: Lock, alice: Client, bob: Client },
  script: [{ at: "500ms", request: "lock", node: "alice" }, { at: "1s", request: "lock", node: "bob" }],
};
