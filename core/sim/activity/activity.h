// Measures the time scales of a scenario by simulating it. The searches size their fault and
// recovery phases from these measurements, so a timeout counts whether it is a parameter or a
// literal, and a parameter that nothing uses does not count.
#pragma once

#include <cstdint>
#include <functional>

#include "core/run/session.h"

namespace netsplit::check {

// No search simulates beyond this time, at which the arithmetic of drifting clocks is still exact.
inline constexpr Time search_end_max_us = time_max_us / 1'000;
// No injected fault lasts longer than this, which exceeds the common expiry time of one day.
inline constexpr Time fault_length_max_us = hours(48);

struct Activity {
  Time begin_us = 0;  // nothing but the start of the nodes happens earlier
  Time end_us = 0;    // when the scenario's own run goes idle; if it never does, the scenario's end
  bool goes_idle = false;
  bool is_fruitless = false;  // it goes idle, and its clients have made operations that all failed
  // The longest timer, including those that only a lost message or a restart sets.
  Time longest_wait_us = 0;
  // The longest timer that every run can afford to wait for. It is shorter than longest_wait_us if
  // a fast loop runs beside a long timer.
  Time near_wait_us = 0;
  // How much time one step covers while the nodes keep retrying; never_us if they always give up.
  Time us_per_step = never_us;
  std::uint64_t steps = 0;  // that the measurement took

  // How long an outage can be if simulating it may take about this many steps.
  Time affordable_us(std::int64_t step_count) const;
};

// `initial` is at the beginning of its run. If `should_stop` returns true, the result is
// incomplete.
Activity measure_activity(const Session& initial, const std::function<bool()>& should_stop = {});

// The scenario's end, or a later time if its own run still has work of a new kind pending then.
Time end_of_pending_work_us(const Session& initial);

}  // namespace netsplit::check
