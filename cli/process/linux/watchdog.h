// Detects a node that will never give control back. The watchdog measures the node's CPU time and
// looks at its state, so a busy machine does not set it off.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

namespace netsplit::process {

class Watchdog {
 public:
  // The node gets control, and may compute for this long.
  void reset(std::int64_t limit_s) { *this = Watchdog(), limit_s_ = limit_s; }
  void note_stop() { asleep_ticks_ = 0, ++stops_; }
  void note_fork(pid_t child) { children_.push_back(child); }

  // The node's failure, if it has forked or stopped too often. The samples of CPU time miss a loop
  // whose work is spread over several processes.
  std::string check_counts() const;

  // The node's failure, if the processes that it starts pile up. In real time, nothing would stop
  // such a program from exhausting the machine.
  std::string check_pile_up() const;

  // Called at the tracer's ticks while the thread runs. Returns the node's failure, if any.
  std::string tick(pid_t pid, pid_t tid);

 private:
  std::int64_t limit_s_ = 0;
  pid_t sampled_pid_ = 0;
  std::int64_t sampled_ms_ = 0, spent_ms_ = 0;
  std::int64_t asleep_ticks_ = 0;
  std::int64_t stops_ = 0;
  std::vector<pid_t> children_;
};

}  // namespace netsplit::process
