// Completes `ctx.`, `world.` and the parts' usual names by netsplit.d.ts, and `this.` and the names of messages and timers by the script itself.
import { syntaxTree } from '@codemirror/language';
import { methods_in } from './handlers.js';

/** @typedef {import('@codemirror/autocomplete').Completion} Completion */

/** @type {(name: string) => Completion[]} */
function members_of(name) {
  const [, base, body = ''] = BUNDLED.declarations.match(new RegExp(`^interface ${name}(?: extends (\\w+))? \\{$([^]*?)^\\}`, 'm')) ?? [];
  const own = [...body.matchAll(/(?:\/\*\* (.*) \*\/\n)?^ {2}(?:readonly )?(\w+)([(<:].*);$/gm)].map(([, about, label, type]) => ({
    label, type: type.startsWith(':') ? 'property' : 'method', info: [label + type, about].join('\n').trim(),
  }));
  return base ? [...own, ...members_of(base)] : own;
}

/** @type {Record<string, Completion[]>} */
const members = Object.fromEntries(Object.entries({
  ctx: 'Context', world: 'World', cache: 'CacheHandle', db: 'DatabaseHandle', tx: 'Statements', queue: 'QueueHandle', topic: 'TopicHandle',
  locks: 'LocksHandle', bucket: 'ObjectStoreHandle', payments: 'PaymentsHandle', email: 'EmailHandle',
}).map(([name, type]) => [name, members_of(type)]));
const owner_with_parts = new RegExp(`(?<![.\\w])(this|${Object.keys(members).join('|')})\\.\\w*$`);

/** @type {(context: import('@codemirror/autocomplete').CompletionContext) => Completion[]} */
function members_of_role({ state, pos }) {
  /** @type {import('@lezer/common').SyntaxNode | null} */
  let body = syntaxTree(state).resolveInner(pos, -1);
  while (body && body.name !== 'ClassBody') body = body.parent;
  return Object.entries({ PropertyDeclaration: 'property', MethodDeclaration: 'method' }).flatMap(([kind, type]) =>
    (body?.getChildren(kind) ?? []).filter((member) => !member.getChild('static'))
      .flatMap((member) => member.getChildren('PropertyDefinition'))
      .map(({ from, to }) => ({ label: state.sliceDoc(from, to), type })));
}

/** @type {import('@codemirror/autocomplete').CompletionSource} */
export function complete_protocol(context) {
  const before = context.state.sliceDoc(context.state.doc.lineAt(context.pos).from, context.pos);
  const from = context.matchBefore(/\w*/)?.from ?? context.pos;
  const has_parts = context.state.doc.toString().includes('netsplit/parts');
  const owner = before.match(has_parts ? owner_with_parts : /\b(ctx|world|this)\.\w*$/)?.[1];
  if (owner) return { from, options: members[owner] ?? members_of_role(context), validFor: /^\w*$/ };
  const call = before.match(/\.(send|call|after)\([^{]*,\s*"\w*$|\.(reply|cancel)\("\w*$|\bonTimeout:\s*"\w*$/);
  if (!call) return null;
  const is_message = ['send', 'call', 'reply'].includes(call[1] ?? call[2]);
  const names = methods_in(context.state).map(({ name }) => name).filter((name) => /^[A-Z]/.test(name) === is_message);
  return { from, options: [...new Set(names)].map((label) => ({ label, type: 'method' })), validFor: /^\w*$/ };
}
