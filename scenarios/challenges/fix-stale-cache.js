// A look-aside cache. The fix follows Nishtala et al., "Scaling Memcache at Facebook", 2013.
// Simplified: the content of a page is only its version number.
import { Cache, Database, design, exactlyOnce } from "netsplit/parts";

export const title = "A cache in front of a database";

export class Wiki {
  static shape = "server";
  // BEGIN your code
  // The client repeats a call until it succeeds. `request` is a string, unique to each attempt.
  // cache.set takes a third argument, and returns whether it stored the value:
  // { ifAbsent: true } stores only a new key, and { ifValue: x } only if the key holds x.

  /** @type {OnCall} */
  async Read(ctx, from, { page, request }) {
    const { cache, db } = ctx.parts;
    const cached = await cache.get(page);
    if (typeof cached === "number") return cached;
    console.log(`Request ${request} missed the cache.`);
    const { version } = await db.get("pages", page);
    await cache.set(page, version);
    return version;
  }

  /** @type {OnCall} */
  async Write(ctx, from, { page, version }) {
    const { cache, db } = ctx.parts;
    await db.update("pages", { id: page, version: { below: version } }, { version });
    await cache.delete(page);
  }
  // END your code
}

const untilSuccess = { attempts: Infinity, when: () => true };

export class Author {
  static shape = "client";
  static requests = { read: { page: "home" }, write: { page: "home" } };
  /** @type {Record<string, number>} */
  _begun = { home: 1, news: 1 };
  /** @type {Record<string, number>} */
  _completed = { home: 1, news: 1 };
  /** @type {{ page: string, version: number, completed: number }[]} */
  _reads = [];
  _attempts = 0;
  _waiting = 0;

  /** @type {OnAsync<{ page: string }>} */
  async read(ctx, { page }) {
    const completed = this._completed[page] ?? 0;
    this._waiting += 1;
    const version = await ctx.retry(
      () => ctx.parts.wiki.Read({ page, request: `r${++this._attempts}` }), untilSuccess);
    this._waiting -= 1;
    this._reads.push({ page, version: version ?? null, completed });
  }
  /** @type {OnAsync<{ page: string }>} */
  async write(ctx, { page }) {
    const version = this._begun[page] = (this._begun[page] ?? 0) + 1;
    this._waiting += 1;
    await ctx.retry(() => ctx.parts.wiki.Write({ page, version }), untilSuccess);
    this._waiting -= 1;
    this._completed[page] = Math.max(this._completed[page] ?? 0, version);
  }
  caption() { return this._reads.length > 0 ? `read version ${this._reads.at(-1)?.version}` : ""; }

  get versionsRead() { return this._reads.map(({ page, version }) => ({ page, version })); }
  get versionsWritten() {
    return Object.entries(this._begun).flatMap(([page, last]) =>
      Array.from({ length: last }, (unused, i) => ({ page, version: i + 1 })));
  }
  get latestVersions() { return Object.entries(this._begun).map(([id, version]) => ({ id, version })); }
}

/** @type {any} */
const TwoPages = Database.with({
  tables: { pages: [{ id: "home", version: 1 }, { id: "news", version: 1 }] },
});

// Counts the reads that it serves, which are the cost of a fix.
export class Pages extends TwoPages {
  _reads = 0;
  /** @type {OnCall} */
  Select(ctx, from, fields) { this._reads += 1; return super.Select(ctx, from, fields); }
}

export const scenario = design({ anna: Author, wiki: Wiki, cache: Cache, db: Pages });

/** @type {Properties} */
export const always = {
  freshReads(world) {
    for (const { name, _reads } of world.all(Author)) {
      const stale = _reads.find(({ version, completed }) => version < completed);
      if (stale)
        return `${name} got version ${stale.version} from a read that began after the write of version ${stale.completed} had completed.`;
    }
  },
  readsWereWritten: exactlyOnce({
    actual: ({ anna }) => anna.versionsWritten, required: ({ anna }) => anna.versionsRead,
  }),
};
/** @type {Properties} */
export const eventually = {
  callsComplete(world) {
    const author = world.all(Author).find(({ _waiting }) => _waiting > 0);
    if (author) return `${author.name} still waits for the cache or the database.`;
  },
  writesStored: exactlyOnce({
    actual: ({ db }) => db.rows("pages"), required: ({ anna }) => anna.latestVersions,
  }),
};
/** @type {Meters} */
export const meters = { databaseReads: (world) => world.first(Pages)?._reads ?? 0 };
export const sentences = {
  freshReads: "A read that begins after a write has completed returns that version or a later one.",
  readsWereWritten: "A read returns only a version that was written.",
  callsComplete: "Every read and every write eventually completes.",
  writesStored: "The database eventually holds the latest version of every page.",
  databaseReads: "The number of reads that reached the database.",
};
