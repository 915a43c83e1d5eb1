// Answers the simulator's questions about one project: what its process does after some events, and
// what its PostgreSQL and its Redis do with a statement. Large values travel as hashes.

import { HandlerProcess } from '../process/handler_process.mjs';
import { read_catalog } from '../servers/catalog.mjs';
import { Contents } from '../servers/contents.mjs';
import { PostgresSteps } from '../servers/postgres_steps.mjs';
import { start_redis } from '../servers/redis_server.mjs';
import { create_schema } from '../servers/schema.mjs';
import { insert_rows } from '../test_file/initial_rows.mjs';
import { InputError } from './input.mjs';

/** @typedef {import('../servers/postgres_server.mjs').Postgres} Postgres */
/** @typedef {import('./prisma_schema.mjs').Schema} PrismaSchema */
/**
 * @typedef {object} Database  of a test
 * @property {string} route
 * @property {string | string[]} [path]  from the option schema
 * @property {PrismaSchema | null} prisma_schema
 * @property {boolean} uses_supabase
 * @property {Record<string, unknown>} rows
 * @property {string[]} users  the ids of the signed-in users
 */

const answer_s_max = 60;

export class ProjectHost {
  contents = new Contents();
  /** @type {string[]} These must be masked in every answer. */
  secrets = [];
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
    return { catalog, files, assumptions, version, initial: await this.#postgres.start() };
  }

  /** @type {(entries: Record<string, string>) => Promise<string>} Returns the initial state. */
  async add_redis(entries) {
    this.#redis = await start_redis(this.contents, entries);
    return this.#redis.initial;
  }

  /**
   * @param {object} data  the module "netsplit:data"
   * @param {(question: any) => Promise<unknown>} [answer]  by default, it describes a statement
   */
  configure(data, answer = async (statement) => this.#postgres?.describe(statement)) {
    this.process.configure(data, (question) => this.#in_turn('postgres', () => answer(question)));
  }

  /** @type {<T>(program: string, task: () => Promise<T>) => Promise<T>} The programs run side by side. */
  #in_turn(program, task) {
    const result = (this.#queues.get(program) ?? Promise.resolve()).then(task);
    this.#queues.set(
      program,
      result.catch(() => {}),
    );
    return result;
  }

  /** @param {Record<string, any>[]} events */
  async #commands_after(events) {
    /** @param {Record<string, any>} event */
    const text_of = ({ result, ...event }) =>
      JSON.stringify({
        ...event,
        result: result?._payload ? this.contents.get(result._payload) : result,
      });
    return (await this.process.respond(events, text_of)).map(({ payload, ...command }) =>
      payload
        ? { ...command, fields: { ...command.fields, _payload: this.contents.add(payload) } }
        : command,
    );
  }

  /** @type {(program: string, question: any) => Promise<any>} */
  async answer(program, question) {
    if (program === 'process') return this.#in_turn(program, () => this.#commands_after(question));
    /** @type {NodeJS.Timeout | undefined} */
    let timer;
    const timeout = new Promise((resolve, reject) => {
      const error = () =>
        new InputError(`a statement has run for ${answer_s_max} s; look for an endless loop`);
      timer = setTimeout(() => reject(error()), 1000 * answer_s_max);
    });
    const server = program === 'redis' ? this.#redis : this.#postgres;
    return Promise.race([
      this.#in_turn(program, async () => server?.answer(question)),
      timeout,
    ]).finally(() => clearTimeout(timer));
  }
}
