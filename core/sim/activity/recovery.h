// Decides whether a run that ends without satisfying a liveness property is stuck or only slow.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>

#include "core/run/session.h"

namespace netsplit::check {

enum class Recovery : std::uint8_t {
  recovered,       // the property holds at a later time
  stalled,         // the run went idle, or stayed busy for long, without satisfying the property
  failed,          // a script's handler has failed, so the run says nothing about the protocol
  too_many_steps,  // a timer was still pending when the steps ran out
  too_late,        // a timer is pending beyond the time that a search can simulate
  interrupted,     // the caller's time has run out
};

// The least number of further steps after which a busy run counts as stalled. A protocol may count
// ticks or read a clock, so the pending timers alone do not show how long it is going to wait.
enum class Patience : std::uint32_t { shrinking = 200, sweep = 2'000, verdict = 30'000 };

// Continues the run without further faults. A busy run has stalled once the patience has run out
// and it has gone through several rounds. A round lasts until everything that was pending at its
// beginning has been due, so the wait grows with the run's own timeouts and backoff.
// If a script only repeats itself, a copy of the run skips ahead to forecast the result. `run`
// itself stays an ordinary run, so it may be left before the time at which it recovers.
// Requires: the run has ended, and violates the liveness property with this index.
Recovery await_recovery(Session& run, std::size_t property, Patience patience,
                        const std::function<bool()>& should_stop = {});

enum class RunOutcome : std::uint8_t {
  satisfied,
  violated,
  undecided,   // a limit on the steps or an error in a handler has prevented a verdict
  unfinished,  // the caller's time has run out, or the run waits for too long
};

// Continues the run to its end, or to the violation if the property is a safety property. Returns
// false if it was stopped.
bool run_to_verdict(Session& run, std::size_t property, const std::function<bool()>& should_stop);

// Every search, replay and shrinker asks this function whether a run violates a property. It
// finishes the run, and continues it while a liveness property may still become true. An outcome
// with less than the full patience is provisional.
RunOutcome judge_run(Session& run, std::size_t property, const std::function<bool()>& should_stop,
                     Patience patience = Patience::verdict);

// The index of the property. Requires: the run has it.
std::size_t place_of_property(const Session& run, std::string_view name);

// When everything that is pending now has been due.
Time end_of_round_us(const Session& run);

}  // namespace netsplit::check
