// The editor of protocols, in the place that the window leaves free for it. What is typed goes to the window, which runs it or
// says why not; what the window shows comes back as its mirror.
import { setDiagnostics } from '@codemirror/lint';
import { EditorSelection } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { code_state, fault_in, rewrite } from './code_view.js';
import { keep_draft, keep_visit, kept_drafts, last_visit } from './draft.js';
import { button, element, fill, words } from './elements.js';
import { beginning } from './first_protocol.js';
import { find_handler, mark_handler, methods_in } from './handlers.js';
import { LessonPanel } from './lesson_panel.js';
import { Offers } from './offers.js';

/** @typedef {import('./draft.js').KeptDraft} KeptDraft */

const change = { typed: 0, forked: 1, begun: 2 };  // CodeChange in ui/workspace/code_edit.h
const rest_ms = 600;  // half a word is no fault yet

// In a shadow tree styles are objects, which the page's security policy allows.
const host = /** @type {HTMLElement} */ (document.getElementById('editor'));
const root = host.attachShadow({ mode: 'open' });
const sheet = new CSSStyleSheet();
sheet.replaceSync(BUNDLED.style);
root.adoptedStyleSheets = [sheet];

const offers = new Offers((what) => open(what, change.begun));
const actions = element('div', { className: 'row' });
const bar = element('div', { id: 'bar', className: 'row' }, offers.opener, actions);
const status = element('div', { id: 'status', role: 'status' });
const output = element('pre', { id: 'output', lang: 'en' });
const calls = element('div', { id: 'calls' });
const view = new EditorView({ root });
const lesson = new LessonPanel((source) => {
  rewrite(view, source);
  run();
});
root.append(bar, offers.list, lesson.element, view.dom, status, output, calls);

let running = '';       // the source that the window has
let refusal = '';       // why it does not have the text
let edited = false;     // since this source came into the editor
/** @type {KeptDraft | undefined} */
let draft;              // as it was kept last
let run_took_ms = 0;
let run_timer = 0;
let rest_timer = 0;     // runs while somebody types
let wants_focus = false;
let shown = { run: -1, ran: '', fault: '', place: '', open: false };
/** @type {Mirror['challenge']} */
let challenge;          // as the window showed it last

const text = () => view.state.doc.toString();

function keep() {
  const title = running.match(/\btitle = (["'`])(.{1,60}?)\1/)?.[2] ?? 'protocol.js';
  if (edited) draft = keep_draft({ text: text(), running, address: location.hash, title }, draft);
  keep_visit({ lesson: lesson.step, open: shown.open });
}

/** @type {(source: string, how: number) => string} Why not, or nothing. */
function hand_over(source, how) {
  netsplit.file = new TextEncoder().encode(source);
  return Module.ccall('page_change_code', 'string', ['number'], [how]);
}

function run(how = change.typed) {
  clearTimeout(run_timer);
  const source = text();
  const begun_ms = performance.now();
  // A challenge remembers a refusal, and has to learn that the error is gone.
  const is_known = source === running && how === change.typed && !(challenge && refusal);
  refusal = is_known ? '' : hand_over(source, how);
  run_took_ms = performance.now() - begun_ms;
  if (!refusal) running = source;
  keep();
}

// If another run was opened during the wait, as by Back, the text stays a draft and must not replace that run.
function run_typed() {
  if (Module.ccall('page_code', 'string') === running) run();
  else keep();
}

function typed() {
  edited = true;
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
  run();
  netsplit.command('home');
  netsplit.command('play');
  return true;
}

function verify() {
  run();
  if (netsplit.mirror().view === 'challenge') {
    netsplit.command('challenge', 'test');
  } else {
    netsplit.command('check_show', 'verify');
    netsplit.command('check', 'verify');
  }
  return true;
}

function download() {
  netsplit.save('protocol.js', text());
  return true;
}

function close() {
  netsplit.command('code', 'close');
  document.getElementById('canvas')?.focus();
}

/** @param {string} source */
const draft_of = (source) => kept_drafts().find((one) => one.running === source);

/** @type {(source: string, kept?: KeptDraft) => void} Another protocol, which the window has, and what was typed in it since. */
function take(source, kept) {
  clearTimeout(run_timer);
  if (edited && draft?.text !== text()) keep();
  draft = kept;
  running = source;
  refusal = shown.ran = shown.fault = '';
  edited = false;
  lesson.go_to(-1);
  view.setState(code_state(source, keymap.of([{ key: 'Mod-Enter', run: play }, { key: 'Mod-i', run: verify }, { key: 'Mod-s', run: download }]),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) typed();
      if (update.selectionSet) list_calls();
    })));
  if (kept && kept.text !== source) rewrite(view, kept.text);
  const editable = text().indexOf('// BEGIN your code');
  if (editable >= 0) view.dispatch({ selection: { anchor: editable }, effects: EditorView.scrollIntoView(editable, { y: 'start', yMargin: 40 }) });
}

/** @param {string | KeptDraft} what "lesson", a draft, or one of the bundled sources; with nothing the script that is open. */
function open(what, how = what === 'new' || what === 'lesson' || what === 'checkout' ? change.begun : change.forked) {
  if (what) {
    const source = typeof what === 'string' ? { ...BUNDLED.sources, lesson: beginning }[what] ?? '' : what.running;
    const why_not = hand_over(source, how);
    if (why_not) return netsplit.say(why_not);
    take(source, typeof what === 'string' ? undefined : what);
  }
  follow(netsplit.mirror());
  if (what === 'lesson') lesson.go_to(0);
  // A phone's keyboard would cover what there is to read.
  wants_focus = what !== 'lesson' && !matchMedia('(pointer: coarse)').matches;
  list_calls();
}

/** @param {string} address Goes on where the last visit ended, if this is its run. */
function resume(address) {
  const step = last_visit().lesson ?? -1;
  const source = Module.ccall('page_code', 'string');
  const kept = kept_drafts().find((one) => one.running === source || (address && one.address === address));
  if (!source || !(kept || source === beginning || Object.values(BUNDLED.sources).includes(source))) return;
  take(source, kept);
  lesson.go_to(step);
  netsplit.command('code');
}

function show_bar() {
  fill(offers.opener, element('span', {}, words('Start from …')));
  const reference = running.includes('netsplit/parts')
    ? [button('reference', words('Reference'), () => window.open('reference.html', '_blank', 'noopener'), 'plain')] : [];
  fill(actions, ...reference, button('download', words('Download'), download, 'plain'), button('close', words('Close'), close, 'plain'));
}

/** @type {(sentence: string, name: string) => HTMLElement} The sentence, with a link to the place that it names. */
function located(sentence, name) {
  const { message, place } = fault_in(view.state, sentence);
  const go_there = () => {
    view.dispatch({ selection: { anchor: fault_in(view.state, sentence).place?.from ?? 0 }, scrollIntoView: true });
    view.focus();
  };
  const said = element('p', {}, element('span', { lang: 'en' }, message));
  if (place) said.prepend(button(name, words('Line {}, column {}:', place.line, place.column), go_there, 'link'), ' ');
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
  const remedy = refusal.startsWith('run: ') ? button('own', words('This run no longer matches the code. Use the code\'s scenario.'),
    () => run(change.begun), 'link') :
    !thrown ? words('The run still uses the last working version.') :
      thrown.event < 0 ? words('The result is not meaningful until this error is fixed.') :
        button(`thrown-${thrown.event}`, words('Go to the event at {}', thrown.at), () => netsplit.command('event', thrown.event), 'link');
  fill(status, located(sentence, 'fault'), element('p', { className: 'muted' }, remedy));
}

/** @param {CodeMarks} marks */
function show_calls(marks) {
  const method = method_at_cursor();
  if (!method || method.handlers.join() !== marks.listed) {
    return fill(calls, element('p', {}, challenge ? '' : `${words('The run updates as you type. Click a handler for its events.')} `,
      element('span', { className: 'keys' }, words('Ctrl+Enter plays, and Ctrl+I verifies. Escape, then Tab, leaves the editor.'))));
  }
  const count = words(marks.count === 0 ? '{} has not run yet.' : marks.count === 1 ? '{} ran once:' : '{} ran {} times:',
    method.name, marks.count);
  fill(calls, element('p', {}, count), ...marks.calls.map(({ event, at, node, now }) => Object.assign(
    button(`event-${event}`, `${at} · ${node}`, () => netsplit.command('event', event)), { ariaCurrent: String(now) })));
}

/** @param {Mirror} state */
function follow(state) {
  const marks = state.code;
  if (shown.open !== Boolean(marks?.shown)) keep_visit({ open: shown.open = !shown.open });
  if (state.challenge && challenge && state.challenge.resets > challenge.resets) take(Module.ccall('page_code', 'string'));
  challenge = state.challenge;
  offers.opener.style.visibility = challenge ? 'hidden' : '';
  if (!marks?.shown) return;
  if (shown.run !== marks.run) {
    const source = Module.ccall('page_code', 'string');
    if (source !== running) take(source, draft_of(source));
  }
  const ran = [marks.ran, ...marks.waiting].join();
  if (shown.run !== marks.run || shown.ran !== ran) {
    // The lines at which async handlers wait say more than the whole handler.
    const waiting = marks.waiting.filter((line) => line >= 1 && line <= view.state.doc.lines).map((line) => view.state.doc.line(line));
    const marked = waiting.length > 0 ? waiting : [find_handler(view.state, marks.ran) ?? []].flat();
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

/** @type {(x: number, y: number, width: number, height: number, zoom: number) => void} After every frame. */
function place(x, y, width, height, zoom) {
  const style = `left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px; font-size: ${13 * zoom}px`;
  if (shown.place !== style) host.style.cssText = shown.place = style;
  host.hidden = width === 0;
  if (!wants_focus || host.hidden) return;
  wants_focus = false;
  view.focus();
}

addEventListener('pagehide', keep);
netsplit.editor = { open, resume, follow, place, text };
