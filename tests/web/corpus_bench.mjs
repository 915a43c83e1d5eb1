// Prints what Verify proves in the page about each correct design of the corpus: node corpus_bench.mjs
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { laboratory, source } from './browser.mjs';

const lab = laboratory();
const corpus = join(source, 'tests/designs/corpus');

for (const name of readdirSync(corpus).filter((name) => name.endsWith('-fixed.js'))) {
  lab.test(name, async (at) => {
    await at.command('code', 'checkout');
    await at.replace_code(`${readFileSync(join(corpus, name), 'utf8')}export const title = "${name}";`);
    await at.shows(({ scenario }) => scenario.title === name, 'the design runs');
    await at.press('check');
    const { checker } = await at.shows(({ design }) => design.verdict === 'current', 'the verdict appears');
    for (const finding of checker.tasks.find(({ kind }) => kind === 'verify').findings)
      console.log(`${name}: ${finding.name}: ${finding.verdict}`);
  }, { alone: true });
}
