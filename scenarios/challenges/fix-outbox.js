// A dual write: the shop stores an order in the database, and then sends a message to a queue.
import { Database, Queue, design, exactlyOnce } from "netsplit/parts";

export const title = "Storing an order and shipping it";

export class Shop {
  static shape = "server";
  // BEGIN your code
  // The customer sends Order only once. The warehouse ignores a repeated Ship.
  // Any call can time out, even if it took effect or will do so later. It then throws a Failure.
  // A method `async start(ctx)` runs whenever the shop starts or restarts.
  // You may need ctx.sleep("2s"), db.select("orders", { column: value }) and
  // db.update("orders", id, { column: value }).

  /** @type {OnCall} */
  async Order(ctx, from, { order }) {
    const { db, queue } = ctx.parts;
    await db.insert("orders", { id: order });
    await queue.send("Ship", { order });
  }
  // END your code
}

export class Customer {
  static shape = "client";
  static requests = { buy: { order: 1, total: 1 } };  // `total` counts the orders of the run
  /** @type {number[]} */
  confirmed = [];
  _total = 1;

  /** @type {OnAsync<{ order: number, total: number }>} */
  async buy(ctx, { order, total }) {
    this._total = total;
    await ctx.parts.shop.Order({ order });
    this.confirmed.push(order);
  }
}

export class Warehouse {
  static shape = "server";
  /** @type {Set<number>} */
  shipped = new Set();

  /** @type {OnCall} */
  async Ship(ctx, from, { body, receipt }) {
    this.shipped.add(body.order);
    await ctx.parts.queue.delete(receipt);
  }
}

export const scenario = design({
  carol: Customer,
  shop: Shop,
  db: Database,
  queue: Queue.with({ visibility: "5s", reorders: false, duplicates: false }),
  warehouse: Warehouse,
});

/** @type {Selector<Key[]>} */
const stored = ({ db }) => db.rows("orders").map(({ id }) => id);

export const always = {
  shippedIsStored: exactlyOnce({ actual: stored, required: ({ warehouse }) => warehouse.shipped },
    { why: "The warehouse has shipped an order that is not in the database." }),
  confirmedIsStored: exactlyOnce({ actual: stored, required: ({ carol }) => carol.confirmed },
    { why: "The shop has confirmed an order that is not in the database." }),
};
/** @type {Properties} */
export const eventually = {
  storedIsShipped({ parts }) {
    const order = stored(parts).find((id) => !parts.warehouse.shipped.has(id));
    if (order !== undefined) return `Order ${order} is committed in the database but has not been shipped.`;
  },
};
/** @type {Properties} */
export const sometimes = {
  ordersConfirmed: { holds: ({ parts: { carol } }) => carol.confirmed.length >= carol._total },
};
export const sentences = {
  shippedIsStored: "The warehouse ships only orders that the database holds.",
  confirmedIsStored: "The shop confirms only orders that the database holds.",
  storedIsShipped: "Every order in the database is eventually shipped.",
  ordersConfirmed: "In a run without faults, the shop confirms every order.",
};
