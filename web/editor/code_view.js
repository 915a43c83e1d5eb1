// CodeMirror as the page has it. Its colours stand in editor.css.
import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, insertBracket } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting, syntaxTree } from '@codemirror/language';
import { lintKeymap } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { EditorState } from '@codemirror/state';
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers, tooltips } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { complete_protocol } from './completion.js';
import { words } from './elements.js';
import { handler_mark } from './handlers.js';
import { line_marks } from './line_marks.js';
import { cursor_in_view } from './visible_area.js';

// The documentation is the last row of the list, because a narrow editor has no room beside it.
const completion_list = autocompletion({ icons: false, positionInfo: () => ({ style: 'position: static' }) });

const phrases = ['Find', 'Replace', 'next', 'previous', 'all', 'match case', 'regexp', 'by word', 'replace', 'replace all'];

// CodeMirror lets the browser insert text, and then reads the changed DOM. That fails in two cases. Chromium gives text that replaces a
// selection the style of what it replaces, which the page's security policy forbids. For text with line breaks, as from dictation or a phone
// keyboard's clipboard, Chromium splits the line's element, and CodeMirror misreads the result and loses a line break.
const direct_insertion = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    const { state } = view;
    if (inputType !== 'insertText' || !data || (state.selection.main.empty && !/[\r\n]/.test(data))) return false;
    view.dispatch(insertBracket(state, data) ??
      state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true }));
    return true;
  },
});

/** @type {(doc: string, ...more: import('@codemirror/state').Extension[]) => EditorState} */
export function code_state(doc, ...more) {
  const said = words('Find|Replace|next|previous|all|match case|pattern|whole word|replace|replace all').split('|');
  return EditorState.create({
    doc,
    extensions: [
      more, line_marks, lineNumbers(), highlightActiveLineGutter(), highlightSpecialChars(), history(), indentOnInput(), bracketMatching(),
      closeBrackets(), completion_list, javascript(), syntaxHighlighting(classHighlighter), handler_mark,
      javascriptLanguage.data.of({ autocomplete: complete_protocol }),
      keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...searchKeymap, ...historyKeymap, ...lintKeymap,
        { key: 'Tab', run: acceptCompletion }, indentWithTab]),
      EditorView.lineWrapping, direct_insertion, cursor_in_view, tooltips({ tooltipSpace: (view) => view.dom.getBoundingClientRect() }),
      EditorView.contentAttributes.of({ 'aria-label': words('The protocol\'s code'), tabindex: '0' }),
      EditorState.phrases.of(Object.fromEntries(phrases.map((phrase, i) => [phrase, said[i]]))),
    ],
  });
}

/** @type {(view: EditorView, text: string) => void} As one change of what differs, which is brought into view. */
export function rewrite(view, text) {
  const old = view.state.doc.toString();
  if (old === text) return;
  const most = Math.min(old.length, text.length);
  let from = 0, tail = 0;
  while (from < most && old[from] === text[from]) ++from;
  while (from + tail < most && old.at(-1 - tail) === text.at(-1 - tail)) ++tail;
  view.dispatch({
    changes: { from, to: old.length - tail, insert: text.slice(from, text.length - tail) },
    selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'start', yMargin: 60 }),
  });
}

/**
 * The engine knows only the position of a nearby call or function. If the message names a word, this finds the nearest use of that word.
 * @param {EditorState} state
 * @param {string} message
 * @param {number} near
 */
function named_word(state, message, near) {
  const [, name, literal] = message.match(/(?:there is|has) no (?:\w+ )?"?([\w$]+)"?(?:$|[:;,])|^"(.+?)" is not /) ?? [];
  const word = name ?? literal;
  if (!word) return undefined;
  /** @param {number} position */
  const lines_away = (position) => Math.abs(state.doc.lineAt(position).number - state.doc.lineAt(near).number);
  /** @type {{from: number, to: number}[]} */
  const uses = [];
  syntaxTree(state).iterate({
    enter({ name: kind, from, to }) {
      if (!/^(String|(Variable|Property)(Name|Definition))$/.test(kind) || lines_away(from) > 15) return;
      if (state.sliceDoc(from, to).replace(/^["']|["']$/g, '') === word) uses.push({ from, to });
    },
  });
  return uses.sort((a, b) => lines_away(a.from) - lines_away(b.from) || Math.abs(a.from - near) - Math.abs(b.from - near)).at(0);
}

/**
 * A sentence of the engine's, "line 3, column 9: there is no …", taken apart: the word it points at, and what it says.
 * @param {EditorState} state
 * @param {string} sentence
 */
export function fault_in(state, sentence) {
  const [place = '', number, column = '0'] = sentence.match(/ \(line (\d+), column (\d+)(?: of the bundle)?\)$/) ??
    sentence.match(/^.*?line (\d+)(?:, column (\d+))?: /) ?? [];
  const message = sentence.replace(place, '').replace(/^(code|run): /, '');
  if (!place) return { message };
  const line = state.doc.line(Math.min(Math.max(Number(number), 1), state.doc.lines));
  const near = Math.min(line.from + (Number(column) ? Number(column) - 1 : line.text.search(/\S|$/)), line.to);
  const { from, to } = named_word(state, message, near) ?? { from: near, to: state.wordAt(near)?.to ?? near };
  const found = state.doc.lineAt(from);
  return { message, place: { from, to, line: found.number, column: from - found.from + 1 } };
}
