#include "cli/process/linux/system_call_filter.h"

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstddef>

namespace netsplit::process {
namespace {

// Every runtime falls back to older calls when these are missing: rseq, clone3 and close_range.
// Older headers do not name them.
constexpr std::uint32_t hidden_calls[] = {334, 435, 436};

constexpr sock_filter load_field(std::size_t offset) {
  return {BPF_LD | BPF_W | BPF_ABS, 0, 0, static_cast<std::uint32_t>(offset)};
}
// Loads the lower half of the argument.
constexpr sock_filter load_argument(std::size_t index) {
  return load_field(offsetof(seccomp_data, args) + 8 * index);
}
// Compares the loaded field with `value`, and skips one or the other number of instructions.
constexpr sock_filter skip(int test, std::uint32_t value, std::size_t if_so, std::size_t if_not) {
  return {static_cast<std::uint16_t>(BPF_JMP | test | BPF_K), static_cast<std::uint8_t>(if_so),
          static_cast<std::uint8_t>(if_not), value};
}
constexpr sock_filter decide(std::uint32_t action) { return {BPF_RET | BPF_K, 0, 0, action}; }

constexpr sock_filter stop_call = decide(SECCOMP_RET_TRACE), allow_call = decide(SECCOMP_RET_ALLOW);

Filter rule_for(std::uint32_t call) {
  if (call == SYS_write) {
    return {load_argument(2),
            skip(BPF_JGT, PIPE_BUF, 3, 0),
            load_argument(0),
            skip(BPF_JEQ, STDOUT_FILENO, 2, 0),
            skip(BPF_JEQ, STDERR_FILENO, 1, 0),
            stop_call,
            allow_call};
  }
  if (call != SYS_fcntl && call != SYS_ioctl) return {stop_call};
  return {load_argument(1), skip(BPF_JEQ, call == SYS_fcntl ? F_SETFL : FIONBIO, 0, 1), stop_call,
          allow_call};
}

}  // namespace

Filter filter_for(const std::vector<std::uint32_t>& calls) {
  Filter filter{load_field(offsetof(seccomp_data, arch)), skip(BPF_JEQ, AUDIT_ARCH_X86_64, 1, 0),
                decide(SECCOMP_RET_KILL_PROCESS), load_field(offsetof(seccomp_data, nr))};
  const auto add = [&](std::uint32_t call, const Filter& rule) {
    filter.push_back(skip(BPF_JEQ, call, 0, rule.size()));
    filter.insert(filter.end(), rule.begin(), rule.end());
  };
  for (const std::uint32_t call : calls) add(call, rule_for(call));
  for (const std::uint32_t call : hidden_calls) add(call, {decide(SECCOMP_RET_ERRNO | ENOSYS)});
  filter.push_back(allow_call);
  return filter;
}

Filter every_write_filter() {
  return {load_field(offsetof(seccomp_data, nr)), skip(BPF_JEQ, SYS_write, 0, 1), stop_call,
          allow_call};
}

}  // namespace netsplit::process
