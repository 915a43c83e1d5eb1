// Correct code that resembles the mistakes which get a warning.
export class Client {
  static requests = { go: { key: 1 } };
  go(ctx, request) {
    console.log("asking", ctx.first(Server), { ids: new Set([1]), byNode: new Map([[ctx.self, token(3)]]) });
    ctx.invoke("ask", request);
    ctx.send(ctx.first(Server), "Ask", { urgent: true });
    ctx.send(ctx.first(Server), "Ask");
  }
}
export class Server {
  asked = [];
  last = null;
  Ask(ctx, from, message) {
    this.asked.push(message.urgent ? message : {});
    this.last = from;
  }
}
const complaint = (server) => `${server.asked.length} requests are too many.`;
export const always = {
  few: (world) => world.first(Server).asked.length > 2 && complaint(world.first(Server)),
};
export const eventually = {
  served: { holds: (world) => world.first(Server).last === world.first(Client).node },
};
export const sometimes = { both: { holds: (world) => world.first(Server).asked.length === 2 } };
export const scenario = { nodes: { client: Client, server: Server }, script: [{ at: "1s", request: "go", node: "client" }] };
