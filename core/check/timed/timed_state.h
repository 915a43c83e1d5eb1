// The states and steps of the timed model. A state does not fix the times of its pending events. It
// has a variable for each, and a zone of the values that the variables can still take together: a
// state class (Berthomieu and Menasche, "An enumerative approach for analyzing time Petri nets",
// 1983). Node states, messages and timers appear as the hashes of their content.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.h"
#include "core/base/ids.h"
#include "core/check/timed/zone.h"
#include "core/run/session.h"

namespace netsplit::check {

struct PendingEvent {
  enum class Kind : std::uint8_t {
    message,
    timer,
    request,  // only in an inbox
    wake,     // the node finishes its work, and takes the next event from its inbox
    resume,   // ends an injected pause
    restart,  // ends an injected crash
    crash,    // the next injected crash, of any node
  };
  Kind kind{};
  NodeId node;
  NodeId from;
  std::uint64_t content = 0;  // of a request: the index of its schedule entry
  Variable at = no_variable;  // no_variable: after the end of the run, or already in an inbox
  // For a message whose sender is still working: how much work remains when the message leaves.
  Time work_after_us = -1;
  bool is_delayed = false;           // on a FIFO link, it can hold back later messages
  bool is_unordered = false;         // the schedule has exempted it from a FIFO link's order
  std::uint32_t instant_causes = 0;  // how many events in a row led to it without any time passing
  // Among the messages that a later schedule entry matches: 1 for the oldest. Otherwise 0.
  std::uint32_t send_order = 0;
  FIELDS(kind, node, from, content, at, work_after_us, is_delayed, is_unordered, instant_causes,
         send_order)
};

struct TimedNode {
  std::uint64_t state = 0;
  Condition condition = Condition::absent;
  bool has_run = false;  // whether its next start is a restart
  std::uint32_t operations = 0;
  std::int64_t drift_ppm = 0;  // at the start of the run
  Time wall_step_us = 0;       // the sum of the injected clock steps
  FIELDS(state, condition, has_run, operations, drift_ppm, wall_step_us)
};

struct InjectedFaults {
  std::uint32_t drops = 0;
  std::uint32_t duplicates = 0;
  std::uint32_t delays = 0;
  std::uint32_t crashes = 0;
  std::uint32_t pauses = 0;
  std::uint32_t clock_steps = 0;
  std::uint32_t drifts = 0;  // nodes whose clocks have another rate than in the scenario
  FIELDS(drops, duplicates, delays, crashes, pauses, clock_steps, drifts)

  std::uint32_t total() const {
    return drops + duplicates + delays + crashes + pauses + clock_steps + drifts;
  }
};

struct TimedState {
  std::vector<TimedNode> nodes;
  std::vector<PendingEvent> pending;  // the messages of one link are in the order of sending
  std::vector<PendingEvent> inbox;    // events that wait for a busy or paused node, oldest first
  std::vector<std::uint32_t> armed;   // schedule entries that wait for a message to act on
  std::uint64_t history = 0;
  std::uint32_t position = 0;  // in the timetable
  std::int32_t started = 0;    // nodes, in order
  bool has_ended = false;
  InjectedFaults faults;
  FIELDS(nodes, pending, inbox, armed, history, position, started, has_ended, faults)

  TimedNode& node(NodeId id) { return nodes[static_cast<std::size_t>(id.value)]; }
  const TimedNode& node(NodeId id) const { return nodes[static_cast<std::size_t>(id.value)]; }
};

// What happened in one transition. Its variables belong to the transition's zone.
struct TimedStep {
  enum class Kind : std::uint8_t {
    internal,  // no handler runs, and no node changes its condition by itself
    start,
    handle,  // the handler of `event` runs
    resume,
    crash,
    restart,
    schedule,  // an entry of the timetable, other than a request
  };
  enum class Fate : std::uint8_t { normal, dropped, duplicate, delayed };
  struct Send {
    NodeId to;
    std::uint64_t content;
    Fate fate;
    Variable departure;  // with departure_us added, the earliest arrival that the link allows
    Time departure_us;
    Variable arrival;                          // before the effect of `armed_entry`
    std::optional<std::uint32_t> armed_entry;  // the schedule entry that waited for this message
  };
  struct TimerStart {
    std::uint64_t content;
    Variable at;
  };

  Kind kind{};
  Variable at = time_zero;
  NodeId node;
  PendingEvent event;  // that arrives or is handled, or the message that a schedule entry acts on
  bool is_on_grid = false;  // the step was pinned to one of several possible times
  bool pauses = false;      // an injected pause begins just before the step
  Time clock_step_us = 0;   // likewise an injected clock step
  std::vector<std::uint32_t> choices;
  std::vector<Send> sends;  // without those that their link always loses
  std::vector<TimerStart> timers;
};

// A state with its zone, and the step that is producing it.
struct TimedTransition {
  TimedState state;
  Zone zone;
  TimedStep step;
};

}  // namespace netsplit::check
