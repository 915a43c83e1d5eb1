#include "cli/process/linux/watchdog.h"

#include <sys/syscall.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <ctime>

#include "cli/process/linux/proc_files.h"
#include "cli/process/linux/tracer.h"
#include "core/base/names.h"

namespace netsplit::process {
namespace {

constexpr std::int64_t asleep_ms_max = 2000;
constexpr std::int64_t forks_max = 2000, stops_max = 1'000'000;
constexpr std::int64_t remaining_children_max = 500;

std::int64_t cpu_ms_of(pid_t pid) {
  clockid_t clock = 0;
  timespec time{};
  if (::clock_getcpuclockid(pid, &clock) == 0) ::clock_gettime(clock, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1'000'000;
}

// A thread that waits for a CPU or a disk is not asleep.
bool is_asleep(pid_t tid) {
  const std::string status = proc_text(tid, "stat");
  const std::size_t name_end = status.rfind(") ");
  return name_end == std::string::npos || status[name_end + 2] == 'S';
}

std::string spin_text(const std::string& activity) {
  return activity + " without waiting for input, a timer or a lock";
}

std::string call_text(std::int64_t number) {
  switch (number) {
    case SYS_write:
    case SYS_writev:
      return "a write to a full pipe or socket";
    case SYS_sendto:
    case SYS_sendmsg:
      return "a send to a full socket";
    case SYS_read:
    case SYS_readv:
      return "a read of a device or a file";
    case SYS_open:
    case SYS_openat:
      return "the opening of a named pipe or a device";
    case SYS_connect:
      return "the system call connect";
    case SYS_flock:
    case SYS_fcntl:
      return "a wait for a file lock";
    default:
      return "system call " + std::to_string(number);
  }
}

}  // namespace

std::string Watchdog::check_counts() const {
  if (std::ssize(children_) > forks_max)
    return spin_text("started " + with_commas(forks_max) + " processes");
  if (stops_ > stops_max) return spin_text("made " + with_commas(stops_max) + " system calls");
  return {};
}

std::string Watchdog::check_pile_up() const {
  if (std::ssize(children_) <= forks_max) return {};
  const auto remains = [](pid_t child) { return ::kill(child, 0) == 0; };  // also as a zombie
  if (std::count_if(children_.begin(), children_.end(), remains) <= remaining_children_max)
    return {};
  return "started " + with_commas(forks_max) + " processes at once and left more than " +
         with_commas(remaining_children_max) + " of them behind";
}

std::string Watchdog::tick(pid_t pid, pid_t tid) {
  const std::int64_t cpu_ms = cpu_ms_of(pid);
  if (pid == sampled_pid_) spent_ms_ += cpu_ms - sampled_ms_;
  sampled_pid_ = pid;
  sampled_ms_ = cpu_ms;
  if (spent_ms_ > limit_s_ * 1000)
    return spin_text("computed for " + std::to_string(limit_s_) + " s of CPU time");
  asleep_ticks_ = is_asleep(tid) ? asleep_ticks_ + 1 : 0;
  if (asleep_ticks_ * Tracer::tick_ms <= asleep_ms_max) return {};
  const std::string call = proc_text(tid, "syscall");
  return "is blocked in " + call_text(std::strtoll(call.c_str(), nullptr, 10));
}

}  // namespace netsplit::process
