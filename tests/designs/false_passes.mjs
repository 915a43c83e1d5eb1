// Measures how often `netsplit verify` passes a broken design. README.md describes the method.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { all_mutants, labels_file, read_labels, verify } from './mutants.mjs';
import { operator_names } from './mutation_operators.mjs';
import { oracle_workloads, with_random_clients } from './second_oracle.mjs';

const usage = `Usage: node tests/designs/false_passes.mjs PROGRAM [OPTION…]
  --count N      Use the first N mutants [default: 100]
  --seconds N    The budget of verify [default: 10, as in verify]
  --runs N       Give verify N random runs instead of a time limit
  --jobs N       Run N single-threaded searches at once [default: 2]
  --labels FILE  Store the labels in FILE, and resume from it [default: mutant_labels.json]
  --show ID      Only print the source of this mutant`;
const deep_factor = 10;
const deep_seed = 2;

function refuse(message) {
  console.error(`${message}\n${usage}`);
  process.exit(2);
}

function read_options() {
  const numbers = ['count', 'seconds', 'runs', 'jobs'];
  const options = Object.fromEntries([...numbers, 'labels', 'show'].map((name) => [name, { type: 'string' }]));
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    for (const name of numbers.filter((name) => name in values)) {
      if (!/^[1-9]\d*$/.test(values[name])) refuse(`--${name} needs a positive whole number`);
      values[name] = Number(values[name]);
    }
    if (positionals.length !== 1 && !values.show) refuse('Name the netsplit program.');
    return { program: positionals[0], count: 100, seconds: 10, jobs: 2, labels: labels_file, ...values };
  } catch (error) {
    refuse(error.message);
  }
}

const options = read_options();
const budget = (factor) => options.runs ? ['--runs', factor * options.runs] : ['--time', `${factor * options.seconds}s`];
const labels = read_labels(options.labels);

function store({ id }, entry) {
  labels[id] = entry;
  const lines = Object.keys(labels).sort().map((key) => `  "${key}": ${JSON.stringify(labels[key])}`);
  writeFileSync(`${options.labels}.new`, `{\n${lines.join(',\n')}\n}\n`);
  renameSync(`${options.labels}.new`, options.labels);
  console.error(`${id}: ${entry.label} (${entry.deep_budget ?? entry.budget})`);
}

async function first_search(mutant) {
  const conditions = { hash: mutant.hash, budget: budget(1).join(' ') };
  const stored = labels[mutant.id];
  if (stored?.hash === conditions.hash && stored.budget === conditions.budget) return;
  store(mutant, { ...await verify(options.program, mutant, budget(1)), ...conditions });
}

async function deep_search(mutant) {
  const stored = labels[mutant.id];
  if (['killed', 'amber'].includes(stored.label) || stored.deep_budget) return;
  const { label, property } = await verify(options.program, mutant, [...budget(deep_factor), '--seed', deep_seed]);
  const miss = label === 'killed' && { label: 'missed', property };
  store(mutant, { ...stored, ...miss, deep_budget: budget(deep_factor).join(' ') });
}

const oracle_budget = ['--seed', 3, ...budget(2)];
const verify_with_clients = (id, source, factor) =>
  verify(options.program, { id, source: with_random_clients(source, factor) }, oracle_budget);

async function workload_of(file) {
  for (const factor of oracle_workloads) {
    const { label } = await verify_with_clients(file, readFileSync(file, 'utf8'), factor);
    if (label === 'survived' || label === 'amber') return factor;
  }
  return 0;
}

const workloads = new Map();

// An exception under another workload is not the mutant's fault.
async function oracle_search(mutant) {
  const stored = labels[mutant.id];
  if (stored.label === 'killed' || stored.oracle) return;
  if (!workloads.has(mutant.file)) workloads.set(mutant.file, workload_of(mutant.file));
  const factor = await workloads.get(mutant.file);
  const found = factor > 0 && await verify_with_clients(mutant.id, mutant.source, factor);
  const is_violated = found.label === 'killed' && found.property !== 'no_fault';
  store(mutant, { ...stored, oracle: !found ? 'none' : is_violated ? 'violated' : 'passed', oracle_calls: factor });
}

async function in_parallel(mutants, search) {
  const queue = [...mutants];
  await Promise.all(Array.from({ length: options.jobs }, async () => {
    while (queue.length > 0) await search(queue.shift());
  }));
}

function print_counts(mutants) {
  const labelled = (some, label) => some.filter(({ id }) => labels[id].label === label);
  const counts = (some) => Object.fromEntries(
    ['killed', 'amber', 'not tested', 'survived', 'missed'].map((label) => [label, labelled(some, label).length]));
  const rows = operator_names.map((name) => [name, counts(mutants.filter(({ operator }) => operator === name))]);
  console.table({ ...Object.fromEntries(rows), total: counts(mutants) });
  const errors = labelled(mutants, 'killed').filter(({ id }) => labels[id].property === 'no_fault');
  console.log(`Killed only by an exception in a handler: ${errors.length}`);
  const passed = [...labelled(mutants, 'survived'), ...labelled(mutants, 'missed')];
  const judged = passed.filter(({ id }) => labels[id].oracle !== 'none');
  const false_passes = judged.filter(({ id }) => labels[id].oracle === 'violated');
  console.log(`False passes against the second oracle: ${false_passes.length} of ${judged.length}`);
  for (const { id } of false_passes) console.log(`Missed with random clients: ${id}`);
  for (const { id } of labelled(mutants, 'missed')) {
    console.log(`Missed: ${id} violates ${labels[id].property}`);
    process.exitCode = 1;
  }
}

if (options.show) {
  const mutant = all_mutants().find(({ id }) => id === options.show) ?? refuse(`There is no mutant ${options.show}.`);
  process.stdout.write(mutant.source);
} else {
  const mutants = all_mutants().slice(0, options.count);
  await in_parallel(mutants, first_search);
  await in_parallel(mutants, oracle_search);
  await in_parallel(mutants, deep_search);
  print_counts(mutants);
}
