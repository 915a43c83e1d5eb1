// The table of intercepted system calls, and the emulation of those that never block.
// The arguments of a call are in the registers rdi, rsi, rdx, r10, r8 and r9.
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/sysmacros.h>
#include <sys/times.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string_view>

#include "cli/process/linux/proc_files.h"
#include "cli/process/linux/traced_node.h"

namespace netsplit::process {

const std::map<std::uint64_t, TracedNode::Handler>& TracedNode::handlers() {
  static const std::map<std::uint64_t, Handler> table = [] {
    std::map<std::uint64_t, Handler> made;
    const auto add = [&](Handler handler, const std::vector<std::uint64_t>& calls) {
      for (const std::uint64_t call : calls) made[call] = handler;
    };
    add(&TracedNode::on_clock, {SYS_clock_gettime, SYS_gettimeofday, SYS_time});
    add(&TracedNode::on_usage, {SYS_getrusage, SYS_times});
    add(&TracedNode::on_sysinfo, {SYS_sysinfo});
    add(&TracedNode::on_identity, {SYS_getpid, SYS_getcpu, SYS_sched_getaffinity});
    add(&TracedNode::on_getrandom, {SYS_getrandom});
    add(&TracedNode::on_write, {SYS_write, SYS_writev, SYS_sendto, SYS_sendmsg, SYS_sendmmsg});
    add(&TracedNode::on_close, {SYS_close, SYS_dup2, SYS_dup3, SYS_shutdown, SYS_epoll_ctl});
    add(&TracedNode::on_file_flags, {SYS_fcntl, SYS_ioctl});
    add(&TracedNode::on_exit, {SYS_exit, SYS_exit_group});
    add(&TracedNode::on_kill,
        {SYS_kill, SYS_tkill, SYS_tgkill, SYS_rt_sigqueueinfo, SYS_rt_tgsigqueueinfo});
    add(&TracedNode::on_timerfd_create, {SYS_timerfd_create});
    add(&TracedNode::on_timerfd, {SYS_timerfd_settime, SYS_timerfd_gettime});
    add(&TracedNode::on_interval_timer, {SYS_alarm, SYS_setitimer, SYS_getitimer});
    add(&TracedNode::on_timer_create, {SYS_timer_create});
    add(&TracedNode::on_timer,
        {SYS_timer_settime, SYS_timer_gettime, SYS_timer_getoverrun, SYS_timer_delete});
    add(&TracedNode::on_unmodelled, unmodelled_calls());
    add(&TracedNode::on_connect, {SYS_connect});
    add(&TracedNode::on_socket_option, {SYS_setsockopt});
    add(&TracedNode::on_execve, {SYS_execve, SYS_execveat});
    add(&TracedNode::on_sleep, {SYS_nanosleep, SYS_clock_nanosleep});
    add(&TracedNode::on_yield, {SYS_sched_yield});
    add(&TracedNode::on_futex, {SYS_futex});
    add(&TracedNode::on_read,
        {SYS_read, SYS_readv, SYS_recvfrom, SYS_recvmsg, SYS_accept, SYS_accept4});
    add(&TracedNode::on_poll, {SYS_poll, SYS_ppoll, SYS_select, SYS_pselect6, SYS_epoll_wait,
                               SYS_epoll_pwait, SYS_pause, SYS_rt_sigsuspend, SYS_rt_sigtimedwait});
    add(&TracedNode::on_wait, {SYS_wait4, SYS_waitid});
    return made;
  }();
  return table;
}

std::vector<std::uint32_t> TracedNode::intercepted_calls() {
  std::vector<std::uint32_t> calls;
  for (const auto& [call, handler] : handlers()) calls.push_back(static_cast<std::uint32_t>(call));
  return calls;
}

void TracedNode::on_clock(Thread& thread) {
  const Registers& call = thread.call;
  const VirtualClock& clock = thread.process->clock;
  const bool by_id = call.orig_rax == SYS_clock_gettime;
  const std::int64_t ns =
      clock.read(thread.tid) + clock.offset_of(by_id ? call.rdi : CLOCK_REALTIME);
  const timespec time{ns / ns_per_second, ns % ns_per_second};
  if (by_id) return finish(thread, store(thread.tid, call.rsi, time) ? 0 : -EFAULT);
  if (call.orig_rax == SYS_time) {
    if (call.rdi != 0) store(thread.tid, call.rdi, time.tv_sec);
    return finish(thread, time.tv_sec);
  }
  if (call.rdi != 0) store(thread.tid, call.rdi, timeval{time.tv_sec, time.tv_nsec / 1000});
  if (call.rsi != 0) store(thread.tid, call.rsi, std::uint64_t{0});  // the time zone
  finish(thread, 0);
}

// Computation takes no virtual time, so a program has used no CPU time.
void TracedNode::on_usage(Thread& thread) {
  if (thread.call.orig_rax == SYS_getrusage)
    return finish(thread, store(thread.tid, thread.call.rsi, rusage{}) ? 0 : -EFAULT);
  if (thread.call.rdi != 0) store(thread.tid, thread.call.rdi, tms{});
  finish(thread, now_ns_ / (ns_per_second / 100));
}

// The machine is idle, and its uptime is the monotonic time.
void TracedNode::on_sysinfo(Thread& thread) {
  struct sysinfo real {
  }, shown{};
  ::sysinfo(&real);
  shown.uptime = now_ns_ / ns_per_second;
  shown.totalram = shown.freeram = real.totalram;
  shown.mem_unit = real.mem_unit;
  shown.procs = 1;
  finish(thread, store(thread.tid, thread.call.rdi, shown) ? 0 : -EFAULT);
}

// A program has a process id that depends on the seed, and one CPU.
void TracedNode::on_identity(Thread& thread) {
  const Registers& call = thread.call;
  if (call.orig_rax == SYS_getpid) return finish(thread, thread.process->virtual_pid);
  if (call.orig_rax == SYS_sched_getaffinity) {
    const bool stored = call.rsi >= 8 && store(thread.tid, call.rdx, std::uint64_t{1});
    return finish(thread, stored ? 8 : -EINVAL);
  }
  for (const Address number : {call.rdi, call.rsi}) {
    if (number != 0) store(thread.tid, number, std::uint32_t{0});
  }
  finish(thread, 0);
}

std::int64_t TracedNode::fill_random(pid_t tid, Address to, std::uint64_t size) {
  size = std::min<std::uint64_t>(size, 1 << 20);
  std::vector<std::uint64_t> words((size + 7) / 8);
  for (std::uint64_t& word : words) word = bytes_.next();
  return write_memory(tid, to, words.data(), size) ? static_cast<std::int64_t>(size) : -EFAULT;
}

void TracedNode::on_getrandom(Thread& thread) {
  finish(thread, fill_random(thread.tid, thread.call.rdi, thread.call.rsi));
}

TracedNode::File TracedNode::file_of(Thread& thread, int descriptor) {
  std::map<int, File>& files = thread.process->files;
  if (const auto known = files.find(descriptor); known != files.end()) return known->second;
  const std::string path = descriptor_path(thread.tid, descriptor);
  struct stat file {};
  if (::stat(path.c_str(), &file) != 0) return {};  // the kernel reports the error
  FileKind kind = FileKind::stream;
  if (S_ISFIFO(file.st_mode)) {
    if (file.st_ino == pipes_[0]) kind = FileKind::input;
    if (file.st_ino == pipes_[1]) kind = FileKind::output;
    if (file.st_ino == pipes_[2]) kind = FileKind::error;
    if (file_timer_with(file.st_ino) != nullptr) kind = FileKind::timer;
  } else if (S_ISSOCK(file.st_mode)) {
    char protocol[32] = {};
    ::getxattr(path.c_str(), "system.sockprotoname", protocol, sizeof protocol - 1);
    if (std::string_view(protocol).starts_with("UDP")) kind = FileKind::udp;
  } else if (S_ISCHR(file.st_mode)) {
    const bool is_random = file.st_rdev == makedev(1, 8) || file.st_rdev == makedev(1, 9);
    kind = is_random ? FileKind::random : FileKind::regular;
  } else if (S_ISREG(file.st_mode) || S_ISDIR(file.st_mode)) {
    // Some kernels report an eventfd as a regular file. Only a real file has a path.
    char first = 0;
    if (::readlink(path.c_str(), &first, 1) != 1 || first == '/') kind = FileKind::regular;
  }
  return files[descriptor] = {kind, file.st_ino};
}

// These calls change what a descriptor means, or what another thread's poll returns.
void TracedNode::on_close(Thread& thread) {
  const Registers& call = thread.call;
  ++changes_;
  if (call.orig_rax == SYS_epoll_ctl || call.orig_rax == SYS_shutdown) return;
  thread.process->files.clear();
  const auto closed = static_cast<int>(call.orig_rax == SYS_close ? call.rdi : call.rsi);
  if (closed == STDOUT_FILENO || closed == STDERR_FILENO) stop_at_every_write(thread);
}

void TracedNode::on_exit(Thread& thread) {
  thread.exiting = true;
  if (thread.call.orig_rax == SYS_exit_group) return;
  const bool has_others = std::any_of(threads_.begin(), threads_.end(), [&](const Thread& other) {
    return other.process == thread.process && other.tid != thread.tid;
  });
  // The kernel does not report the exit of a main thread while other threads live.
  if (thread.tid == thread.process->pid && has_others)
    block(thread, State::sleeping, no_deadline, 0);
}

}  // namespace netsplit::process
