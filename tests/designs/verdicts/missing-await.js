// The shop can charge twice, but a missing await makes it return before it charges.
import { Client, Database, Payments, atMostOnce, design } from "netsplit/parts";
export class Shop {
  async Order(ctx, from, { order }) {
    const { db, payments } = ctx.parts;
    if (db.get("orders", 99)) return;
    const rows = await db.select("orders", { id: order, state: "new" });
    if (!rows.length) throw new Failure("not open");
    await payments.charge(order, 50);
    await db.update("orders", order, { state: "paid" });
  }
}
export const scenario = design({
  customer: Client.with({ call: ({ shop }, order) => shop.Order({ order }) }),
  shop: Shop, payments: Payments,
  db: Database.with({ tables: { orders: [{ id: 1, state: "new", total: 50 }] } }),
});
export const always = { chargedOnce: atMostOnce(({ payments }) => payments.charged) };
