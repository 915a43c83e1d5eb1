// Edits a few lines of some clients. Most of them queue a call and send it later, on behalf of other
// code, and only when they queue it are the request and the calling line of the project known.

import { readFileSync } from 'node:fs';

const bind = 'require("node:async_hooks").AsyncResource.bind';

/** @type {(method: string, statement: string) => string} The statement may change the arguments `given`. */
const before = (method, statement) => `\n;{ const original = ${method};
  ${method} = function (...given) { ${statement}; return original.apply(this, given); }; }`;

/**
 * A callback of pg keeps the context of its caller. A client of Redis writes the commands of several
 * callers at once, so it reports each one to process/redis_socket.js instead.
 * @type {[file: RegExp, old: RegExp, replacement: string][]}
 */
const edits = [
  [/pg-pool.index/, /$/, before('Pool.prototype.connect', `given[0] &&= ${bind}(given[0])`)],
  [
    /pg.lib.query/,
    /$/,
    `\n;module.exports = class extends Query {
      constructor(...given) { super(...given); this.submit = ${bind}(this.submit.bind(this)); } };`,
  ],
  [
    /ioredis.built.[cC]ommand/,
    /$/,
    before('Command.prototype.initPromise', 'netsplitRedisCall(this.name)'),
  ],
  [
    /@redis.client.dist.lib.client.commands-queue/,
    /$/,
    before('RedisCommandsQueue.prototype.addCommand', 'netsplitRedisCall(given[0][0])'),
  ],
  // Version 5 of ioredis reads its own package.json, in order to announce its version.
  [
    /ioredis.built.utils.index/,
    /fs_1\.promises\.readFile\(filePath, "utf8"\)/,
    '`{ "version": "5" }`',
  ],
  // The ids and times that Prisma generates are inputs; see process/inputs.js.
  [
    /@prisma.client.runtime.client/,
    /(unknown generator '\$\{(\w+)\}'`\);\w+=)(\w+\.generate\(.*?\)\)\))/,
    '$1netsplitPrismaDefault($2,()=>$3)',
  ],
  // Before it connects with RESP3, node-redis asks whether the server's address is a private one.
  [
    /@redis.client.dist.lib.client.enterprise-maintenance-manager/,
    /require\("(node:)?dns\/promises"\)/,
    '{ lookup: async () => ({ address: "192.0.2.1" }) }',
  ],
];

/** @param {any} build */
export function adapt_queued_calls(build) {
  for (const [file, old, replacement] of edits) {
    const filter = new RegExp(`node_modules.${file.source}\\.js$`);
    build.onLoad({ filter }, (/** @type {{ path: string }} */ { path }) => ({
      contents: readFileSync(path, 'utf8').replace(old, replacement),
    }));
  }
}
