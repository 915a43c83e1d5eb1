// The text of the lesson in first_protocol.js.
import { words } from './elements.js';

/** @type {(step: number) => string[]} A step's title, task and outcome, in the page's language. */
export const step_texts = (step) => [
  [
    words('Two nodes, one message'),
    words('Each class is a role. A capitalized method handles the message of that name. ' +
      'Press Play: alice gets a request to add one.'),
    words('Her message arrived and the Write handler ran, as marked in the code. The counter is 1.'),
  ],
  [
    words('A second client'),
    words('In the scenario at the end, add bob to "nodes" and his request to "script". The picture updates as you type.'),
    words('Bob has joined, but the counter still ends at 1: each client writes 1, whatever the current value is.'),
  ],
  [
    words('Read, then write'),
    words('Make a client read the value and write it back plus one. ' +
      'Add a Read handler to the counter, replace the client\'s add, and play to the end.'),
    words('The counter is 2. The protocol seems to work.'),
  ],
  [
    words('Add a property'),
    words('A property inspects all nodes and returns a message when it is violated. ' +
      'Add this liveness property at the end of the code.'),
    words('The property holds in this run, but here bob starts after alice has finished.'),
  ],
  [
    words('Verify the protocol'),
    words('The fault model lets any node pause. Does the property still hold in every run? Make a guess, then press Verify.'),
    words('No. Both clients read 0 and write 1, so one update is lost. Open the counterexample and step through it.'),
  ],
  [
    words('Fix the lost update'),
    words('A handler runs atomically. Let the counter do the adding, then verify again.'),
    words('The property holds in every run with pauses. Add "duplicate: true" to the fault model to find the next bug. ' +
      'Share creates a link that includes your code.'),
  ],
][step] ?? [];
