// In a unity batch, a function in one file's anonymous namespace hides the public function of that name from the
// anonymous namespaces of later files. If both take the same parameters, the batch compiles and calls the wrong one.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

function files_in(folder) {
  return readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => entry.isDirectory() ? files_in(join(folder, entry.name)) : [join(folder, entry.name)]);
}

const namespace_of = (text) => `${text.match(/^namespace ([\w:]+) \{/m)?.[1] ?? ''}::`;
const local_part = (text) => text.match(/^namespace \{$.*?^\} {2}\/\/ namespace$/gms)?.join('\n') ?? '';

// The functions that start in the first column, as "name(types)".
function signatures(text) {
  const type_of = (parameter) => parameter.replace(/\s*=.*/s, '').replace(/\w+\s*$/, '').replace(/const |[&\s]/g, '');
  return [...text.matchAll(/^[\w[][\w:<>,&*[\] ]*[ &*](\w+)\(([^()]*)\)/gm)]
    .map(([, name, parameters]) => `${name}(${parameters.split(',').map(type_of)})`);
}

// `files` is a list of paths with their texts.
function hidden_functions(files) {
  const declared = files.filter(([path]) => path.endsWith('.h'))
    .flatMap(([path, text]) => signatures(text).map((signature) => ({ path, signature, namespace: namespace_of(text) })));
  return files.filter(([path]) => path.endsWith('.cpp')).flatMap(([path, text]) => {
    const local = signatures(local_part(text)), own_namespace = namespace_of(text);
    return declared.filter(({ signature, namespace }) => local.includes(signature) && own_namespace.startsWith(namespace))
      .map((hidden) => `${path} hides ${hidden.signature} of ${hidden.path}`);
  });
}

test('no local function has the name and the parameters of a public function', () => {
  assert.deepEqual(hidden_functions([
    ['a.h', 'namespace n {\nbool is_word(char c);\nint size(const Text& text);\n}'],
    ['b.cpp', 'namespace n {\nnamespace {\nbool is_word(char byte) {}\nint size(List list) {}\n}  // namespace\n}'],
  ]), ['b.cpp hides is_word(char) of a.h']);

  const paths = ['cli', 'core', 'ui'].flatMap(files_in).filter((path) => /\.(h|cpp)$/.test(path));
  assert.deepEqual(hidden_functions(paths.map((path) => [path, readFileSync(path, 'utf8')])), []);
});
