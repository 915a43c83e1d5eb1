// What a finding or a pass says about single lines: a sign in the gutter, a tint, and a note after the code.
// The window numbers the lines of the source that it runs, so the edits made since then are applied to each mark.
import { ChangeSet, RangeSet, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, GutterMarker, WidgetType, gutter, gutterLineClass } from '@codemirror/view';
import { element } from './elements.js';

/** @typedef {import('@codemirror/state').EditorState} EditorState */
/** @typedef {{kind: LineMark['kind'], text: string, from: number, to: number}} PlacedMark covers a line's code, without its indentation. */

/** @type {LineMark['kind'][]} A line with several marks shows the sign of the earliest kind. */
const kinds = ['fault', 'step', 'not_run', 'no_success', 'tried'];

/** @type {import('@codemirror/state').StateEffectType<null>} The window has accepted the text as it is now. */
export const text_accepted = StateEffect.define();
/** @type {import('@codemirror/state').StateEffectType<PlacedMark[]>} */
const set_marks = StateEffect.define();

/** @param {import('@codemirror/state').Text} doc */
const unedited = (doc) => ({ doc, edits: ChangeSet.empty(doc.length).desc });

const running_source = StateField.define({
  create: (state) => unedited(state.doc),
  update({ doc, edits }, { effects, changes, newDoc }) {
    if (effects.some((effect) => effect.is(text_accepted))) return unedited(newDoc);
    return { doc, edits: edits.composeDesc(changes.desc) };
  },
});

/** @type {(marks: PlacedMark[], edits: import('@codemirror/state').ChangeDesc) => PlacedMark[]} Omits marks whose code is deleted. */
const moved = (marks, edits) => marks.map((mark) => ({ ...mark, from: edits.mapPos(mark.from, 1), to: edits.mapPos(mark.to, -1) }))
  .filter(({ from, to }) => from < to);

const placed_marks = StateField.define({
  create: () => /** @type {PlacedMark[]} */ ([]),
  update(marks, { effects, changes }) {
    const effect = effects.find((one) => one.is(set_marks));
    if (effect) return effect.value;
    return changes.empty ? marks : moved(marks, changes);
  },
});

/** @param {EditorState} state */
function marked_lines(state) {
  /** @type {Map<number, PlacedMark[]>} */
  const by_line = new Map();
  for (const mark of state.field(placed_marks)) {
    const { number } = state.doc.lineAt(mark.from);
    by_line.set(number, [...by_line.get(number) ?? [], mark]);
  }
  return [...by_line].map(([number, marks]) => ({
    line: state.doc.line(number),
    marks,
    classes: marks.map(({ kind }) => `line-${kind}`).join(' '),
    title: marks.map(({ text }) => text).filter(Boolean).join('\n'),
  }));
}

// Screen readers skip the gutter, so every mark has a note. Only the note of a call that needs attention is visible.
class Note extends WidgetType {
  /** @param {PlacedMark} mark */
  constructor({ kind, text }) {
    super();
    this.text = text;
    this.is_visible = kind === 'not_run' || kind === 'no_success';
  }

  /** @param {Note} other */
  eq(other) { return other.text === this.text && other.is_visible === this.is_visible; }

  toDOM() {
    const note = element('span', { role: 'img', ariaLabel: this.text });
    return this.is_visible ? Object.assign(note, { className: 'note', textContent: this.text }) : note;
  }
}

class Sign extends GutterMarker {
  /**
   * @param {string} kind
   * @param {string} title
   */
  constructor(kind, title) {
    super();
    this.kind = kind;
    this.title = title;
  }

  /** @param {Sign} other */
  eq(other) { return other.kind === this.kind && other.title === this.title; }

  toDOM() { return element('div', { className: `sign sign-${this.kind}`, title: this.title }); }
}

class Tint extends GutterMarker {
  /** @param {string} classes */
  constructor(classes) {
    super();
    this.elementClass = classes;
  }
}

export const line_marks = [
  running_source, placed_marks,
  EditorView.decorations.compute([placed_marks], (state) => Decoration.set(marked_lines(state).flatMap(({ line, marks, classes, title }) => [
    Decoration.line({ class: classes, attributes: { title } }).range(line.from),
    ...marks.filter(({ text }) => text).map((mark) => Decoration.widget({ widget: new Note(mark), side: 1 }).range(line.to)),
  ]), true)),
  gutterLineClass.compute([placed_marks], (state) =>
    RangeSet.of(marked_lines(state).map(({ line, classes }) => new Tint(classes).range(line.from)), true)),
  gutter({
    class: 'signs',
    markers: ({ state }) => RangeSet.of(marked_lines(state).map(({ line, marks, title }) => new Sign(marks[0].kind, title).range(line.from)), true),
  }),
];

/**
 * @param {EditorView} view
 * @param {LineMark[]} marks
 * @param {LineMark} [revealed] is scrolled into view.
 */
export function show_line_marks(view, marks, revealed) {
  const { doc, edits } = view.state.field(running_source);
  /** @param {LineMark[]} some */
  const place = (some) => moved(some.filter(({ line }) => line >= 1 && line <= doc.lines).map(({ line, kind, text }) => {
    const code = doc.line(line);
    return { kind, text, from: code.from + code.text.search(/\S|$/), to: code.to };
  }), edits);
  const placed = place(kinds.flatMap((kind) => marks.filter((mark) => mark.kind === kind)));
  if (JSON.stringify(placed) !== JSON.stringify(view.state.field(placed_marks))) view.dispatch({ effects: set_marks.of(placed) });
  const [target] = place(revealed ? [revealed] : []);
  if (target) view.dispatch({ effects: EditorView.scrollIntoView(target.from, { yMargin: 3 * view.defaultLineHeight }) });
}
