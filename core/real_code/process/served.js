// The handler that a module passes to a server instead of exporting it, and the globals of Deno.

import { process } from './globals.js';
import { with_others_unsupported } from './host.js';

/** @type {{ handler: any, is_for_node: boolean }[]} */
export const served = [];

/** @type {(handler: unknown, is_for_node?: boolean) => void} */
export const note_served = (handler, is_for_node = false) =>
  void served.push({ handler, is_for_node });

/**
 * This stands for Deno.serve, and for the function serve of Deno's library and of @hono/node-server.
 * @param {any[]} given
 */
export const serve = (...given) =>
  note_served(given.find((one) => typeof one === 'function') ?? given[0].handler ?? given[0].fetch);

export function define_deno() {
  const env = {
    get: (/** @type {string} */ name) => process.env[name],
    has: (/** @type {string} */ name) => name in process.env,
    toObject: () => ({ ...process.env }),
  };
  // A process always finishes its work, so waitUntil has nothing to do.
  Object.assign(globalThis, {
    Deno: with_others_unsupported('Deno', {
      serve,
      env,
      version: {},
      build: {},
      unrefTimer: undefined,
    }),
    EdgeRuntime: { waitUntil() {} },
  });
}
