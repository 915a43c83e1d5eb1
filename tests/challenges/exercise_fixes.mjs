// Handler bodies for the design lessons that end in the editor. The first wrong one is the lesson's tempting fix.
const recharge = (charge) => `const { cache, db, payments } = ctx.parts;
    const { balance, recharges } = await db.get("accounts", account);
    if (balance >= 10) return;
    ${charge};
    await db.update("accounts", { id: account, recharges }, { balance: { add: 20 }, recharges: { add: 1 } });`;
const mailing = (options) => `const { email, queue } = ctx.parts;
    for (const to of recipients) { await email.send(to, ${options}); await ctx.sleep("20s"); await queue.extend(receipt, "30s"); }
    await queue.delete(receipt);`;
const store = (conflict) => `await ctx.parts.db.insert("subscriptions", { id, ...object }, { onConflict: ${conflict} });`;

export const exercise_fixes = {
  recharge: {
    wrong: [
      'if (!await cache.set(recharges, true, { ifAbsent: true })) return; await payments.charge(account, 20)',
      'await db.insert("flags", { id: recharges }); await payments.charge(account, 20)',
      'await payments.charge(account, 20, { idempotencyKey: account })',
    ].map(recharge),
    right: recharge('await payments.charge(account, 20, { idempotencyKey: account + recharges })'),
  },
  mailing: {
    wrong: ['{}', '{ idempotencyKey: to }'].map(mailing),
    right: mailing('{ idempotencyKey: body.mailing + to }'),
  },
  webhooks: {
    wrong: [
      `if (type === "created" && await ctx.parts.db.get("subscriptions", id)) return; ${store('"update"')}`,
      store('type === "created" ? "ignore" : "update"'),
      `object = await ctx.parts.provider.get(id); ${store('"update"')}`,
    ],
    right: `await ctx.parts.db.transaction(async (tx) => {
      await tx.insert("subscriptions", { id }, { onConflict: "update" });
      await tx.update("subscriptions", id, await ctx.parts.provider.get(id));
    });`,
  },
};

export const with_handler = (source, body) => source.replace(/(?<=\n {2}async .*\n)[^]*?(?=\n {2}\})/, `    ${body}`);
