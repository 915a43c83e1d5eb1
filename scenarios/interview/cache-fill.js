// Ada changes her profile while Ben reads it through a cache.
import { Cache, Client, Database, design } from "netsplit/parts";

export const title = "Cache";

export class Writer {
  async Save(ctx) {
    const { cache, db } = ctx.parts;
    // steps of write
    return "saved";
  }
}

export class Reader {
  async Read(ctx, from, { request }) {
    const { cache, db } = ctx.parts;
    let profile = null;
    // steps of read
    return profile ?? "nothing";
  }
}

export const scenario = design({
  ada: Client.with({ attempts: 1, call: ({ writer }) => writer.Save({}) }),
  ben: Client.with({
    calls: 3,
    every: "2s",
    attempts: 1,
    async call({ reader }, request, ctx) {
      // The later reads outlast any value of the writer, so they hit only if readers fill the cache.
      if (request > 1) await ctx.sleep("40s");
      return reader.Read({ request });
    },
  }),
  writer: Writer,
  reader: Reader,
  cache: Cache,
  db: Database.with({ tables: { profiles: [{ id: "Ada", text: "old" }] } }),
}, { until: "1min" });

const isChanged = ({ db }) => db.row("profiles", "Ada").text === "new";

export const always = {
  savedIsStored({ parts }) {
    if (parts.ada.confirmed.length && !isChanged(parts)) return "Ada was told “saved”, but the database has the old profile.";
  },
  readsAreReal({ parts }) {
    if (Object.values(parts.ben.results).includes("nothing")) return "Ben gets no profile.";
    if (parts.cache.value("Ada") === "new" && !isChanged(parts)) return "The cache has a profile that was never saved.";
  },
  freshAfterSave({ parts: { ada, cache } }) { // from round 2
    if (ada.confirmed.length && cache.value("Ada") === "old") return "Ada was told “saved”, but the cache has the old profile.";
  },
};

export const eventually = {
  notStaleForever({ parts }) {
    if (isChanged(parts) && parts.cache.value("Ada") === "old" && !parts.cache.expires("Ada"))
      return "The old profile stays in the cache forever.";
  },
};

export const sometimes = {
  cacheIsUsed({ parts: { ben } }) {
    const laterReads = [ben.results[2], ben.results[3]];
    if (laterReads.some((text) => text?.endsWith("(cached)"))) return "A read comes from the cache.";
  },
};
