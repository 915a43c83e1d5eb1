// Reads and writes the protocol of Redis, RESP2 and RESP3. Every string here has one character for
// each byte (latin1), so that binary values pass through JSON unchanged.

/**
 * @typedef {object} Frame
 * @property {string} type  its first character
 * @property {string} text  all of its bytes
 * @property {Frame[]} items  of an array or a set; a map has its keys and values in turn
 * @property {any} value  a string, null, or the values of the items
 */

/** @type {(input: string, start?: number) => Frame | undefined} Nothing if it is incomplete. */
export function read_frame(input, start = 0) {
  let end = input.indexOf('\r\n', start) + 2;
  if (end < 2) return undefined;
  const [type, line] = [input[start], input.slice(start + 1, end - 2)];
  /** @type {Frame[]} */
  const items = [];
  /** @type {unknown} */
  let value = line;
  if (type === '_' || ('$*'.includes(type) && line === '-1')) {
    value = null;
  } else if ('$='.includes(type)) {
    value = input.slice(end, end + Number(line));
    end += Number(line) + 2;
  } else if ('*~>%'.includes(type)) {
    while (items.length < Number(line) * (type === '%' ? 2 : 1)) {
      const item = read_frame(input, end);
      if (!item) return undefined;
      items.push(item);
      end += item.text.length;
    }
    value = items.map((item) => item.value);
  }
  return end > input.length ? undefined : { type, text: input.slice(start, end), items, value };
}

/** @param {string} bytes */
export const bulk = (bytes) => `$${bytes.length}\r\n${bytes}\r\n`;

/** @param {string[]} words */
export const bulk_array = (words) => `*${words.length}\r\n${words.map(bulk).join('')}`;

/** @param {string} text */
export const bytes_of = (text) => Buffer.from(text).toString('latin1');

/** @param {string} bytes  if they are not UTF-8, each byte that is not ASCII is escaped */
export function readable(bytes) {
  const text = Buffer.from(bytes, 'latin1').toString();
  if (bytes_of(text) === bytes) return text;
  return bytes.replace(/[\x80-\xff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);
}
