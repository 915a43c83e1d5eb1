import { Client, Database, design } from "netsplit/parts";
export class Shop { Order(ctx, from, { n }) { return ctx.parts.db.insert("users", { id: n, name: "x" }); } }
export const scenario = design({ user: Client.with({ call: ({ shop }, n) => shop.Order({ n }) }), shop: Shop, db: Database });
export const eventually = { renamed: ({ parts: { db } }) => db.rows("users").some((row) => row.name === "y") };
