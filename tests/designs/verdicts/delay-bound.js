// The bound on delays is below the latency, so no message can be delayed.
export class A { start(ctx) { ctx.send(ctx.first(B), "One"); ctx.after("30ms", "next"); } next(ctx) { ctx.send(ctx.first(B), "Two"); } }
export class B { one = false; bad = false; One() { this.one = true; } Two() { this.bad = !this.one; } }
export const always = { ordered(w) { if (w.first(B).bad) return "Two overtook One."; } };
export const scenario = { nodes: { a: A, b: B }, network: { latency: "50ms" }, faultModel: { reorder: { maxDuration: "40ms" } } };
