// Answers the simulator's questions about one project: what its process does after some events, and
// what its PostgreSQL and its Redis do with a statement. Large values travel as hashes.

import { is_random, sorted } from '../comparison/inputs.mjs';
import { HandlerProcess } from '../process/handler_process.mjs';
import { read_catalog } from '../servers/catalog.mjs';
import { Contents, hash_of } from '../servers/contents.mjs';
import { PostgresSteps } from '../servers/postgres_steps.mjs';
import { start_redis } from '../servers/redis_server.mjs';
import { create_schema } from '../servers/schema.mjs';
import { insert_rows } from '../test_file/initial_rows.mjs';
import { InputError } from './input.mjs';
import { Secrets } from './secrets.mjs';

/** @typedef {import('../servers/postgres_server.mjs').Postgres} Postgres */
/** @typedef {import('./prisma_schema.mjs').Schema} PrismaSchema */
/** @typedef {import('../process/handler_process.mjs').Command} Command */
/**
 * @typedef {object} Database  of a test
 * @property {string} route
 * @property {string | string[]} [path]  from the option schema
 * @property {PrismaSchema | null} prisma_schema
 * @property {boolean} uses_supabase
 * @property {Record<string, unknown>} rows
 * @property {string[]} users  the ids of the signed-in users
 */

export class ProjectHost {
  contents = new Contents();
  secrets = new Secrets();
  clock_offset_ms = 0;
  /** @type {import('../comparison/judge.mjs').Judge | undefined} */
  judge;
  /** @type {import('./watched_calls.mjs').WatchedCalls | undefined} */
  watched;
  /** @type {unknown} After an error, the servers are in an unknown state. */
  failure;
  /** @type {Map<string, Promise<Command[]>>} By the events. */
  #commands = new Map();
  /** @type {Map<string, Promise<any>>} By the question. */
  #redis_answers = new Map();
  /** @type {PostgresSteps | undefined} */
  #postgres;
  /** @type {Awaited<ReturnType<typeof start_redis>> | undefined} */
  #redis;
  /** @type {Map<string, Promise<unknown>>} The latest task of each program. */
  #queues = new Map();

  /** @param {ConstructorParameters<typeof HandlerProcess>} bundle */
  constructor(...bundle) {
    this.process = new HandlerProcess(...bundle);
  }

  /**
   * @param {import('./tools.mjs').Tools} tools
   * @param {Postgres} server  which must be new
   * @param {Database} database
   */
  async add_postgres(tools, server, { rows, users, ...project }) {
    const { files, assumptions } = await create_schema(tools, server, project);
    if (files.length === 0) {
      throw new InputError(
        'the handler uses PostgreSQL, but the project has no SQL migrations: write the schema to a ' +
          `file with "${project.uses_supabase ? 'supabase db dump' : 'pg_dump --schema-only'}", ` +
          'and name that file with the option schema',
      );
    }
    const catalog = await read_catalog(server.admin, project.prisma_schema);
    await insert_rows(server.admin, catalog, rows, { prisma_schema: project.prisma_schema, users });
    this.#postgres = new PostgresSteps(server, catalog, this.contents);
    const version = (await server.admin.query('SHOW server_version')).rows[0].server_version;
    const initial = await this.#postgres.start();
    return {
      catalog,
      files,
      assumptions,
      version,
      initial,
      writes: this.#postgres.writes_of_functions,
    };
  }

  /** @type {(entries: Record<string, string>) => Promise<string>} Returns the initial state. */
  async add_redis(entries) {
    this.#redis = await start_redis(this.contents, entries);
    return this.#redis.initial;
  }

  /**
   * @param {{ clock_offset_ms: number } & Record<string, unknown>} data  the module "netsplit:data"
   * @param {(question: any) => Promise<unknown>} [answer]  by default, it describes a statement
   */
  configure(data, answer = async (statement) => this.#postgres?.describe(statement)) {
    this.clock_offset_ms = data.clock_offset_ms;
    this.process.configure(data, (question) => this.#in_turn('postgres', () => answer(question)));
  }

  /** @type {<T>(program: string, task: () => Promise<T>) => Promise<T>} The programs run side by side. */
  #in_turn(program, task) {
    const result = (this.#queues.get(program) ?? Promise.resolve()).then(() =>
      this.failure ? Promise.reject(this.failure) : task(),
    );
    this.#queues.set(
      program,
      result.catch((error) => (this.failure ??= error)),
    );
    return result;
  }

  /** @type {(record: import('../comparison/inputs.mjs').InputRecord) => string | undefined} */
  #record({ seed, inputs, is_response, rows, keys }) {
    const names = Object.keys(inputs);
    if (names.length === 0) return undefined;
    // What a delivery has written matters only if a random value must survive.
    const written = names.some(is_random) ? { rows, keys } : {};
    return this.contents.add({ seed, inputs: sorted(inputs), is_response, ...written });
  }

  /** @type {(command: Command) => Command} The simulator gets hashes instead of large values. */
  #with_hashes({ payload, origin, ...command }) {
    if (payload) command.fields._payload = this.contents.add(payload);
    if (!origin) return command;
    const _record = this.#record({ ...origin, is_response: 'response' in command || undefined });
    Object.assign(command.response ?? command.fields, _record && { _record });
    return command;
  }

  /** @type {(events: Record<string, any>[]) => Promise<Command[]>} The response to the last event. */
  commands_after(events) {
    /** @param {Record<string, any>} event */
    const text_of = ({ result, inputs, ...event }) =>
      JSON.stringify({
        ...event,
        inputs: inputs && this.contents.get(inputs),
        result: result?._payload ? this.contents.get(result._payload) : result,
      });
    const copy = [...events];
    return this.#commands.getOrInsertComputed(hash_of(copy), () =>
      this.#in_turn('process', async () =>
        (await this.process.respond(copy, text_of)).map((command) => this.#with_hashes(command)),
      ),
    );
  }

  /** @type {<T>(task: (postgres: PostgresSteps) => Promise<T>) => Promise<T>} */
  #with_postgres(task) {
    return this.#in_turn('postgres', () => task(/** @type {PostgresSteps} */ (this.#postgres)));
  }

  /** @type {(question: import('../servers/postgres_steps.mjs').Question) => Promise<import('../servers/postgres_steps.mjs').Step>} */
  async step(question) {
    const step = await this.#with_postgres((postgres) => postgres.answer(question));
    if (!step.committed || !question.payload) return step;
    const { seed, inputs, place } = this.contents.get(question.payload).origin;
    const own = Object.entries((step.reply && this.contents.get(step.reply).inputs) ?? {})
      .filter(([, value]) => value !== undefined)
      .map(([kind, value]) => [`${kind} ${place}`, value]);
    const record = this.#record({
      seed,
      inputs: { ...inputs, ...Object.fromEntries(own) },
      rows: step.committed,
    });
    return { ...step, record };
  }

  /** @type {(data: string) => Promise<import('../comparison/table_rows.js').ChangedTable[]>} */
  changed_tables(data) {
    return this.#with_postgres((postgres) => postgres.answer({ data }));
  }

  /** @param {Record<number, string[]>} rows  the text of each, by the oid of its table */
  async rows_by_table(rows) {
    /** @type {Record<string, Record<string, unknown>[]>} */
    const tables = {};
    for (const [oid, texts] of Object.entries(rows)) {
      await this.#with_postgres(async (postgres) => {
        tables[postgres.data.table(Number(oid)).label] = await postgres.records(Number(oid), texts);
      });
    }
    return tables;
  }

  /** @type {(data: string, table: string) => string | undefined} Nothing if other rows refer to the table. */
  without_rows(data, table) {
    const changed = this.#postgres?.data.without_rows(this.contents.get(data), table);
    return changed && this.contents.add(changed);
  }

  /** @type {(data: string, count: number) => string} */
  with_advanced_sequences(data, count) {
    return this.contents.add(
      this.#postgres?.data.with_advanced_sequences(this.contents.get(data), count),
    );
  }

  /** @type {(question: { state?: string, expire?: string, request?: string }) => Promise<any>} For Redis. */
  execute(question) {
    return this.#redis_answers.getOrInsertComputed(JSON.stringify(question), async () => {
      const step = await this.#in_turn('redis', async () =>
        this.#redis?.answer(/** @type {any} */ (question)),
      );
      const keys =
        /** @type {any} */ (step).changes?.map((/** @type {any} */ { after }) => after) ?? [];
      if (keys.length === 0) return step;
      const { origin } = this.contents.get(String(question.request));
      return {
        ...step,
        record: this.#record({
          ...origin,
          keys: keys.filter((/** @type {any} */ key) => key.type),
        }),
      };
    });
  }

  /** @param {import('../servers/postgres_steps.mjs').Question & { now?: number }} question  `now` is the server's time */
  #at_time({ now, ...question }) {
    if (!now || !question.payload) return question;
    const payload = this.contents.get(question.payload);
    const inputs = { ...payload.inputs };
    for (const name of ['transaction_ms', 'statement_ms'])
      inputs[name] = Math.max(inputs[name], now + this.clock_offset_ms);
    return { ...question, payload: this.contents.add({ ...payload, inputs }) };
  }

  /** @type {(command: Command) => Command[]} */
  #with_remarks(command) {
    if (!command.reached) return [command];
    const { expected = [], reached = [] } = this.watched?.remarks_about(command.reached) ?? {};
    return [
      ...expected.map((text) => ({ remark: 'expected_code', text })),
      ...reached.map((text) => ({ remark: 'reached_code', text })),
    ];
  }

  /** @type {(program: string, question: any) => Promise<any>} A question of the simulator. */
  async answer(program, question) {
    if (program === 'process')
      return (await this.commands_after(question)).flatMap((command) =>
        this.#with_remarks(command),
      );
    if (program === 'redis') return this.execute(question);
    if (program === 'judge')
      return this.#in_turn(program, async () => this.judge?.answer(question));
    if ('state' in question)
      return { ...(await this.step(this.#at_time(question))), committed: undefined };
    const answer = await this.#with_postgres((postgres) => postgres.answer(question));
    return 'table' in question ? answer.map(this.#without_secrets, this) : answer;
  }

  /** @param {Record<string, unknown>} row  A property of the test file must not decide by a mask. */
  #without_secrets(row) {
    const is_secret = (/** @type {unknown} */ value) =>
      this.secrets.masked_json(value) !== JSON.stringify(value);
    return Object.fromEntries(
      Object.entries(row).map(([name, value]) => [
        name,
        is_secret(value) ? { _is_secret: true } : value,
      ]),
    );
  }
}
