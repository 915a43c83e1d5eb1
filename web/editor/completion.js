// Completes members, options, their values and the imports of netsplit/parts from netsplit.d.ts, and `this.` and the names of messages and
// timers from the script itself.
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { syntaxTree } from '@codemirror/language';
import { element } from './elements.js';
import { methods_in } from './handlers.js';
import { ScriptTypes } from './script_types.js';

/** @typedef {import('@codemirror/autocomplete').Completion} Completion */
/** @typedef {import('@codemirror/autocomplete').CompletionContext} CompletionContext */

/** @type {(member: ApiMember) => Completion} */
function completion_of({ name, detail, about }) {
  const pieces = () => about.split('`').map((piece, i) => i % 2 ? element('code', {}, piece) : piece);
  return { label: name, detail, info: about ? () => element('p', { lang: 'en' }, ...pieces()) : undefined };
}

/** @param {CompletionContext} context Parses the text as if the name at the cursor were finished, and its brackets were closed. */
function finished_script({ state, pos }) {
  let best = { errors: Infinity, source: '', tree: syntaxTree(state) };
  for (const ending of ['_', '_}', '_})', '_)']) {
    const source = state.sliceDoc(0, pos) + ending + state.sliceDoc(pos);
    const tree = javascriptLanguage.parser.parse(source);
    let errors = 0;
    tree.iterate({ enter({ type }) { errors += Number(type.isError); } });
    if (errors < best.errors) best = { errors, source, tree };
    if (errors === 0) break;
  }
  return new ScriptTypes(best.source, best.tree);
}

/** @type {(context: CompletionContext) => Completion[]} */
function declared_options(context) {
  const script = finished_script(context);
  const node = script.tree.resolveInner(context.pos, 1);
  const { parent } = node;
  if (!parent) return [];
  if (node.name === 'String') return (script.types[script.expected_type(node)].values ?? []).map((label) => ({ label }));
  if (node.name === 'PropertyName' && parent.name === 'MemberExpression') return script.members(script.type_of(parent.firstChild)).map(completion_of);
  // Enter accepts a completion, so a list that opened after a bracket or a comma would swallow a line break.
  if (!context.explicit && !context.matchBefore(/\w/)) return [];
  /** @type {(type: number, written: string[]) => Completion[]} */
  const missing = (type, written) => script.members(type).filter(({ name }) => !written.includes(name)).map(completion_of);
  if (parent.name === 'ImportGroup' && script.imports_parts(parent))
    return missing(BUNDLED.api.named.exports, parent.getChildren('VariableDefinition').map((one) => script.text(one)));
  const is_key = ['Property', 'PatternProperty'].includes(parent.name) && parent.from === node.from;
  if (!is_key) return [];
  const keys = missing(script.expected_type(parent.parent), parent.parent?.getChildren(parent.name).map((one) => script.key(one)) ?? []);
  const needs_colon = parent.name === 'Property' && !parent.getChild(':');
  return needs_colon ? keys.map((key) => ({ ...key, apply: `${key.label}: ` })) : keys;
}

/** @type {(context: CompletionContext) => Completion[]} */
function members_of_role({ state, pos }) {
  /** @type {import('@lezer/common').SyntaxNode | null} */
  let body = syntaxTree(state).resolveInner(pos, -1);
  while (body && body.name !== 'ClassBody') body = body.parent;
  return Object.entries({ PropertyDeclaration: 'property', MethodDeclaration: 'method' }).flatMap(([kind, type]) =>
    (body?.getChildren(kind) ?? []).filter((member) => !member.getChild('static'))
      .flatMap((member) => member.getChildren('PropertyDefinition'))
      .map(({ from, to }) => ({ label: state.sliceDoc(from, to), type })));
}

/** @type {(context: CompletionContext) => Completion[]} */
function script_options(context) {
  const before = context.state.sliceDoc(context.state.doc.lineAt(context.pos).from, context.pos);
  if (/\bthis\.\w*$/.test(before)) return members_of_role(context);
  const call = before.match(/\.(send|call|after)\([^{]*,\s*"\w*$|\.(reply|cancel)\("\w*$|\bonTimeout:\s*"\w*$/);
  if (!call) return [];
  const is_message = ['send', 'call', 'reply'].includes(call[1] ?? call[2]);
  const names = methods_in(context.state).map(({ name }) => name).filter((name) => /^[A-Z]/.test(name) === is_message);
  return [...new Set(names)].map((label) => ({ label, type: 'method' }));
}

/** @type {import('@codemirror/autocomplete').CompletionSource} */
export function complete_protocol(context) {
  if (!context.explicit && !context.matchBefore(/[\w."']/)) return null;
  const options = [...script_options(context), ...declared_options(context)];
  const is_string = syntaxTree(context.state).resolveInner(context.pos, -1).name === 'String';
  const typed = is_string ? /[\w ]*/ : /\w*/;  // a value such as "read committed" has spaces
  if (options.length === 0) return null;
  return { from: context.matchBefore(typed)?.from ?? context.pos, options, validFor: /^\w*$/ };
}
