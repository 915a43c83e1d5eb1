// A confirmed setting is stored only in a key that expires after a day, and a health check polls beside it.
import { Cache, Client, design } from "netsplit/parts";

export class App {
  async start(ctx) {
    for (;;) {
      await ctx.parts.cache.get("ping").catch(() => {});
      await ctx.sleep("1s");
    }
  }
  async Save(ctx) { await ctx.parts.cache.set("setting", 1, { ttl: "24h" }); }
}

export const scenario = design(
  { user: Client.with({ call: ({ app }) => app.Save({}) }), app: App, cache: Cache },
  { faultModel: { loss: true } });

export const eventually = {
  kept({ parts: { user, cache } }) {
    if (user.confirmed.length > 0 && !cache.value("setting")) return "The setting is gone.";
  },
};
