// Runs handlers that use the real Prisma client, as written for Prisma 6 and for Prisma 7.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { folder, netsplit, printed, read, write, write_endpoint } from './harness.mjs';

const rows = 'rows: { User: [{ id: "a", email: "a@example.com" }] },';
const route = (body) => `import { Plan, Prisma, PrismaClient } from "@prisma/client";
import { PrismaNeon } from "@prisma/adapter-neon";
const db = new PrismaClient({ adapter: new PrismaNeon({}), datasourceUrl: "postgres://db/shop" });
export async function POST() {
  ${body}
  return Response.json({});
}`;

function use_version(version) {
  const manifest = JSON.parse(read('package.json'));
  manifest.dependencies['@prisma/client'] = version;
  write('package.json', JSON.stringify(manifest));
}

test('a row lock in raw SQL fixes a lost update, which is shown at its lines', () => {
  const add_credit = (lock) =>
    route(`await db.$transaction(async (tx) => {
      const [user] = await tx.$queryRaw\`SELECT credits FROM "User" WHERE id = \${"a"} ${lock}\`;
      await tx.user.update({ where: { id: "a" }, data: { credits: user.credits + 1 } });
    });`);
  const options = `${rows} requests: [{}, {}],`;
  const report = netsplit(1, ['verify', write_endpoint(add_credit(''), options)]);
  assert.match(report, /route\.ts:6[^]*route\.ts:7/);
  netsplit(0, ['verify', write_endpoint(add_credit('FOR UPDATE'), options), '--runs', '100']);
});

test('only a project for Prisma 5 or 6 has middleware and the target of a unique violation', () => {
  const code = route(`db.$use?.((params, next) => (console.log(params.action), next(params)));
    await db.user.create({ data: { email: "a@example.com", plan: Plan.PRO } }).catch((error) =>
      console.log(error instanceof Prisma.PrismaClientKnownRequestError, error.code, String(error.meta.target)));
    await db.auditLog.create({ data: { message: "done" } });`);
  use_version('^6.1.0');
  assert.deepEqual(printed(write_endpoint(code, rows)), ['create', 'true P2002 email', 'create']);
  use_version('^7.0.0');
  assert.deepEqual(printed(write_endpoint(code, rows)), ['true P2002 undefined']);
});

test('generated ids differ between processes, and replay exactly', () => {
  const code = route(`const payments = { create: { sessionId: "s", amount: 1 } };
    const { email } = await arguments[0].json();
    const user = await db.user.create({ data: { email, payments }, include: { payments: true } });
    console.log(user.id + "\\n" + user.payments[0].id);`);
  const file = write_endpoint(
    code,
    'requests: [{ body: { email: "b" } }, { body: { email: "c" } }],',
  );
  const ids = printed(file);
  assert.equal(new Set(ids).size, 4);
  assert.deepEqual(printed(file), ids);
});

test("a property sees an enum's value under Prisma's name", () => {
  rmSync(join(folder, 'supabase'), { recursive: true });
  write('mapped/schema.prisma', `datasource db {\n  provider = "postgresql"\n}\nenum State {\n  OPEN @map("open")\n  PAID @map("paid")\n}
model Cart {\n  id Int @id\n  state State\n}`);
  const file = write_endpoint(`import { PrismaClient } from "@prisma/client";
export const POST = async () => Response.json(await new PrismaClient().cart.updateMany({ data: { state: "PAID" } }));`,
  'schema: "mapped/schema.prisma", rows: { Cart: [{ id: 1, state: "OPEN" }] },');
  write(file, `${read(file)}
export const always = { unpaid: ({ parts }) => parts.db.rows("Cart")[0].state === "PAID" ? "It is paid." : undefined };`);
  assert.match(netsplit(1, ['verify', file, '--runs', '10', '--property', 'unpaid']), /It is paid\./);
});
