// A shop that remembers paid orders in a cache. Can a customer be charged twice?
import { Cache, Client, Payments, atMostOnce, design, exactlyOnce } from "netsplit/parts";

export const title = "Checkout";

export class Shop {
  async Order(ctx, from, { order }) {
    const { cache, payments } = ctx.parts;
    const saved = await cache.get(order);
    if (saved) return saved;
    const paid = await payments.charge(order, 50); // the fix: add { idempotencyKey: order }
    await cache.set(order, paid, { ttl: "24h" });
    return paid;
  }
}

export const scenario = design({
  customer: Client.with({ call: ({ shop }, order) => shop.Order({ order }) }),
  shop: Shop,
  cache: Cache,
  payments: Payments,
});

export const always = {
  chargedAtMostOnce: atMostOnce(({ payments }) => payments.charged),
  confirmedOrdersAreCharged({ parts: { customer, payments } }) {
    const free = customer.confirmed.find((order) => !payments.charged.includes(order));
    if (free) return `Order ${free} was confirmed, but not charged.`;
  },
};
