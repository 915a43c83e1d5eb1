// Six mistakes that people make in a design. Each operator takes a node of the syntax tree, and
// returns its mutants as edits: { start, end, text }. Only the classes of a design are changed.
import { parse } from 'acorn';

export function* descendants(node) {
  yield node;
  for (const child of Object.values(node).flat()) {
    if (typeof child?.type === 'string') yield* descendants(child);
  }
}

const contains = (node, test) => [...descendants(node)].some(test);
const replace = (first, last, text) => ({ start: first.start, end: last.end, text });
const method_of = (call) => call.callee?.property?.name;
const is_awaited_call = (node) => node?.type === 'AwaitExpression' &&
  node.argument.type === 'CallExpression' && method_of(node.argument) !== 'sleep';
const is_call_statement = (node) => node.type === 'ExpressionStatement' && is_awaited_call(node.expression);

// Consecutive statements that both await a call, unless the second uses a variable of the first.
function call_pairs(block) {
  if (block.type !== 'BlockStatement') return [];
  const declares = (statement, name) =>
    statement.declarations?.some(({ id }) => contains(id, (node) => node.name === name));
  return block.body.slice(1).map((second, i) => [block.body[i], second]).filter(([first, second]) =>
    contains(first, is_awaited_call) && contains(second, is_awaited_call) &&
    !contains(second, ({ name }) => name && declares(first, name)));
}

// The options that make a call idempotent or conditional.
const keys = ['idempotencyKey', 'deduplicationId', 'onConflict', 'forUpdate', 'ifAbsent', 'ifValue'];

const operators = {
  // If the result is used, the first run shows the mistake, so only statements lose their await.
  'drop-await': (node, text) =>
    is_call_statement(node) ? [replace(node, node, `${text(node.expression.argument)};`)] : [],

  'swap-calls': (node, text) =>
    call_pairs(node).map(([first, second]) => replace(first, second, `${text(second)}\n${text(first)}`)),

  'remove-key': (node, text) => {
    if (node.type !== 'ObjectExpression') return [];
    return node.properties.filter(({ key }) => keys.includes(key?.name)).map((removed) => {
      const others = node.properties.filter((property) => property !== removed);
      return { ...replace(node, node, `{${others.map(text).join(', ')}}`), at: removed.start };
    });
  },

  'parallel-calls': (node, text) => call_pairs(node).filter((pair) => pair.every(is_call_statement)).map((pair) =>
    replace(...pair, `await Promise.all([${pair.map(({ expression }) => text(expression.argument)).join(', ')}]);`)),

  'swallow-failure': (node, text) =>
    is_awaited_call(node) ? [replace(node, node, `${text(node)}.catch(() => {})`)] : [],

  // One statement of a transaction goes to the database directly.
  'leave-transaction': (node, text) => {
    const body = method_of(node) === 'transaction' && node.arguments[0];
    if (!body?.params?.length) return [];
    return [...descendants(body)].filter(({ callee }) => callee?.object?.name === body.params[0].name)
      .map(({ callee: { object } }) => replace(object, object, text(node.callee.object)));
  },
};

export const operator_names = Object.keys(operators);

// Every mutant of the source, as { operator, place, source }. The place is "line:column".
export function mutants_of(source) {
  const tree = parse(source, { ecmaVersion: 'latest', sourceType: 'module' });
  const nodes = [...descendants(tree)].filter(({ type }) => type === 'ClassBody')
    .flatMap((body) => [...descendants(body)]);
  const text_of = ({ start, end }) => source.slice(start, end);
  return operator_names.flatMap((operator) =>
    nodes.flatMap((node) => operators[operator](node, text_of)).map(({ start, end, text, at = start }) => {
      const lines = source.slice(0, at).split('\n');
      const place = `${lines.length}:${lines.at(-1).length + 1}`;
      return { operator, place, source: source.slice(0, start) + text + source.slice(end) };
    }));
}
