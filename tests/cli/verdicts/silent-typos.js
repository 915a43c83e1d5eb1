// Each of the five marked lines hides a violation.
export class Client {
  start(ctx) {
    for (const name of ["Typo", "NoFrom", "Generator", "Who"]) ctx.send(ctx.first(Server), name, { term: 1 });
    ctx.send(ctx.self, "Lost"); // 1: the wrong receiver; Client has no Lost
  }
}
export class Server {
  bad = false;
  last = null;
  Lost() { this.bad = true; }
  Typo(ctx, from, { trem }) { if (trem > 0) this.bad = true; } // 2: the field is term
  NoFrom(ctx, { term }) { if (term > 0) this.bad = true; } // 3: `from` is left out
  *Generator() { this.bad = true; } // eslint-disable-line require-yield -- 4: never runs
  Who(ctx, from) { this.last = from; }
}
export const always = {
  good: (world) => world.first(Server).bad && "It happened.",
  unserved: (world) => world.first(Server).last === world.first(Client) && "Served.", // 5: a node is never === what world shows of it
};
export const scenario = { nodes: { client: Client, server: Server } };
