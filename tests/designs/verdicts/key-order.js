import { Client, Database, design } from "netsplit/parts";
export class Shop {
  Order(ctx, from, { cart }) {
    return ctx.parts.db.transaction(async (tx) => {
      for (const [item, count] of Object.entries(cart)) await tx.update("stock", item, { left: { add: -count } });
    }).catch((failure) => { if (failure.code === "deadlock") return "deadlock"; throw failure; });
  }
}
const carts = [{ apple: 1, pear: 1 }, { pear: 1, apple: 1 }];
export const scenario = design({
  user: [Client.with({ attempts: 1, call: ({ shop }, n) => shop.Order({ cart: carts[n - 1] }) }), 2],
  shop: Shop, db: Database.with({ tables: { stock: [{ id: "apple", left: 5 }, { id: "pear", left: 5 }] } }),
});
export const always = { noDeadlock: (w) => w.parts.user.some((u) => Object.values(u.results).includes("deadlock")) && "Two orders deadlocked." };
