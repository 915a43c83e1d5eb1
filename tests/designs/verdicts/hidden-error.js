// The handler throws before it charges.
import { Client, Payments, atMostOnce, design } from "netsplit/parts";
export class Shop { async Order(ctx, from, { n }) { await ctx.parts.pay.chrage(n, 5); } }
export const scenario = design({ c: Client.with({ call: ({ shop }, n) => shop.Order({ n }) }), shop: Shop, pay: Payments });
export const always = { once: atMostOnce(({ pay }) => pay.charged) };
