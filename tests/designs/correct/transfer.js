// A transfer records its id and moves the money in one transaction, so a retry has no effect.
import { Client, Database, design } from "netsplit/parts";
export class Bank {
  async Transfer(ctx, from, { id }) {
    await ctx.parts.db.transaction(async (tx) => {
      if (await tx.insert("transfers", { id }, { onConflict: "ignore" }) === null) return;
      await tx.update("accounts", "alice", { balance: { add: -10 } });
      await tx.update("accounts", "bob", { balance: { add: 10 } });
    });
  }
}
export const scenario = design({
  customer: Client.with({ call: ({ bank }, id) => bank.Transfer({ id }) }),
  bank: Bank,
  db: Database.with({ tables: { accounts: [{ id: "alice", balance: 100 }, { id: "bob", balance: 0 }] } }),
});
export const always = {
  balanced({ parts: { customer, db } }) {
    const received = db.row("accounts", "bob").balance;
    if (db.row("accounts", "alice").balance + received !== 100) return "The total has changed.";
    if (received > 10 || received < 10 * customer.confirmed.length) return `Bob has received ${received}.`;
  },
};
