// Two customers buy the last item at the same time. After issue 24782 of WooCommerce; the fixes are
// ours.
import { Client, Database, design, neverNegative } from "netsplit/parts";

export const title = "The last item in stock";
export const parameters = { fix: ["none", "transaction", "condition"] };

/** @type {(db: Statements, item: Key) => Promise<void>} */
async function checkAndTake(db, item) {
  const { left } = await db.get("stock", item);
  if (left < 1) throw new Failure("sold out");
  await db.update("stock", item, { left: { add: -1 } });
}

export class Shop {
  /** @type {OnCall} */
  async Buy(ctx, from, { item }) {
    const { db } = ctx.parts;
    if (ctx.parameters.fix === "none") return checkAndTake(db, item);
    if (ctx.parameters.fix === "transaction") return db.transaction((tx) => checkAndTake(tx, item));
    const taken = await db.update("stock", { id: item, left: { above: 0 } }, { left: { add: -1 } });
    if (taken === 0) throw new Failure("sold out");
  }
}

export const scenario = design({
  customer: [Client.with({ call: ({ shop }) => shop.Buy({ item: "lamp" }), attempts: 1 }), 2],
  shop: Shop,
  db: Database.with({ tables: { stock: [{ id: "lamp", left: 1 }] } }),
});

export const always = { neverOversold: neverNegative(({ db }) => db.row("stock", "lamp").left) };
