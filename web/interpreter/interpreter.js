// Carries bytes between a program of ours (web/interpreter_calls.cpp) and the interpreter of scripts, in the page, a Worker
// or the npm package. The interpreter has a memory of its own and is given nothing else: no clock, no file, no network.
'use strict';

/* exported start_interpreter */
/** @param {WebAssembly.Module} compiled */
function start_interpreter(compiled) {
  let said = new Uint8Array(4096);  // last, by either side
  let said_size = 0;
  const few = 64;  // bytes, which a loop copies sooner than a view of them is made

  /** @type {(memory: Uint8Array, at: number, size: number) => void} */
  function put(memory, at, size) {
    if (size > said.length) said = new Uint8Array(2 * size);
    said_size = size;
    if (size > few) said.set(memory.subarray(at, at + size));
    else for (let i = 0; i < size; ++i) said[i] = memory[at + i];
  }

  /** @type {(memory: Uint8Array, at: number) => void} */
  function take(memory, at) {
    if (said_size > few) memory.set(said.subarray(0, said_size), at);
    else for (let i = 0; i < said_size; ++i) memory[at + i] = said[i];
  }

  function instantiate() {
    let view = new Uint8Array();
    // A view is empty once its memory has grown.
    const memory = () => view.length ? view : (view = new Uint8Array(program.memory.buffer));
    /** @type {Record<string, Record<string, (at: number, size: number) => unknown>>} */
    const imports = {};
    // What its C library asks of a system is answered with nothing. A write fails (EBADF), or the library would retry forever.
    for (const { module, name } of WebAssembly.Module.imports(compiled))
      (imports[module] ??= {})[name] = () => name === 'fd_write' ? 8 : 0;
    imports.engine = {
      answer: (at, size) => put(memory(), at, size),
      take: (at) => take(memory(), at),
      call(at, size) {
        put(memory(), at, size);
        Module._interpreter_asks(size);
        return said_size;
      },
    };
    const program = /** @type {{memory: {buffer: ArrayBuffer}, serve(size: number): void, _initialize(): void}} */ (
      /** @type {unknown} */ (new WebAssembly.Instance(compiled, imports).exports));
    program._initialize();
    return program;
  }

  let program = instantiate();

  /** @type {(memory: Uint8Array, at: number, size: number) => number} The size of the answer. */
  function call(memory, at, size) {
    put(memory, at, size);
    try {
      program.serve(size);
    } catch {
      // The browser's stack or memory ended before the interpreter's own limits. No answer says so.
      program = instantiate();
      said_size = 0;
    }
    return said_size;
  }

  return { compiled, call, put, take };
}
