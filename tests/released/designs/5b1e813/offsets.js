// A consumer processes the records of one partition concurrently, and commits each record's offset
// when that record is done. After issue 148 of sarama-cluster; the fixes are ours.
import { Client, Database, Topic, design, exactlyOnce } from "netsplit/parts";

export const title = "Concurrent records and one offset";
export const parameters = { fix: ["none", "retry", "batch"] };

export class Consumer {
  /** @type {OnCall<{ records: TopicRecord[] }>} */
  async Resize(ctx, from, { records }) {
    const { db, topic } = ctx.parts;
    const { fix } = ctx.parameters;
    await Promise.all(records.map(async (record) => {
      const { image } = record.value;
      if (image === "large") await ctx.sleep("2s");
      const save = () => db.insert("thumbnails", { id: image }, { onConflict: "ignore" });
      await (fix === "retry" ? ctx.retry(save, { attempts: Infinity }) : save());
      if (fix !== "batch") await topic.commit(record);
    }));
    if (fix === "batch") await topic.commit(records[records.length - 1]);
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
  }),
};
