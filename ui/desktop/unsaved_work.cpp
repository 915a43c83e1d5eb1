#include "ui/desktop/unsaved_work.h"

#include "core/library/library.h"
#include "core/run/generator_switch.h"
#include "ui/workspace/original_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

std::optional<Scenario> work_shown(const Workspace& workspace) {
  // A page leaves the run as it is, so the screen that last showed the run decides.
  const bool is_hidden = is_page(workspace.screen->kind());
  const bool is_in_lesson = workspace.stage.follows_lesson() ||
                            workspace.run_screen == ScreenKind::lesson ||
                            (is_hidden && workspace.has_exercise());
  if (is_in_lesson || workspace.found_from() >= 0) return std::nullopt;
  if (workspace.run_screen != ScreenKind::challenge) return workspace.edited();
  if (is_hidden) return std::nullopt;
  Scenario attempt = workspace.screen->link(workspace).scenario;
  if (find_scenario(attempt.id) != nullptr) return std::nullopt;
  return attempt;
}

bool has_changes(const Scenario& saved, Scenario work, bool is_file) {
  work.original = saved.original;
  if (!is_file) {
    work.setup.seed = saved.setup.seed;
    work.positions = saved.positions;
  }
  if (work.playground || has_switch(work.setup)) work.setup.until_us = saved.setup.until_us;
  if (!saved.lesson.empty() && work.setup.until_us == saved.setup.until_us &&
      !has_left_lesson(saved, work.setup))
    work.setup = saved.setup;
  return work != saved;
}

}  // namespace netsplit::ui
