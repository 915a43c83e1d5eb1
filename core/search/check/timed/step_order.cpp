#include "core/search/check/timed/step_order.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "core/search/check/timed/invisible_steps.h"
#include "core/search/check/timed/open_calls.h"

namespace netsplit::check {

// A node ranks higher the fewer events can precede its next event. An event that can come first
// only by coinciding with another event then gives way to that event.
void TieOrder::rank_nodes(const TimedTransition& from, std::uint64_t uncoupled_nodes) {
  uncoupled_nodes_ = uncoupled_nodes;
  if (uncoupled_nodes == 0) return;
  ranks_.fill(UINT32_MAX);
  const std::vector<PendingEvent>& pending = from.state.pending;
  for (const PendingEvent& event : pending) {
    if (event.at == no_variable || !has_bit(uncoupled_nodes, event.node)) continue;
    const auto earlier = std::count_if(pending.begin(), pending.end(), [&](const auto& other) {
      return other.at != no_variable && from.zone.bound(event.at, other.at) > 0;
    });
    std::uint32_t& rank = ranks_[static_cast<std::size_t>(event.node.value)];
    rank = std::min(rank, static_cast<std::uint32_t>(earlier));
  }
}

bool TieOrder::gives_way(const TimedTransition& branch, NodeId node, Variable at) const {
  if (uncoupled_nodes_ == 0 || node == nobody) return false;
  const auto rank = [&](NodeId id) {
    return std::pair(ranks_[static_cast<std::size_t>(id.value)], id.value);
  };
  const std::vector<PendingEvent>& pending = branch.state.pending;
  return std::any_of(pending.begin(), pending.end(), [&](const PendingEvent& other) {
    return other.at != no_variable && has_bit(uncoupled_nodes_, other.node) &&
           rank(other.node) < rank(node) && branch.zone.bound(other.at, at) <= 0;
  });
}

bool restarts_quietly(const TimedSystem& system, const TimedNode& crashed, NodeId node,
                      HandlerCache::Tables& tables) {
  if (system.options.never_restart.contains(node)) return true;
  const HandlerResult& restart =
      system.handlers.call({node, Happening::Kind::restart, nobody}, crashed, 0, 0, tables);
  const auto is_quiet = [&](const HandlerOutcome& outcome) {
    return outcome.sends.empty() && outcome.timers.empty() && outcome.history.empty() &&
           outcome.work_us == 0 && !outcome.downtime_us &&
           outcome.operations == crashed.operations && outcome.state.is({crashed.state.key});
  };
  return !restart.reads_clock &&
         std::all_of(restart.outcomes.begin(), restart.outcomes.end(), is_quiet);
}

bool can_postpone_crash(const TimedSystem& system, const TimedState& state, NodeId node,
                        HandlerCache::Tables& tables) {
  if (!system.plan.has(Reduction::postponed_crashes) ||
      system.timetable.addresses(node, state.position))
    return false;
  // A crash during work loses messages, and a crash can make a run go idle before its end.
  for (const PendingEvent& event : state.pending) {
    if (event.node == node && (event.kind == PendingEvent::Kind::wake || event.at == no_variable))
      return false;
  }
  TimedNode crashed = state.node(node);
  crashed.state = system.handlers.state_after_crash(node, crashed.state, tables);
  return (has_bit(system.plan.unread, node) || crashed.state.key == state.node(node).state.key) &&
         restarts_quietly(system, crashed, node, tables);
}

bool is_undisturbed(const TimedSystem& system, const TimedState& state, NodeId node) {
  return has_bit(system.plan.reliable, node) ||
         (system.options.timed->ignores_time && has_bit(system.plan.stateless, node)) ||
         state.faults.total() == system.options.faults_in_total ||
         (state.faults.crashes == system.options.faults.crashes &&
          state.faults.pauses == system.options.timed->pauses);
}

namespace {

// A duplicated or forwarded request can get a second response, which may overtake the first.
bool may_get_other_response(const TimedState& state, const PendingEvent& response,
                            const NamedValue& waiter) {
  const auto has_call = [&](const NamedValue& value) {
    return &value != &waiter && &value != &response.content &&
           value.names.contains(response.content.names[0]);
  };
  const auto in_event = [&](const PendingEvent& event) { return has_call(event.content); };
  const auto in_state = [&](const auto& holder) { return has_call(holder.state); };
  return std::any_of(state.pending.begin(), state.pending.end(), in_event) ||
         std::any_of(state.inbox.begin(), state.inbox.end(), in_event) ||
         std::any_of(state.tasks.begin(), state.tasks.end(), in_state) ||
         std::any_of(state.nodes.begin(), state.nodes.end(), in_state);
}

// Whether nothing but this event can resume the handler that waits for it.
bool is_only_cause(const TimedSystem& system, const TimedState& state, const PendingEvent& event,
                   Variable old_variables, const HandlerCache::Tables& tables) {
  const bool is_stateless = has_bit(system.plan.stateless, event.node);
  if (!is_stateless && system.timetable.addresses(event.node, state.position)) return false;
  const StoredValue& content = system.handlers.value(event.content, tables);
  if (!content.ends_wait) return is_stateless && content.role != CallRole::response;
  const Waiter waiter = find_waiter(system, state, event.node, event.content.names[0], tables);
  if (waiter.state == nullptr) return false;
  // A sleep has only a slot, and a call has a number too.
  const int own_names = event.kind == PendingEvent::Kind::timer ? 1 : 2;
  if (std::popcount(waiter.value->awaited) != own_names) return false;
  if (content.role == CallRole::response && may_get_other_response(state, event, *waiter.state))
    return false;
  return std::none_of(state.pending.begin(), state.pending.end(), [&](const PendingEvent& other) {
    // Without time, the call could as well have timed out before this transition.
    if (system.options.timed->ignores_time && other.at < old_variables &&
        other.kind == PendingEvent::Kind::timer &&
        waiter.state->names.contains(other.content.names[0]))
      return event.at < old_variables && &other != &event;
    return &other != &event && other.node == event.node &&
           (!is_stateless || waiter.state->names.contains(other.content.names[0]));
  });
}

}  // namespace

std::optional<std::size_t> independent_event(const TimedSystem& system,
                                             const TimedTransition& branch, Variable old_variables,
                                             HandlerCache::Tables& tables) {
  constexpr std::uint32_t further_steps_max = 32;
  const ReductionPlan& plan = system.plan;
  const TimedState& state = branch.state;
  if (!plan.has(Reduction::atomic_calls) || branch.further_steps == further_steps_max ||
      state.started < std::ssize(state.nodes))
    return std::nullopt;
  // The fates of a broadcast's messages would merge into so few states that the memory limit could
  // not interrupt their enumeration.
  constexpr std::ptrdiff_t new_events_max = 16;
  const auto is_new = [&](const PendingEvent& event) { return event.at >= old_variables; };
  if (std::count_if(state.pending.begin(), state.pending.end(), is_new) > new_events_max)
    return std::nullopt;
  const Time end_us = system.options.timed->is_endless ? never_us : system.timetable.until_us();
  for (std::size_t i = 0; i < state.pending.size(); ++i) {
    const PendingEvent& event = state.pending[i];
    if (system.options.timed->ignores_time && event.kind == PendingEvent::Kind::restart &&
        restarts_quietly(system, state.node(event.node), event.node, tables))
      return i;
    if (!has_bit(plan.stateless | plan.callers, event.node) || event.from == event.node ||
        state.node(event.node).condition != Condition::up ||
        !is_undisturbed(system, state, event.node) || event.at == no_variable ||
        branch.zone.latest(event.at) > end_us)
      continue;
    if (event.kind == PendingEvent::Kind::wake) return i;
    // A loop that only sleeps would run ever further ahead.
    if (event.kind == PendingEvent::Kind::timer &&
        (event.at < old_variables || branch.step.event.kind == PendingEvent::Kind::timer))
      continue;
    const auto is_queued = [&](const PendingEvent& other) { return other.node == event.node; };
    if (event.has_value() && std::none_of(state.inbox.begin(), state.inbox.end(), is_queued) &&
        is_only_cause(system, state, event, old_variables, tables))
      return i;
  }
  return invisible_event(system, branch, tables);
}

}  // namespace netsplit::check
