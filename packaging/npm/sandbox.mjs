// Sandboxes for code from links (see sandbox.cpp): instances of the page's interpreter module, started by the page's own
// interpreter.js. The code may have taken over its instance, so this file guards the engine against the instance.

import { readFileSync, writeSync } from 'node:fs';
import { compileFunction } from 'node:vm';

/**
 * @typedef {(memory: Uint8Array, at: number, size: number) => number} Call
 * @typedef {{ call: Call }} Interpreter
 * @typedef {{ interpreter?: Interpreter, _interpreter_asks: (size: number) => void }} Engine
 */

const message_bytes_max = 512 << 20;  // all of an instance's memory
const is_size = (/** @type {number} */ size) => size >= 0 && size <= message_bytes_max;

/**
 * @param {string} reason
 * @returns {never}
 */
function give_up(reason) {
  writeSync(2, `netsplit: code from a link or a submission runs in a sandbox, which ${reason}\n`);
  process.exit(2);
}

/**
 * @param {(size: number) => void} on_callback
 * @returns {() => Interpreter} a function that starts a new instance
 */
function load(on_callback) {
  const read = (/** @type {string} */ name) => readFileSync(new URL(`site/${name}`, import.meta.url));
  // Node's type declarations lack WebAssembly.
  const compiled = new (Reflect.get(globalThis, 'WebAssembly').Module)(read('netsplit-interpreter.wasm'));
  const glue = compileFunction(`${read('interpreter.js')}\nreturn start_interpreter;`, ['Module']);
  const start_interpreter = glue({ _interpreter_asks: on_callback });
  return () => start_interpreter(compiled);
}

/** @param {Engine} engine  the command line's Emscripten module */
export function sandboxes_for(engine) {
  /** @type {Map<number, Interpreter>} */
  const instances = new Map();
  let last_id = 0;
  /** @type {(() => Interpreter) | undefined} */
  let start_instance;
  let in_callback = false;

  /** @param {number} size */
  function on_callback(size) {
    if (!is_size(size)) throw new RangeError('invalid size');  // interpreter.js treats this as a trap
    in_callback = true;
    engine._interpreter_asks(size);
    in_callback = false;
  }

  /** @type {(call: Call) => Call} */
  const guarded = (call) => (memory, at, size) => {
    let answer_size = 0;
    try {
      answer_size = call(memory, at, size);
    } catch (error) {
      give_up(`cannot be restarted (${error})`);
    }
    // An instance can use up the stack and then call back. The overflow unwinds the engine in the middle of an update.
    if (in_callback) give_up('failed while it was calling the simulator');
    return is_size(answer_size) ? answer_size : 0;
  };

  return {
    start() {
      try {
        const instance = (start_instance ??= load(on_callback))();
        instances.set(++last_id, { ...instance, call: guarded(instance.call) });
      } catch (error) {
        give_up(`cannot be started (${error}); reinstall the package, or set NETSPLIT_TRUST_LINKS=1 if you trust the code`);
      }
      return last_id;
    },
    select: (/** @type {number} */ id) => { engine.interpreter = instances.get(id); },
    stop: (/** @type {number} */ id) => { instances.delete(id); },
  };
}
