// The server's side of a connection to Redis. It answers the handshake and queues a transaction
// itself, and sends all else to core/real_code/simulation/real_redis.js, one command at a time.

import project from 'netsplit:data';
import { call_part, current_site, host, refuse, replace_advice, shown } from './host.js';
import { generated, origin_of } from './inputs.js';
import { perform } from './replacements.js';
import { bulk, read_frame, readable } from './resp.js';

/** @typedef {import('./host.js').Site} Site */
/** @typedef {[id: string, version: number][]} Versions */
/**
 * @typedef {object} RedisRequest
 * @property {string[][]} commands  with their names in capitals
 * @property {Versions} [watched]  only a transaction has this list
 * @property {number} database
 * @property {number} protocol
 * @property {number} now_ms
 */

const ok = '+OK\r\n';
const version = '7.0.0';

/** @type {Map<string, (Site | undefined)[]>} By command. The first site is that of the latest one sent. */
const sites = new Map();

/** @param {unknown} name  a client may send EVAL instead of EVALSHA */
function sites_of(name) {
  const key = String(name).toUpperCase().replace('SHA', '');
  return sites.getOrInsert(key, [undefined]);
}

// A client writes a command later than it is called, so project/queued_calls.mjs reports the call.
Object.assign(globalThis, {
  netsplitRedisCall: (/** @type {unknown} */ name) => sites_of(name).push(current_site()),
});

/** @param {string} name  A client's own retry gets the site of the first attempt. */
function take_site(name) {
  const queue = sites_of(name);
  if (queue.length > 1) queue.shift();
  return queue[0] ?? current_site();
}

/** @param {string[]} words  as a finding shows them; a script is shown on one line */
const shown_words = (words) =>
  words.map((word) =>
    shown(
      readable(word)
        .trim()
        .replace(/\s*\n\s*/g, ' '),
    ),
  );

/**
 * Rejects if the request or its reply is lost.
 * @type {(request: Omit<RedisRequest, 'now_ms'>, site?: Site) => Promise<{ reply: string, versions?: Versions }>}
 */
export async function call_redis(request, site) {
  const { commands, watched } = request;
  const name = watched ? 'exec' : commands[0][0].toLowerCase();
  const text = watched
    ? commands.map((words) => words.map(readable).join(' ')).join('; ')
    : shown_words(commands[0].slice(1)).join(', ');
  const callee = site?.callee.toLowerCase().endsWith(`.${name}`) ? site.callee : `redis.${name}`;
  if (name === 'publish' && !watched && project.publishes) {
    const [channel, message] = commands[0].slice(1).map(readable);
    await perform('redis.publish', [], [{ channel, message }], site);
    return { reply: ':1\r\n' };
  }
  const report = host.request?.report;
  const may_read_clock = commands.some(
    ([command, script]) =>
      /^(TIME|EVALSHA)/.test(command) || (command.startsWith('EVAL') && /time/i.test(script)),
  );
  const now_ms = may_read_clock ? generated('clock', () => host.now_ms) : host.now_ms;
  const payload = { ...request, now_ms, origin: origin_of() };
  const { result, failure } = await call_part(
    { to: 'redis', message: 'Execute', fields: {}, payload },
    { offset: 0, place: '', ...site, callee },
    text,
  );
  if (failure) throw Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' });
  if (result.refused) refuse(`the Redis command ${result.refused}`, replace_advice, site);
  if (result.has_written) report?.effects.push('redis');
  return result;
}

class Session {
  database = 0;
  protocol = 2;
  /** @type {string[][] | undefined} Between MULTI and EXEC. */
  queued;
  /** @type {Versions} */
  watched = [];

  /** @type {(words: string[]) => string | undefined} Answers a command about the connection. */
  local_reply([name, first = '']) {
    if (name === 'HELLO') {
      this.protocol = Number(first || this.protocol) === 3 ? 3 : 2;
      const fields = ['server', 'redis', 'version', version, 'mode', 'standalone', 'proto'];
      return `${this.protocol === 3 ? '%4' : '*8'}\r\n${fields.map(bulk).join('')}:${this.protocol}\r\n`;
    }
    if (name === 'SELECT') {
      if (!/^(\d|1[0-5])$/.test(first)) return '-ERR DB index is out of range\r\n';
      this.database = Number(first);
    }
    if (name === 'MULTI') this.queued = [];
    if (name === 'UNWATCH') this.watched = [];
    if (/^(AUTH|SELECT|MULTI|UNWATCH|QUIT)$/.test(name)) return ok;
    if (name === 'EXEC' || name === 'DISCARD') return `-ERR ${name} without MULTI\r\n`;
    if (name === 'PING') return first ? bulk(first) : '+PONG\r\n';
    if (name === 'INFO') return bulk(`redis_version:${version}\r\nloading:0\r\n`);
    if (name !== 'CLIENT' || /^tracking$/i.test(first)) return undefined;
    return /^set(name|info)$/i.test(first) ? ok : `-ERR unknown subcommand '${first}'\r\n`;
  }

  /** @type {(words: string[], site?: Site) => Promise<string>} */
  async reply(words, site) {
    const [[name], { database, protocol, queued, watched }] = [words, this];
    if (!queued) {
      const local = this.local_reply(words);
      if (local) return local;
      const result = await call_redis({ commands: [words], database, protocol }, site);
      watched.push(...(result.versions ?? []));
      return result.reply;
    }
    if (name === 'MULTI') return '-ERR MULTI calls can not be nested\r\n';
    if (name !== 'EXEC' && name !== 'DISCARD') {
      queued.push(words);
      return '+QUEUED\r\n';
    }
    [this.queued, this.watched] = [undefined, []];
    if (name === 'DISCARD') return ok;
    return (await call_redis({ commands: queued, watched, database, protocol }, site)).reply;
  }
}

/** @param {import('./sockets.js').Peer} peer */
export function serve_redis(peer) {
  const session = new Session();
  let input = '';
  let is_open = true;
  let previous = Promise.resolve();
  /** @param {() => void} close */
  const close_with = (close) => {
    if (is_open) close();
    is_open = false;
  };

  peer.on_end = () => void previous.then(() => close_with(() => peer.end()));
  peer.on_data = (chunk) => {
    input += chunk.toString('latin1');
    /** @type {[string[], Site | undefined][]} */
    const commands = [];
    for (let frame; (frame = read_frame(input)); input = input.slice(frame.text.length)) {
      const [name, ...given] = frame.value;
      commands.push([[name.toUpperCase(), ...given], take_site(name)]);
    }
    // Redis sends the replies to a pipeline together, so a client that loses them repeats all of it.
    previous = previous
      .then(async () => {
        let replies = '';
        for (const command of commands) if (is_open) replies += await session.reply(...command);
        if (is_open && replies) peer.send(Buffer.from(replies, 'latin1'));
        if (commands.some(([[name]]) => name === 'QUIT')) close_with(() => peer.end());
      })
      .catch(() => close_with(() => peer.reset()));
  };
}
