// There are two mailings. Fix Mail, so that everyone
// gets each mailing once. Each email takes 20 seconds.
import { Client, Email, Queue, design } from "netsplit/parts";

export const title = "Fix the mailing job";

const recipients = ["alice", "bob"];

export class Worker {
  /** @type {OnCall} */
  async Mail(ctx, from, { body, receipt }) {
    const { email, queue } = ctx.parts;
    console.log("Mailing", body.mailing);
    for (const to of recipients) {
      await email.send(to);
      await ctx.sleep("20s");
    }
    await queue.delete(receipt);
  }
}

export const scenario = design({
  organizer: Client.with({
    call: ({ queue }, mailing) => queue.send("Mail", { mailing }), calls: 2, every: "3min", attempts: 1,
  }),
  queue: Queue.with({ visibility: "30s", reorders: false, duplicates: false }),
  worker: Worker,
  email: Email,
});

/** @type {(sent: Key[], to: string) => number} */
const count = (sent, to) => sent.filter((one) => one === to).length;

/** @type {Properties} */
export const always = {
  mailedAtMostOnce({ history, parts: { email } }) {
    const mailings = history.length;
    const to = recipients.find((to) => count(email.sent, to) > mailings);
    if (to) return `A mailing was sent to ${to} twice.`;
  },
};
/** @type {Properties} */
export const eventually = {
  everyoneIsMailed({ parts: { email, organizer } }) {
    const to = recipients.find((to) => count(email.sent, to) < organizer.confirmed.length);
    if (to) return `A mailing was never sent to ${to}.`;
  },
};
