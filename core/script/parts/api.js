// External services whose effects cannot be undone. Idempotency keys and webhooks follow Stripe.
import { Part, requester } from "netsplit/parts";

/** @typedef {{ event: number, type: string, id: Key, object: any }} WebhookEvent */
/** @typedef {{ value: any } | { code: string, unknown: boolean }} Response */

const irregular = "10%";  // the rate of each enabled irregularity in a random run
const irregular_delay = "1s";
const webhook_retry = "30s";

export class Api extends Part {
  static shape = "server";
  static options = {
    keyLifetime: null, processing: 0, errors: false, declines: false, reorders: true,
    duplicates: true,
  };
  static timers = { expiry: {} };

  /** @type {(link: Link) => ApiHandle} */
  static connect(link) {
    const request = requester(link);
    return {
      perform: (action, id, fields = {}, options) =>
        request("Perform", { ...fields, action, id }, options, ["idempotencyKey"]),
      put: (id, fields, options) =>
        request("Put", { id, set: fields }, options, ["idempotencyKey"]),
      get: (id, options) => request("Get", { id }, options),
    };
  }

  /**
   * @type {{ effects: any[], objects: Map<Key, any>, _events: number, _undelivered: WebhookEvent[],
   *   _keys: Map<Key, { request: unknown, response: Response | null }> }}
   */
  disk = { effects: [], objects: new Map(), _events: 0, _undelivered: [], _keys: new Map() };

  get effects() { return this.disk.effects; }
  /** @param {string} action */
  done(action) { return this.effects.filter((one) => one.action === action).map((one) => one.id); }
  /** @param {Key} id */
  object(id) { return this.disk.objects.get(id) ?? null; }

  /** @type {On} */
  restart(ctx) {
    for (const [key, saved] of this.disk._keys) {
      if (saved.response) this.expireLater(ctx, key);
      else this.disk._keys.delete(key);
    }
    for (const event of this.disk._undelivered) this.deliver(ctx, event);
  }

  /** @type {OnCall} */
  Perform(ctx, from, { idempotencyKey, ...effect }) {
    return this.perform(ctx, idempotencyKey, effect);
  }

  /** @type {OnCall} */
  Put(ctx, from, { id, set, idempotencyKey }) {
    return this.once(ctx, idempotencyKey, { id, set }, () => {
      const before = this.object(id);
      this.disk.objects.set(id, { ...before, ...set });
      this.announce(ctx, before ? "updated" : "created", id, this.object(id));
      return this.object(id);
    });
  }

  /** @type {OnMessage} */
  Get(ctx, from, { id }) { return this.object(id); }

  /** @type {(ctx: Context, key: Key) => void} */
  expireLater(ctx, key) {
    if (this.options.keyLifetime !== null) ctx.after(this.options.keyLifetime, "expiry", { key });
  }

  /** @type {On<{ key: Key }>} */
  expiry(ctx, { key }) { this.disk._keys.delete(key); }

  /** @type {(ctx: Context, key: Key | undefined, effect: any) => Promise<any>} */
  perform(ctx, key, effect) {
    return this.once(ctx, key, effect, () => {
      this.validate(effect);
      if (this.options.declines && ctx.chance(irregular)) throw new Failure("declined");
      this.effects.push(effect);
      this.announce(ctx, effect.action, effect.id, effect);
      return effect;
    });
  }

  /** @type {(effect: any) => void} A subclass throws a Failure to refuse the effect. */
  validate() {}

  // The first response to a key is saved and repeated, whatever it was.
  /**
   * @type {(ctx: Context, key: Key | undefined, request: unknown, act: () => any) => Promise<any>}
   */
  async once(ctx, key, request, act) {
    const { processing } = this.options;
    const earlier = key === undefined ? undefined : this.disk._keys.get(key);
    if (earlier && !equal(earlier.request, request)) throw new Failure("key reused");
    if (earlier && !earlier.response) throw new Failure("conflict", { unknown: true });
    const saved = earlier ?? { request, response: null };
    if (!saved.response) {
      if (key !== undefined) this.disk._keys.set(key, saved);
      if (microseconds(processing) > 0) await ctx.sleep(processing);
      saved.response = this.execute(ctx, act);
      if (key !== undefined) this.expireLater(ctx, key);
    }
    if ("code" in saved.response) throw new Failure(saved.response.code, saved.response);
    return saved.response.value;
  }

  /** @type {(ctx: Context, act: () => any) => Response} */
  execute(ctx, act) {
    try {
      if (!this.options.errors || !ctx.chance(irregular)) return { value: act() };
      if (ctx.chance("50%")) act();
      return { code: "server error", unknown: true };
    } catch (failure) {
      if (!(failure instanceof Failure)) throw failure;
      return { code: failure.code, unknown: failure.unknown };
    }
  }

  /** @type {(ctx: Context, type: string, id: Key, object: any) => void} */
  announce(ctx, type, id, object) {
    if (ctx.handlersOf("Webhook").length === 0) return;
    const event = { event: ++this.disk._events, type, id, object };
    this.disk._undelivered.push(event);
    this.deliver(ctx, event);
  }

  /** @type {(ctx: Context, event: WebhookEvent) => Promise<void>} */
  async deliver(ctx, event) {
    const { reorders, duplicates } = this.options;
    if (reorders && ctx.chance(irregular)) await ctx.sleep(irregular_delay);
    const is_duplicated = duplicates && ctx.chance(irregular);
    const overlaps = is_duplicated && ctx.chance("50%");
    if (overlaps) this.post(ctx, event);
    while (!await this.post(ctx, event)) await ctx.sleep(webhook_retry);
    this.disk._undelivered.splice(this.disk._undelivered.indexOf(event), 1);
    if (!is_duplicated || overlaps) return;
    await ctx.sleep(irregular_delay);
    await this.post(ctx, event);
  }

  /** @type {(ctx: Context, event: WebhookEvent) => Promise<boolean>} */
  post(ctx, event) {
    const endpoints = ctx.handlersOf("Webhook").flat();
    return ctx.call(endpoints[ctx.choose(endpoints.length)], "Webhook", event)
      .then(() => true, () => false);
  }

  /** @type {(api: Seen<Api>) => ProtocolView[]} */
  static views(api) {
    const objects = [...api.disk.objects].map(([id, object]) => ({ id, ...object }));
    const effects = api.effects.map(({ action, id, ...fields }) => ({ id, action, ...fields }));
    return [this.table(api, [...effects, ...objects])];
  }
}

export class Payments extends Api {
  /** @type {(link: Link) => PaymentsHandle} */
  static connect(link) {
    const request = requester(link);
    return {
      ...super.connect(link),
      charge: (id, amount, options) =>
        request("Charge", { id, amount }, options, ["idempotencyKey"]),
      refund: (id, amount, options) =>
        request("Refund", { id, amount }, options, ["idempotencyKey"]),
    };
  }

  get charged() { return this.done("charge"); }
  get refunded() { return this.done("refund"); }
  /** @param {Key} id */
  net(id) {
    /** @param {string} action */
    const total = (action) => this.effects.filter((one) => one.id === id && one.action === action)
      .reduce((sum, one) => sum + one.amount, 0);
    return total("charge") - total("refund");
  }

  /** @type {OnCall} */
  Charge(ctx, from, { id, amount, idempotencyKey }) {
    return this.perform(ctx, idempotencyKey, { action: "charge", id, amount });
  }

  /** @type {OnCall} */
  Refund(ctx, from, { id, amount, idempotencyKey }) {
    return this.perform(ctx, idempotencyKey, { action: "refund", id, amount });
  }

  /** @type {(effect: any) => void} */
  validate({ action, id, amount }) {
    if (action === "refund" && amount > this.net(id)) throw new Failure("nothing to refund");
  }
}

export class Email extends Api {
  /** @type {(link: Link) => EmailHandle} */
  static connect(link) {
    const request = requester(link);
    return {
      ...super.connect(link),
      send: (to, options) => request("Send", { recipient: to }, options, ["idempotencyKey"]),
    };
  }

  get sent() { return this.done("send"); }

  /** @type {OnCall} */
  Send(ctx, from, { recipient, idempotencyKey }) {
    return this.perform(ctx, idempotencyKey, { action: "send", id: recipient });
  }
}
