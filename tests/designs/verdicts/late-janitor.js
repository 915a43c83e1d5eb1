// The janitor should delete only unpaid orders, but it deletes every order that is older than ten minutes.
import { Client, Database, design } from "netsplit/parts";

export class Shop {
  async Order(ctx, from, { order }) {
    await ctx.parts.db.insert("orders", { id: order, paid: true, at: ctx.wallClock() }, { onConflict: "ignore" });
  }
}

export class Janitor {
  async start(ctx) {
    for (;;) {
      await ctx.sleep("5s");
      await ctx.parts.db.delete("orders", { at: { below: ctx.wallClock() - 600e6 } }).catch(() => {});
    }
  }
}

export const scenario = design({
  customer: Client.with({ call: ({ shop }, order) => shop.Order({ order }) }),
  shop: Shop, janitor: Janitor, db: Database,
});

export const eventually = {
  kept({ parts: { customer, db } }) {
    if (customer.confirmed.some((order) => !db.row("orders", order))) return "A paid order is gone.";
  },
};
