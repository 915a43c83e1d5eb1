// A customer pays for one order, and retries after a timeout.
import { Client, Database, Payments, design } from "netsplit/parts";

export const title = "Payments";

export class Checkout {
  async Pay(ctx, from, { order }) {
    const { db, payments } = ctx.parts;
    let chargeId = null;
    // steps of request
    return "paid";
  }
}

export class Accounting { // with webhook
  async Webhook(ctx, from, { id: order, object: { chargeId } }) {
    const { db } = ctx.parts;
    // steps of webhook
  }
}

export const scenario = design({
  ada: Client.with({
    attempts: 1,
    calls: 2, every: "2h", // from round 3
    call(parts, n, ctx) {
      const pay = (server) => ctx.call(server, "Pay", { order: "order-7" });
      return pay("server1").catch((failure) => failure.unknown ? pay("server2") : Promise.reject(failure));
    },
  }),
  server: [Checkout, 2],
  accounting: Accounting, // with webhook
  db: Database,
  payments: Payments.with({
    chargeIds: true,
    keyLifetime: "1h", // from round 3
  }),
});

export const always = {
  chargedOnce({ parts: { payments } }) {
    if (payments.charged.length > 1) return "Ada was charged twice.";
  },
  paidIsTrue({ parts: { ada, payments } }) {
    if (ada.confirmed.length && !payments.charged.length) return "Ada was told “paid”, but was not charged.";
  },
  ledgerIsTrue({ parts: { db, payments } }) {
    const entries = db.rows("ledger").length;
    if (entries > 0 && !payments.charged.length) return "The ledger has an entry, but Ada was not charged.";
    if (entries > payments.charged.length) return "The ledger has a charge more than once.";
  },
  neverRefused({ parts: { ada } }) {
    if (ada.refused.length) return "Ada's own retry was refused, so she cannot learn whether she has paid.";
  },
};

export const eventually = { // from round 2
  ledgerAgrees({ parts: { db, payments } }) {
    if (db.rows("ledger").length < payments.charged.length) return "Ada was charged, but the ledger lacks that charge.";
  },
};
