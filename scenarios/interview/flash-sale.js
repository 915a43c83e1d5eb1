// Customers compete for the last items of a sale.
import { Client, Database, design } from "netsplit/parts";

export const title = "Flash sale";

// An aborted transaction is not a refusal, so the client may try again. // with begin
function askToRetry(failure) { // with begin
  if (["aborted", "deadlock", "serialization failure"].includes(failure.code)) return "try again";
  throw failure;
}

export class Shop {
  async Buy(ctx, from, { customer, item }) {
    const { db } = ctx.parts;
    // steps of request
    return "bought";
  }
}

const buyer = (customer, item, server) => Client.with({
  attempts: 1,
  call(parts, n, ctx) {
    return ctx.call(server, "Buy", { customer, item })
      .catch(askToRetry) // with begin
  },
});

const stock = [
  { id: "red", left: 1 },
  { id: "blue", left: 1 }, // from round 3
];

export const scenario = design({
  ada: buyer("Ada", "red", "server1"),
  ada_again: buyer("Ada", "blue", "server2"), // from round 3
  ben: buyer("Ben", "red", "server2"),
  server: [Shop, 2],
  db: Database.with({ tables: { stock } }),
});

export const always = {
  notOversold({ parts: { ada, ben, db } }) {
    const answers = [ada, ben].flatMap(({ results }) => Object.values(results));
    const sold = answers.filter((answer) => answer === "bought").length;
    const { left } = db.row("stock", "red");
    if (sold > 1) return "Ada and Ben have both bought the last red shirt.";
    if (left < 0) return "The stock is negative.";
    if (sold + left > 1) return "The red shirt was bought, but is still in stock.";
  },
  someoneBuys({ parts }) {
    const buyers = [
      parts.ada,
      parts.ada_again, // from round 3
      parts.ben,
    ];
    if (buyers.every(({ refused }) => refused.length)) return "Every request was refused.";
  },
  oneEach({ parts: { db } }) { // from round 3
    if (db.rows("orders").filter(({ customer }) => customer === "Ada").length > 1) return "Ada has two shirts.";
  },
};

export const eventually = { // from round 2
  ordersMatch({ parts: { db } }) {
    for (const { id, left } of db.rows("stock")) {
      const orders = db.rows("orders").filter(({ item }) => item === id).length;
      if (orders + left < 1) return "A shirt has left the stock, but has no order.";
      if (orders + left > 1) return "An order has no shirt that left the stock for it.";
    }
  },
};
