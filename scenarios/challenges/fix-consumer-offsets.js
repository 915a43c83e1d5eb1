// A consumer applies the records of a partitioned log to a database, and commits their offsets.
import { Database, Topic, agree, design, neverNegative } from "netsplit/parts";

export const title = "Crediting deposits from a log";

export class Consumer {
  static shape = "server";
  // BEGIN your code
  // A record is { partition, offset, value }. Each partition counts its offsets from 0.
  // A commit also covers the earlier records of its partition. After a failure, the topic
  // delivers the uncommitted records again, while the old handler may still be running.
  // You may need db.transaction(async (tx) => { … }), where tx has the methods of db, and
  // db.insert("any table", { id }, { onConflict: "ignore" }), which returns null if the id exists.

  /** @type {OnCall<{ records: TopicRecord[] }>} */
  async Deposit(ctx, from, { records }) {
    const { db, topic } = ctx.parts;
    for (const record of records) {
      const { account, amount } = record.value;
      await topic.commit(record);
      await db.update("accounts", account, { balance: { add: amount } });
    }
  }
  // END your code
}

export class Teller {
  static shape = "client";
  static requests = { deposit: { account: 1, amount: 10 } };

  /** @type {OnAsync<{ account: number, amount: number }>} */
  async deposit(ctx, { account, amount }) {
    await ctx.parts.topic.append("Deposit", { account, amount }, { partitionKey: account });
  }
}

/** @type {any} */
const TwoPartitions = Topic.with({ partitions: 2, autoCommit: "off", session: "10s" });

// The records decide what the balances must be, so only a teller may append one.
export class Deposits extends TwoPartitions {
  /** @type {OnCall} */
  Append(ctx, from, fields) {
    if (!ctx.all(Teller).includes(from)) throw new Failure("forbidden");
    return super.Append(ctx, from, fields);
  }
}

const accounts = [1, 2, 3];

export const scenario = design({
  teller: Teller,
  topic: Deposits,
  consumer: Consumer,
  db: Database.with({
    tables: { accounts: [{ id: 1, balance: 0 }, { id: 2, balance: 0 }, { id: 3, balance: 0 }] },
  }),
});

/** @type {(topic: SeenParts[string]) => number[]} */
const deposited = (topic) => accounts.map((id) => topic.records
  .reduce((/** @type {number} */ sum, /** @type {TopicRecord} */ { value }) => sum + (value.account === id ? value.amount : 0), 0));
/** @type {(db: SeenParts[string]) => number[]} */
const balances = (db) => accounts.map((id) => Number(db.row("accounts", id)?.balance) || 0);
/** @type {(parts: SeenParts) => number[]} */
const depositsMinusBalances = ({ db, topic }) =>
  deposited(topic).map((sum, i) => sum - (balances(db)[i] ?? 0));

export const always = {
  creditedAtMostOnce: neverNegative((parts) => depositsMinusBalances(parts),
    { why: "An account was credited with more than was deposited." })
};
export const eventually = {
  depositsCredited: agree(({ db }) => balances(db), ({ topic }) => deposited(topic),
    { why: "A balance ends up different from the sum of its deposits." }),
};
export const sentences = {
  creditedAtMostOnce: "No balance ever exceeds the sum of its account's deposits.",
  depositsCredited: "Every balance eventually equals the sum of its account's deposits.",
};
