// Keeps the released addresses of the manual working. Each line of addresses.txt is such an address, relative to the site.
// A heading that has moved to another page is found by its anchor, among the headings that are new since the last release.
// If it was renamed or removed, or if several new headings have that anchor, the line needs a second address, which replaces the first.
//
// `node addresses.mjs` adds the present addresses to the file, and writes down the moves that it has found. Run it for each release.
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { headings, html_name, pages } from './pages.mjs';

const list = new URL('addresses.txt', import.meta.url);

export const released_lines = () => readFileSync(list, 'utf8').trim().split(/\r?\n/);
export const present_addresses = () => pages.flatMap((page) => headings(page).map(({ id }) => `docs/${html_name(page)}#${id}`));

/**
 * Maps each released address that no longer exists to the present address of its section.
 * Errors: throws if a section cannot be found.
 * @param {string[]} lines  of addresses.txt
 * @param {string[]} present
 */
export function moved_addresses(lines, present) {
  const replacements = new Map(lines.map((line) => line.split(' ')).map(([address, replacement]) => [address, replacement]));
  /**
   * @param {string} address
   * @param {string[]} visited
   * @returns {string}
   */
  function follow(address, visited) {
    if (present.includes(address)) return address;
    const replacement = replacements.get(address);
    if (replacement && !visited.includes(replacement)) return follow(replacement, [...visited, address]);
    const anchor = address.slice(address.indexOf('#'));
    const found = present.filter((candidate) => candidate.endsWith(anchor) && !replacements.has(candidate));
    if (found.length === 1) return found[0];
    throw new Error(`The released address ${address} leads to ${found.join(' or ') || 'no new heading'}; ` +
      'write the new address after it in web/manual/addresses.txt');
  }
  return new Map([...replacements.keys()].filter((address) => !present.includes(address)).map((address) => [address, follow(address, [])]));
}

/**
 * Returns the lines of addresses.txt for a release that has the present addresses.
 * @param {string[]} lines
 * @param {string[]} present
 */
export function lines_after_release(lines, present) {
  const moved = moved_addresses(lines, present);
  const addresses = new Set([...lines.map((line) => line.split(' ')[0]), ...present]);
  return [...addresses].map((address) => moved.has(address) ? `${address} ${moved.get(address)}` : address);
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  writeFileSync(list, `${lines_after_release(released_lines(), present_addresses()).join('\n')}\n`);
}
