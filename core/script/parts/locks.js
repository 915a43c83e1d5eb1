// A lock service with leases and fencing tokens, after etcd.
import { Part, requester } from "netsplit/parts";

export class Locks extends Part {
  static shape = "coordinator";
  static options = { ttl: "10s" };
  static timeouts = ["ttl"];
  static timers = { lease: { lease: true } };

  /** @type {(link: Link) => LocksHandle} */
  static connect(link) {
    const request = requester(link);
    return {
      acquire: (name, options) => request("Acquire", { name }, options, ["ttl"]),
      renew: ({ name, token }, options) => request("Renew", { name, token }, options),
      release: ({ name, token }, options) => request("Release", { name, token }, options),
    };
  }

  /**
   * @type {{ locks: Map<Key, { holder: NetworkNode, token: number, _ttl: Duration }>,
   *   _grants: number }}
   */
  disk = { locks: new Map(), _grants: 0 };

  /** @param {Key} name */
  holder(name) { return this.disk.locks.get(name)?.holder ?? null; }

  // A new leader does not know how much of a lease is left, so it grants the whole lease again.
  /** @type {On} */
  restart(ctx) {
    for (const [name, { _ttl }] of this.disk.locks) ctx.after(_ttl, "lease", { name });
  }

  /** @type {OnRequest} */
  Acquire(ctx, from, { name, ttl = this.options.ttl }) {
    if (this.disk.locks.has(name)) return null;
    const token = ++this.disk._grants;
    this.disk.locks.set(name, { holder: from, token, _ttl: ttl });
    ctx.after(ttl, "lease", { name });
    return { name, token };
  }

  /** @type {OnRequest} */
  Renew(ctx, from, { name, token }) {
    const held = this.disk.locks.get(name);
    if (!held || held.token !== token) return false;
    ctx.after(held._ttl, "lease", { name });
    return true;
  }

  /** @type {OnRequest} */
  Release(ctx, from, { name, token }) {
    if (this.disk.locks.get(name)?.token !== token) return false;
    ctx.cancel("lease", { name });
    return this.disk.locks.delete(name);
  }

  /** @type {On<{ name: Key }>} */
  lease(ctx, { name }) { this.disk.locks.delete(name); }

  /** @type {(locks: Seen<Locks>) => ProtocolView[]} */
  static views(locks) {
    const held = [...locks.disk.locks]
      .map(([name, { holder, token }]) => ({ name, holder, token }));
    return [this.table(locks, held)];
  }
}
