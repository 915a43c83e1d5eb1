// Billing recharges a low balance from the customer's card. Nothing spends the balance here, so one
// recharge is due. After Twilio's billing incident of 18 July 2013; the fixes are ours.
import { Cache, Client, Database, Payments, atMostOnce, design } from "netsplit/parts";

export const title = "Automatic recharge";
export const parameters = { fix: ["none", "flag", "key"] };

export class Billing {
  /** @type {OnCall} */
  async Check(ctx, from, { account }) {
    const { cache, payments } = ctx.parts;
    if (ctx.parameters.fix === "key") return this.rechargeWithKey(ctx, account);
    if (await cache.get(account) >= 10) return;
    if (ctx.parameters.fix === "flag" && !await cache.set("recharging", true, { ifAbsent: true }))
      return;
    await payments.charge(account, 20);
    await cache.set(account, 20);
  }

  // The durable count of recharges names the next recharge, and only one credit can advance it.
  /** @type {OnAsync<Key>} */
  async rechargeWithKey(ctx, id) {
    const { db, payments } = ctx.parts;
    const { balance, recharges } = await db.get("accounts", id);
    if (balance >= 10) return;
    await payments.charge(id, 20, { idempotencyKey: `${id}-${recharges + 1}` });
    await db.update("accounts", { id, recharges }, { balance: { add: 20 }, recharges: { add: 1 } });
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

export const always = { chargedAtMostOnce: atMostOnce(({ payments }) => payments.charged) };
