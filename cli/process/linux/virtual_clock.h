// The clock of a traced process. Programs read the time through the vDSO, a small library that the
// kernel maps into every process, so a read is no system call and cannot be intercepted. A traced
// process gets a replacement vDSO instead, whose clock_gettime reads a page that the tracer writes.
//
// Every read advances the clock by one microsecond. Two reads therefore differ, and a loop that
// waits for a certain time ends.
#pragma once

#include "cli/process/linux/tracer.h"

namespace netsplit::process {

inline constexpr std::int64_t ns_per_second = 1'000'000'000;
// Longer times are as good as infinite. The sum of two shorter ones does not overflow.
inline constexpr std::int64_t seconds_max = 4'000'000'000;

// Whether the clock with this id shows the time since 1970. All others show the monotonic time.
bool is_wall_clock(clockid_t clock);

class VirtualClock {
 public:
  // Maps the replacement vDSO, and returns its address or 0.
  // Requires: the thread is stopped at the end of execve.
  Address install(Tracer& tracer, pid_t tid);
  bool is_installed() const { return data_ != 0; }

  // The monotonic clock shows at least `floor_ns`, and the wall clock is `wall_ns` ahead of it.
  void set(pid_t tid, std::int64_t floor_ns, std::int64_t wall_ns);
  // The monotonic time. peek() does not advance the clock.
  std::int64_t peek(pid_t tid) const;
  std::int64_t read(pid_t tid) const;
  // What to add to the monotonic time to get the time of the clock with this id.
  std::int64_t offset_of(std::uint64_t clock_id) const;

  // 256 writable bytes, for the arguments of rewritten system calls.
  Address scratch() const { return data_ + 256; }
  // 256 bytes that hold zeros, such as a timeout of zero.
  Address zeros() const { return data_ + 512; }

 private:
  Address data_ = 0;  // three integers: floor_ns_, wall_ns_ and the last time that was read
  std::int64_t floor_ns_ = 0;
  std::int64_t wall_ns_ = 0;
};

}  // namespace netsplit::process
