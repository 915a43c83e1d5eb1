// The steps without a fault between the states of an endless timed search. A run has only finitely
// many faults, so a run that never goes idle ends up in a cycle of these steps.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/search/check/timed/timed_state.h"

namespace netsplit::check {

class RunGraph {
 public:
  // `after` has the target's state, but still the step's zone. `kept` has the variables of that
  // zone that become the target's variables.
  void add_step(std::uint64_t source, const TimedState& before, std::uint64_t target,
                const TimedTransition& after, std::span<const Variable> kept);
  // The runs from `source` continue as runs from the state that covers it.
  void add_cover(std::uint64_t source, std::uint64_t target);
  void absorb(RunGraph& other);
  std::int64_t bytes_held() const;

  // Includes every state that a run can visit again and again, in the order of their expansion.
  // Zone inclusion also closes cycles that only wait for a pending event, as a poller does during
  // a long delay. Those are left out, because time passes and the event happens.
  std::vector<std::uint64_t> recurrent_states() const;

 private:
  struct Edge {
    std::uint64_t source;
    std::uint64_t target;
    // Four bits for each of the target's first variables: its number in the source, or 0 if its
    // event is new or need never happen.
    std::uint64_t origins;
  };
  std::vector<Edge> edges_;  // those of one source are adjacent
};

}  // namespace netsplit::check
