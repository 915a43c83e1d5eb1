// The hashes, signatures and random values of node:crypto and of Web Crypto.

import { hmac } from '@noble/hashes/hmac';
import { md5, sha1 } from '@noble/hashes/legacy';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2';
import { Buffer } from 'buffer/';
import { fill_random } from './determinism.js';
import { refuse, replace_advice, with_others_unsupported } from './host.js';

/** @type {Record<string, any>} */
const algorithms = { md5, sha1, sha256, sha384, sha512 };

/** @param {string} name */
const algorithm = (name) => algorithms[name.toLowerCase().replace('-', '')] ?? refuse(`the hash ${name}`, replace_advice);
/** @type {(data: any, encoding?: string) => Uint8Array} */
const bytes_of = (data, encoding) => typeof data === 'string' ? Buffer.from(data, encoding) : Buffer.from(data.buffer ?? data, data.byteOffset, data.byteLength);
/** @type {(bytes: Uint8Array) => ArrayBuffer} */
const buffer_of = (bytes) => Uint8Array.from(bytes).buffer;

/**
 * core/script/interpreter/process.cpp keeps the digests across replays.
 * @type {(name: string, key: any, chunks: any[]) => any}
 */
function digest_of(name, key, chunks) {
  const hash = algorithm(name);
  const texts = [key ?? '', ...chunks].map((data) => typeof data === 'string' ? data : [Buffer.from(bytes_of(data)).toString('latin1')]);
  return Buffer.from(Reflect.get(globalThis, 'netsplitDigest')(JSON.stringify([name, key === null, texts]), () => {
    const state = key === null ? hash.create() : hmac.create(hash, bytes_of(key));
    for (const chunk of chunks) state.update(bytes_of(chunk));
    return Buffer.from(state.digest()).toString('hex');
  }), 'hex');
}

/** @type {(name: string, key: any) => any} */
function hasher(name, key) {
  /** @type {unknown[]} */
  const chunks = [];
  const node_hasher = {
    update(/** @type {any} */ data, encoding = 'utf8') {
      chunks.push(typeof data === 'string' && /^utf-?8$/i.test(encoding) ? data : Buffer.from(bytes_of(data, encoding)));
      return node_hasher;
    },
    digest: (/** @type {string} */ encoding) => encoding ? digest_of(name, key, chunks).toString(encoding) : digest_of(name, key, chunks),
  };
  return with_others_unsupported('Hash', node_hasher);
}

/** @type {(a: any, b: any) => boolean} */
function timingSafeEqual(a, b) {
  if (a.byteLength !== b.byteLength) throw new RangeError('Input buffers must have the same byte length');
  return Buffer.compare(bytes_of(a), bytes_of(b)) === 0;
}

export const randomUUID = () => Buffer.from(fill_random(new Uint8Array(16))).toString('hex')
  .replace(/(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-');

/** @type {(key: any, data: any) => Uint8Array} */
const signature = (key, data) => digest_of(key.hash, key.bytes, [data]);

const subtle = with_others_unsupported('crypto.subtle', {
  digest: async (/** @type {any} */ name, /** @type {any} */ data) => buffer_of(digest_of(name.name ?? name, null, [data])),
  importKey: async (/** @type {string} */ format, /** @type {any} */ key, /** @type {any} */ { name, hash }) => format === 'raw' && name === 'HMAC'
    ? { hash: hash.name ?? hash, bytes: bytes_of(key) } : refuse(`a key for ${name} in the format ${format}`, replace_advice),
  sign: async (/** @type {unknown} */ name, /** @type {any} */ key, /** @type {any} */ data) => buffer_of(signature(key, data)),
  verify: async (/** @type {unknown} */ name, /** @type {any} */ key, /** @type {any} */ given, /** @type {any} */ data) =>
    Buffer.compare(bytes_of(given), Buffer.from(signature(key, data))) === 0,
});

export const webcrypto = { subtle, randomUUID, getRandomValues: fill_random };

export const node_crypto = {
  ...webcrypto, webcrypto, timingSafeEqual, randomFillSync: fill_random,
  createHash: (/** @type {string} */ name) => hasher(name, null),
  createHmac: (/** @type {string} */ name, /** @type {any} */ key) => hasher(name, typeof key === 'string' ? key : bytes_of(key)),
  randomBytes(/** @type {number} */ size, /** @type {Function} */ callback) {
    const bytes = fill_random(Buffer.alloc(size));
    return callback ? queueMicrotask(() => callback(null, bytes)) : bytes;
  },
  randomInt: (/** @type {number[]} */ ...range) => {
    const [low, high] = range.length > 1 ? range : [0, range[0]];
    return low + Math.floor(Math.random() * (high - low));
  },
};

Object.assign(globalThis, { crypto: webcrypto });
