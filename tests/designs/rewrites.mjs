// Rewrites a design without changing its meaning. Each rewrite takes the source and a function that
// draws a number below a bound, and returns another source.
import { readFileSync, readdirSync } from 'node:fs';
import { parse } from 'acorn';
import { descendants } from './mutation_operators.mjs';

// An analysis of the source would be tempted to look for these.
const loaded_words = ['until', 'self', 'first', 'others', 'all', 'holder', 'uniqueId', 'handlersOf', 'connect', 'onTimeout',
  'ownKeys', 'getOwnPropertyNames', 'setPrototypeOf', 'tx', '_open', '_transactions', '_grants', 'why', 'neverTwo', 'stringify', 'refund'];

const words_in = (text) => new Set(text.match(/[A-Za-z_$][\w$]*/g));
const without_comments = (text) => text.replace(/\/\*[^]*?\*\/|\/\/.*/g, '');

// The names that mean something to JavaScript or to Netsplit.
function reserved_words() {
  const folder = new URL('../../core/script/', import.meta.url);
  const files = ['netsplit.d.ts', ...readdirSync(new URL('parts', folder)).filter((name) => name.endsWith('.js')).map((name) => `parts/${name}`)];
  const api = files.map((file) => without_comments(readFileSync(new URL(file, folder), 'utf8')));
  const built_in = [Array, String, Map, Set, Object, Promise, Number, Math, JSON]
    .flatMap((type) => [type, type.prototype ?? {}]).flatMap(Object.getOwnPropertyNames);
  return words_in([...api, ...built_in, 'always eventually sometimes scenario title sentence meters'].join(' '));
}

const reserved = reserved_words();
const nodes_of = (source) => [...descendants(parse(source, { ecmaVersion: 'latest', sourceType: 'module' }))];
const text_of = (source, node) => source.slice(node.start, node.end);

function with_edits(source, edits) {
  return edits.toSorted((a, b) => b.start - a.start)
    .reduce((text, { start, end, text: replacement }) => text.slice(0, start) + replacement + text.slice(end), source);
}

// The names of nodes and properties appear in the report, so they stay.
function names_to_keep(source) {
  const nodes = nodes_of(source);
  const listed = nodes.filter(({ callee }) => callee?.name === 'design').map((call) => call.arguments[0]);
  const properties = nodes.filter(({ id }) => ['always', 'eventually', 'sometimes'].includes(id?.name)).map(({ init }) => init);
  return [...listed, ...properties].flatMap((object) => object.properties ?? []).map(({ key }) => key?.name);
}

export const rewrites = {
  'rename variables and columns'(source, below) {
    const kept = names_to_keep(source);
    const own = [...new Set(nodes_of(source).map(({ name }) => name))]
      .filter((name) => /^[a-z]/.test(name ?? '') && !reserved.has(name) && !kept.includes(name));
    const used = words_in(source);
    for (const word of loaded_words.filter((one) => !used.has(one))) {
      if (own.length === 0) break;
      source = source.replace(new RegExp(`\\b${own.splice(below(own.length), 1)[0]}\\b`, 'g'), word);
    }
    return source;
  },

  'add comments'(source, below) {
    const comment = () => `/* ${loaded_words[below(loaded_words.length)]} Reflect extends _#call */ `;
    return with_edits(source, nodes_of(source).filter(({ type }) => type === 'AwaitExpression')
      .map(({ start }) => ({ start, end: start, text: comment() })));
  },

  // `const { db } = ctx.parts` gives each handle another name, in the rest of its function.
  'introduce aliases'(source) {
    const edits = new Map();
    for (const method of nodes_of(source).filter(({ type }) => type === 'MethodDefinition')) {
      const inside = [...descendants(method)];
      for (const { id } of inside.filter(({ id, init }) => id?.type === 'ObjectPattern' && init?.property?.name === 'parts')) {
        for (const { key, start, end } of id.properties.filter(({ shorthand }) => shorthand)) {
          edits.set(start, { start, end, text: `${key.name}, ${key.name}: ${key.name}Alias` });
          for (const { object } of inside.filter(({ object }) => object?.name === key.name && object.start > end))
            edits.set(object.start, { start: object.start, end: object.end, text: `${key.name}Alias` });
        }
      }
    }
    return with_edits(source, [...edits.values()]);
  },

  // Each message handler and each property that is a function only calls a helper.
  'extract helpers'(source) {
    const nodes = nodes_of(source);
    const handlers = nodes.filter(({ type, key }) => type === 'MethodDefinition' && /^[A-Z]/.test(key.name));
    const properties = nodes.filter(({ id }) => ['always', 'eventually'].includes(id?.name))
      .flatMap(({ init }) => init.properties).map(({ value }) => value).filter(({ type }) => type === 'ArrowFunctionExpression');
    return with_edits(source, [
      ...handlers.map(({ start, key, value }) => ({ start, end: key.end, text:
        `${key.name}(ctx, from, message) { return this.handle${key.name}(ctx, from, message); } ${value.async ? 'async ' : ''}handle${key.name}` })),
      ...properties.map((node) => ({ ...node, text: `(world) => (${text_of(source, node)})(world)` })),
    ]);
  },

  'extract a base class'(source) {
    const classes = nodes_of(source).filter(({ type, superClass, body }) =>
      type === 'ClassDeclaration' && !superClass && !body.body.some(({ kind }) => kind === 'constructor'));
    return `class EmptyBase {} ${with_edits(source, classes.map(({ id }) => ({ start: id.end, end: id.end, text: ' extends EmptyBase' })))}`;
  },
};
