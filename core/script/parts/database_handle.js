// The caller's side of the database: statements, and transactions around them.
import { requester } from "netsplit/parts";
import { conditions_of } from "./tables.js";

// The statements of one transaction, or without `tx` those that commit by themselves.
export class Session {
  /**
   * @param {Link} link
   * @param {number} [tx]
   */
  constructor(link, tx) {
    this.link = link;
    this.tx = tx;
  }

  /** @type {ReturnType<typeof requester>} */
  request(message, fields, options, names) {
    const scope = this.tx === undefined ? {} : { tx: this.tx };
    return requester(this.link)(message, { ...fields, ...scope }, options, names);
  }

  /** @type {(message: string, fields: object, options?: ReadOptions) => Promise<any>} */
  read(message, fields, { replica = false, ...options } = {}) {
    if (!replica) return this.request(message, fields, options, ["forUpdate"]);
    const { ctx, name } = this.link;
    if (!(`${name}_replica` in ctx.parts) || this.tx !== undefined) {
      throw new TypeError("a read from the replica needs Database.with({ replica: true }), and " +
        "cannot be part of a transaction");
    }
    return ctx.parts[`${name}_replica`].request(message, fields, options, ["after"]);
  }

  /** @type {Statements["get"]} */
  get(table, id, options) { return this.read("Get", { table, id }, options); }

  /** @type {Statements["select"]} */
  select(table, where = {}, options) {
    return this.read("Select", { table, where: conditions_of(where) }, options);
  }

  /** @type {Statements["insert"]} */
  insert(table, row, options) {
    if (![undefined, "ignore", "update"].includes(options?.onConflict))
      throw new TypeError(`onConflict is ${options?.onConflict}: expected "ignore" or "update"`);
    return this.request("Insert", { table, row }, options, ["onConflict"]);
  }

  /** @type {Statements["update"]} */
  update(table, where, set, options) {
    return this.request("Update", { table, where: conditions_of(where), set }, options);
  }

  /** @type {Statements["delete"]} */
  delete(table, where, options) {
    return this.request("Delete", { table, where: conditions_of(where) }, options);
  }
}

/** @type {(link: Link, check: (options: object) => void) => DatabaseHandle} */
export const database_handle = (link, check) => {
  const session = new Session(link);
  return {
    get: session.get.bind(session),
    select: session.select.bind(session),
    insert: session.insert.bind(session),
    update: session.update.bind(session),
    delete: session.delete.bind(session),
    position: (options) => session.request("Position", {}, options),
    async transaction(body, options = {}) {
      if (typeof body !== "function")
        throw new TypeError(`${link.name}.transaction needs a function: async (tx) => { … }`);
      check(checkedOptions(`${link.name}.transaction`, options, ["isolation", "timeout"]));
      const tx = new Session(link, await session.request("Begin", {}, options, ["isolation"]));
      let result;
      try {
        result = await body(tx);
      } catch (error) {
        // The rollback is not awaited. If it is lost, the idle timeout ends the transaction.
        tx.request("Rollback", {});
        throw error;
      }
      await tx.request("Commit", {}, { timeout: options.timeout });
      return result;
    },
  };
};
