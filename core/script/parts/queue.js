// A message queue with a visibility timeout, after Amazon SQS. It pushes to its consumers.
import { Part, checked, requester } from "netsplit/parts";

/**
 * @typedef {object} Item
 * @property {number} id
 * @property {string} message
 * @property {any} body
 * @property {number} receives
 * @property {Key | null} _group
 * @property {boolean} _hidden  its timer "visibility" is running
 */

const irregular = "10%";  // of the messages of a standard queue are held back, and as many repeated
const irregular_delay = "1s";
const deduplication_time = "5min";
const delay_max = "15min";
const visibility_max = "12h";
const receives_max = 1000;
const id_pattern = /^[!-~]{1,128}$/;  // of a group, and of a deduplicationId
const sqs = checked.warnOnly("SQS would reject this");

export class Queue extends Part {
  static shape = "storage";
  static options = {
    visibility: "30s", maxReceives: Infinity, fifo: false, reorders: true, duplicates: true,
  };
  static timeouts = ["visibility"];
  static timers = { visibility: {}, duplicate: {}, deduplication: {} };

  /** @param {Record<string, any>} options */
  static check(options) {
    super.check(options);
    const { visibility, maxReceives } = options;
    sqs.duration(`the option visibility of ${this.name}`, visibility,
      { max: visibility_max, warns: false });
    const what = `the option maxReceives of ${this.name}`;
    const fits = Number.isInteger(maxReceives) && maxReceives >= 1 && maxReceives <= receives_max;
    sqs.that(what, maxReceives, fits || maxReceives === Infinity, `1 to ${receives_max}`);
  }

  /** @type {(link: Link) => QueueHandle} */
  static connect(link) {
    const request = requester(link);
    const { fifo } = this.options;
    const known = fifo ? ["group", "deduplicationId"] : ["delay", "group"];
    /** @type {(method: string, receipt: string) => string} */
    const checked_receipt = (method, receipt) =>
      sqs.that(`the receipt in ${link.name}.${method}`, receipt,
        typeof receipt === "string" && /^\d+\.\d+$/.test(receipt), "the receipt of a delivery");
    return {
      send(message, body, options) {
        if (link.ctx.handlersOf(message).length === 0)
          throw new TypeError(`no service in the scenario has a handler named ${message}`);
        const method = `${link.name}.send`;
        const given = checkedOptions(method, options, [...known, "timeout"]);
        sqs.that(`the body in ${method}`, body, body !== "", "at least one character");
        if (given.delay !== undefined)
          sqs.duration(`the delay in ${method}`, given.delay, { max: delay_max });
        for (const name of fifo ? known : ["group"]) {
          const what = `the ${name} in ${method}`;
          const id = given[name] ?? null;
          sqs.that(what, given[name], id !== null || !fifo,
            "a value, because the queue is a FIFO queue");
          sqs.that(what, id, id === null || id_pattern.test(String(checked.key(what, id))),
            "1 to 128 ASCII characters, without spaces");
        }
        return request("Send", { name: message, body }, given, known);
      },
      delete: (receipt, options) =>
        request("Delete", { receipt: checked_receipt("delete", receipt) }, options),
      extend(receipt, duration, options) {
        checked_receipt("extend", receipt);
        sqs.duration(`the duration in ${link.name}.extend`, duration, { max: visibility_max });
        return request("Extend", { receipt, duration }, options);
      },
      redrive: (options) => request("Redrive", {}, options),
    };
  }

  /**
   * `_expired` has the last delivery of each FIFO message whose visibility timeout has expired.
   * @type {{ items: Item[], dead: Item[], _sent: number, _recent: Set<string>,
   *   _expired?: Map<number, number> }}
   */
  disk = {
    items: [], dead: [], _sent: 0, _recent: new Set(),
    ...this.options.fifo && { _expired: new Map() },
  };

  get messages() { return this.disk.items.map((item) => item.body); }
  get dead() { return this.disk.dead.map((item) => item.body); }

  /** @type {On} */
  restart(ctx) {
    for (const item of this.disk.items)
      if (item._hidden) this.hide(ctx, item, this.options.visibility);
    for (const id of this.disk._recent) ctx.after(deduplication_time, "deduplication", { id });
  }

  /** @type {OnMessage} */
  Send(ctx, from, { name, body, delay, group = null, deduplicationId }) {
    if (deduplicationId !== undefined) {
      const id = String(deduplicationId);
      if (this.disk._recent.has(id)) return;
      this.disk._recent.add(id);
      ctx.after(deduplication_time, "deduplication", { id });
    }
    const item = this.add(name, body, group);
    const { fifo, reorders } = this.options;
    if (delay !== undefined) this.hide(ctx, item, delay);
    else if (!fifo && reorders && ctx.chance(irregular)) this.hide(ctx, item, irregular_delay);
    this.deliver(ctx);
  }

  /** @type {OnMessage} */
  Delete(ctx, from, { receipt }) {
    const { item, is_current, has_expired } = this.find(receipt);
    if (this.options.fifo && (item ? !is_current : has_expired))
      throw new Failure("expired receipt");
    if (!item || (!is_current && ctx.chance("50%"))) return;
    ctx.cancel("visibility", { id: item.id });
    this.disk.items.splice(this.disk.items.indexOf(item), 1);
    this.deliver(ctx);
  }

  /** @type {OnMessage} */
  Extend(ctx, from, { receipt, duration }) {
    const { item, is_current } = this.find(receipt);
    if (!item || !is_current) throw new Failure("expired receipt");
    this.hide(ctx, item, duration);
  }

  /** @type {OnMessage} */
  Redrive(ctx) {
    for (const { message, body, _group } of this.disk.dead.splice(0))
      this.add(message, body, _group);
    this.deliver(ctx);
  }

  /** @type {On<{ id: number }>} */
  visibility(ctx, { id }) {
    const { items, dead } = this.disk;
    const index = items.findIndex((item) => item.id === id);
    items[index]._hidden = false;
    if (this.options.fifo) this.disk._expired?.set(id, items[index].receives);
    if (items[index].receives >= this.options.maxReceives) dead.push(...items.splice(index, 1));
    else if (items[index].receives > 0) noteSimplification("queue retention");
    else noteDelayEnded();
    this.deliver(ctx);
  }

  // The copy comes from another server of the queue, which may have missed the deletion.
  /** @type {On<{ id: number, name: string, body: any }>} */
  duplicate(ctx, { id, name, body }) { this.push(ctx, name, body, `${id}.0`); }

  /** @type {On<{ id: string }>} */
  deduplication(ctx, { id }) { this.disk._recent.delete(id); }

  /** @type {(message: string, body: any, group: Key | null) => Item} */
  add(message, body, group) {
    const id = ++this.disk._sent;
    const item = { id, message, body, receives: 0, _group: group, _hidden: false };
    this.disk.items.push(item);
    return item;
  }

  // A receipt is the message's id and the number of its delivery.
  /** @param {string} receipt */
  find(receipt) {
    const [id, delivery] = String(receipt).split(".").map(Number);
    const item = this.disk.items.find((one) => one.id === id);
    const has_expired = this.options.fifo && delivery <= (this.disk._expired?.get(id) ?? 0);
    return { item, is_current: item?.receives === delivery, has_expired };
  }

  /** @type {(ctx: Context, item: Item, duration: Duration) => void} */
  hide(ctx, item, duration) {
    item._hidden = true;
    ctx.after(duration, "visibility", { id: item.id });
  }

  /** @type {On} */
  deliver(ctx) {
    const { fifo, duplicates, visibility } = this.options;
    const blocked = new Set();
    for (const item of this.disk.items) {
      const waits = item._hidden || (fifo && blocked.has(String(item._group)));
      blocked.add(String(item._group));
      if (waits) continue;
      this.push(ctx, item.message, item.body, `${item.id}.${++item.receives}`);
      this.hide(ctx, item, visibility);
      if (!fifo && duplicates && item.receives === 1 && ctx.chance(irregular))
        ctx.after(ctx.chance("50%") ? 0 : irregular_delay, "duplicate",
          { id: item.id, name: item.message, body: item.body });
    }
  }

  /** @type {(ctx: Context, message: string, body: any, receipt: string) => void} */
  push(ctx, message, body, receipt) {
    const consumers = ctx.handlersOf(message).flat();
    ctx.send(consumers[ctx.choose(consumers.length)], message, { body, receipt });
  }

  /** @type {typeof Part.signatures} */
  static signatures = {
    Send: ({ name, body, ...options }) => [name, body, options],
    Delete: ({ receipt }) => [receipt],
    Extend: ({ receipt, duration }) => [receipt, duration],
  };

  /** @type {typeof Part.publicState} */
  static publicState(queue) {
    const state = super.publicState(queue);
    delete state.items;
    return { ...state, messages: queue.messages, dead: queue.dead };
  }

  /** @type {(queue: Seen<Queue>) => ProtocolView[]} */
  static views(queue) {
    const { items, dead } = queue.disk;
    const { rows, ...table } = this.table(queue,
      [...items, ...dead].map(({ id, body, receives }) => ({ id, body, receives })));
    return [{
      ...table, rows: rows.map((row, i) => i < items.length ? row : { ...row, status: "bad" }),
    }];
  }
}
