// The first request is granted. In the scenario's own run that is a's; in other runs it is b's.
export class Client {
  start(ctx) { ctx.send(ctx.first(Lock), "Ask"); }
  Yours(ctx) { ctx.establish("granted", 1); }
}
export class Lock { free = true; Ask(ctx, from) { if (this.free) ctx.send(from, "Yours"); this.free = false; } }
export const always = { neverB: (world) => world.facts("granted").some((fact) => fact.by?.name === "b") && "b was granted." };
export const scenario = { nodes: { a: Client, b: Client, lock: Lock } };
