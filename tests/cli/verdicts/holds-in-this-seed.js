// The scenario's own latencies allow b to arrive first, although it does not with this seed.
export class Client {
  static requests = { go: {} };
  go(ctx) { ctx.send(ctx.first(Server), "Hello"); }
}
export class Server {
  first = null;
  Hello(ctx, from) { this.first ??= from; }
}
export const always = { inOrder: (world) => world.first(Server).first?.name === "b" && "b was first." };
export const scenario = {
  nodes: { a: Client, b: Client, server: Server },
  network: { latency: { model: "uniform", base: "10ms", spread: "100ms" } },
  script: [{ at: "1s", request: "go", node: "a" }, { at: "1.07s", request: "go", node: "b" }],
  expect: { inOrder: "holds in time" },
};
