#include "core/search/check/timed/idle_pollers.h"

#include <algorithm>
#include <optional>

#include "core/run/faults/latency_bound.h"
#include "core/search/check/timed/open_calls.h"

namespace netsplit::check {
namespace {

struct IdleRound {
  Time period_us = 0;  // the longest time from one arrival of the request to the next
  Time timeout_us = 0;
};

class Poller {
 public:
  Poller(const TimedSystem& system, TimedTransition& branch, PendingEvent& request,
         HandlerCache::Tables& tables)
      : system_(system),
        branch_(branch),
        request_(request),
        tables_(tables),
        waiter_(find_waiter(system, branch.state, request.from, request.content.names[0], tables)),
        latency_(system.timetable.links(0).link(request.from, request.node).latency) {}

  void park_if_idle() {
    const std::optional<IdleRound> round = idle_round();
    PendingEvent* timer = round ? timeout() : nullptr;
    if (timer == nullptr || !is_regular(*round, *timer) || !is_isolated(*timer)) return;
    request_.at = timer->at = no_variable;
    request_.parked_us = round->period_us;
    timer->parked_us = round->timeout_us;
    branch_.has_parked = true;
  }

  void wake_unless_idle() {
    // The node's state has lost names only if it had too many, and the search then starts again.
    if (waiter_.state == nullptr || waiter_.index + 1 == waiter_.state->names.size()) return;
    const std::optional<IdleRound> round = idle_round();
    PendingEvent* timer = timeout();
    NETSPLIT_ASSERT(timer != nullptr && timer->parked_us > 0);
    if (round && round->period_us == request_.parked_us && round->timeout_us == timer->parked_us)
      return;
    request_.at = branch_.zone.add(branch_.step.at, 0, request_.parked_us);
    timer->at = branch_.zone.add(request_.at, timer->parked_us - latency_bound(latency_),
                                 timer->parked_us - latency_.base_us);
    request_.parked_us = timer->parked_us = 0;
  }

 private:
  // Whether the pending request and its timeout have the times of any other round. A fault may have
  // delayed the request, and a step that was taken ahead of time may have sent it too far ahead.
  bool is_regular(const IdleRound& round, const PendingEvent& timer) const {
    const Zone& zone = branch_.zone;
    const auto is_far_before = [&](const PendingEvent& other) {
      return other.at != no_variable && zone.bound(request_.at, other.at) > round.period_us;
    };
    return timer.at != no_variable && round.period_us <= system_.options.timed->max_pause_us &&
           zone.bound(timer.at, request_.at) <= round.timeout_us - latency_.base_us &&
           zone.bound(request_.at, timer.at) <= latency_bound(latency_) - round.timeout_us &&
           std::none_of(branch_.state.pending.begin(), branch_.state.pending.end(), is_far_before);
  }

  // Whether the request has no copy, and no other handler can change the poller's fields.
  bool is_isolated(const PendingEvent& timer) const {
    const bool has_fields = !has_bit(system_.plan.stateless, request_.from);
    const auto interferes = [&](const PendingEvent& other) {
      return &other != &request_ && &other != &timer &&
             (other.content.names.contains(request_.content.names[0]) ||
              (has_fields && other.node == request_.from));
    };
    const TimedState& state = branch_.state;
    return std::none_of(state.pending.begin(), state.pending.end(), interferes) &&
           std::none_of(state.inbox.begin(), state.inbox.end(), interferes);
  }

  bool runs_normally(NodeId id) const {
    const TimedNode& node = branch_.state.node(id);
    return node.condition == Condition::up && node.drift_ppm == 0;
  }

  // The only outcome of a handler, with the names that the state gives to its values.
  std::optional<HandlerOutcome> outcome_of(const HandlerCall& call, const NamedValue& state) const {
    TimedNode node = branch_.state.node(call.node);
    node.state = state;
    const HandlerResult& result = system_.handlers.call(call, node, 0, 0, tables_);
    if (!result.is_determined()) return std::nullopt;
    HandlerOutcome outcome = result.outcomes.front();
    LocalNames names(state.names, call.content.names);
    if (!outcome.history.empty() || outcome.downtime_us ||
        !names.extend(outcome.name_count, branch_.state))
      return std::nullopt;
    outcome.state = names.global(outcome.state);
    for (HandlerOutcome::Send& send : outcome.sends) send.content = names.global(send.content);
    std::erase_if(outcome.timers, [&](HandlerOutcome::TimerChange& timer) {
      timer.content = names.global(timer.content);
      return !timer.is_set && state.names.contains(timer.content.names[0]);
    });
    return outcome;
  }

  // Runs the request, its response and the sleep, and compares the result with the present state.
  std::optional<IdleRound> idle_round() const {
    const NodeId part = request_.node;
    const NodeId self = request_.from;
    // The two names are the call and its timeout, so the poller waits for nothing else.
    if (waiter_.state == nullptr || waiter_.state->names.size() != 2) return std::nullopt;
    if (!runs_normally(part) || !runs_normally(self)) return std::nullopt;
    const TimedNode& data = branch_.state.node(part);
    const HandlerOutcome* read = system_.handlers.pure_read(
        {part, Happening::Kind::message, self, request_.content}, data, tables_);
    if (read == nullptr || read->sends.size() != 1 || read->sends[0].to != self)
      return std::nullopt;
    const NamedValue response =
        LocalNames(data.state.names, request_.content.names).global(read->sends[0].content);
    const auto asleep =
        outcome_of({self, Happening::Kind::message, part, response}, *waiter_.state);
    if (!asleep || !asleep->sends.empty() || !sets_one_timer(*asleep)) return std::nullopt;
    const HandlerOutcome::TimerChange& sleep = asleep->timers[0];
    const auto next =
        outcome_of({self, Happening::Kind::timer, nobody, sleep.content}, asleep->state);
    if (!next || next->state.key != waiter_.state->key || next->sends.size() != 1 ||
        next->sends[0].to != part || next->sends[0].content.key != request_.content.key ||
        !sets_one_timer(*next))
      return std::nullopt;
    const Time round_trip_us = 2 * latency_bound(latency_);
    const HandlerOutcome::TimerChange& timeout = next->timers[0];
    if (timeout.low_us != timeout.high_us || timeout.low_us <= round_trip_us) return std::nullopt;
    return IdleRound{round_trip_us + sleep.high_us, timeout.low_us};
  }

  static bool sets_one_timer(const HandlerOutcome& outcome) {
    return outcome.timers.size() == 1 && outcome.timers[0].is_set;
  }

  PendingEvent* timeout() const {
    return find_timer(branch_.state.pending, waiter_.state->names[waiter_.index + 1]);
  }

  const TimedSystem& system_;
  TimedTransition& branch_;
  PendingEvent& request_;
  HandlerCache::Tables& tables_;
  Waiter waiter_;
  Latency latency_;
};

// Whether the step has fired a timer, and its node has this read in flight to a built-in part.
bool is_poll(const TimedSystem& system, const TimedTransition& branch, const PendingEvent& event,
             const HandlerCache::Tables& tables) {
  const TimedStep& step = branch.step;
  return step.event.kind == PendingEvent::Kind::timer && event.from == step.node &&
         event.at != no_variable && !system.options.timed->never_pause.contains(step.node) &&
         has_bit(system.plan.stateless | system.plan.callers, step.node) &&
         has_bit(system.handlers.value(event.content, tables).is_read_at, event.node);
}

}  // namespace

void update_idle_pollers(const TimedSystem& system, TimedTransition& branch,
                         HandlerCache::Tables& tables) {
  TimedState& state = branch.state;
  if (!system.plan.has(Reduction::idle_pollers) || branch.step.kind != TimedStep::Kind::handle ||
      state.faults.total() < system.options.faults_in_total ||
      state.position < system.timetable.entries().size())
    return;
  for (PendingEvent& event : state.pending) {
    if (event.kind != PendingEvent::Kind::message) continue;
    if (event.parked_us > 0) {
      if (event.node == branch.step.node) Poller(system, branch, event, tables).wake_unless_idle();
    } else if (&event == &state.pending.back() && is_poll(system, branch, event, tables)) {
      Poller(system, branch, event, tables).park_if_idle();
    }
  }
}

}  // namespace netsplit::check
