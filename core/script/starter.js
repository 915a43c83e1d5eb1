// A client calls a server and retries after a timeout. Edit this file, then run it again:
//
//   netsplit run FILE      simulate one run and check the properties below
//   netsplit check FILE    model-check every order of events
//   netsplit-desktop FILE  open it in a window that reloads when you save
//
// The @type comments are optional. Editors use them for completion and type checking.
// @ts-check
/// <reference path="./netsplit.d.ts" />

export const title = "My protocol";

// Parameters can be set for each run: netsplit run FILE --set patience=2s
export const parameters = { patience: "1s" };

// Each class is a role. Its fields are a node's state; only `disk` survives a crash.
export class Server {
  static shape = "server";
  disk = { served: 0 };

  // A capitalized method handles the message of the same name.
  /** @type {OnMessage} */
  Call(ctx, from) {
    this.disk.served += 1;
    ctx.send(from, "Answer", { number: this.disk.served });
  }
}

export class Client {
  static shape = "client";
  static requests = { call: {} }; // requests that you or the schedule can make
  disk = { calls: 0 };
  waits = false;
  /** @type {number | null} */
  answer = null;

  /** @type {On} */
  call(ctx) {
    this.disk.calls += 1;
    this.waits = true;
    this.attempt(ctx);
  }
  /** @type {On} */
  attempt(ctx) {
    ctx.send(ctx.first(Server), "Call");
    ctx.after(ctx.parameters.patience, "impatient");
  }
  // When a timer fires, the method of the same name is called.
  /** @type {On} */
  impatient(ctx) {
    if (this.waits) this.attempt(ctx);
  }
  /** @type {OnMessage<{ number: number }>} */
  Answer(ctx, from, { number }) {
    this.waits = false;
    this.answer = number;
  }
  caption() {
    return this.waits ? "waits for an answer" : "";
  }
}

// Safety (`always`) and liveness (`eventually`) properties return a string when they are violated.
/** @type {Properties} */
export const always = {
  servedOnce(world) {
    const [server] = world.all(Server);
    const calls = world.all(Client).reduce((sum, client) => sum + client.disk.calls, 0);
    if (server.disk.served > calls) return `${server.name} has served one call twice.`;
  },
};
/** @type {Properties} */
export const eventually = {
  answered(world) {
    for (const client of world.all(Client))
      if (client.waits) return `${client.name} still waits.`;
  },
};

export const scenario = {
  nodes: { alice: Client, server: Server },
  network: { latency: "300ms" },
  until: "5s",
  script: [
    { at: "500ms", request: "call", node: "alice" },
    { at: "500ms", drop: { label: "Answer" } }, // without this line, the run passes
  ],
};
