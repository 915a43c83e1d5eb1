// Only the worker is meant to fail, and the fault model says so.
export class Database { ready = false; start() { this.ready = true; } restart() {} }
export class Worker {}
export const always = { intact: (world) => world.first(Database).condition === "down" && "The database crashed." };
export const scenario = {
  nodes: { db: Database, worker: Worker },
  script: [{ at: "1s", crash: "worker" }],
  faultModel: { crash: { nodes: [Worker] } },
};
