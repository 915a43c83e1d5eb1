// A subscription changes its status twice. Fix Webhook,
// so that the database ends with the latest status.
import { Api, Client, Database, agree, design } from "netsplit/parts";

export const title = "Fix the subscription webhooks";

export class App {
  /** @type {OnCall} */
  async Webhook(ctx, from, { type, id, object }) {
    console.log(type, object.status);
    await ctx.parts.db.insert("subscriptions",
      { id, ...object }, { onConflict: "update" });
  }
}

export const scenario = design({
  customer: Client.with({
    call: ({ provider }, n) => provider.put(1, { status: ["active", "past due", "paused"][n - 1] }),
    calls: 3, every: "5s", attempts: 1,
  }),
  provider: Api.with({ reorders: false, duplicates: false }), // faults cause both anyway
  app: App,
  db: Database,
});

export const eventually = {
  sameStatus: agree(({ provider }) => provider.object(1)?.status,
    ({ db }) => db.row("subscriptions", 1)?.status,
    "The database does not have the provider's latest status."),
};
