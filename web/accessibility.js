// The page's own words: the address, the clipboard, notices, and the window as text for those who do not see it. The
// text follows App::mirror() and touches an element only when its words change, so that a screen reader says each
// thing once.
'use strict';

(function () {
  const by_id = (id) => document.getElementById(id);
  const words = netsplit.words;
  const update_every_ms = 250;  // while something moves
  const links_listed = 40;
  const events_listed = 8;

  // --- Notices and the clipboard --------------------------------------------------------------------------------
  // An empty sentence takes the notice away.
  netsplit.say = function (sentence, link = '') {
    by_id('notice').hidden = !sentence;
    by_id('notice-text').textContent = sentence;
    by_id('notice-link').hidden = !link;
    by_id('notice-link').value = link;
    if (link) {
      by_id('notice-link').focus();
      by_id('notice-link').select();
    }
  };

  // For browsers that keep the clipboard from pages without https.
  function copy_by_selection(text) {
    const field = document.createElement('textarea');
    const before = document.activeElement;
    field.value = text;
    field.className = 'unseen';
    document.body.append(field);
    field.select();
    let done = false;
    try { done = document.execCommand('copy'); } catch { /* refused */ }
    field.remove();
    if (before) before.focus({ preventScroll: true });
    return done;
  }

  netsplit.page_address = () => location.origin + location.pathname;

  async function write_text(text) {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      if (copy_by_selection(text)) return true;
      netsplit.say(words('The browser blocked access to the clipboard. Copy the text from here:'), text);
      return false;
    }
    return true;
  }

  async function write_picture(bytes) {
    try {
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': new Blob([bytes], { type: 'image/png' }) })]);
    } catch {
      netsplit.save('netsplit.png', bytes);
      netsplit.say(words('The browser blocked access to the clipboard, so the picture was downloaded instead.'));
      return false;
    }
    return true;
  }

  netsplit.copy = (text) => write_text(text).then(Module._page_copied);
  netsplit.copy_picture = (bytes) => write_picture(bytes).then(Module._page_copied);

  // --- The address ----------------------------------------------------------------------------------------------
  // The fragment names the screen and holds its run; browsers send it to no server. A change to the run replaces the
  // address, and another screen gets an entry of its own in the history.
  const is_figure = netsplit.framing === 'figure';
  let shown_link = '';
  let another = false;
  let travelled = true;  // the next run is the first, or is opened by the address

  // An entry that is being left can no longer be changed: its last link waits under the entry's name until it is visited again.
  const new_entry = () => `netsplit entry ${Math.random()}`;
  let entry = history.state?.entry ?? new_entry();
  let leaving = false;

  function last_link(link = '') {
    try {
      const before = sessionStorage.getItem(entry);
      if (link) sessionStorage.setItem(entry, link);
      else sessionStorage.removeItem(entry);
      return before;
    } catch {
      return null;
    }
  }

  function leave() {
    if (!netsplit.running) return;
    leaving = true;
    Module._page_leave();
    leaving = false;
  }

  function show_link(link) {
    if (is_figure) return;  // its history entries would be those of the page around it
    if (leaving) return another || last_link(link);
    if (link === shown_link) another = false;
    shown_link = link;
    shown_ms = -1e9;  // the editor must learn in this frame which entry shows its design
    try {
      if (another) history.pushState({ entry: entry = new_entry() }, '', link);
      else history.replaceState({ entry }, '', link);
      last_link();
      another = false;
    } catch { /* some browsers allow only so many changes; the next one will stand */ }
  }
  netsplit.link_changed = show_link;
  netsplit.other_run = () => { another = !travelled; travelled = false; };

  // An address that cannot be opened changes nothing, and the window says why.
  function open_address(address) {
    const link = last_link() ?? (new URL(address).hash || '#/');
    if (link === shown_link) return;
    travelled = true;
    const opened = netsplit.open_address(link);
    if (opened) shown_link = link;
    if (shown_link) show_link(shown_link);
    travelled &&= opened;
  }

  // --- The window as text ---------------------------------------------------------------------------------------
  function set_text(element, text) {
    if (element.textContent !== text) element.textContent = text;
  }

  function set_live(id, is_live) {
    by_id(id).setAttribute('aria-live', is_live ? 'polite' : 'off');
  }

  function set_list(list, items, make, fill) {
    while (list.children.length > items.length) list.lastElementChild.remove();
    items.forEach((item, i) => {
      if (!list.children[i]) list.append(make());
      fill(list.children[i], item);
    });
  }

  const element = (name, ...children) => {
    const made = document.createElement(name);
    made.append(...children);
    return made;
  };

  function row(...buttons) {
    const made = element('li', element('span'), ...buttons.map(() => element('button')));
    made.className = 'row';
    for (const button of made.querySelectorAll('button')) button.dataset.views = 'lab';
    return made;
  }
  function set_button(button, label, command, argument) {
    set_text(button, label);
    button.dataset.command = command;
    button.dataset.argument = argument;
  }

  const status_text = (key) =>
    ({ open: words('Undecided'), holds: words('Holds'), violated: words('Violated') })[key];
  const kind_text = (key) =>
    ({ always: words('safety'), finally: words('liveness'), sometimes: words('reachability'), budget: words('budget') })[key];
  const condition_text = (key) =>
    ({ up: words('up'), paused: words('paused'), down: words('down'), absent: words('not joined') })[key];
  const link_text = (key) =>
    ({ open: words('connected'), cut: words('cut'), one_way: words('cut in one direction') })[key];
  const outcome_text = (key) =>
    ({ ok: words('OK'), failed: words('failed'), unknown: words('unknown'), pending: words('pending') })[key];
  const seconds = (us) => (us / 1e6).toFixed(3) + ' s';

  function show_properties(properties) {
    set_list(by_id('mirror-verdicts'), properties, () => {
      const item = element('li', element('b'), element('span'), element('span'));
      item.children[1].dataset.told = '';
      return item;
    }, (item, property) => {
      item.dataset.standing = property.standing;
      set_text(item.children[0], status_text(property.standing) + ', ' + kind_text(property.kind) + ': ');
      const violated = property.standing === 'violated';
      const later = !violated && property.ahead === 'violated' ? ' ' + words('The property is violated later in this run.') : '';
      set_text(item.children[1], property.sentence);
      set_text(item.children[2], violated && property.why ? ' ' + words('Why: {}', property.why) : later);
    });
  }

  function node_row() {
    const made = row(1, 2);
    made.append(element('div'));  // for the node's requests
    return made;
  }

  function show_nodes(nodes) {
    set_list(by_id('mirror-nodes'), nodes, node_row, (item, node) => {
      const paused = node.condition === 'paused', is_down = node.condition === 'down';
      set_text(item.children[0], node.name + ', ' + node.role.replaceAll('_', ' ') + ', ' + condition_text(node.condition) +
        (node.card || node.caption ? ': ' + (node.card || node.caption) : ''));
      set_button(item.children[1], words(paused ? 'Resume {}' : 'Pause {}', node.name), paused ? 'resume_node' : 'pause_node', node.name);
      set_button(item.children[2], words(is_down ? 'Restart {}' : 'Crash {}', node.name), is_down ? 'restart_node' : 'crash_node',
        node.name);
      set_list(item.children[3], node.requests, () => element('button'),
        (button, { name, label }) => set_button(button, label, 'ask', `${node.name},${name}`));
    });
  }

  function show_links(links) {
    set_list(by_id('mirror-links'), links.slice(0, links_listed), () => row(1), (item, link) => {
      set_text(item.children[0], words('Between {} and {}: {}', link.from, link.to, link_text(link.state)));
      const open = link.state === 'open';
      set_button(item.children[1], words(open ? 'Cut' : 'Heal'), open ? 'cut' : 'heal', link.from + ',' + link.to);
      item.children[1].setAttribute('aria-label',
        words(open ? 'Cut the link between {} and {}' : 'Heal the link between {} and {}', link.from, link.to));
    });
  }

  // Sliders are of no use as buttons of the text view.
  const is_useful = ({ name }) => !['guide.slider', 'guide.time'].includes(name);

  // The buttons of the lesson view or the challenge view. `listed` has better labels than the canvas, and also the values
  // of sliders. A button that repeats another one, such as a target on the stage, is left out.
  function staged_buttons(state) {
    const listed = state.challenge?.buttons ?? state.lesson?.closing_stage?.buttons ?? [];
    const names = new Set(listed.map(({ name }) => name));
    const labels = new Set(listed.map(({ label }) => label));
    const is_new = ({ name, label }) => !names.has(name) && !labels.has(label) && labels.add(label);
    return [...listed, ...state.outline.filter(is_useful).filter(is_new)];
  }

  function show_lesson(state) {
    const { lesson, scenario } = state;
    // A frame has a line with the step at the cursor. The lab only leads to the lesson.
    const is_told = !!lesson && (state.view === 'lesson' || state.form === 'embedded');
    by_id('mirror-lesson').hidden = !is_told;
    if (!is_told) return;
    const { page_kind = 'step', closing_stage } = lesson;
    const told = page_kind === 'introduction' ? { title: scenario.title, text: scenario.summary } : lesson;
    const position = page_kind === 'step' ? words('Step {} of {}', lesson.step + 1, lesson.steps) : '';
    set_text(by_id('mirror-lesson-title'), told.title || words('Lesson'));
    set_text(by_id('mirror-lesson-step'), `${position} ${lesson.note}`.trim());
    set_text(by_id('mirror-lesson-text'), closing_stage?.answer || closing_stage?.confirmation || told.text);
    set_text(by_id('mirror-question'), lesson.question || '');
    set_text(by_id('mirror-task'), lesson.task ? words('Your turn: {}', lesson.task) : '');
    set_text(by_id('mirror-violations'), closing_stage?.violations ?? '');
    set_list(by_id('mirror-goals'), closing_stage?.goals ?? [], () => element('li'),
      (item, { title, met }) => set_text(item, words(met ? 'Done: {}' : 'Your turn: {}', title)));
    set_list(by_id('mirror-evidence'), lesson.evidence ?? [], () => element('li'), set_text);
    set_list(by_id('mirror-terms'), lesson.terms ?? [], () => element('li'), set_text);
    netsplit.show_outline(by_id('mirror-lesson-buttons'), state.view === 'lesson' ? staged_buttons(state) : []);
  }

  function show_challenge(state) {
    const { challenge } = state;
    if (!challenge) return;
    set_text(by_id('mirror-challenge-goal'), challenge.goal);
    set_text(by_id('mirror-challenge-result'), `${challenge.result} ${challenge.why}`.trim());
    set_live('mirror-challenge-notes', !challenge.playing);
    const offered = state.parameters.filter(({ label }) => challenge.buttons.some((button) => button.label.startsWith(`${label}: `)));
    const notes = [...offered.map(({ label, sentence }) => `${label}: ${sentence}`), ...challenge.notes];
    set_list(by_id('mirror-challenge-notes'), notes, () => element('li'), set_text);
    netsplit.show_outline(by_id('mirror-challenge-buttons'), staged_buttons(state));
  }

  function show_live({ buttons, feed_title, feed }) {
    set_list(by_id('mirror-live-buttons'), buttons, () => element('li', element('button')), (item, button) => {
      set_button(item.children[0], button.label, button.command, button.argument);
      item.children[0].ariaPressed = String(button.on);
    });
    set_text(by_id('mirror-feed-title'), feed_title);
    set_text(by_id('mirror-feed-latest'), feed[0] ?? '');
    set_list(by_id('mirror-feed'), feed.slice(1), () => element('li'), set_text);
  }

  function show_sequence({ rows, row: selected } = { rows: [] }) {
    set_list(by_id('mirror-sequence'), rows.map((text, row) => ({ text, row })), () => element('li', element('button')), (item, { text, row }) => {
      set_button(item.children[0], text, 'sequence_step', String(row + 1));
      item.children[0].ariaCurrent = String(row === selected);
    });
  }

  function show_views(views) {
    set_list(by_id('mirror-views'), views, () => element('li', element('span'), element('ul')), (item, { title, lines }) => {
      set_text(item.children[0], title);
      set_list(item.children[1], lines, () => element('li'), set_text);
    });
  }

  function show_operations(operations) {
    set_list(by_id('mirror-operations'), operations, () => element('li'), (item, { client, text, outcome, answer }) =>
      set_text(item, client + ': ' + text + ', ' + outcome_text(outcome) + (answer ? ': ' + answer : '')));
  }

  // What the picture has shapes and signs for, a line for each part of it.
  function show_legend(parts) {
    set_list(by_id('mirror-legend'), parts, () => element('li'), (item, part) => {
      const rows = part.rows.map((row) => row.text);
      set_text(item, part.title + ': ' + rows.join(', '));
    });
  }

  // Only while stepping: a running simulation says more than anyone can listen to.
  function show_events(events, playing) {
    const list = by_id('mirror-events');
    set_live(list.id, !playing);
    const last = events.slice(-events_listed);
    const wanted = new Set(last.map((event) => String(event.index)));
    for (const item of [...list.children]) if (!wanted.has(item.dataset.index)) item.remove();
    last.forEach((event, i) => {
      let item = list.children[i];
      if (!item || item.dataset.index !== String(event.index)) {
        item = element('li', element('time'), element('span'));
        item.dataset.index = event.index;
        list.insertBefore(item, list.children[i] || null);
      }
      set_text(item.children[0], seconds(event.at_us) + ' ');
      set_text(item.children[1], event.text);
    });
  }

  // What someone is typing into, or choosing from, keeps what they have chosen so far.
  function set_value(field, value) {
    if (document.activeElement !== field && field.value !== value) field.value = value;
  }

  function show_parameters(parameters) {
    set_list(by_id('mirror-parameters'), parameters, () => {
      const item = element('li', element('label', element('span'), element('input')), element('span'));
      item.className = 'row';
      return item;
    }, (item, parameter) => {
      const [label, sentence] = item.children;
      set_text(label.children[0], parameter.label + ' ');
      label.children[1].dataset.argument = parameter.name;
      set_value(label.children[1], parameter.value);
      set_text(sentence, parameter.sentence);
    });
  }

  function show_branches(branches, current) {
    const select = by_id('mirror-branch');
    set_list(select, branches, () => element('option'), (option, branch) => {
      option.value = String(branch.id);
      set_text(option, branch.parent < 0 ? branch.name : words('{}, from {}', branch.name, seconds(branch.fork_us)));
    });
    set_value(select, String(current));
  }

  function show_speed(speed_ppm) {
    const select = by_id('mirror-speed');
    const usual = [10_000, 100_000, 250_000, 500_000, 1_000_000, 2_000_000, 10_000_000, 100_000_000];
    const offered = usual.includes(speed_ppm) ? usual : [...usual, speed_ppm].sort((a, b) => a - b);
    set_list(select, offered, () => element('option'), (option, ppm) => {
      option.value = String(ppm);
      set_text(option, words('{} times real time', (ppm / 1e6).toLocaleString(netsplit.language)));
    });
    set_value(select, String(speed_ppm));
  }

  // While it works only whoever looks hears how far it is; the end is said.
  function show_checks(checker) {
    const task = checker.tasks.find((one) => one.kind === checker.shown);
    const status = by_id('mirror-check-status');
    set_live(status.id, !task.running);
    const done = () => ({
      explore: words('{} states, depth {}', task.done, task.depth),
      sweep: words('{} of {} seeds, {} failing', task.done, task.total, task.failing),
      judge: words('{} steps run', task.done),
    })[task.kind] ?? words('{} runs tried', task.done);
    // The other checks also count as stale while their own counterexample is open.
    const is_outdated = task.stale && (task.kind === 'verify' || !checker.found);
    const findings = is_outdated ? [] : task.findings;
    const has_violation = findings.some((finding) => finding.standing === 'violated');
    set_text(status, task.running ? words('Running: {}, {}', done(), seconds(task.elapsed_ms * 1000)) :
      is_outdated ? words('The code or the run has changed since the last check.') :
      task.error || [task.cancelled && !has_violation ? words('Cancelled') : task.headline, ...task.coverage.map((line) => line.label + ': ' + line.text)]
        .filter(Boolean).join('. '));
    by_id('mirror-check-cancel').hidden = !task.running;
    by_id('mirror-check-back').hidden = !checker.found;
    set_value(by_id('mirror-check-kind'), checker.shown);
    set_list(by_id('mirror-findings'), findings, () => row(1, 2), (item, finding) => {
      const index = task.findings.indexOf(finding);
      set_text(item.children[0], finding.name + ': ' + finding.verdict + '. ' + finding.sentence +
        (finding.why ? ' ' + words('Why: {}', finding.why) : ''));
      set_button(item.children[1], finding.opens ? words('Open {}', finding.name) : words('Go to the event'),
        finding.opens ? 'check_open' : 'check_moment', String(index));
      set_button(item.children[2], words('Copy a share link to {}', finding.name), 'check_share', String(index));
      item.children[1].hidden = !finding.opens && finding.at_us < 0;
      item.children[2].hidden = !finding.opens;
    });
  }

  // Hides the controls of commands that do not apply to the run, such as faults in a recording.
  function hide_unavailable(commands) {
    for (const control of by_id('mirror').querySelectorAll('[data-command], [data-needs]')) {
      control.classList.toggle('unavailable', commands.includes(control.dataset.needs ?? control.dataset.command));
    }
  }

  // Hides the parts whose data-views attribute does not name the view.
  function show_parts_of(view) {
    for (const part of by_id('mirror').querySelectorAll('[data-views]')) {
      part.classList.toggle('other-view', !part.dataset.views.split(' ').includes(view));
    }
  }

  function show_run(state) {
    by_id('mirror-code').hidden = !state.code;
    set_text(by_id('mirror-summary'), state.scenario.summary);
    set_text(by_id('mirror-moment'), words(state.playing ? 'Playing, {}, event {} of {}, seed {}' : 'At {}, event {} of {}, seed {}',
      seconds(state.time_us), state.step, state.steps_known, state.seed_text));
    set_value(by_id('mirror-seed'), state.seed_text);
    show_speed(state.speed_ppm);
    show_parameters(state.parameters);
    show_branches(state.branches, state.branch);
    show_challenge(state);
    show_lesson(state);
    show_live(state.live);
    show_sequence(state.sequence);
    set_live('mirror-verdicts', state.view === 'lab' || !!state.lesson?.closing_stage);
    show_properties(state.properties);
    show_checks(state.checker);
    show_views(state.views);
    show_nodes(state.nodes);
    show_links(state.links);
    show_operations(state.operations);
    show_legend(state.legend.parts);
    show_events(state.events, state.playing || state.view === 'lesson' || state.challenge?.playing);
    netsplit.show_outline(by_id('mirror-navigation'), state.navigation);
    hide_unavailable(state.unavailable);
  }

  function announce(state, view) {
    const listed = view === 'start' ? [] : staged_buttons(state);
    netsplit.announce_focus(state.focused && (listed.find(({ name }) => name === state.focus) ?? state.focused), state.selected_word);
    if (state.history) netsplit.announce_news(state.history.verdict, false);
    else if (state.drawing_board) netsplit.announce_news(state.drawing_board, false);
    else if (state.home) netsplit.announce_news(trouble_of(state.home.playground), state.home.playing);
    else if (trouble_of(state.playground)) netsplit.announce_news(trouble_of(state.playground), state.playing);
    else if (view === 'lab' || state.lesson?.closing_stage) netsplit.announce_news(state.live.feed[0] ?? '', state.playing);
  }

  const trouble_of = (playground) => (!playground || playground.status === 'working' ? '' : `${playground.headline}. ${playground.sentence}`);

  // The first screen has no title in its top bar, and a dialog replaces its outline.
  const page_title = ({ title, outline }) =>
    title || outline.find(({ role }) => role === 'title')?.label || words('A laboratory for distributed systems');

  // The lab's text view has controls of its own, except for a request's dialog and for drawing in a playground.
  function shown_outline({ outline, code, overlay, playground }, view) {
    if (view === 'start' || code?.beside_result || overlay === 'request') return outline.filter(is_useful);
    const drawing = outline.filter(({ name }) => /^(diagram\.|stroke\.|status\.draw)/.test(name));
    if (!playground || drawing.length === 0) return [];
    return [...drawing, { name: '', label: `${playground.headline}. ${playground.sentence}` }];
  }

  function show(state) {
    if (state.language !== netsplit.language) netsplit.speak(state.language);
    if (state.told_in !== listed_in) fill_library(state.told_in);
    set_text(by_id('mirror-status'), state.toast);
    set_text(by_id('mirror-play'), words(state.playing ? 'Pause' : 'Play'));
    netsplit.keep_text_size(state.text_size);
    if (!state.open) return;
    netsplit.follow_as_guest(state);
    netsplit.editor?.follow(state);
    const view = state.is_page || state.drawing_board ? 'start' : state.view;
    const title = state.is_page ? page_title(state) : state.design?.title || state.scenario.title || state.scenario.id;
    const whole_title = words('{} – Netsplit', title);
    if (document.title !== whole_title) document.title = whole_title;
    const successor = { lesson: 'mirror-lesson-title', challenge: 'mirror-challenge-goal' }[view] ?? 'mirror-title';
    netsplit.keep_focus(view === 'lab' ? view : `${view} ${title}`, successor, () => {
      set_text(by_id('mirror-title'), title);
      netsplit.show_outline(by_id('mirror-start'), shown_outline(state, view));
      show_run(state);
      show_parts_of(view);
    });
    announce(state, view);
    // Experiments are told in English until their translation is there.
    for (const told of document.querySelectorAll('[data-told]')) {
      if (told.lang !== state.told_in) told.lang = state.told_in;
    }
  }

  const mirror_text = () => Module.ccall('page_mirror', 'string', [], []);
  netsplit.picture = () => Module.ccall('page_picture', 'string', [], []);
  netsplit.mirror = () => JSON.parse(mirror_text());
  netsplit.frames = () => Module._page_frames();

  let shown_text = '';
  let shown_ms = -1e9;
  let lacked_context = false;
  let theme = '';
  let listed_in = '';  // the language in which the experiments are listed

  // After every frame. `moving`: more frames follow.
  netsplit.drawn = function (moving, light) {
    netsplit.uncover();
    if (theme !== (light ? 'light' : 'dark')) {
      theme = light ? 'light' : 'dark';
      document.documentElement.dataset.theme = theme;
      for (const meta of document.querySelectorAll('meta[name="theme-color"]')) meta.content = light ? '#ffffff' : '#131922';
    }
    const now = performance.now();
    const is_due = !moving || now - shown_ms >= update_every_ms;
    if (is_due || lacked_context !== netsplit.lacks_context || !netsplit.lacks_context) netsplit.follow_with_still();
    lacked_context = netsplit.lacks_context;
    if (!is_due) return;
    shown_ms = now;
    const text = mirror_text();
    if (text === shown_text) return;
    shown_text = text;
    show(JSON.parse(text));
  };

  function fill_library(language) {
    const groups = new Map();
    listed_in = language;
    for (const scenario of JSON.parse(Module.ccall('page_library', 'string', [], []))) {
      if (!groups.has(scenario.chapter)) {
        const group = element('optgroup');
        group.label = scenario.chapter;
        groups.set(scenario.chapter, group);
      }
      const option = element('option', scenario.title);
      option.value = scenario.id;
      groups.get(scenario.chapter).append(option);
    }
    const chosen = by_id('mirror-library').value;
    by_id('mirror-library').replaceChildren(...groups.values());
    if (chosen) by_id('mirror-library').value = chosen;
  }

  function listen() {
    by_id('mirror').addEventListener('click', (event) => {
      const { command, argument } = event.target.dataset;
      if (command) netsplit.command(command, argument || '');
    });
    // The window must not see these keys: Escape would also close its dialog, and make the next Tab leave it again.
    by_id('mirror').addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' && event.key !== 'F6') return;
      event.preventDefault();
      event.stopPropagation();
      by_id('canvas').focus();
    });
    by_id('canvas').addEventListener('keydown', (event) => {
      if (event.key !== 'F6') return;
      event.preventDefault();
      by_id('mirror-title').focus();
    });
    // Fields and lists act when they are left or Enter is pressed, as the browser has it.
    by_id('mirror').addEventListener('change', (event) => {
      const { act, argument } = event.target.dataset;
      if (act) netsplit.command(act, event.target.value.trim());
      else if (argument) netsplit.command('parameter', argument + '=' + event.target.value.trim());
    });
    // The next frame announces a moved focus, even while something moves.
    addEventListener('keydown', (event) => { if (event.key === 'Tab') shown_ms = -1e9; });
    by_id('mirror-leave').addEventListener('click', () => by_id('canvas').focus());
    by_id('mirror-check').addEventListener('click', () => netsplit.command('check', by_id('mirror-check-kind').value));
    by_id('mirror-check-kind').addEventListener('change', (event) => netsplit.command('check_show', event.target.value));
    by_id('mirror-open').addEventListener('click', () => netsplit.open_scenario(by_id('mirror-library').value));
    by_id('mirror-file').addEventListener('change', (event) => {
      if (event.target.files.length) netsplit.open_file(event.target.files[0]);
      event.target.value = '';  // the same file may be chosen again
    });
    by_id('notice-close').addEventListener('click', () => {
      netsplit.say('');
      by_id('canvas').focus();
    });
    addEventListener('pagehide', leave);
    addEventListener('popstate', (event) => {
      leave();
      entry = event.state?.entry ?? new_entry();
    });
    // The event's own address: the window may have written its run into the page's since.
    addEventListener('hashchange', (event) => open_address(event.newURL));
    matchMedia('(prefers-color-scheme: light)').addEventListener('change', (event) =>
      netsplit.command('system_theme', event.matches ? 'light' : 'dark'));
    matchMedia('(prefers-reduced-motion: reduce)').addEventListener('change', (event) =>
      netsplit.command('motion', event.matches ? 'reduced' : 'full'));
  }

  netsplit.choose_file = () => by_id('mirror-file').click();

  // The program runs and has its App.
  netsplit.ready = function () {
    netsplit.listen();
    listen();
    fill_library('');
    by_id('mirror').hidden = false;
    netsplit.is_ready = true;
    const embedded = Boolean(netsplit.framing);
    if (embedded) netsplit.command('embed', netsplit.framing === 'embed' ? '' : netsplit.framing);
    else netsplit.restore_text_size();
    travelled = true;  // the first screen takes the entry that the visitor came to
    if (is_figure) netsplit.open_figure();
    else if (/v\d+\./.test(location.hash)) netsplit.when_translated(() => open_address(location.href));
    else if (location.hash.length > 1) open_address(location.href);
    else if (!embedded) Module._page_restore();
    if (!embedded) netsplit.keep_when_left();
    if (!embedded) netsplit.keep_program();
  };
})();
