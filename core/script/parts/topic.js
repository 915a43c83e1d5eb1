// A partitioned log with consumer groups, after Kafka. It pushes batches to its consumers.
import { Part, requester } from "netsplit/parts";

/**
 * @typedef {object} Cursor  one consumer group's progress in one partition
 * @property {number} group
 * @property {number} partition
 * @property {number} committed  the offset at which a new owner resumes
 * @property {number} generation  counts the rebalances, and selects the owner
 * @property {number} _position  the next offset that the owner gets
 * @property {boolean} _busy  a batch or a rebalance is in progress
 */

const rebalance_time = "3s";

export class Topic extends Part {
  static shape = "storage";
  static options = { partitions: 1, autoCommit: "after", session: "45s" };
  static choices = { autoCommit: ["after", "before", "off"] };
  static timeouts = ["session"];
  static timers = { session: {} };

  /** @type {(link: Link) => TopicHandle} */
  static connect(link) {
    const request = requester(link);
    return {
      append(message, values, options) {
        if (link.ctx.handlersOf(message).length === 0)
          throw new TypeError(`no service in the scenario has a handler named ${message}`);
        const fields = { name: message, values: Array.isArray(values) ? values : [values] };
        return request("Append", fields, options, ["partitionKey"]);
      },
      commit: ({ partition, offset, _owner }, options) =>
        request("Commit", { partition, offset: offset + 1, _owner }, options),
    };
  }

  /** @type {{ partitions: any[][], cursors: Cursor[], _message: string | null }} */
  disk = {
    partitions: Array.from({ length: this.options.partitions }, () => []), cursors: [],
    _message: null,
  };

  get records() {
    return this.disk.partitions.flatMap((values, partition) =>
      values.map((value, offset) => ({ partition, offset, value })));
  }

  /** @type {On} */
  restart(ctx) { for (const cursor of this.disk.cursors) this.rebalance(ctx, cursor); }

  /** @type {OnRequest} */
  Append(ctx, from, { name, values, partitionKey }) {
    const { partitions, cursors } = this.disk;
    if ((this.disk._message ??= name) !== name) {
      throw new TypeError(
        `${ctx.self} carries ${this.disk._message}: use another Topic for ${name}`);
    }
    if (cursors.length === 0) {
      cursors.push(...ctx.handlersOf(name).flatMap((members, group) =>
        partitions.map((log, partition) =>
          ({ group, partition, committed: 0, generation: 0, _position: 0, _busy: false }))));
    }
    const key = partitionKey ?? ctx.choose(partitions.length);
    const partition = Math.abs(typeof key === "number" ? key : hash(key)) % partitions.length;
    const offset = partitions[partition].push(...values) - values.length;
    for (const cursor of cursors) this.deliver(ctx, cursor);
    return { partition, offset };
  }

  /** @type {OnMessage} */
  Commit(ctx, from, { partition, offset, _owner: [group, generation] }) {
    const cursor = this.cursorOf(group, partition);
    if (cursor.generation !== generation) throw new Failure("rebalanced");
    cursor.committed = offset;
    if (!cursor._busy) this.watch(ctx, cursor);
  }

  /** @type {On<{ group: number, partition: number }>} */
  session(ctx, { group, partition }) { this.rebalance(ctx, this.cursorOf(group, partition)); }

  /** @type {(group: number, partition: number) => Cursor} */
  cursorOf(group, partition) {
    return this.disk.cursors[group * this.options.partitions + partition];
  }

  /** @type {(ctx: Context, cursor: Cursor) => Promise<void>} */
  async deliver(ctx, cursor) {
    const { autoCommit, session } = this.options;
    const { group, partition, generation } = cursor;
    const message = String(this.disk._message);
    while (!cursor._busy && cursor._position < this.disk.partitions[partition].length) {
      const records = this.records
        .filter((record) => record.partition === partition && record.offset >= cursor._position)
        .map((record) => ({ ...record, _owner: [group, generation] }));
      const members = ctx.handlersOf(message)[group];
      cursor._position += records.length;
      cursor._busy = true;
      if (autoCommit === "before") cursor.committed = cursor._position;
      ctx.cancel("session", { group, partition });
      try {
        await ctx.call(members[(partition + generation) % members.length], message, { records },
          { timeout: session });
      } catch {
        return this.rebalance(ctx, cursor);
      }
      cursor._busy = false;
      if (autoCommit === "after") cursor.committed = cursor._position;
      this.watch(ctx, cursor);
    }
  }

  // There are no heartbeats. A consumer that leaves records uncommitted counts as dead instead.
  /** @type {(ctx: Context, cursor: Cursor) => void} */
  watch(ctx, { group, partition, committed, _position }) {
    if (committed < _position) ctx.after(this.options.session, "session", { group, partition });
    else ctx.cancel("session", { group, partition });
  }

  /** @type {(ctx: Context, cursor: Cursor) => Promise<void>} */
  async rebalance(ctx, cursor) {
    cursor.generation += 1;
    cursor._busy = true;
    await ctx.sleep(rebalance_time);
    cursor._busy = false;
    cursor._position = cursor.committed;
    this.deliver(ctx, cursor);
  }

  // A record is marked when every group has committed it.
  /** @type {(topic: Seen<Topic>) => ProtocolView[]} */
  static views(topic) {
    const { rows, ...table } = this.table(topic,
      topic.records.map(({ partition, offset, value }) => ({ offset, partition, value })));
    const is_committed = topic.records.map(({ partition, offset }) => topic.disk.cursors
      .every((cursor) => cursor.partition !== partition || cursor.committed > offset));
    return [{
      ...table, rows: rows.map((row, i) => is_committed[i] ? { ...row, status: "good" } : row),
    }];
  }
}
