// The REST API of Upstash, which @upstash/redis and @vercel/kv use. A command is the body of a
// request, or its path; "/pipeline" and "/multi-exec" take a list of commands.

import { call_redis } from './redis_socket.js';
import { bytes_of, read_frame } from './resp.js';

/** @typedef {import('./resp.js').Frame} Frame */

/** @type {(command: unknown[]) => string[]} */
const words_of = ([name, ...given]) => [
  String(name).toUpperCase(),
  ...given.map((one) => bytes_of(typeof one === 'string' ? one : JSON.stringify(one))),
];

/** @type {(frame: Frame, encoding: BufferEncoding) => unknown} */
function json_of({ type, items, value }, encoding) {
  if (value === null || type === '*') return value && items.map((one) => json_of(one, encoding));
  return type === ':' ? Number(value) : Buffer.from(value, 'latin1').toString(encoding);
}

/** @type {import('./network.js').Service} */
export async function upstash_response({ url, headers, body, site }) {
  /** @type {(commands: unknown[][], watched?: []) => Promise<Frame>} */
  const execute = async (commands, watched) => {
    const request = { commands: commands.map(words_of), watched, database: 0, protocol: 2 };
    return /** @type {Frame} */ (read_frame((await call_redis(request, site)).reply));
  };
  const encoding = headers.get('upstash-encoding') === 'base64' ? 'base64' : 'utf8';
  const result_of = (/** @type {Frame} */ frame) =>
    frame.type === '-' ? { error: json_of(frame, 'utf8') } : { result: json_of(frame, encoding) };

  const path = url.pathname.split('/').filter(Boolean).map(decodeURIComponent);
  if (path[0] === 'pipeline') {
    const results = [];
    for (const command of JSON.parse(body)) results.push(result_of(await execute([command])));
    return Response.json(results);
  }
  const is_transaction = path[0] === 'multi-exec';
  const in_path = [
    ...path,
    ...(body ? [body] : []),
    ...[...url.searchParams].flat().filter(Boolean),
  ];
  const reply = is_transaction
    ? await execute(JSON.parse(body), [])
    : await execute([path.length > 0 ? in_path : JSON.parse(body)]);
  if (reply.type === '-') return Response.json(result_of(reply), { status: 400 });
  return Response.json(is_transaction ? reply.items.map(result_of) : result_of(reply));
}
