// Shows the window's outline (ui/outline_mirror.h) as headings, text and buttons, keeps the focus in the text view while
// that changes, and announces what happens on the canvas.
'use strict';

/**
 * @typedef {{role?: string, name: string, label: string, detail?: string, command?: string, on?: boolean,
 *   enabled?: boolean}} OutlineItem
 */

(function () {
  /** @param {string} id */
  const by_id = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const reaction_ms = 1000;  // a change this soon after a key press counts as its result
  const news_per_action = 3;
  const news_gap_ms = 2500;
  let details_made = 0;

  /** @param {Element} element @param {string} text */
  function set_text(element, text) {
    if (element.textContent !== text) element.textContent = text;
  }

  /** @param {Element} element @param {string} name @param {string | false | undefined} value */
  function set_attribute(element, name, value) {
    if (!value) element.removeAttribute(name);
    else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
  }

  /** @param {OutlineItem} item */
  function make_row(item) {
    if (!item.name) return document.createElement(item.role === 'heading' ? 'h2' : 'p');
    const row = document.createElement('div');
    const detail = Object.assign(document.createElement('span'), { id: `mirror-detail-${++details_made}` });
    const button = document.createElement('button');
    button.addEventListener('click', () => {
      if (button.ariaDisabled === 'true') return;
      row.dataset.pressed = '';
      if (row.dataset.role === 'field') by_id('canvas').focus();
      if (row.dataset.runs) netsplit.command(row.dataset.runs);
      else netsplit.press(item.name);
    });
    row.append(button, detail);
    return row;
  }

  /** @param {HTMLElement} row @param {OutlineItem} item */
  function fill_row(row, item) {
    if (!item.name) return set_text(row, item.label);
    const [button, detail] = row.children;
    set_text(button, item.label);
    set_text(detail, item.detail ?? '');
    set_attribute(row, 'data-role', item.role);
    set_attribute(row, 'data-runs', item.command);
    set_attribute(button, 'aria-describedby', item.detail && detail.id);
    set_attribute(button, 'aria-current', item.on && 'true');
    // A button with the `disabled` attribute would lose the focus.
    set_attribute(button, 'aria-disabled', item.enabled === false && 'true');
  }

  /**
   * A control keeps its element for as long as it exists. If the focused control goes by itself, as a message does when
   * it arrives, its button stays disabled until the focus leaves it.
   * @param {HTMLElement} list @param {OutlineItem[]} items
   */
  netsplit.show_outline = function (list, items) {
    const wanted = new Map(items.filter((item) => item.label && item.role !== 'title')
      .map((item) => [item.name || `${item.role} ${item.label}`, item]));
    const rows = new Map();
    for (const row of /** @type {HTMLElement[]} */ ([...list.children])) {
      const key = row.dataset.key ?? '';
      if (wanted.has(key)) rows.set(key, row);
      else if (row.contains(document.activeElement) && !('pressed' in row.dataset)) row.children[0].ariaDisabled = 'true';
      else row.remove();
    }
    let place = list.firstElementChild;
    for (const [key, item] of wanted) {
      while (place && !wanted.has(place.getAttribute('data-key') ?? '')) place = place.nextElementSibling;
      const row = rows.get(key) ?? make_row(item);
      set_attribute(row, 'data-key', key);
      fill_row(row, item);
      if (row === place) place = row.nextElementSibling;
      else list.insertBefore(row, place);
    }
  };

  let shown_screen = '';
  let acted_ms = -Infinity;
  let news_left = 0;

  /**
   * Calls `update`. If the text view has the focus, a new screen moves it to the title, and a control that disappears
   * passes it to the heading `successor`.
   * @param {string} screen @param {string} successor @param {() => void} update
   */
  netsplit.keep_focus = function (screen, successor, update) {
    const before = /** @type {HTMLElement} */ (document.activeElement);
    const had_focus = by_id('mirror').contains(before);
    const is_new = screen !== shown_screen;
    shown_screen = screen;
    if (is_new) news_left = 0;
    update();
    if (!had_focus) return;
    if (is_new) by_id('mirror-title').focus();
    else if (before.getClientRects().length === 0) by_id(successor).focus();
    else if (document.activeElement === document.body) before.focus();
  };

  let focused_name = '';

  /**
   * Announces the canvas's focused control when the focus moves, and when a key press changes the control.
   * @param {OutlineItem | undefined} item @param {string} selected the word for a control that is on
   */
  netsplit.announce_focus = function (item, selected) {
    const name = item?.name ?? '';
    if (name === focused_name && performance.now() - acted_ms > reaction_ms) return;
    focused_name = name;
    const label = item?.label || name.replace(/[._]/g, ' ');
    set_text(by_id('mirror-focus'), [label, item?.on && selected, item?.detail].filter(Boolean).join(', '));
  };

  let news_ms = -Infinity;
  let old_news = '';

  /**
   * A playing run says more than anyone can listen to, so only a few lines after each action are announced.
   * @param {string} line the latest line of the feed @param {boolean} playing
   */
  netsplit.announce_news = function (line, playing) {
    if (line === old_news) return;
    if (playing && news_left > 0 && performance.now() - news_ms < news_gap_ms) return;
    old_news = line;
    if (playing && news_left === 0) return;
    if (playing) --news_left;
    news_ms = performance.now();
    set_text(by_id('mirror-news'), line);
  };

  function note_action() {
    acted_ms = performance.now();
    news_left = news_per_action;
  }
  document.addEventListener('click', note_action, true);
  document.addEventListener('keydown', (event) => {
    if (['Enter', ' ', 'ArrowLeft', 'ArrowRight'].includes(event.key)) note_action();
  }, true);
})();
