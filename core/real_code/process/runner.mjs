// The program of the handler process. It evaluates the project's bundle once for each simulated
// process, and returns the commands with which that process responds to its last event.
//
// The state of a simulated process is the list of its events, and a heap is only a cache of that
// state. All heaps share one realm, so that they can share compiled code and Node's own classes.
// process.js is the other side of this interface.

import { AsyncLocalStorage } from 'node:async_hooks';
import { readSync, writeSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setImmediate } from 'node:timers';
import { compileFunction } from 'node:vm';

/**
 * @typedef {object} EntryPoints
 * @property {(event: string) => void} receive
 * @property {() => string} finish  returns the commands since the last event
 * @property {(error: unknown) => void} uncaught
 * @property {() => boolean} is_waiting  for another event
 * @property {() => void} dispose
 */
/** @typedef {[owner: object, key: string | symbol, value: PropertyDescriptor | undefined]} Change */
/** @typedef {{ entry_points: EntryPoints, changes: Change[] }} Heap */
/**
 * @typedef {object} State  a node in the tree of all lists of events
 * @property {Map<number, State>} next  by the number of an event
 * @property {string} [commands]  with which the process has responded to the last event
 */

// An import would open process.stdin, after which reads no longer block.
const { process } = globalThis;
const heaps_max = 60;
const require = createRequire(import.meta.url);
const chunk = Buffer.alloc(1 << 20);
let input = Buffer.alloc(0);

/** Blocking here leaves the event loop to the handler. */
function read_line() {
  let end = input.indexOf('\n');
  while (end < 0) {
    const size = readSync(0, chunk);
    if (size === 0) process.exit();
    const searched = input.length;
    input = Buffer.concat([input, chunk.subarray(0, size)]);
    end = input.indexOf('\n', searched);
  }
  const line = input.toString('utf8', 0, end);
  input = input.subarray(end + 1);
  return JSON.parse(line);
}

/** @param {string} line */
function write_line(line) {
  const bytes = Buffer.from(`${line}\n`);
  for (let done = 0; done < bytes.length;) done += writeSync(1, bytes, done);
}

// The bundle gets none of these modules, but Node's permission model does not cover the network.
function disable_network() {
  const refuse = () => {
    throw new Error('Netsplit allows no real connection');
  };
  const [net, dgram, dns] = ['net', 'dgram', 'dns'].map((name) => require(name));
  net.Socket.prototype.connect = net.Server.prototype.listen = refuse;
  dgram.Socket.prototype.bind = dns.lookup = dns.promises.lookup = refuse;
}

// These getters load their modules, which must see the real globals.
void [Request, AbortSignal, TextEncoder, structuredClone];

/** The objects that the runtime or a project may change, and their properties before any change. */
const originals = [globalThis, Math, Date, Date.prototype, Error, BigInt.prototype, AbortSignal]
  .concat(/** @type {any} */ (Intl.DateTimeFormat.prototype))
  .map((owner) => ({
    owner,
    properties: /** @type {any} */ (Object.getOwnPropertyDescriptors(owner)),
  }));

/** @type {(change: Change) => void} */
function apply([owner, key, value]) {
  if (value) Reflect.defineProperty(owner, key, value);
  else Reflect.deleteProperty(owner, key);
}

/** Restores the globals, and returns what the active heap had changed in them. */
function undo_changes() {
  /** @type {Change[]} */
  const changes = [];
  for (const { owner, properties } of originals) {
    for (const key of Reflect.ownKeys(owner)) {
      const value = Reflect.getOwnPropertyDescriptor(owner, key);
      const original = Object.hasOwn(properties, key) ? properties[key] : undefined;
      if (original && Object.is(value?.value, original.value) && value?.get === original.get)
        continue;
      changes.push([owner, key, value]);
      apply([owner, key, original]);
    }
  }
  return changes;
}

/** @type {Heap | undefined} The heap whose globals are in place. */
let active;
/** @type {Map<State, Heap>} The least recently used one is first. */
const heaps = new Map();
/** @type {State} */
const initial_state = { next: new Map() };
/** @type {string[]} By the number of the event. */
const event_texts = [];

/** @type {(events: number[]) => State[]} The state after each of these events. */
function states_after(events) {
  let state = initial_state;
  return events.map((event) => {
    const next = state.next.get(event) ?? { next: new Map() };
    state.next.set(event, next);
    state = next;
    return next;
  });
}

/** @param {Heap} [heap] */
function activate(heap) {
  if (heap === active) return;
  if (active) active.changes = undo_changes();
  heap?.changes.forEach(apply);
  active = heap;
}

/** Node.js emits this event when it has no work left, not even in its thread pool. */
const idle = () =>
  new Promise((resolve) => process.once('beforeExit', () => setImmediate(resolve)));

/** @type {(question: { new_texts: string[], events: number[] }, evaluate: () => EntryPoints) => Promise<string>} */
async function respond({ new_texts, events }, evaluate) {
  for (const text of new_texts) event_texts.push(text);
  const states = states_after(events);
  let next = events.length - 1;
  while (next > 0 && !heaps.has(states[next - 1])) next -= 1;
  let heap = heaps.get(states[next - 1]);
  heaps.delete(states[next - 1]);
  activate(heap);
  active = heap ??= { entry_points: evaluate(), changes: [] };
  let commands = '';
  for (; next < events.length; ++next) {
    heap.entry_points.receive(event_texts[events[next]]);
    await idle();
    commands = heap.entry_points.finish();
    // Every verdict rests on this: a replay does exactly what the first execution did.
    const first_commands = (states[next].commands ??= commands);
    if (commands !== first_commands) return JSON.stringify({ first_commands, commands });
  }
  if (heap.entry_points.is_waiting()) heaps.set(states[next - 1], heap);
  else heap.entry_points.dispose();
  if (heaps.size > heaps_max) {
    const [[key, oldest]] = heaps;
    oldest.entry_points.dispose();
    heaps.delete(key);
  }
  return commands;
}

async function main() {
  disable_network();
  write_line(''); // the folder of this file may now be removed
  const { code, assets } = read_line();
  const bundle = compileFunction(code, ['netsplitRunner', 'netsplitShared'], {
    filename: 'process.js',
  });
  const shared = new Map(
    Object.keys(assets).map((name) => [name, Buffer.from(assets[name], 'base64')]),
  );
  const runner = {
    require,
    process,
    data: read_line(),
    context: new AsyncLocalStorage(),
    /** @param {unknown} question */
    ask(question) {
      write_line(JSON.stringify({ question }));
      return read_line();
    },
  };
  // A framework logs such an error, and keeps the process running.
  for (const name of ['uncaughtException', 'unhandledRejection'])
    process.on(name, (error) => active?.entry_points.uncaught(error));
  for (;;) write_line(await respond(read_line(), () => bundle(runner, shared)));
}

main().catch((error) => {
  writeSync(2, `${error}\n`);
  process.exit(1);
});
