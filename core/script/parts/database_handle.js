// The caller's side of the database: statements, and transactions around them. Arguments are
// checked here, so that an error names the caller's line.
import { checked, requester } from "netsplit/parts";
import {
  conditions_of, invalid_statement, is_addition, is_record, rejected, sort_keys,
} from "./query.js";
import { check_columns, check_id } from "./schema.js";

/** @typedef {import("./schema.js").Schema} Schema */

// How other database libraries change a number.
const foreign_operators = ["increment", "decrement", "multiply", "divide", "subtract", "$inc"];

/** @type {(values: unknown, usage: string, may_add: boolean) => void} */
const check_values = (values, usage, may_add) => {
  if (Array.isArray(values)) return noteMistake(`an array is stored as a single row: write ${usage}`);
  if ((values ?? null) === null) throw new TypeError(`expected an object with columns: ${usage}`);
  if (!is_record(values)) return noteMistake(`expected an object with columns: ${usage}`);
  if (values.id === null) noteMistake(`the id is null: omit it to generate an id. ${rejected}`);
  check_id(values.id);
  for (const [column, change] of Object.entries(values)) {
    if (change === undefined) {
      throw new TypeError(
        `the value of the column ${column} is undefined: write null, or omit the column`);
    }
    const [operator, ...others] = is_record(change) ? Object.keys(change) : [];
    if (foreign_operators.includes(operator) && others.length === 0) {
      noteMistake(`{ ${operator} } is stored as a value, because the only operator is add: ` +
        `write { ${column}: { add: n } }, with a negative n to subtract`);
    }
    if (!is_addition(change)) continue;
    if (!may_add) {
      noteMistake(`{ add } is stored as a value, because an insert can add to ${column} only ` +
        'with { onConflict: "update" }');
      continue;
    }
    if (others.length > 0) noteMistake(`the addition to ${column} ignores every key but add`);
    checked.warnOnly(rejected).integer(`the addition to ${column}`, change.add ?? 0, "an integer");
  }
};

// An error without a stack gets the stack of the function that awaits it, which is the caller's.
/** @param {Failure} failure */
const as_mistake = (failure) => {
  if (!failure.code.startsWith(invalid_statement)) return Promise.reject(failure);
  const error = new TypeError(failure.code.slice(invalid_statement.length));
  delete error.stack;
  Promise.reject(error);  // nothing handles this promise, so a caller's .catch() cannot hide it
  return Promise.reject(error);
};

// A write through the outer handle uses another connection. The database cannot tell it from another
// handler's write, so this reads the callback's code: it locks rows, and then awaits such a write.
/** @type {(name: string, body: Function) => void} */
const check_outer_writes = (name, body) => {
  const code = String(body).replace(/\/\/.*|\/\*[^]*?\*\//g, "");
  if (!code.includes(`${name}.`)) return;
  const tx = /^(?:async\b)?\s*(?:function\b[^(]*)?\(?\s*(\w+)/.exec(code)?.[1];
  const writes = code.matchAll(/await (?:ctx\.parts\.)?(\w+)\.(update|delete)\(\s*["'](\w+)["']/g);
  for (const { 1: handle, 2: method, 3: table, index } of writes) {
    const lock = new RegExp(`\\b${tx}\\.((update|delete)\\(\\s*["']${table}["']|` +
      `(get|select)\\(\\s*["']${table}["'][^;]*forUpdate)`);
    if (handle !== name || handle === tx || !lock.test(code.slice(0, index))) continue;
    noteMistake(`${name}.${method}("${table}", …) in this callback runs outside the transaction, ` +
      `and hangs on any row that the transaction has locked: write ${tx}.${method}`);
  }
};

// Runs statements that commit by themselves.
class Session {
  /**
   * @param {Link} link
   * @param {Schema} schema
   */
  constructor(link, schema) {
    this.link = link;
    this.schema = schema;
  }

  /** @type {ReturnType<typeof requester>} */
  request(message, fields, options, names) {
    return requester(this.link)(message, fields, options, names);
  }

  /** @type {(table: string, columns: string[]) => void} */
  checkNames(table, columns) {
    if (typeof table !== "string")
      noteMistake(`the first argument of a statement must be a table's name. ${rejected}`);
    check_columns(this.schema, table, columns);
  }

  /** @type {(table: string, where: Where, orderBy?: OrderBy) => Record<string, any>} */
  conditions(table, where, orderBy) {
    const conditions = conditions_of(where);
    const columns = [...Object.keys(conditions), ...sort_keys(orderBy).map(({ column }) => column)];
    this.checkNames(table, columns);
    noteSchema("table", table);
    for (const column of columns) if (column !== "id") noteSchema("column", column);
    return conditions;
  }

  /**
   * @type {(message: string, fields: { table: string, [more: string]: unknown },
   *   options?: ReadOptions, names?: string[]) => Promise<any>}
   */
  read(message, fields, { replica = false, ...options } = {}, names = []) {
    const { ctx, name } = this.link;
    if (options.skipLocked && !options.forUpdate)
      throw new TypeError("skipLocked needs a lock: { forUpdate: true, skipLocked: true }");
    if (replica && (!(`${name}_replica` in ctx.parts) || this instanceof Transaction)) {
      throw new TypeError("a read from the replica needs Database.with({ replica: true }), and " +
        "cannot be part of a transaction");
    }
    const response = replica
      ? ctx.parts[`${name}_replica`].request(message, fields, options, [...names, "after"])
      : this.request(message, fields, options, [...names, "forUpdate", "skipLocked"]);
    const is_declared = fields.table in this.schema.columns;
    return response.then((/** @type {TableRow[] | TableRow | null} */ result) =>
      Array.isArray(result) ? result.map((row) => watchedRow(row, is_declared))
        : result && watchedRow(result, is_declared));
  }

  /** @type {Statements["get"]} */
  get(table, id, options) {
    if (Array.isArray(id) || is_record(id))
      noteMistake(`${this.link.name}.get needs a string or an integer: use select for conditions`);
    this.conditions(table, is_record(id) ? { id } : {});
    return this.read("Get", { table, id: Array.isArray(id) ? { in: [id] } : id }, options);
  }

  /** @type {Statements["select"]} */
  select(table, where = {}, options) {
    const { limit = 0, offset = 0, orderBy } = options ?? {};
    for (const [name, count] of Object.entries({ limit, offset })) {
      if (!Number.isInteger(count) || count < 0)
        throw new TypeError(`the ${name} is ${count}: expected a number of rows`);
    }
    return this.read("Select", { table, where: this.conditions(table, where, orderBy) }, options,
      ["orderBy", "limit", "offset"]);
  }

  /** @type {Statements["insert"]} */
  insert(table, row, options) {
    if (![undefined, "ignore", "update"].includes(options?.onConflict))
      throw new TypeError(`onConflict is ${options?.onConflict}: expected "ignore" or "update"`);
    check_values(row, 'insert("orders", { id: 1 })', options?.onConflict === "update");
    this.checkNames(table, Object.keys(row));
    return this.request("Insert", { table, row }, options, ["onConflict"]);
  }

  /** @type {Statements["update"]} */
  update(table, where, set, options) {
    check_values(set, 'update("orders", 1, { state: "paid" })', true);
    this.checkNames(table, Object.keys(set));
    const response =
      this.request("Update", { table, where: this.conditions(table, where), set }, options);
    return Object.hasOwn(set, "id") ? response.catch(as_mistake) : response;
  }

  /** @type {Statements["delete"]} */
  delete(table, where, options) {
    return this.request("Delete", { table, where: this.conditions(table, where) }, options);
  }
}

class Transaction extends Session {
  sent = 0;
  answered = 0;
  has_error = false;  // a statement has failed, although the connection is still open

  /**
   * @param {Session} session
   * @param {number} tx
   */
  constructor({ link, schema }, tx) {
    super(link, schema);
    this.tx = tx;
  }

  // A connection keeps its statements in order. A statement that could overtake another therefore
  // says how many the database must complete first.
  /** @type {ReturnType<typeof requester>} */
  request(message, fields, options, names) {
    const order = this.answered < this.sent ? { _after: this.sent } : {};
    const response = super.request(message, { ...fields, ...order, tx: this.tx }, options, names);
    this.sent += 1;
    return response.then((result) => {
      this.answered += 1;
      return result;
    }, (failure) => {
      if (!failure.unknown) this.answered += 1;
      if (!failure.unknown && failure.code !== "aborted") this.has_error = true;
      throw failure;
    });
  }

  // If the request is lost, the idle timeout ends the transaction.
  rollBack() { super.request("Rollback", { tx: this.tx }).catch(() => {}); }

  // PostgreSQL answers the COMMIT of an aborted transaction with the tag ROLLBACK, and no error.
  // Only some drivers turn that tag into an exception.
  /** @param {Failure} failure  of the commit */
  driverHides(failure) {
    const { abortedCommit } = this.schema;
    if (failure.code !== "aborted" || !this.has_error) return false;
    return abortedCommit === "either" ? this.link.ctx.chance("50%") : abortedCommit === "succeeds";
  }
}

/** @type {(link: Link, schema: Schema, check: (options: object) => void) => DatabaseHandle} */
export const database_handle = (link, schema, check) => {
  const session = new Session(link, schema);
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
      check_outer_writes(link.name, body);
      check(checkedOptions(`${link.name}.transaction`, options, ["isolation", "timeout"]));
      const tx =
        new Transaction(session, await session.request("Begin", {}, options, ["isolation"]));
      let result;
      try {
        result = await body(tx);
      } catch (error) {
        tx.rollBack();
        throw error;
      }
      try {
        await tx.request("Commit", {}, { timeout: options.timeout });
      } catch (error) {
        if (!(error instanceof Failure) || !tx.driverHides(error)) throw error;
      }
      return result;
    },
  };
};
