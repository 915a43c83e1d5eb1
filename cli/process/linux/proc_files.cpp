#include "cli/process/linux/proc_files.h"

#include <fcntl.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <string_view>

#include "cli/process/posix/child.h"

namespace netsplit::process {
namespace {

std::uint64_t number_after(const std::string& text, std::string_view label, int base) {
  const std::size_t at = text.find(label);
  return at == std::string::npos ? 0 : std::strtoull(&text[at + label.size()], nullptr, base);
}

}  // namespace

std::string proc_text(pid_t tid, const std::string& name) {
  const std::string path = "/proc/" + std::to_string(tid) + "/" + name;
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  char text[16384];
  const ssize_t size = ::read(file.get(), text, sizeof text);
  return {text, size < 0 ? 0 : static_cast<std::size_t>(size)};
}

std::string descriptor_path(pid_t tid, int descriptor) {
  return "/proc/" + std::to_string(tid) + "/fd/" + std::to_string(descriptor);
}

bool is_nonblocking(pid_t tid, int descriptor) {
  const std::string info = proc_text(tid, "fdinfo/" + std::to_string(descriptor));
  return (number_after(info, "\nflags:", 8) & O_NONBLOCK) != 0;
}

SignalMasks signal_masks_of(pid_t tid) {
  constexpr std::uint64_t ignored_by_default =
      signal_bit(SIGCHLD) | signal_bit(SIGCONT) | signal_bit(SIGURG) | signal_bit(SIGWINCH);
  const std::string status = proc_text(tid, "status");
  const auto mask = [&](std::string_view label) { return number_after(status, label, 16); };
  return {mask("\nSigPnd:"), mask("\nShdPnd:"), mask("\nSigBlk:"),
          mask("\nSigIgn:") | (ignored_by_default & ~mask("\nSigCgt:"))};
}

}  // namespace netsplit::process
