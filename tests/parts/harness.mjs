// Runs small designs with the program that NETSPLIT names. The functions that a test passes here
// become the design's source text, so they cannot use the test's variables, except through `given`.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));
export const folder = mkdtempSync(join(tmpdir(), 'netsplit-parts-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

const program = process.env.NETSPLIT ?? join(root, 'build/dev/netsplit');
const design_file = join(folder, 'design.js');
const trace_file = join(folder, 'trace.jsonl');

const prelude = `
import { Api, Cache, Client, Database, Email, Locks, ObjectStore, Part, Payments, Queue, Topic,
  agree, atMostOnce, design, exactlyOnce, neverNegative, requester } from "netsplit/parts";
const log = (value) => console.log(JSON.stringify(value ?? null));
const outcome = (promise) => promise.catch((failure) => {
  if (!(failure instanceof Failure)) throw failure;
  return (failure.unknown ? "unknown: " : "failed: ") + failure.code;
});`;

// nodes     () => the nodes of the design
// drive     async (parts, ctx) => …, which the additional service `driver` runs when it starts
// inspect   (parts) => a value, which is computed at the end of the run
// always, eventually   () => the properties
// source    further text of the design
// The other keys are options of design().
function write_design({ nodes, drive, inspect, always, eventually, given, source = '', ...options }) {
  const driver = `driver: class Driver {
    async start(ctx) { await (${drive})(ctx.parts, ctx); log("driver finished"); }
  }`;
  writeFileSync(design_file, `${prelude}
${source}
const given = ${JSON.stringify(given)};
export const scenario = design({ ...(${nodes})(), ${drive ? driver : ''} }, ${JSON.stringify(options)});
export const always = ${always ? `(${always})()` : '{}'};
export const eventually = {
  ${eventually ? `...(${eventually})(),` : ''}
  ${inspect ? `inspected: ({ parts }) => JSON.stringify((${inspect})(parts)),` : ''}
};`);
}

export function run_program(...words) {
  const result = spawnSync(program, words,
    { encoding: 'utf8', timeout: 120_000, killSignal: 'SIGKILL', maxBuffer: 1 << 26 });
  assert.ifError(result.error);
  return result;
}

export function netsplit(command, description, ...options) {
  write_design(description);
  return run_program(command, design_file, ...options);
}

function report_of(command, description, ...options) {
  const { stdout, stderr, status } = netsplit(command, description, '--json', ...options);
  assert.ok(status === 0 || status === 1, `exit status ${status}: ${stderr}`);
  return JSON.parse(stdout);
}

// The witness of each violated property, by the property's name.
const violations_of = ({ properties }) => Object.fromEntries(properties
  .filter(({ standing }) => standing === 'violated').map(({ name, why }) => [name, why]));

// Returns the logged values (`log`), the same with their node and time in ms (`entries`), the
// result of `inspect` (`state`), the events, the violations and the warnings.
export function simulate({ seed = 1, ...description }) {
  const report = report_of('run', { until: '10min', ...description },
    '--seed', String(seed), '--trace', trace_file);
  const { no_fault, inspected, ...violations } = violations_of(report);
  assert.equal(no_fault, undefined);
  const events = readFileSync(trace_file, 'utf8').trim().split('\n').map((line) => JSON.parse(line));
  const printed = events.flatMap(({ output, node, at_us }) => (output?.trim().split('\n') ?? [])
    .map((line) => ({ node, ms: at_us / 1000, value: JSON.parse(line) })));
  const entries = printed.filter(({ value }) => value !== 'driver finished');
  if (description.drive) assert.equal(printed.length, entries.length + 1, 'the driver must finish');
  const log = entries.map(({ value }) => value);
  const state = inspected && JSON.parse(inspected);
  return { log, entries, state, events, violations, warnings: report.warnings ?? [] };
}

// Asserts that the design is refused, or that its run reports a mistake, with this message.
export function assert_mistake(description, message) {
  const { stdout, stderr, status } = netsplit('run', description, '--quiet');
  assert.notEqual(status, 0, stdout);
  assert.match(`${stderr}${stdout}`.replace(/\s+/g, ' '), message);
}

export const scenario_of = (description) => report_of('show', description);

// The different results of `run` for the seeds 1 to `seeds`, as sorted JSON texts.
export const outcomes = (seeds, run) =>
  [...new Set(Array.from({ length: seeds }, (unused, i) => JSON.stringify(run(i + 1))))].sort();

// A schedule that crashes a node for 100 ms.
export const reboot = (node, ms) =>
  [{ at: `${ms}ms`, crash: node }, { at: `${ms + 100}ms`, restart: node }];
