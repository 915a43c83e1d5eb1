// web/german.json has exactly the texts that the page's scripts pass to words() and that shell.html marks.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

const top = new URL('../../', import.meta.url);
const read = (path) => readFileSync(new URL(path, top), 'utf8');

// The literals in the first argument of each call. Literals that are joined by + are one text.
function texts_in_script(source) {
  const joined = source.replace(/' \+\n\s*'/g, '');
  const first_arguments = joined.matchAll(/\bwords\(((?:'(?:[^'\\]|\\.)*'|[^',()])*)/g);
  return [...first_arguments].flatMap(([, code]) =>
    [...code.matchAll(/'((?:[^'\\]|\\.)*)'/g)].map(([, text]) => text.replaceAll('\\', '')));
}

test('every text of the page has German with the same arguments, and none is stale', () => {
  const scripts = ['web/', 'web/editor/'].flatMap((folder) =>
    readdirSync(new URL(folder, top)).filter((name) => name.endsWith('.js')).map((name) => read(folder + name)));
  const marked = [...read('shell.html').matchAll(/data-(?:text|label)="([^"]*)"/g)].map(([, text]) => text);
  const used = new Set([...scripts.flatMap(texts_in_script), ...marked]);
  const german = JSON.parse(read('web/german.json'));
  assert.deepEqual([...used].filter((text) => !(text in german)), [], 'web/german.json lacks these');
  assert.deepEqual(Object.keys(german).filter((text) => !used.has(text)), [], 'no source uses these');
  for (const [english, translation] of Object.entries(german)) {
    const expected = (english.match(/\{\}/g) ?? []).map((_, i) => `{${i + 1}}`);
    assert.deepEqual((translation.match(/\{\d?\}/g) ?? []).sort(), expected, english);
  }
});
