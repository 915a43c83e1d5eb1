// The goals of a playground or a closing stage: which of them are met, and their checklist.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "core/scenario/live_status.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Every function requires that the open scenario is a playground.
class GoalProgress {
 public:
  // Returns true if a goal is met for the first time in this visit. Saves the built-in goals.
  bool check(Workspace& workspace, const RunMoment& moment, const LiveReport& report,
             bool is_prevented);

  // In this visit or an earlier one.
  bool is_met(const Workspace& workspace, std::size_t index) const;
  // The first goal that is not met, or the number of goals.
  std::size_t next(const Workspace& workspace) const;
  // The goal that was met last in this visit, or null.
  const Goal* latest(const Scene& scene) const;

 private:
  std::vector<bool> met_;  // in this visit
  std::optional<std::size_t> latest_;
};

// A compact window has room only for the next goal.
void draw_goals(Workspace& workspace, const GoalProgress& progress, Column& column, bool compact);
void write_goals(JsonBuilder& out, const Workspace& workspace, const GoalProgress& progress);

}  // namespace netsplit::ui
