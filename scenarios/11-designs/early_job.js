// A service enqueues a job inside the transaction that creates the job's row. After pull request
// 38424 of Mastodon, which enqueues after the commit instead; the other fixes are ours.
import { Client, Database, Queue, design, exactlyOnce } from "netsplit/parts";

export const title = "A job that runs before the commit";
export const parameters = { fix: ["none", "after", "upsert", "outbox"] };

export class App {
  /** @type {OnCall} */
  async Create(ctx, from, { id }) {
    if (ctx.parameters.fix === "after") return this.createThenEnqueue(ctx, id);
    if (ctx.parameters.fix === "outbox") return this.createWithOutbox(ctx, id);
    await ctx.parts.db.transaction(async (tx) => {
      await tx.insert("collections", { id });
      await ctx.parts.queue.send("AddItem", { id });
    });
  }

  /** @type {OnAsync<Key>} */
  async createThenEnqueue(ctx, id) {
    await ctx.parts.db.transaction(async (tx) => {
      await tx.insert("collections", { id });
    });
    await ctx.parts.queue.send("AddItem", { id });
  }

  // The rows with `sent: false` are the outbox.
  /** @type {OnAsync<Key>} */
  async createWithOutbox(ctx, id) {
    await ctx.parts.db.transaction((tx) =>
      tx.insert("collections",
        { id, sent: false }));
  }

  /** @param {Handles} parts */
  async relay({ db, queue }) {
    const unsent = await db.select("collections",
      { sent: false });
    for (const { id } of unsent) {
      await queue.send("AddItem", { id });
      await db.update("collections", id,
        { sent: true });
    }
  }

  /** @type {OnAsync} */
  async start(ctx) {
    while (ctx.parameters.fix === "outbox") {
      await ctx.sleep("1s");
      await this.relay(ctx.parts).catch(() => {});  // the next round tries again
    }
  }
}

export class Worker {
  /** @type {OnCall} */
  async AddItem(ctx, from, { body, receipt }) {
    if (ctx.parameters.fix === "upsert") await this.ensureCollection(ctx, body.id);
    const { db, queue } = ctx.parts;
    if (await db.get("collections", body.id))
      await db.insert("items", { id: body.id },
        { onConflict: "ignore" });
    await queue.delete(receipt);
  }

  // This insert waits for the app's transaction, but it recreates a row that was rolled back.
  /** @type {OnAsync<Key>} */
  async ensureCollection(ctx, id) {
    await ctx.parts.db.insert("collections", { id }, { onConflict: "ignore" });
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
  }, "A committed collection never gets its item."),
};
