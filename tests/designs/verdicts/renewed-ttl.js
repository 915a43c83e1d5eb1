// A correct design: beside a health check, a loop with two phases renews a token before it expires.
import { Cache, design } from "netsplit/parts";

export class Health {
  async start(ctx) {
    for (;;) {
      await ctx.parts.cache.get("ping");
      await ctx.sleep("1s");
    }
  }
}

export class Renewer {
  hasToken = false;
  async start(ctx) {
    for (;;) {
      await ctx.parts.cache.set("token", 1, { ttl: "50s" });
      this.hasToken = true;
      await ctx.sleep("20s");
      await ctx.parts.cache.delete("scratch");
      await ctx.sleep("20s");
    }
  }
}

export const scenario = design(
  { health: Health, renewer: Renewer, cache: Cache },
  { faultModel: {} });

export const always = {
  present({ parts: { cache, renewer } }) {
    if (renewer.hasToken && !cache.value("token")) return "The token has expired.";
  },
};
