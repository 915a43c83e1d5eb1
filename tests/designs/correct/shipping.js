// A worker charges an order, ships it, and only then deletes the job.
import { Api, Client, Payments, Queue, design, exactlyOnce } from "netsplit/parts";
export class Shop {
  async Order(ctx, from, { order }) {
    await ctx.parts.queue.send("Fulfil", { order });
  }
}
export class Worker {
  async Fulfil(ctx, from, { body: { order }, receipt }) {
    const { payments, carrier, queue } = ctx.parts;
    await payments.charge(order, 50, { idempotencyKey: order });
    await carrier.perform("ship", order, {}, { idempotencyKey: order });
    await queue.delete(receipt);
  }
}
export const scenario = design({
  customer: Client.with({ call: ({ shop }, order) => shop.Order({ order }) }),
  shop: Shop, worker: Worker, queue: Queue, payments: Payments, carrier: Api,
});
export const always = {
  paidOnceBeforeShipping({ parts: { payments, carrier } }) {
    if (carrier.done("ship").some((order) => payments.net(order) !== 50)) return "A shipped order was not paid exactly once.";
  },
};
export const eventually = {
  shipped: exactlyOnce({ actual: ({ carrier }) => carrier.done("ship"), required: ({ customer }) => customer.confirmed }),
};
