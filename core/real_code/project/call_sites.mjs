// Makes each call in the project's own files report itself to process/sites.js, so that a finding
// can name the user's call and line for whatever a client sends later. All lines keep their numbers.

import {
  facts_of,
  function_id,
  function_name,
  functions_around,
  is_function,
  owners_of,
  text_in,
} from './chain_facts.mjs';

/** @typedef {{ type: string, start: number, end: number, [member: string]: any }} Node  of Babel */
/**
 * @typedef {object} Position  of a chain of calls, such as db.from("a").select()
 * @property {string} id  the file, and the offset of the parenthesis of its main call in the file's bytes
 * @property {string} file
 * @property {number} line
 * @property {string} callee  of that call, as the user wrote it
 */
/** @typedef {Position & import('./chain_facts.mjs').Facts} Chain */
/**
 * @typedef {object} Outline
 * @property {Chain[]} chains
 * @property {string[]} function_names
 * @property {Record<string, string>} imports  the module of each imported name
 * @property {Variable[]} variables
 * @property {{ name: string, functions: string[] }[]} lookups  as in handlers[kind] or handlers.get(kind)
 * @property {Outline['lookups']} choices  the variables that are a result of ?:, ?? or return
 * @property {string[]} namespaces  the names of whole imported modules
 */
/**
 * @typedef {object} Variable
 * @property {string} name
 * @property {string} file
 * @property {[start: number, end: number]} range  of its value
 * @property {string} text  if its value is one
 * @property {boolean} is_global  it belongs to the whole module
 * @property {string[]} callee  the names in the call that makes it
 * @property {string[]} [members]  the names in its value, if that is an object or a Map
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

/** @type {(node: Node, parents: Map<Node, Node>) => boolean} A finding names the query that it wraps. */
function is_prisma_hook(node, parents) {
  const names = node.params[0]?.properties?.map((/** @type {Node} */ one) => one.key?.name) ?? [];
  const is_extension = names.includes('args') && names.includes('query');
  return is_extension || parents.get(node)?.callee?.property?.name === '$use';
}

/** @type {(file: string, declarator: Node, parents: Map<Node, Node>) => Variable} */
function variable_of(file, declarator, parents) {
  let value = declarator.init;
  while (/^TS(As|Satisfies)Expression$/.test(value.type)) value = value.expression;
  const callee = callee_text(value.callee).split(/\W+/);
  const is_global = functions_around(declarator, parents).length === 0;
  const entries = callee[0] === 'Map' ? value.arguments[0]?.elements : value.properties;
  return {
    name: declarator.id.name,
    file,
    range: [value.start, value.end],
    text: is_global ? text_in(value) : '',
    is_global,
    callee,
    members: entries?.flatMap(
      (/** @type {Node} */ one) => (one?.value ?? one?.elements?.[1])?.name ?? [],
    ),
  };
}

/** @param {Node} node */
const is_lookup = ({ type, object, computed, property }) =>
  type.endsWith('MemberExpression') && object.name && (computed || property.name === 'get');

/** @type {(name: string, node: Node) => [position: number, text: string][]} */
function entry_report(name, node) {
  const { body } = node;
  const report = `netsplitEntered(${JSON.stringify(function_id(name, node))})`;
  if (body.type === 'BlockStatement') return [[body.start + 1, `${report};`]];
  return [
    [body.start, `(${report}, `],
    [body.end, ')'],
  ];
}

/**
 * @param {import('./tools.mjs').Tools} tools
 * @param {string} name  of the file, as findings show it
 * @param {string} source
 * @returns {Outline & { code: string }}
 */
export function with_call_sites(tools, name, source) {
  const tree = syntax_tree(tools, name, source);
  /** @type {[position: number, text: string][]} */
  const insertions = [];
  /** @type {Outline} */
  const outline = {
    chains: [],
    function_names: [],
    imports: {},
    variables: [],
    lookups: [],
    choices: [],
    namespaces: [],
  };
  /** @type {Map<Node, Node>} */
  const parents = new Map();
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

  /** @param {Node} callee */
  function mark_of(callee) {
    const { start, loc } = /** @type {Node} */ (token_after.get(callee.end));
    const offset =
      line_offsets[loc.start.line - 1] +
      Buffer.byteLength(source.slice(start - loc.start.column, start));
    return /** @type {const} */ ([name, loc.start.line, offset, callee_text(callee)]);
  }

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
    const [file, line, offset, callee] = mark_of(/** @type {Node} */ (link_before(main)));
    const facts = facts_of({ file, callee, end, calls }, parents);
    outline.chains.push({ id: `${file}:${offset}`, file, line, callee, ...facts });
    const mark = JSON.stringify([file, line, offset, callee]);
    // The last argument runs just before the call, and adds nothing to the list.
    for (const call of calls.filter((one) => one.arguments)) {
      const has_comma = call.arguments.length === 0 || call.extra?.trailingComma;
      insertions.push([call.end - 1, `${has_comma ? '' : ','} ...netsplitEnter(${mark})`]);
    }
    const is_value = is_call(end) && parent.type !== 'NewExpression' && parent.type !== 'Decorator';
    if (is_value) insertions.push([end.start, ` netsplitLeave(${mark}, `], [end.end, ')']);
  }

  /** @type {(node: Node, parent: Node) => void} */
  function visit(node, parent) {
    parents.set(node, parent);
    if (parent.type === 'ImportDeclaration' && node.local)
      outline.imports[node.local.name] = parent.source.value;
    if (node.type === 'VariableDeclarator' && node.id.name && node.init)
      outline.variables.push(variable_of(name, node, parents));
    if (node.type === 'ImportNamespaceSpecifier') outline.namespaces.push(node.local.name);
    if (
      node.type === 'Identifier' &&
      /^(Conditional|Logical|Return|Assignment)(Expression|Statement)$/.test(parent.type)
    )
      outline.choices.push({ name: node.name, functions: owners_of(name, node, parents) });
    if (is_lookup(node))
      outline.lookups.push({ name: node.object.name, functions: owners_of(name, node, parents) });
    if (is_function(node)) {
      outline.function_names.push(...[function_name(node, parents) ?? []].flat());
      insertions.push(...entry_report(name, node));
    } else if (node.type === 'CatchClause' && node.param?.name) {
      insertions.push([node.body.start + 1, `netsplitCaught(${node.param.name});`]);
    } else if (
      node.type === 'NewExpression' &&
      /^new Date\(\s*\)$/.test(source.slice(node.start, node.end))
    ) {
      // A clock reading is an input, which is known by its place.
      insertions.push([node.end - 1, `...netsplitEnter(${JSON.stringify(mark_of(node.callee))})`]);
    } else if (!visited.has(node) && link_before(node)) {
      if (!functions_around(node, parents).some((one) => is_prisma_hook(one, parents)))
        mark_chain(node, parent);
    }
  }

  if (tree) walk(tree, visit);
  // At one position, an inner chain must end before an outer call gets its last argument.
  const is_closing = (/** @type {[number, string]} */ [, text]) => Number(text === ')');
  insertions.sort((a, b) => a[0] - b[0] || is_closing(b) - is_closing(a));
  return { code: with_insertions(source, insertions), ...outline };
}
