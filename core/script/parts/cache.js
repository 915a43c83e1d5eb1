// A key-value cache, after Redis without persistence.
import { Part, requester } from "netsplit/parts";

export class Cache extends Part {
  static shape = "storage";
  static crashes = true;
  static options = { entries: {}, capacity: Infinity, eviction: "any" };
  static choices = { eviction: ["any", "expiring", "none"] };
  static timers = { expiry: {} };

  /** @type {(link: Link) => CacheHandle} */
  static connect(link) {
    const request = requester(link);
    return {
      get: (key, options) => request("Get", { key }, options),
      set: (key, value, options) =>
        request("Set", { key, value }, options, ["ttl", "ifAbsent", "ifValue"]),
      increment: (key, by = 1, options) => request("Increment", { key, by }, options),
      expire: (key, ttl, options) => request("Expire", { key, ttl }, options, ["ifValue"]),
      delete: (key, options) => request("Delete", { key }, options, ["ifValue"]),
    };
  }

  /** @type {Map<string, any>} */
  entries = new Map();
  /** @type {Set<string>} */
  _expiring = new Set();

  /** @param {Key} key */
  value(key) { return this.entries.get(String(key)) ?? null; }

  start() { this.entries = new Map(Object.entries(this.options.entries)); }
  restart() {}  // the initial entries are lost too

  /** @type {OnRequest} */
  Get(ctx, from, { key }) { return this.value(key); }

  /** @type {OnRequest} */
  Set(ctx, from, { key, value, ttl, ifAbsent, ifValue }) {
    if (ifValue !== undefined && !this.holds(String(key), ifValue)) return false;
    if (ifAbsent && this.entries.has(String(key))) return false;
    this.store(ctx, String(key), value);
    this.setExpiry(ctx, String(key), ttl);
    return true;
  }

  /** @type {OnRequest} */
  Increment(ctx, from, { key, by }) {
    const value = this.value(key) ?? 0;
    if (typeof value !== "number") throw new Failure("not a number");
    this.store(ctx, String(key), value + by);
    return value + by;
  }

  /** @type {OnRequest} */
  Expire(ctx, from, { key, ttl, ifValue }) {
    if (!this.holds(String(key), ifValue)) return false;
    this.setExpiry(ctx, String(key), ttl);
    return true;
  }

  /** @type {OnRequest} */
  Delete(ctx, from, { key, ifValue }) {
    if (!this.holds(String(key), ifValue)) return false;
    this.remove(ctx, String(key));
    return true;
  }

  /** @type {On<{ key: string }>} */
  expiry(ctx, { key }) { this.remove(ctx, key); }

  /** @type {(key: string, value: unknown) => boolean} */
  holds(key, value) {
    return this.entries.has(key) && (value === undefined || equal(this.entries.get(key), value));
  }

  /** @type {(ctx: Context, key: string, value: unknown) => void} */
  store(ctx, key, value) {
    const { capacity, eviction } = this.options;
    if (!this.entries.has(key) && this.entries.size >= capacity) {
      const keys = eviction === "any" ? this.entries.keys() : this._expiring;
      const victims = eviction === "none" ? [] : [...keys];
      if (victims.length === 0) throw new Failure("out of memory");
      this.remove(ctx, victims[ctx.choose(victims.length)]);
    }
    this.entries.set(key, value);
  }

  /** @type {(ctx: Context, key: string) => void} */
  remove(ctx, key) {
    this.entries.delete(key);
    this.setExpiry(ctx, key, undefined);
  }

  /** @type {(ctx: Context, key: string, ttl: Duration | undefined) => void} */
  setExpiry(ctx, key, ttl) {
    if (ttl !== undefined) {
      this._expiring.add(key);
      ctx.after(ttl, "expiry", { key });
    } else if (this._expiring.delete(key)) {
      ctx.cancel("expiry", { key });
    }
  }

  /** @type {(cache: Seen<Cache>) => ProtocolView[]} */
  static views(cache) {
    return [this.table(cache, [...cache.entries].map(([key, value]) => ({ key, value })))];
  }
}
