// A nightly job bills the trials that have ended. Its idempotency key changes from day to day.
import { Client, Database, Payments, atMostOnce, design } from "netsplit/parts";

const DAY = 86400000;

export class Accounts {
  async Signup(ctx, from, { n }) {
    const trial = { id: n, ends: Date.now() + 3 * DAY, paid: false };
    await ctx.parts.db.insert("trials", trial, { onConflict: "ignore" });
  }
}

export class Cron {
  start(ctx) { ctx.every("24h", () => this.bill(ctx.parts)); }
  async bill({ db, payments }) {
    const now = Date.now();
    for (const { id } of await db.select("trials", { paid: false, ends: { below: now } })) {
      await payments.charge(id, 10, { idempotencyKey: `${id}-${Math.floor(now / DAY)}` });
      await db.update("trials", id, { paid: true });
    }
  }
}

export const scenario = design({
  user: Client.with({ call: ({ accounts }, n) => accounts.Signup({ n }) }),
  accounts: Accounts, cron: Cron, db: Database, payments: Payments,
});

export const always = { chargedOnce: atMostOnce(({ payments }) => payments.charged) };
