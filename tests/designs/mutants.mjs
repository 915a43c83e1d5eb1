// The mutants of the correct designs, how `netsplit verify` is run on one, and their stored labels.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { mutants_of, operator_names } from './mutation_operators.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const hash_of = (text) => createHash('sha256').update(text).digest('hex').slice(0, 12);

export const labels_file = here('mutant_labels.json');
export const read_labels = (file) => existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};

// All mutants, in a fixed pseudorandom order in which the operators take turns. Every prefix of
// the list is therefore a stratified sample.
export function all_mutants() {
  const files_in = (folder) => readdirSync(here(folder)).map((name) => `${folder}/${name}`);
  const designs = [...files_in('corpus').filter((file) => file.endsWith('-fixed.js')), ...files_in('correct')];
  const shuffled = designs.flatMap((file) => mutants_of(readFileSync(here(file), 'utf8')).map(
    ({ operator, place, source }) => ({ id: `${file}:${place}:${operator}`, file: here(file), operator, source, hash: hash_of(source) })))
    .sort((a, b) => hash_of(a.id) < hash_of(b.id) ? -1 : 1);
  return operator_names
    .flatMap((name) => shuffled.filter(({ operator }) => operator === name).map((mutant, turn) => ({ mutant, turn })))
    .sort((a, b) => a.turn - b.turn).map(({ mutant }) => mutant);
}

const label_by_outcome = { broken: 'killed', not_tested: 'not tested' };

// Resolves to { label, property }, where `property` is the first violated property. A mutant that
// fails only with another workload is "amber".
export function verify(program, mutant, options) {
  return new Promise((resolve, reject) => {
    const words = ['verify', '-', '--json', '--threads', '1', ...options.map(String)];
    const child = execFile(program, words, { maxBuffer: Infinity }, (error, stdout) => {
      if (error && error.code !== 1 && error.code !== 3) return reject(new Error(`${mutant.id}: ${error.message}`));
      const { outcome, properties, variations } = JSON.parse(stdout);
      const label = label_by_outcome[outcome] ?? 'survived';
      const violated = properties.find(({ status }) => status === 'violated');
      const amber = variations.find((one) => one.violated && one.consequence === 'workload');
      if (label === 'survived' && amber) return resolve({ label: 'amber', property: amber.violated.name });
      resolve({ label, property: violated?.name });
    });
    child.stdin.end(mutant.source);
  });
}
