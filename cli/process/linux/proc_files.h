// What /proc says about a traced thread.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

namespace netsplit::process {

// The start of /proc/TID/NAME, or nothing if the thread is gone.
std::string proc_text(pid_t tid, const std::string& name);

// A path that leads to the file behind a thread's descriptor.
std::string descriptor_path(pid_t tid, int descriptor);
bool is_nonblocking(pid_t tid, int descriptor);

constexpr std::uint64_t signal_bit(int signal) { return std::uint64_t{1} << (signal - 1); }

struct SignalMasks {
  std::uint64_t pending = 0, pending_for_process = 0, blocked = 0;
  std::uint64_t ignored = 0;  // explicitly or by default
};
SignalMasks signal_masks_of(pid_t tid);

}  // namespace netsplit::process
