// A post is shown at its own site at once and copied to the others in the background, where it may overtake
// what it answers. So it names its nearest dependencies, and a site shows it only once it shows those.
// Lloyd, Freedman, Kaminsky and Andersen, "Don't Settle for Eventual", 2011 (COPS: put_after, dep_check).
// Simplified: a site is one machine with one user, who reads all that it shows; no post is overwritten,
// so nothing conflicts.

export const title = "Causal consistency";
export const sentence = "Each site shows a conversation, and copies its user's posts to the others.";
export const parameters = { dependencies: false, resend: { usual: "4s", from: "500ms", to: "10s" } };

/** @typedef {{ kind: string, _id: string, _answers: string | null, after: string[] }} Post */

export class Site {
  static shape = "server";
  static requests = { postQuestion: {}, postAnswer: {} };
  disk = {
    shown: /** @type {Post[]} */ ([]),
    heldBack: /** @type {Post[]} */ ([]),
    _posted: 0,
    _unconfirmed: /** @type {{ to: NetworkNode, post: Post }[]} */ ([]),
  };

  /** @type {On} */
  postQuestion(ctx) { this.put(ctx, "question", null); }
  /** @type {On} */
  postAnswer(ctx) {
    const question = this.disk.shown.filter(({ kind }) => kind === "question").pop();
    if (question) this.put(ctx, "answer", question._id);
  }
  /** @type {(ctx: Context, kind: string, answers: string | null) => void} */
  put(ctx, kind, answers) {
    const after = ctx.parameters.dependencies ? this.nearest() : [];
    const post = { kind, _id: `${ctx.self.name} ${++this.disk._posted}`, _answers: answers, after };
    this.disk.shown.push(post);
    for (const to of ctx.others(Site)) this.disk._unconfirmed.push({ to, post });
    ctx.send(ctx.others(Site), "Post", post);
    ctx.after(ctx.parameters.resend, "resend");
  }
  // What nothing else here depends on: whoever shows these shows the rest.
  nearest() {
    const implied = new Set(this.disk.shown.flatMap(({ after }) => after));
    return this.disk.shown.map(({ _id }) => _id).filter((id) => !implied.has(id));
  }
  /** @type {OnMessage<Post>} */
  Post(ctx, from, post) {
    const { shown, heldBack } = this.disk;
    ctx.send(from, "Ack", { _id: post._id });
    if (has(shown, post._id) || has(heldBack, post._id)) return;
    heldBack.push(post);
    for (;;) {
      const ready = heldBack.findIndex(({ after }) => after.every((id) => has(shown, id)));
      if (ready < 0) return;
      shown.push(...heldBack.splice(ready, 1));
    }
  }

  /** @type {OnMessage<{ _id: string }>} */
  Ack(ctx, from, { _id }) {
    this.disk._unconfirmed = this.disk._unconfirmed.filter(({ to, post }) => to !== from || post._id !== _id);
    if (this.disk._unconfirmed.length === 0) ctx.cancel("resend");
  }
  /** @type {On} */
  resend(ctx) {
    for (const { to, post } of this.disk._unconfirmed) ctx.send(to, "Post", post);
    if (this.disk._unconfirmed.length > 0) ctx.after(ctx.parameters.resend, "resend");
  }
  /** @type {On} */
  restart(ctx) { this.resend(ctx); }
  caption() {
    if (this.disk.heldBack.length > 0) return `keeps ${this.disk.heldBack.length} back`;
    return `shows ${this.disk.shown.slice(-2).map(({ kind }) => kind).join(", ") || "nothing"}`;
  }
}

/** @type {(posts: Post[], id: string) => boolean} */
const has = (posts, id) => posts.some(({ _id }) => _id === id);

/** @type {Properties} */
export const always = {
  questionFirst(world) {
    for (const { name, node, disk } of world.all(Site))
      if (disk.shown.some(({ _answers }) => _answers && !has(disk.shown, _answers)))
        return { why: `${name} shows an answer without its question.`, nodes: [node] };
  },
};
/** @type {Properties} */
export const eventually = {
  allShown(world) {
    const posted = world.all(Site).reduce((sum, { disk }) => sum + disk._posted, 0);
    for (const { name, node, disk } of world.all(Site))
      if (disk.shown.length < posted)
        return { why: `${name} shows ${disk.shown.length} of ${posted} posts.`, nodes: [node] };
  },
};
/** @type {Stopwatches} */
export const stopwatches = { heldBack: (world, node) => node instanceof Site && node.disk.heldBack.length > 0 };
export const sentences = {
  dependencies: "A post names what its author had seen, and is shown only after that.",
  resend: "After this time without a confirmation it is sent again.",
  questionFirst: "No site shows an answer without its question.",
  allShown: "In the end every site shows every post.",
  heldBack: "How long sites had a post and did not show it.",
};
