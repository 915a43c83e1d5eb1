// Simulates a playground ahead of the user, to learn whether some moves, or mere waiting, would
// meet a goal.
#pragma once

#include <cstdint>
#include <optional>

#include "core/scenario/live_status.h"
#include "core/scenario/move_plan.h"

namespace netsplit {

class Rehearsal {
 public:
  // The plan begins at `from_us`. A goal with the status `prevented` needs harm for the remedy to
  // stop, so its rehearsal looks for new harm; pass the scenario without the remedy.
  // Requires: the scenario is a playground. A setup that does not fit meets no goal.
  Rehearsal(Scenario scenario, Goal goal, Time from_us, MovePlan plan, GoalEvidence evidence);

  // Simulates a slice of about `slice_steps` steps. Returns true when the result is known.
  bool advance();
  static constexpr std::uint64_t slice_steps = 32;

  bool is_finished() const { return !timeline_; }
  // When the goal is met. Empty if that does not happen within 45 s after the last move.
  std::optional<Time> met_us() const { return met_us_; }

 private:
  void make_due_moves();
  bool is_met() const;

  Scenario scenario_;
  Goal goal_;
  Time from_us_;
  MovePlan plan_;
  GoalEvidence evidence_;
  Time checked_us_;
  Time settled_us_;  // when the faults of the last move end
  std::optional<Timeline> timeline_;
  std::optional<Time> met_us_;
};

}  // namespace netsplit
