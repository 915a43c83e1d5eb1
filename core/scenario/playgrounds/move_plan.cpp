#include "core/scenario/playgrounds/move_plan.h"

#include <algorithm>
#include <string>
#include <utility>

namespace netsplit {
namespace {

// The node that a waiting suggestion has waited for, or nobody. A suggestion that strikes that node
// takes any node in the state. Otherwise the state marks a moment, so a node must just have entered
// it.
NodeId awaited_node(const Timeline& timeline, const Suggestion& suggestion) {
  const Session& session = timeline.session();
  const std::vector<StateChange>& changes = timeline.journal().state_changes();
  const auto has_entered = [&](NodeId node) {
    if (timeline.cursor_us() > session.now_us()) return false;  // the moment has passed
    auto change = std::partition_point(changes.begin(), changes.end(), [&](const StateChange& one) {
      return one.step < session.steps();
    });
    for (; change != changes.end() && change->step == session.steps(); ++change) {
      if (change->node == node) return true;
    }
    return false;
  };
  for (NodeId node{0}; node.value < session.node_count(); ++node.value) {
    const std::string state = session.node_state_name(node);
    const bool has_state =
        session.node_condition(node) == Condition::up &&
        (suggestion.when == state || suggestion.when == session.node_name(node) + "." + state);
    if (has_state && (suggestion.strike || has_entered(node))) return node;
  }
  return nobody;
}

}  // namespace

MovePlan::MovePlan(std::vector<PlannedMove> moves, Time now_us)
    : moves_(std::move(moves)), previous_us_(now_us) {}

bool MovePlan::awaits(std::size_t suggestion) const {
  return !moves_.empty() && moves_.front().listed == suggestion;
}

Time MovePlan::next_stop_us(const Timeline& timeline) const {
  if (moves_.empty() || moves_.front().wait_us == 0) return never_us;
  const Time due_us = previous_us_ + moves_.front().wait_us;
  return due_us > timeline.cursor_us() ? due_us : never_us;
}

bool MovePlan::is_due(const Timeline& timeline) const {
  if (moves_.empty() || next_stop_us(timeline) != never_us) return false;
  const Suggestion& next = moves_.front().suggestion;
  return next.when.empty() || awaited_node(timeline, next) != nobody;
}

std::optional<MovePlan::Due> MovePlan::take_due(const Timeline& timeline) {
  if (!is_due(timeline)) return std::nullopt;
  const Suggestion& next = moves_.front().suggestion;
  Due due{next.then, next.for_us};
  if (next.strike) due.inputs.push_back(on_nodes(*next.strike, 0, {awaited_node(timeline, next)}));
  moves_.erase(moves_.begin());
  previous_us_ = timeline.cursor_us();
  return due;
}

PlannedMove listed_move(const Playground& playground, std::size_t index) {
  NETSPLIT_ASSERT(index < playground.suggestions.size());
  return {0, index, playground.suggestions[index]};
}

}  // namespace netsplit
