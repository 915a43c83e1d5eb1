// Adapts the clients that queue a call and send it later, on behalf of other code. Only when they
// queue it are the request and the calling line of the project known.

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

/** @type {[file: RegExp, code: string][]} A callback of pg keeps the context of its caller. */
const bound_callbacks = [
  [
    /node_modules.pg-pool.index\.js$/,
    `const { connect } = Pool.prototype;
    Pool.prototype.connect = function (done) { return connect.call(this, done && bind(done)); };`,
  ],
  [
    /node_modules.pg.lib.query\.js$/,
    `module.exports = class extends Query {
      constructor(...given) { super(...given); this.submit = bind(this.submit.bind(this)); } };`,
  ],
];

/** @param {any} build */
export function adapt_queued_calls(build) {
  for (const [filter, code] of bound_callbacks) {
    const bind = 'const bind = (run) => require("node:async_hooks").AsyncResource.bind(run);';
    build.onLoad({ filter }, (/** @type {{ path: string }} */ { path }) => ({
      contents: `${readFileSync(path, 'utf8')}\n;{ ${bind} ${code} }`,
    }));
  }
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
