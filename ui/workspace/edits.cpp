// Editing what is open. Every change is a run of its own.
#include <utility>

#include "core/library/library.h"
#include "core/run/random_requests.h"
#include "ui/text/strings.h"
#include "ui/workspace/lesson_edit.h"
#include "ui/workspace/live.h"
#include "ui/workspace/original_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

Scenario RunDocument::edited() const {
  Scenario all = scenario;
  all.setup = timeline->setup();
  if (!writes_lesson()) remember_original(all, scenario);
  return all;
}

void Workspace::add_lesson_step() {
  stop();
  Scenario changed = edited();
  if (lesson.left && &original_of(scenario) == find_scenario(scenario.id)) {
    // The library's lesson is about another run.
    changed.lesson.clear();
    changed.stagings.clear();
    changed.takeaway = {};
    changed.lesson_view = {};
  }
  written = opened;
  make_own(changed);
  LessonStep step;
  step.at_us = timeline->cursor_us();
  if (selected_node != nobody)
    step.highlight.push_back({Highlight::Kind::node, session().node(selected_node).name, {}, {}});
  const std::size_t place = insert_step(changed.lesson, std::move(step));
  screen->open_editor(*this, Section::lesson, "lesson." + std::to_string(place) + ".title");
  const Status done = edit(std::move(changed));
  if (!done) say_toast(done.error_phrase(), Tone::bad);
}

UndoState RunDocument::work() const {
  const bool at_step = timeline->cursor_us() == session().now_us();
  return {edited(),
          opened,
          timeline->branch(),
          timeline->cursor_us(),
          at_step ? static_cast<std::int64_t>(timeline->cursor_step()) : -1,
          played_us()};
}

// The branch that was just made has a scenario of its own.
void RunDocument::own_scenario(Scenario own) {
  keep_scenario();
  scenario_owner = timeline->branch();
  side_runs[scenario_owner] = {own, -1, 0, 1};
  scenario = std::move(own);
}

Status RunDocument::edit(Scenario changed) {
  const Time looking_us = timeline->cursor_us();
  const Time later_us = played_us();
  UndoState was = work();
  if (!writes_lesson()) remember_original(changed, scenario);
  if (changed.setup == was.scenario.setup) {  // in other words only: the run goes on
    undo_stack.push(std::move(was));
    adopt_scenario(std::move(changed));
    refresh();
    this->changed();
    return Done{};
  }
  const bool building = is_unplayed() && timeline->branches().size() == 1;
  const Status done = restart_timeline(changed.setup);
  if (!done) return done;
  const BranchId before = was.branch;
  undo_stack.push(std::move(was));
  own_scenario(std::move(changed));
  if (building) {  // there is no run worth keeping; Undo makes it again
    const std::string name = timeline->find_branch(before)->name;
    (void)owned_timeline().delete_branch(before);
    owned_timeline().name_branch(timeline->branch(), name);
    side_runs.erase(before);
  }
  stop();
  leave_run();
  seek_time(looking_us);
  restore_played_part(later_us);
  this->changed();
  return Done{};
}

Status RunDocument::restart_with(const Setup& setup) {
  UndoState was = work();
  const Status done = restart_timeline(setup);
  if (!done) return done;
  undo_stack.push(std::move(was));
  leave_run();
  jump_to_time(0);
  refresh();
  changed();
  return Done{};
}

// A run that differs in one thing, looked at where one looked before.
Status RunDocument::vary(const Setup& setup, std::optional<Time> at_us) {
  const Time looking_us = at_us.value_or(timeline->cursor_us());
  const Time later_us = at_us ? 0 : played_us();
  const BranchInfo before = *timeline->find_branch(timeline->branch());
  const bool resumes = is_paused_at_violation(*this) && !reduced_motion;
  const Status done = restart_with(setup);
  if (!done) return done;
  if ((is_live() || is_drawing_board(scenario)) && scenario.lesson.empty()) {
    // Each move of a slider would otherwise keep a copy of a long run. Undo simulates it again.
    (void)owned_timeline().delete_branch(before.id);
    owned_timeline().name_branch(timeline->branch(), before.name);
    if (side_runs.contains(before.id)) {
      side_runs.insert_or_assign(timeline->branch(), side_runs.at(before.id));
      scenario_owner = timeline->branch();
    }
  }
  if (resumes) resume_playback();
  seek_time(looking_us);
  restore_played_part(later_us);
  return Done{};
}

void RunDocument::set_seed(std::uint64_t seed) {
  Setup setup = timeline->setup();
  if (setup.seed == seed) return;
  netsplit::set_seed(setup, seed);
  const Status done = vary(setup);
  say_toast(done ? phrase("Restarted with seed {}.", {seed}) : done.error_phrase(),
            done ? Tone::plain : Tone::bad);
}

void RunDocument::set_parameter(const ParameterInfo& info, std::int64_t value) {
  Setup setup = is_live() ? portable_setup(*timeline) : timeline->setup();
  if (setting_value(setup, info) == value) return;
  set_setting(setup, info, value);
  const Status done = vary(setup);
  if (!done) say_toast(done.error_phrase(), Tone::bad);
}

}  // namespace netsplit::ui
