#include "ui/workspace/run_document.h"

#include <utility>

#include "ui/workspace/live.h"

namespace netsplit::ui {

void RunDocument::load(const Scenario& what, Timeline run) {
  static_cast<RunState&>(*this) = {};
  scenario = what;
  side_runs = {{0, SideRun{what, -1, 0, 1}}};
  scenario_owner = 0;
  stop();
  replace_timeline(std::move(run));
  ++opened;
}

void RunDocument::advance_run(double dt_s) {
  if (pending_seek) return continue_seek();
  if (is_playing() && !is_held) {
    const std::uint64_t from_step = timeline->cursor_step();
    play_on(dt_s);
    follow_live(*this, from_step);
  }
  refresh();
}

}  // namespace netsplit::ui
