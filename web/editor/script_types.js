// Infers as much about a script's expressions as completion needs, from its syntax tree and the types of netsplit.d.ts.
// It follows declarations, destructuring, calls, the parameters of callbacks and the design's list of nodes. Everything else is unknown.

/** @typedef {import('@lezer/common').SyntaxNode} Node */
/** @typedef {Node | null | undefined} MaybeNode */

const { named } = BUNDLED.api;
const unknown = 0;

/** @type {(node: MaybeNode) => Node[]} */
function children(node) {
  const all = [];
  for (let child = node?.firstChild; child; child = child.nextSibling) if (!child.type.isSkipped) all.push(child);
  return all;
}

/** @type {(list: MaybeNode) => Node[][]} The items of a list in brackets, each with its own nodes. */
function items(list) {
  /** @type {Node[][]} */
  const all = [[]];
  for (const child of children(list).slice(1)) {
    if (child.name === ',') all.push([]);
    else all[all.length - 1].push(child);
  }
  return all;
}

/** @type {(node: Node) => number} */
const position_in_list = (node) => items(node.parent).findIndex((item) => item.some(({ from }) => from === node.from));

export class ScriptTypes {
  /** A type is an index into this list: the declared types, followed by the handles of the script's services. */
  types = [...BUNDLED.api.types];
  /** @type {Set<number>} The declarations that are being resolved, since code that is half typed may be circular. */
  #resolving = new Set();

  /**
   * @param {string} source
   * @param {import('@lezer/common').Tree} tree
   */
  constructor(source, tree) {
    this.source = source;
    this.tree = tree;
  }

  /** @param {MaybeNode} node */
  text(node) { return node ? this.source.slice(node.from, node.to) : ''; }

  /** @type {(property: Node) => string} */
  key(property) { return this.text(property.getChild('PropertyDefinition') ?? property.firstChild).replace(/^["']|["']$/g, ''); }

  /** @type {(type: number) => ApiMember[]} */
  members(type) {
    const nodes = type === named.Handles || type === named.SeenParts ? this.#nodes() : [];
    if (nodes.length === 0) return this.types[type].members ?? [];
    return nodes.map((property) => {
      const { part, service } = this.#role(property.lastChild);
      const detail = `: ${part ?? this.text(service?.getChild('VariableDefinition'))}`;
      const declared = type === named.Handles ? named[`${part}Handle`] : named[`Seen${part}`];
      const about = this.members(named.exports).find(({ name }) => name === part)?.about ?? '';
      return { name: this.key(property), detail, about, type: declared ?? (type === named.Handles ? this.#handle_of(service) : unknown) };
    });
  }

  /** @type {(expression: MaybeNode) => number} */
  type_of(expression) {
    switch (expression?.name) {
      case 'VariableName':
        return this.#type_of_variable(expression);
      case 'MemberExpression':
        return this.#member_type(this.type_of(expression.firstChild), this.text(expression.getChild('PropertyName')));
      case 'CallExpression':
        return this.types[this.type_of(expression.firstChild)].result ?? unknown;
      case 'AwaitExpression':
      case 'ParenthesizedExpression':
        return this.type_of(children(expression)[1]);
      default:
        return unknown;
    }
  }

  /** @type {(node: MaybeNode) => number} The type that an argument or an option should have, or that a pattern receives. */
  expected_type(node) {
    const parent = node?.parent;
    if (!node || !parent) return unknown;
    switch (parent.name) {
      case 'ArgList':
        return this.types[this.type_of(parent.parent?.firstChild)].parameters?.[position_in_list(node)] ?? unknown;
      case 'Property':
      case 'PatternProperty':
        return this.#member_type(this.expected_type(parent.parent), this.key(parent));
      case 'ParamList': {
        const is_method = parent.parent?.name === 'Property';
        return this.types[this.expected_type(is_method ? parent : parent.parent)].parameters?.[position_in_list(node)] ?? unknown;
      }
      case 'VariableDeclaration':
        return node.nextSibling?.name === 'Equals' ? this.type_of(node.nextSibling.nextSibling) : unknown;
      case 'ImportGroup':
        return this.imports_parts(parent) ? this.#member_type(named.exports, this.#imported_name(node)) : unknown;
      default:
        return unknown;
    }
  }

  /** @param {Node} group */
  imports_parts(group) { return this.text(group.parent?.getChild('String')).slice(1, -1) === 'netsplit/parts'; }

  /** @param {Node} definition */
  #imported_name(definition) { return this.text(items(definition.parent)[position_in_list(definition)][0]); }

  /** @type {(type: number, name: string) => number} */
  #member_type(type, name) { return this.members(type).find((member) => member.name === name)?.type ?? unknown; }

  /** @type {(service?: Node) => number} */
  #handle_of(service) {
    const methods = service?.getChild('ClassBody')?.getChildren('MethodDeclaration') ?? [];
    const members = methods.filter((method) => /^[A-Z]/.test(this.key(method))).map((method) => {
      const fields = items(method.getChild('ParamList'))[2]?.[0];
      return { name: this.key(method), detail: `(${this.text(fields)})`, about: '', type: unknown };
    });
    return this.types.push({ members }) - 1;
  }

  /** @type {(variable: Node) => number} */
  #type_of_variable(variable) {
    const definition = this.#definition_of(variable);
    if (definition && this.#resolving.has(definition.from)) return unknown;
    if (definition) {
      this.#resolving.add(definition.from);
      const type = this.expected_type(definition);
      this.#resolving.delete(definition.from);
      if (type !== unknown) return type;
    }
    // Handlers and helper functions declare no types, but their parameters have the usual names.
    const name = this.text(variable);
    if (name === 'ctx') return named.Context;
    if (name === 'world') return named.World;
    if (!this.source.includes('netsplit/parts') || definition?.parent?.name === 'VariableDeclaration') return unknown;
    if (name === 'tx') return named.Statements;
    if (name === 'parts') return named.Handles;
    // A handler may also be written before its part is imported, or added to the list of nodes.
    const candidates = [...this.members(named.Handles), ...this.types[named.Handles].members ?? [], ...this.members(named.exports)];
    return candidates.find((member) => member.name === name)?.type ?? unknown;
  }

  /** @type {(variable: Node) => Node | undefined} */
  #definition_of(variable) {
    const name = this.text(variable);
    /** @type {(node: Node) => Node[]} */
    const definitions_in = (node) => children(node).flatMap((child) => {
      if (child.name === 'VariableDefinition') return [child];
      return /^((Variable|Class|Import|Export)Declaration|ImportGroup|ParamList|\w+Pattern|PatternProperty|ForOfSpec)$/.test(child.name) ?
        definitions_in(child) : [];
    });
    for (let scope = variable.parent; scope; scope = scope.parent) {
      const found = definitions_in(scope).find((definition) => this.text(definition) === name);
      if (found) return found;
    }
    return undefined;
  }

  /** The properties of the first argument of `design`. */
  #nodes() {
    /** @type {Node[]} */
    const nodes = [];
    this.tree.iterate({
      enter: ({ name, node }) => {
        if (name !== 'CallExpression' || this.text(node.firstChild) !== 'design') return;
        /** @type {MaybeNode} */
        let list = items(node.getChild('ArgList'))[0][0];
        if (list?.name === 'VariableName') list = this.#definition_of(list)?.nextSibling?.nextSibling;
        nodes.push(...list?.getChildren('Property') ?? []);
      },
    });
    return nodes;
  }

  /** @type {(node: MaybeNode, depth?: number) => {part?: string, service?: Node}} The class in `Shop`, `[Shop, 2]` or `Cache.with({})`. */
  #role(node, depth = 0) {
    if (!node || depth > 12) return {};
    if (node.name === 'ArrayExpression') return this.#role(items(node)[0][0], depth + 1);
    if (node.name === 'CallExpression' || node.name === 'MemberExpression') return this.#role(node.firstChild, depth + 1);
    if (node.name === 'ClassDeclaration' || node.name === 'ClassExpression')
      return { ...this.#role(node.getChild('extends')?.nextSibling, depth + 1), service: node };
    const definition = node.name === 'VariableName' ? this.#definition_of(node) : undefined;
    if (!definition) return { part: this.text(node) };
    if (definition.parent?.name === 'ImportGroup') return { part: this.#imported_name(definition) };
    return this.#role(definition.parent?.name === 'ClassDeclaration' ? definition.parent : definition.nextSibling?.nextSibling, depth + 1);
  }
}
