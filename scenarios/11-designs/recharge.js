// Billing recharges a low balance from the customer's card. Nothing spends the balance here, so one
// recharge is due. After Twilio's billing incident of 18 July 2013; the fixes are ours.
import { Cache, Client, Database, Payments, atMostOnce, design } from "netsplit/parts";

export const title = "Automatic recharge";
export const parameters = { fix: ["none", "flag", "key"] };

export class Billing {
  /** @type {OnCall} */
  async Check(ctx, from, { account }) {
    if (ctx.parameters.fix === "flag") return this.checkWithFlag(ctx, account);
    if (ctx.parameters.fix === "key") return this.checkWithKey(ctx, account);
    const { cache, payments } = ctx.parts;
    if (await cache.get(account) >= 10) return;
    await payments.charge(account, 20);
    await cache.set(account, 20);
  }

  /** @type {OnAsync<Key>} */
  async checkWithFlag(ctx, account) {
    const { cache, payments } = ctx.parts;
    if (await cache.get(account) >= 10) return;
    const isFirst = await cache.set("recharging",
      true, { ifAbsent: true });
    if (!isFirst) return;
    await payments.charge(account, 20);
    await cache.set(account, 20);
  }

  // The durable count of recharges names the next recharge, and only one credit can advance it.
  /** @type {OnAsync<Key>} */
  async checkWithKey(ctx, id) {
    const { db, payments } = ctx.parts;
    const { balance, recharges } =
      await db.get("accounts", id);
    if (balance >= 10) return;
    await payments.charge(id, 20,
      { idempotencyKey: `${id}-${recharges + 1}` });
    await db.update("accounts", { id, recharges }, {
      balance: { add: 20 }, recharges: { add: 1 },
    });
  }
}

export const scenario = design({
  usage: Client.with({
    call: ({ billing }) => billing.Check({ account: "alice" }), calls: 2, every: "5s", attempts: 1,
  }),
  billing: Billing,
  cache: Cache,
  db: Database.with({ tables: { accounts: [{ id: "alice", balance: 0, recharges: 0 }] } }),
  payments: Payments,
});

/** @type {Properties} */
export const always = {
  chargedAtMostOnce: atMostOnce(({ payments }) => payments.charged),
  lowBalanceIsRecharged({ parts: { usage, payments } }) {
    if (usage.confirmed.length > 0 && payments.charged.length === 0)
      return "A check succeeded, but the card was never charged.";
  },
};
export const sentences = {
  chargedAtMostOnce: "The card is charged at most once.",
  lowBalanceIsRecharged: "A check succeeds only after the card was charged.",
};
