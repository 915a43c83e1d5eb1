// The times at which the timed check runs a handler that reads a clock.
#pragma once

#include <cstdint>
#include <functional>
#include <set>

#include "core/base/time.h"

namespace netsplit::check {

// Two hashes of what a handler does at some time.
struct ClockEffects {
  std::uint64_t shape;  // without numbers, which may be timestamps
  std::uint64_t all;
};

// Both ends of the range, the multiples of `grid_us` if it is positive, and the times just before
// and at each deadline. A deadline is a time at which the handler's effects change.
std::set<Time> clock_grid(Time first_us, Time last_us, Time grid_us,
                          const std::function<ClockEffects(Time)>& effects_at);

}  // namespace netsplit::check
