#include "core/search/sweep/shrinker.h"

#include <utility>

#include "core/run/faults/fault_entries.h"

namespace netsplit::check {

bool Shrinker::apply(const ShrinkPlan& plan) {
  const Setup before = best();
  plan_ = &plan;
  plan_runs_ = 1;
  ++result_.runs;
  first_ = make_session_(before).value();
  reused_ = plan.knows_faults ? first_->clone() : nullptr;
  place_ = place_of_property(*first_, property_);
  result_.finished = run_to_verdict(*first_, place_, [&] { return plan.control.should_stop(); });
  work_ = latest_steps_ = first_->steps();
  violated_us_ = first_->properties()[place_].first_us;
  for (bool goes_on = result_.finished; goes_on;) {
    const Setup before_round = best();
    for (const auto& pass : plan.passes) pass(*this);
    result_.finished = !is_stopped();
    goes_on = result_.finished && !plan.knows_faults && best() != before_round;
  }
  plan_ = nullptr;
  return best() != before;
}

bool Shrinker::is_stopped() const {
  return plan_runs_ >= plan_->runs_max || work_ >= plan_->work_max || plan_->control.should_stop();
}

bool Shrinker::attempt(Setup candidate) {
  if (is_stopped()) return false;
  sort_by_time(candidate.script);
  work_ += candidate.script.size();
  // A run that is cut off at its violation may lose the entries that are not allowed.
  const bool is_cut_off = plan_->knows_faults && kind() == PropertyKind::always;
  if (!is_cut_off && plan_->allows && !plan_->allows(candidate, {})) return false;
  const Result<std::unique_ptr<Session>> made = make_session_(candidate);
  if (!made) return false;
  if (reused_) reused_->restart(std::make_shared<const Setup>(candidate));
  Session& run = reused_ ? *reused_ : *made.value();
  const bool is_accepted = violates(run, candidate);
  work_ += latest_steps_ = run.steps();
  ++plan_runs_;
  ++result_.runs;
  if (is_accepted) result_.setup = std::move(candidate);
  if (on_shrink_) on_shrink_(result_.runs, best());
  return is_accepted;
}

// An error in another place, for example because a node is gone, is another failure.
bool Shrinker::violates(Session& run, Setup& candidate) {
  const auto should_stop = [&] { return plan_->control.should_stop(); };
  if (!run_to_verdict(run, place_, should_stop)) return false;
  const PropertyState state = run.properties()[place_];
  if (state.standing != PropertyStatus::violated ||
      state.witness.error != first_->properties()[place_].witness.error)
    return false;
  const bool is_safety = state.kind == PropertyKind::always;
  if (is_safety && plan_->knows_faults) {
    candidate.until_us = std::max<Time>(run.now_us(), 1);
    candidate = without_late_entries(std::move(candidate));
  }
  if (!is_safety && !plan_->knows_faults && !ends_as_well(run)) return false;
  if (plan_->allows && !plan_->allows(candidate, run.counters())) return false;
  if (patience_ && judge_run(run, place_, should_stop, *patience_) != RunOutcome::violated)
    return false;
  violated_us_ = state.first_us;
  return true;
}

// Nothing is worse at its end than at the end of the original. Links are compared where they are
// few enough.
bool Shrinker::ends_as_well(const Session& session) const {
  constexpr std::int32_t links_of_nodes_max = 256;
  if (session.ending() != first_->ending()) return false;
  // By hand, what is not delivered or fired waits for ever: any run that stops early would do.
  if (kind() == PropertyKind::finally && best().manual &&
      session.state_hash() != first_->state_hash() &&
      !(session.messages().empty() && session.timers().empty()))
    return false;
  const std::int32_t count = session.node_count();
  std::vector<NodeId> before;
  for (std::int32_t i = 0; i < count; ++i) {
    const NodeId own = first_->find_node(session.node_name(NodeId{i}));
    if (own == nobody) return false;
    const Condition condition = session.node_condition(NodeId{i});
    if (condition != Condition::up && condition != first_->node_condition(own)) return false;
    before.push_back(own);
  }
  if (count > links_of_nodes_max) return true;
  for (std::int32_t a = 0; a < count; ++a) {
    for (std::int32_t b = 0; b < count; ++b) {
      const NodeId from = before[static_cast<std::size_t>(a)];
      const NodeId to = before[static_cast<std::size_t>(b)];
      if (a == b) continue;
      if (session.link(NodeId{a}, NodeId{b}) == LinkState::cut &&
          first_->link(from, to) != LinkState::cut)
        return false;
      if (session.link_spec(NodeId{a}, NodeId{b}).loss_ppm > first_->link_spec(from, to).loss_ppm)
        return false;
    }
  }
  return true;
}

}  // namespace netsplit::check
