// A mailing job takes longer than the queue's visibility timeout. After issue 2058 of pretix, where
// a job of almost four hours started again every hour; the times and the fixes are ours.
import { Client, Email, Queue, atMostOnce, design, exactlyOnce } from "netsplit/parts";

export const title = "A long mailing job";
export const parameters = { fix: ["none", "extend", "key"] };

const recipients = ["alice", "bob"];

export class Worker {
  /** @type {OnCall} */
  async Mail(ctx, from, { body, receipt }) {
    const { email, queue } = ctx.parts;
    const { fix } = ctx.parameters;
    for (const to of recipients) {
      await email.send(to, fix === "key" ? { idempotencyKey: `${body.mailing}-${to}` } : {});
      await ctx.sleep("20s");
      if (fix !== "none") await queue.extend(receipt, "30s");
    }
    await queue.delete(receipt);
  }
}

export const scenario = design({
  organizer: Client.with({
    call: ({ queue }, mailing) => queue.send("Mail", { mailing }), attempts: 1,
  }),
  queue: Queue.with({ visibility: "30s", reorders: false, duplicates: false }),
  worker: Worker,
  email: Email,
});

export const always = { mailedAtMostOnce: atMostOnce(({ email }) => email.sent) };
export const eventually = {
  everyoneIsMailed: exactlyOnce({
    actual: ({ email }) => email.sent,
    required: ({ organizer }) => organizer.confirmed.flatMap(() => recipients),
  }),
};
