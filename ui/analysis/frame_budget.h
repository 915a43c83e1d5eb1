// Limits the time that a loop may take in one frame. The loop continues in the next frame.
#pragma once

#include <chrono>
#include <cstdint>

namespace netsplit::ui {

class FrameBudget {
 public:
  using Duration = std::chrono::nanoseconds;
  static Duration real_time(std::uint64_t /*steps*/) {
    return std::chrono::steady_clock::now().time_since_epoch();
  }
  // The host sets the clock: `real_time` on a screen, and a count of the steps in tests. The
  // default clock never advances, because a picture has no next frame.
  static inline Duration (*clock)(std::uint64_t steps) = [](std::uint64_t) { return Duration(); };

  explicit FrameBudget(int limit_ms) : deadline_(clock(0) + std::chrono::milliseconds(limit_ms)) {}
  // `steps` is about how many steps the loop has simulated since it last asked.
  [[nodiscard]] bool has_time_after(std::uint64_t steps) const { return clock(steps) < deadline_; }

 private:
  Duration deadline_;
};

}  // namespace netsplit::ui
