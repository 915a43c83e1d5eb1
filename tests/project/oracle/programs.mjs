// Random programs for Prisma's client. The same file runs in Node.js and in a simulated process.

function picker(seed) {
  let state = seed * 7919;
  return (...choices) => {
    state = state * 48_271 % 2_147_483_647;
    return choices[Math.floor(state / 2_147_483_647 * choices.length)];
  };
}

// Returns a function that makes the next call: its model, its method and its argument.
function call_generator(pick) {
  const user = () => pick('a', 'b', 'c');
  const order = () => pick('o1', 'o2', 'o3');
  const sku = () => pick('x', 'y');
  const number = () => pick(0, 1, 5, -3);
  const email = () => pick('a@x', 'b@x', 'B@y', null);
  const date = () => pick(null, new Date(1e12), '2030-01-02T03:04:05Z');
  const some = (fields) => Object.fromEntries(Object.entries(fields).filter(() => pick(true, false, false)));
  const values = () => some({
    email: email(), credits: number(), balance: pick(1.005, '2.50', 3), score: pick(null, 0.1, 2), plan: pick('PRO', 'FREE', 'PRO', 'GOLD'),
    data: pick({ zz: 1, b: [null, 'é'] }, 7), tags: pick([], ['t', 'u']), expiresAt: date(),
  });
  const changes = () => ({ ...values(), ...some({
    credits: { [pick('increment', 'decrement', 'multiply', 'set')]: number() }, score: pick({ increment: 0.2 }, { divide: 4 }),
    balance: { [pick('increment', 'multiply', 'divide')]: pick(0.1, 3, '1.115') },
  }) });
  const filter = (depth = 0) => pick(
    () => ({ email: pick(email(), undefined, { not: email() }, { in: ['a@x', 'B@y'] }, { notIn: ['a@x'] }, { in: [] }, { endsWith: '@x' }, { startsWith: 'b', mode: 'insensitive' }) }),
    () => ({ credits: { [pick('lt', 'lte', 'gt', 'gte', 'not', 'equals')]: number() } }),
    () => pick({ balance: { gt: 1.005 } }, { score: { lt: 1 } }, { expiresAt: { gt: new Date(1.5e12) } }, { plan: 'PRO' }, { tags: { has: 't' } }, {}),
    () => ({ orders: { [pick('some', 'none', 'every')]: pick({}, { total: { gt: 0 } }, { items: { some: { sku: 'x' } } }) } }),
    () => ({ profile: pick(null, { isNot: null }, { name: 'none' }, { isNot: { name: 'none' } }) }),
    () => depth > 1 ? {} : { [pick('AND', 'OR', 'NOT')]: [filter(depth + 1), filter(depth + 1)].slice(pick(0, 0, 0, 1, 2)) },
  )();
  const unique = () => pick({ id: user() }, { id: user() }, { id: user() }, { email: email() }, { id: user(), credits: { gte: 1 } }, { id: undefined });
  const shape = () => pick({}, {}, {}, { select: { id: true, credits: true } }, { omit: { data: true } },
    { include: { orders: { orderBy: { id: 'desc' }, take: 1, include: { items: { orderBy: { sku: 'asc' } } } }, profile: true } },
    { select: { _count: { select: { orders: true } } } });
  const item_key = () => ({ orderId_sku: { orderId: order(), sku: sku() } });
  const nested = () => pick(
    { orders: { create: { id: order(), total: number() } } }, { orders: { connect: { id: order() } } },
    { orders: { updateMany: { where: {}, data: { total: { increment: 1 } } } } }, { orders: { deleteMany: { total: 0 } } },
    { orders: { update: { where: { id: order() }, data: { total: 9 } } } },
    { profile: { upsert: { create: {}, update: { name: 'again' } } } }, { profile: { update: { name: 'new' } } });
  const upsert = (id = user()) => ({ where: pick({ id }, { id }, { email: 'a@x' }), create: { id, ...values() }, update: changes(), ...shape() });
  const upsert_item = (key = item_key()) => ({ where: key, create: key.orderId_sku, update: { quantity: { increment: 1 } } });
  return () => pick(
    () => ['user', 'create', { data: { id: user(), ...values() }, ...shape() }],
    () => ['user', 'create', { data: { id: user(), ...pick({}, { profile: { create: {} } }, { orders: { createMany: { data: [{ id: order() }] } } }) } }],
    () => ['user', 'createMany', { data: [{ id: user(), ...values() }, { id: user() }], skipDuplicates: pick(true, false) }],
    () => ['user', pick('findUnique', 'findUniqueOrThrow'), { where: unique(), ...shape() }],
    () => ['user', pick('findFirst', 'findMany', 'findMany'), { where: filter(), orderBy: [{ [pick('credits', 'score', 'balance')]: pick('asc', 'desc') }, { id: 'asc' }], ...some({ take: 1, skip: 1 }), ...shape() }],
    () => ['user', 'count', { where: filter() }],
    () => ['user', 'aggregate', { where: filter(), _count: true, _sum: { credits: true, balance: true }, _max: { expiresAt: true } }],
    () => ['user', 'update', { where: unique(), data: changes(), ...shape() }],
    () => ['user', 'update', { where: { id: user() }, data: nested(), ...shape() }],
    () => ['user', 'updateMany', { where: filter(), data: changes() }],
    () => ['user', 'upsert', upsert()],
    () => pick(['user', 'delete', { where: unique(), ...shape() }], ['user', 'deleteMany', { where: filter() }], ['order', 'delete', { where: { id: order() } }]),
    () => ['order', 'create', { data: { id: order(), total: pick(number(), null), ...pick({ userId: user() }, { user: { connect: { id: user() } } },
      { user: { connectOrCreate: { where: { id: 'c' }, create: { id: 'c' } } } }), ...some({ items: { create: [{ sku: sku() }, { sku: 'z' }] } }) }, include: { user: true } }],
    () => ['order', 'update', { where: { id: order() }, data: pick({ userId: user() }, { user: { disconnect: true } }, { user: { update: { credits: 7 } } }) }],
    () => pick(['item', 'upsert', upsert_item()], ['item', 'findUnique', { where: item_key() }]),
  )();
}

const outcome_of = (promise) => promise.then((value) => ({ value }), (error) => ({ error: error.code ?? error.name }));

// Reports each step as a line. `statements` returns the number of statements so far.
export async function run_program(prisma, seed, report, statements) {
  const pick = picker(seed);
  const next_call = call_generator(pick);
  const start = (client, [model, method, argument]) => client[model][method](argument);
  const forms = {
    single: ([call]) => start(prisma, call),
    batch: (calls) => prisma.$transaction(calls.map((call) => start(prisma, call))),
    interactive: (calls) => prisma.$transaction(async (tx) => [await start(tx, calls[0]), await start(tx, calls[1])]),
    catching: (calls) => prisma.$transaction(async (tx) => [await start(tx, calls[0]), await outcome_of(start(tx, calls[1]))]),
  };
  for (const model of ['order', 'profile', 'user']) await prisma[model].deleteMany();
  await prisma.user.createMany({ data: [{ id: 'a', email: 'a@x', credits: 1 }, { id: 'b', score: 0.5 }] });
  await prisma.order.create({ data: { id: 'o1', total: 2, userId: 'a', items: { create: { sku: 'x' } } } });
  for (let step = 0; step < 12; ++step) {
    const form = pick('single', 'single', 'single', 'single', 'single', 'batch', 'interactive', 'catching');
    const calls = form === 'single' ? [next_call()] : [next_call(), next_call()];
    const before = statements();
    const outcome = await outcome_of(Promise.resolve(forms[form](calls)));
    // Two calls can race only if one of them takes several statements.
    const is_atomic = form === 'single' && calls[0][1] === 'upsert' && !outcome.error ? statements() - before === 1 : undefined;
    report(JSON.stringify({ seed, form, calls, ...outcome, is_atomic }));
  }
  const rows = [await prisma.user.findMany({ orderBy: { id: 'asc' }, include: { profile: true } }),
    await prisma.order.findMany({ orderBy: { id: 'asc' }, include: { items: { orderBy: { sku: 'asc' } } } })];
  report(JSON.stringify({ seed, rows }));
}
