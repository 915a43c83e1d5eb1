// A database's standby. design() adds it as the node NAME_replica.
import { page_of, selected } from "./query.js";
import { TableStore } from "./tables.js";

export class Replica extends TableStore {
  /** @type {On} */
  restart() { this.replay(Infinity); }

  /** @type {OnCall} */
  async Select(ctx, from, { after = 0, ...query }) {
    if (this.applied() < after) await ctx.until(() => this.applied() >= after);
    this.checkTypes(query.table, query.where);
    return page_of(selected(ctx, this.storedRows(query.table), query, this.options.rowOrder), query);
  }

  /** @type {OnCall} */
  async Get(ctx, from, { table, id, after }) {
    return (await this.Select(ctx, from, { table, where: { id }, after }))[0] ?? null;
  }

  /** @type {OnMessage} */
  Replicate(ctx, from, { position, writes, _epoch, _serials }) {
    if (_epoch !== this.disk._epoch || position !== this.disk._position + 1) return;
    this.disk._position = position;
    if (_serials) this.disk._serials = _serials;
    this.disk._log.push({ position, writes });
    // With synchronous_commit = on, a standby acknowledges a commit before it applies the commit.
    if (this.options.synchronous !== "on") this.replay(position);
    else ctx.sleep([0, this.options.lag]).then(() => this.replay(position));
  }

  /** @type {OnRequest} */
  Promote(ctx, from, { _epoch }) {
    this.disk._epoch = Math.max(this.disk._epoch, _epoch);
    this.replay(Infinity);
    const { tables, _position: position, _serials } = this.disk;
    return { tables, position, ..._serials.size > 0 && { _serials } };
  }

  applied() { return this.disk._position - this.disk._log.length; }

  /** @param {number} position */
  replay(position) {
    while (this.disk._log.length > 0 && this.disk._log[0].position <= position)
      this.apply(this.disk._log.shift().writes);
  }

  /** @type {typeof TableStore.signatures} */
  static signatures = {
    Get: ({ table, id, ...options }) => [table, id, { replica: true, ...options }],
    Select: ({ table, where, ...options }) => [table, where, { replica: true, ...options }],
  };
}
