// Starts the manual's search field, and scrolls the table of contents to the current page.
/* global PagefindUI, manual_words */

/** @param {string} word  in lower case; it may be inflected or only partly typed */
function occurs_in_manual(word) {
  const stem = word.replace(/(\w{4})(s|ed|ing)$/, '$1');
  // @ts-expect-error: words.js defines this list.
  return manual_words.some((known) => known.startsWith(stem));
}

/**
 * Pagefind shortens an unknown word until it matches, so "banana" would find "B". Quotes turn that off.
 * @param {string} query
 */
function quote_if_unknown(query) {
  const words = query.toLowerCase().match(/[a-z]+/g) ?? [];
  return words.every(occurs_in_manual) ? query : `"${query}"`;
}

// @ts-expect-error: pagefind-ui.js defines this class.
new PagefindUI({
  element: '#manual-search', showSubResults: true, showImages: false, excerptLength: 20, processTerm: quote_if_unknown,
  translations: { placeholder: 'Search for words or a "phrase"' },
});
document.querySelector('#manual-search input')?.setAttribute('aria-label', 'Search the manual');

const current_link = /** @type {HTMLElement | null} */ (document.querySelector('[aria-current]'));
if (current_link) document.getElementById('manual-contents')?.scrollTo(0, current_link.offsetTop - innerHeight / 3);
