// Translates the page's own text. texts.js defines netsplit_german, which the build copies from web/german.json.
'use strict';

// What the page offers to its own console: running, mirror(), command(name, argument), frames().
var netsplit = { running: false };

(function () {
  let catalogue = {};

  // Translates an English literal, and replaces each {} in turn. tests/web/texts_test.mjs finds the literals.
  netsplit.words = function (english, ...values) {
    let next = 0;
    return (catalogue[english] ?? english).replace(/\{(\d?)\}/g, (_, number) => String(values[number ? number - 1 : next++]));
  };

  // data-text has an element's English text, and data-label its accessible name.
  netsplit.speak = function (language) {
    netsplit.language = language === 'de' && window.netsplit_german ? 'de' : 'en';
    catalogue = netsplit.language === 'de' ? window.netsplit_german : {};
    document.documentElement.lang = netsplit.language;
    for (const element of document.querySelectorAll('[data-text]')) element.textContent = netsplit.words(element.dataset.text);
    for (const element of document.querySelectorAll('[data-label]')) {
      element.setAttribute('aria-label', netsplit.words(element.dataset.label));
    }
    document.body.dataset.drop = netsplit.words('Drop a scenario or a recorded history to open it');
  };

  // What experiments and protocols say in German: a file of its own, for who chooses German. Until it is there, or late,
  // a page that has just been opened stays covered, so that nobody sees one language turn into the other.
  const patience_ms = 3000;
  // The translations' arrival resets what the window derives from a run, so a share link opens only after it.
  let waiting_link = null;
  netsplit.when_translated = (open_link) => netsplit.translating ? waiting_link = open_link : open_link();
  netsplit.fetch_translations = async function () {
    const over = () => { netsplit.translating = false; };
    netsplit.translating = true;
    setTimeout(() => {
      if (waiting_link) return;
      over();
      if (netsplit.frames() > 0) netsplit.uncover();
    }, patience_ms);
    const bytes = await netsplit.load('german.txt').catch(() => new ArrayBuffer(0));
    over();
    netsplit.file = new Uint8Array(bytes);  // the program takes it
    Module._page_translations();
    waiting_link?.();
    waiting_link = null;
    if (bytes.byteLength) netsplit.keep_files('german.txt');
  };

  // Until the window says which language it speaks.
  netsplit.speak((navigator.language || 'en').slice(0, 2).toLowerCase());
})();
