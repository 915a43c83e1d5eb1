// A crash leaves the order pending, and two days later the sweeper cancels it although it is paid.
import { Client, Database, Payments, design } from "netsplit/parts";
export class Shop {
  async Order(ctx, from, { id }) {
    const { db, payments } = ctx.parts;
    await db.insert("orders", { id, state: "pending", at: Date.now() }, { onConflict: "ignore" });
    await payments.charge(id, 50, { idempotencyKey: id });
    await db.update("orders", id, { state: "paid" });
  }
  start(ctx) {
    ctx.every("1s", () => ctx.parts.db.update("orders", { state: "pending", at: { below: Date.now() - 48 * 3600e3 } }, { state: "cancelled" }));
  }
}
export const scenario = design({
  user: Client.with({ at: "100ms", calls: 1, attempts: 1, call: ({ shop }, id) => shop.Order({ id }) }),
  shop: Shop, db: Database, payments: Payments.with({ errors: false }),
});
export const always = {
  paidIsKept({ parts: { db, payments } }) {
    if (payments.charged.some((id) => db.row("orders", id).state === "cancelled")) return "A paid order was cancelled.";
  },
};
