// Each idiom of idioms.mjs behaves as in Node, or draws the expected message.
import assert from 'node:assert/strict';
import test from 'node:test';
import { netsplit, simulate } from './harness.mjs';
import { refused, same, warned } from './idioms.mjs';

const pause = 'const pause = (ctx) => ctx.sleep("1ms");';
const parts_of = (idiom) =>
  ({ top: '', fields: '', ...(typeof idiom === 'string' ? { body: idiom } : idiom) });
const name_of = (idiom) => Object.values(parts_of(idiom)).join(' ').trim();

const class_of = ({ fields, body }) => `class Idiom { ${fields}
  async run(ctx) { ${body} }
  async start(ctx) { log(await this.run(ctx)); } }`;

// Node gets the smallest stand-ins for what only Netsplit has.
class Failure extends Error {
  constructor(code, options) {
    super(code, options);
    this.code = code;
  }
}
const ctx = { sleep: () => new Promise(setImmediate), retry: async (run) => run(), uniqueId() {} };

async function result_in_node(idiom) {
  const { top, ...members } = parts_of(idiom);
  const source = `"use strict"; ${pause} ${top} return ${class_of(members)};`;
  const Idiom = new Function('Failure', source)(Failure);
  return JSON.parse(JSON.stringify(await new Idiom().run(ctx) ?? null));
}

function design_of(idiom) {
  const { top, ...members } = parts_of(idiom);
  return { source: `${pause} ${top}\n${class_of(members)}`, nodes: '() => ({ idiom: Idiom })' };
}

test('the table has at least 100 idioms', () => {
  assert.ok(same.length + warned.length + refused.length >= 100);
});

// These share one design, because starting the program takes most of the time.
test('idioms that behave as in Node', async (group) => {
  const nodes = same.map(parts_of).map(({ top, ...members }, i) =>
    `n${i}: (() => { ${top} return ${class_of(members).replace('Idiom', `Idiom${i}`)}; })()`);
  const { entries, warnings } = simulate({ source: pause, nodes: `() => ({ ${nodes.join(',\n')} })` });
  assert.deepEqual(warnings, []);
  for (const [i, idiom] of same.entries()) {
    await group.test(name_of(idiom), async () => assert.deepEqual(
      entries.find(({ node }) => node === `n${i}`)?.value, await result_in_node(idiom)));
  }
});

for (const [idiom, message] of warned) {
  test(`a warning: ${name_of(idiom)}`, async () => {
    const { log, warnings } = simulate(design_of(idiom));
    assert.notDeepEqual(log, [await result_in_node(idiom)]);
    assert.equal(warnings.length, 1, warnings.join('\n'));
    assert.match(warnings[0], /line \d+/);
    assert.match(warnings[0], message);
  });
}

for (const [idiom, message] of refused) {
  test(`an error: ${name_of(idiom)}`, async () => {
    await result_in_node(idiom);
    const { stdout, stderr, status } = netsplit('run', design_of(idiom), '--quiet');
    assert.notEqual(status, 0, stdout);
    assert.match(`${stderr}${stdout}`.replace(/\s+/g, ' '), message);
  });
}
