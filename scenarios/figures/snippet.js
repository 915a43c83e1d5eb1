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

// After a timeout or a server error, the customer tries once more. Any other error is a refusal.
/** @param {Failure} failure */
function refuse({ code }) {
  throw new Failure(code, { unknown: code === "timeout" || code === "server error" });
}

export const scenario = design({
  customer: Client.with({
    calls: 3, every: "500ms", attempts: 2, backoff: "1min",
    call: ({ shop }, call) =>
      shop.Pay({ order: orderOf(call), key: `k${orderOf(call)}` }, { timeout: "10s" }).catch(refuse),
  }),
  shop: Shop, redis: Cache, bank: Payments,
}, {
  // No delay causes a timeout, and the crash is over before the second attempt.
  faultModel: { reorder: { max_duration: "450ms" }, crash: { nodes: ["shop"], max_count: 1, max_duration: "1min" } },
});

/** @type {Properties} */
export const always = {
  chargedOnce: atMostOnce(({ bank }) => bank.charged, (order) => `Order ${order} was charged twice.`),
  // A shop that never charges would also charge nobody twice.
  ordersArePaid({ parts: { bank, customer: { confirmed, refused, unknown } } }) {
    if (confirmed.length + refused.length + unknown.length < 3) return;
    const wrong = [1, 2].find((order) => bank.net(order) !== 50 && bank.charged.filter((id) => id === order).length < 2);
    if (wrong) return `Order ${wrong} costs $50, but the customer has paid $${bank.net(wrong)}.`;
  },
};
