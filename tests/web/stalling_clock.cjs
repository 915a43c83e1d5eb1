// Preloaded into Node to imitate an overloaded machine: a second passes at every third reading of the clock.
// More frequent stalls could starve a loop that checks its time limit before its first step.
const process = require('node:process');

let readings = 0;
const seconds = () => Math.floor(++readings / 3);

// Emscripten reads one of these two, depending on its version.
process.hrtime = () => [seconds(), 0];
performance.now = () => seconds() * 1000;

process.on('exit', () => {
  if (readings > 0) return;
  process.exitCode = 1;  // throwing alone keeps a status that the program has set
  throw new Error('The program never read the stalling clock.');
});
