// Runs the WebAssembly command line in Node. Emscripten's NODERAWFS gives it the real file system;
// this file adds what that leaves out: the environment, terminals, and pipes.

import { fstatSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isatty } from 'node:tty';
import { sandboxes_for } from './sandbox.mjs';

/**
 * The parts of Emscripten's runtime that are used here.
 * @typedef {{ nfd: number, tty: boolean, seekable: boolean }} Stream
 * @typedef {(...args: unknown[]) => number} Transfer
 * @typedef {{ streams: Stream[], open: (...args: unknown[]) => Stream, read: Transfer, write: Transfer }} FileSystem
 * @typedef {{ FS: FileSystem, ENV: Record<string, string | undefined>, sandboxes: unknown }} Runtime
 */

const EAGAIN = 6;  // as Emscripten numbers them
const EPIPE = 64;
const killed_by_sigpipe = 141;

/**
 * Makes a read or write wait on a non-blocking pipe, which a parent process may have passed on.
 * @param {Transfer} transfer
 * @returns {Transfer}
 */
function blocking(transfer) {
  return (...args) => {
    for (;;) {
      try {
        return transfer(...args);
      } catch (error) {
        const { errno } = /** @type {{ errno?: number }} */ (error);
        if (errno === EPIPE) process.exit(killed_by_sigpipe);  // as in `netsplit list | head`
        if (errno !== EAGAIN) throw error;
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
      }
    }
  };
}

/** @param {FileSystem} FS */
function support_pipes(FS) {
  const { open, read, write } = FS;
  FS.read = blocking(read);
  // Emscripten assumes that a write is complete, but a pipe may take only a part.
  FS.write = (stream, bytes, offset, length, position) => {
    let done = 0;
    while (done < Number(length)) {
      const at = position === undefined ? undefined : Number(position) + done;
      done += blocking(write)(stream, bytes, Number(offset) + done, Number(length) - done, at);
    }
    return done;
  };
  FS.open = (...args) => {
    const stream = open(...args);
    const stat = fstatSync(stream.nfd);
    stream.seekable = stat.isFile() || stat.isDirectory();
    return stream;
  };
}

/**
 * Starts the command. Emscripten ends the process with the command's exit status.
 * @param {string[]} words  the arguments, without the program's name
 */
export function run_cli(words) {
  const start = createRequire(import.meta.url)('./netsplit.js');
  start({
    arguments: words,
    thisProgram: 'netsplit',
    wasmBinary: readFileSync(new URL('netsplit.wasm', import.meta.url)),
    /** @param {Runtime} runtime */
    preRun({ FS, ENV }) {
      Object.assign(ENV, process.env);
      // Emscripten cannot ask a terminal for its size.
      if (isatty(1) && !Number(ENV.COLUMNS)) ENV.COLUMNS = String(process.stdout.columns);
      support_pipes(FS);
    },
    /** @this {Runtime & import('./sandbox.mjs').Engine} */
    onRuntimeInitialized() {
      for (const fd of [0, 1, 2]) this.FS.streams[fd].tty = isatty(fd);
      this.sandboxes = sandboxes_for(this);
    },
  });
}
