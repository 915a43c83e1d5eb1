#include "core/scenario/rehearsal.h"

#include <algorithm>
#include <utility>

#include "core/scenario/remedy.h"
#include "core/scenario/remedy_trial.h"

namespace netsplit {

Rehearsal::Rehearsal(Scenario scenario, Goal goal, Time from_us, MovePlan plan,
                     GoalEvidence evidence)
    : scenario_(std::move(scenario)),
      goal_(std::move(goal)),
      from_us_(from_us),
      plan_(std::move(plan)),
      evidence_(evidence),
      checked_us_(from_us),
      settled_us_(from_us) {
  NETSPLIT_ASSERT(scenario_.playground.has_value());
  if (Result<Timeline> opened = open_timeline(scenario_)) timeline_ = std::move(opened).value();
}

bool Rehearsal::advance() {
  constexpr Time horizon_s = 45;
  if (!timeline_) return true;
  Timeline& timeline = *timeline_;
  if (timeline.cursor_us() < from_us_) {
    if (!timeline.run_ahead_to(from_us_, slice_steps)) return false;
    timeline.seek_time(from_us_);
  }
  make_due_moves();
  const Time second_us = playback_second_us(scenario_);
  const bool is_fleeting = goal_.shows || goal_.meter || goal_.nodes || !goal_.unless.empty();
  const Time check_us =
      checked_us_ + std::max<Time>(1, is_fleeting ? second_us / 2 : 2 * second_us);
  bool is_running = timeline.cursor_us() >= from_us_;
  for (std::uint64_t steps = 0; is_running && timeline.cursor_us() < check_us; ++steps) {
    if (steps == slice_steps) return false;
    const Time stop_us = std::min(check_us, plan_.next_stop_us(timeline));
    const bool has_step = timeline.session().next_due_us() < stop_us;
    is_running = has_step ? timeline.step_forward() : timeline.seek_time(stop_us);
    make_due_moves();
  }
  checked_us_ = check_us;
  if (is_met()) met_us_ = timeline.cursor_us();
  if (met_us_ || !is_running || checked_us_ >= settled_us_ + horizon_s * second_us)
    timeline_.reset();
  return is_finished();
}

void Rehearsal::make_due_moves() {
  while (std::optional<MovePlan::Due> due = plan_.take_due(*timeline_)) {
    for (Input& input : due->inputs) (void)timeline_->push(std::move(input), due->for_us);
    settled_us_ = std::max(settled_us_, timeline_->cursor_us() + due->for_us);
  }
}

bool Rehearsal::is_met() const {
  const Timeline& timeline = *timeline_;
  const viz::Views views = stage_views(scenario_, timeline.session(), timeline.trace());
  const RunMoment moment{scenario_, timeline.session(), timeline.trace(), views,
                         timeline.cursor_us()};
  const LiveReport report = assess(moment);
  if (goal_.status != LiveStatus::prevented) return meets_goal(goal_, moment, report, evidence_);
  const Incident* harm = report.latest(remedy_of(scenario_)->against);
  return harm != nullptr && harm->from_us >= from_us_;
}

}  // namespace netsplit
