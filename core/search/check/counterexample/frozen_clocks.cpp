#include "core/search/check/counterexample/frozen_clocks.h"

#include <set>
#include <tuple>
#include <vector>

namespace netsplit::check {
namespace {

// The sender, receiver and kind of each pending event. A timer has no sender.
auto pending_event_kinds(const WorldBase& world) {
  std::multiset<std::tuple<NodeId, NodeId, std::size_t>> kinds;
  world.each_message([&](const WorldBase::MessageRecord& message, const void*) {
    kinds.emplace(message.from, message.to, message.label);
  });
  for (NodeId node{0}; node.value < world.topology().node_count(); ++node.value) {
    world.each_timer(node, [&](const WorldBase::TimerRecord& timer, const void*) {
      kinds.emplace(nobody, node, timer.label);
    });
  }
  return kinds;
}

}  // namespace

bool reads_clock_later(const WorldModel& model, const WorldModel::State& state) {
  if (!model.has_read_clock()) return false;
  const auto must_happen = [&](const WorldModel::Transition& act) {
    using Kind = WorldModel::Transition::Kind;
    if (act.kind == Kind::restart) return !model.may_stay_down(act.node);
    return act.kind != Kind::drop && act.kind != Kind::duplicate && act.kind != Kind::crash;
  };
  WorldModel::Memory memory;
  std::vector<WorldModel::State> waiting{state};
  std::set<std::uint64_t> seen;
  bool reads_clock = false;
  while (!waiting.empty() && !reads_clock) {
    const WorldModel::State from = waiting.back();
    waiting.pop_back();
    model.for_each_transition(
        from, memory, must_happen,
        [&](const WorldModel::Transition& act, const WorldModel::State& next) {
          reads_clock = reads_clock || act.step->reads_clock;
          if (seen.insert(next.fingerprint()).second) waiting.push_back(next);
        });
  }
  return reads_clock;
}

bool ends_with_same_events(const CheckedProtocol& protocol, const Setup& replay,
                           const WorldBase& frozen) {
  const std::unique_ptr<Session> run = protocol.session(replay).value();
  while (run->step(nullptr)) {
  }
  return pending_event_kinds(run->current_world()) == pending_event_kinds(frozen);
}

}  // namespace netsplit::check
