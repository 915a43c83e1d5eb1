// A consumer processes the records of one partition concurrently, and commits each record's offset
// when that record is done. After issue 148 of sarama-cluster; the fixes are ours.
import { Client, Database, Topic, design, exactlyOnce } from "netsplit/parts";

export const title = "Concurrent records and one offset";
export const parameters = { fix: ["none", "retry", "batch"] };

/** @type {(ctx: Context, record: TopicRecord) => Promise<void>} */
async function resize(ctx, { value: { image } }) {
  if (image === "large") await ctx.sleep("2s");
  await ctx.parts.db.insert("thumbnails",
    { id: image }, { onConflict: "ignore" });
}

export class Consumer {
  /** @type {OnCall<{ records: TopicRecord[] }>} */
  async Resize(ctx, from, { records }) {
    if (ctx.parameters.fix === "retry") return this.resizeWithRetries(ctx, records);
    if (ctx.parameters.fix === "batch") return this.resizeBatch(ctx, records);
    await Promise.all(records.map(async (one) => {
      await resize(ctx, one);
      await ctx.parts.topic.commit(one);
    }));
  }

  /** @type {OnAsync<TopicRecord[]>} */
  async resizeWithRetries(ctx, records) {
    const { db, topic } = ctx.parts;
    await Promise.all(records.map(async (one) => {
      const { image } = one.value;
      if (image === "large") await ctx.sleep("2s");
      const save = () => db.insert("thumbnails",
        { id: image }, { onConflict: "ignore" });
      await ctx.retry(save, { attempts: Infinity });
      await topic.commit(one);
    }));
  }

  /** @type {OnAsync<TopicRecord[]>} */
  async resizeBatch(ctx, records) {
    await Promise.all(
      records.map((one) => resize(ctx, one)));
    const last = records[records.length - 1];
    await ctx.parts.topic.commit(last);
  }
}

export const scenario = design({
  producer: Client.with({
    call: ({ topic }) => topic.append("Resize", [{ image: "large" }, { image: "small" }]),
    attempts: 1,
  }),
  topic: Topic.with({ autoCommit: "off" }),
  consumer: Consumer,
  db: Database,
});

export const eventually = {
  everyImageIsResized: exactlyOnce({
    actual: ({ db }) => db.rows("thumbnails").map((row) => row.id),
    required: ({ topic }) => topic.records.map((record) => record.value.image),
  }, "An image in the topic never gets its thumbnail."),
};
