// Random commands for two connections to Redis. The same file runs in Node.js and in a simulated process.

// Every lifetime is long, so that no result depends on real time.
function command_of(pick) {
  const [key, other, value] = [pick('a', 'b', 'c'), pick('a', 'b'), pick('1', '-7', 'x', 'é', '', '01')];
  const time = pick('5000000', '5000000', '7000000', '0', '-1', 'soon');
  return pick(
    ['GET', key], ['MGET', key, other], ['EXISTS', key, other], ['TTL', key], ['DEL', key, other], ['UNLINK', key], ['GETDEL', key],
    ['SET', key, value], ['SET', key, value, pick('NX', 'xx', 'GET', 'KEEPTTL', 'EX')], ['SET', key, value, pick('EX', 'px'), time, pick('NX', 'XX', 'GET', 'KEEPTTL')],
    ['SET', key, value, 'NX', pick('GET', 'XX')], ['SETNX', key, value], ['SETEX', key, time, value], ['PSETEX', key, time, value], ['GETSET', key, value],
    ['MSET', key, value, other, ...pick(['2'], [])], ['INCR', key], ['DECR', key], ['INCRBY', key, value], ['DECRBY', key, '3'], ['INCR'],
    ['EXPIRE', key, time], ['PEXPIRE', key, time, pick('NX', 'XX')], ['PERSIST', key],
  );
}

// `clients` have send(words), and transaction(commands), which returns null if a watched key has changed.
export async function run_program(clients, seed, print) {
  let state = seed * 7919;
  const pick = (...choices) => choices[(state = state * 48_271 % 2_147_483_647) % choices.length];
  const plain = (reply) => reply instanceof Error ? reply.message : Array.isArray(reply) ? reply.map(plain) : reply > 1000 ? Math.round(reply / 1000) : reply;
  for (const client of clients) await client.send(['UNWATCH']);
  await clients[0].send(['DEL', 'a', 'b', 'c']);
  for (let step = 0; step < 40; ++step) {
    const client = pick(...clients);
    const form = pick('one', 'one', 'one', 'one', 'watch', 'transaction');
    const words = form === 'one' ? command_of(pick) : form === 'watch' ? ['WATCH', pick('a', 'b')] : [command_of(pick), command_of(pick)];
    const reply = await (form === 'transaction' ? client.transaction(words) : client.send(words)).catch((error) => error);
    print(JSON.stringify([seed, words, plain(reply)]));
  }
}

export function clients_of(ioredis, redis) {
  const with_transaction = (send) => ({
    send,
    async transaction(commands) {
      await send(['MULTI']);
      for (const words of commands) await send(words).catch(() => {});
      return send(['EXEC']);
    },
  });
  return [with_transaction((words) => ioredis.call(...words)), with_transaction((words) => redis.sendCommand(words))];
}
