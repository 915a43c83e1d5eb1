// Runs that stand beside the one that was opened, as branches from the first moment on: each has a
// scenario, perhaps nodes of its own, and remembers where the reader was.
#include <tuple>
#include <utility>

#include "core/base/assert.h"
#include "ui/workspace/run_document.h"

namespace netsplit::ui {

// Of each branch, the nearest on its way to the first that has a scenario of its own.
BranchId OpenRun::scenario_branch(BranchId id) const {
  NETSPLIT_ASSERT(!side_runs.empty());
  while (side_runs.count(id) == 0) {
    const BranchInfo* info = timeline->find_branch(id);
    if (info == nullptr || info->parent < 0) return side_runs.begin()->first;
    id = info->parent;
  }
  return id;
}

// What the reader changed in it (where nodes stand) stays with it.
void RunDocument::keep_scenario() {
  if (const auto own = side_runs.find(scenario_owner); own != side_runs.end())
    own->second.scenario = scenario;
}

void RunDocument::take_scenario() {
  const BranchId owner = scenario_branch(timeline->branch());
  if (owner == scenario_owner) return;
  keep_scenario();
  scenario_owner = owner;
  adopt_scenario(side_runs.at(owner).scenario);
  set_speed(static_cast<double>(scenario.speed_ppm) / 1e6);
  if (selected_node.value >= session().node_count()) selected_node = nobody;
  refresh();
}

BranchId OpenRun::found_from() const {
  return side_runs.at(scenario_branch(timeline->branch())).from;
}

void RunDocument::leave_found() {
  const SideRun& here = side_runs.at(scenario_branch(timeline->branch()));
  const auto [from, at_us, was_speed] = std::tuple(here.from, here.from_us, here.from_speed);
  if (timeline->find_branch(from) == nullptr) return;
  sequence.is_open = false;
  switch_branch(from);
  set_speed(was_speed);
  seek_time(at_us);
}

}  // namespace netsplit::ui
