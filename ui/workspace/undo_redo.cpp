// Undo and redo go to a branch that is still there, or run it again.
#include <optional>
#include <string>
#include <utility>

#include "ui/text/strings.h"
#include "ui/workspace/live.h"
#include "ui/workspace/original_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// Up to here a moment is found again by its step within one frame.
constexpr std::int64_t exact_steps_max = 50'000;

}  // namespace

void Workspace::bring_back(const UndoState& what) {
  stop();
  leave_run();
  if (what.opened != opened) {
    Result<Timeline> again = open_timeline(what.scenario);
    if (!again) return say_toast(again.error_phrase(), Tone::bad);
    show_run(what.scenario, std::move(again).value());  // its code was different
  } else if (timeline->find_branch(what.branch) != nullptr &&
             timeline->head(what.branch).setup() == what.scenario.setup) {
    keep_scenario();
    owned_timeline().switch_near(what.branch);
    scenario_owner = scenario_branch(what.branch);
  } else {
    // It has got further inputs since, or is gone.
    const Status done = restart_timeline(what.scenario.setup);
    if (!done) return say_toast(done.error_phrase(), Tone::bad);
    own_scenario(what.scenario);
  }
  adopt_scenario(what.scenario);
  if (what.cursor_step >= 0 && what.cursor_step <= exact_steps_max) {
    jump_to_step(static_cast<std::uint64_t>(what.cursor_step));
    refresh();
  } else {
    seek_time(what.cursor_us);
  }
  restore_played_part(what.played_us);
  changed();
}

void Workspace::show_original() {
  if (!lesson.left) return;
  UndoState was = work();
  Scenario told = original_of(scenario);
  BranchId branch = -1;
  for (const BranchInfo& info : timeline->branches()) {
    if (branch < 0 && timeline->head(info.id).setup() == told.setup) branch = info.id;
  }
  const Time looking_us = timeline->cursor_us();
  undo_stack.push(std::move(was));
  bring_back({std::move(told), opened, branch, looking_us, -1});
}

void Workspace::undo() {
  const std::optional<UndoState> found = undo_stack.undo(work());
  if (!found) return say_toast(phrase("There is nothing to undo."));
  say_toast(phrase("Undone."));
  bring_back(*found);
}

void Workspace::redo() {
  const std::optional<UndoState> found = undo_stack.redo(work());
  if (!found) return say_toast(phrase("There is nothing to redo."));
  say_toast(phrase("Redone."));
  bring_back(*found);
}

}  // namespace netsplit::ui
