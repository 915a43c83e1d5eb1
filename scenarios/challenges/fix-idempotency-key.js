// The usual idempotency code looks a key up, acts, and then stores the key.
import { Database, Payments, design } from "netsplit/parts";

export const title = "An idempotent payment endpoint";

export class Shop {
  static shape = "server";
  // BEGIN your code
  // A customer repeats Pay, with the same key, until you return the bank's receipt.
  // Any call can time out, even if it took effect. The handler then ends with a Failure.
  // bank.charge takes a third argument, { idempotencyKey }. If the bank has seen that key,
  // it charges nothing and returns the first receipt again.

  /** @type {OnCall} */
  async Pay(ctx, from, { key, order, amount }) {
    const { bank, db } = ctx.parts;
    const saved = await db.get("requests", key);
    if (saved) return saved.receipt;
    const receipt = await bank.charge(order, amount);
    await db.insert("requests", { id: key, receipt });
    return receipt;
  }
  // END your code
}

export class Customer {
  static shape = "client";
  static requests = { pay: { order: 1, amount: 50 } };
  /** @type {Map<number, number>} */
  _amounts = new Map();
  /** @type {Set<number>} */
  _waiting = new Set();

  // A second request for the same order is a double click.
  /** @type {OnAsync<{ order: number, amount: number }>} */
  async pay(ctx, { order, amount }) {
    this._amounts.set(order, amount);
    this._waiting.add(order);
    const receipt = await ctx.retry(() => ctx.parts.shop.Pay({ key: `k${order}`, order, amount }),
      { attempts: Infinity, when: () => true });
    if (equal(receipt ?? null, { action: "charge", id: order, amount })) this._waiting.delete(order);
    else this._waiting.add(order);
  }
  caption() { return this._waiting.size > 0 ? "waiting for a receipt" : ""; }
}

export const scenario = design({ carol: Customer, shop: Shop, db: Database, bank: Payments });

/** @type {Properties} */
export const always = {
  chargedOnce(world) {
    const { charged, effects } = world.parts.bank;
    const amounts = new Map(world.all(Customer).flatMap(({ _amounts }) => [..._amounts]));
    for (const [i, { action, id, amount }] of effects.entries()) {
      if (action !== "charge" || !amounts.has(id) || amounts.get(id) !== amount)
        return "The bank charged an order that nobody placed.";
      if (charged.indexOf(id) < i) return `The bank charged order ${id} twice.`;
    }
  },
  receiptMeansPaid(world) {
    for (const { _amounts, _waiting } of world.all(Customer)) {
      for (const order of _amounts.keys()) {
        if (!_waiting.has(order) && !world.parts.bank.charged.includes(order))
          return `Order ${order} was never charged.`;
      }
    }
  },
};
/** @type {Properties} */
export const eventually = {
  ordersPaid(world) {
    const [order] = world.all(Customer).flatMap(({ _waiting }) => [..._waiting]);
    if (order !== undefined) return `Order ${order} has no receipt.`;
  },
};
export const sentences = {
  chargedOnce: "The bank charges only orders that were placed, for their amount, and none of them twice.",
  receiptMeansPaid: "A customer gets a receipt only for an order that was charged.",
  ordersPaid: "Every request eventually gets the bank's receipt.",
};
