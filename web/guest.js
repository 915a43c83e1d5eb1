// How the web app behaves inside another page. A figure loads its program only when it is seen, saves nothing, and leaves
// the keyboard to its page until the reader enters it. Out of view, every embedded page gives up its WebGL context.
'use strict';

(function () {
  /** @param {string} id */
  const by_id = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const canvas = /** @type {HTMLCanvasElement} */ (by_id('canvas'));
  const query = new URLSearchParams(location.search);
  const seen_ms = 100;  // a figure that only scrolls past is not loaded
  const away_ms = 1000;
  const unload_ms = 1500;  // after that; a reader who scrolls a little too far comes back sooner

  // "figure", "lesson" or "embed". It is empty for the web app itself.
  netsplit.framing = ['figure', 'lesson', 'embed'].find((name) => query.has(name)) ?? (window.top === window ? '' : 'embed');
  const is_figure = netsplit.framing === 'figure';
  document.documentElement.dataset.framing = netsplit.framing;

  // A figure that unloads itself leaves its state in the window's name, because WebKit drops a frame's history.state.
  const state_prefix = 'netsplit figure ';
  /** @returns {{name: string, address: string, playing: boolean, snapshot: string} | undefined} */
  function take_state() {
    if (!is_figure || !window.name.startsWith(state_prefix)) return undefined;
    try {
      const { name, address, playing, snapshot } = JSON.parse(window.name.slice(state_prefix.length));
      window.name = name;
      return { name, address: String(address), playing, snapshot };
    } catch {
      return undefined;
    }
  }
  const resumed = netsplit.resumed = take_state();

  if (is_figure) {
    const nothing = { getItem: () => null, setItem() {}, removeItem() {} };
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { value: nothing });
  }

  const options = { theme: ['light', 'dark', 'system'], language: ['en', 'de'] };
  const settings = is_figure ? Object.entries(options).flatMap(([name, values]) =>
    query.has(name) ? [{ name, values, value: query.get(name) ?? '' }] : []) : [];
  const refused = settings.find(({ values, value }) => !values.includes(value));
  netsplit.refusal = refused && netsplit.words('The address of this figure has {}={}; expected one of: {}.',
    refused.name, refused.value.slice(0, 40), refused.values.join(', '));
  if (is_figure && query.get('theme') !== 'system') document.documentElement.dataset.theme = query.get('theme') ?? '';

  const own_address = () => location.hash.length > 1 ? location.hash : '#/';
  netsplit.restart_figure = () => queueMicrotask(() => netsplit.open_address(own_address()));

  netsplit.open_figure = function () {
    for (const { name, value } of settings) netsplit.command(name, value);
    netsplit.when_translated(() => {
      netsplit.open_address(resumed?.address ?? own_address());
      resumes_playing = Boolean(resumed?.playing);
    });
  };

  // --- In and out of view -----------------------------------------------------------------------------------------
  let is_in_view = true;
  let is_used = false;  // by the reader, who may have done more than an address can hold
  let resumes_playing = false;
  let timer = 0;
  /** @type {WEBGL_lose_context | null | undefined} Set while the context is given up. */
  let released;
  /** @type {(value?: unknown) => void} */
  let mark_seen = () => {};
  netsplit.is_seen = is_figure ? new Promise((resolve) => { mark_seen = resolve; }) : undefined;

  // A page cannot free its program's memory, except by loading itself again.
  function unload() {
    const { playing } = netsplit.mirror();
    const snapshot = netsplit.snapshot();
    if (playing) netsplit.command('pause');
    Module._page_leave();
    const address = netsplit.mirror().link || own_address();
    window.name = state_prefix + JSON.stringify({ name: window.name, address, playing, snapshot });
    location.reload();
  }

  function rest() {
    if (netsplit.is_ready) Module._page_in_view(0);
    if (!netsplit.running) {
      if (netsplit.is_loading) timer = setTimeout(rest, away_ms);
      return;
    }
    released ??= canvas.getContext('webgl2')?.getExtension('WEBGL_lose_context');
    released?.loseContext();
    if (is_figure && !is_used) timer = setTimeout(unload, unload_ms);
  }

  function take_context_back() {
    if (!is_in_view || !netsplit.lacks_context) return;
    released?.restoreContext();
    released = undefined;
  }

  /** @param {boolean} is_visible */
  function follow_view(is_visible) {
    is_in_view = is_visible;
    clearTimeout(timer);
    timer = is_in_view ? setTimeout(mark_seen, seen_ms) : setTimeout(rest, away_ms);
    if (netsplit.running || (netsplit.is_ready && is_in_view)) Module._page_in_view(is_in_view);
    take_context_back();
  }

  // Firefox may stop rendering a frame that leaves the view, without notifying the frame's observers. An animation frame
  // that does not come is then the only sign. When it does come, observing the canvas again reports the true state.
  /** @param {IntersectionObserver} observer */
  function watch_rendering(observer) {
    const stalled = setInterval(() => is_in_view && !document.hidden && follow_view(false), away_ms);
    requestAnimationFrame(() => {
      clearInterval(stalled);
      if (!is_in_view) observer.disconnect();
      observer.observe(canvas);
      setTimeout(watch_rendering, away_ms / 2, observer);
    });
  }

  if (netsplit.framing) {
    watch_rendering(new IntersectionObserver((entries) => {
      const { isIntersecting } = entries[entries.length - 1];
      if (isIntersecting || is_in_view) follow_view(isIntersecting);
    }));
    canvas.addEventListener('webglcontextlost', () => setTimeout(take_context_back));
    for (const type of ['pointerup', 'keydown']) addEventListener(type, () => { is_used = true; }, true);
  }

  // --- The keyboard -------------------------------------------------------------------------------------------------
  // An embedded lesson is a slide show, which takes the keys of a presenter's remote control at once.
  const shares_keys = netsplit.shares_keys = window.top !== window && netsplit.framing !== 'lesson';
  const scrolling_keys = ['PageUp', 'PageDown', 'Home', 'End', 'ArrowUp', 'ArrowDown'];
  let is_entered = false;

  /** @param {boolean} entered */
  function set_entered(entered) {
    is_entered = entered;
    document.body.classList.toggle('entered', entered);
    if (entered) by_id('editor').removeAttribute('tabindex');
    else by_id('editor').tabIndex = -1;
  }

  /** @param {KeyboardEvent} event @returns {boolean} Whether the window must not see the key. */
  netsplit.leaves_key_to_page = function (event) {
    if (!shares_keys || Module._page_wants_text()) return false;
    if (event.key === 'Enter' && !is_entered) {
      set_entered(true);
      Module._page_tab(0);
      return true;
    }
    if (event.key === 'Escape') {
      set_entered(false);
      return false;
    }
    return !is_entered || scrolling_keys.includes(event.key);
  };

  /** @param {{title: string, playing: boolean, heading: string, outline: {name: string, label: string}[]}} state */
  netsplit.follow_as_guest = function (state) {
    if (resumes_playing && !state.heading) {
      resumes_playing = false;
      if (!state.playing) netsplit.command('play');
    }
    if (!shares_keys) return;
    const texts = [state.title, ...state.outline.filter(({ name }) => !name).slice(0, 3).map(({ label }) => label)];
    if (!is_entered) canvas.ariaLabel = `${texts.filter(Boolean).join('. ')} ${by_id('entry-hint').textContent}`;
  };

  if (shares_keys) {
    const text_view = by_id('mirror');
    document.body.classList.add('guest');
    set_entered(false);
    text_view.inert = true;
    window.addEventListener('keydown', (event) => { if (event.key === 'F6') text_view.inert = false; }, true);
    canvas.addEventListener('focus', () => { text_view.inert = true; });
    addEventListener('pointerdown', () => set_entered(true), true);
    addEventListener('blur', () => {
      set_entered(false);
      text_view.inert = true;
    });
  }
})();
