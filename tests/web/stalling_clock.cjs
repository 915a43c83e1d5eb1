// Preloaded into Node to imitate an overloaded machine: a second passes at every third reading of the clock.
// Pictures have no frame budget, so a program that draws them fails here if it reads the clock at all.
const process = require('node:process');

let readings = 0;
const seconds = () => Math.floor(++readings / 3);

performance.now = () => seconds() * 1000;

process.on('exit', () => {
  if (readings === 0) return;
  process.exitCode = 1;  // throwing alone keeps a status that the program has set
  throw new Error(`The program read the clock ${readings} times.`);
});
