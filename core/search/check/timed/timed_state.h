// The states and steps of the timed model. A state does not fix the times of its pending events. It
// has a variable for each, and a zone of the values that the variables can still take together: a
// state class (Berthomieu and Menasche, "An enumerative approach for analyzing time Petri nets",
// 1983). Node states, messages and timers appear as the hashes of their templates, with names for
// the calls that they mention (value_template.h).
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/assert.h"
#include "core/base/fields.h"
#include "core/base/ids.h"
#include "core/run/session.h"
#include "core/search/check/timed/zone.h"
#include "core/sim/world_base.h"

namespace netsplit::check {

// A name stands for a call, a timer's slot or a transaction. It is unique in its state, and not 0.
using Name = std::uint8_t;

// The names that a value mentions, in the order of their first mention.
struct Names {
  static constexpr std::size_t capacity = 16;
  std::uint64_t low = 0;
  std::uint64_t high = 0;
  FIELDS(low, high)

  std::size_t size() const {
    return static_cast<std::size_t>(high != 0 ? 16 - std::countl_zero(high) / 8
                                              : 8 - std::countl_zero(low) / 8);
  }
  Name operator[](std::size_t i) const {
    return static_cast<Name>((i < 8 ? low : high) >> i % 8 * 8);
  }
  void push_back(Name name) {
    const std::size_t i = size();
    NETSPLIT_ASSERT(name != 0 && i < capacity);
    (i < 8 ? low : high) |= std::uint64_t{name} << i % 8 * 8;
  }
  template <class Visit>
  void for_each(Visit visit) const {
    for (std::uint64_t rest = low; rest != 0; rest >>= 8) visit(static_cast<Name>(rest));
    for (std::uint64_t rest = high; rest != 0; rest >>= 8) visit(static_cast<Name>(rest));
  }
  // size() if the name is missing.
  std::size_t index_of(Name name) const {
    const std::size_t count = size();
    std::size_t i = 0;
    while (i < count && (*this)[i] != name) ++i;
    return i;
  }
  bool contains(Name name) const { return index_of(name) < size(); }
};

struct NamedValue {
  std::uint64_t key = 0;  // of its template
  Names names = {};
  FIELDS(key, names)

  bool is(const NamedValue& other) const { return key == other.key && has_names_of(other); }
  bool has_names_of(const NamedValue& other) const {
    return names.low == other.names.low && names.high == other.names.high;
  }
};

struct PendingEvent {
  enum class Kind : std::uint8_t {
    message,
    timer,
    request,  // only in an inbox
    wake,     // the node finishes its work, and takes the next event from its inbox
    resume,   // ends an injected pause
    restart,  // ends an injected crash, or one by an unhandled failure
    crash,    // the next injected crash, of any node
  };
  Kind kind{};
  NodeId node;
  NodeId from;
  NamedValue content;         // the key of a request is the index of its schedule entry
  Variable at = no_variable;  // no_variable: after the end of the run, parked, or in an inbox
  // For a message whose sender is still working: how much work remains when the message leaves.
  Time work_after_us = -1;
  bool is_delayed = false;           // on a FIFO link, it can hold back later messages
  bool is_unordered = false;         // the schedule has exempted it from a FIFO link's order
  std::uint32_t instant_causes = 0;  // how many events in a row led to it without any time passing
  // Among the messages that a later schedule entry matches: 1 for the oldest. Otherwise 0.
  std::uint32_t send_order = 0;
  // Positive if the event is parked (idle_pollers.h): the poller's period, or the timeout's length.
  Time parked_us = 0;
  FIELDS(kind, node, from, content, at, work_after_us, is_delayed, is_unordered, instant_causes,
         send_order, parked_us)

  bool has_value() const { return kind == Kind::message || kind == Kind::timer; }
};

struct TimedNode {
  NamedValue state;
  Condition condition = Condition::absent;
  bool has_run = false;     // whether its next start is a restart
  bool has_failed = false;  // it is down because of an unhandled failure
  std::uint32_t operations = 0;
  std::int64_t drift_ppm = 0;  // at the start of the run
  Time wall_step_us = 0;       // the sum of the injected clock steps
  FIELDS(state, condition, has_run, has_failed, operations, drift_ppm, wall_step_us)
};

// An async handler in progress on a stateless node: the node's state if nothing else ran there.
struct Task {
  NodeId node;
  NamedValue state;
  FIELDS(node, state)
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
  std::vector<Task> tasks;
  std::vector<PendingEvent> pending;  // the messages of one link are in the order of sending
  std::vector<PendingEvent> inbox;    // events that wait for a busy or paused node, oldest first
  std::vector<std::uint32_t> armed;   // schedule entries that wait for a message to act on
  std::uint64_t history = 0;
  std::uint32_t position = 0;  // in the timetable
  std::int32_t started = 0;    // nodes, in order
  bool has_ended = false;
  InjectedFaults faults;
  FIELDS(nodes, tasks, pending, inbox, armed, history, position, started, has_ended, faults)

  // Whether nothing can happen any more, apart from the schedule, a crash and idle polling.
  bool is_quiescent() const {
    return std::all_of(pending.begin(), pending.end(), [](const PendingEvent& event) {
      return event.kind == PendingEvent::Kind::crash || event.parked_us > 0;
    });
  }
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
    NamedValue content;
    std::size_t effect;  // its place among the handler's messages
    Fate fate;
    Variable departure;  // with departure_us added, the earliest arrival that the link allows
    Time departure_us;
    Variable arrival;                          // before the effect of `armed_entry`
    std::optional<std::uint32_t> armed_entry;  // the schedule entry that waited for this message
  };
  struct TimerStart {
    NamedValue content;
    std::size_t effect;  // its place among the handler's changes to timers
    Variable at;
  };

  Kind kind{};
  Variable at = time_zero;
  NodeId node;
  PendingEvent event;  // that arrives or is handled, or the message that a schedule entry acts on
  bool is_on_grid = false;  // the step was pinned to one of several possible times
  bool pauses = false;      // an injected pause begins just before the step
  Time clock_step_us = 0;   // likewise an injected clock step
  // The remaining members are filled in only if the zone logs its constraints.
  std::optional<Happening::Kind> handler;
  std::vector<std::uint32_t> choices;
  std::vector<Send> sends;  // without those that their link always loses
  std::vector<TimerStart> timers;
};

// A state with its zone, and the step that is producing it.
struct TimedTransition {
  TimedState state;
  Zone zone;
  TimedStep step;
  // A transition can continue with further steps (step_order.h). Only a logged one keeps them all.
  std::uint32_t further_steps = 0;
  std::vector<TimedStep> earlier_steps;
  // A scheduled fault overlaps more injected ones than the bounds allow, so this is no run.
  bool exceeds_bounds = false;
  bool has_parked = false;  // one of its steps has parked an idle poller
  Variable first_after_timer =
      INT32_MAX;  // the zone's size when a further step first fired a timer
};

}  // namespace netsplit::check
