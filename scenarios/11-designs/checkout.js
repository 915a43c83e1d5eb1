// A shop remembers paid orders in a cache.
// Can a customer be charged twice? Verify it.
import {
  Cache, Client, Payments, atMostOnce, design,
} from "netsplit/parts";

export const title = "Checkout";

export class Shop {
  /** @type {OnCall} */
  async Order(ctx, from, { order }) {
    const { cache, payments } = ctx.parts;
    const saved = await cache.get(order);
    if (saved) return saved;
    // Then try: charge(order, 50, { idempotencyKey: order })
    const paid = await payments.charge(order, 50);
    await cache.set(order, paid, { ttl: "24h" });
    return paid;
  }
}

export const scenario = design({
  customer: Client.with({
    call: ({ shop }, order) => shop.Order({ order }),
  }),
  shop: Shop, cache: Cache, payments: Payments,
});

/** @type {Properties} */
export const always = {
  chargedAtMostOnce: atMostOnce(({ payments }) => payments.charged),
  confirmedOrdersAreCharged({ parts: { customer, payments } }) {
    const order = customer.confirmed.find((n) => !payments.charged.includes(n));
    if (order) return `Order ${order} was confirmed, but never charged.`;
  },
};
