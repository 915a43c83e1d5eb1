// `netsplit serve`: serves the packaged site on this machine.

import { fileURLToPath } from 'node:url';

export const serve_summary = '  serve [--port N]  Serve the web app on 127.0.0.1';

const serve_help = `Serve the web app on 127.0.0.1

Usage: netsplit serve [OPTIONS]

The server runs until you press Ctrl-C.

Options:
  --port N    Listen on this port; 0 picks a free one [default: 8080]
  -h, --help  Print this help

Examples:
  # Serve the lab at http://127.0.0.1:9000/
  netsplit serve --port 9000

Exit status:
  2  An option is invalid, or the port cannot be used`;

/**
 * Reports bad input as the other commands do.
 * @param {string} message
 * @returns {never}
 */
function refuse(message) {
  console.error(`netsplit: ${message}`);
  process.exit(2);
}

/**
 * @param {string[]} words
 * @returns {number}
 */
function port_of(words) {
  const [option = '--port', port = words.length ? '' : '8080', ...rest] = words.flatMap((word) =>
    word.startsWith('--port=') ? ['--port', word.slice('--port='.length)] : [word]);
  const unknown = option === '--port' ? rest[0] : option;
  if (unknown !== undefined) refuse(`"netsplit serve" does not take ${JSON.stringify(unknown)}; expected --port N`);
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65535)
    refuse(`--port ${JSON.stringify(port)}: expected a number from 0 to 65535`);
  return Number(port);
}

/**
 * @param {string[]} words  the arguments after "serve"
 * @returns {Promise<void>}
 */
export async function serve_command(words) {
  if (words.includes('--help') || words.includes('-h')) return console.log(serve_help);
  const port = port_of(words);
  // The package gets a copy of web/serve.mjs.
  /** @type {typeof import('../../web/serve.mjs')} */
  const { serve } = await import(new URL('serve.mjs', import.meta.url).href);
  try {
    const { url } = await serve(fileURLToPath(new URL('site', import.meta.url)), port);
    console.log(`Netsplit is served at ${url} until you press Ctrl-C.`);
  } catch (error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    refuse(`--port ${port}: ${code === 'EADDRINUSE' ? 'the port is in use' : message}; choose another port`);
  }
}
