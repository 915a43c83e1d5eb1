// A dual write: a service commits an order to its database and then publishes an event to a broker. If the service
// crashes between the two writes, the event is never published. With a transactional outbox, the transaction also
// inserts the event into an outbox table, and a relay publishes the rows of that table. The relay may publish a row
// twice, so the consumer deduplicates.
// Chris Richardson, "Pattern: Transactional outbox", microservices.io.
// Simplified: each order has one event, so the order's number is also the event's ID, and events may be published in
// any order. The database streams outbox rows to the relay, as in change data capture; a relay could also poll.

export const title = "Dual writes and the outbox";
export const sentence = "A service stores orders in a database, and a broker passes them on to a consumer that ships them.";
export const parameters = {
  useOutbox: false,
  deduplicate: true,
  retryAfter: { usual: "2s", from: "500ms", to: "10s" },
};

export class OrderService {
  static shape = "server";
  static requests = { placeOrder: { order: 3 } };
  /** @type {Map<number, "Commit" | "Publish">} */
  _pending = new Map();   // The next write of each order. A crash erases this map.

  /** @type {On<{ order: number }>} */
  placeOrder(ctx, { order }) {
    this._pending.set(order, "Commit");
    this.retry(ctx, { order });
  }
  /** @type {OnMessage<{ order: number }>} */
  Committed(ctx, from, { order }) {
    if (this._pending.get(order) !== "Commit") return;
    if (ctx.parameters.useOutbox) this._pending.delete(order);
    else this._pending.set(order, "Publish");
    this.retry(ctx, { order });
  }
  /** @type {OnMessage<{ order: number }>} */
  Published(ctx, from, { order }) {
    this._pending.delete(order);
    ctx.cancel("retry", { order });
  }
  // Sends the order's next write, if there is one, and repeats it until it is acknowledged.
  /** @type {On<{ order: number }>} */
  retry(ctx, { order }) {
    const write = this._pending.get(order);
    if (!write) return ctx.cancel("retry", { order });
    ctx.send(write === "Commit" ? ctx.first(Database) : ctx.first(Broker), write, { order });
    ctx.after(ctx.parameters.retryAfter, "retry", { order });
  }
}

export class Database {
  static shape = "storage";
  /** @type {{ orders: Set<number>, outbox: Set<number> }} */
  disk = { orders: new Set(), outbox: new Set() };

  // A handler is atomic, so the two inserts form one transaction.
  /** @type {OnMessage<{ order: number }>} */
  Commit(ctx, from, { order }) {
    if (ctx.parameters.useOutbox && !this.disk.orders.has(order)) {
      this.disk.outbox.add(order);
      this.retry(ctx, { order });
    }
    this.disk.orders.add(order);
    ctx.send(from, "Committed", { order });
  }
  /** @type {OnMessage<{ order: number }>} */
  DeleteRow(ctx, from, { order }) {
    this.disk.outbox.delete(order);
    ctx.cancel("retry", { order });
  }
  /** @type {On<{ order: number }>} */
  retry(ctx, { order }) {
    ctx.send(ctx.first(MessageRelay), "OutboxRow", { order });
    ctx.after(ctx.parameters.retryAfter, "retry", { order });
  }
  /** @type {On} */
  restart(ctx) { for (const order of this.disk.outbox) this.retry(ctx, { order }); }
}

// The relay needs no state: a row stays in the outbox until the broker has acknowledged its event.
export class MessageRelay {
  static shape = "server";
  /** @type {OnMessage<{ order: number }>} */
  OutboxRow(ctx, from, { order }) { ctx.send(ctx.first(Broker), "Publish", { order }); }
  /** @type {OnMessage<{ order: number }>} */
  Published(ctx, from, { order }) { ctx.send(ctx.first(Database), "DeleteRow", { order }); }
}

// The broker stores each event and delivers it at least once.
export class Broker {
  static shape = "storage";
  /** @type {{ events: number[], offset: number }} */
  disk = { events: [], offset: 0 };

  /** @type {OnMessage<{ order: number }>} */
  Publish(ctx, from, { order }) {
    this.disk.events.push(order);
    ctx.send(from, "Published", { order });
    if (this.disk.events.length === this.disk.offset + 1) this.retry(ctx);
  }
  /** @type {OnMessage<{ offset: number }>} */
  Ack(ctx, from, { offset }) {
    if (offset !== this.disk.offset) return;
    this.disk.offset += 1;
    this.retry(ctx);
  }
  /** @type {On} */
  retry(ctx) {
    const { events, offset } = this.disk;
    if (offset === events.length) return ctx.cancel("retry");
    ctx.send(ctx.first(Consumer), "Event", { order: events[offset], offset });
    ctx.after(ctx.parameters.retryAfter, "retry");
  }
  /** @type {On} */
  restart(ctx) { this.retry(ctx); }
}

export class Consumer {
  static shape = "server";
  /** @type {{ shipped: number[] }} */
  disk = { shipped: [] };   // One durable write records both the effect and the event's ID.

  /** @type {OnMessage<{ order: number, offset: number }>} */
  Event(ctx, from, { order, offset }) {
    if (!ctx.parameters.deduplicate || !this.disk.shipped.includes(order)) this.disk.shipped.push(order);
    ctx.send(from, "Ack", { offset });
  }
}

export const linked = [
  [OrderService, Database], [OrderService, Broker], [Database, MessageRelay], [MessageRelay, Broker], [Broker, Consumer],
];

/** @type {(world: World) => number[]} */
const committed = (world) => [...(world.first(Database)?.disk.orders ?? [])];
/** @type {(world: World) => number[]} */
const published = (world) => [...(world.first(Broker)?.disk.events ?? [])];
/** @type {(world: World) => number[]} */
const shipped = (world) => [...(world.first(Consumer)?.disk.shipped ?? [])];

/** @type {Properties} */
export const always = {
  shippedAtMostOnce(world) {
    const order = shipped(world).find((each, index, all) => all.indexOf(each) < index);
    if (order !== undefined) return { why: `Order ${order} was shipped more than once.`, nodes: [world.first(Consumer)] };
  },
};
/** @type {Properties} */
export const eventually = {
  everyOrderShipped(world) {
    const order = committed(world).find((each) => !shipped(world).includes(each));
    if (order !== undefined)
      return { why: `Order ${order} is committed in the database but has not been shipped.`, nodes: [world.first(Database), world.first(Consumer)] };
  },
};
/** @type {Properties} */
export const sometimes = {
  someOrderShipped: (world) => shipped(world).length > 0 && "The consumer has shipped an order.",
};
/** @type {Meters} */
export const meters = {
  eventsPublished: (world) => published(world).length,
  duplicateEvents: (world) => published(world).length - new Set(published(world)).size,
};
export const sentences = {
  useOutbox: "The transaction also writes an outbox row, which the relay publishes. If off, the service publishes after the commit.",
  deduplicate: "The consumer ignores an event whose ID it has already processed.",
  retryAfter: "Time after which a sender repeats a message that got no response.",
  shippedAtMostOnce: "No order is shipped more than once.",
  everyOrderShipped: "Every committed order is eventually shipped.",
  someOrderShipped: "At least one order is shipped.",
  eventsPublished: "Events that the broker has stored, including duplicates.",
  duplicateEvents: "Events in the broker that repeat an earlier event.",
};

/** @type {Views} */
export const views = (world) => {
  /** @type {(label: string, orders: number[]) => ViewRow} */
  const row = (label, orders) => ({
    label,
    cells: committed(world).map((order) => {
      const count = orders.filter((each) => each === order).length;
      if (count === 0) return { text: "no", status: "warning" };
      if (count === 1) return { text: "yes", status: "good" };
      return { text: count === 2 ? "twice" : "more than twice", status: label === "shipped" ? "bad" : "warning" };
    }),
  });
  const outbox = world.first(Database)?.disk.outbox;
  const waiting = { label: "in the outbox", cells: committed(world).map((order) => (outbox?.has(order) ? "yes" : "no")) };
  return [{
    kind: "table", title: "Progress of each order", columns: ["", ...committed(world).map((order) => `order ${order}`)],
    rows: [
      row("committed", committed(world)), ...(world.parameters.useOutbox ? [waiting] : []),
      row("published", published(world)), row("shipped", shipped(world)),
    ],
  }];
};
