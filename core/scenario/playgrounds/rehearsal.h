// Simulates a playground ahead of the user, to learn which of several plans would meet a goal.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/scenario/playgrounds/live_status.h"
#include "core/scenario/playgrounds/move_plan.h"

namespace netsplit {

class Rehearsal {
 public:
  struct Success {
    std::size_t plan = 0;  // its index
    Time at_us = 0;
  };

  // Tries the plans in order, each on a copy of `run` at `from_us`. A goal with the status
  // `prevented` needs harm for the remedy to stop, so its rehearsal looks for new harm; pass a run
  // without the remedy.
  // Requires: `run` is a run of the scenario, which is a playground, and its cursor is not after
  // `from_us`.
  Rehearsal(Scenario scenario, Timeline run, Time from_us, std::vector<MovePlan> plans, Goal goal,
            GoalEvidence evidence);

  // Simulates a slice of about `slice_steps` steps.
  void advance();
  static constexpr std::uint64_t slice_steps = 32;

  bool is_finished() const { return !start_; }
  // The first plan that meets the goal within 45 s after its last move.
  const std::optional<Success>& success() const { return success_; }

 private:
  struct Attempt {
    Timeline timeline;
    MovePlan plan;
    Time checked_us = 0;
    Time settled_us = 0;  // when the faults of the last move end

    void make_due_moves();
  };
  enum class Progress : std::uint8_t { pending, met, missed };

  Progress advance_attempt(Attempt& attempt) const;
  bool is_met(const Timeline& timeline) const;

  Scenario scenario_;
  std::optional<Timeline> start_;
  Time from_us_;
  std::vector<MovePlan> plans_;
  Goal goal_;
  GoalEvidence evidence_;
  std::size_t missed_count_ = 0;
  std::optional<Attempt> attempt_;
  std::optional<Success> success_;
};

}  // namespace netsplit
