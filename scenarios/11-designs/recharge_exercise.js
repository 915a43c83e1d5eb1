// Alice recharges and spends $20, twice. Fix Check,
// so that she pays exactly once for each recharge.
import { Cache, Client, Database, Payments, design } from "netsplit/parts";

export const title = "Fix the automatic recharge";

export class Billing {
  /** @type {OnCall} */
  async Check(ctx, from, { account }) {
    const { db, payments } = ctx.parts;
    const { balance } = await db.get("accounts", account);
    if (balance >= 10) return;
    await payments.charge(account, 20);
    await db.update("accounts", account, { balance: 20 });
  }
}

export const scenario = design({
  usage: Client.with({
    async call({ billing, db }, n, ctx) {
      const spend = async () => {
        if ((await db.get("accounts", "alice")).spent >= 40) return true;
        await billing.Check({ account: "alice" });
        await db.update("accounts", { balance: { atLeast: 20 } }, { balance: { add: -20 }, spent: { add: 20 } });
      };
      while (!await spend().catch(() => false)) await ctx.sleep("4s");
    },
  }),
  billing: Billing,
  cache: Cache,
  db: Database.with({ tables: { accounts: [{ id: "alice", balance: 0, spent: 0, recharges: 0 }] } }),
  payments: Payments,
}, { longestFault: "15s" });

/** @type {Properties} */
export const always = {
  paysWhatSheGets({ parts: { db, payments } }) {
    const { balance, spent } = db.row("accounts", "alice");
    if (payments.net("alice") > spent + 20) return "Alice paid twice for one recharge.";
    if (payments.net("alice") < spent + balance) return "Alice got a recharge without paying.";
  },
};
/** @type {Properties} */
export const eventually = {
  recharged({ parts: { db } }) {
    if (db.row("accounts", "alice").spent < 40) return "Alice waits for a recharge forever.";
  },
};
