// External services whose effects cannot be undone. Idempotency keys and webhooks follow Stripe.
import { Part, checked, requester } from "netsplit/parts";

/** @typedef {{ event: string, type: string, id: Key, object: any }} WebhookEvent */
/** @typedef {{ endpoint: number, event: WebhookEvent }} Webhook  an endpoint is a service */
/** @typedef {{ value: any } | { code: string, unknown: boolean }} Response */

const irregular = "10%";  // the rate of each enabled irregularity in a random run
const irregular_delay = "1s";
const webhook_retry = "30s";
const key_length_max = 255;
const stripe = checked.warnOnly("Stripe would reject this");
const unusable = checked.warnOnly("A request that needs this option fails");
const getters = new Map([["charge", "charged"], ["refund", "refunded"], ["send", "sent"]]);

// Event ids are unique, but say nothing about the order of the events. The multiplier is coprime to
// the modulus, and makes most ids sort before the preceding id, as the second and third do.
/** @type {(provider: NetworkNode, count: number) => string} */
const event_id = (provider, count) =>
  `evt_${(count * 1_226_119 % 36 ** 4).toString(36).padStart(4, "0")}${provider.id}`;

// Returns a function that sends a request which takes an idempotency key.
/** @type {(link: Link) => (message: string, fields: object, options?: object) => Promise<any>} */
const idempotent_requester = (link) => (message, fields, options) => {
  const method = `${link.name}.${message.toLowerCase()}`;
  const given = checkedOptions(method, options, ["idempotencyKey", "timeout"]);
  if (given.idempotencyKey === null) delete given.idempotencyKey;  // the SDK omits the header
  if (given.idempotencyKey !== undefined) {
    const what = `the idempotencyKey in ${method}`;
    const { length } = String(checked.key(what, given.idempotencyKey));
    const expected = `1 to ${key_length_max} characters`;
    stripe.that(`the length of ${what}`, length, length <= key_length_max, expected);
    checked.advised(what, given.idempotencyKey, length > 0, expected);
  }
  return requester(link)(message, fields, given, ["idempotencyKey"]);
};

export class Api extends Part {
  static shape = "server";
  static reductions = { reads: ["Get"] };
  static options = {
    keyLifetime: null, processing: 0, errors: false, declines: false, reorders: true,
    duplicates: true, webhookAttempts: Infinity,
  };
  static timers = { expiry: {} };

  /** @param {Record<string, any>} options */
  static check(options) {
    super.check(options);
    unusable.duration(`the option processing of ${this.name}`, options.processing);
    unusable.duration(`the option keyLifetime of ${this.name}`, options.keyLifetime ?? 0);
    checked.count(`the option webhookAttempts of ${this.name}`, options.webhookAttempts);
  }

  /** @type {(link: Link) => ApiHandle} */
  static connect(link) {
    const request = idempotent_requester(link);
    return {
      perform(action, id, fields = {}, options) {
        const what = `the third argument of ${link.name}.perform`;
        const effect = { action, id, ...checked.fields(what, fields) };
        if (!equal([effect.action, effect.id], [action, id]))
          noteMistake(`${what} has another action or id, which is ignored: rename that field`);
        return request("Perform", { ...fields, action, id }, options);
      },
      put(id, fields, options) {
        checked.key(`the id in ${link.name}.put`, id);
        checked.fields(`the second argument of ${link.name}.put`, fields);
        return request("Put", { id, set: fields }, options);
      },
      get: (id, options) =>
        requester(link)("Get", { id: checked.key(`the id in ${link.name}.get`, id) }, options),
    };
  }

  /**
   * @type {{ effects: any[], objects: Map<string, any>, _events: number, _undelivered: Webhook[],
   *   _keys: Map<string, { request: unknown, response: Response | null }> }}
   */
  disk = { effects: [], objects: new Map(), _events: 0, _undelivered: [], _keys: new Map() };

  get effects() { return this.disk.effects; }
  /** @param {string} action */
  done(action) { return netsplitHost.idsOfAction(this.effects, action); }
  /** @param {Key} id */
  object(id) { return this.disk.objects.get(String(id)) ?? null; }

  /** @type {On} */
  restart(ctx) {
    for (const [key, saved] of this.disk._keys) {
      if (saved.response) this.expireLater(ctx, key);
      else this.disk._keys.delete(key);
    }
    for (const webhook of this.disk._undelivered) this.deliver(ctx, webhook);
  }

  /** @type {OnCall} */
  Perform(ctx, from, { idempotencyKey, ...effect }) {
    return this.perform(ctx, idempotencyKey, effect);
  }

  /** @type {OnCall} */
  Put(ctx, from, { id, set, idempotencyKey }) {
    return this.once(ctx, idempotencyKey, { id, set }, () => {
      const before = this.object(id);
      this.disk.objects.set(String(id), { ...before, ...set });
      this.announce(ctx, before ? "updated" : "created", id, this.object(id));
      return this.object(id);
    });
  }

  /** @type {OnMessage} */
  Get(ctx, from, { id }) { return this.object(id); }

  /** @type {(ctx: Context, key: string) => void} */
  expireLater(ctx, key) {
    if (this.options.keyLifetime !== null) ctx.after(this.options.keyLifetime, "expiry", { key });
  }

  /** @type {On<{ key: string }>} */
  expiry(ctx, { key }) { this.disk._keys.delete(key); }

  /** @type {(ctx: Context, key: Key | undefined, request: any) => Promise<any>} */
  perform(ctx, key, request) {
    return this.once(ctx, key, request, () => {
      this.validate(request);
      if (this.options.declines && ctx.chance(irregular)) throw new Failure("declined");
      const effect = this.effectOf(request);
      this.effects.push(effect);
      this.announce(ctx, effect.action, effect.id, effect);
      return effect;
    });
  }

  /** @type {(effect: any) => void} A subclass throws a Failure to refuse the effect. */
  validate() {}

  /** @type {(request: any) => any} A subclass adds the fields that the provider assigns. */
  effectOf(request) { return request; }

  // The first response to a key is saved and repeated, whatever it was.
  /**
   * @type {(ctx: Context, key: Key | undefined, request: unknown, act: () => any) => Promise<any>}
   */
  async once(ctx, given_key, request, act) {
    const key = given_key === undefined ? undefined : String(given_key);
    const { processing } = this.options;
    const earlier = key === undefined ? undefined : this.disk._keys.get(key);
    if (earlier && !equal(earlier.request, request)) {
      netsplitHost.remark("reused_key", ctx.self.name);
      throw new Failure("key reused");
    }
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
    const endpoints = ctx.handlersOf("Webhook");
    if (endpoints.length === 0) return;
    const event = event_id(ctx.self, ++this.disk._events);
    for (const endpoint of endpoints.keys()) {
      const webhook = { endpoint, event: { event, type, id, object } };
      this.disk._undelivered.push(webhook);
      this.deliver(ctx, webhook);
    }
  }

  /** @type {(ctx: Context, webhook: Webhook) => Promise<void>} */
  async deliver(ctx, webhook) {
    const { reorders, duplicates, webhookAttempts } = this.options;
    if (reorders && ctx.chance(irregular)) await ctx.sleep(irregular_delay);
    const is_duplicated = duplicates && ctx.chance(irregular);
    const overlaps = is_duplicated && ctx.chance("50%");
    if (overlaps) this.post(ctx, webhook);
    for (let left = webhookAttempts; !await this.post(ctx, webhook) && left > 1; --left) {
      if (left === Infinity) noteSimplification("endless webhook");
      await ctx.sleep(webhook_retry);
    }
    this.disk._undelivered.splice(this.disk._undelivered.indexOf(webhook), 1);
    if (!is_duplicated || overlaps) return;
    await ctx.sleep(irregular_delay);
    await this.post(ctx, webhook);
  }

  /** @type {(ctx: Context, webhook: Webhook) => Promise<boolean>} */
  post(ctx, { endpoint, event }) {
    const instances = ctx.handlersOf("Webhook")[endpoint];
    return ctx.call(instances[ctx.choose(instances.length)], "Webhook", event)
      .then(() => true, () => false);
  }

  /** @type {typeof Part.signatures} */
  static signatures = {
    Perform: ({ action, id, idempotencyKey, ...fields }) =>
      [action, id, fields, ...idempotencyKey === undefined ? [] : [{ idempotencyKey }]],
    Put: ({ id, set, ...options }) => [id, set, options],
    Get: ({ id }) => [id],
    Charge: ({ id, amount, ...options }) => [id, amount, options],
    Refund: ({ id, amount, ...options }) => [id, amount, options],
    Send: ({ recipient, ...options }) => [recipient, options],
  };

  /** @type {typeof Part.signatures} */
  static subjects = {
    Charge: ({ id, amount }) => [{ id, amount }],
    Refund: ({ id, amount }) => [{ id, amount }],
  };

  // Each action is named as a property reads it: `charged`, or `done("publish")`.
  /** @type {typeof Part.publicState} */
  static publicState(api) {
    const { effects, ...others } = super.publicState(api);
    for (const { action } of effects) {
      const getter = getters.get(action);
      others[getter && getter in api ? getter : `done("${action}")`] ??= api.done(action);
    }
    return others;
  }

  /** @type {(api: Seen<Api>) => Cell[]} */
  static card(api) {
    const { plain } = netsplitHost;
    const effects = api.effects.map(({ action, id, ...fields }) =>
      `${action} ${plain({ id, ...fields })}`);
    if (effects.length + api.disk.objects.size === 0)
      return [{ text: "charged" in api ? "no charges" : "nothing done", status: "muted" }];
    return [
      ...[...api.disk.objects].map(([id, object]) => `${id}: ${plain(object)}`),
      ...effects.map((text, i) => effects.indexOf(text) === i ? text : `again: ${text}`),
    ];
  }

  /** @type {(api: Seen<Api>) => ProtocolView[]} */
  static views(api) {
    const objects = [...api.disk.objects].map(([id, object]) => ({ id, ...object }));
    const effects = api.effects.map(({ action, id, ...fields }) => ({ id, action, ...fields }));
    const table = this.table(api, [...effects, ...objects]);
    const keys = effects.map(({ id, action }) => JSON.stringify([id, action]));
    const rows = table.rows.map((row, i) =>
      i < keys.length && keys.indexOf(keys[i]) < i ? { ...row, status: /** @type {const} */ ("warning") } : row);
    return [{ ...table, rows }];  // an effect that repeats an earlier one stands out
  }
}

export class Payments extends Api {
  static options = { ...Api.options, chargeIds: false };

  /** @type {(link: Link) => PaymentsHandle} */
  static connect(link) {
    /** @type {(message: string) => PaymentsHandle["charge"]} */
    const transfer = (message) => (id, given, options) => {
      const what = `the amount in ${link.name}.${message.toLowerCase()}`;
      const expected = "a positive integer, such as a number of cents";
      const amount = stripe.integer(what, given, expected);
      stripe.that(what, amount, amount > 0, expected);
      return idempotent_requester(link)(message, { id, amount }, options);
    };
    return { ...super.connect(link), charge: transfer("Charge"), refund: transfer("Refund") };
  }

  get charged() { return this.done("charge"); }
  get refunded() { return this.done("refund"); }
  /** @param {Key} id */
  net(id) {
    /** @param {string} action */
    const total = (action) => this.effects
      .filter((one) => equal(one.id, id) && one.action === action)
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

  /** @type {(request: any) => any} */
  effectOf(request) {
    if (!this.options.chargeIds || request.action !== "charge") return request;
    return { ...request, chargeId: `ch_${this.charged.length + 1}` };
  }
}

export class Email extends Api {
  static options = { ...Api.options, idempotencyKeys: true };

  /** @type {(link: Link) => EmailHandle} */
  static connect(link) {
    const request = idempotent_requester(link);
    return {
      ...super.connect(link),
      send: (to, options) => request("Send", { recipient: to }, options),
    };
  }

  get sent() { return this.done("send"); }

  /** @type {OnCall} */
  Send(ctx, from, { recipient, idempotencyKey }) {
    const key = this.options.idempotencyKeys === false ? undefined : idempotencyKey;
    if (key !== undefined && this.disk._keys.has(String(key)))
      noteSimplification("idempotent email");
    return this.perform(ctx, key, { action: "send", id: recipient });
  }
}
