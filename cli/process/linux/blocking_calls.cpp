// System calls that may block. Sleeps and futexes are emulated entirely. A call that waits for a
// file, a signal or a child is executed without its timeout; if it finds nothing, the thread blocks
// here, and repeats the call after anything has changed.
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>

#include "cli/process/linux/buffers.h"
#include "cli/process/linux/proc_files.h"
#include "cli/process/linux/traced_node.h"

namespace netsplit::process {
namespace {

constexpr std::int64_t forever = -1;

// Reads a timespec, or a timeval if `unit_ns` is 1000.
std::int64_t duration_at(pid_t tid, Address address, std::int64_t unit_ns = 1) {
  if (address == 0) return forever;
  const auto [whole, fraction] = load<std::array<std::int64_t, 2>>(tid, address);
  if (whole > seconds_max) return forever;
  return std::max<std::int64_t>(whole, 0) * ns_per_second +
         std::clamp<std::int64_t>(fraction, 0, ns_per_second) * unit_ns;
}

// Removes the timeout from a call, and returns that timeout.
std::int64_t take_timeout(pid_t tid, Registers& call, Address zeros) {
  const auto milliseconds_in = [](auto& argument) {
    const auto count = static_cast<std::int32_t>(std::exchange(argument, 0));
    return count < 0 ? forever : std::int64_t{count} * 1'000'000;
  };
  switch (call.orig_rax) {
    case SYS_poll:
      return milliseconds_in(call.rdx);
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
      return milliseconds_in(call.r10);
    case SYS_ppoll:
    case SYS_rt_sigtimedwait:
      return duration_at(tid, std::exchange(call.rdx, zeros));
    case SYS_select:
      return duration_at(tid, std::exchange(call.r8, zeros), 1000);
    case SYS_pselect6:
      return duration_at(tid, std::exchange(call.r8, zeros));
    default:  // pause and sigsuspend become a ppoll of no files, with the same signal mask
      call.r10 = call.orig_rax == SYS_pause ? 0 : call.rdi;
      call.orig_rax = SYS_ppoll;
      call.rdi = call.rsi = 0;
      call.rdx = zeros;
      call.r8 = 8;
      return forever;
  }
}

// The operation and the comparison that FUTEX_WAKE_OP encodes in its last argument.
struct FutexOperation {
  std::uint32_t code;

  std::int32_t operand(int shift) const { return static_cast<std::int32_t>(code << shift) >> 20; }

  std::uint32_t apply(std::uint32_t word) const {
    auto value = static_cast<std::uint32_t>(operand(8));
    if ((code >> 28 & FUTEX_OP_OPARG_SHIFT) != 0) value = 1U << (value & 31);
    const std::array results{value, word + value, word | value, word & ~value, word ^ value};
    return results[(code >> 28 & 7) % results.size()];
  }

  bool holds_for(std::int32_t word) const {
    const std::int32_t value = operand(20);
    const std::array results{word == value, word != value,  (word < value),
                             word <= value, (word > value), word >= value};
    return results[(code >> 24 & 15) % results.size()];
  }
};

}  // namespace

bool TracedNode::is_retry(const Thread& thread) {
  return thread.retry.instruction == thread.call.rip && thread.retry.stack == thread.call.rsp;
}

std::int64_t TracedNode::deadline_after(const Thread& thread, std::int64_t timeout_ns) {
  if (timeout_ns == forever) return no_deadline;
  return timeout_ns == 0 ? 0 : thread.process->clock.peek(thread.tid) + timeout_ns;
}

// Some calls tell the program how much of their timeout remains.
void TracedNode::report_time_left(const Thread& thread, std::int64_t deadline_ns) const {
  const Registers& call = thread.call;
  Address to = 0;
  if (call.orig_rax == SYS_nanosleep) to = call.rsi;
  if (call.orig_rax == SYS_clock_nanosleep && (call.rsi & TIMER_ABSTIME) == 0) to = call.r10;
  if (call.orig_rax == SYS_select || call.orig_rax == SYS_pselect6) to = call.r8;
  if (call.orig_rax == SYS_ppoll) to = call.rdx;
  if (to == 0) return;
  const std::int64_t left_ns =
      std::clamp<std::int64_t>(deadline_ns - now_ns_, 0, seconds_max * ns_per_second);
  const std::int64_t unit_ns = call.orig_rax == SYS_select ? 1000 : 1;
  store(thread.tid, to, std::array{left_ns / ns_per_second, left_ns % ns_per_second / unit_ns});
}

void TracedNode::on_sleep(Thread& thread) {
  const Registers& call = thread.call;
  const bool by_id = call.orig_rax == SYS_clock_nanosleep;
  const Address request = by_id ? call.rdx : call.rdi;
  const std::int64_t time_ns = duration_at(thread.tid, request);
  const auto sleep_until = [&](std::int64_t deadline_ns) {
    if (deadline_ns > now_ns_) deadline_ns = std::max(deadline_ns, now_ns_ + sleep_ns_min);
    block(thread, State::sleeping, deadline_ns, 0);
  };
  if (by_id && (call.rsi & TIMER_ABSTIME) != 0 && time_ns != forever)
    return sleep_until(time_ns - thread.process->clock.offset_of(call.rdi));
  sleep_until(deadline_after(thread, time_ns));
}

void TracedNode::on_yield(Thread& thread) { finish_empty_poll(thread, 0); }

void TracedNode::on_futex(Thread& thread) {
  const Registers& call = thread.call;
  const auto count = static_cast<std::uint32_t>(call.rdx);
  switch (static_cast<int>(call.rsi) & FUTEX_CMD_MASK) {
    case FUTEX_WAIT:
      return wait_on_futex(thread, false);
    case FUTEX_WAIT_BITSET:
      return wait_on_futex(thread, true);
    case FUTEX_WAKE:
      return finish(thread, wake_futex(thread, call.rdi, count));
    case FUTEX_WAKE_BITSET:
      return finish(thread,
                    wake_futex(thread, call.rdi, count, static_cast<std::uint32_t>(call.r9)));
    case FUTEX_CMP_REQUEUE:
      if (load<std::uint32_t>(thread.tid, call.rdi) != static_cast<std::uint32_t>(call.r9))
        return finish(thread, -EAGAIN);
      [[fallthrough]];
    case FUTEX_REQUEUE:
      return finish(thread, wake_futex(thread, call.rdi, count, UINT32_MAX,
                                       static_cast<std::uint32_t>(call.r10)));
    case FUTEX_WAKE_OP:
      return finish(thread, change_and_wake_futex(thread));
    case FUTEX_TRYLOCK_PI:
    case FUTEX_UNLOCK_PI:
      return;  // these never block, and glibc probes the second one
    default:
      return give_up("uses a lock with priority inheritance (futex operation " +
                     std::to_string(static_cast<int>(call.rsi) & FUTEX_CMD_MASK) + ")");
  }
}

void TracedNode::wait_on_futex(Thread& thread, bool absolute) {
  const Registers& call = thread.call;
  thread.futex = call.rdi;
  thread.futex_value = static_cast<std::uint32_t>(call.rdx);
  thread.futex_bits = absolute ? static_cast<std::uint32_t>(call.r9) : UINT32_MAX;
  if (load<std::uint32_t>(thread.tid, thread.futex) != thread.futex_value)
    return finish(thread, -EAGAIN);
  const std::int64_t time_ns = duration_at(thread.tid, call.r10);
  const clockid_t clock = (call.rsi & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  const std::int64_t deadline_ns = absolute && time_ns != forever
                                       ? time_ns - thread.process->clock.offset_of(clock)
                                       : deadline_after(thread, time_ns);
  block(thread, State::on_futex, deadline_ns, -ETIMEDOUT);
}

// Wakes the threads that have waited longest, and moves the next ones to the futex in r8.
std::int64_t TracedNode::wake_futex(const Thread& waker, Address futex, std::uint32_t wake_count,
                                    std::uint32_t bits, std::uint32_t requeue_count) {
  const bool is_private = (waker.call.rsi & FUTEX_PRIVATE_FLAG) != 0;
  std::map<std::uint64_t, Thread*> waiters;
  for (Thread& other : threads_) {
    if (other.state != State::on_futex || (other.futex_bits & bits) == 0) continue;
    if (other.process == waker.process) {
      if (other.futex == futex) waiters[other.blocked_at] = &other;
    } else if (!is_private && (other.call.rsi & FUTEX_PRIVATE_FLAG) == 0) {
      if (other.futex == futex) {
        waiters[other.blocked_at] = &other;
      } else if (load<std::uint32_t>(other.tid, other.futex) != other.futex_value) {
        // The other process may have mapped the futex elsewhere. A spurious wake-up is allowed.
        finish(other, 0);
      }
    }
  }
  std::int64_t count = 0;
  for (const auto& [order, waiter] : waiters) {
    if (count >= std::int64_t{wake_count} + requeue_count) break;
    if (count++ < wake_count) {
      finish(*waiter, 0);
    } else {
      waiter->futex = waker.call.r8;
    }
  }
  return count;
}

std::int64_t TracedNode::change_and_wake_futex(const Thread& waker) {
  const Registers& call = waker.call;
  const FutexOperation operation{static_cast<std::uint32_t>(call.r9)};
  const auto old = load<std::uint32_t>(waker.tid, call.r8);
  if (!store(waker.tid, call.r8, operation.apply(old))) return -EFAULT;
  const std::int64_t count = wake_futex(waker, call.rdi, static_cast<std::uint32_t>(call.rdx));
  if (!operation.holds_for(static_cast<std::int32_t>(old))) return count;
  return count + wake_futex(waker, call.r8, static_cast<std::uint32_t>(call.r10));
}

bool TracedNode::has_input() {
  int bytes = 0;
  if (!input_is_empty_ && ::ioctl(child_.in_reader.get(), FIONREAD, &bytes) == 0)
    input_is_empty_ = bytes == 0;
  return !input_is_empty_;
}

void TracedNode::on_read(Thread& thread) {
  const auto [kind, inode] = file_of(thread, static_cast<int>(thread.call.rdi));
  if (kind == FileKind::stream || kind == FileKind::udp) return read_stream(thread);
  if (thread.call.orig_rax != SYS_read && thread.call.orig_rax != SYS_readv) return;
  if (kind == FileKind::random || kind == FileKind::timer) {
    const std::vector<Buffer> buffers = buffers_of(thread.tid, thread.call);
    const Buffer first = buffers.empty() ? Buffer{} : buffers.front();
    if (kind == FileKind::timer) return read_timer(thread, *file_timer_with(inode), first);
    return finish(thread, fill_random(thread.tid, first.address, first.size));
  }
  if (kind != FileKind::input) return;
  if (has_input()) {
    thread.empty_polls = 0;
  } else if ((::fcntl(child_.in_reader.get(), F_GETFL) & O_NONBLOCK) != 0) {
    finish_empty_poll(thread, -EAGAIN);
  } else {
    block(thread, State::on_input, no_deadline, 0);
  }
}

// A read of a pipe, a socket or an eventfd that the program created, or an accept.
void TracedNode::read_stream(Thread& thread) {
  const Registers& call = thread.call;
  const auto descriptor = static_cast<int>(call.rdi);
  const bool will_succeed = is_retry(thread) && std::exchange(thread.retry, {}).will_succeed;
  const std::uint64_t flags = call.orig_rax == SYS_recvfrom  ? call.r10
                              : call.orig_rax == SYS_recvmsg ? call.rdx
                                                             : 0;
  if (will_succeed || (flags & MSG_DONTWAIT) != 0 || is_nonblocking(thread.tid, descriptor)) {
    ++changes_;  // a writer may be waiting for room
    return;
  }
  Registers poll = call;
  poll.orig_rax = SYS_poll;
  poll.rdi = thread.process->clock.scratch();
  poll.rsi = 1;
  poll.rdx = 0;
  store(thread.tid, poll.rdi, pollfd{descriptor, POLLIN, 0});
  const std::int64_t result = try_call(thread, poll);
  if (result == 0 || (result == -EINTR && thread.has_signal))
    return block(thread, State::polling, no_deadline, 0);
  thread.retry = {call.rip, call.rsp, no_deadline, result > 0};
  restart(thread);
}

// Executes `call` in place of the thread's own call.
std::int64_t TracedNode::try_call(Thread& thread, const Registers& call) {
  thread.select_sets.clear();
  if (call.orig_rax == SYS_select || call.orig_rax == SYS_pselect6) {
    const std::size_t size = (std::min<std::size_t>(call.rdi & INT32_MAX, 1 << 20) + 63) / 64 * 8;
    for (const Address address : {call.rsi, call.rdx, call.r10}) {
      std::string set(size, '\0');
      if (address != 0 && read_memory(thread.tid, address, set.data(), size))
        thread.select_sets.emplace_back(address, std::move(set));
    }
  }
  set_registers(thread.tid, call);
  const std::int64_t result = tracer_.finish_call(thread.tid);
  return result <= restart_result ? -EINTR : result;
}

bool TracedNode::polls_only_input(Thread& thread) {
  if (thread.call.orig_rax != SYS_poll || thread.call.rsi != 1) return false;
  const auto file = load<pollfd>(thread.tid, thread.call.rdi);
  return file.events == POLLIN && file_of(thread, file.fd).kind == FileKind::input;
}

void TracedNode::finish_input_poll(Thread& thread) {
  store(thread.tid, thread.call.rdi + offsetof(pollfd, revents), std::int16_t{POLLIN});
  finish(thread, 1);
}

void TracedNode::on_poll(Thread& thread) {
  Registers call = thread.call;
  const std::int64_t timeout_ns = take_timeout(thread.tid, call, thread.process->clock.zeros());
  const std::int64_t deadline_ns = is_retry(thread) ? std::exchange(thread.retry, {}).deadline_ns
                                                    : deadline_after(thread, timeout_ns);
  // This common case needs no help from the kernel, which saves three of four stops.
  if (polls_only_input(thread)) {
    if (has_input()) return finish_input_poll(thread);
    store(thread.tid, call.rdi + offsetof(pollfd, revents), std::int16_t{0});
    return block(thread, State::on_input, deadline_ns, 0);
  }
  collect_output();  // so that the standard streams are writable
  const std::int64_t nothing = call.orig_rax == SYS_rt_sigtimedwait ? -EAGAIN : 0;
  const std::int64_t result = try_call(thread, call);
  if (result == nothing) return block(thread, State::polling, deadline_ns, nothing);
  if (timeout_ns > 0) report_time_left(thread, deadline_ns);
  // A poll that keeps succeeding, such as one for writable output, can be a busy loop too.
  finish_empty_poll(thread, result);
}

void TracedNode::on_wait(Thread& thread) {
  Registers call = thread.call;
  const bool is_waitid = call.orig_rax == SYS_waitid;
  auto& options = is_waitid ? call.r10 : call.rdx;
  const bool may_block = (options & WNOHANG) == 0;
  options |= WNOHANG;
  if (is_waitid && call.rdx == 0) call.rdx = thread.process->clock.scratch();
  thread.retry = {};
  const std::int64_t result = try_call(thread, call);
  if (result != 0 || (is_waitid && load<siginfo_t>(thread.tid, call.rdx).si_pid != 0))
    return finish(thread, result);
  block(thread, State::polling, may_block ? no_deadline : 0, 0);
}

}  // namespace netsplit::process
