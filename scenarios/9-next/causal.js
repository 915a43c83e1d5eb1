// A post is shown at its own site at once and copied to the others in the background, where it may overtake
// what it answers. So it names its nearest dependencies, and a site shows it only once it shows those.
// Lloyd, Freedman, Kaminsky and Andersen, "Don't Settle for Eventual", 2011 (COPS: put_after, dep_check).
// Simplified: a site is one machine with one user, who reads all that it shows; no post is overwritten,
// so nothing conflicts.

export const title = "Causal consistency";
export const sentence = "Each site shows a conversation and replicates its user's posts to the other sites.";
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
    if (this.disk.heldBack.length > 0) return `buffered posts: ${this.disk.heldBack.length}`;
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
  dependencies: "Each post lists its causal dependencies, and a site buffers the post until it has them all.",
  resend: "How long a node waits for an acknowledgement before it resends a message.",
  questionFirst: "Causal consistency: no site shows an answer without its question.",
  allShown: "Convergence: every site eventually shows every post.",
  heldBack: "Time spent buffering posts with missing dependencies, summed over sites.",
};

/** @type {Views} */
export const views = (world) => {
  const sites = world.all(Site).slice(0, 50);
  /** @type {(post: Post) => number} */
  const colour = ({ kind }) => (kind === "question" ? 1 : 2);
  /** @type {(shown: Post[], at: number) => boolean} */
  const isEarly = (shown, at) => {
    const question = shown[at]._answers;
    return question !== null && !has(shown.slice(0, at), question);
  };
  /** @type {ViewRow[]} */
  const rows = sites.map(({ node, disk }) => ({
    node,
    cells: [
      ...disk.shown.map((post, at) => /** @type {Cell} */ (
        { term: colour(post), text: post.kind, status: isEarly(disk.shown, at) ? "bad" : "plain" })),
      ...disk.heldBack.map((post) => ({ term: colour(post), text: post.kind, committed: false })),
    ],
  }));
  /** @type {ViewRow[]} */
  const held = sites.flatMap(({ node, disk }) => disk.heldBack.map(({ kind, after }) =>
    ({ node, status: "good", cells: [kind, after.filter((id) => !has(disk.shown, id)).join(", ")] })));
  /** @type {ViewRow[]} */
  const inFlight = world.messages("Post").slice(0, 50).map(({ to, kind, _id }) => ({ node: to, cells: [kind, _id] }));
  /** @type {ProtocolView[]} */
  const all = [{ kind: "log", name: "posts", title: "Posts in the order shown", rows }];
  // A version vector counts the posts that a site shows, by author. It is derived here; the sites do not keep one.
  /** @type {(shown: Post[]) => Cell} */
  const versionVector = (shown) => ({
    vector: sites.map(({ name }) => shown.filter(({ _id }) => _id.startsWith(`${name} `)).length),
    status: shown.some(({ _answers }) => _answers !== null && !has(shown, _answers)) ? "bad" : "plain",
  });
  const stamps = sites.length > 8 ? [] : world.recentSteps().map(({ event, state }) =>
    ({ event, clock: versionVector(state.disk.shown) }));
  if (sites.length <= 8) {
    all.push({
      kind: "table", name: "version_vectors", title: "Version vectors",
      note: "Posts shown, by author. The sites do not send these vectors.",
      rows: sites.map(({ node, disk }) => ({ node, cells: [versionVector(disk.shown)] })),
    });
  }
  if (world.parameters.dependencies)
    all.push({ kind: "table", title: "Held back", columns: ["site", "post", "missing dependency"], rows: held });
  all.push({ kind: "table", name: "in_flight", title: "Posts in flight", columns: ["to", "post", "id"], rows: inFlight });
  return [...all, { name: "version_vectors", stamps, onMessages: ["Post"] }];
};
