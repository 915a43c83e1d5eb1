// Finds the installed programs of a server, and runs them in a private temporary folder. A shell
// waits for this process to end in any way, and then stops the programs and removes the folder.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { InputError, is_file } from '../project/input.mjs';

const install_commands = {
  PostgreSQL: { apt: 'sudo apt install postgresql', brew: 'brew install postgresql@17' },
  Redis: { apt: 'sudo apt install redis-server', brew: 'brew install redis' },
};
const start_ms_max = 30_000;

// Each line of the input is a signal and a process. The folder is the script's name.
const cleanup_script =
  'signals=$(cat); echo "$signals" | while read -r line; do kill $line; done; ' +
  'for delay in 0.2 1 1 1 1; do sleep $delay; rm -rf "$0" && break; done';

/** Debian and Homebrew keep PostgreSQL's programs off the PATH. The newest version comes first. */
const versioned_folders = () =>
  ['/usr/lib/postgresql', '/opt/homebrew/opt', '/usr/local/opt'].filter(existsSync).flatMap((top) =>
    readdirSync(top)
      .filter((name) => /^(postgresql@)?\d+$/.test(name))
      .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
      .map((name) => join(top, name, 'bin')),
  );

/** @type {(names: string[], what: keyof typeof install_commands, is_usable?: (path: string) => boolean) => string} */
export function find_program(names, what, is_usable = () => true) {
  const { NETSPLIT_SERVERS, PATH = '' } = process.env;
  const folders = NETSPLIT_SERVERS?.split(delimiter) ?? [
    ...PATH.split(delimiter),
    ...versioned_folders(),
  ];
  const found = folders
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find((path) => is_file(path) && is_usable(path));
  if (found) return found;
  const command = install_commands[what][process.platform === 'darwin' ? 'brew' : 'apt'];
  throw new InputError(
    `the handler uses ${what}, whose server is not installed; install it with: ${command}`,
  );
}

/** PostgreSQL refuses to run as root, and no server needs root's rights. */
function server_user() {
  if (process.getuid?.() !== 0) return undefined;
  const [uid, gid] = ['-u', '-g'].map((option) => Number(execFileSync('id', [option, 'nobody'])));
  return { uid, gid };
}

export class Server {
  #user = server_user(); // Ctrl-C can make this throw, so it comes before the folder
  // TMPDIR may be too long for the address of a socket, or closed to the user "nobody".
  folder = mkdtempSync('/tmp/netsplit-server-');
  #cleanup = spawn('/bin/sh', ['-c', cleanup_script, this.folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  #log = '';
  #has_ended = false;

  constructor() {
    if (this.#user) chownSync(this.folder, this.#user.uid, this.#user.gid);
  }

  /** Ctrl-C can end the shell while it starts. This program then ends here, before the folder has files. */
  static async create() {
    const server = new Server();
    const remove = () => rmdirSync(server.folder);
    process.once('exit', remove);
    await setImmediate();
    await setImmediate(); // Node.js handles its signals between two of these
    process.off('exit', remove);
    return server;
  }

  /** @type {(program: string, args: string[], ...pipes: any[]) => import('node:child_process').ChildProcess} */
  #spawn(program, args, ...pipes) {
    const child = spawn(program, args, {
      ...this.#user,
      cwd: this.folder,
      env: { PATH: process.env.PATH, LC_ALL: 'C', TZ: 'UTC' },
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe', ...pipes],
    });
    const note = (/** @type {unknown} */ text) => (this.#log = `${this.#log}${text}`.slice(-500));
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', note);
    return child.on('error', note);
  }

  #failure() {
    const last_lines = this.#log.trim().split('\n').slice(-3).join(' ');
    return new InputError(`a private server cannot be started: ${last_lines}`);
  }

  /** @type {(program: string, args: string[]) => Promise<void>} Runs a program to its end. */
  async run(program, args) {
    // The program inherits the shell's pipe, so the cleanup cannot begin while it writes files.
    const child = this.#spawn(program, args, this.#cleanup.stdin);
    const [status] = await once(child, 'close').catch(() => [1]);
    if (status !== 0) throw this.#failure();
  }

  /** @type {(program: string, args: string[], stop_signal?: string) => void} */
  start(program, args, stop_signal = 'KILL') {
    const child = this.#spawn(program, args).on('close', () => (this.#has_ended = true));
    if (child.pid !== undefined) this.signal_at_end(stop_signal, child.pid);
  }

  /** @type {(signal: string, pid: number) => void} */
  signal_at_end(signal, pid) {
    this.#cleanup.stdin.write(`-${signal} ${pid}\n`);
  }

  /** @type {<T>(connect: () => Promise<T>) => Promise<T>} Retries until the server accepts. */
  async connected(connect) {
    for (const deadline = Date.now() + start_ms_max; ; await sleep(5)) {
      try {
        return await connect();
      } catch {
        if (this.#has_ended || Date.now() > deadline) throw this.#failure();
      }
    }
  }

  stop() {
    this.#cleanup.stdin.destroy();
  }
}
