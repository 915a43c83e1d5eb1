// What a playground makes of its run: the status, the goals that are met, and the trial of the
// remedy, whose two outcomes are shown side by side.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tuple>

#include "core/scenario/remedy_trial.h"
#include "ui/playground/goals.h"
#include "ui/space_time/drawing.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// The same faults without the remedy and with it, each as a run of its own to draw.
struct Outcomes {
  struct Side {
    RunDocument run;
    SpaceTimeDrawing diagram;
  };
  TrialCase trial;  // its verdict is pending until the cursor has reached the end of the case
  std::array<Side, 2> sides;
};

// Every function requires that the open scenario is a playground.
class Story {
 public:
  // Call once a frame, after the run has advanced.
  void follow(Workspace& workspace);

  const LiveReport& report() const { return report_; }
  // Null unless there are outcomes to show at the cursor.
  Outcomes* outcomes(const Scene& scene) const;
  void close_outcomes() { outcomes_.reset(); }
  bool is_replaying() const { return replay_.has_value(); }
  bool is_busy() const { return is_busy_; }

  // The harm that the remedy could be tried on, or null.
  const Incident* replayable_harm(const Scene& scene) const;
  // Runs the user's faults again with the remedy. Errors: there is no such harm.
  Status replay(Workspace& workspace);
  void end_replay(Workspace& workspace);

  const GoalProgress& goals() const { return goals_; }
  // Says which setting has changed the past, for a few seconds. Otherwise it is empty.
  std::string notice(const Scene& scene) const;

 private:
  // Generation, branch, and the length of the schedule.
  using RunKey = std::tuple<std::uint64_t, BranchId, std::size_t>;
  struct Replay {
    Time harm_us = 0;
    double speed = 1;  // to return to
    bool has_rewound = false;
  };

  static RunKey key_of(const Scene& scene);
  void note_changed_run(Workspace& workspace);
  void note_changed_setting(const Scene& scene);
  Status open_trial(const Scene& scene, const Setup& without);
  void follow_trial(Workspace& workspace);
  void show_case(const Scene& scene);
  void follow_replay(Workspace& workspace);
  void assess_run(Workspace& workspace);
  void pause_at_new_violation(Workspace& workspace, Time since_us) const;

  RunKey run_{0, -1, 0};
  std::uint64_t opened_ = 0;
  std::optional<Setup> settings_;      // of the run that was last followed
  netsplit::Settings without_remedy_;  // the remedy's settings, as they were while it was off

  LiveReport report_;
  std::tuple<std::uint64_t, Time, bool, int> assessed_{0, -1, false, 0};
  Time assessed_us_ = 0;

  Time since_us_ = 0;  // earlier harm has been dealt with
  std::optional<RemedyTrial> trial_;
  std::unique_ptr<Outcomes> outcomes_;
  std::optional<Replay> replay_;
  Time replayed_until_us_ = -1;
  bool is_busy_ = false;

  GoalProgress goals_;
  std::string changed_setting_;
  double changed_s_ = 0;
};

}  // namespace netsplit::ui
