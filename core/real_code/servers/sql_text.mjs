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

export const timeouts = [
  'statement',
  'lock',
  'transaction',
  'idle_session',
  'idle_in_transaction_session',
].map((name) => `${name}_timeout`);

/** @type {(name: string) => string} A timeout counts real time, so it becomes a setting without effect. */
export const harmless_setting = (name) =>
  timeouts.includes(name.toLowerCase()) ? `netsplit.${name.toLowerCase()}` : name;

const before_setting =
  /(^|; |\b(begin|then|else|loop) )(re)?set( local| session)?$|\bset_config \($/;

/** @type {(sql: string) => string} */
export function without_timeouts(sql) {
  if (!/_timeout/i.test(sql)) return sql;
  const tokens = tokens_of(sql);
  const edits = tokens.flatMap(({ start, end, text }, i) => {
    const before = tokens.slice(Math.max(i - 3, 0), i).map((one) => one.text.toLowerCase());
    if (!before_setting.test(before.join(' '))) return [];
    return [/** @type {Edit} */ ([start, text.replace(/[\w.]+/, harmless_setting), end - start])];
  });
  return edited(sql, edits);
}

const write_keywords = ['insert', 'update', 'delete', 'merge'];
const data_keywords =
  'select insert update delete merge truncate table perform execute lock open fetch'.split(' ');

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
 * add no lines, and leave FOUND and ROW_COUNT as they are. `readers` are the names of the functions
 * that read data, but have no pauses of their own. `report` returns the code that precedes a write of
 * PL/pgSQL, or the whole function if it gets no words.
 * @type {(body: string, language: 'plpgsql' | 'sql', readers?: string[], report?: (words: string[]) => string) => string}
 */
export function with_pauses(body, language, readers = [], report = () => '') {
  const tokens = tokens_of(body);
  const words = tokens.map(({ text }) => text.toLowerCase());
  const data_words = new Set([
    ...data_keywords,
    ...readers.flatMap((name) => [name, `"${name.toLowerCase()}"`]),
  ]);
  /** @type {Edit[]} */
  const edits = [];
  /** @type {boolean[]} For each open CASE, whether its branches have conditions instead of values. */
  const cases = [];
  let is_declaring = false;
  for (let i = 0, end; i < tokens.length; i = end) {
    const word = words[i];
    if (['declare', 'begin', 'else', 'loop', 'exception', ';', '#'].includes(word)) {
      is_declaring = word === 'declare';
      if (i === words.indexOf('begin')) edits.push([tokens[i].end, report([])]);
      end = i + (word === '#' ? 3 : 1); // an option, such as #variable_conflict use_column
      continue;
    }
    end = end_of_clause(tokens, i, clause_ends[word] ?? ';');
    if (word === 'case') cases.push(words[i + 1] === 'when');
    if (word === 'end' && words[i + 1] === 'case') cases.pop();
    const clause = words.slice(i, end);
    if (['<<', 'end'].includes(word) || !clause.some((one) => data_words.has(one))) continue;
    const { start } = tokens[i];
    if (language === 'sql') {
      edits.push([start, 'SELECT netsplit.pause(); ']);
    } else if (is_declaring) {
      if (clause.includes('cursor')) data_words.add(word);
      else edits.push([start, `netsplit_${i} boolean := netsplit.pause(); `]);
    } else if (word === 'while') {
      edits.push([start, 'LOOP ASSERT netsplit.pause(); EXIT WHEN (', word.length]);
      edits.push([tokens[end - 1].start, ') IS NOT TRUE;', 'loop'.length]);
    } else if (['elsif', 'elseif', 'when'].includes(word)) {
      if (word !== 'when' || cases.at(-1))
        edits.push([start, `${word} NOT netsplit.pause() THEN `]);
    } else {
      const is_write =
        write_keywords.includes(word) ||
        (word === 'with' &&
          clause.some(
            (one, j) => write_keywords.includes(one) && !['for', 'key'].includes(clause[j - 1]),
          ));
      edits.push([
        words[i - 1] === '>>' ? tokens[i - 3].start : start,
        `ASSERT netsplit.pause(); ${is_write ? report(clause) : ''}`,
      ]);
    }
  }
  return edited(body, edits);
}

/** @type {(sql: string) => { stmt: Record<string, any> }[]} */
export function parsed_sql(sql) {
  try {
    return parser.parseSync(sql).stmts;
  } catch {
    return []; // the server reports the error
  }
}

/** @type {Map<string, string[]>} */
const known_kinds = new Map();

/** @param {string} sql  A newer server may accept a statement that the parser rejects. */
function parsed_kinds(sql) {
  const statements = parsed_sql(sql);
  if (statements.length === 0) return ['UnknownStmt'];
  return statements.flatMap(({ stmt }) => {
    const { is_local, name } = stmt.VariableSetStmt ?? {};
    return is_local || name === 'TRANSACTION' ? [] : Object.keys(stmt);
  });
}

/** @type {(sql: string) => string[]} Such as "SelectStmt". A SET for one transaction is left out. */
export function statement_kinds(sql) {
  const kinds = known_kinds.get(sql) ?? parsed_kinds(sql);
  known_kinds.set(sql, kinds);
  return kinds;
}

/** @param {{ sql: string }} [statement] */
export const excerpt = (statement) =>
  `"${statement?.sql
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^(.{60}).+/u, '$1…')}"`;
