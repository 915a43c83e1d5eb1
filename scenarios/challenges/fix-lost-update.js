// A transaction reads the stock, and writes back what it has computed from that value.
import { Database, agree, design, exactlyOnce, neverNegative } from "netsplit/parts";

export const title = "Selling from a shared stock";

export class Shop {
  static shape = "server";
  // BEGIN your code
  // A customer repeats Buy until it succeeds or fails with "sold out".
  // The isolation level is read committed. tx.get takes a third argument, { forUpdate: true }.
  // tx.update returns the number of changed rows. It also takes conditions and increments:
  // tx.update("table", { id, column: { atLeast: 5 } }, { column: { add: 1 } })

  /** @type {OnCall} */
  async Buy(ctx, from, { order, item, count }) {
    await ctx.parts.db.transaction(async (tx) => {
      const isRetry = await tx.insert("orders", { id: order }, { onConflict: "ignore" }) === null;
      if (isRetry) return;
      const { left } = await tx.get("stock", item);
      if (left < count) throw new Failure("sold out");
      await tx.update("stock", item, { left: left - count });
    });
  }
  // END your code
}

/** @typedef {{ order: number, item: string, count: number }} Order */

const tables = { stock: [{ id: "desk", left: 5 }, { id: "lamp", left: 3 }] };

export class Customer {
  static shape = "client";
  static requests = { buy: { order: 1, item: "lamp", count: 1 } };
  /** @type {Map<number, Order & { outcome: string }>} */
  _orders = new Map();

  /** @type {OnAsync<Order>} */
  async buy(ctx, { order, item, count }) {
    this._orders.set(order, { order, item, count, outcome: "waiting" });
    const outcome = await ctx.retry(() => ctx.parts.shop.Buy({ order, item, count }),
      { attempts: Infinity, when: ({ code }) => code !== "sold out" })
      .then(() => "bought", () => "sold out");
    this._orders.set(order, { order, item, count, outcome });
  }
  caption() { return [...this._orders.values()].at(-1)?.outcome ?? ""; }
}

export const scenario = design({ customer: [Customer, 2], shop: Shop, db: Database.with({ tables }) });

/** @type {(customers: readonly SeenPart[]) => (Order & { outcome: string })[]} */
const orders = (customers) => customers.flatMap(({ _orders }) => [..._orders.values()]);

/** @type {(customers: readonly SeenPart[]) => { id: string, left: number }[]} */
const unsold = (customers) => tables.stock.map(({ id, left }) => ({
  id,
  left: orders(customers).filter(({ item, outcome }) => item === id && outcome === "bought")
    .reduce((rest, { count }) => rest - count, left),
}));

// An order may be refused only if the items that remain in the end do not suffice for it.
/** @type {(customers: readonly SeenPart[]) => Order[]} */
const servedOrders = (customers) => orders(customers).filter(({ item, count, outcome }) =>
  outcome === "bought" ||
  (outcome === "sold out" && !unsold(customers).some(({ id, left }) => id === item && left >= count)));

export const always = {
  neverOversold: neverNegative(({ customer }) => unsold(customer).map(({ left }) => left),
    { why: "The shop has sold more items than it had." }),
};
export const eventually = {
  ordersServed: exactlyOnce({
    actual: ({ customer }) => servedOrders(customer),
    required: ({ customer }) => orders(customer),
  },
    { why: "An order gets no answer, or is refused although enough items are left." }),
  stockIsCorrect: agree(({ db }) => db.rows("stock"), ({ customer }) => unsold(customer),
    { why: "The stock in the database differs from the number of unsold items." }),
};
export const sentences = {
  neverOversold: "The shop never sells more items than it had.",
  ordersServed: "Every order eventually succeeds, unless too few items are left for it.",
  stockIsCorrect: "In the end, the stock in the database equals the number of unsold items.",
};
