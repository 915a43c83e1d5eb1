#include "cli/process/linux/tracer.h"

#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <bit>
#include <cerrno>
#include <csignal>
#include <mutex>

namespace netsplit::process {
namespace {

std::mutex cpus_mutex;
std::array<int, CPU_SETSIZE> tracers_on_cpu{};

// Prefers the current CPU, unless another tracer of this process has more need of it.
int claim_cpu(const cpu_set_t& allowed) {
  const std::lock_guard lock(cpus_mutex);
  int best = ::sched_getcpu();
  if (best < 0 || best >= CPU_SETSIZE) return -1;
  for (int cpu = 0; cpu < CPU_SETSIZE; ++cpu) {
    if (CPU_ISSET(cpu, &allowed) && tracers_on_cpu[cpu] < tracers_on_cpu[best]) best = cpu;
  }
  ++tracers_on_cpu[best];
  return best;
}

// A signal that interrupts this thread's waitpid at every tick.
std::optional<timer_t> start_ticker() {
  struct sigaction action {};
  action.sa_handler = [](int) {};
  ::sigaction(SIGURG, &action, nullptr);
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = SIGURG;
  event._sigev_un._tid = static_cast<pid_t>(::syscall(SYS_gettid));
  timer_t timer{};
  if (::timer_create(CLOCK_MONOTONIC, &event, &timer) != 0) return std::nullopt;
  const timespec tick{0, Tracer::tick_ms * 1'000'000};
  const itimerspec period{tick, tick};
  ::timer_settime(timer, 0, &period, nullptr);
  return timer;
}

}  // namespace

std::int64_t trace(int request, pid_t tid, std::uint64_t address, std::uint64_t data) {
  return ::syscall(SYS_ptrace, std::int64_t{request}, std::int64_t{tid}, address, data);
}

Registers registers_of(pid_t tid) {
  Registers registers{};
  trace(PTRACE_GETREGS, tid, 0, std::bit_cast<std::uint64_t>(&registers));
  return registers;
}

void set_registers(pid_t tid, const Registers& registers) {
  trace(PTRACE_SETREGS, tid, 0, std::bit_cast<std::uint64_t>(&registers));
}

bool read_memory(pid_t tid, Address from, void* to, std::size_t size) {
  const iovec local{to, size}, remote{std::bit_cast<void*>(from), size};
  return ::process_vm_readv(tid, &local, 1, &remote, 1, 0) == static_cast<ssize_t>(size);
}

bool write_memory(pid_t tid, Address to, const void* from, std::size_t size) {
  const iovec local{const_cast<void*>(from), size}, remote{std::bit_cast<void*>(to), size};
  return ::process_vm_writev(tid, &local, 1, &remote, 1, 0) == static_cast<ssize_t>(size);
}

Tracer::Tracer() : ticker_(start_ticker()) {
  if (::sched_getaffinity(0, sizeof allowed_cpus_, &allowed_cpus_) != 0) return;
  cpu_ = claim_cpu(allowed_cpus_);
  if (cpu_ < 0) return;
  cpu_set_t one{};
  CPU_SET(cpu_, &one);
  ::sched_setaffinity(0, sizeof one, &one);
}

Tracer::~Tracer() {
  if (ticker_) ::timer_delete(*ticker_);
  if (cpu_ < 0) return;
  ::sched_setaffinity(0, sizeof allowed_cpus_, &allowed_cpus_);
  const std::lock_guard lock(cpus_mutex);
  --tracers_on_cpu[cpu_];
}

std::optional<int> Tracer::wait_or_tick(pid_t tid) {
  if (const auto known = statuses_.extract(tid)) return known.mapped();
  // This waits for any thread, because the kernel reports the death of a main thread only after
  // the other threads of its process have been reaped.
  for (;;) {
    int status = 0;
    const pid_t changed = ::waitpid(-1, &status, __WALL | __WNOTHREAD);
    if (changed == tid) return status;
    if (changed < 0) return errno == EINTR ? std::nullopt : std::optional(W_EXITCODE(0, SIGKILL));
    statuses_[changed] = status;
  }
}

std::optional<int> Tracer::resume(pid_t tid, int signal, bool may_die) {
  traps_.enable();
  const bool resumed = trace(PTRACE_CONT, tid, 0, static_cast<std::uint64_t>(signal)) == 0;
  if (may_die || !resumed) return wait_or_tick(tid);
  // A wait for any thread would make the kernel look at every thread of every node.
  int status = 0;
  if (::waitpid(tid, &status, __WALL | __WNOTHREAD) == tid) return status;
  return std::nullopt;
}

int Tracer::wait(pid_t tid) {
  for (;;) {
    if (const std::optional<int> status = wait_or_tick(tid)) return *status;
  }
}

std::int64_t Tracer::finish_call(pid_t tid) {
  int status = 0;
  do {
    trace(PTRACE_SYSCALL, tid);
    status = wait(tid);
  } while (status >> 16 == PTRACE_EVENT_SECCOMP);  // an injected call meets the filter too
  if (WIFSTOPPED(status)) return static_cast<std::int64_t>(registers_of(tid).rax);
  statuses_[tid] = status;
  return -ESRCH;
}

std::int64_t Tracer::inject_call(pid_t tid, std::uint64_t number,
                                 std::array<std::uint64_t, 6> arguments) {
  constexpr std::uint64_t syscall_instruction = 0x050f;
  const Registers saved = registers_of(tid);
  std::uint64_t code = 0;
  trace(PTRACE_PEEKTEXT, tid, saved.rip, std::bit_cast<std::uint64_t>(&code));
  if (trace(PTRACE_POKETEXT, tid, saved.rip, syscall_instruction) != 0) return -EFAULT;
  Registers call = saved;
  call.rax = number;
  call.rdi = arguments[0];
  call.rsi = arguments[1];
  call.rdx = arguments[2];
  call.r10 = arguments[3];
  call.r8 = arguments[4];
  call.r9 = arguments[5];
  set_registers(tid, call);
  finish_call(tid);  // stops on entry
  const std::int64_t result = finish_call(tid);
  trace(PTRACE_POKETEXT, tid, saved.rip, code);
  set_registers(tid, saved);
  return result;
}

}  // namespace netsplit::process
