// Makes each call in the project's own files report itself to process/sites.js, so that a finding
// can name the user's call and line for whatever a client sends later. All lines keep their numbers.

/** @typedef {{ type: string, start: number, end: number, [member: string]: any }} Node  of Babel */
/**
 * @typedef {object} Chain  such as db.from("a").select()
 * @property {number} offset  of the parenthesis of its main call, in the file's bytes
 * @property {string} callee  of that call, as the user wrote it
 * @property {boolean} is_awaited
 */

/** @type {(tools: import('./tools.mjs').Tools, path: string, source: string) => Node | undefined} */
function syntax_tree(tools, path, source) {
  const plugins = /\.[cm]?ts$/.test(path)
    ? ['typescript']
    : ['jsx', ...(path.endsWith('.tsx') ? ['typescript'] : [])];
  const options = {
    sourceType: 'unambiguous',
    errorRecovery: true,
    tokens: true,
    plugins: [...plugins, 'decorators-legacy'],
  };
  try {
    return tools.require('@babel/parser').parse(source, options);
  } catch {
    return undefined; // esbuild reports the error
  }
}

/** @type {(node: Node, visit: (node: Node, parent: Node) => void) => void} Visits parents first. */
function walk(node, visit) {
  for (const [name, member] of Object.entries(node)) {
    if (/^(tokens|loc|extra|\w*[cC]omments)$/.test(name)) continue;
    for (const child of [member].flat().filter((one) => one?.type)) {
      visit(child, node);
      walk(child, visit);
    }
  }
}

/** @type {(tools: import('./tools.mjs').Tools, path: string, source: string) => Node[]} */
export function nodes_of(tools, path, source) {
  /** @type {Node[]} */
  const nodes = [];
  const tree = syntax_tree(tools, path, source);
  if (tree) walk(tree, (node, parent) => parent.type === 'TSLiteralType' || nodes.push(node));
  return nodes;
}

/** @type {(node: Node | undefined) => string} The text of a literal, or else nothing. */
export const literal_text = (node) =>
  node?.type === 'StringLiteral'
    ? node.value
    : node?.quasis?.length === 1
      ? node.quasis[0].value.raw
      : '';

/** @type {(nodes: Node[]) => string[]} The modules that a file imports or requires. */
export const imports_in = (nodes) =>
  nodes
    .map(({ source, callee, expression, type, arguments: given }) =>
      literal_text(
        callee?.name === 'require' || callee?.type === 'Import'
          ? given[0]
          : type === 'TSExternalModuleReference'
            ? expression
            : source,
      ),
    )
    .filter(Boolean);

/** @type {(source: string, insertions: [position: number, text: string][]) => string} They are in order. */
export const with_insertions = (source, insertions) =>
  insertions
    .map(([end, text], i) => source.slice(insertions[i - 1]?.[0] ?? 0, end) + text)
    .join('') + source.slice(insertions.at(-1)?.[0] ?? 0);

/** @param {Node} node */
const is_call = ({ type, callee }) =>
  type === 'TaggedTemplateExpression' ||
  (type.endsWith('CallExpression') &&
    !['Super', 'Import'].includes(callee.type) &&
    !['require', 'eval'].includes(callee.name));

/** @type {(node: Node) => Node | undefined} The previous link of a chain. */
function link_before(node) {
  if (node.type.endsWith('MemberExpression')) return node.object;
  if (node.type === 'TSNonNullExpression') return node.expression;
  return is_call(node) ? (node.callee ?? node.tag) : undefined;
}

/** @type {(node: Node | undefined) => string} */
function callee_text(node) {
  if (!node) return '';
  const before = callee_text(link_before(node));
  if (is_call(node)) return `${before}()`;
  if (node.property) return [before, node.property.name].filter(Boolean).join('.');
  return node.type === 'ThisExpression' ? 'this' : (node.name ?? before);
}

/**
 * @param {import('./tools.mjs').Tools} tools
 * @param {string} name  of the file, as findings show it
 * @param {string} source
 * @returns {{ code: string, chains: Chain[] }}
 */
export function with_call_sites(tools, name, source) {
  const tree = syntax_tree(tools, name, source);
  /** @type {[position: number, text: string][]} */
  const insertions = [];
  /** @type {Chain[]} */
  const chains = [];
  const visited = new Set();
  /** @type {Map<number, Node>} */
  const token_after = new Map(
    tree?.tokens.map((/** @type {Node} */ one, /** @type {number} */ i) => [
      one.end,
      tree.tokens[i + 1],
    ]),
  );
  const line_offsets = [0];
  for (const line of source.split('\n'))
    line_offsets.push(line_offsets[line_offsets.length - 1] + Buffer.byteLength(line) + 1);

  /** @type {(end: Node, parent: Node) => void} */
  function mark_chain(end, parent) {
    /** @type {Node[]} */
    const calls = [];
    for (let /** @type {Node | undefined} */ link = end; link; link = link_before(link)) {
      visited.add(link);
      if (is_call(link)) calls.unshift(link);
    }
    if (calls.length === 0) return;
    const main = calls.find((call) => call.arguments?.length !== 0) ?? calls[calls.length - 1];
    const callee = /** @type {Node} */ (link_before(main));
    const { start, loc } = /** @type {Node} */ (token_after.get(callee.end));
    const offset =
      line_offsets[loc.start.line - 1] +
      Buffer.byteLength(source.slice(start - loc.start.column, start));
    chains.push({
      offset,
      callee: callee_text(callee),
      is_awaited: parent.type === 'AwaitExpression',
    });
    const mark = JSON.stringify([name, loc.start.line, offset, callee_text(callee)]);
    // The last argument runs just before the call, and adds nothing to the list.
    for (const call of calls.filter((one) => one.arguments)) {
      const has_comma = call.arguments.length === 0 || call.extra?.trailingComma;
      insertions.push([call.end - 1, `${has_comma ? '' : ','} ...netsplitEnter(${mark})`]);
    }
    const is_value = is_call(end) && parent.type !== 'NewExpression' && parent.type !== 'Decorator';
    if (is_value) insertions.push([end.start, ` netsplitLeave(${mark}, `], [end.end, ')']);
  }

  if (tree) {
    walk(tree, (node, parent) => {
      if (node.type === 'CatchClause' && node.param?.name)
        insertions.push([node.body.start + 1, `netsplitCaught(${node.param.name});`]);
      else if (!visited.has(node)) mark_chain(node, parent);
    });
  }
  // At one position, an inner chain must end before an outer call gets its last argument.
  insertions.sort((a, b) => a[0] - b[0] || Number(b[1] === ')') - Number(a[1] === ')'));
  return { code: with_insertions(source, insertions), chains };
}
