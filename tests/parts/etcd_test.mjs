// Compares the Locks part with a real etcd server. Both run the same seeded random programs, and must
// agree on each result and on the order of the fencing tokens.
//
// A lock is a key that is attached to a lease, and its token is the key's revision. No result depends
// on real time being short: a lease lasts at least half an hour, and a wait revokes the lease if the
// ttl that etcd last reported has passed. One test lets a lease really expire, and waits for that.
/* global Locks, given */
import assert from 'node:assert/strict';
import test from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { simulate } from './harness.mjs';
import {
  LoopbackServer, find_program, hour_ms, is_long_run, minute_ms, picker, run_on_part, transcript,
} from './loopback_server.mjs';

const program = find_program('etcd');
if (!program) console.log('SKIPPED: the comparison with etcd needs its server (Debian: etcd-server)');

const url = (port) => `http://127.0.0.1:${port}`;
let server;

const etcd = (path, request) =>
  fetch(`${url(server.ports[0])}/v3/${path}`, { method: 'POST', body: JSON.stringify(request) })
    .then((response) => response.json()).catch((error) => ({ error: String(error) }));

// Repeats a request that fails because the server has just started, or is short of processor time.
// Returns the response, or { error } if the request's lease does not exist.
async function retried(path, request) {
  for (const deadline = Date.now() + 2 * minute_ms; ; await setTimeout(100)) {
    const response = await etcd(path, request);
    if (!response.error || /lease not found/.test(response.error)) return response;
    assert.ok(Date.now() < deadline, `${path}: ${JSON.stringify(response.error)}`);
  }
}

const seconds_left = async (ID) => Number((await retried('lease/timetolive', { ID })).TTL ?? 0);
const key_of = (text) => Buffer.from(text).toString('base64');
const exists = async (key) => 'kvs' in await retried('kv/range', { key });

// A lease is recognized by its id, so that a repeated transaction finds its own key.
async function try_lock(key, lease) {
  const { responses, error } = await retried('kv/txn', {
    compare: [{ key, target: 'CREATE', create_revision: 0 }],
    success: [{ request_put: { key, lease } }, { request_range: { key } }],
    failure: [{ request_range: { key } }],
  });
  if (error) return null;  // the lease has already expired
  const [holder] = responses.at(-1).response_range.kvs;
  return holder.lease === lease ? Number(holder.create_revision) : null;
}

// The methods of the part, as etcd requests. Programs with different prefixes share no key.
class EtcdLocks {
  now_ms = 0;
  leases = new Map();  // by token

  constructor(prefix) { this.prefix = prefix; }

  async acquire(name, { ttl }) {
    const key = key_of(`${this.prefix}/${name}`);
    const { ID, TTL } = await retried('lease/grant', { TTL: ttl / 1_000_000 });
    const token = await try_lock(key, ID);
    if (token === null) return null;
    this.leases.set(token, { ID, key, expiry_ms: this.now_ms + TTL * 1000 });
    return { name, token };
  }

  async renew({ token }) {
    const lease = this.leases.get(token);
    const { TTL = 0 } = (await retried('lease/keepalive', { ID: lease.ID })).result;
    lease.expiry_ms = this.now_ms + TTL * 1000;
    return TTL > 0;
  }

  // A repeated revocation finds no lease, so the result comes from a read before it.
  async release({ token }) {
    const { ID } = this.leases.get(token);
    const is_valid = await seconds_left(ID) > 0;
    await retried('lease/revoke', { ID });
    return is_valid;
  }

  async wait(ms) {
    this.now_ms += ms;
    for (const [token, { expiry_ms }] of this.leases) if (expiry_ms <= this.now_ms) await this.release({ token });
    return null;
  }

  async crash() {
    for (const lease of this.leases.values()) lease.expiry_ms = this.now_ms + await seconds_left(lease.ID) * 1000;
    return null;
  }
}

// A program can only renew or release a lease that it got, so the steps are chosen while they run.
class Program {
  steps = [];
  results = [];

  constructor(seed) {
    this.seed = seed;
    this.pick = picker(seed);
    this.locks = new EtcdLocks(seed);
  }

  async run(method, ...values) {
    this.steps.push([method, ...values]);
    this.results.push(await this.locks[method](...values.map((value) => this.results[value.result] ?? value)));
  }

  async run_random(count) {
    const { pick } = this;
    for (let i = 0; i < count; ++i) {
      const acquire = ['acquire', pick('a', 'b', 1, '1'), { ttl: (pick(0, 1, 2) * hour_ms + 30 * minute_ms) * 1000 }];
      const grants = this.results.flatMap((result, index) => result?.token ? [{ result: index }] : []);
      const lease = pick(...grants.slice(-4));
      await this.run(...lease ? pick(acquire, acquire, ['renew', lease], ['renew', lease], ['release', lease], ['wait', hour_ms]) : acquire);
    }
  }
}

// etcd's revisions also count other changes, so each token is replaced by its rank.
function with_ranks(results) {
  const tokens = results.flatMap((result) => result?.token ?? []).sort((a, b) => a - b);
  return results.map((result) => result?.token ? { name: result.name, token: tokens.indexOf(result.token) } : result);
}

const nodes = () => ({ part: Locks });

test('the Locks part and etcd', { skip: !program }, async (t) => {
  server = new LoopbackServer({
    program, port_count: 2, ready: /serving insecure client requests|serving client traffic insecurely/,
    options_for: ([client, peer]) => ['--data-dir', 'data', '--initial-cluster', `default=${url(peer)}`,
      '--listen-client-urls', url(client), '--advertise-client-urls', url(client),
      '--listen-peer-urls', url(peer), '--initial-advertise-peer-urls', url(peer)],
  });
  const restart = async () => {
    await server.kill();
    await server.start();
    await retried('lease/grant', { TTL: 3600 });  // needs a leader
  };
  try {
    await restart();

    await t.test('random programs, with a crash of the server', async () => {
      const seen = new Set();
      const batch = is_long_run ? 25 : 15;
      for (let first = 1; first <= (is_long_run ? 1000 : 30); first += batch) {
        const programs = Array.from({ length: batch }, (unused, i) => new Program(first + i));
        await Promise.all(programs.map((one) => one.run_random(25)));
        await restart();
        await Promise.all(programs.map((one) => one.run('crash').then(() => one.run_random(25))));
        for (const { seed, steps, results } of programs) {
          assert.deepEqual({ seed, run: transcript(steps, with_ranks(run_on_part(nodes, steps))) },
            { seed, run: transcript(steps, with_ranks(results)) });
          steps.forEach(([method], i) => seen.add(`${method} ${Boolean(results[i])}`));
        }
      }
      const expected = ['acquire', 'renew', 'release'].flatMap((method) => [`${method} true`, `${method} false`]);
      assert.deepEqual(expected.filter((one) => !seen.has(one)), []);
    });

    await t.test('a short lease is lengthened', async () => {
      for (const seconds of [0, 1, 2, 3]) {
        const { TTL } = await retried('lease/grant', { TTL: seconds });
        const { events } = simulate({
          nodes, given: seconds, drive: ({ part }) => part.acquire('a', { ttl: `${given}s` }),
        });
        const on_part = events.filter(({ node }) => node === 'part').map(({ at_us }) => at_us);
        assert.equal(on_part.at(-1) - 50_000, TTL * 1_000_000);  // the request takes 50 ms
      }
    });

    await t.test('an expired lease frees its lock, and can be neither renewed nor released', async () => {
      const locks = new EtcdLocks('expiry');
      let lease;
      // On a slow machine, the lease can expire before its key is stored.
      for (let ttl = 2_000_000; !lease; ttl *= 2) {
        assert.ok(ttl < 1e9, 'etcd grants no lock');
        lease = await locks.acquire('a', { ttl });
      }
      while (await exists(locks.leases.get(lease.token).key)) await setTimeout(100);
      const results = [lease, null, await locks.renew(lease), await locks.release(lease), await locks.acquire('a', { ttl: hour_ms * 1000 })];
      assert.deepEqual(with_ranks(run_on_part(nodes, [['acquire', 'a', { ttl: '2s' }], ['wait', minute_ms],
        ['renew', { result: 0 }], ['release', { result: 0 }], ['acquire', 'a']])), with_ranks(results));
    });

    await t.test('a restart grants the whole ttl again', async () => {
      const { ID, TTL } = await retried('lease/grant', { TTL: 3600 });
      while (await seconds_left(ID) > TTL - 3) await setTimeout(100);
      const before_ms = Date.now();
      await restart();
      assert.ok(await seconds_left(ID) >= TTL - 1 - (Date.now() - before_ms) / 1000);
    });

    await t.test('the part warns of an empty name, which etcd rejects', async () => {
      assert.match((await etcd('kv/put', { key: '' })).error, /key is not provided/);
      assert.match(simulate({ nodes, drive: ({ part }) => part.acquire('') }).warnings.join(), /name in part.acquire is empty/);
    });
  } finally {
    await server.kill();
  }
});
