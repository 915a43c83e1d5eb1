// Timers that make a descriptor readable (timerfd) or raise a signal (alarm, setitimer and
// timer_create). The kernel's timers are never armed.
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>

#include "cli/process/linux/proc_files.h"
#include "cli/process/linux/traced_node.h"

namespace netsplit::process {
namespace {

using Origin = VirtualTimer::Origin;
using RawSetting = std::array<std::int64_t, 4>;  // an itimerspec, or an itimerval

constexpr int interval_timer_id = -1;  // the timer of alarm and setitimer

// `unit_ns` is 1 for an itimerspec and 1000 for an itimerval. Returns 0 or a negative errno.
int load_setting(pid_t tid, Address from, std::int64_t unit_ns, TimerSetting& setting) {
  RawSetting raw{};
  if (!read_memory(tid, from, raw.data(), sizeof raw)) return -EFAULT;
  if (*std::min_element(raw.begin(), raw.end()) < 0 ||
      std::max(raw[1], raw[3]) >= ns_per_second / unit_ns)
    return -EINVAL;
  setting.interval_ns = std::min(raw[0], seconds_max) * ns_per_second + raw[1] * unit_ns;
  setting.value_ns = std::min(raw[2], seconds_max) * ns_per_second + raw[3] * unit_ns;
  return 0;
}

int store_setting(pid_t tid, Address to, std::int64_t unit_ns, TimerSetting setting) {
  const std::int64_t value_ns = (setting.value_ns + unit_ns - 1) / unit_ns * unit_ns;
  const RawSetting raw{setting.interval_ns / ns_per_second,
                       setting.interval_ns % ns_per_second / unit_ns, value_ns / ns_per_second,
                       value_ns % ns_per_second / unit_ns};
  return store(tid, to, raw) ? 0 : -EFAULT;
}

// timerfd_settime and timer_settime have the same arguments.
int set_timer(pid_t tid, const Registers& call, clockid_t clock, Instant now, VirtualTimer& timer) {
  TimerSetting setting;
  if (const int error = load_setting(tid, call.rdx, 1, setting)) return error;
  const TimerSetting old = timer.get(now);
  const Origin epoch = is_wall_clock(clock) ? Origin::wall_clock : Origin::monotonic_clock;
  timer.set(setting, (call.rsi & TIMER_ABSTIME) != 0 ? epoch : Origin::now, now);
  return call.r10 == 0 ? 0 : store_setting(tid, call.r10, 1, old);
}

bool has_reader(const Descriptor& writer) {
  pollfd pipe{writer.get(), 0, 0};
  return ::poll(&pipe, 1, 0) <= 0;
}

}  // namespace

Instant TracedNode::instant_of(const Thread& thread) const {
  return {thread.process->clock.peek(thread.tid), wall_ns_};
}

void TracedNode::set_wall_clock(Time offset_us) {
  const std::int64_t wall_ns = offset_us * 1000 - boot_ns_;
  if (std::exchange(wall_ns_, wall_ns) == wall_ns) return;
  for (FileTimer& file : file_timers_) file.cancelled = file.cancelled || file.cancels_on_jump;
}

std::int64_t TracedNode::next_timer_deadline() const {
  const Instant now{now_ns_, wall_ns_};
  std::int64_t deadline_ns = no_deadline;
  for (const FileTimer& file : file_timers_) {
    if (!file.readable) deadline_ns = std::min(deadline_ns, file.timer.deadline_ns(now));
  }
  for (const SignalTimer& alarm : signal_timers_) {
    if (alarm.raises_signal) deadline_ns = std::min(deadline_ns, alarm.timer.deadline_ns(now));
  }
  return std::max(deadline_ns, now_ns_ + sleep_ns_min);
}

// The program gets the reading end of a pipe in place of a timerfd, so the kernel takes care of
// dup, fork, poll and epoll. The pipe holds one byte while the timer has unread expirations.
void TracedNode::on_timerfd_create(Thread& thread) {
  const auto clock = static_cast<clockid_t>(thread.call.rdi);
  const auto flags = static_cast<int>(thread.call.rsi);
  const bool is_valid = clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC ||
                        (clock >= CLOCK_BOOTTIME && clock <= CLOCK_BOOTTIME_ALARM);
  if (!is_valid || (flags & ~(TFD_NONBLOCK | TFD_CLOEXEC)) != 0) return finish(thread, -EINVAL);
  file_timers_.remove_if([](const FileTimer& file) { return !has_reader(file.writer); });

  Registers call = thread.call;
  call.orig_rax = SYS_pipe2;
  call.rdi = thread.process->clock.scratch();
  if (const std::int64_t error = try_call(thread, call)) return finish(thread, error);
  const auto [reader, writer] = load<std::array<int, 2>>(thread.tid, call.rdi);
  Descriptor copy(::open(descriptor_path(thread.tid, writer).c_str(), O_WRONLY | O_CLOEXEC));
  struct stat pipe {};
  if (::fstat(copy.get(), &pipe) != 0)
    return give_up("uses more timers than virtual time can provide (timerfd_create)");
  tracer_.inject_call(thread.tid, SYS_close, {static_cast<std::uint64_t>(writer)});
  FileTimer& file = file_timers_.emplace_back();
  file.writer = std::move(copy);
  file.inode = pipe.st_ino;
  file.clock = clock;
  finish(thread, reader);
}

TracedNode::FileTimer* TracedNode::file_timer_with(ino_t inode) {
  const auto found = std::find_if(file_timers_.begin(), file_timers_.end(),
                                  [&](const FileTimer& file) { return file.inode == inode; });
  return found == file_timers_.end() ? nullptr : &*found;
}

void TracedNode::fire_file_timers() {
  file_timers_.remove_if([&](FileTimer& file) {
    const bool is_due = file.cancelled || file.timer.deadline_ns({now_ns_, wall_ns_}) <= now_ns_;
    if (file.readable || !is_due) return false;
    if (!has_reader(file.writer)) return true;
    file.readable = ::write(file.writer.get(), "", 1) == 1;
    ++changes_;
    return false;
  });
}

// Requires: the first argument of the thread's call is a descriptor of this timer.
void TracedNode::make_unreadable(Thread& thread, FileTimer& file) {
  if (!std::exchange(file.readable, false)) return;
  Registers call = thread.call;
  call.orig_rax = SYS_read;
  call.rsi = thread.process->clock.scratch();
  call.rdx = 1;
  try_call(thread, call);
}

void TracedNode::on_timerfd(Thread& thread) {
  const Registers& call = thread.call;
  const File target = file_of(thread, static_cast<int>(call.rdi));
  if (target.kind != FileKind::timer) return;  // the kernel reports the error
  FileTimer& file = *file_timer_with(target.inode);
  const Instant now = instant_of(thread);
  if (call.orig_rax == SYS_timerfd_gettime)
    return finish(thread, store_setting(thread.tid, call.rsi, 1, file.timer.get(now)));
  constexpr int all_flags = TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET;
  const auto flags = static_cast<int>(call.rsi);
  if ((flags & ~all_flags) != 0) return finish(thread, -EINVAL);
  if (const int error = set_timer(thread.tid, call, file.clock, now, file.timer))
    return finish(thread, error);
  file.cancels_on_jump = flags == all_flags && is_wall_clock(file.clock);
  file.cancelled = false;
  make_unreadable(thread, file);
  finish(thread, 0);
  fire_file_timers();
}

void TracedNode::read_timer(Thread& thread, FileTimer& file, Buffer buffer) {
  thread.retry = {};
  if (buffer.size < sizeof(std::int64_t)) return finish(thread, -EINVAL);
  const std::int64_t count = file.timer.take_expirations({now_ns_, wall_ns_});
  make_unreadable(thread, file);
  if (std::exchange(file.cancelled, false)) return finish(thread, -ECANCELED);
  if (count > 0) return finish(thread, store(thread.tid, buffer.address, count) ? 8 : -EFAULT);
  if (is_nonblocking(thread.tid, static_cast<int>(thread.call.rdi)))
    return finish_empty_poll(thread, -EAGAIN);
  block(thread, State::polling, no_deadline, 0);
}

TracedNode::SignalTimer* TracedNode::signal_timer_with(pid_t pid, int id) {
  const auto found =
      std::find_if(signal_timers_.begin(), signal_timers_.end(),
                   [&](const SignalTimer& alarm) { return alarm.pid == pid && alarm.id == id; });
  return found == signal_timers_.end() ? nullptr : &*found;
}

void TracedNode::delete_signal_timers(pid_t pid, bool keeps_alarm) {
  signal_timers_.remove_if([&](const SignalTimer& alarm) {
    return alarm.pid == pid && !(keeps_alarm && alarm.id == interval_timer_id);
  });
}

void TracedNode::on_interval_timer(Thread& thread) {
  const Registers& call = thread.call;
  const bool is_alarm = call.orig_rax == SYS_alarm;
  // The other interval timers count CPU time, which does not pass.
  SignalTimer idle;
  SignalTimer* alarm = &idle;
  if (is_alarm || static_cast<int>(call.rdi) == ITIMER_REAL) {
    alarm = signal_timer_with(thread.process->pid, interval_timer_id);
    if (alarm == nullptr) alarm = &signal_timers_.emplace_back();
    alarm->pid = thread.process->pid;
    alarm->id = interval_timer_id;
  }
  const Instant now = instant_of(thread);
  const TimerSetting old = alarm->timer.get(now);
  if (call.orig_rax == SYS_getitimer)
    return finish(thread, store_setting(thread.tid, call.rsi, 1000, old));
  TimerSetting setting;
  if (is_alarm) {
    setting.value_ns = static_cast<std::uint32_t>(call.rdi) * ns_per_second;
  } else if (call.rsi != 0) {
    if (const int error = load_setting(thread.tid, call.rsi, 1000, setting))
      return finish(thread, error);
  }
  alarm->timer.set(setting, Origin::now, now);
  if (!is_alarm)
    return finish(thread, call.rdx == 0 ? 0 : store_setting(thread.tid, call.rdx, 1000, old));
  const std::int64_t rounded_s = (old.value_ns + ns_per_second / 2) / ns_per_second;
  finish(thread, old.value_ns == 0 ? 0 : std::max<std::int64_t>(rounded_s, 1));
}

// The kernel checks the arguments and chooses the timer's id.
void TracedNode::on_timer_create(Thread& thread) {
  const Registers& call = thread.call;
  if (const std::int64_t error = try_call(thread, call)) return finish(thread, error);
  SignalTimer& alarm = signal_timers_.emplace_back();
  alarm.pid = thread.process->pid;
  alarm.id = load<int>(thread.tid, call.rdx);
  alarm.clock = static_cast<clockid_t>(call.rdi);
  alarm.raises_signal = alarm.clock >= 0 && alarm.clock != CLOCK_PROCESS_CPUTIME_ID &&
                        alarm.clock != CLOCK_THREAD_CPUTIME_ID;
  alarm.value.sival_int = alarm.id;
  if (call.rsi != 0) {
    const auto event = load<sigevent>(thread.tid, call.rsi);
    alarm.signal = event.sigev_signo;
    alarm.value = event.sigev_value;
    if (event.sigev_notify == SIGEV_NONE) alarm.raises_signal = false;
    if (event.sigev_notify == SIGEV_THREAD_ID) alarm.tid = event._sigev_un._tid;
  }
  finish(thread, 0);
}

void TracedNode::on_timer(Thread& thread) {
  const Registers& call = thread.call;
  SignalTimer* const alarm = signal_timer_with(thread.process->pid, static_cast<int>(call.rdi));
  if (alarm == nullptr || alarm->id == interval_timer_id) return finish(thread, -EINVAL);
  const Instant now = instant_of(thread);
  switch (call.orig_rax) {
    case SYS_timer_settime:
      alarm->overrun = 0;
      alarm->has_fired = false;
      return finish(thread, set_timer(thread.tid, call, alarm->clock, now, alarm->timer));
    case SYS_timer_gettime:
      return finish(thread, store_setting(thread.tid, call.rsi, 1, alarm->timer.get(now)));
    case SYS_timer_getoverrun:
      return finish(thread, alarm->overrun);
    default:  // timer_delete, which the kernel executes too
      signal_timers_.remove_if([&](const SignalTimer& other) { return &other == alarm; });
  }
}

// Only the earliest timer fires, because two equal signals that are pending together become one.
bool TracedNode::fire_signal_timer() {
  const Instant now{now_ns_, wall_ns_};
  SignalTimer* due = nullptr;
  for (SignalTimer& alarm : signal_timers_) {
    if (!alarm.raises_signal || alarm.timer.deadline_ns(now) > now_ns_) continue;
    if (due == nullptr || alarm.timer.deadline_ns(now) < due->timer.deadline_ns(now)) due = &alarm;
  }
  if (due == nullptr) return false;
  const std::int64_t count = due->timer.take_expirations(now);
  const SignalMasks masks = signal_masks_of(due->tid != 0 ? due->tid : due->pid);
  const std::uint64_t pending = due->tid != 0 ? masks.pending : masks.pending_for_process;
  const bool is_pending = due->has_fired && (pending & signal_bit(due->signal)) != 0;
  const std::int64_t overrun = is_pending ? due->overrun + count : count - 1;
  due->overrun = static_cast<int>(std::min<std::int64_t>(overrun, INT32_MAX));
  if (is_pending) return true;
  due->has_fired = true;
  siginfo_t info{};
  info.si_signo = due->signal;
  info.si_code = SI_TIMER;
  info.si_timerid = due->id;
  info.si_overrun = due->overrun;
  info.si_value = due->value;
  if (due->tid != 0) {
    ::syscall(SYS_rt_tgsigqueueinfo, due->pid, due->tid, due->signal, &info);
  } else {
    ::syscall(SYS_rt_sigqueueinfo, due->pid, due->signal, &info);
  }
  deliver_signals(due->pid);
  return true;
}

}  // namespace netsplit::process
