// Gossip: news that spreads like an epidemic, with nobody in charge. Round after round each node turns
// to one other, chosen at random, and who has the newer version gives it to the other.
//
// Source: Demers and others, "Epidemic algorithms for replicated database maintenance" (PODC 1987).
// Simplified: one value, and a counter of its versions stands for it; each node knows all others.
// The twin of gossip.h: under every scenario both give the same run, event by event.

export const title = "Gossip";
export const sentence = "An update spreads like an epidemic: in each round, nodes contact peers chosen at random.";

/** @typedef {{ version: Counted, source: NetworkNode | null, age: number }} Known  its age is in rounds */

export class Peer {
  static shape = "server";
  static requests = { publish: {} };
  /** @type {"unaware" | "knows" | "bored"} */
  state = "unaware";
  disk = {
    /** @type {Known} */
    known: { version: epoch(0), source: null, age: 0 },
    heardInRound: 0, // the age of the news when it came
    _latestRound: 0, _useless: 0, // of all news and since ever, for whoever judges the run
  };
  useless = 0; // contacts that told nobody anything new

  // Rounds are nobody's clock: each node begins its own at some moment of the first one.
  /** @type {On} */
  start(ctx) {
    this.state = this.disk.known.source ? "knows" : "unaware";
    if (ctx.parameters.way !== "direct_mail") ctx.after([0, ctx.parameters.period], "round");
  }
  /** @type {On} */
  publish(ctx) {
    const known = { version: this.disk.known.version.next(), source: ctx.self, age: 0 };
    this.learn(known);
    ctx.establish("published", known.version, 0, ctx.self);
    if (ctx.parameters.way === "direct_mail") ctx.send(ctx.others(Peer), "News", { known, exchange: false });
  }
  /** @type {On} */
  round(ctx) {
    const { way, period } = ctx.parameters;
    const { known } = this.disk;
    ctx.after(period, "round");
    if (this.state !== "unaware") known.age += 1;
    if (ctx.nodeCount < 2) return;
    if (way === "pull") ctx.send(anyOther(ctx), "Ask", { known });
    else if (way === "push_pull") ctx.send(anyOther(ctx), "News", { known, exchange: true });
    else if (this.state === "knows") ctx.send(anyOther(ctx), "News", { known, exchange: false });
  }

  /** @type {OnMessage<{ known: Known, exchange: boolean }>} */
  News(ctx, from, { known, exchange }) {
    if (isNewer(known, this.disk.known)) return this.learn(known);
    if (exchange) return this.Ask(ctx, from, { known });
    this.countUseless();
    if (ctx.parameters.way === "rumor") ctx.send(from, "OldNews", { _known: known });
  }
  // "Is there anything newer than this?"
  /** @type {OnMessage<{ known: Known }>} */
  Ask(ctx, from, { known }) {
    if (isNewer(this.disk.known, known)) ctx.send(from, "News", { known: this.disk.known, exchange: false });
    else this.countUseless();
  }
  // "I knew that": who spreads a rumor may lose interest (section 1.4).
  /** @type {OnMessage<{ _known: Known }>} */
  OldNews(ctx, from, { _known }) {
    if (isNewer(this.disk.known, _known)) return; // has had other news since
    if (ctx.chance(Math.floor(1_000_000 / ctx.parameters.interest))) this.state = "bored";
  }

  /** @param {Known} known */
  learn(known) {
    this.state = "knows";
    this.disk.known = known;
    this.disk.heardInRound = known.age;
    this.disk._latestRound = Math.max(this.disk._latestRound, known.age);
  }
  countUseless() {
    this.useless += 1;
    this.disk._useless += 1;
  }
  caption() {
    if (this.state === "unaware") return "not informed yet";
    if (this.state === "bored") return "stopped gossiping";
    return this.disk.heardInRound === 0 ? "informed in round 0" : `informed in round ${this.disk.heardInRound}`;
  }
}

// Of two versions with one number, that of the later node counts.
/** @type {(a: Known, b: Known) => boolean} */
const isNewer = (a, b) =>
  a.version === b.version ? (a.source?.id ?? -1) > (b.source?.id ?? -1) : a.version > b.version;

/** @param {Context} ctx */
function anyOther(ctx) {
  const drawn = ctx.choose(ctx.nodeCount - 1);
  return ctx.node(drawn < ctx.self.id ? drawn : drawn + 1);
}

// --- Who has heard, how late, and of what ---

/** @param {Seen<Peer>[]} peers */
const newestOf = (peers) => peers.map((peer) => peer.disk.known).reduce((a, b) => (isNewer(b, a) ? b : a));

/** @type {Properties} */
export const eventually = {
  converged(world) {
    const peers = world.all(Peer);
    const newest = newestOf(peers);
    const nodes = peers.filter((peer) => ["up", "paused"].includes(peer.condition) && isNewer(newest, peer.disk.known));
    if (nodes.length === 0) return;
    const who = nodes.length === 1 ? `${nodes[0].name} has` : `${nodes.length} nodes, including ${nodes[0].name}, have`;
    return { why: `${who} not received version ${newest.version} from ${newest.source}.`, nodes };
  },
  published(world) {
    const facts = world.facts("published");
    for (const { node, disk: { known: { version, source } } } of world.all(Peer))
      if (source && !facts.some((fact) => fact.key === version.value && fact.node === source))
        return { why: `${node} has version ${version}, which ${source} never published.`, nodes: [node, source] };
  },
};
/** @type {Budgets} */
export const budget = {
  inFewRounds: {
    limit: (world) => 3 * (32 - Math.clz32(world.nodeCount - 1)) + 3, // log2 n, rounded up
    measure(world) {
      const last = world.all(Peer).reduce((a, b) => (b.disk._latestRound > a.disk._latestRound ? b : a));
      const value = last.disk._latestRound;
      if (value === 0) return { value, why: "No node received an update after round 0." };
      return { value, why: `The slowest update reached ${last.name} in round ${value}.` };
    },
  },
};
/** @type {Meters} */
export const meters = {
  informed(world) {
    const peers = world.all(Peer);
    const newest = newestOf(peers);
    return newest.source ? peers.filter((peer) => !isNewer(newest, peer.disk.known)).length : 0;
  },
  uselessContacts: (world) => world.all(Peer).reduce((sum, peer) => sum + peer.disk._useless, 0),
};
export const sentences = {
  converged: "Convergence: every live node eventually has the newest version.",
  published: "Every version that a node holds was published by the node named as its source.",
  inFewRounds: "No node receives an update later than round 3 log2(n) + 3, where n is the number of nodes.",
  informed: "Nodes that have the newest version.",
  uselessContacts: "Contacts that gave neither node a newer version.",
};

export const parameters = {
  way: { usual: "push_pull", of: ["direct_mail", "rumor", "push", "pull", "push_pull"],
    sentence: "How an update spreads. Direct mail sends the update once to every node. Rumor mongering pushes it " +
      "until the sender loses interest. Push, pull and push-pull contact a random peer in every round." },
  period: { usual: "1s", from: "10ms", to: "1h", sentence: "Duration of one round." },
  interest: { usual: 1, from: 1, to: 100,
    sentence: "The k of rumor mongering: a node stops spreading an update with probability 1/k each time it " +
      "contacts a peer that already has it." },
};
export const scenario = {
  nodes: { n: [Peer, 12] },
  until: "12s",
  script: [{ at: "500ms", request: "publish", node: "n1" }],
};

/** @type {Views} */
export const views = (world) => {
  const { way } = world.parameters;
  const peers = world.all(Peer).filter((peer) => peer.condition !== "absent");
  const newest = peers.length > 0 ? newestOf(peers) : null;
  const informed = newest?.source ? peers.filter((peer) => !isNewer(newest, peer.disk.known)) : [];
  /** @type {ViewRow[]} */
  const rows = [{ label: "informed", value: informed.length }];
  if (way === "rumor") rows.push({ label: "spreading", value: informed.filter((peer) => peer.state === "knows").length });
  rows.push({ label: "all nodes", value: peers.length, limit: true });
  /** @type {ProtocolView} */
  const spread = { kind: "plot", title: way === "direct_mail" ? "Spread by direct mail" : "Spread by gossip", rows };
  if (informed.length > 0 && informed.length === peers.length) {
    const last = informed.reduce((most, peer) => Math.max(most, peer.disk.heardInRound), 0);
    spread.note = `The last node was reached in round ${last}.`;
    spread.noteStatus = "good";
  }
  if (way === "direct_mail") return [spread];
  const value = peers.reduce((sum, peer) => sum + peer.disk._useless, 0);
  return [spread, { kind: "plot", title: "Redundant exchanges", rows: [{ label: "exchanges", value }] }];
};
