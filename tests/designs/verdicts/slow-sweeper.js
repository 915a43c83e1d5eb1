// The sweeper deletes an object whose row has not been inserted yet, if the insert is late enough.
import { Client, Database, ObjectStore, design } from "netsplit/parts";

export class Files {
  async Upload(ctx, from, { id }) {
    await ctx.parts.bucket.put(`files/${id}`, "data");
    await ctx.parts.db.insert("files", { id }, { onConflict: "ignore" });
  }
}

export class Sweeper {
  start(ctx) { ctx.every("5min", () => this.sweep(ctx)); }

  async sweep(ctx) {
    const { db, bucket } = ctx.parts;
    if (await db.get("files", 1) === null) await bucket.delete("files/1");
  }
}

export const scenario = design({
  user: Client.with({ call: ({ files }, id) => files.Upload({ id }) }),
  files: Files, sweeper: Sweeper, db: Database, bucket: ObjectStore,
});

export const always = {
  noDanglingRow({ parts: { db, bucket } }) {
    if (db.rows("files").length > 0 && bucket.object("files/1") === null)
      return "The row points to a missing object.";
  },
};
