// The shop charges twice if a fault outlasts the lock.
import { Locks, Client, Database, Payments, atMostOnce, design } from "netsplit/parts";
export class Shop {
  async Order(ctx, from, { order }) {
    const { db, payments } = ctx.parts;
    if (!await ctx.parts.locks.acquire("o", { ttl: "5min" })) throw new Failure("busy");
    const rows = await db.select("orders", { id: order, state: "new" });
    if (!rows.length) throw new Failure("not open");
    await payments.charge(order, 50);
    await db.update("orders", order, { state: "paid" });
  }
}
export const scenario = design({
  customer: Client.with({ call: ({ shop }, order) => shop.Order({ order }) }),
  shop: Shop, locks: Locks, payments: Payments,
  db: Database.with({ tables: { orders: [{ id: 1, state: "new", total: 50 }] } }),
});
export const always = { chargedOnce: atMostOnce(({ payments }) => payments.charged) };
