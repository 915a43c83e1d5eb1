// Two fans try to buy the last seat.
import { Client, Database, Payments, design } from "netsplit/parts";

export const title = "Seat booking";

export class Booking {
  async Buy(ctx, from, { fan, purchase }) {
    const { db, payments } = ctx.parts;
    // steps of request
    return "the seat is yours";
  }
}

export class Sweeper { // with sweep
  start(ctx) {
    const { db, payments } = ctx.parts;
    ctx.every("10s", async () => {
      for (const { fan, purchase } of await db.select("seats", { state: "paying" })) {
        // steps of sweep
      }
    });
  }
}

// A purchase is one attempt to pay with one card. Trying another card is a new purchase.
const fan = (name, purchase, at, server) => Client.with({
  at,
  attempts: 1,
  call: (parts, n, ctx) => ctx.call(server, "Buy", { fan: name, purchase }, { timeout: "2min" }),
});

export const scenario = design({
  ada: fan("Ada", "p1", "100ms", "server1"),
  ben: fan("Ben", "p2", "40s", "server2"),
  server: [Booking, 2],
  sweeper: Sweeper, // with sweep
  db: Database.with({ tables: { seats: [{ id: "A1", state: "open", fan: "none", purchase: "none", hold: 0 }] } }),
  payments: Payments.with({
    declines: true, // from round 3
  }),
});

const fans = ({ ada, ben }) => Object.entries({ Ada: ada, Ben: ben });
const owner = ({ db }) => db.rows("seats").find((seat) => seat.state === "sold")?.fan;

export const always = {
  seatIsTheirs({ parts }) {
    for (const [name, app] of fans(parts)) {
      if (app.confirmed.length && owner(parts) !== name)
        return `${name} was told “the seat is yours”, but does not own it.`;
    }
  },
  soldIsPaid({ parts }) {
    const name = owner(parts);
    if (name && parts.payments.net(name) === 0) return `${name} owns the seat, but has not paid.`;
  },
  refusedPayNothing({ parts }) {
    for (const [name, app] of fans(parts)) {
      if (app.refused.length && parts.payments.net(name) > 0) return `${name} was refused, but has paid.`;
    }
  },
  someoneSits({ parts: { ada, ben } }) { // until round 2
    if (ada.refused.length && ben.refused.length) return "Both fans were refused.";
  },
};

export const eventually = { // from round 2
  paidMeansSeat({ parts }) {
    for (const name of ["Ada", "Ben"]) {
      const paid = parts.payments.net(name);
      if (paid > 50) return `${name} has paid more than once.`;
      if (paid > 0 && owner(parts) !== name) return `${name} has paid, but does not own the seat.`;
    }
  },
  notBlocked({ parts: { db } }) { // from round 3
    if (db.row("seats", "A1").state === "paying") return "The seat stays marked as “paying”.";
  },
};
