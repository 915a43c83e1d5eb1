// Two customers buy the last item at the same time. After issue 24782 of WooCommerce; the fixes are
// ours.
import { Client, Database, design, neverNegative } from "netsplit/parts";

export const title = "The last item in stock";
export const parameters = { fix: ["none", "transaction", "condition"] };

export class Shop {
  /** @type {OnCall} */
  async Buy(ctx, from, { item }) {
    if (ctx.parameters.fix === "transaction") return this.buyInTransaction(ctx, item);
    if (ctx.parameters.fix === "condition") return this.buyIfInStock(ctx, item);
    const { db } = ctx.parts;
    const { left } = await db.get("stock", item);
    if (left < 1) throw new Failure("sold out");
    await db.update("stock", item,
      { left: { add: -1 } });
  }

  /** @type {OnAsync<Key>} */
  async buyInTransaction(ctx, item) {
    await ctx.parts.db.transaction(async (tx) => {
      const { left } = await tx.get("stock", item);
      if (left < 1) throw new Failure("sold out");
      await tx.update("stock", item,
        { left: { add: -1 } });
    });
  }

  /** @type {OnAsync<Key>} */
  async buyIfInStock(ctx, item) {
    const { db } = ctx.parts;
    const taken = await db.update("stock",
      { id: item, left: { above: 0 } },
      { left: { add: -1 } });
    if (taken === 0) throw new Failure("sold out");
  }
}

export const scenario = design({
  customer: [Client.with({ call: ({ shop }) => shop.Buy({ item: "lamp" }), attempts: 1 }), 2],
  shop: Shop,
  db: Database.with({ tables: { stock: [{ id: "lamp", left: 1 }] } }),
});

/** @type {Properties} */
export const always = {
  neverOversold: neverNegative(({ db }) => db.row("stock", "lamp").left,
    "The shop has sold more items than it had."),
  soldItemsLeaveStock({ parts: { customer, db } }) {
    const sold = customer.filter((one) => one.confirmed.length > 0).length;
    if (db.row("stock", "lamp").left > 1 - sold) return "A sold item is still in stock.";
  },
};
export const sentences = {
  neverOversold: "The stock never becomes negative.",
  soldItemsLeaveStock: "Each confirmed purchase takes an item from the stock.",
};
