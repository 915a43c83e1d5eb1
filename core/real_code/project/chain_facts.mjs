// Reads from a file's syntax tree what watched_calls.mjs must know about a chain of calls.

/** @typedef {import('./call_sites.mjs').Node} Node */
/** @typedef {Map<Node, Node>} Parents */
/**
 * @typedef {object} Facts
 * @property {string} root  the variable at which the chain begins, such as "db" or "this.db"
 * @property {string[]} methods  the name of each call
 * @property {string} literal  the first text among the arguments
 * @property {string} [first_argument]  if it is a variable, and so may be a constant with SQL
 * @property {number} start  in its file
 * @property {string[]} named_arguments  those that are variables, and so may be functions
 * @property {boolean} has_method_option  a second argument may make a fetch() something else than a GET
 * @property {boolean} is_awaited  or is otherwise used as a promise
 * @property {boolean} is_returned
 * @property {boolean} is_in_interval
 * @property {string[]} functions  the id of its function, and of those for which that is a callback
 * @property {string[]} enclosing_names  of all functions around it
 */

/** @param {Node} node */
export const is_function = ({ type }) =>
  /^(ArrowFunctionExpression|Function(Expression|Declaration)|(Object|Class|ClassPrivate)Method)$/.test(
    type,
  );

/** @type {(file: string, node: Node) => string} */
export const function_id = (file, node) => `function ${file}:${node.start}`;

/** @type {(node: Node, parents: Parents) => Node[]} From the innermost. */
export function functions_around(node, parents) {
  const parent = parents.get(node);
  if (!parent) return [];
  return [...(is_function(parent) ? [parent] : []), ...functions_around(parent, parents)];
}

/** @type {(node: Node, parents: Parents) => string | undefined} A wrapped function has its variable's name. */
export function function_name(node, parents) {
  const parent = parents.get(node);
  const owner = parent?.arguments?.includes(node) ? parents.get(parent) : parent;
  const key = node.id ?? node.key ?? owner?.id ?? owner?.key ?? owner?.left;
  if (owner !== parent && functions_around(node, parents).length > 0) return undefined;
  return key?.name ?? key?.property?.name ?? key?.id?.name;
}

/** @type {(node: Node | undefined) => string} */
export function text_in(node) {
  if (node?.type === 'StringLiteral') return node.value;
  if (node?.type === 'BinaryExpression') return text_in(node.left) + text_in(node.right);
  const { quasis = [] } = node?.quasi ?? node ?? {};
  return quasis.map((/** @type {Node} */ one) => one.value.raw).join('?');
}

/** @type {(options: Node | undefined) => boolean} */
function may_have_method(options) {
  if (!options?.properties) return options !== undefined;
  return options.properties.some(
    (/** @type {Node} */ { key, value }) =>
      !key || ((key.name ?? key.value) === 'method' && text_in(value).toUpperCase() !== 'GET'),
  );
}

/** @type {(file: string, node: Node, parents: Parents) => string[]} Its function, and those for which that is a callback. */
export function owners_of(file, node, parents) {
  const around = functions_around(node, parents);
  const is_callback = (/** @type {Node} */ one) =>
    Boolean(parents.get(one)?.arguments?.includes(one));
  const outermost = around.findIndex((one) => !is_callback(one));
  return around
    .slice(0, outermost < 0 ? around.length : outermost + 1)
    .map((one) => function_id(file, one));
}

/**
 * @param {{ file: string, callee: string, end: Node, calls: Node[] }} chain
 * @param {Parents} parents
 * @returns {Facts}
 */
export function facts_of({ file, callee, end, calls }, parents) {
  const given = calls.flatMap((call) => call.arguments ?? [call]);
  const methods = calls.map((call) => {
    const called = call.callee ?? call.tag;
    return called.property?.name ?? called.name ?? '';
  });
  const parent = parents.get(end);
  const around = functions_around(end, parents);
  return {
    root: /^(this\.)?[\w$]*/.exec(callee)?.[0] ?? '',
    methods,
    literal: given.map(text_in).find(Boolean) ?? '',
    named_arguments: given.flatMap((one) => (one.type === 'Identifier' ? [one.name] : [])),
    first_argument: given[0]?.name,
    start: end.start,
    is_returned: parent?.type === 'ReturnStatement' || parent?.body === end,
    has_method_option: may_have_method(calls[0].arguments?.[1]),
    is_awaited:
      parent?.type === 'AwaitExpression' ||
      parent?.operator === 'void' ||
      methods.some((name) => /^(then|catch|finally)$/.test(name)),
    is_in_interval: around.some((one) => parents.get(one)?.callee?.name === 'setInterval'),
    functions: owners_of(file, end, parents),
    enclosing_names: around.flatMap((one) => function_name(one, parents) ?? []),
  };
}
