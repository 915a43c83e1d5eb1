// A choice that random runs almost never make sends the poller into an endless loop.
import { Client, Database, design } from "netsplit/parts";
export class Relay {
  start(ctx) {
    const { db } = ctx.parts;
    ctx.every("1s", async () => {
      while ((await db.get("jobs", 1))?.rare) await ctx.sleep("1s");
      await db.update("jobs", { rare: false }, { done: true });
    });
  }
}
export const scenario = design({
  user: Client.with({ call: ({ db }, id, ctx) => db.insert("jobs", { id, rare: ctx.chance("0.0001%"), done: false }) }),
  relay: Relay, db: Database,
}, { faultModel: {} });
export const eventually = { done: ({ parts: { db } }) => db.rows("jobs").some((job) => !job.done) && "A job is stuck." };
