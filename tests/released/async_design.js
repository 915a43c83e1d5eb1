import { Cache, Client, design } from "netsplit/parts";

export class Shop {
  async Order(ctx) { return await ctx.parts.cache.set("ordered", true); }
}

export const scenario = design({
  customer: Client.with({ call: ({ shop }) => shop.Order({}), attempts: 1 }), shop: Shop, cache: Cache,
}, { faultModel: {} });

export const always = {
  oneKey: ({ parts }) => parts.cache.entries.size > 1 ? "The cache has two keys." : undefined,
};
