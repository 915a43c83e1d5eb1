// One bucket of an object store, after Amazon S3 without versioning. Reads and lists are strongly
// consistent, and each write replaces a whole object.
import { Part, checked, requester } from "netsplit/parts";

/** @typedef {{ ifMatch?: string, ifNoneMatch?: string }} Preconditions */

// As in S3, an ETag is a digest of the content, so an object that changes back gets its old ETag.
/** @param {unknown} body */
const etag_of = (body) => hash(body).toString(16);

/** @type {(key: unknown) => string} */
const key_of = (key) => {
  checked.that("an object's key", key, (key ?? "") !== "", "at least one character");
  return String(checked.key("an object's key", key));
};

// An SDK omits a header whose value is null, which makes the request unconditional.
/** @type {(options?: Record<string, any>) => object} */
const with_preconditions = ({ ifMatch = null, ifNoneMatch = null, ...options } = {}) => {
  if (ifMatch !== null && typeof ifMatch !== "string")
    throw new TypeError("ifMatch needs an ETag: { ifMatch: object.etag }");
  if (ifNoneMatch !== null && (ifNoneMatch !== "*" || ifMatch !== null))
    throw new TypeError('ifNoneMatch must be "*", and cannot be combined with ifMatch');
  return { ...options, ...ifMatch !== null && { ifMatch }, ...ifNoneMatch && { ifNoneMatch } };
};

export class ObjectStore extends Part {
  static shape = "storage";
  static reductions = { reads: ["Get"] };
  static options = { objects: {}, errors: false };
  static choices = { errors: [false, true] };

  /** @type {(link: Link) => ObjectStoreHandle} */
  static connect(link) {
    const request = requester(link);
    return {
      put(key, body, options) {
        if (options?.ifMatch === "*")
          throw new TypeError('only delete takes ifMatch: "*"; put needs { ifMatch: object.etag }');
        return request("Put", { key: key_of(key), body }, with_preconditions(options),
          ["ifMatch", "ifNoneMatch"]);
      },
      get: (key, options) => request("Get", { key: key_of(key) }, options),
      delete: (key, options) =>
        request("Delete", { key: key_of(key) }, with_preconditions(options), ["ifMatch"]),
      list(prefix = "", options) {
        const { limit = 1, startAfter = "" } = options ?? {};
        if (typeof prefix !== "string" || typeof startAfter !== "string")
          throw new TypeError('a prefix and startAfter must be strings: list("photos/")');
        checked.count("the limit of a list", limit);
        return request("List", { prefix }, options, ["startAfter", "limit"]);
      },
    };
  }

  /** @type {{ objects: Map<string, any> }} */
  disk = { objects: new Map(Object.entries(this.options.objects)) };

  get keys() { return [...this.disk.objects.keys()].sort(); }
  /** @param {Key} key */
  object(key) { return this.disk.objects.get(String(key)) ?? null; }

  /** @type {OnRequest} */
  Get(ctx, from, { key }) {
    if (!this.disk.objects.has(key)) return null;
    return { body: this.object(key), etag: etag_of(this.object(key)) };
  }

  /** @type {OnRequest} */
  List(ctx, from, { prefix, startAfter = "", limit = Infinity }) {
    const keys_max = 1000;
    return this.keys.filter((key) => key.startsWith(prefix) && key > startAfter)
      .slice(0, Math.min(limit, keys_max));
  }

  /** @type {OnRequest} */
  Put(ctx, from, { key, body, ...preconditions }) {
    this.write(ctx, key, preconditions, () => this.disk.objects.set(key, body));
    return { etag: etag_of(body) };
  }

  /** @type {OnRequest} */
  Delete(ctx, from, { key, ...preconditions }) {
    this.write(ctx, key, preconditions, () => this.disk.objects.delete(key));
  }

  /** @type {(ctx: Context, key: string, conditions: Preconditions, apply: () => void) => void} */
  write(ctx, key, { ifMatch, ifNoneMatch }, apply) {
    const fails = () => this.options.errors && ctx.chance("10%");
    const exists = this.disk.objects.has(key);
    if (fails()) throw new Failure("server error", { unknown: true });
    if ((ifMatch ?? ifNoneMatch) !== undefined && fails()) throw new Failure("conflict");
    if (ifNoneMatch !== undefined && exists) throw new Failure("precondition failed");
    if (ifMatch !== undefined && !exists) throw new Failure("not found");
    if (ifMatch !== undefined && ifMatch !== "*" && ifMatch !== etag_of(this.object(key)))
      throw new Failure("precondition failed");
    apply();
    if (fails()) throw new Failure("server error", { unknown: true });
  }

  /** @type {typeof Part.signatures} */
  static signatures = {
    Get: ({ key }) => [key],
    List: ({ prefix, ...options }) => [prefix, options],
    Put: ({ key, body, ...options }) => [key, body, options],
    Delete: ({ key, ...options }) => [key, options],
  };

  /** @type {(store: Seen<ObjectStore>) => ProtocolView[]} */
  static views(store) {
    return [this.table(store, store.keys.map((key) => ({ key, body: store.object(key) })))];
  }
}
