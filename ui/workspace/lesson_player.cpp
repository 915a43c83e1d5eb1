#include "ui/workspace/lesson_player.h"

#include <algorithm>

#include "core/library/library.h"
#include "core/scenario/lessons/design_lesson.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/lesson_edit.h"
#include "ui/workspace/original_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// How far one looks for an event that has not been simulated yet.
constexpr std::uint64_t looked_slice = 512;
constexpr int looked_slices_max = 400;
// How much of a run that was left is simulated at once, to hear its answer.
constexpr std::uint64_t asked_slice = 20'000;

// Whether the step of the run that was just made is what this step of the lesson waits for.
bool has_just_begun(const Scene& scene, const LessonStep& step) {
  const Session& session = scene.session();
  return step.when && session.now_us() >= step.at_us &&
         step_of(*step.when, session.now_us(), session, scene.timeline->trace());
}

bool asks(const LessonStep& step) { return !step.question.empty() && !step.answers.empty(); }

// The moment has come; or nothing more will happen until then.
bool is_due(const Scene& scene, const LessonStep& step) {
  return scene.timeline->cursor_us() >= step.reveal.at_us ||
         scene.session().next_due_us() == never_us;
}

// The run of the setup, simulated as far as the time; null while it is on its way there.
const Timeline* run_asked(Scene& scene, const Setup& asked, Time until_us) {
  if (asked == scene.timeline->setup()) return &*scene.timeline;
  std::shared_ptr<Timeline>& again = scene.lesson.again;
  if (again == nullptr || !(again->setup() == asked)) {
    Result<Timeline> opened = Timeline::open(asked, make_session);
    NETSPLIT_ASSERT(opened.ok());  // it ran before
    again = std::make_shared<Timeline>(std::move(opened).value());
  }
  return again->run_ahead_to(until_us, asked_slice) ? again.get() : nullptr;
}

// Another text is told: the reader needs time for it.
void be_read(Scene& scene, std::string_view text) {
  scene.lesson.read_s =
      std::max(scene.lesson.read_s, scene.now_s) + reading_time_s(text, scene.reading_pace);
}

void take_truths(Scene& scene) {
  LessonState& state = scene.lesson;
  for (const auto& [index, asked] : state.asked) {
    if (index >= scene.scenario.lesson.size() || state.truths.count(index) != 0) continue;
    const LessonStep& step = scene.scenario.lesson[index];
    if (!is_due(scene, step)) continue;
    const Timeline* run = run_asked(scene, *asked, step.reveal.at_us);
    if (run == nullptr) return;
    RevealedAnswer truth = reveal_answer(*run, step);
    be_read(scene, truth.text + " " + truth.why.english());
    state.truths[index] = std::move(truth);
  }
  state.again.reset();
}

// When the step told came about, if it had to wait for something.
void note_begin(Scene& scene, const LessonStep& step) {
  LessonState& state = scene.lesson;
  if (!step.when || state.begun_us.count(step_index(scene)) != 0) return;
  const Trace& trace = scene.timeline->trace();
  const auto begun = step_of(*step.when, step.at_us, scene.session(), trace);
  if (!begun) return;
  const EventIndex event = trace.first_after_step(std::max<std::uint64_t>(*begun, 1) - 1);
  if (event >= trace.first() && event < trace.size())
    state.begun_us[step_index(scene)] = trace[event].at_us;
}

// In a run that has what a step asked for, that step says so, and no longer what it said before.
void tell_variation(Scene& scene) {
  LessonState& state = scene.lesson;
  state.varied = step_that_varied(scene.scenario, scene.timeline->head().setup());
  if (!state.varied) return;
  state.varied_step = {};
  state.varied_step.title = t("The same run with one change.");
  state.varied_step.text = t("Play it from the start and look for the difference.");
  state.varied_step.wait = scene.scenario.lesson[*state.varied].wait;
  state.varied_step.button = scene.scenario.lesson[*state.varied].button;
}

// Moves to the first time it comes about, or else to the moment. False, with a toast, when never.
bool seek_moment(Workspace& workspace, Time at_us, const std::optional<Occurrence>& when) {
  workspace.stop();
  if (!when) {
    workspace.seek_time(at_us);
    return true;
  }
  const Timeline& timeline = *workspace.timeline;
  workspace.simulate_to(at_us, looked_slice * looked_slices_max);
  bool more = true;
  for (int i = 0; i < looked_slices_max; ++i) {
    const auto found = step_of(*when, at_us, timeline.head(), timeline.trace());
    if (found) {
      workspace.seek_step(*found);
      return true;
    }
    if (!more) break;
    more = workspace.simulate_ahead(looked_slice);
  }
  workspace.say_toast(phrase("That does not happen in this run."));
  return false;
}

}  // namespace

bool holds_up(const Scene& scene, std::size_t index) {
  const LessonState& state = scene.lesson;
  // Nor does a lesson whose place the code has taken.
  if (state.left || shows_code(scene) || index >= scene.scenario.lesson.size() ||
      index < state.passed)
    return false;
  const LessonStep& step = scene.scenario.lesson[index];
  if (asks(step) && state.picked.count(index) == 0) return true;
  if (!step.wait) return false;
  return !(index == step_index(scene) && state.task_done);
}

bool follows_open_question(const Scene& scene, std::size_t index) {
  if (scene.writes_lesson()) return false;
  for (std::size_t earlier = step_index(scene); earlier < index; ++earlier) {
    if (asks(scene.scenario.lesson[earlier]) && holds_up(scene, earlier)) return true;
  }
  return false;
}

void follow_lesson(Playback& playback) {
  LessonState& state = playback.lesson;
  const Timeline& timeline = *playback.timeline;
  if (state.generation != playback.generation()) reset_for_new_run(playback);
  if (playback.scenario.lesson.empty()) return;
  if (state.branch != timeline.branch()) state.begun_us.clear();
  if (state.branch == timeline.branch() && state.step == timeline.cursor_step() &&
      state.cursor_us == timeline.cursor_us()) {
    if (state.again != nullptr) take_truths(playback);
    return;
  }
  // In a frame of another page nobody is asked anything.
  if (playback.embedded) state.passed = playback.scenario.lesson.size();
  state.branch = timeline.branch();
  state.step = timeline.cursor_step();
  state.cursor_us = timeline.cursor_us();
  const bool was_left = state.left;
  state.left = has_left_lesson(playback.scenario, timeline.head().setup());
  if (state.left && !was_left && playback.writes_lesson()) {
    playback.scenario.setup = timeline.setup();
    make_own(playback.scenario);
    state.left = false;
  }
  const std::vector<LessonStep>& lesson = playback.scenario.lesson;
  const std::size_t before = step_index(playback);
  const std::optional<std::size_t> was_varied = state.varied;
  tell_variation(playback);
  // What comes before the step that asked for the change is about the run without it.
  const std::size_t from = state.varied.value_or(0);
  const std::vector<LessonStep> rest(lesson.begin() + static_cast<std::ptrdiff_t>(from),
                                     lesson.end());
  const std::size_t place =
      from + lesson_place(rest, playback.session(), timeline.trace(), state.cursor_us,
                          std::max(state.passed, from) - from);
  state.page = place + 1;
  state.arrived = state.arrived || place != before || state.varied != was_varied;
  state.panel_due = state.panel_due || place != before;
  const LessonStep& step = state.varied == place ? state.varied_step : lesson[place];
  if (place != before || state.read_s == 0) {
    state.read_s = 0;
    state.waits_for_reader = false;
    be_read(playback, std::string(translated(playback.scenario, step.title)) + " " +
                          std::string(translated(playback.scenario, step.text)));
  }
  note_begin(playback, step);
  const auto has_task_done = [&](std::size_t index) {
    return is_task_done(lesson, index, playback.session(), timeline.trace());
  };
  state.task_done = has_task_done(place);
  state.skipped_task.reset();
  for (std::size_t i = begins_next_version(lesson[from]) ? from : 0; i < place; ++i) {
    if (lesson[i].wait && !has_task_done(i)) state.skipped_task = i;
  }
  take_truths(playback);
  // A step that speaks of a field opens its node, unless the reader looks at another.
  if (state.left) return;
  if (place != before) {
    if (state.opened_node != nobody && playback.selected_node == state.opened_node)
      playback.selected_node = nobody;
    state.opened_node = nobody;
  }
  if (place != before && playback.selected_node == nobody) {
    for (const Highlight& highlight : step.highlight) {
      if (highlight.kind != Highlight::Kind::field) continue;
      playback.selected_node = playback.session().find_node(highlight.node);
      state.opened_node = playback.selected_node;
      break;
    }
  }
  if (!playback.is_playing() || !holds_up(playback, place)) return;
  playback.play(false);
  if (!step.when) return;
  const auto begun = step_of(*step.when, step.at_us, playback.session(), timeline.trace());
  if (begun && *begun < timeline.cursor_step()) playback.seek_step(*begun);
}

Time lesson_stop_us(const Scene& scene, Time target_us) {
  const std::vector<LessonStep>& lesson = scene.scenario.lesson;
  Time stop_us = target_us;
  for (std::size_t i = step_index(scene); i < lesson.size(); ++i) {
    const bool ahead = !lesson[i].when && lesson[i].at_us > scene.timeline->cursor_us();
    if (ahead && holds_up(scene, i)) stop_us = std::min(stop_us, lesson[i].at_us);
  }
  return stop_us;
}

bool lesson_stops_here(const Scene& scene) {
  const std::vector<LessonStep>& lesson = scene.scenario.lesson;
  for (std::size_t i = step_index(scene) + 1; i < lesson.size(); ++i) {
    if (holds_up(scene, i)) return has_just_begun(scene, lesson[i]);
  }
  return false;
}

bool is_being_read(const Scene& scene) {
  return scene.reading_pace != ReadingPace::off && !scene.lesson.left && !shows_code(scene) &&
         scene.now_s < scene.lesson.read_s;
}

bool begins_next_step(const Scene& scene) {
  const std::vector<LessonStep>& lesson = scene.scenario.lesson;
  const std::size_t next = step_index(scene) + 1;
  return next < lesson.size() && has_just_begun(scene, lesson[next]);
}

Time next_step_us(const Scene& scene) {
  const std::vector<LessonStep>& lesson = scene.scenario.lesson;
  const std::size_t next = step_index(scene) + 1;
  return next < lesson.size() && !lesson[next].when ? lesson[next].at_us : never_us;
}

void pass_step(Scene& scene) {
  if (!holds_up(scene, step_index(scene))) return;
  // The first step is told before its moment, and asks only then.
  if (scene.timeline->cursor_us() < scene.scenario.lesson[step_index(scene)].at_us) return;
  scene.lesson.passed = step_index(scene) + 1;
  scene.lesson.cursor_us = -1;  // look again: the next step may have begun long since
}

void go_to_step(Workspace& workspace, std::size_t index) {
  if (index >= workspace.scenario.lesson.size()) return;
  if (workspace.lesson.left) back_to_lesson(workspace);
  const LessonStep& step = workspace.scenario.lesson[index];
  workspace.lesson.passed = std::max(workspace.lesson.passed, index);
  seek_moment(workspace, step.at_us, step.when);
}

void pick_answer(Workspace& workspace, std::size_t answer) {
  const LessonStep* step = step_told(workspace);
  LessonState& state = workspace.lesson;
  if (step == nullptr || answer >= step->answers.size() ||
      state.picked.count(step_index(workspace)) != 0)
    return;
  state.picked[step_index(workspace)] = answer;
  state.read_s = 0.001;  // and has read
  state.asked[step_index(workspace)] = std::make_shared<const Setup>(workspace.timeline->setup());
  state.cursor_us = -1;
  follow_lesson(workspace);
  // Whoever has guessed wants to see.
  if (truth_of(workspace, step_index(workspace)) == nullptr && !workspace.is_playing())
    workspace.play(true);
}

void show_task(Workspace& workspace) {
  const LessonStep* step = step_told(workspace);
  if (step == nullptr || !step->wait || workspace.lesson.task_done) return;
  const Task task = *step->wait;
  const bool starts_over = begins_next_version(*step);
  // The lab shows the first step before its moment, and an earlier move would not be the task.
  if (workspace.timeline->cursor_us() < step->at_us) workspace.jump_to_time(step->at_us);
  if (task.input) {
    workspace.apply(*task.input);
    return;
  }
  if (const ParameterInfo* info = find_setting(workspace.session().protocol(), task.parameter))
    workspace.set_parameter(*info, task.value);
  if (starts_over) workspace.seek_time(0);
}

void back_to_lesson(Workspace& workspace) {
  if (workspace.lesson.left) workspace.show_original();
}

// As it was opened: what the reader did and set stays on the branch that is left.
void restart_lesson(Workspace& workspace) {
  workspace.stop();
  back_to_lesson(workspace);
  if (!(workspace.timeline->setup() == workspace.scenario.setup)) {
    const Status done = workspace.restart_timeline(workspace.scenario.setup);
    if (!done) return workspace.say_toast(done.error_phrase(), Tone::bad);
    workspace.leave_run();
    workspace.changed();
  }
  workspace.lesson = LessonState{};
  reset_for_new_run(workspace);
  workspace.withheld.clear();
  workspace.seek_time(0);
}

void stage(Workspace& workspace, std::size_t index) {
  if (index >= workspace.scenario.stagings.size()) return;
  back_to_lesson(workspace);  // its moments are those of the original run
  const Staging staging = workspace.scenario.stagings[index];
  if (!seek_moment(workspace, staging.at_us, staging.when)) return;
  if (staging.then.empty()) return;
  // What is done there must find the moment reached.
  if (!staging.when) workspace.jump_to_time(staging.at_us);
  workspace.pending_seek.reset();
  for (const Input& input : staging.then) {
    if (!workspace.apply(input)) return;
  }
}

}  // namespace netsplit::ui
