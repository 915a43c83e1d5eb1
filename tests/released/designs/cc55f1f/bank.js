export const title = "A deposit with retries";

export class Bank {                       // each exported class is a role
  disk = { balance: 0 };                  // only `disk` survives a crash
  Deposit(ctx, from, { id, amount }) {    // a capitalized method handles a message
    this.disk.balance += amount;
    ctx.send(from, "Ack", { id });
  }
}

export class Client {
  static requests = { deposit: {} };      // the schedule can issue these requests
  waiting = false;
  deposit(ctx) {
    this.waiting = true;
    ctx.send(ctx.first(Bank), "Deposit", { id: 1, amount: 10 });
    ctx.after("1s", "retry");             // a timer that calls retry()
  }
  retry(ctx) { if (this.waiting) this.deposit(ctx); }
  Ack() { this.waiting = false; }
}

export const always = {                   // safety properties
  atMostOnce(world) {                     // returns a string if it is violated
    const { balance } = world.all(Bank)[0].disk;
    if (balance > 10) return `alice deposited 10, but the balance is ${balance}.`;
  },
};

export const scenario = {
  nodes: { alice: Client, bank: Bank },
  script: [{ at: "100ms", request: "deposit", node: "alice" }],   // the schedule
};
