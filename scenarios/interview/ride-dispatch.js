// Two riders ask for the only free driver.
import { Cache, Client, Database, design } from "netsplit/parts";

export const title = "Ride dispatch";

// An aborted transaction is not a refusal, so the client may try again. // with begin
function askToRetry(failure) { // with begin
  if (["aborted", "deadlock", "serialization failure"].includes(failure.code)) return "try again";
  throw failure;
}

export class Dispatch {
  async Request(ctx, from, { rider, request }) {
    const { db } = ctx.parts;
    const { redis } = ctx.parts; // with lock
    // steps of request
    return "Dana is coming";
  }
}

export class Redis extends Cache { // with lock
  static crashes = false;
}

// A retry repeats the id of its request.
const rider = (name, request, server) => Client.with({
  attempts: 1,
  call(parts, n, ctx) {
    const ask = () => ctx.call(server, "Request", { rider: name, request }, { timeout: "45s" })
      .catch(askToRetry) // with begin
    return ask()
      .catch((failure) => failure.unknown ? "try again" : Promise.reject(failure)) // from round 2
      .then((answer) => answer === "try again" ? ask() : answer) // from round 2
  },
});

export const scenario = design({
  ada: rider("Ada", "r1", "server1"),
  ben: rider("Ben", "r2", "server2"),
  server: [Dispatch, 2],
  redis: Redis, // with lock
  db: Database.with({ tables: { drivers: [{ id: "Dana", rider: "none", request: "none" }] } }),
}, { until: "1min" });

const riders = ({ ada, ben }) => Object.entries({ Ada: ada, Ben: ben });
const isPromised = ({ results }) => Object.values(results).includes("Dana is coming");
const assigned = ({ db }) => db.row("drivers", "Dana").rider;

export const always = {
  oneRider({ parts: { ada, ben } }) {
    if (isPromised(ada) && isPromised(ben)) return "Both riders were promised Dana.";
  },
  promiseIsStored({ parts }) {
    for (const [name, app] of riders(parts)) {
      if (isPromised(app) && assigned(parts) !== name)
        return `${name} was promised Dana, but the database does not say so.`;
    }
  },
  someoneRides({ parts: { ada, ben } }) {
    if (ada.refused.length && ben.refused.length) return "Both riders were refused.";
  },
  refusalIsTrue({ parts }) { // from round 2
    for (const [name, app] of riders(parts)) {
      if (app.refused.length && assigned(parts) === name)
        return `${name} was refused, but Dana is assigned to ${name}.`;
    }
  },
};

export const eventually = { // from round 3
  oneTrip({ parts }) {
    for (const name of ["Ada", "Ben"]) {
      const trips = parts.db.rows("trips").filter((trip) => trip.rider === name).length;
      if (trips > 1) return `${name} has several trip records.`;
      if (trips === 0 && assigned(parts) === name) return `${name} has Dana, but no trip record.`;
      if (trips === 1 && assigned(parts) !== name) return `${name} has a trip record, but no driver.`;
    }
  },
};
