#include "core/search/check/timed/invisible_steps.h"

#include <algorithm>
#include <bit>
#include <cstdint>

namespace netsplit::check {
namespace {

// A set of pending events, with a bit for each.
using EventSet = std::uint64_t;
constexpr std::size_t event_set_capacity = 64;

// Runs the handlers of the events that can reach one node at the same instant, in every order.
class SimultaneousSteps {
 public:
  SimultaneousSteps(const TimedSystem& system, const TimedState& state, const PendingEvent& event,
                    HandlerCache::Tables& tables)
      : system_(system), state_(state), event_(event), tables_(tables) {}

  // A step with several outcomes would multiply the transition before any states could merge.
  bool has_one_outcome() const {
    return result_of(event_, state_.node(event_.node)).is_determined();
  }

  // Whether the event changes nothing and sends the same messages, whichever rivals precede it.
  bool is_read_only(EventSet rivals) {
    const TimedNode& node = state_.node(event_.node);
    responses_ = responses_of_read(node);
    return responses_ && is_read_only_after(node, rivals);
  }

 private:
  static HandlerCall call_of(const PendingEvent& event) {
    const bool is_timer = event.kind == PendingEvent::Kind::timer;
    const Happening::Kind kind = is_timer ? Happening::Kind::timer : Happening::Kind::message;
    return {event.node, kind, event.from, event.content};
  }

  const HandlerResult& result_of(const PendingEvent& event, const TimedNode& node) const {
    return system_.handlers.call(call_of(event), node, 0, 0, tables_);
  }

  // Whether the outcome adds an event to this instant, or may cancel the timer of a rival.
  bool changes_instant(const HandlerOutcome& outcome, EventSet rivals) const {
    bool has_timer = false;
    for (; rivals != 0; rivals &= rivals - 1)
      has_timer = has_timer || first_of(rivals).kind == PendingEvent::Kind::timer;
    return std::any_of(outcome.sends.begin(), outcome.sends.end(),
                       [&](const HandlerOutcome::Send& send) { return send.to == event_.node; }) ||
           std::any_of(outcome.timers.begin(), outcome.timers.end(), [&](const auto& timer) {
             return has_timer || (timer.is_set && timer.low_us == 0);
           });
  }

  // A hash of the messages that the event's handler sends, or nothing if it does anything else.
  std::optional<std::uint64_t> responses_of_read(const TimedNode& node) const {
    const HandlerOutcome* read = system_.handlers.pure_read(call_of(event_), node, tables_);
    if (read == nullptr || changes_instant(*read, 0)) return std::nullopt;
    const LocalNames names(node.state.names, event_.content.names);
    Hasher hasher;
    for (const HandlerOutcome::Send& send : read->sends) {
      encode(hasher, send.to);
      write_fields(hasher, names.global(send.content));
    }
    return hasher.digest();
  }

  bool is_read_only_after(const TimedNode& node, EventSet rivals) {
    for (EventSet rest = rivals; rest != 0; rest &= rest - 1) {
      const PendingEvent& rival = first_of(rest);
      const EventSet others = rivals & ~(EventSet{1} << std::countr_zero(rest));
      const HandlerResult& result = result_of(rival, node);
      if (result.reads_clock) return false;
      for (const HandlerOutcome& outcome : result.outcomes) {
        LocalNames names(node.state.names, rival.content.names);
        if (changes_instant(outcome, others) || !names.extend(outcome.name_count, state_))
          return false;
        TimedNode next = node;
        next.state = names.global(outcome.state);
        next.operations = outcome.operations;
        if (next.state.is(node.state) && next.operations == node.operations) continue;
        if (--states_left_ < 0 || responses_of_read(next) != responses_ ||
            !is_read_only_after(next, others))
          return false;
      }
    }
    return true;
  }

  const PendingEvent& first_of(EventSet events) const {
    return state_.pending[static_cast<std::size_t>(std::countr_zero(events))];
  }

  const TimedSystem& system_;
  const TimedState& state_;
  const PendingEvent& event_;
  HandlerCache::Tables& tables_;
  std::optional<std::uint64_t> responses_;
  int states_left_ = 40;  // after that, trying the orders costs more than it saves
};

// The other events that can reach the event's node at the same instant. Returns nothing if any
// event can come earlier, or if one of those others is no message or timer.
std::optional<EventSet> rivals_of(const TimedTransition& branch, const PendingEvent& event) {
  EventSet rivals = 0;
  const std::vector<PendingEvent>& pending = branch.state.pending;
  for (std::size_t i = 0; i < pending.size(); ++i) {
    const PendingEvent& other = pending[i];
    if (&other == &event || other.at == no_variable) continue;
    const Time lateness_us = branch.zone.bound(event.at, other.at);
    if (lateness_us > 0) return std::nullopt;
    if (other.node != event.node || lateness_us < 0) continue;
    if (!other.has_value()) return std::nullopt;
    rivals |= EventSet{1} << i;
  }
  return rivals;
}

// The latest time at which an event is certain to precede the rest of the schedule and the end.
Time latest_time_us(const TimedSystem& system, const TimedState& state) {
  const auto& entries = system.timetable.entries();
  if (state.position < entries.size()) return entries[state.position].input.at_us - 1;
  return system.options.timed->is_endless ? never_us : system.timetable.until_us();
}

}  // namespace

std::optional<std::size_t> invisible_event(const TimedSystem& system, const TimedTransition& branch,
                                           HandlerCache::Tables& tables) {
  const ReductionPlan& plan = system.plan;
  const TimedState& state = branch.state;
  if (!plan.has(Reduction::invisible_steps) || state.pending.size() > event_set_capacity ||
      state.faults.total() < system.options.faults_in_total)
    return std::nullopt;
  const bool ignores_rivals = (plan.reductions.forced & Reduction::invisible_steps) != 0;
  for (std::size_t i = 0; i < state.pending.size(); ++i) {
    const PendingEvent& event = state.pending[i];
    // Stopping at the events that follow a timer ends each round of a polling loop in one place.
    if (!event.has_value() || event.at == no_variable || event.at >= branch.first_after_timer ||
        has_bit(plan.stateless, event.node) || state.node(event.node).condition != Condition::up ||
        branch.zone.latest(event.at) > latest_time_us(system, state))
      continue;
    const std::optional<EventSet> rivals = ignores_rivals ? 0 : rivals_of(branch, event);
    if (!rivals) continue;
    SimultaneousSteps steps(system, state, event, tables);
    if (*rivals == 0 && has_bit(plan.unread, event.node)
            ? steps.has_one_outcome()
            : event.kind == PendingEvent::Kind::message && steps.is_read_only(*rivals))
      return i;
  }
  return std::nullopt;
}

}  // namespace netsplit::check
