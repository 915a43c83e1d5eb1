// Finds the way from the present run to a goal. It rehearses whether waiting or a repair is enough,
// and which fault meets the goal with the user's settings; otherwise it names the setting to
// change.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "core/scenario/playgrounds/rehearsal.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

struct GuidedFault {
  std::string title;         // in the scenario's English
  std::int64_t stretch = 1;  // the suggestion's durations are multiplied by this
  std::vector<PlannedMove> moves;
};

struct TimedMoves {
  std::vector<PlannedMove> moves;
  bool will_meet_goal = false;  // otherwise no delay helps, and the moves have none
};

// The remedy's switch if `info` is null.
struct SettingChange {
  const ParameterInfo* info = nullptr;
  std::int64_t value = 0;
};

// Whether a parameter or the network differs between the two.
bool has_other_settings(const Setup& setup, const Setup& other);
// The user has changed no setting, and has made or planned no move.
bool is_untouched(const Scene& scene);
// Ends all standing faults.
PlannedMove healing_move(const Scene& scene);
// The open playground without the user's inputs, and with the settings of the goal's solution.
Scenario solution_start(const Scene& scene, const Goal& goal);

// Every function requires that the open scenario is a playground.
class GoalGuide {
 public:
  // Call once a frame. Without a goal the guide rests.
  void follow(const Scene& scene, const Goal* goal, const GoalEvidence& evidence);
  const Goal* goal() const { return goal_ ? &*goal_ : nullptr; }
  bool is_busy() const { return is_forecasting() || is_searching() || is_timing(); }

  // These require a goal.
  // A setting without which the goal cannot be met.
  std::optional<SettingChange> required_change(const Scene& scene) const;
  // A setting in which the run differs from the goal's solution.
  std::optional<SettingChange> change_towards_solution(const Scene& scene) const;

  bool is_forecasting() const { return forecast_ && !forecast_->is_finished(); }
  // The run will meet the goal without a further move.
  bool is_on_course(const Scene& scene) const;
  // The repair that meets the goal where waiting does not; null if none was found. It is a
  // suggestion, or else it heals everything.
  const PlannedMove* repair() const;
  bool is_searching() const { return search_ && !search_->is_finished(); }
  // The fault that meets the goal with the present settings; null if none was found.
  const GuidedFault* fault() const;
  // The guide's fault has been injected in this run, so offering it again would not help.
  bool has_tried(const Scene& scene) const;
  void note_tried(const Scene& scene);

  // Looks for a delay after which these moves meet the goal. The run must stand still meanwhile.
  void begin_timing(const Scene& scene, const std::vector<PlannedMove>& moves);
  bool is_timing() const { return timing_ && !timing_->is_finished(); }
  // Returns the result once, when the timing is over.
  std::optional<TimedMoves> take_timed_moves();

 private:
  void begin_search(const Scene& scene);
  void begin_forecast(const Scene& scene);
  std::optional<Rehearsal> rehearse_from_cursor(const Scene& scene,
                                                std::vector<MovePlan> plans) const;

  std::optional<Goal> goal_;
  GoalEvidence evidence_;
  std::uint64_t generation_ = 0;
  Time tried_us_ = never_us;

  std::tuple<OpenRun::RunKey, std::size_t> forecast_of_;  // the run, and the size of its plan
  Time forecast_from_us_ = never_us;
  std::vector<PlannedMove> repairs_;
  std::optional<Rehearsal> forecast_;  // of waiting, and then of each repair

  std::vector<std::vector<PlannedMove>> delayed_;
  std::optional<Rehearsal> timing_;  // of each of these

  Setup solution_setup_;
  std::vector<GuidedFault> faults_;
  std::optional<Rehearsal> search_;  // of each fault; without a search, the first one is right
};

}  // namespace netsplit::ui
