// An app copies a subscription's status from a provider's webhooks, which can arrive in any order.
// After issues 1201 and 1759 of Laravel Cashier; the last fix is ours.
import { Api, Client, Database, agree, design } from "netsplit/parts";

export const title = "Subscription webhooks";
export const parameters = { fix: ["none", "check", "fetch"] };

export class App {
  /** @type {OnCall} */
  async Webhook(ctx, from, { type, id, object }) {
    const { db } = ctx.parts;
    if (ctx.parameters.fix === "fetch") return this.copyCurrent(ctx, id);
    if (ctx.parameters.fix === "check" && type === "created" && await db.get("subscriptions", id))
      return;
    await db.insert("subscriptions", { id, ...object }, { onConflict: "update" });
  }

  // The insert locks the row, so no other handler can write between the fetch and the commit.
  /** @type {OnAsync<Key>} */
  async copyCurrent(ctx, id) {
    const { db, provider } = ctx.parts;
    await db.transaction(async (tx) => {
      await tx.insert("subscriptions", { id }, { onConflict: "update" });
      await tx.update("subscriptions", id, await provider.get(id));
    });
  }
}

/** @type {(parts: Handles, id: number) => Promise<void>} */
async function subscribe({ provider }, id) {
  await provider.put(id, { status: "incomplete" });
  await provider.put(id, { status: "active" });
}

export const scenario = design({
  customer: Client.with({ call: subscribe, attempts: 1 }),
  provider: Api.with({ reorders: false, duplicates: false }), // faults cause both anyway
  app: App,
  db: Database,
});

export const eventually = {
  sameStatus: agree(({ provider }) => provider.object(1)?.status,
    ({ db }) => db.row("subscriptions", 1)?.status),
};
