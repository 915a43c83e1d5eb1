// Starts a private PostgreSQL that listens only on a Unix socket, and keeps nothing.

import { readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { InputError, is_file } from '../project/input.mjs';
import { find_program, Server } from './programs.mjs';
import { load_sql_parser } from './sql_text.mjs';

/**
 * The part of a client of the package pg that is used here.
 * @typedef {object} Client
 * @property {(sql: any, values?: unknown[]) => Promise<any>} query
 * @property {() => Promise<void>} end
 * @property {(event: string, listener: (message: any) => void) => Client} on
 * @property {(text: string) => string} escapeLiteral
 * @property {(text: string) => string} escapeIdentifier
 * @property {number} processID
 * @property {any} connection
 */
/**
 * @typedef {object} Postgres
 * @property {Client} admin  the superuser
 * @property {(user?: string) => Promise<Client>} connect  by default as the owner of the database
 * @property {() => void} stop
 */

const version_min = 14;

const settings = {
  listen_addresses: '',
  fsync: 'off',
  synchronous_commit: 'off',
  full_page_writes: 'off',
  wal_level: 'minimal',
  max_wal_senders: 0,
  max_wal_size: '64MB',
  shared_buffers: '32MB',
  temp_file_limit: '128MB', // an endless query must not fill the disk
  dynamic_shared_memory_type: 'mmap',
  // Nothing may depend on real time, or on work in the background.
  autovacuum: 'off',
  max_parallel_workers_per_gather: 0,
  synchronize_seqscans: 'off',
  deadlock_timeout: '1h',
  jit: 'off',
  track_counts: 'off',
  timezone: 'UTC',
  log_min_messages: 'fatal',
};

/** @param {string} initdb  Homebrew's libpq has that program, but no server. */
const server_beside = (initdb) => join(dirname(realpathSync(initdb)), 'postgres');

/** @type {(tools: import('../project/tools.mjs').Tools) => Promise<Postgres>} */
export async function start_postgres(tools) {
  const initdb = find_program(['initdb'], 'PostgreSQL', (path) => is_file(server_beside(path)));
  const server = await Server.create();
  const data = join(server.folder, 'data');
  const letters = process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8';
  const initialised = server.run(initdb, [
    ...[data, '--username=netsplit', '--auth=trust', '--no-sync', '--wal-segsize=1'],
    ...['--encoding=UTF8', '--locale=C', `--lc-ctype=${letters}`],
  ]);
  const { Client } = tools.require('pg');
  /** @type {Postgres['connect']} */
  const connect = async (user = 'postgres') => {
    // The client would take whatever is left out from the environment.
    const address = { host: server.folder, port: 5432, database: 'postgres', ssl: false };
    const client = new Client({ ...address, user, password: 'none', options: ' ' });
    await client.on('error', () => {}).connect();
    server.signal_at_end('CONT', client.processID); // a stopped process cannot end
    return client;
  };
  try {
    await Promise.all([initialised, load_sql_parser(tools)]);
    const version = parseInt(readFileSync(join(data, 'PG_VERSION'), 'utf8'));
    if (version < version_min)
      throw new InputError(`${initdb} is PostgreSQL ${version}: expected ${version_min} or newer`);
    const options = Object.entries(settings).map(([name, value]) => `--${name}=${value}`);
    server.start(server_beside(initdb), ['-D', data, '-k', server.folder, ...options], 'QUIT');
    const admin = await server.connected(() => connect('netsplit'));
    await admin.query(readFileSync(new URL('prelude.sql', import.meta.url), 'utf8'));
    await admin.query('SET seed TO 0');
    return { admin, connect, stop: () => server.stop() };
  } catch (error) {
    server.stop();
    throw error;
  }
}
