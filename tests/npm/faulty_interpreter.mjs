// Runs the installed package with a fault injected into its instances of the interpreter module.
//
//   node faulty_interpreter.mjs PACKAGE_FOLDER FAULT ARGUMENT...

import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';

const [folder, fault] = process.argv.splice(2, 2);
const wasm = Reflect.get(globalThis, 'WebAssembly');
const { Instance } = wasm;
const send = 12;  // the first byte of that callback (core/script/wire/wire.h)
const overflow = () => overflow() + 1;
let instance_count = 0;

// The module's other imports must have no effect, whatever their arguments are.
function check_imports(compiled, imports, memory) {
  const allowed = /^(engine\.(answer|call|take)|env\.emscripten_notify_memory_growth|wasi_snapshot_preview1\.\w+)$/;
  const before = Buffer.from(memory());
  for (const { module, name, kind } of wasm.Module.imports(compiled)) {
    assert.match(`${module}.${name}`, allowed);
    assert.equal(kind, 'function');
    if (module !== 'engine') assert.equal(imports[module][name](1, 1024, 1, 2048), name === 'fd_write' ? 8 : 0, name);
  }
  assert.ok(before.equals(memory()), 'an import wrote to the memory');
}

wasm.Instance = function (compiled, imports) {
  const memory = () => new Uint8Array(exports.memory.buffer);
  const { answer, call } = imports.engine;
  imports.engine.answer = (at, size) => {
    if (fault === 'long_list') memory().set([2, 0, 0, 0xff, 0xff, 0x7f], at);  // a declaration with 2 million roles
    if (fault === 'negative_size') return answer(at, -1);
    if (fault === 'stray_callback') call(at, size);
    return answer(at, size);
  };
  imports.engine.call = (at, size) => {
    if (memory()[at] !== send) return call(at, size);
    if (fault === 'trap') throw new wasm.RuntimeError('unreachable');
    if (fault === 'unknown_node') memory()[at + 1] = 100;
    if (fault === 'unknown_callback') memory()[at] = 126;
    return call(at, size);
  };
  const { exports } = new Instance(compiled, imports);
  if (fault === 'none') {
    check_imports(compiled, imports, memory);
    console.error(`instance ${++instance_count}`);
  }
  return { exports };
};

// The stack overflows inside the engine, when it first takes the bytes of a callback.
if (fault === 'overflow') {
  const { instantiate } = wasm;
  wasm.instantiate = (bytes, imports) => {
    const take = imports.env.js_take_from_interpreter;
    imports.env.js_take_from_interpreter = (into) => new Error().stack?.includes('on_callback') ? overflow() : take(into);
    return instantiate(bytes, imports);
  };
}

await import(pathToFileURL(`${folder}/main.mjs`).href);
