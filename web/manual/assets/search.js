// Starts the manual's search field, and scrolls the table of contents to the current page.
/* global PagefindUI */
// @ts-expect-error: pagefind-ui.js defines this class.
new PagefindUI({
  element: '#manual-search', showSubResults: true, showImages: false, excerptLength: 20,
  translations: { placeholder: 'Search the manual' },
});
document.querySelector('#manual-search input')?.setAttribute('aria-label', 'Search the manual');

const current_link = /** @type {HTMLElement | null} */ (document.querySelector('[aria-current]'));
if (current_link) document.getElementById('manual-contents')?.scrollTo(0, current_link.offsetTop - innerHeight / 3);
