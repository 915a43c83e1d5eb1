// Preloaded into the program that writes the static pages. That program fails if it reads the clock at all, because a
// frame budget would make its pictures depend on the machine's load.
const { performance } = require('node:perf_hooks');
const process = require('node:process');

let readings = 0;

performance.now = () => ++readings;

process.on('exit', () => {
  if (readings === 0) return;
  process.exitCode = 1;  // throwing alone keeps a status that the program has set
  throw new Error(`The program read the clock ${readings} times.`);
});
