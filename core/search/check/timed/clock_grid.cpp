#include "core/search/check/timed/clock_grid.h"

#include <algorithm>

namespace netsplit::check {
namespace {

constexpr std::size_t deadlines_max = 8;  // that are located for one handler call
constexpr Time grid_samples = 8;  // deadlines are sought between this many evenly spaced times

// Both ends, and the two times around each change of `shape_at` that bisection finds.
std::set<Time> deadlines(Time first_us, Time last_us,
                         const std::function<std::uint64_t(Time)>& shape_at) {
  std::set<Time> times{first_us, last_us};
  const Time width_us = (last_us - first_us) / grid_samples + 1;
  for (Time low_us = first_us, end_us = first_us;
       low_us < last_us && times.size() < 2 * deadlines_max + 2;) {
    if (low_us == end_us) end_us = std::min(last_us, end_us + width_us);
    const std::uint64_t shape = shape_at(low_us);
    Time high_us = end_us;
    if (shape_at(high_us) != shape) {
      while (high_us - low_us > 1) {
        const Time middle_us = low_us + (high_us - low_us) / 2;
        (shape_at(middle_us) == shape ? low_us : high_us) = middle_us;
      }
      times.insert({low_us, high_us});
    }
    low_us = high_us;
  }
  return times;
}

}  // namespace

std::set<Time> clock_grid(Time first_us, Time last_us, Time grid_us,
                          const std::function<ClockEffects(Time)>& effects_at) {
  const auto shape_at = [&](Time at_us) { return effects_at(at_us).shape; };
  const auto all_at = [&](Time at_us) { return effects_at(at_us).all; };
  std::set<Time> times = deadlines(first_us, last_us, shape_at);
  // A handler that keeps no timestamp shows its deadlines in its numbers too.
  if (last_us - first_us > 2 && all_at(first_us) == all_at(first_us + 1) &&
      all_at(last_us) == all_at(last_us - 1))
    times.merge(deadlines(first_us, last_us, all_at));
  if (grid_us > 0) {
    for (Time at_us = (first_us / grid_us + 1) * grid_us; at_us < last_us; at_us += grid_us)
      times.insert(at_us);
  }
  return times;
}

}  // namespace netsplit::check
