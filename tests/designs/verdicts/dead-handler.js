// Nobody calls Cancel, so nothing is ever refunded.
import { Client, Payments, atMostOnce, design } from "netsplit/parts";
export class Shop { async Order(ctx, from, { n }) { await ctx.parts.pay.charge(n, 5); } async Cancel(ctx, from, { n }) { await ctx.retry(() => ctx.parts.pay.refund(n, 1)); } }
export const scenario = design({ c: Client.with({ attempts: 1, call: ({ shop }, n) => shop.Order({ n }) }), shop: Shop, pay: Payments }, { faultModel: { loss: true } });
export const always = { once: atMostOnce(({ pay }) => pay.refunded) };
export const sometimes = { refunded({ parts: { pay } }) { if (pay.refunded.length) return "yes"; } };
