// Starts runner.mjs in a Node.js process without the user's environment, and passes events to it.
// Where Node.js has its permission model, that process can neither read files nor start programs.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, realpathSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { InputError } from '../project/input.mjs';

/** @typedef {Record<string, any>} Command  host.js lists the kinds */
/** @typedef {Record<string, any>} Event */

const runner = realpathSync(fileURLToPath(new URL('runner.mjs', import.meta.url)));
const event_s_max = 10;
const heap_mb_max = 1024;

export class HandlerProcess {
  #child = spawn(
    process.execPath,
    [
      '--permission',
      `--allow-fs-read=${runner}`,
      '--no-warnings',
      `--max-old-space-size=${heap_mb_max}`,
      // Most objects live only as long as one heap, and optimised code would not outlive their classes.
      ...[
        '--min-semi-space-size=64',
        '--max-semi-space-size=64',
        '--single-threaded-gc',
        '--no-opt',
      ],
      runner,
    ],
    {
      cwd: '/',
      // With one thread in the pool, its tasks end in the order in which they began.
      env: { TZ: 'UTC', LC_ALL: 'en_US.UTF-8', UV_THREADPOOL_SIZE: '1' },
      detached: true, // the command line still needs responses after Ctrl-C
      stdio: ['pipe', 'pipe', 'pipe'],
    },
  );
  #closed = once(this.#child, 'close');
  #log = '';
  #lines = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
  started = this.#lines.next();
  /** @type {(question: any) => Promise<unknown>} */
  #answer = async () => null;
  /** @type {Map<string, number>} The process gets the text of each distinct event only once. */
  #event_numbers = new Map();

  /**
   * @param {string} code  the project's bundle
   * @param {Record<string, string>} assets  the files that the bundle finds in netsplitShared
   */
  constructor(code, assets) {
    this.#child.stdin.on('error', () => {});
    this.#child.stderr.on('data', (text) => (this.#log = `${this.#log}${text}`.slice(0, 4000)));
    process.once('exit', () => this.stop());
    const contents = Object.entries(assets).map(([name, path]) => [
      name,
      readFileSync(path, 'base64'),
    ]);
    this.#send({ code, assets: Object.fromEntries(contents) });
  }

  /**
   * @param {object} data  the module "netsplit:data"
   * @param {(question: any) => Promise<unknown>} answer  for what needs no simulated round trip
   */
  configure(data, answer) {
    this.#answer = answer;
    this.#send(data);
  }

  /** @param {unknown} message */
  #send(message) {
    this.#child.stdin.write(`${JSON.stringify(message)}\n`);
  }

  /** @type {(events: Event[], text_of: (event: Event) => string) => { new_texts: string[], events: number[] }} */
  #question_about(events, text_of) {
    /** @type {string[]} */
    const new_texts = [];
    const numbers = events.map((event) => {
      const key = JSON.stringify(event);
      const known = this.#event_numbers.get(key);
      if (known !== undefined) return known;
      new_texts.push(text_of(event));
      this.#event_numbers.set(key, this.#event_numbers.size);
      return this.#event_numbers.size - 1;
    });
    return { new_texts, events: numbers };
  }

  /**
   * Returns the response to the last event. `text_of` returns an event as the process receives it.
   * @type {(events: Event[], text_of: (event: Event) => string) => Promise<Command[]>}
   */
  async respond(events, text_of) {
    const question = this.#question_about(events, text_of);
    const timer = setTimeout(() => this.stop(), 1000 * event_s_max * (1 + events.length / 100));
    try {
      for (this.#send(question); ;) {
        const { value: line, done } = await this.#lines.next();
        if (done) throw new InputError(await this.#closed.then(() => this.#reason_for_end()));
        const message = JSON.parse(line);
        if (Array.isArray(message)) return message;
        if (!('question' in message)) throw new InputError(replay_difference(message));
        this.#send(await this.#answer(message.question));
      }
    } finally {
      clearTimeout(timer);
    }
  }

  #reason_for_end() {
    if (this.#child.killed)
      return `the code runs for more than ${event_s_max} s without waiting; look for an endless loop`;
    if (this.#log.includes('out of memory'))
      return `the code needs more than ${heap_mb_max} MB of memory; look for an endless loop`;
    const error = this.#log.split('\n').find((line) => /error/i.test(line)) ?? this.#log;
    return `the handler's process has ended: ${error}`;
  }

  stop() {
    this.#child.kill('SIGKILL');
  }
}

/** @param {{ first_commands: string, commands: string }} replay */
function replay_difference({ first_commands, commands }) {
  const at = [...commands].findIndex((letter, i) => letter !== first_commands[i]);
  const [first, second] = [first_commands, commands].map((text) =>
    text.slice(Math.max(at - 60, 0), at + 20),
  );
  return (
    `the code is not deterministic: it has sent …${first}…, and in a replay …${second}…; ` +
    'list the module that makes this value under replace in the test file'
  );
}
