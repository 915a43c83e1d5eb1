// "Start from …": the bundled protocols and the kept drafts, in a list below the editor's bar.
import { kept_drafts } from './draft.js';
import { button, element, words } from './elements.js';

/** @type {() => Record<string, string>} The titles of the starting points, in the page's language. */
const titles = () => ({
  new: words('New protocol'),
  lesson: words('Write your first protocol'),
  gossip: words('Gossip'),
  lease_lock: words('Lease lock'),
  raft: words('Raft'),
  two_phase_commit: words('Two-phase commit'),
  checkout: words('Design: checkout'),
  early_job: words('Design: a job that runs before the commit'),
  mailing: words('Design: a long mailing job'),
  offsets: words('Design: concurrent records and one offset'),
  recharge: words('Design: automatic recharge'),
  stock: words('Design: the last item in stock'),
  webhooks: words('Design: subscription webhooks'),
});

export class Offers {
  list = element('div', { id: 'offers', hidden: true });
  opener = element('button', { id: 'begin', ariaExpanded: 'false', onclick: () => this.#show(Boolean(this.list.hidden)) });

  /** @param {(what: string | import('./draft.js').KeptDraft) => void} choose */
  constructor(choose) {
    this.choose = choose;
    this.list.onkeydown = (event) => {
      const at = /** @type {HTMLElement} */ (event.target);
      const next = { ArrowDown: at.nextSibling, ArrowUp: at.previousSibling, Escape: this.opener }[event.key];
      if (!(next instanceof HTMLElement)) return;
      event.preventDefault();
      event.stopPropagation();
      if (next === this.opener) this.#show(false);
      next.focus();
    };
  }

  /** @type {(id: string, label: string, what: Parameters<Offers['choose']>[0]) => HTMLElement} */
  #offer(id, label, what) {
    return button(`offer-${id}`, label, () => {
      this.#show(false);
      this.opener.focus();
      this.choose(what);
    }, 'plain');
  }

  /** @param {boolean} shown */
  #show(shown) {
    this.list.hidden = !shown;
    this.opener.ariaExpanded = String(shown);
    if (!shown) return;
    const time = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'short' });
    this.list.replaceChildren(
      ...['new', 'lesson', ...Object.keys(BUNDLED.sources).slice(1)].map((name) => this.#offer(name, titles()[name] ?? name, name)),
      ...kept_drafts().map((draft, i) => this.#offer(String(i),
        [words('Your draft'), ...draft.at_ms ? [draft.title, time.format(draft.at_ms)] : []].join(' · '), draft)));
    this.list.querySelector('button')?.focus();
  }
}
