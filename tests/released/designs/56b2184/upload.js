// An app stores a file, records it in a row, and deletes the file if the insert fails.
// Without the fix, it also deletes the file after a timeout, when the row may exist.
import { Client, Database, ObjectStore, design } from "netsplit/parts";

export const parameters = { fix: ["none", "keep the file"] };

export class App {
  async Upload(ctx, from, { id, body }) {
    const { bucket, db } = ctx.parts;
    const key = `photos/${id}`;
    try {
      await bucket.put(key, body, { ifNoneMatch: "*" });
    } catch (failure) {
      if (failure.code !== "precondition failed") throw failure;
    }
    try {
      await db.insert("photos", { id, key }, { onConflict: "ignore" });
    } catch (failure) {
      if (ctx.parameters.fix === "none") await bucket.delete(key);
      throw failure;
    }
  }
}

export const scenario = design({
  user: Client.with({ call: ({ app }, id) => app.Upload({ id, body: "a cat" }) }),
  app: App,
  bucket: ObjectStore,
  db: Database.with({ columns: { photos: ["key"] } }),
});

export const always = {
  rowHasFile({ parts: { bucket, db } }) {
    const broken = db.rows("photos").find(({ key }) => bucket.object(key) === null);
    if (broken) return `The row of photo ${broken.id} names a missing file.`;
  },
};
