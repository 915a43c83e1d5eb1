// Detects that a run only repeats itself, as a polling loop does, and skips the repetitions.
//
// A step is new if its node has not run that handler with that number of pending timers before, or
// if it leads to a new state. States are compared while no message of a loop is in flight, without
// times, call numbers and the serial numbers of parts. The timers and messages that were created
// after the last new step belong to the loops, and the run is waiting for all others. A slow loop
// beside a fast loop is therefore waited for once, and then skipped together with the fast loop.
#pragma once

#include <cstdint>
#include <set>

#include "core/run/session.h"

namespace netsplit::check {

// Follows one run from any step on. Copy it together with the session.
class Repetition {
 public:
  // Call this after every step. Returns whether the run is repeating itself, which is never the
  // case while more events are due at the current time.
  bool observe(const Session& run);

  // Whether the states repeat too. Otherwise only the handlers repeat: a loop counts, reads a clock
  // or makes random choices, and so may behave differently later.
  bool is_exact() const { return is_exact_; }

  // The time of the next timer, message or schedule entry that belongs to no loop, or never_us.
  Time next_change_us(const Session& run) const;

  // Whether the run repeats exactly and waits for nothing, so that a search can end it.
  bool repeats_forever(const Session& run) const {
    return repeats_ && is_exact_ && next_change_us(run) == never_us;
  }

  // Postpones the loops until `to_us`. Afterwards the run only predicts what the ordinary run of
  // its setup does, so a violation must be replayed before it is reported.
  // Requires: observe() has just returned true, and run.now_us() <= to_us <= next_change_us(run).
  void skip_to(Session& run, Time to_us);

 private:
  void note_new_step(const Session& run);

  std::set<std::uint64_t> known_steps_;
  std::set<std::uint64_t> known_states_;
  std::int64_t entries_applied_ = -1;
  bool has_generators_ = false;
  EventIndex first_loop_event_ = 0;     // the first event after the last new step
  EventIndex first_routine_event_ = 0;  // the same, but ignoring new states
  std::uint64_t new_states_ = 0;        // since first_routine_event_
  std::uint64_t repeated_steps_ = 0;    // since the last new step or skip
  std::uint64_t steps_in_flight_ = 0;   // for which the loops have had messages in flight
  bool is_exact_ = false;
  bool repeats_ = false;
};

// Whether a handler of a script has read a clock in this run.
bool has_read_clock(const Session& run);

}  // namespace netsplit::check
