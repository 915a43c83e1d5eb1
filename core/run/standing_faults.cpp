#include "core/run/standing_faults.h"

#include <algorithm>
#include <cstdlib>
#include <initializer_list>
#include <span>

namespace netsplit {
namespace {

bool group_has(const Input& input, std::size_t group, NodeId node) {
  if (group >= input.groups.size()) return false;
  const std::vector<NodeId>& nodes = input.groups[group];
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

// Says who has caused a fault, and whether its end is scheduled.
class FaultSchedule {
 public:
  explicit FaultSchedule(const Session& session) {
    const std::span<const Input> script = session.setup().script;
    const auto applied = static_cast<std::size_t>(session.script_applied());
    past_ = script.first(applied);
    future_ = script.subspan(applied);
  }

  // The user answers for the faults of Chaos too. `nobody` stands for any node.
  bool has_user_caused(std::initializer_list<Action> actions, NodeId node) const {
    return std::any_of(past_.begin(), past_.end(), [&](const Input& input) {
      const bool is_listed =
          std::find(actions.begin(), actions.end(), input.action) != actions.end();
      const bool strikes = is_listed && (node == nobody || group_has(input, 0, node));
      return input.by_hand && (strikes || input.action == Action::chaos);
    });
  }

  bool will_end(Action end, NodeId node) const {
    return std::any_of(future_.begin(), future_.end(), [&](const Input& input) {
      return input.action == end && group_has(input, 0, node);
    });
  }

  bool will_heal(NodeId a, NodeId b) const {
    return std::any_of(future_.begin(), future_.end(), [&](const Input& input) {
      return input.action == Action::heal &&
             (input.groups.empty() || (group_has(input, 0, a) && group_has(input, 1, b)) ||
              (group_has(input, 0, b) && group_has(input, 1, a)));
    });
  }

 private:
  std::span<const Input> past_;
  std::span<const Input> future_;
};

}  // namespace

StandingFaults standing_faults(const Session& session) {
  constexpr Time clock_error_max_us = milliseconds(100);
  constexpr std::int32_t nodes_searched_max = 60;
  const std::int32_t count = std::min(session.node_count(), nodes_searched_max);
  const FaultSchedule schedule(session);
  const bool has_user_cut = schedule.has_user_caused(
      {Action::cut, Action::partition, Action::isolate, Action::cut_random}, nobody);
  StandingFaults faults;
  for (NodeId node{0}; node.value < count; ++node.value) {
    const Condition condition = session.node_condition(node);
    if (condition == Condition::paused || condition == Condition::down) {
      const bool is_paused = condition == Condition::paused;
      (is_paused ? faults.paused : faults.down).push_back(node);
      faults.needs_repair |=
          schedule.has_user_caused({Action::pause, Action::crash, Action::wipe}, node) &&
          !schedule.will_end(is_paused ? Action::resume : Action::restart, node);
    }
    if (std::abs(session.node_excerpt(node, 0).wall_error_us) >= clock_error_max_us) {
      faults.wrong_clocks.push_back(node);
      faults.needs_repair |=
          schedule.has_user_caused({Action::clock_step, Action::clock_drift}, node);
    }
    for (NodeId other{node.value + 1}; other.value < count; ++other.value) {
      const bool is_cut = session.link(node, other) == LinkState::cut ||
                          session.link(other, node) == LinkState::cut;
      if (!is_cut || !session.linked(node, other)) continue;
      ++faults.cut_links;
      faults.needs_repair |= has_user_cut && !schedule.will_heal(node, other);
    }
  }
  return faults;
}

std::vector<Input> repairs_of_standing_faults(const Session& session) {
  const StandingFaults faults = standing_faults(session);
  std::vector<Input> repairs;
  if (faults.cut_links > 0) repairs.emplace_back().action = Action::heal;
  if (!faults.down.empty()) repairs.push_back(on_nodes(Action::restart, 0, faults.down));
  if (!faults.paused.empty()) repairs.push_back(on_nodes(Action::resume, 0, faults.paused));
  for (const NodeId node : faults.wrong_clocks) {
    const NodeView view = session.node_excerpt(node, 0);
    if (view.drift_ppm != 0) repairs.push_back(on_nodes(Action::clock_drift, 0, {node}));
    repairs.push_back(on_nodes(Action::clock_step, 0, {node}));
    repairs.back().duration_us = -view.wall_error_us;
  }
  return repairs;
}

}  // namespace netsplit
