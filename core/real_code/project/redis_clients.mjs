// Adapts ioredis and node-redis. They report each command to process/redis_socket.js when they
// queue it, because only then is the calling line of the project known.

import { readFileSync } from 'node:fs';

/** @type {[file: RegExp, method: string, command_name: string][]} */
const queueing_methods = [
  [/node_modules.ioredis.built.[cC]ommand\.js$/, 'Command.prototype.initPromise', 'this.name'],
  [
    /node_modules.@redis.client.dist.lib.client.commands-queue\.js$/,
    'RedisCommandsQueue.prototype.addCommand',
    'given[0][0]',
  ],
];

/** @param {any} build */
export function adapt_redis_clients(build) {
  for (const [filter, method, name] of queueing_methods) {
    const wrapper = `;{ const original = ${method}; ${method} = function (...given) {
      netsplitRedisCall(${name}); return original.apply(this, given); }; }`;
    build.onLoad({ filter }, (/** @type {{ path: string }} */ { path }) => ({
      contents: `${readFileSync(path, 'utf8')}\n${wrapper}`,
    }));
  }
  // Before it connects with RESP3, node-redis asks whether the server's address is a private one.
  const filter = /node_modules.@redis.client.dist.lib.client.enterprise-maintenance-manager\.js$/;
  const dns = '{ lookup: async () => ({ address: "192.0.2.1" }) }';
  build.onLoad({ filter }, (/** @type {{ path: string }} */ { path }) => ({
    contents: readFileSync(path, 'utf8').replace(/require\("(node:)?dns\/promises"\)/, dns),
  }));
}
