// The search field of learn/. A lesson matches if each word of the query begins a word of its title or keywords.

/** @param {string} text */
const words_of = (text) => text.toLowerCase().split(/[^\p{L}\p{N}]+/u).filter(Boolean);

/** @type {(words: string[], query: string[]) => boolean} */
const matches = (words, query) => query.every((start) => words.some((word) => word.startsWith(start)));

const search = /** @type {HTMLElement} */ (document.getElementById('search'));
const field = /** @type {HTMLInputElement} */ (search.querySelector('input'));
const count = /** @type {HTMLElement} */ (search.querySelector('p'));
const results = /** @type {HTMLElement} */ (search.querySelector('ul'));
const lessons = Array.from(document.querySelectorAll('[data-keywords]'), (item) => ({
  item,
  title: words_of(item.textContent ?? ''),
  words: words_of(`${item.textContent} ${item.getAttribute('data-keywords')}`),
}));

function show_results() {
  const query = words_of(field.value);
  const found = lessons.filter(({ words }) => query.length > 0 && matches(words, query));
  found.sort((a, b) => Number(matches(b.title, query)) - Number(matches(a.title, query)));
  results.replaceChildren(...found.map(({ item }) => item.cloneNode(true)));
  count.textContent = query.length > 0 ? `Lessons found: ${found.length}` : '';
}

field.addEventListener('input', show_results);
addEventListener('pageshow', show_results);  // Back restores the field's text
search.hidden = false;
