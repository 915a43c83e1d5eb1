// What this browser keeps for the next visit: the last work with theme and language (ui/workspace/saved_session.h writes and checks the
// text), and, by service.js, the page itself.
'use strict';

(function () {
  // By folder: another Netsplit on the same host keeps its own.
  const key = 'netsplit ' + new URL('.', location.href).pathname;

  let has_progress = false;  // the user has made some during this visit
  let has_warned = false;

  /** @param {string} sentence Only the first warning of a visit is shown, because designs and progress fail together. */
  netsplit.warn_of_storage = function (sentence) {
    if (!has_warned) netsplit.say(sentence);
    has_warned = true;
  };

  netsplit.keep = function (text) {
    if (netsplit.awaits_code || (netsplit.translating && !netsplit.running)) return;
    try {
      localStorage.setItem(key, text);
    } catch {
      if (!has_progress) return;
      netsplit.warn_of_storage(netsplit.words('This browser cannot save your work, because its storage is full or disabled. ' +
        'Choose “Save all my work” in the menu before you leave.'));
    }
  };
  netsplit.kept = function () {
    try { return localStorage.getItem(key) ?? ''; } catch { return ''; }
  };
  netsplit.set_kept_aside = function () {
    try {
      const unreadable = netsplit.kept();
      localStorage.removeItem(key);  // the storage may have no room for two copies
      localStorage.setItem(`${key} unreadable ${Date.now()}`, unreadable);
    } catch { /* the browser stores nothing */ }
  };

  // A browser may delete storage that is not persistent. Firefox asks the user, so the request waits for the first progress.
  netsplit.protect_storage = function () {
    if (has_progress || netsplit.framing) return;
    has_progress = true;
    navigator.storage?.persist?.().catch(() => {});
  };

  // The presenter's text size belongs to this screen, so it is stored apart from the work.
  const text_size_key = key + ' text size';
  let text_size = '';  // empty until it has been restored, which an embedded page never does

  netsplit.restore_text_size = function () {
    text_size = 'usual';
    try { if (localStorage.getItem(text_size_key) === 'large') text_size = 'large'; } catch { /* the browser stores nothing */ }
    if (text_size === 'large') netsplit.command('text_size', text_size);
  };
  netsplit.keep_text_size = function (size) {
    if (!text_size || size === text_size) return;
    text_size = size;
    try { localStorage.setItem(text_size_key, size); } catch { /* as above */ }
  };

  // Work is saved when it rests for a moment; who leaves at once loses nothing either. A phone may never say more than that the
  // page is hidden.
  netsplit.keep_when_left = function () {
    addEventListener('pagehide', () => Module._page_keep());
    document.addEventListener('visibilitychange', () => { if (document.visibilityState === 'hidden') Module._page_keep(); });
  };

  // For use without a network; what is fetched when it is wanted is kept only then.
  netsplit.keep_files = async function (...names) {
    if (netsplit.framing === 'figure') return;
    try {
      const kept = await navigator.serviceWorker.ready;
      for (const worker of [kept.installing, kept.waiting, kept.active]) {
        if (worker) for (const name of names) worker.postMessage(name + netsplit.version);
      }
    } catch { /* as below */ }
  };

  // Only when all else is done. Without https there are no service workers, and all works but offline.
  netsplit.keep_program = function () {
    try {
      navigator.serviceWorker.register('service.js', { updateViaCache: 'none' })
        // Chromium looks for a new build only when the page is idle, which a busy page may never be.
        .then((registration) => registration.active && navigator.onLine && registration.update().catch(() => {}))
        .catch((error) => console.info('Could not cache Netsplit for offline use: ' + error.message));
    } catch { /* there are none, or they are forbidden */ }
  };
})();
