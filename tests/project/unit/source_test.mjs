// What is read from the user's source, in which comments and strings do not count.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'node:test';
import { imports_in, nodes_of } from '../../../core/real_code/project/call_sites.mjs';
import { is_for_deno } from '../../../core/real_code/project/deno_imports.mjs';
import { defined_path } from '../../../core/real_code/test_file/test_options.mjs';

const tools = { require: createRequire(new URL('../../../core/real_code/index.js', import.meta.url)) };
const nodes = (source) => nodes_of(tools, 'route.ts', source);

test('the path is that of the first route with the method', () => {
  const source = '// app.post("/old", f)\napi.post("/call"); app.get("/a", f).post(`/b`, f).post("/c", f);';
  assert.deepEqual(['POST', 'GET', 'PUT'].map((one) => defined_path(nodes(source), one)), ['/b', '/a', undefined]);
});

test('each kind of import counts', () => {
  const source = `import "a"; export * from "b"; require("c"); import("d"); import e = require("e");
    // import f from "f";`;
  assert.deepEqual(imports_in(nodes(source)), ['a', 'b', 'c', 'd', 'e']);
});

test('a route is for Deno if it uses Deno or imports from a registry', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit source '));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const [i, [source, expected]] of [
    ['Deno.serve(f)', true],
    ['globalThis.Deno.env.get("A")', true],
    ['let f: Deno.ServeHandler', true],
    ['import a from "npm:a"', true],
    ['// Ported from Deno.\nlog(`from "https://example.com"`)', false],
  ].entries()) {
    writeFileSync(join(folder, `${i}.ts`), source);
    assert.equal(is_for_deno(tools, join(folder, `${i}.ts`)), expected, source);
  }
});
