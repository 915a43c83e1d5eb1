// Can a customer be charged twice? Press Verify.
import { Cache, Client, Payments, atMostOnce, design } from "netsplit/parts";

export class Shop {
  /** @type {OnCall} */
  async Pay(ctx, from, { order, key }) {
    const { redis, bank } = ctx.parts;
    const saved = await redis.get(key);
    if (saved) return saved;
    const paid = await bank.charge(order, 50);
    // fix: const paid = await bank.charge(order, 50, { idempotencyKey: key });
    await redis.set(key, paid, { ttl: "24h" }); // SETEX
    return paid;
  }
}

export const title = "The usual idempotency snippet";

// The customer sends order 1 twice, and then order 2.
/** @param {number} call */
const orderOf = (call) => call < 3 ? 1 : 2;

// The customer takes any error other than a timeout or a server error as a refusal.
/** @param {Failure} failure */
function refuse({ code }) {
  throw new Failure(code, { unknown: code === "timeout" || code === "server error" });
}

export const scenario = design({
  customer: Client.with({
    calls: 3, every: "500ms", attempts: 1,
    call: ({ shop }, call) => shop.Pay({ order: orderOf(call), key: `k${orderOf(call)}` }).catch(refuse),
  }),
  shop: Shop, redis: Cache, bank: Payments,
}, {
  faultModel: { reorder: { max_duration: "1min" }, crash: { nodes: ["shop"], max_duration: "1min" } },
});

/** @type {Properties} */
export const always = {
  chargedOnce: atMostOnce(({ bank }) => bank.charged, (order) => `Order ${order} was charged twice.`),
  // Only an unknown outcome may leave an order unpaid.
  ordersArePaid({ parts: { bank, customer: { confirmed, refused, unknown } } }) {
    if (confirmed.length + refused.length + unknown.length < 3) return;
    const unpaid = [...confirmed, ...refused].map(orderOf).find((order) => !bank.charged.includes(order));
    if (unpaid) return `Order ${unpaid} was confirmed or refused without being charged.`;
  },
};
