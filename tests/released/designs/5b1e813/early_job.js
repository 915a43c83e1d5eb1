// A service enqueues a job inside the transaction that creates the job's row. After pull request
// 38424 of Mastodon, which enqueues after the commit instead; the last fix is ours.
import { Client, Database, Queue, design, exactlyOnce } from "netsplit/parts";

export const title = "A job that runs before the commit";
export const parameters = { fix: ["none", "after", "upsert"] };

export class App {
  /** @type {OnCall} */
  async Create(ctx, from, { id }) {
    const { db, queue } = ctx.parts;
    const enqueue = () => queue.send("AddItem", { id });
    await db.transaction(async (tx) => {
      await tx.insert("collections", { id });
      if (ctx.parameters.fix !== "after") await enqueue();
    });
    if (ctx.parameters.fix === "after") await enqueue();
  }
}

export class Worker {
  /** @type {OnCall} */
  async AddItem(ctx, from, { body: { id }, receipt }) {
    const { db, queue } = ctx.parts;
    // This insert waits for the app's transaction, and creates the row if that one rolls back.
    if (ctx.parameters.fix === "upsert")
      await db.insert("collections", { id }, { onConflict: "ignore" });
    if (await db.get("collections", id)) await db.insert("items", { id }, { onConflict: "ignore" });
    await queue.delete(receipt);
  }
}

export const scenario = design({
  user: Client.with({ call: ({ app }, id) => app.Create({ id }), attempts: 1 }),
  app: App,
  db: Database,
  queue: Queue,
  worker: Worker,
});

export const eventually = {
  everyCollectionHasItsItem: exactlyOnce({
    actual: ({ db }) => db.rows("items").map((row) => row.id),
    required: ({ db }) => db.rows("collections").map((row) => row.id),
  }),
};
