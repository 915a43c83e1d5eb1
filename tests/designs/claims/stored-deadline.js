// An offer ends after 30 minutes. A buyer must not be both charged and told that it has ended.
import { Client, Email, Payments, design } from "netsplit/parts";

const OFFER_MS = 30 * 60_000;

export class Shop {
  disk = { openedAt: 0, decided: {} };
  start() { this.disk.openedAt ||= Date.now(); }
  async Buy(ctx, from, { n }) {
    const isLate = Date.now() - this.disk.openedAt > OFFER_MS;
    if (isLate) await ctx.parts.email.send(n);
    else await ctx.parts.payments.charge(n, 5, { idempotencyKey: n });
  }
}

export const scenario = design({
  user: Client.with({ call: ({ shop }, n) => shop.Buy({ n }) }),
  shop: Shop, payments: Payments, email: Email,
});

export const always = {
  oneAnswer({ parts: { email, payments } }) {
    if (email.sent.some((n) => payments.charged.includes(n))) return "A buyer got both answers.";
  },
};
