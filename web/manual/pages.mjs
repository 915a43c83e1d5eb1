// The manual's source files, and the names and headings of their pages.
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { slug } from 'github-slugger';

export const root = fileURLToPath(new URL('../..', import.meta.url));
export const contents_page = 'docs/README.md';
export const essay = 'docs/essay.md';
export const pages = ['CONTRIBUTING.md', ...readdirSync(join(root, 'docs')).filter((name) => name.endsWith('.md')).map((name) => `docs/${name}`)]
  .filter((page) => page !== essay);

/** @param {string} page */
export const read = (page) => readFileSync(join(root, page), 'utf8');
/** @param {string} page */
export const html_name = (page) => page === contents_page ? 'index.html' : `${basename(page, '.md').toLowerCase()}.html`;

/** @param {string} page */
export function headings(page) {
  const prose = read(page).replace(/^ *```[^]*?^ *```/gm, '');
  return [...prose.matchAll(/^(#+) (.+)$/gm)].map(([, marks, text]) => ({ level: marks.length, text: text.replaceAll('`', ''), id: slug(text) }));
}
