// Two workers take jobs from a table with SKIP LOCKED, and each job adds to a total.
// Without the fix, the claim commits first, so a worker that then crashes loses the job.
import { Client, Database, agree, design } from "netsplit/parts";

export const parameters = { fix: ["none", "one transaction"] };

const claim = async (tx) => {
  const [job] = await tx.select("jobs", { state: "queued" },
    { forUpdate: true, skipLocked: true, orderBy: "priority desc", limit: 1 });
  if (job) await tx.update("jobs", job.id, { state: "taken" });
  return job;
};

const perform = (statements, job) => job && statements.update("totals", 1, { jobs: { add: 1 } });

export class Worker {
  async start(ctx) {
    const { db } = ctx.parts;
    for (;;) {
      await ctx.sleep("2s");
      try {
        if (ctx.parameters.fix === "none") await perform(db, await db.transaction(claim));
        else await db.transaction(async (tx) => perform(tx, await claim(tx)));
      } catch (failure) {
        if (!(failure instanceof Failure)) throw failure;
      }
    }
  }
}

export const scenario = design({
  app: Client.with({
    calls: 2,
    call: ({ db }, id) =>
      db.insert("jobs", { id, state: "queued", priority: id }, { onConflict: "ignore" }),
  }),
  worker: [Worker, 2],
  db: Database.with({
    tables: { totals: [{ id: 1, jobs: 0 }] }, columns: { jobs: ["state", "priority"] },
  }),
});

export const eventually = {
  eachJobOnce: agree(({ db }) => db.row("totals", 1).jobs, ({ db }) => db.rows("jobs").length),
};
