// A commander gives an order, and the lieutenants tell each other what they were told. One general is a traitor
// and says what it likes. The loyal lieutenants must all do the same (IC1), and what a loyal commander
// ordered (IC2). By word of mouth that takes four generals: OM(1). With signatures three will do: SM(1).
// Lamport, Shostak and Pease, "The Byzantine Generals Problem", 1982, sections 2 to 4.
// The paper assumes that a missing message is noticed (A3), which needs a known bound on message delay. Each
// round therefore has a timeout, and a missing value counts as "retreat". A signature is a symbol: the order
// that the commander signed, which no lieutenant's code alters.

export const title = "Byzantine generals";
export const sentence = "Generals must agree to attack or retreat, although one of them may be a traitor.";
export const parameters = { traitor: ["lieutenant", "commander", "nobody"], signatures: false, timeouts: true };

const longestDelay = 800_000; // of a message, in microseconds
const lastOrder = 30_000_000; // all have agreed that a commander who is silent until then orders a retreat

/** @typedef {{ order: string, signature?: string }} Word */

/** @param {string} order */
const signed = (order) => `signed_${order}`;
/** @param {Context} ctx */
const anything = (ctx) => ["attack", "retreat", "nothing"][ctx.choose(3)];
/** @param {string[]} orders */
const majority = (orders) => (2 * orders.filter((order) => order === "attack").length > orders.length ? "attack" : "retreat");
/** @param {string[]} orders */
const choice = (orders) => (orders.includes("attack") && !orders.includes("retreat") ? "attack" : "retreat");

export class Commander {
  static shape = "coordinator";
  static requests = { giveOrder: { attack: true } };
  disk = { loyal: true, order: /** @type {string | null} */ (null) };

  /** @type {On} */
  start(ctx) {
    this.disk.loyal = ctx.parameters.traitor !== "commander";
    if (ctx.parameters.timeouts && !this.disk.order) ctx.after(lastOrder, "tooLateToOrder");
  }
  tooLateToOrder() { this.disk.order = "retreat"; }
  /** @type {On<{ attack: boolean }>} */
  giveOrder(ctx, { attack }) {
    if (this.disk.order) return;
    ctx.cancel("tooLateToOrder");
    this.disk.order = attack ? "attack" : "retreat";
    for (const lieutenant of ctx.all(Lieutenant)) {
      const order = this.disk.loyal ? this.disk.order : anything(ctx);
      ctx.send(lieutenant, "Command", ctx.parameters.signatures ? { order, signature: signed(order) } : { order });
    }
  }
  caption() {
    if (!this.disk.loyal) return "traitor";
    return this.disk.order ? `commands: ${this.disk.order}` : "";
  }
}

export class Lieutenant {
  static shape = "server";
  disk = {
    loyal: true,
    decision: /** @type {string | null} */ (null),
    heard: /** @type {Map<NetworkNode, string>} */ (new Map()),
  };

  /** @type {On} */
  start(ctx) {
    this.disk.loyal = ctx.parameters.traitor !== "lieutenant" || ctx.self !== ctx.all(Lieutenant).at(-1);
    if (!ctx.parameters.timeouts || this.hasHeardAll(ctx)) return;
    if (this.disk.heard.size > 0) this.beginRounds(ctx);
    else ctx.after(lastOrder + 2 * longestDelay, "firstRoundOver");
  }
  // The first message tells a lieutenant that the commander has spoken. Another lieutenant may learn that one
  // delay later, wait one more for its own order, and relay it within a third.
  /** @type {On} */
  beginRounds(ctx) {
    ctx.after(longestDelay, "firstRoundOver");
    ctx.after(3 * longestDelay, "secondRoundOver");
  }
  /** @type {On} */
  firstRoundOver(ctx) {
    const commander = ctx.first(Commander);
    if (commander) this.Command(ctx, commander, { order: "nothing" });
  }
  /** @type {On} */
  secondRoundOver(ctx) {
    this.firstRoundOver(ctx);
    for (const other of ctx.others(Lieutenant)) this.HeSaid(ctx, other, { order: "nothing" });
  }
  /** @type {OnMessage<Word>} */
  Command(ctx, from, word) {
    if (this.disk.heard.has(from)) return;
    for (const other of ctx.others(Lieutenant))
      ctx.send(other, "HeSaid", this.disk.loyal ? word : { ...word, order: anything(ctx) });
    this.HeSaid(ctx, from, word);
    ctx.cancel("firstRoundOver");
  }
  /** @type {OnMessage<Word>} */
  HeSaid(ctx, from, { order, signature }) {
    const { signatures, timeouts } = ctx.parameters;
    const { heard, loyal } = this.disk;
    if (heard.has(from)) return;
    if (timeouts && heard.size === 0) this.beginRounds(ctx);
    heard.set(from, signatures && order !== "nothing" && signature !== signed(order) ? "forged" : order);
    if (!this.hasHeardAll(ctx)) return;
    ctx.cancel("secondRoundOver");
    if (loyal) this.disk.decision = (signatures ? choice : majority)([...heard.values()]);
  }
  /** @param {Context} ctx */
  hasHeardAll(ctx) { return this.disk.heard.size === ctx.all(Lieutenant).length; }
  caption() {
    if (!this.disk.loyal) return "traitor";
    if (this.disk.decision) return `decides: ${this.disk.decision}`;
    return this.disk.heard.size > 0 ? `received orders: ${[...this.disk.heard.values()].join(", ")}` : "";
  }
}

/** @param {World} world */
const decided = (world) => world.all(Lieutenant).filter(({ disk }) => disk.decision);

/** @type {Properties} */
export const always = {
  loyalAgree(world) {
    const [attacker, other] = ["attack", "retreat"].map((order) => decided(world).find(({ disk }) => disk.decision === order));
    if (attacker && other)
      return { why: `${attacker.name} attacks and ${other.name} retreats, and both are loyal.`, nodes: [attacker, other] };
  },
  orderObeyed(world) {
    const commander = world.first(Commander);
    if (!commander?.disk.loyal) return;
    const order = commander.disk.order ?? "retreat";
    const astray = decided(world).find(({ disk }) => disk.decision !== order);
    if (!astray) return;
    const why = `${commander.name} ordered ${order} and ${astray.name} chose ${astray.disk.decision}, and both are loyal.`;
    return { why, nodes: [commander, astray] };
  },
};
/** @type {Properties} */
export const sometimes = {
  loyalDecide: (world) => world.all(Lieutenant).every(({ disk }) => disk.decision || !disk.loyal) &&
    "Every loyal lieutenant has decided.",
};
/** @type {Meters} */
export const meters = {
  signaturesChecked: (world) =>
    (world.parameters.signatures ? world.all(Lieutenant).reduce((sum, { disk }) => sum + disk.heard.size, 0) : 0),
};
export const sentences = {
  traitor: "Which general is the traitor and sends arbitrary orders: the last lieutenant, the commander, or nobody.",
  signatures: "Orders carry the commander's unforgeable signature, as in SM(1). If off, messages are oral, as in OM(1).",
  timeouts: "Each round times out, and a missing value counts as retreat. If off, a silent general blocks the others.",
  loyalAgree: "Agreement: all loyal lieutenants make the same decision.",
  orderObeyed: "Validity: if the commander is loyal, every loyal lieutenant obeys the order.",
  loyalDecide: "The loyal lieutenants come to a decision.",
  signaturesChecked: "Messages whose signature a lieutenant had to check.",
};

/** @type {Views} */
export const views = (world) => {
  const commander = world.first(Commander);
  if (!commander) return [];
  const lieutenants = world.all(Lieutenant);
  const judges = lieutenants.filter(({ disk }) => disk.loyal).slice(0, 3);
  /** @type {(general: Seen<Commander> | Seen<Lieutenant>, judge: Seen<Lieutenant>) => Cell} */
  const report = (general, judge) => {
    const word = judge.disk.heard.get(general.node);
    if (!word) return { text: general.node === judge.node ? "–" : "…", status: "muted" };
    if (word === "forged") return { text: "bad signature", status: "good" };
    return { text: word, status: general.disk.loyal || word === commander.disk.order ? "plain" : "warning" };
  };
  const split = new Set(decided(world).map(({ disk }) => disk.decision)).size > 1;
  /** @type {(judge: Seen<Lieutenant>) => Cell} */
  const verdict = ({ disk: { decision } }) => {
    if (!decision) return { text: "…", status: "muted" };
    return { text: decision, status: (commander.disk.loyal ? decision !== commander.disk.order : split) ? "bad" : "good" };
  };
  /** @type {ViewRow[]} */
  const rows = [commander, ...lieutenants.slice(0, 50)].map((general) => ({
    ...(general.disk.loyal ? { node: general.node } : { label: `${general.name} (traitor)` }),
    cells: judges.map((judge) => report(general, judge)),
  }));
  rows.push({ label: "decision", total: true, cells: judges.map(verdict) });
  return [
    {
      kind: "table", title: "Orders received", rows,
      columns: ["sender", ...judges.map(({ name }) => `to ${name}`)],
      note: world.parameters.signatures ? "Only signed orders count." : "The majority decides; a tie means retreat.",
    },
    { leader: commander.node },
  ];
};
