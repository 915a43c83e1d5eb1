// Writes values as the source code of a test file.

/** @type {(value: unknown) => string} */
export const literal = (value) => Array.isArray(value) ? `[${value.map(literal).join(', ')}]` : typeof value !== 'object' || value === null ? JSON.stringify(value)
  : `{ ${Object.entries(value).map(([name, part]) => `${key(name)}: ${literal(part)}`).join(', ')} }`.replace('{  }', '{}');
/** @param {string} name */
export const key = (name) => /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name);

/** @type {(name: string, brackets: string, lines: string[], comment?: string) => string[]} */
export const block = (name, [open, close], lines, comment) => lines.length === 0 ? []
  : [...comment ? [`  // ${comment}`] : [], `  ${name}: ${open}`, ...lines.map((line) => `    ${line}`), `  ${close},`];
/** @param {object} record */
export const entry_lines = (record) => Object.entries(record).map(([name, value]) => `${key(name)}: ${literal(value)},`);

/** @type {(lines: string[]) => string[]} Joins short lines. */
export const filled = (lines) => lines.reduce((/** @type {string[]} */ joined, line) =>
  `${joined.at(-1)} ${line}`.length > 116 || joined.length === 0 ? [...joined, line] : [...joined.slice(0, -1), `${joined.at(-1)} ${line}`], []);
