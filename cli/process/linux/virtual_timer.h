// A one-shot or periodic timer in virtual time: the arithmetic that timerfd, setitimer and
// timer_settime share.
#pragma once

#include <cstdint>

namespace netsplit::process {

inline constexpr std::int64_t no_deadline = INT64_MAX;

// A reading of a node's clocks.
struct Instant {
  std::int64_t monotonic_ns = 0;
  std::int64_t wall_offset_ns = 0;  // the wall clock minus the monotonic clock
};

struct TimerSetting {
  std::int64_t interval_ns = 0;  // 0 for a timer that expires once
  std::int64_t value_ns = 0;     // 0 for a timer that is disarmed
};

class VirtualTimer {
 public:
  // What a setting's value counts from. Only a timer on the wall clock follows that clock's jumps.
  enum class Origin : std::uint8_t { now, monotonic_clock, wall_clock };

  void set(TimerSetting setting, Origin origin, Instant now) {
    interval_ns_ = setting.interval_ns;
    on_wall_clock_ = origin == Origin::wall_clock;
    due_ns_ = setting.value_ns + (origin == Origin::now ? now.monotonic_ns : 0);
    if (setting.value_ns == 0) due_ns_ = no_deadline;
  }

  // The time until the next expiration.
  TimerSetting get(Instant now) const {
    VirtualTimer next = *this;
    next.take_expirations(now);
    if (next.due_ns_ == no_deadline) return {interval_ns_, 0};
    return {interval_ns_, next.deadline_ns(now) - now.monotonic_ns};
  }

  // The monotonic time of the first expiration that has not been taken.
  std::int64_t deadline_ns(Instant now) const {
    return on_wall_clock_ && due_ns_ != no_deadline ? due_ns_ - now.wall_offset_ns : due_ns_;
  }

  // Counts the expirations since the last call.
  std::int64_t take_expirations(Instant now) {
    if (deadline_ns(now) > now.monotonic_ns) return 0;
    if (interval_ns_ == 0) {
      due_ns_ = no_deadline;
      return 1;
    }
    const std::int64_t count = (now.monotonic_ns - deadline_ns(now)) / interval_ns_ + 1;
    due_ns_ += count * interval_ns_;
    return count;
  }

 private:
  std::int64_t due_ns_ = no_deadline;
  std::int64_t interval_ns_ = 0;
  bool on_wall_clock_ = false;
};

}  // namespace netsplit::process
