#include "ui/desktop/unsaved_work.h"

#include "core/library/library.h"
#include "core/run/generator_switch.h"
#include "ui/workspace/challenge_commands.h"
#include "ui/workspace/original_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

std::optional<Scenario> work_shown(const Workspace& workspace) {
  if (workspace.guide.open || workspace.found_from() >= 0) return std::nullopt;
  if (!workspace.challenge.open) return workspace.edited();
  if (find_scenario(workspace.challenge.reference.id) != nullptr) return std::nullopt;
  return shared_attempt(workspace);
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
