// An order is saved in a database, and announced through a queue.
import { Client, Database, Queue, design } from "netsplit/parts";

export const title = "Order and its event";

// An aborted transaction is not a refusal, so the client may try again. // with begin
function askToRetry(failure) { // with begin
  if (["aborted", "deadlock", "serialization failure"].includes(failure.code)) return "try again";
  throw failure;
}

export class Orders {
  async Place(ctx, from, { order }) {
    const { db, queue } = ctx.parts;
    // steps of request
    return "placed";
  }
}

export class Relay { // with relay
  start(ctx) {
    const { db, queue } = ctx.parts;
    ctx.every("10s", async () => {
      for (const { id: order } of await db.select("outbox", {})) {
        // steps of relay
      }
    });
  }
}

export class Warehouse {
  disk = { heard: false };

  async Placed(ctx, from, { body: { order }, receipt }) {
    const { queue } = ctx.parts;
    const { warehouse_db } = ctx.parts; // from round 2
    this.disk.heard = true;
    await queue.delete(receipt); // until round 1
    // steps of consumer
  }
}

export const scenario = design({
  ada: Client.with({
    attempts: 1,
    call({ server }) {
      return server.Place({ order: "order-7" })
        .catch(askToRetry) // with begin
    },
  }),
  server: Orders,
  relay: Relay, // with relay
  warehouse: Warehouse,
  db: Database,
  queue: Queue.with({ reorders: false, duplicates: false }),
  warehouse_db: Database, // from round 2
});

const isSaved = ({ db }) => db.rows("orders").length > 0;

export const always = {
  placedIsSaved({ parts }) {
    const isPlaced = Object.values(parts.ada.results).includes("placed");
    if (isPlaced && !isSaved(parts)) return "Ada was told “placed”, but the order is not saved.";
  },
  noPhantom({ parts }) {
    if (parts.warehouse.disk.heard && !isSaved(parts)) return "The warehouse has heard of an order that is not saved.";
  },
};

export const eventually = {
  eventArrives({ parts }) {
    if (isSaved(parts) && !parts.warehouse.disk.heard) return "The order is saved, but the warehouse never hears of it.";
    if (parts.db.rows("outbox").length) return "The event stays in the outbox table.";
    if (parts.queue.messages.length) return "The event stays in the queue.";
  },
  shippedOnce({ parts }) { // from round 2
    const shipments = parts.warehouse_db.rows("shipments").length;
    if (shipments > 1) return "The order is shipped more than once.";
    if (isSaved(parts) && shipments === 0) return "The order is never shipped.";
  },
};
