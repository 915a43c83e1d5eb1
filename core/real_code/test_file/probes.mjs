// Reads the project's own files for `new`: what they import and export, and where they compare or
// convert a value. In a trial, each such operand passes through netsplitProbe of process/trial.js.

import { nodes_of, with_insertions } from '../project/call_sites.mjs';
import { InputError, read_source } from '../project/input.mjs';
import { defined_path } from './test_options.mjs';

/** @typedef {import('../project/call_sites.mjs').Node} Node */
/** @typedef {import('../project/tools.mjs').Tools} Tools */
/** @typedef {{ export?: string, method?: string, path?: string, is_function?: boolean }} Entry */

const methods = ['POST', 'PUT', 'PATCH', 'DELETE', 'GET'];
const conversions = /^(Number|BigInt|parseInt|parseFloat|Date|isArray|isInteger|isFinite)$/;

/** @type {(node: Node) => string} */
const called_name = ({ callee }) => callee?.property?.name ?? callee?.name ?? '';

/** @type {(node: Node) => [kind: string, first: Node | null, ...others: Node[]] | undefined} */
function operands_of(node) {
  const { type, operator, left, right, callee, arguments: [first, second] = [] } = node;
  const tests = node.cases?.flatMap((/** @type {Node} */ one) => one.test ?? []);
  if (type === 'SwitchStatement') return ['equal', node.discriminant, ...tests];
  if (type === 'LogicalExpression') return ['branch', null, right];
  if (type === 'ForOfStatement') return ['isArray', null, right];
  if (type === 'MemberExpression' && node.computed) return ['has', node.object, node.property];
  if (type === 'BinaryExpression' && left.operator === 'typeof')
    return /^(number|boolean)$/.test(right.value) ? [right.value, null, left.argument] : undefined;
  if (/^[!=]==?$/.test(operator)) return ['equal', left, right];
  const name = called_name(node);
  if (!first) return undefined;
  if (name === 'createHmac') return [name, first, second];
  if (conversions.test(name)) return [name, null, first];
  if (name === 'parse' && callee.object?.name === 'JSON') return ['JSON', null, first];
  if (callee.type !== 'MemberExpression') return undefined;
  if (/^(includes|has)$/.test(name)) return ['has', callee.object, first];
  if (/^(get|header)$/.test(name)) return ['get', callee.object, first];
  return /^(safeP|p)arse(Async)?$/.test(name) ? ['parse', callee.object, first] : undefined;
}

/** @type {(tools: Tools, path: string, source: string) => string} All lines keep their numbers. */
export function with_probes(tools, path, source) {
  /** @type {[number, string][]} */
  const insertions = [];
  const nodes = nodes_of(tools, path, source);
  const classes = new Set(
    nodes.flatMap((node) => (node.type === 'NewExpression' ? [node.callee.start] : [])),
  );
  for (const node of nodes) {
    const [kind, ...operands] = operands_of(node) ?? [];
    const can_wrap = operands.every(
      (one) => one === null || (one && !/^(Super|Spread)/.test(one.type)),
    );
    if (!kind || !can_wrap || classes.has(node.start)) continue;
    for (const [i, operand] of operands.entries()) {
      const start = ` netsplitProbe(${JSON.stringify(`${path} ${node.end}`)}, "${kind}", ${i}, (`;
      if (operand) insertions.push([operand.start, start], [operand.end, '))']);
    }
  }
  insertions.sort((a, b) => a[0] - b[0]);
  return with_insertions(source, insertions);
}

/** @type {(nodes: Node[], name: string) => string[]} "default" stands for the whole module. */
export function imported_names(nodes, name) {
  const names = nodes
    .filter(
      ({ type, source, importKind }) =>
        type === 'ImportDeclaration' &&
        importKind !== 'type' &&
        source.value.replace(/^(npm:|https:\/\/esm\.sh\/)|(?<=\w)@[^/]*/g, '') === name,
    )
    .flatMap(({ specifiers }) =>
      specifiers.filter((/** @type {Node} */ one) => one.importKind !== 'type'),
    )
    .map(({ imported }) => imported?.name ?? 'default');
  return names.length > 0 ? [...new Set(names)] : ['default'];
}

/** @type {(node: Node) => { name: string, value?: Node }[]} */
function exports_in({ type, declaration, specifiers, left, right }) {
  if (type === 'ExportDefaultDeclaration') return [{ name: 'default' }];
  if (type === 'AssignmentExpression' && left.property?.name === 'exports') {
    const names = right.properties?.map((/** @type {Node} */ one) => one.key?.name) ?? ['default'];
    return names.map((/** @type {string} */ name) => ({ name }));
  }
  if (type === 'AssignmentExpression' && (left.object?.property ?? left.object)?.name === 'exports')
    return [{ name: left.property.name, value: right }];
  if (type !== 'ExportNamedDeclaration' || declaration?.type.startsWith('TS')) return [];
  return (declaration?.declarations ?? (declaration ? [declaration] : specifiers)).map(
    (/** @type {Node} */ one) => ({ name: (one.id ?? one.exported).name, value: one.init ?? one }),
  );
}

/** @type {(tools: Tools, route: string) => Entry} How the route is called. */
export function entry_of(tools, route) {
  const nodes = nodes_of(tools, route, read_source(route));
  const exported = nodes.flatMap(exports_in);
  for (const method of methods) {
    const stated = method === 'POST' ? {} : { method };
    if (exported.some(({ name }) => name === method)) return stated;
    const path = defined_path(nodes, method);
    if (path) return { ...stated, path };
  }
  const serves = nodes.some((node) => /^(serve|listen)$/.test(called_name(node)));
  if (serves || exported.some(({ name }) => name === 'default')) return {};
  const { name, value } = exported.find((one) => one.value?.params) ?? exported[0] ?? {};
  if (!name)
    throw new InputError(
      `--for: ${route} exports no handler and no function, and starts no server`,
    );
  return {
    export: name,
    is_function: value?.params && !/^_?req(uest)?$/.test(value.params[0]?.name),
  };
}
