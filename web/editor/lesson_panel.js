// The first protocol's lesson, above the code: one step at a time, and what came of it.
import { button, element, fill, words } from './elements.js';
import { source_after, steps } from './first_protocol.js';
import { step_texts } from './first_protocol_texts.js';

export class LessonPanel {
  element = element('div', { id: 'lesson', hidden: true });
  #told = element('div', { className: 'told', ariaLive: 'polite', tabIndex: 0 });
  #buttons = element('div', { className: 'row' });
  #done = false;
  #skipped = false;  // the step before: the code lacks what this one builds on
  step = -1;  // outside of the lesson

  /** @param {(source: string) => void} write puts a source into the editor and runs it. */
  constructor(write) {
    this.write = write;
    this.element.append(this.#told, this.#buttons);
  }

  /** @param {number} step */
  go_to(step) {
    this.#skipped = this.step >= 0 && step > 0 && !this.#done;
    this.step = steps[step] ? step : -1;
    this.#done = false;
    this.follow(netsplit.mirror());
  }

  #show_me() {
    const { write, command } = steps[this.step];
    if (write || this.#skipped) this.write(source_after(this.step));
    if (command?.[0] === 'check' && !netsplit.mirror().checker.open) netsplit.command('checks');
    if (command) netsplit.command(...command);
  }

  /** @param {Mirror} state */
  follow(state) {
    const step = steps[this.step];
    this.element.hidden = !step;
    if (!step) return;
    this.#done ||= step.done(state);
    const [title, task, outcome] = step_texts(this.step);
    fill(this.#told, element('h3', {}, element('span', {}, `${this.step + 1}/${steps.length}`), title),
      ...this.#done ? [element('p', { className: 'done' }, outcome)] :
        [element('p', {}, task), ...step.snippet ? [element('pre', {}, step.snippet)] : []]);
    const last = this.step + 1 === steps.length;
    fill(this.#buttons,
      ...this.#done ? [] : [button('show-me', words('Show me'), () => this.#show_me())],
      button('next', words(last ? 'End the lesson' : this.#done ? 'Next' : 'Skip'), () => this.go_to(this.step + 1),
        this.#done ? 'loud' : 'plain'));
  }
}
