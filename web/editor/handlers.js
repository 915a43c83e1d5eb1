// Where a script's handlers are written, and the mark on the one that the chosen event ran.
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** @typedef {import('@codemirror/state').EditorState} EditorState */
/**
 * `handlers` as the window names them, "lock_service.Acquire": of its class, and of each that inherits it.
 * @typedef {{role: string, name: string, from: number, to: number, handlers: string[]}} Method
 */

/** @param {string} name */
const snake_case = (name) => name.replace(/([^A-Z])([A-Z])/g, '$1_$2').toLowerCase();

/** @param {EditorState} state */
export function methods_in(state) {
  /** @type {Method[]} */
  const methods = [];
  /** @type {Map<string, string>} */
  const bases = new Map();
  /** @param {import('@lezer/common').SyntaxNode | null} [node] */
  const text = (node) => node ? state.sliceDoc(node.from, node.to) : '';
  (ensureSyntaxTree(state, state.doc.length) ?? syntaxTree(state)).iterate({
    enter({ name, node, from, to }) {
      if (name === 'ClassDeclaration') bases.set(text(node.getChild('VariableDefinition')), text(node.getChild('VariableName')));
      if (name !== 'MethodDeclaration') return true;
      const role = text(node.parent?.parent?.getChild('VariableDefinition'));
      methods.push({ role, name: text(node.getChild('PropertyDefinition')), from, to, handlers: [] });
      return false;
    },
  });
  /** @type {Map<string, Map<string, Method>>} by class and name; a class stands after its base */
  const known = new Map();
  for (const [role, base] of bases) {
    const own = new Map(known.get(base));
    for (const method of methods) if (method.role === role) own.set(method.name, method);
    for (const [name, { handlers }] of own) handlers.push(`${snake_case(role)}.${/^[A-Z]/.test(name) ? name : snake_case(name)}`);
    if (!own.has('restart')) own.get('start')?.handlers.push(`${snake_case(role)}.restart`);
    known.set(role, own);
  }
  return methods;
}

/** @type {(state: EditorState, handler: string) => Method | undefined} */
export const find_handler = (state, handler) => methods_in(state).find(({ handlers }) => handlers.includes(handler));

/** @type {import('@codemirror/state').StateEffectType<{from: number, to: number}[]>} */
export const mark_handler = StateEffect.define();

const ran = Decoration.line({ class: 'ran' });

export const handler_mark = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    const effect = effects.find((one) => one.is(mark_handler));
    if (!effect) return marks.map(changes);
    const lines = [];
    for (const { from, to } of effect.value) {
      for (let at = from; at <= to; at = newDoc.lineAt(at).to + 1) lines.push(ran.range(newDoc.lineAt(at).from));
    }
    return Decoration.set(lines, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});
