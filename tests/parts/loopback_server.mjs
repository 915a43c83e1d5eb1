// What the comparisons with Redis and etcd share: a private server that listens on loopback and
// keeps its files in a temporary folder, and seeded programs for the part and the server.
/* global given, log, outcome */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { reboot, simulate } from './harness.mjs';

export const is_long_run = process.env.NETSPLIT_LONG === '1';
export const minute_ms = 60_000;
export const hour_ms = 60 * minute_ms;

export const find_program = (name) =>
  process.env.PATH.split(delimiter).map((folder) => join(folder, name)).find(existsSync);

async function free_ports(count) {
  const listeners = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(listeners.map((listener) => once(listener, 'listening')));
  const ports = listeners.map((listener) => listener.address().port);
  await Promise.all(listeners.map((listener) => once(listener.close(), 'close')));
  return ports;
}

export class LoopbackServer {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-server-'));

  // `options_for(ports)` returns the command line, and `ready` matches the server's output once it listens.
  constructor({ program, port_count, options_for, ready }) {
    Object.assign(this, { program, port_count, options_for, ready });
    process.on('exit', () => {
      this.process?.kill('SIGKILL');
      rmSync(this.folder, { recursive: true, force: true });
    });
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
  }

  // Another process can take a free port first. The server then exits without reporting that it is
  // ready, so a test never connects to that other process.
  async start() {
    let output = '';
    for (let attempt = 0; attempt < 5; ++attempt) {
      this.ports = await free_ports(this.port_count);
      // Variables such as ETCD_LISTEN_CLIENT_URLS would configure the server.
      this.process = spawn(this.program, this.options_for(this.ports), { cwd: this.folder, env: {} });
      this.closed = once(this.process, 'close');
      output = '';
      const listens = new Promise((resolve) => {
        for (const stream of [this.process.stdout, this.process.stderr])
          stream.on('data', (text) => { if (this.ready.test(output += text)) resolve(true); });
      });
      if (await Promise.race([listens, this.closed.then(() => false)])) return;
    }
    assert.fail(`${this.program} did not start:\n${output}`);
  }

  async kill() {
    this.process?.kill('SIGKILL');
    await this.closed;
  }
}

// Returns a function that picks one of its arguments. The generator is Park and Miller's.
export function picker(seed) {
  let state = seed * 7919;
  return (...choices) => {
    state = state * 48_271 % 2_147_483_647;
    return choices[Math.floor(state / 2_147_483_647 * choices.length)];
  };
}

// Runs the steps on the node `part`, and returns their results. A step is ["wait", ms], ["crash"], or
// a method with its arguments, in which { result: i } stands for the result of step i.
// Each step takes one simulated second, so expiries must lie minutes away from the ends of waits.
export function run_on_part(nodes, steps) {
  let now_ms = 0;
  const starts_ms = steps.map(([method, wait_ms]) => now_ms += 1000 + (method === 'wait' ? wait_ms : 0));
  return simulate({
    nodes,
    given: { steps, starts_ms },
    script: steps.flatMap(([method], i) => method === 'crash' ? reboot('part', starts_ms[i]) : []),
    until: `${now_ms + 1000}ms`,
    drive: async ({ part }, ctx) => {
      const results = [];
      const start_us = ctx.clock();
      for (const [i, [method, ...values]] of given.steps.entries()) {
        await ctx.sleep(start_us + given.starts_ms[i] * 1000 - ctx.clock());
        const resolved = values.map((value) => value?.result === undefined ? value : results[value.result]);
        results.push(['wait', 'crash'].includes(method) ? null : await outcome(part[method](...resolved)));
        log(results[i]);
      }
    },
  }).log;
}

// Pairs each step with its result, so that the difference in a failed test shows the step.
export const transcript = (steps, results) => steps.map((step, i) => JSON.stringify([i, ...step, '->', results[i]]));
