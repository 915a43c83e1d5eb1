// node:crypto and Web Crypto, with the random values of determinism.js.

import { fill_random } from './determinism.js';

const real = netsplitRunner.require('node:crypto');

/** @param {number} size */
const random_bytes = (size) => fill_random(Buffer.alloc(size));

const randomUUID = () =>
  random_bytes(16)
    .toString('hex')
    .replace(/(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-');

/** @type {(draw: (...given: any[]) => unknown) => (...given: any[]) => unknown} */
const with_optional_callback =
  (draw) =>
  (...given) => {
    if (typeof given.at(-1) !== 'function') return draw(...given);
    return void setImmediate(given.pop(), null, draw(...given));
  };

/** @type {(target: any, offset?: number, size?: number) => unknown} */
function randomFillSync(target, offset = 0, size = target.byteLength - offset) {
  fill_random(new Uint8Array(target.buffer ?? target, (target.byteOffset ?? 0) + offset, size));
  return target;
}

/** @param {number[]} bounds */
function random_integer(...bounds) {
  const [min, max] = bounds.length > 1 ? bounds : [0, ...bounds];
  return min + Math.floor(Math.random() * (max - min));
}

export const webcrypto = {
  subtle: real.webcrypto.subtle,
  getRandomValues: fill_random,
  randomUUID,
};

export const node_crypto = {
  // Some getters of the module are slow, so all heaps share one copy of its members.
  ...netsplitShared.getOrInsertComputed('crypto', () => ({ ...real })),
  ...webcrypto,
  webcrypto,
  randomFillSync,
  randomFill: with_optional_callback(randomFillSync),
  randomBytes: with_optional_callback(random_bytes),
  randomInt: with_optional_callback(random_integer),
};
