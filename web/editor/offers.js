// "Start from …": the bundled protocols and the kept drafts, in a list below the editor's bar.
import { kept_drafts } from './draft.js';
import { button, element, words } from './elements.js';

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
      ...['new', 'lesson', ...Object.keys(BUNDLED.sources).slice(1)].map((name) => this.#offer(name, words(`code_${name}`), name)),
      ...kept_drafts().map((draft, i) => this.#offer(String(i),
        [words('code_kept'), ...draft.at_ms ? [draft.title, time.format(draft.at_ms)] : []].join(' · '), draft)));
    this.list.querySelector('button')?.focus();
  }
}
