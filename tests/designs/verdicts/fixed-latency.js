// An update is lost under the slightest jitter, which this fault model rules out.
import { Client, Database, design } from "netsplit/parts";
export class App { async Add(ctx) { const { db } = ctx.parts; const { n } = await db.get("a", 1); await db.update("a", 1, { n: n + 1 }); } }
export const scenario = design({ c: Client.with({ calls: 2, every: "101ms", attempts: 1, call: ({ app }) => app.Add({}) }), app: App, db: Database.with({ tables: { a: [{ id: 1, n: 0 }] } }) }, { faultModel: { crash: { nodes: ["app"] }, loss: true } });
export const always = { counted({ parts: { c, db } }) { if (db.row("a", 1).n < c.confirmed.length) return "lost update"; } };
