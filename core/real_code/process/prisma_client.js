// Does what the output of `prisma generate` does: it builds the client's module from Prisma 7's real
// runtime and the schema. The client always uses the real adapter for pg. A project for Prisma 5 or
// 6 also gets $use and the details of errors that Prisma 7 has dropped.
//
// The query compiler and its plans outlive an evaluation of the bundle. A plan is pure: it names the
// generators of ids and times, which run in the runtime of the current evaluation.

import { never_ms } from './start_time.js';

import { host } from './host.js';
import { causes } from './sites.js';

/** @typedef {Pick<import('../project/prisma_schema.mjs').Schema, 'datamodel' | 'preview_features' | 'version'> & { text: string }} Schema */
/**
 * @typedef {object} Parts  from project/prisma_modules.mjs
 * @property {any} runtime
 * @property {any} PrismaPg
 * @property {() => any} compiler_bindings
 * @property {string} client_version
 * @property {string} schema_json
 */
/** @typedef {Record<string, any>} Request  the parameters of the client's method _request */
/** @typedef {(request: Request, next: (changed: Request) => Promise<unknown>) => Promise<unknown>} Middleware */

/** @type {Map<string, any>} */
const shared = netsplitShared;
const plan_count_max = 10_000;

/** @type {(bindings: any, options: object) => any} */
function new_compiler(bindings, options) {
  const [, base64] = shared
    .get('prisma_compiler')
    .toString('latin1')
    .split(/"(?=AGFzbQ)/);
  const module = new WebAssembly.Module(
    Buffer.from(base64.slice(0, base64.indexOf('"')), 'base64'),
  );
  const imports = { [WebAssembly.Module.imports(module)[0].module]: bindings };
  const { exports } = new WebAssembly.Instance(module, imports);
  bindings.__wbg_set_wasm(exports);
  /** @type {Function} */ (exports.__wbindgen_start)();
  return new bindings.QueryCompiler(options);
}

/** @type {(parts: Parts) => object} What the runtime instantiates in place of the compiler. */
function shared_compiler({ compiler_bindings }) {
  /** @param {object} options */
  function QueryCompiler(options) {
    const compiler = shared.getOrInsertComputed('prisma compiler', () =>
      new_compiler(compiler_bindings(), options),
    );
    const plans = shared.getOrInsertComputed('prisma plans', () => new Map());
    const memoised = (/** @type {string} */ method) => (/** @type {string} */ request) => {
      if (plans.size > plan_count_max) plans.clear();
      return plans.getOrInsertComputed(request, () => compiler[method](request));
    };
    return { compile: memoised('compile'), compileBatch: memoised('compileBatch'), free() {} };
  }
  // (module (func (export "__wbindgen_start")))
  const empty = 'AGFzbQEAAAABBAFgAAADAgEABxQBEF9fd2JpbmRnZW5fc3RhcnQAAAoEAQIACw==';
  return {
    getRuntime: async () => ({ QueryCompiler, __wbg_set_wasm() {} }),
    getQueryCompilerWasmModule: async () =>
      shared.getOrInsertComputed(
        'prisma empty module',
        () => new WebAssembly.Module(Buffer.from(empty, 'base64')),
      ),
  };
}

/** @type {Map<string, string[]>} The columns of each unique index that a statement has violated. */
const key_columns = new Map();

/** @type {(parts: Parts) => object} */
function new_adapter({ PrismaPg }) {
  const note_key = (/** @type {{ constraint: string, detail: string }} */ error) => {
    const columns = /^Key \((.*?)\)=/.exec(error.detail)?.[1];
    if (columns) key_columns.set(error.constraint, columns.replaceAll('"', '').split(', '));
  };
  return new PrismaPg({
    connectionString: 'postgres://postgres:none@localhost:5432/postgres?sslmode=disable',
    idleTimeoutMillis: 0, // a timer would only multiply the states
    onConnect: (/** @type {any} */ client) =>
      client.connection.prependListener('errorMessage', note_key),
  });
}

/** @type {(parts: Parts, error: any) => never} Rethrows an error as Prisma 5 and 6 throw it. */
function throw_as_before({ runtime, client_version: clientVersion }, error) {
  if (error?.cause?.kind === 'TransactionWriteConflict') {
    const message =
      'Transaction failed due to a write conflict or a deadlock. Please retry your transaction';
    throw new runtime.PrismaClientKnownRequestError(message, { code: 'P2034', clientVersion });
  }
  if (error?.code === 'P2039')
    throw new runtime.PrismaClientUnknownRequestError(error.message, { clientVersion });
  const cause = error?.meta?.driverAdapterError?.cause;
  if (cause && error.code === 'P2010')
    Object.assign(error.meta, { code: cause.originalCode, message: cause.originalMessage });
  const index = cause?.constraint?.index;
  if (index && error.code === 'P2003') error.meta.constraint = index;
  const target = key_columns.get(index);
  if (target && error.code === 'P2002') {
    error.meta.target = [...target];
    const fields = target.map((column) => `\`${column}\``);
    error.message = error.message.replace(`constraint: \`${index}\``, `fields: (${fields})`);
  }
  throw error;
}

/** @type {(Client: any, rethrow: (error: unknown) => never) => any} */
const with_removed_features = (Client, rethrow) =>
  class extends Client {
    /** @type {Middleware[]} */
    _middlewares = [];

    /** @param {Middleware} middleware */
    $use(middleware) {
      this._middlewares.push(middleware);
    }

    /** @param {Request} request */
    _request(request) {
      const { model, action, dataPath, transaction, middlewareArgsMapper: mapper } = request;
      /** @type {(i: number, seen: Request) => Promise<unknown>} */
      const run = (i, seen) => {
        const middleware = this._middlewares[i];
        if (middleware) return middleware(seen, (changed) => run(i + 1, changed));
        return super._request({
          ...request,
          ...seen,
          args: mapper?.middlewareArgsToRequestArgs(seen.args) ?? seen.args,
          transaction: seen.runInTransaction === false ? undefined : transaction,
        });
      };
      const args = mapper?.requestArgsToMiddlewareArgs(request.args) ?? request.args;
      return run(0, { model, action, args, dataPath, runInTransaction: Boolean(transaction) });
    }

    /** @param {Request} request */
    _executeRequest(request) {
      return super._executeRequest(request).catch(rethrow);
    }

    /** @param {object} work */
    _transactionWithCallback(work) {
      return super._transactionWithCallback(work).catch(rethrow);
    }

    /** @param {{ options?: object }} batch  Before version 7, it has no time limits. */
    _transactionWithArray(batch) {
      const options = { ...batch.options, maxWait: never_ms, timeout: never_ms };
      return super._transactionWithArray({ ...batch, options });
    }
  };

/** @type {(parts: Parts, schema: Schema, model: object) => any} */
function client_class(parts, schema, runtimeDataModel) {
  const Client = parts.runtime.getPrismaClient({
    clientVersion: parts.client_version,
    activeProvider: 'postgresql',
    previewFeatures: schema.preview_features,
    inlineSchema: schema.text,
    runtimeDataModel,
    // With this empty graph, a plan holds its arguments. The full one takes seconds to derive.
    parameterizationSchema: { strings: [], graph: 'AAAA' },
    compilerWasm: shared_compiler(parts),
  });
  const rethrow = (/** @type {unknown} */ error) => throw_as_before(parts, error);
  const Base = schema.version < 7 ? with_removed_features(Client, rethrow) : Client;
  return class PrismaClient extends Base {
    /** @param {Record<string, unknown>} [options] */
    constructor({ log, transactionOptions, omit, comments } = {}) {
      const options = Object.entries({ log, transactionOptions, omit, comments });
      super({
        ...Object.fromEntries(options.filter(([, value]) => value)),
        adapter: new_adapter(parts),
        errorFormat: 'minimal', // any other format reads the caller's source file
      });
    }

    /** @type {(work: any, options?: object) => unknown} The commit belongs to this call. */
    $transaction(work, options) {
      const isolated = (/** @type {unknown} */ client) =>
        causes.run({ ...causes.getStore() }, work, client);
      return super.$transaction(typeof work === 'function' ? isolated : work, options);
    }

    /** @param {Request} request */
    _request(request) {
      if (request.args?.cacheStrategy)
        host.request?.report.assumptions.push("Accelerate's cache never returns a stale result");
      return super._request(request);
    }
  };
}

/** @type {(names: string[]) => Record<string, string>} */
const enumeration = (names) => Object.freeze(Object.fromEntries(names.map((name) => [name, name])));
/** @type {(list: { name: string }[]) => Record<string, string>} */
const names_of = (list) => enumeration(list.map(({ name }) => name));

/** @param {Parts} parts */
function read_schema({ runtime, schema_json }) {
  /** @type {Schema} */
  const schema = JSON.parse(schema_json);
  const { models, enums } = schema.datamodel;
  const field_enums = models.map(({ name, fields }) => [
    `${name[0].toUpperCase()}${name.slice(1)}ScalarFieldEnum`,
    names_of(fields.filter((/** @type {any} */ field) => field.kind !== 'object')),
  ]);
  const isolation_levels = ['ReadUncommitted', 'ReadCommitted', 'RepeatableRead', 'Serializable'];
  return {
    schema,
    data_model: runtime.dmmfToRuntimeDataModel(schema.datamodel),
    $Enums: Object.freeze(Object.fromEntries(enums.map((one) => [one.name, names_of(one.values)]))),
    constants: {
      ...Object.fromEntries(field_enums),
      ModelName: names_of(models),
      TransactionIsolationLevel: enumeration(isolation_levels),
      SortOrder: enumeration(['asc', 'desc']),
      NullsOrder: enumeration(['first', 'last']),
      QueryMode: enumeration(['default', 'insensitive']),
      RelationLoadStrategy: enumeration(['query', 'join']),
    },
  };
}

/** @type {(parts: Parts) => object} One module serves for all entry points of a generated client. */
export function prisma_module(parts) {
  const { runtime } = parts;
  const { schema, data_model, $Enums, constants } = shared.getOrInsertComputed(
    'prisma schema',
    () => read_schema(parts),
  );
  const { DbNull, JsonNull, AnyNull } = runtime;
  const Prisma = {
    ...runtime,
    ...runtime.Extensions,
    ...constants,
    sql: runtime.sqltag,
    validator: runtime.Public.validator,
    prismaVersion: { client: parts.client_version, engine: '' },
    JsonNullValueInput: { JsonNull },
    NullableJsonNullValueInput: { DbNull, JsonNull },
    JsonNullValueFilter: { DbNull, JsonNull, AnyNull },
  };
  runtime.defineDmmfProperty(Prisma, data_model);
  const PrismaClient = client_class(parts, schema, data_model);
  return { ...Prisma, ...$Enums, $Enums, Prisma, PrismaClient };
}
