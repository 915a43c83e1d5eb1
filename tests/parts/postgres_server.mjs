// A private PostgreSQL server in a temporary folder, which listens only on a socket in that folder.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';

// Returns the folder of the server's programs. Debian keeps them off PATH.
export function find_postgres() {
  const debian = '/usr/lib/postgresql';
  const versions = existsSync(debian) ? readdirSync(debian) : [];
  return [...versions.map((version) => join(debian, version, 'bin')), ...process.env.PATH.split(delimiter)]
    .find((folder) => ['initdb', 'postgres', 'psql'].every((name) => existsSync(join(folder, name))));
}

// Variables such as PGHOSTADDR would lead psql to another server.
const env = { PATH: process.env.PATH, LC_ALL: 'C' };

class Session {
  busy = false;

  constructor(psql, options) {
    this.process = spawn(psql, options, { env, stdio: ['pipe', 'pipe', 'ignore'] });
    this.closed = once(this.process, 'close');
    this.lines = createInterface({ input: this.process.stdout })[Symbol.asyncIterator]();
  }

  // Returns the SQLSTATE, the number of rows and the printed lines.
  async run(sql) {
    assert.ok(!this.busy, `the session still waits, and cannot run ${sql}`);
    this.busy = true;
    this.process.stdin.write(`${sql};\n\\echo done :SQLSTATE :ROW_COUNT\n`);
    for (const lines = []; ;) {
      const { value: line, done } = await this.lines.next();
      assert.ok(!done, `psql ended during ${sql}`);
      const [word, state, count] = line.split(' ');
      if (word === 'done') {
        this.busy = false;
        return { state, count: Number(count), lines };
      }
      lines.push(line);
    }
  }

  async expect(sql) {
    const response = await this.run(sql);
    assert.equal(response.state, '00000', sql);
    return response;
  }
}

// Returns when every session is idle, or waits for a lock that an idle session must release first.
// The locks are not read atomically, so two successive readings must agree.
async function settle(monitor, sessions) {
  const busy_pids = () => sessions.filter(({ busy }) => busy).map(({ pid }) => pid);
  const deadline = Date.now() + 20_000;
  for (let previous; busy_pids().length > 0;) {
    assert.ok(Date.now() < deadline, 'a statement neither returns nor waits for a lock');
    const pids = busy_pids();
    const { lines: [reading] } = await monitor.expect(
      `SELECT json_object_agg(pid, pg_blocking_pids(pid))::jsonb FROM unnest(ARRAY[${pids}]) AS pid`);
    const blockers = JSON.parse(reading);
    const is_stuck = (pid, path = []) => !path.includes(pid) && blockers[pid].length > 0 &&
      blockers[pid].every((other) => !pids.includes(other) || is_stuck(other, [...path, pid]));
    if (reading === previous && busy_pids().length === pids.length && pids.every((pid) => is_stuck(pid))) return;
    previous = reading;
  }
}

export async function start_postgres(programs, session_count) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-pg-'));
  const data = join(folder, 'data');
  const as_owner = { env, cwd: folder };
  const connections = [];
  let server, closed;
  const stop = async () => {
    for (const { process } of connections) process.kill();
    server?.kill('SIGQUIT');
    await Promise.all([closed, ...connections.map((connection) => connection.closed)]);
    rmSync(folder, { recursive: true, force: true });
  };

  try {
    if (process.getuid() === 0) {  // PostgreSQL refuses to run as root
      [as_owner.uid, as_owner.gid] = ['-u', '-g'].map((flag) => Number(execFileSync('id', [flag, 'nobody'])));
      chownSync(folder, as_owner.uid, as_owner.gid);
    }
    execFileSync(join(programs, 'initdb'), ['-D', data, '-U', 'test', '-A', 'trust', '--no-sync'], as_owner);
    const settings = ['listen_addresses=', `unix_socket_directories=${folder}`, 'fsync=off', 'autovacuum=off',
      'deadlock_timeout=20ms', 'enable_seqscan=off', 'enable_bitmapscan=off', 'jit=off'];
    server = spawn(join(programs, 'postgres'), ['-D', data, ...settings.flatMap((one) => ['-c', one])],
      { ...as_owner, stdio: 'ignore' });
    closed = once(server, 'close');
    process.on('exit', () => server.kill('SIGQUIT'));

    const psql = join(programs, 'psql');
    const options = ['-XAt', '-h', folder, '-U', 'test', '-d', 'postgres'];
    for (const deadline = Date.now() + 30_000; spawnSync(psql, [...options, '-c', ''], { env }).status !== 0;) {
      assert.ok(server.exitCode === null && Date.now() < deadline, 'PostgreSQL did not start');
      await setTimeout(50);
    }
    while (connections.length <= session_count) connections.push(new Session(psql, options));
    for (const one of connections) one.pid = Number((await one.expect('SELECT pg_backend_pid()')).lines[0]);
  } catch (error) {
    await stop();
    throw error;
  }
  const [monitor, ...sessions] = connections;
  return { folder, monitor, sessions, settle: () => settle(monitor, sessions), stop };
}
