import { Client, Locks, ObjectStore, design } from "netsplit/parts";
export class App {
  async Add(ctx, from, { n }) {
    const { locks, s3 } = ctx.parts;
    const lease = await locks.acquire("list", { ttl: "15s" });
    if (!lease) throw new Failure("busy");
    const old = await s3.get("list");
    if (!await locks.renew(lease)) throw new Failure("lost");
    if (!old.body.includes(n)) await s3.put("list", [...old.body, n]);
    await locks.release(lease);
  }
}
export const scenario = design({
  user: Client.with({ call: ({ app }, n) => app.Add({ n }) }),
  app: [App, 2], locks: Locks, s3: ObjectStore.with({ objects: { list: [] } }),
});
export const always = {
  kept({ parts: { user, s3 } }) { if (user.confirmed.some((n) => !s3.object("list").includes(n))) return "An entry is lost."; },
};
