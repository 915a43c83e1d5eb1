import { Client, Email, atMostOnce, design } from "netsplit/parts";
export class Shop { disk = { seen: new Set() };
  async Order(ctx, from, { id }) { const { seen } = this.disk; if (seen.has(id)) return; seen.add(id);
    const ids = Array.from(seen); if (ids.length > 2) seen.delete(ids[0]); await ctx.parts.email.send(id); } }
export const scenario = design({ user: Client.with({ calls: 4, attempts: 1, call: ({ shop }, n) => shop.Order({ id: ["z", "a", "b", "z"][n - 1] }) }), shop: Shop, email: Email }, { faultModel: { loss: true } });
export const always = { once: atMostOnce(({ email }) => email.sent) };
