// A sweeper frees a seat that has been held for 45 s, even if the fan has paid for it.
import { Client, Database, Payments, design } from "netsplit/parts";

const completes = false;

export class Office {
  async Buy(ctx, from, { seat }) {
    const { db, payments } = ctx.parts;
    await db.insert("seats", { id: seat, state: "held", since: ctx.wallClock() });
    await payments.charge(seat, 40, { idempotencyKey: seat });
    await db.update("seats", { id: seat, state: "held" }, { state: "sold" });
  }
}

export class Sweeper {
  async start(ctx) {
    const { db, payments } = ctx.parts;
    for (;;) {
      await ctx.sleep("2s");
      try {
        for (const { id } of await db.select("seats", { state: "held", since: { below: ctx.wallClock() - 45e6 } })) {
          if (completes) await payments.charge(id, 40, { idempotencyKey: id });
          await db.update("seats", id, { state: completes ? "sold" : "free" });
        }
      } catch { /* the next sweep tries again */ }
    }
  }
}

export const scenario = design({
  fan: Client.with({ call: ({ office }, seat) => office.Buy({ seat }) }),
  office: Office, sweeper: Sweeper, db: Database, payments: Payments,
}, { faultModel: { loss: true } });

export const eventually = {
  settled({ parts: { db, payments } }) {
    for (const { id, state } of db.rows("seats")) {
      if (state === "held") return "A seat is still held.";
      if (state === "free" && payments.net(id) > 0) return "A paid seat is free.";
    }
  },
};
