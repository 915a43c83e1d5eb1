// The editor of protocols, in the place that the window leaves free for it. What is typed goes to the window, which runs it or
// says why not; what the window shows comes back as its mirror.
import { undoDepth } from '@codemirror/commands';
import { setDiagnostics } from '@codemirror/lint';
import { EditorSelection } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { code_state, fault_in, rewrite } from './code_view.js';
import { button, element, fill, words } from './elements.js';
import { beginning } from './first_protocol.js';
import { find_handler, mark_handler, methods_in } from './handlers.js';
import { current_entry, record_of, save_record } from './history_entries.js';
import { LessonPanel } from './lesson_panel.js';
import { show_line_marks, text_accepted } from './line_marks.js';
import { visible_area } from './visible_area.js';

/** @type {DesignStore} */
const designs = netsplit.designs;
/** @type {Record<string, string>} */
const templates = { ...BUNDLED.sources, lesson: beginning };

const change = { typed: 0, forked: 1, begun: 2 };  // CodeChange in ui/workspace/code_edit.h
const rest_ms = 600;  // half a word is no fault yet
const small_screen = matchMedia('(max-width: 699px), (max-height: 499px)');  // as in editor.css

// In a shadow tree styles are objects, which the page's security policy allows.
const host = /** @type {HTMLElement} */ (document.getElementById('editor'));
const root = host.attachShadow({ mode: 'open' });
const sheet = new CSSStyleSheet();
sheet.replaceSync(BUNDLED.style);
root.adoptedStyleSheets = [sheet];
host.classList.toggle('in-figure', netsplit.framing === 'figure');

const bar = element('div', { id: 'bar', className: 'row' });
const shared_notice = element('div', { id: 'shared', className: 'row', hidden: true });
const status = element('div', { id: 'status', role: 'status' });
const output = element('pre', { id: 'output', lang: 'en' });
const calls = element('div', { id: 'calls' });
const view = new EditorView({ root });
const lesson = new LessonPanel((source) => {
  rewrite(view, source);
  run();
});
root.append(bar, shared_notice, lesson.element, view.dom, status, output, calls);

let running = '';       // the source that the window has
let refusal = '';       // why it does not have the text
let edited = false;     // since this source came into the editor
let design = designs.create();  // as it was last saved
let is_attempt = false;  // the text belongs to a challenge
/** @type {string | undefined} The last history entry whose address the window was seen to show. */
let seen_entry;
/** @type {string | undefined} The history entry that shows this design, once it is known. */
let own_entry;
let run_took_ms = 0;
let run_timer = 0;
let rest_timer = 0;     // runs while somebody types
let wants_focus = false;
let shown = { run: -1, ran: '', fault: '', place: '', open: false };
let window_place = { x: 0, y: 0, width: 0, height: 0, zoom: 1 };  // what the window leaves free
let beside_result = false;
let is_editing = false;  // from a keystroke until the next click or Verify
let revealed = { has_fault: false, step: '' };  // the marks that have been scrolled into view
/** @type {Mirror['attempt']} */
let challenge;          // as the window showed it last
/** @type {number | undefined} The value of `challenge.replacements` when the editor took its text. */
let taken_attempt;

const text = () => view.state.doc.toString();

function record_entry() {
  if (own_entry) save_record(own_entry, { id: design.id, lesson_step: lesson.step, is_shared: design.is_shared });
}

// The window saves the text of a challenge with the attempt.
function keep(source = text()) {
  if (edited && source.trim() && !is_attempt) design = designs.save(design, source, running);
  designs.save_visit({ lesson: lesson.step, open: shown.open });
  record_entry();
}

/** @type {(source: string, how: number) => string} Why not, or nothing. */
function hand_over(source, how) {
  netsplit.file = new TextEncoder().encode(source);
  return Module.ccall('page_change_code', 'string', ['number'], [how]);
}

function run(how = change.typed) {
  clearTimeout(run_timer);
  run_timer = 0;
  const source = text();
  const begun_ms = performance.now();
  // The window remembers a refusal, and has to learn that the error is gone.
  const is_known = source === running && how === change.typed && !refusal;
  refusal = is_known ? '' : hand_over(source, how);
  run_took_ms = performance.now() - begun_ms;
  if (!refusal) {
    running = source;
    view.dispatch({ effects: text_accepted.of(null) });
  }
  keep();
}

// If another run was opened during the wait, as by Back, the text stays a draft and must not replace that run.
function run_typed() {
  clearTimeout(run_timer);
  run_timer = 0;
  if (Module.ccall('page_code', 'string') === running) run();
  else keep();
}

/** @param {import('@codemirror/view').ViewUpdate} update Whether one edit has replaced most of the text by something else. */
function replaces_design({ changes, startState }) {
  let removed = 0;
  changes.iterChangedRanges((from, to) => { removed += to - from; });
  if (removed <= startState.doc.length / 2) return false;
  const [before, after] = [startState.doc.toString(), text()];
  const title = designs.title_of(after);
  if (!title || title !== designs.title_of(before)) return true;
  // A version from another editor has the same title, and still has most of the lines.
  const kept_lines = new Set(after.split('\n'));
  const lines = before.split('\n').filter((line) => line.trim());
  return lines.filter((line) => kept_lines.has(line)).length <= lines.length / 2;
}

/** @param {import('@codemirror/view').ViewUpdate} update */
function typed(update) {
  const source = text();
  if (source !== design.text && replaces_design(update)) {
    keep(update.startState.doc.toString());
    // Undoing the replacement returns to the earlier design, and does not copy it.
    design = designs.all().find((one) => one.text === source && !one.is_attempt) ?? designs.create();
  }
  edited = is_editing = true;
  clearTimeout(run_timer);
  clearTimeout(rest_timer);
  // A run that takes long waits for a gap between two keys.
  run_timer = setTimeout(run_typed, run_took_ms > 80 ? rest_ms / 2 : 0);
  rest_timer = setTimeout(() => {
    rest_timer = 0;
    shown.fault = '?';
    follow(netsplit.mirror());
  }, rest_ms);
}

function method_at_cursor() {
  const at = view.state.selection.main.head;
  const line = view.state.doc.lineAt(at);
  const in_line = methods_in(view.state).filter(({ from, to }) => from <= line.to && line.from <= to);
  return in_line.find(({ to }) => at <= to) ?? in_line.at(-1);
}

function list_calls() {
  const method = method_at_cursor();
  netsplit.command('handler', method?.handlers.join() ?? '');
}

function play() {
  if (beside_result) return verify();
  run();
  netsplit.command('home');
  netsplit.command('play');
  return true;
}

function verify() {
  run();
  clearTimeout(rest_timer);  // typing has ended, so an error or a finding may show at once
  rest_timer = 0;
  is_editing = false;
  shown.fault = '?';
  if (netsplit.mirror().view === 'challenge') {
    netsplit.command('challenge', 'test');
  } else {
    netsplit.command('check_show', 'verify');
    netsplit.command('check', 'verify');
  }
  return true;
}

function download() {
  if (edited) keep();
  designs.download(text(), design.id);
  return true;
}

function close() {
  netsplit.command('code', 'close');
  document.getElementById('canvas')?.focus();
}

/** @param {string} source */
const design_running = (source) => designs.all().find((one) => one.running === source && !one.is_attempt);

/** @type {(source: string) => boolean} */
const is_template = (source) => Object.values(templates).includes(source);

/** @type {(source: string, marks: CodeMarks) => Design} The design to which a script that the window has opened belongs. */
function design_of(source, marks) {
  return design_running(source) ?? { ...designs.create(), is_shared: marks.is_from_link && !is_template(source) };
}

function adopt() {
  design = designs.adopt(design, text(), running);
  record_entry();
  show_shared_notice();
  view.focus();
}

function show_shared_notice() {
  shared_notice.hidden = !design.is_shared || Boolean(netsplit.framing);
  if (shared_notice.hidden) return;
  fill(shared_notice, element('p', {}, words('Shared: this code came from a link. It replaces none of your designs.')),
    button('adopt', words('Make it mine'), adopt));
}

/**
 * Shows the source that the window has, or else the saved design's text.
 * @type {(source: string, saved?: Design, belongs_to_challenge?: boolean) => void}
 */
function take(source, saved = designs.create(), belongs_to_challenge = false) {
  clearTimeout(run_timer);
  run_timer = 0;
  if (edited) keep();
  design = saved;
  is_attempt = belongs_to_challenge;
  own_entry = undefined;
  running = source;
  refusal = shown.ran = shown.fault = '';
  edited = false;
  revealed = { has_fault: false, step: '' };
  lesson.go_to(-1);
  const has_draft = saved.text !== undefined && saved.text !== source;
  // The window may have an older version. It gets the last working one first, because it may refuse the text.
  const { running: working = source } = saved;
  if (has_draft && working !== source && working !== saved.text && !hand_over(working, change.typed)) running = working;
  view.setState(code_state(running, keymap.of([{ key: 'Mod-Enter', run: play }, { key: 'Mod-i', run: verify }, { key: 'Mod-s', run: download },
    { key: 'Mod-z', run: undo_start_over }]),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) typed(update);
      if (update.selectionSet) list_calls();
    })));
  if (has_draft) {
    rewrite(view, saved.text ?? '');
    run();
  }
  const editable = text().indexOf('// BEGIN your code');
  if (editable >= 0) view.dispatch({ selection: { anchor: editable }, effects: EditorView.scrollIntoView(editable, { y: 'start', yMargin: 40 }) });
}

/** @type {(source: string, unfinished_code: string) => void} The window runs the source while the typed text has an error. */
function take_attempt(source, unfinished_code) {
  // Release 0.7.0 saved such a text among the designs. take() hands it to the window, which saves it with the attempt.
  const earlier = unfinished_code ? undefined :
    designs.all().find((one) => one.is_attempt && one.running === source && one.text !== source);
  take(source, { ...designs.create(), text: unfinished_code || earlier?.text }, true);
  if (earlier && netsplit.mirror().attempt?.unfinished_code === earlier.text) netsplit.delete_design(earlier.id);
}

// Start over empties the editor's history, so the challenge undoes that step.
function undo_start_over() {
  if (!challenge || undoDepth(view.state) > 0) return false;
  netsplit.command('undo');
  return true;
}

function show_opened(takes_focus = true) {
  seen_entry = current_entry();
  if (lesson.step >= 0) netsplit.command('design', 'run');  // the lesson is about the network
  follow(netsplit.mirror());
  // A phone's keyboard would cover what there is to read.
  wants_focus = takes_focus && !netsplit.shares_keys && !matchMedia('(pointer: coarse)').matches;
  list_calls();
}

// Shows the window's script. After Back, Forward or a reload, that is the design which this history entry showed.
function open_current() {
  if (netsplit.mirror().attempt) return show_opened();  // which takes the attempt's text
  const source = Module.ccall('page_code', 'string');
  const record = current_entry() === seen_entry ? undefined : record_of(current_entry());
  if (source && running && netsplit.framing === 'figure') {
    running = source;
    refusal = '';
    rewrite(view, source);  // a figure has started again, and Undo brings the reader's text back
  } else if (source && record && (record.id !== design.id || source !== running)) {
    if (edited) keep();
    take(source, designs.find(record.id) ?? { id: record.id, is_shared: record.is_shared });
    lesson.go_to(record.lesson_step);
  } else if (source && source === running && refusal) {
    run();  // the window may have reloaded the run, and forgotten the error
  }
  show_opened();
}

/** @param {string} what The argument of netsplit.edit_code in web/code.js. */
function open(what) {
  if (!what) return open_current();
  const name = what.replace(/^begin:/, '');
  const source = templates[name] ?? '';
  const why_not = hand_over(source, name === what ? change.forked : change.begun);
  if (why_not) return netsplit.say(why_not);
  take(source);
  if (name === 'lesson') lesson.go_to(0);
  show_opened(name !== 'lesson');
}

/** @param {string} id */
function open_design(id) {
  if (edited) keep();
  const saved = designs.find(id);
  if (!saved) return netsplit.say(words('This design has been deleted.'));
  // The editor needs a run beside it, even if the window accepts no version of the design.
  const source = [saved.text, saved.running, templates.new].find((one) => !hand_over(one, change.begun));
  if (source === undefined) return designs.download(saved.text, id);
  take(source, saved);
  show_opened();
}

/** @param {string} address Reopens the editor if the last visit ended in it, with this run. */
function resume(address) {
  const step = designs.last_visit().lesson ?? -1;
  const source = Module.ccall('page_code', 'string');
  const saved = design_running(source) ?? designs.all().find((one) => address && one.address === address);
  if (!source || !(saved || is_template(source)) || netsplit.mirror().screen === 'challenge') return;
  take(source, saved);
  lesson.go_to(step);
  seen_entry = current_entry();
  netsplit.command('code');
}

function show_bar() {
  const guide = running.includes('netsplit/parts') ? 'docs/design-api.html' : 'docs/protocols.html';
  fill(bar, button('reference', words('Manual'), () => window.open(guide, '_blank', 'noopener'), 'plain'),
    button('download', words('Download'), download, 'plain'),
    ...beside_result ? [] : [button('close', words('Close'), close, 'plain')]);
  // On a phone, the buttons follow the last line of code, where they take no room from it.
  const follows_code = beside_result && small_screen.matches;
  if (follows_code === (bar.parentNode === view.scrollDOM)) return;
  if (follows_code) view.scrollDOM.append(bar);
  else root.prepend(bar);
}

const keys_hint = () => words(beside_result ? 'Ctrl+Enter verifies. Escape, then Tab, leaves the editor.' :
  'Ctrl+Enter plays, and Ctrl+I verifies. Escape, then Tab, leaves the editor.');

/** @param {LineMark[]} marks */
function show_marks(marks, is_playing = false) {
  const fault = marks.find(({ kind }) => kind === 'fault');
  const step = marks.find(({ kind }) => kind === 'step');
  const now = { has_fault: Boolean(fault), step: JSON.stringify(step) ?? '' };
  // A storyline that plays by itself must not move the line in which the user has put the caret.
  const news = (revealed.has_fault ? undefined : fault) ?? (revealed.step === now.step || (is_playing && view.hasFocus) ? undefined : step);
  // The text does not move under somebody who is typing. A hidden editor cannot scroll, so it scrolls when it appears.
  show_line_marks(view, marks, (is_editing && view.hasFocus) || host.hidden ? undefined : news);
  if (!host.hidden) revealed = now;
}

/** @type {(sentence: string, name: string) => HTMLElement} The sentence, with a link to the place that it names. */
function located(sentence, name) {
  const { message, place } = fault_in(view.state, sentence);
  const go_there = () => {
    view.dispatch({ selection: { anchor: fault_in(view.state, sentence).place?.from ?? 0 }, scrollIntoView: true });
    view.focus();
  };
  const said = element('p', {}, element('span', { lang: 'en' }, message));
  if (!place) return said;
  const label = small_screen.matches ? words('Line {}:', place.line) : words('Line {}, column {}:', place.line, place.column);
  said.prepend(button(name, label, go_there, 'link'), ' ');
  return said;
}

/** @param {string[]} warnings */
function show_warnings(warnings) {
  if (shown.fault !== warnings.join('\n')) {
    view.dispatch(setDiagnostics(view.state, warnings.flatMap((sentence) => {
      const { message, place } = fault_in(view.state, sentence);
      return place ? [{ ...place, severity: /** @type {const} */ ('warning'), message }] : [];
    })));
  }
  shown.fault = warnings.join('\n');
  fill(status, ...warnings.map((sentence, i) => located(sentence, `warning-${i}`)));
}

/** @param {CodeMarks} marks */
function show_fault(marks) {
  const thrown = refusal ? undefined : marks.faults[0];
  const sentence = refusal || thrown?.why || '';
  if ((sentence || marks.warnings.length > 0) && rest_timer) return;
  status.classList.toggle('warnings', !sentence);
  if (!sentence) return show_warnings(marks.warnings);
  const { message, place } = fault_in(view.state, sentence);
  if (shown.fault !== sentence) view.dispatch(setDiagnostics(view.state, place ? [{ ...place, severity: 'error', message }] : []));
  shown.fault = sentence;
  const earlier_version = marks.faults.length === 0 ? words('The run still uses the last working version.') :
    words('The run still uses an earlier version, which has an error too.');
  const remedy = refusal.startsWith('run: ') ? button('own', words('This run no longer matches the code. Use the code\'s scenario.'),
    () => run(change.begun), 'link') :
    !thrown ? earlier_version :
      thrown.event < 0 ? words('The result is not meaningful until this error is fixed.') :
        button(`thrown-${thrown.event}`, words('Go to the event at {}', thrown.at), () => netsplit.command('event', thrown.event), 'link');
  fill(status, located(sentence, 'fault'), element('p', { className: 'muted' }, remedy));
}

/** @param {CodeMarks} marks */
function show_calls(marks) {
  const method = method_at_cursor();
  if (!method || method.handlers.join() !== marks.listed) {
    return fill(calls, element('p', {}, challenge ? '' : `${words('The run updates as you type. Click a handler for its events.')} `,
      element('span', { className: 'keys' }, keys_hint())));
  }
  const count = words(marks.count === 0 ? '{} has not run yet.' : marks.count === 1 ? '{} ran once:' : '{} ran {} times:',
    method.name, marks.count);
  fill(calls, element('p', {}, count), ...marks.calls.map(({ event, at, node, now }) => Object.assign(
    button(`event-${event}`, `${at} · ${node}`, () => netsplit.command('event', event)), { ariaCurrent: String(now) })));
}

/** @param {CodeMarks} marks Takes the window's script, if that is no longer the one in the editor. */
function follow_script(marks) {
  const attempt = challenge?.replacements;
  const is_other_attempt = attempt !== taken_attempt;
  if (shown.run === marks.run && !is_other_attempt) return;
  taken_attempt = attempt;
  const source = Module.ccall('page_code', 'string');
  if (challenge && (is_other_attempt || source !== running)) take_attempt(source, challenge.unfinished_code);
  else if (!challenge && (is_attempt || source !== running)) take(source, design_of(source, marks));
}

/** @param {Mirror} state */
function follow(state) {
  const marks = state.code;
  if (shown.open !== Boolean(marks?.shown)) designs.save_visit({ open: shown.open = !shown.open });
  challenge = state.attempt;
  // The address lags behind the window for a moment after another screen or design has opened.
  const entry = state.link && state.link === location.hash ? current_entry() : undefined;
  seen_entry = entry ?? seen_entry;
  if (!marks?.shown) return;
  follow_script(marks);
  show_shared_notice();
  own_entry = entry ?? own_entry;
  record_entry();
  beside_result = Boolean(marks.beside_result);
  host.classList.toggle('beside-result', beside_result);
  view.contentDOM.ariaDescription = keys_hint();
  show_marks(marks.marks ?? [], state.design?.playing);
  // A finding without calls names no lines, so the handler of the selected step stands in for them.
  const shows_handler = !beside_result || (state.design?.shows === 'steps' && Boolean(state.sequence?.property) &&
    !marks.marks?.length && !running.includes('netsplit/parts'));
  const ran = shows_handler ? [marks.ran, ...marks.waiting].join() : '';
  if (shown.run !== marks.run || shown.ran !== ran) {
    // The lines at which async handlers wait say more than the whole handler.
    const waiting = marks.waiting.filter((line) => line >= 1 && line <= view.state.doc.lines).map((line) => view.state.doc.line(line));
    const active = waiting.length > 0 ? waiting : [find_handler(view.state, marks.ran) ?? []].flat();
    const marked = shows_handler ? active : [];
    const [method] = marked;
    // The text does not move under somebody who is writing it.
    const scroll = method && shown.run === marks.run && (!view.hasFocus || Boolean(state.sequence));
    view.dispatch({ effects: mark_handler.of(marked) });
    if (scroll) view.dispatch({ effects: EditorView.scrollIntoView(EditorSelection.range(method.to, method.from), { yMargin: 30 }) });
  }
  shown = { ...shown, run: marks.run, ran };
  show_bar();
  lesson.follow(state);
  show_fault(marks);
  if (output.textContent !== marks.output) output.textContent = marks.output;
  show_calls(marks);
}

function fit() {
  const { x, y, width, height, has_keyboard } = visible_area(window_place, document.activeElement === host);
  const style = `left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px; font-size: ${13 * window_place.zoom}px`;
  if (shown.place !== style) host.style.cssText = shown.place = style;
  host.classList.toggle('above-keyboard', has_keyboard);
}

/** @type {(x: number, y: number, width: number, height: number, zoom: number) => void} After every frame. */
function place(x, y, width, height, zoom) {
  window_place = { x, y, width, height, zoom };
  fit();
  const appears = host.hidden && width > 0;
  host.hidden = width === 0;
  if (appears) queueMicrotask(() => follow(netsplit.mirror()));  // once the window has finished its frame
  if (!wants_focus || host.hidden) return;
  wants_focus = false;
  view.focus();
}

for (const event of ['resize', 'scroll']) visualViewport?.addEventListener(event, fit);
host.addEventListener('focusin', fit);
status.addEventListener('mousedown', (event) => {
  if (host.classList.contains('above-keyboard')) event.preventDefault();  // a tap on the error leaves the keyboard open
});
addEventListener('pointerdown', () => { is_editing = false; }, { capture: true });
// A click on Verify must find the text that was just typed.
addEventListener('pointerdown', () => run_timer && run_typed(), { capture: true });
// The window must have the latest text before it saves a challenge's attempt, or opens another address.
for (const event of ['pagehide', 'popstate']) addEventListener(event, () => run_timer && is_attempt && run_typed());
addEventListener('pagehide', () => keep());
netsplit.editor = { open, open_design, resume, follow, place, text };
