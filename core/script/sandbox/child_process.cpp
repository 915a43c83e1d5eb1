#include "core/script/sandbox/child_process.h"

#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <vector>

#if defined(__linux__)
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#elif defined(__APPLE__)
#include <mach-o/dyld.h>
#include <sandbox.h>
#endif

namespace netsplit::script {
namespace {

constexpr std::size_t frame_head_bytes = 5;  // the kind and the length
constexpr std::uint32_t frame_bytes_max = 1U << 30;

#if defined(MSG_NOSIGNAL)
constexpr int send_flags = MSG_NOSIGNAL;
#else
constexpr int send_flags = 0;
#endif

std::string own_program() {
#if defined(__APPLE__)
  std::array<char, 4096> path{};
  std::uint32_t size = path.size();
  return _NSGetExecutablePath(path.data(), &size) == 0 ? path.data() : "";
#else
  return "/proc/self/exe";
#endif
}

Error system_error(const char* what, int number) {
  return Error{std::string(what) + ": " + std::strerror(number)};
}

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
Status forbid_system_calls() {
#if defined(__x86_64__)
  constexpr std::uint32_t architecture = AUDIT_ARCH_X86_64;
#else
  constexpr std::uint32_t architecture = AUDIT_ARCH_AARCH64;
#endif
  std::vector<sock_filter> filter = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, arch)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, architecture, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr))};
  for (const int call :
       {SYS_read, SYS_sendto, SYS_brk, SYS_mmap, SYS_mremap, SYS_munmap, SYS_madvise, SYS_futex,
        SYS_clock_gettime, SYS_gettimeofday, SYS_rt_sigreturn, SYS_exit, SYS_exit_group}) {
    filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<std::uint32_t>(call), 0, 1));
    filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
  }
  filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM));
  const sock_fprog program{static_cast<std::uint16_t>(filter.size()), filter.data()};
  if (prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) != 0 || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
      prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0)
    return system_error("seccomp", errno);
  return Done{};
}
#elif defined(__APPLE__)
Status forbid_system_calls() {
  char* why = nullptr;
#pragma clang diagnostic ignored "-Wdeprecated-declarations"
  if (sandbox_init(kSBXProfilePureComputation, SANDBOX_NAMED, &why) == 0) return Done{};
  return Error{why != nullptr ? why : "sandbox_init failed"};
}
#else
Status forbid_system_calls() { return Error{"this system has no supported sandbox"}; }
#endif

void close_other_descriptors() {
#if defined(SYS_close_range)
  if (syscall(SYS_close_range, child_descriptor + 1, ~0U, 0) == 0) return;
#endif
  const auto limit = std::clamp<std::int64_t>(sysconf(_SC_OPEN_MAX), 1024, 1 << 20);
  for (int descriptor = child_descriptor + 1; descriptor < limit; ++descriptor) close(descriptor);
}

}  // namespace

bool FrameSocket::send(Kind kind, std::string_view bytes) const {
  std::string frame(frame_head_bytes, static_cast<char>(kind));
  const auto length = static_cast<std::uint32_t>(bytes.size());
  std::memcpy(frame.data() + 1, &length, sizeof length);
  frame += bytes;
  for (std::string_view rest = frame; !rest.empty();) {
    const ssize_t sent = ::send(descriptor_, rest.data(), rest.size(), send_flags);
    if (sent < 0 && errno != EINTR) return false;
    if (sent > 0) rest.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

bool FrameSocket::fill(std::size_t bytes) {
  while (received_.size() < bytes) {
    std::array<char, 16 << 10> part;
    const ssize_t count = read(descriptor_, part.data(), part.size());
    if (count == 0 || (count < 0 && errno != EINTR)) return false;
    if (count > 0) received_.append(part.data(), static_cast<std::size_t>(count));
  }
  return true;
}

std::optional<FrameSocket::Frame> FrameSocket::receive() {
  if (!fill(frame_head_bytes)) return std::nullopt;
  std::uint32_t length = 0;
  std::memcpy(&length, received_.data() + 1, sizeof length);
  if (length > frame_bytes_max || !fill(frame_head_bytes + length)) return std::nullopt;
  Frame frame{static_cast<Kind>(received_[0]), received_.substr(frame_head_bytes, length)};
  received_.erase(0, frame_head_bytes + length);
  return frame;
}

Result<std::unique_ptr<ChildProcess>> ChildProcess::start() {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0)
    return system_error("socketpair", errno);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, ends[1], child_descriptor);
  // In a process group of its own, Ctrl-C reaches only the parent, which ends in good order.
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  std::string program = own_program();
  std::string argument(sandbox_argument);
  std::array<char*, 3> words = {program.data(), argument.data(), nullptr};
  std::array<char*, 1> no_environment = {nullptr};
  pid_t process = 0;
  const int failed = posix_spawn(&process, program.c_str(), &actions, &attributes, words.data(),
                                 no_environment.data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  close(ends[1]);
  if (failed != 0) {
    close(ends[0]);
    return system_error(program.c_str(), failed);
  }
  std::unique_ptr<ChildProcess> child(new ChildProcess(ends[0], process));
  const std::optional<Frame> greeting = child->receive();  // empty once the rights are dropped
  if (!greeting) return Error{"the child process ended at once"};
  if (!greeting->bytes.empty()) return Error{greeting->bytes};
  return child;
}

ChildProcess::~ChildProcess() {
  close(descriptor_);
  kill(process_, SIGKILL);
  while (waitpid(process_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

Status drop_rights() {
  close_other_descriptors();
  std::signal(SIGTERM, SIG_IGN);  // a batch engine sends it to every process of a job
  return forbid_system_calls();
}

}  // namespace netsplit::script
