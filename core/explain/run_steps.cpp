#include "core/explain/run_steps.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace netsplit::explain {
namespace {

using StepKind = RunStep::Kind;

constexpr Time late_latency_factor = 4;  // compared with the fastest message of the run

struct MessageFate {
  bool is_duplicate = false;
  bool is_altered = false;
  bool is_delayed = false;
  bool is_held_up = false;
  bool has_ended = false;
};

std::optional<StepKind> step_kind_of(const Event& event) {
  switch (event.kind) {
    case EventKind::deliver:
      return StepKind::message;
    case EventKind::lost:
      return StepKind::lost;
    case EventKind::timer:
      return StepKind::timer;
    case EventKind::request:
      return StepKind::request;
    case EventKind::start:
      return StepKind::silent;
    case EventKind::pause:
    case EventKind::crash:
    case EventKind::leave:
    case EventKind::disk:
    case EventKind::clock:
      return StepKind::fault;
    case EventKind::resume:
    case EventKind::restart:
    case EventKind::join:
      return StepKind::recovery;
    case EventKind::network:
      return StepKind::network;
    default:
      return std::nullopt;
  }
}

class StepBuilder {
 public:
  StepBuilder(const Trace& trace, EventIndex end, bool is_manual)
      : trace_(trace), end_(end), is_manual_(is_manual) {}

  std::vector<RunStep> build() && {
    for (EventIndex i = trace_.first(); i < end_; ++i) note_fate(trace_[i]);
    for (EventIndex i = trace_.first(); i < end_; ++i) step_of_event_.push_back(add(trace_[i]));
    return std::move(steps_);
  }

 private:
  void note_fate(const Event& event) {
    const auto action = static_cast<Action>(event.label);
    if (event.kind == EventKind::timer) {
      last_timer_[event.node] = last_timer_anywhere_ = event.index;
    } else if (event.kind == EventKind::pause) {
      paused_.insert(event.node);
    } else if (event.kind == EventKind::resume || event.kind == EventKind::crash) {
      paused_.erase(event.node);
    } else if (event.kind == EventKind::tampered) {
      MessageFate& fate = fates_[event.message];
      fate.is_duplicate = fate.is_duplicate || action == Action::duplicate;
      if (action == Action::duplicate) duplicated_.insert(event.cause);
      fate.is_altered = fate.is_altered || action == Action::alter;
      fate.is_delayed = fate.is_delayed || action == Action::delay;
      fate.is_held_up = fate.is_held_up || fate.is_delayed;
    } else if (event.kind == EventKind::wait && event.peer != nobody) {
      if (paused_.contains(event.node)) fates_[event.message].is_held_up = true;
    } else if (event.kind == EventKind::send && is_manual_) {
      fates_[event.message].is_held_up = true;
    } else if (event.kind == EventKind::deliver || event.kind == EventKind::lost) {
      if (const auto fate = fates_.find(event.message); fate != fates_.end())
        fate->second.has_ended = true;
      if (event.kind == EventKind::deliver && latency_us(event) > 0)
        fastest_us_ = std::min(fastest_us_, latency_us(event));
    }
  }

  Time latency_us(const Event& delivery) const {
    return delivery.cause < trace_.first() ? 0 : delivery.at_us - trace_[delivery.cause].at_us;
  }

  MessageFate fate_of(const Event& event) const {
    const auto fate = fates_.find(event.message);
    return fate == fates_.end() ? MessageFate{} : fate->second;
  }

  std::size_t step_of(EventIndex index) const {
    if (index < trace_.first() || index - trace_.first() >= std::ssize(step_of_event_))
      return no_step;
    return step_of_event_[static_cast<std::size_t>(index - trace_.first())];
  }

  std::size_t begin_step(StepKind kind, const Event& event, std::size_t cause) {
    RunStep& step = steps_.emplace_back();
    step.kind = kind;
    step.event = event.index;
    step.cause = cause;
    if (kind != StepKind::lost && kind != StepKind::in_flight && kind != StepKind::network) {
      step.node = event.node;
      latest_[event.node] = steps_.size() - 1;
    }
    return steps_.size() - 1;
  }

  void describe_delivery(RunStep& step, const Event& event) {
    const MessageFate fate = fate_of(event);
    // Whichever copy arrives second is the duplicate.
    step.is_duplicate = step.kind == StepKind::message && duplicated_.contains(event.cause)
                            ? !delivered_.insert(event.cause).second
                            : fate.is_duplicate;
    step.is_altered = fate.is_altered;
    step.is_delayed = fate.is_delayed;
    if (step.kind != StepKind::message || step.cause == no_step) return;
    std::size_t& newest = newest_sender_[{event.peer, event.node}];
    const bool is_slow = !is_manual_ && latency_us(event) / late_latency_factor > fastest_us_;
    step.is_late =
        step.cause < newest || (fate.is_held_up && (is_slow || timer_so_far_ > event.cause));
    newest = std::max(newest, step.cause);
  }

  // The step in which the node sent a message or changed an operation.
  std::size_t owner_of(const Event& event) {
    const auto latest = latest_.find(event.node);
    if (latest != latest_.end() && trace_[steps_[latest->second].event].step == event.step)
      return latest->second;
    return begin_step(event.kind == EventKind::send ? StepKind::silent : StepKind::operation, event,
                      no_step);
  }

  // In manual mode every message is held up, so only a timeout at one of its ends counts.
  bool never_arrives(const Event& send) {
    const MessageFate fate = fate_of(send);
    if (!fate.is_held_up || fate.has_ended) return false;
    const EventIndex timeout = is_manual_ ? std::max(last_timer_[send.node], last_timer_[send.peer])
                                          : last_timer_anywhere_;
    const bool is_overdue = !is_manual_ && (trace_[end_ - 1].at_us - send.at_us) / 2 >= fastest_us_;
    return fate.is_delayed || timeout > send.index || is_overdue;
  }

  std::size_t add(const Event& event) {
    if (event.kind == EventKind::network) {
      const auto action = static_cast<Action>(event.label);
      if (action == Action::heal && !has_cut_ && !trace_.truncated()) return no_step;
      has_cut_ = has_cut_ || action != Action::link;
    }
    if (const std::optional<StepKind> kind = step_kind_of(event)) {
      const std::size_t index = begin_step(*kind, event, step_of(event.cause));
      if (steps_[index].is_message()) describe_delivery(steps_[index], event);
      if (kind == StepKind::timer) timer_so_far_ = event.index;
      return index;
    }
    if (!is_local(event.kind)) return no_step;
    const std::size_t owner = owner_of(event);
    if (event.kind == EventKind::send) {
      steps_[owner].sent.push_back(event.index);
      if (never_arrives(event))
        describe_delivery(steps_[begin_step(StepKind::in_flight, event, owner)], event);
    } else if (steps_[owner].event != event.index &&
               (event.kind == EventKind::complete || steps_[owner].kind != StepKind::request)) {
      steps_[owner].operations.push_back(event.index);
    }
    return owner;
  }

  const Trace& trace_;
  EventIndex end_;
  bool is_manual_;
  bool has_cut_ = false;
  std::map<MessageId, MessageFate> fates_;
  std::set<EventIndex> duplicated_;  // the send events
  std::set<EventIndex> delivered_;   // of those
  std::set<NodeId> paused_;
  std::map<NodeId, EventIndex> last_timer_;  // of the whole trace
  EventIndex last_timer_anywhere_ = no_event;
  EventIndex timer_so_far_ = no_event;
  Time fastest_us_ = never_us;
  std::map<NodeId, std::size_t> latest_;
  std::map<std::pair<NodeId, NodeId>, std::size_t> newest_sender_;  // by link
  std::vector<RunStep> steps_;
  std::vector<std::size_t> step_of_event_;
};

// The step that made the event, which is the last one that begins at its node and not after it.
RunStep* step_with(std::vector<RunStep>& steps, const Trace& trace, EventIndex index) {
  if (index < trace.first() || index >= trace.size()) return nullptr;
  const auto after =
      std::upper_bound(steps.begin(), steps.end(), index,
                       [](EventIndex event, const RunStep& step) { return event < step.event; });
  for (auto step = std::make_reverse_iterator(after); step != steps.rend(); ++step) {
    if (trace[step->event].step != trace[index].step) break;
    if (step->kind != StepKind::in_flight &&
        (step->event == index || step->node == trace[index].node))
      return &*step;
  }
  return nullptr;
}

void mark_evidence(std::vector<RunStep>& steps, const Trace& trace, const PropertyState& violated) {
  std::vector<EventIndex> events = violated.witness.events;
  if (violated.kind == PropertyKind::always && violated.first_step > 0)
    events.push_back(trace.first_after_step(violated.first_step - 1));
  for (const EventIndex event : events) {
    if (RunStep* step = step_with(steps, trace, event)) step->is_evidence = true;
  }
}

// A message that a crash or a cut destroys is a consequence of that fault, and no further one.
bool is_fault(const RunStep& step, const Event& event, const Setup& setup) {
  if (step.is_message()) {
    const bool is_dropped = event.loss == LossReason::dropped || event.loss == LossReason::network;
    return is_dropped || step.is_delayed || step.is_duplicate || step.is_altered;
  }
  const auto action = static_cast<Action>(event.label);
  switch (event.kind) {
    case EventKind::pause:
      return true;
    case EventKind::crash:
      return !is_crash_by_failure(event);
    case EventKind::disk:
      return action == Action::wipe || action == Action::crash;
    case EventKind::clock:
      return action != Action::clock_ntp;
    case EventKind::network:
      if (action != Action::link) return action != Action::heal;
      return link_entry_of(setup, event) == nullptr ||
             link_entry_of(setup, event)->link != setup.network.link;
    default:
      return false;
  }
}

}  // namespace

std::vector<RunStep> steps_of(const Trace& trace, EventIndex end, const Setup& setup) {
  std::vector<RunStep> steps = StepBuilder(trace, end, setup.manual).build();
  for (RunStep& step : steps) step.is_fault = is_fault(step, trace[step.event], setup);
  return steps;
}

const Input* link_entry_of(const Setup& setup, const Event& event) {
  const auto entry = std::find_if(
      setup.script.rbegin(), setup.script.rend(),
      [&](const Input& one) { return one.action == Action::link && one.at_us == event.at_us; });
  return entry == setup.script.rend() ? nullptr : &*entry;
}

void mark_causes(std::vector<RunStep>& steps, const Trace& trace, const PropertyState* violated) {
  if (violated != nullptr) mark_evidence(steps, trace, *violated);
  // A liveness property is violated by what did not happen, so it has no causal past.
  const bool is_everything = violated == nullptr || violated->kind != PropertyKind::always ||
                             violated->witness.nodes.empty() || steps.size() <= short_run_steps_max;
  std::set<NodeId> needed;
  if (!is_everything) needed.insert(violated->witness.nodes.begin(), violated->witness.nodes.end());
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    step->is_cause =
        step->is_cause || is_everything || step->is_evidence || needed.contains(step->node);
    if (!step->is_cause) continue;
    if (step->node != nobody) needed.insert(step->node);
    if (step->cause != no_step) steps[step->cause].is_cause = true;
  }
  // Faults and missing messages act by preventing steps, which the causal order does not show. A
  // property may also read the later state of any node that was involved.
  for (RunStep& step : steps) {
    const bool is_missing = step.is_message() && step.kind != StepKind::message;
    step.is_cause = step.is_cause || step.is_injected() || needed.contains(step.node) ||
                    (is_missing && (step.cause == no_step || steps[step.cause].is_cause));
  }
  // What the violating step sends comes too late to matter.
  if (violated == nullptr || violated->kind != PropertyKind::always) return;
  while (!steps.empty() && steps.back().kind == StepKind::lost && !steps.back().is_evidence &&
         steps.back().cause != no_step && steps[steps.back().cause].is_evidence)
    steps.pop_back();
}

}  // namespace netsplit::explain
