// Signals. The kernel delivers them, but only to a thread that runs, so a signal must end the
// emulated call in which its receiver is blocked.
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <cerrno>
#include <csignal>
#include <cstdlib>

#include "cli/process/linux/proc_files.h"
#include "cli/process/linux/traced_node.h"

namespace netsplit::process {
namespace {

// Whether the call continues after a handler that was installed with SA_RESTART.
bool is_restartable(const Registers& call) {
  switch (call.orig_rax) {
    case SYS_read:
    case SYS_readv:
    case SYS_recvfrom:
    case SYS_recvmsg:
    case SYS_accept:
    case SYS_accept4:
    case SYS_wait4:
    case SYS_waitid:
      return true;
    default:
      return call.orig_rax == SYS_futex && call.r10 == 0;
  }
}

void set_signal_mask(pid_t tid, std::uint64_t mask) {
  trace(PTRACE_SETSIGMASK, tid, sizeof mask, std::bit_cast<std::uint64_t>(&mask));
}

}  // namespace

// The program may name the receiver by a virtual process id, which the kernel does not know.
void TracedNode::on_kill(Thread& thread) {
  Registers call = thread.call;
  const bool has_two_ids = call.orig_rax == SYS_tgkill || call.orig_rax == SYS_rt_tgsigqueueinfo;
  const auto signal = static_cast<int>(has_two_ids ? call.rdx : call.rsi);
  // Go preempts goroutines with SIGURG, but no other thread is running.
  if (call.orig_rax == SYS_tgkill && signal == SIGURG) return finish(thread, 0);
  std::int64_t id = static_cast<pid_t>(call.rdi);
  for (const Thread& other : threads_) {
    if (other.process->virtual_pid != std::abs(id)) continue;
    id = id < 0 ? -other.process->pid : other.process->pid;
    break;
  }
  call.rdi = static_cast<std::uint64_t>(id);
  const std::int64_t group = id == 0 ? ::getpgid(thread.tid) : -id;
  std::vector<Thread*> receivers;  // one thread of each process
  for (Thread& other : threads_) {
    const bool is_named = id > 0 ? other.tid == id : ::getpgid(other.tid) == group;
    if (is_named && (id > 0 || other.tid == other.process->pid)) receivers.push_back(&other);
  }
  const std::int64_t result = try_call(thread, call);
  finish(thread, result);
  if (result != 0 || signal == 0) return;
  for (Thread* const receiver : receivers) {
    if (signal != SIGKILL) {
      deliver_signals(receiver->process->pid);
      continue;
    }
    finish(*receiver, -EINTR);
    run_first(*receiver);
  }
}

void TracedNode::run_first(Thread& thread) {
  thread.runs_first = true;
  yielded_ = true;
}

// Like the kernel, this offers a signal for the whole process to the main thread first.
void TracedNode::deliver_signals(pid_t pid) {
  ++changes_;  // a thread may wait for a blocked signal, with sigwait or a signalfd
  std::uint64_t taken = 0;
  for (Thread& thread : threads_) {
    if (thread.process->pid != pid || thread.exiting || thread.state == State::in_vfork) continue;
    const SignalMasks masks = signal_masks_of(thread.tid);
    const std::uint64_t accepted = ~thread.held_mask.value_or(masks.blocked) & ~masks.ignored;
    const std::uint64_t shared = masks.pending_for_process & accepted & ~taken;
    if ((masks.pending & accepted) == 0 && shared == 0) continue;
    taken |= shared;
    run_first(thread);
    if (thread.state == State::polling && !thread.held_mask) {
      // The call may have a result by now, as wait4 has after SIGCHLD. The signal is held back
      // until the call has been tried again.
      thread.held_mask = masks.blocked;
      set_signal_mask(thread.tid, UINT64_MAX);
    } else if (!thread.held_mask) {
      interrupt(thread);
    }
  }
}

void TracedNode::release_signals(Thread& thread) {
  thread.has_signal = thread.held_mask.has_value();
  if (thread.held_mask) set_signal_mask(thread.tid, *thread.held_mask);
  thread.held_mask.reset();
}

void TracedNode::interrupt(Thread& thread) {
  if (thread.state == State::ready) return;
  if (thread.state == State::throttled) return finish(thread, thread.timeout_result);
  thread.may_restart = is_restartable(thread.call);
  report_time_left(thread, thread.deadline_ns);
  finish(thread, -EINTR);
}

// The kernel knows whether the handler has SA_RESTART, and turns this result into a restart of the
// call or into EINTR. Requires: the thread is stopped for the delivery of the signal.
void TracedNode::offer_restart(const Thread& thread) {
  Registers registers = thread.call;
  registers.rax = static_cast<std::uint64_t>(restart_result);
  set_registers(thread.tid, registers);
}

}  // namespace netsplit::process
