// A lost email is sent again only if the worker's heartbeats stop for an hour, which never happens.
import { Client, Email, design, exactlyOnce } from "netsplit/parts";
const send = (ctx) => ctx.parts.email.send(1, { idempotencyKey: 1 }).catch(() => {});
export class Worker {
  Go(ctx) { send(ctx); }
  async start(ctx) {
    for (;;) {
      await ctx.sleep("1s");
      await ctx.parts.monitor.Beat({}).catch(() => {});
    }
  }
}
export class Monitor {
  last = 0;
  Beat(ctx) { this.last = ctx.wallClock(); }
  async start(ctx) {
    for (this.last = ctx.wallClock(); ; await ctx.sleep("1s")) {
      if (ctx.wallClock() - this.last > microseconds("1h")) await send(ctx);
    }
  }
}
export const scenario = design({
  user: Client.with({ call: ({ worker }) => worker.Go({}) }), worker: Worker, monitor: Monitor, email: Email,
});
export const eventually = {
  sent: exactlyOnce({ actual: ({ email }) => email.sent, required: ({ user }) => user.confirmed }),
};
