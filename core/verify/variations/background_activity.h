// Finds out when a scenario is busy by itself, and which steps its requests add to that.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/search/explorer/search_control.h"
#include "core/search/fuzz/script_coverage.h"
#include "core/sim/activity/activity.h"

namespace netsplit {

// A case ends before this time, which leaves room for the faults and the recovery of its runs.
inline constexpr Time start_time_max_us = check::search_end_max_us * 3 / 4;

// The latest time that a run reaches in about this many steps, and at which a case may still begin.
Time reachable_us(const check::Activity& activity, std::int64_t steps);

// A time at which something happens that no call starts.
struct Deadline {
  std::vector<Time> steps_us;  // at which the work that it starts may take a step
  NodeId node = nobody;        // of its timer, if it has one
  Time length_us = 0;          // of that timer
  bool is_stored = false;      // the code compares it with a clock, and sets no timer
  bool is_scheduled = false;   // it is an entry of the schedule, or the start of the nodes
};

// What the work does depends on the data, so its steps allow for any chain of messages.
Deadline deadline_at(Time begin_us, const Setup& setup, NodeId node = nobody, Time length_us = 0);

struct BackgroundActivity {
  // The first rounds of each periodic task or timer, the later rounds that do something new, and
  // each entry of the schedule. Rare rounds come first, and then the longest timers.
  std::vector<Deadline> deadlines;
  Time unreached_timer_us = 0;  // the length of a timer that fires only after too many steps
};

// `initial` is at the beginning of its run, and `setup` replaces its setup.
BackgroundActivity background_activity(const Session& initial, const Setup& setup,
                                       const check::Activity& activity,
                                       const SearchControl& control);

// When the run of `initial` sends each kind of message for the first time, if it has no end.
std::set<Time> new_message_times_us(const Session& initial, const SearchControl& control);

struct StepWindow {
  Time end_us = 0;
  std::uint64_t steps_max = 2'000;
};

// The times of the next steps of `run` if it continues with `setup`. Their code is added to
// `reached`, unless that is null.
std::set<Time> step_times_us(const Session& run, Setup setup, StepWindow window,
                             const SearchControl& control, fuzz::ScriptCoverage* reached = nullptr);

// The times of the first steps that `run` takes with `setup`, but not with `background`.
std::vector<Time> steps_beyond_us(const Session& run, const Setup& setup, const Setup& background,
                                  StepWindow window, const SearchControl& control);

}  // namespace netsplit
