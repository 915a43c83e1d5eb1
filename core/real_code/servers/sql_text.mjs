// Reads and rewrites SQL with PostgreSQL's own scanner and parser, from the package libpg-query.

/** @typedef {{ start: number, end: number, text: string, tokenName: string }} Token  offsets in bytes */
/** @typedef {[offset: number, text: string, removed_bytes?: number]} Edit */

/** @type {{ scanSync: (sql: string) => { tokens: Token[] }, parseSync: (sql: string) => any }} */
let parser;

/** @param {import('../project/tools.mjs').Tools} tools  The other functions require this call. */
export async function load_sql_parser(tools) {
  const library = tools.require('libpg-query');
  await library.loadModule();
  parser = library;
}

/** @type {(sql: string) => Token[]} The server reports a text that cannot be scanned. */
function tokens_of(sql) {
  try {
    return parser.scanSync(sql).tokens.filter(({ tokenName }) => !tokenName.endsWith('COMMENT'));
  } catch {
    return [];
  }
}

/** @type {(sql: string, edits: Edit[]) => string} Requires: the edits are in order. */
function edited(sql, edits) {
  const bytes = Buffer.from(sql);
  let result = '';
  let done = 0;
  for (const [offset, text, removed_bytes = 0] of edits) {
    result += bytes.toString('utf8', done, offset) + text;
    done = offset + removed_bytes;
  }
  return result + bytes.toString('utf8', done);
}

const clock_keyword = /^(current_(timestamp|date|time)|localtime(stamp)?)$/i;

/** @type {(sql: string) => string} Turns CURRENT_TIMESTAMP and its kin into calls of prelude.sql. */
export function with_simulated_clock(sql) {
  if (!/current_(time|date)|localtime/i.test(sql)) return sql;
  const tokens = tokens_of(sql);
  const edits = tokens.flatMap(({ start, end, text }, i) => {
    const previous = tokens[i - 1]?.text.toLowerCase();
    const [, quote, body] = /^(\$\w*\$)(.*)\1$/s.exec(text) ?? [];
    let replacement;
    if (quote && ['as', 'do', 'plpgsql'].includes(previous))
      replacement = quote + with_simulated_clock(body) + quote;
    else if (clock_keyword.test(text) && previous !== '.' && previous !== 'as')
      replacement = `"${text.toLowerCase()}"${tokens[i + 1]?.text === '(' ? '' : '()'}`;
    return replacement ? [/** @type {Edit} */ ([start, replacement, end - start])] : [];
  });
  return edited(sql, edits);
}

const data_keywords = ['select', 'insert', 'update', 'delete', 'merge', 'perform', 'execute', 'lock'];

/** @type {(tokens: Token[]) => boolean} */
const touches_data = (tokens) => tokens.some(({ text }) => data_keywords.includes(text.toLowerCase()));

/** @type {(tokens: Token[], from: number, last_word: string) => number} The index after that word. */
function end_of_clause(tokens, from, last_word) {
  let depth = 0;
  for (let i = from + 1; i < tokens.length; ++i) {
    const word = tokens[i].text.toLowerCase();
    if (word === last_word && depth === 0) return i + 1;
    depth += Number(word === '(') - Number(word === ')');
  }
  return tokens.length;
}

/** @type {Record<string, string>} The last word of each clause of PL/pgSQL that a statement follows. */
const clause_ends = {
  ...{ if: 'then', elsif: 'then', elseif: 'then', case: 'then', when: 'then' },
  ...{ for: 'loop', foreach: 'loop', while: 'loop', '<<': '>>' },
};

/**
 * Inserts a pause before each statement of a function's body that reads or writes data. The pauses
 * add no lines, and leave FOUND and ROW_COUNT as they are.
 * @type {(body: string, language: 'plpgsql' | 'sql') => string}
 */
export function with_pauses(body, language) {
  const tokens = tokens_of(body);
  /** @type {Edit[]} */
  const edits = [];
  let is_declaring = false;
  for (let i = 0; i < tokens.length;) {
    const word = tokens[i].text.toLowerCase();
    if (['declare', 'begin', 'else', 'loop', 'exception', ';'].includes(word)) {
      is_declaring = word === 'declare';
      i += 1;
      continue;
    }
    const end = end_of_clause(tokens, i, clause_ends[word] ?? ';');
    if (word !== 'when' && touches_data(tokens.slice(i, end))) {
      let pause = 'ASSERT netsplit.pause(); ';
      if (language === 'sql') pause = 'SELECT netsplit.pause(); ';
      else if (is_declaring) pause = `netsplit_${i} boolean := netsplit.pause(); `;
      else if (word.startsWith('els')) pause = 'ELSIF NOT netsplit.pause() THEN ';
      const has_label = tokens[i - 1]?.text === '>>';
      edits.push([tokens[has_label ? i - 3 : i].start, pause]);
    }
    i = end;
  }
  return edited(body, edits);
}

/** @type {(sql: string) => { stmt: object }[]} */
export function parsed_sql(sql) {
  try {
    return parser.parseSync(sql).stmts;
  } catch {
    return []; // the server reports the error
  }
}

/** @type {(sql: string) => string[]} The kind of each statement, such as "SelectStmt". */
export const statement_kinds = (sql) => parsed_sql(sql).map(({ stmt }) => Object.keys(stmt)[0]);
