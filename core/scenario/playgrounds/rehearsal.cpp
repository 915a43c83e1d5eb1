#include "core/scenario/playgrounds/rehearsal.h"

#include <algorithm>
#include <utility>

#include "core/scenario/playgrounds/remedy.h"

namespace netsplit {

Rehearsal::Rehearsal(Scenario scenario, Timeline run, Time from_us, std::vector<MovePlan> plans,
                     Goal goal, GoalEvidence evidence)
    : scenario_(std::move(scenario)),
      start_(std::move(run)),
      from_us_(from_us),
      plans_(std::move(plans)),
      goal_(std::move(goal)),
      evidence_(evidence) {
  NETSPLIT_ASSERT(scenario_.playground && start_->cursor_us() <= from_us);
  if (plans_.empty()) start_.reset();
}

void Rehearsal::advance() {
  if (!start_) return;
  if (!attempt_) {
    if (start_->cursor_us() < from_us_ && !start_->travel_to_time(from_us_, slice_steps)) return;
    attempt_ = {start_->copy_up_to_cursor(), std::move(plans_[missed_count_]), from_us_, from_us_};
  }
  const Progress progress = advance_attempt(*attempt_);
  if (progress == Progress::pending) return;
  if (progress == Progress::met) success_ = {missed_count_, attempt_->timeline.cursor_us()};
  attempt_.reset();
  if (success_ || ++missed_count_ == plans_.size()) start_.reset();
}

Rehearsal::Progress Rehearsal::advance_attempt(Attempt& attempt) const {
  constexpr Time horizon_s = 45;
  Timeline& timeline = attempt.timeline;
  attempt.make_due_moves();
  const Time second_us = playback_second_us(scenario_);
  const bool is_fleeting = goal_.shows || goal_.meter || goal_.nodes || !goal_.unless.empty();
  const Time check_us =
      attempt.checked_us + std::max<Time>(1, is_fleeting ? second_us / 2 : 2 * second_us);
  bool is_running = timeline.cursor_us() >= from_us_;
  for (std::uint64_t steps = 0; is_running && timeline.cursor_us() < check_us; ++steps) {
    if (steps == slice_steps) return Progress::pending;
    const Time stop_us = std::min(check_us, attempt.plan.next_stop_us(timeline));
    const bool has_step = timeline.session().next_due_us() < stop_us;
    is_running = has_step ? timeline.step_forward() : timeline.seek_time(stop_us);
    attempt.make_due_moves();
  }
  attempt.checked_us = check_us;
  if (is_met(timeline)) return Progress::met;
  const bool has_time = check_us < attempt.settled_us + horizon_s * second_us;
  return is_running && has_time ? Progress::pending : Progress::missed;
}

void Rehearsal::Attempt::make_due_moves() {
  while (std::optional<MovePlan::Due> due = plan.take_due(timeline)) {
    for (Input& input : due->inputs) (void)timeline.push(std::move(input), due->for_us);
    settled_us = std::max(settled_us, timeline.cursor_us() + due->for_us);
  }
}

bool Rehearsal::is_met(const Timeline& timeline) const {
  const viz::Views views = stage_views(scenario_, timeline.session(), timeline.trace());
  const RunMoment moment{scenario_, timeline.session(), timeline.trace(), views,
                         timeline.cursor_us()};
  const LiveReport report = assess(moment);
  if (goal_.status != LiveStatus::prevented) return meets_goal(goal_, moment, report, evidence_);
  const Incident* harm = report.latest(remedy_of(scenario_)->against);
  return harm != nullptr && harm->from_us >= from_us_;
}

}  // namespace netsplit
