// Tells the user what a long command is doing. cli/shared/loader.cpp passes its standard error as file 3.

import { writeSync } from 'node:fs';

const progress_file = 3;
const interval_ms = 5000;

let step = '';
/** @type {NodeJS.Timeout | undefined} */
let timer;

/** @param {string} text  It is printed every few seconds, so a quick command stays silent. */
export function show_progress(text) {
  step = text;
  const print = () =>
    writeSync(progress_file, `${step} (${Math.round(performance.now() / 1000)} s)\n`);
  timer ??= setInterval(print, interval_ms).unref();
}
