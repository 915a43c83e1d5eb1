// Two requests overlap in about one seed of 10,000.
export class S { static requests = { add: {} }; busy = false; bad = false;
  add(ctx) { if (this.busy) this.bad = true; this.busy = true; ctx.after("100us", "done"); } done() { this.busy = false; } }
export const always = { ok(w) { if (w.first(S).bad) return "Two requests overlap."; } };
export const scenario = { nodes: { s: S }, workload: [{ request: "add", node: "s", rate: "1/s", until: "5s" }], faultModel: { loss: true } };
