// Scheduling: which thread runs, and what happens when a thread starts, stops or dies.
#include "cli/process/linux/traced_node.h"

#include <asm/prctl.h>
#include <cpuid.h>
#include <elf.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <bit>
#include <csignal>

namespace netsplit::process {
namespace {

// Above the kernel's highest process id, so that a virtual id never names a real process.
constexpr pid_t virtual_pid_min = 1 << 22;
// A thread that makes this many calls without blocking lets the others run.
constexpr int calls_per_turn = 1000;
constexpr std::int64_t start_cpu_s = 30, step_cpu_s = 5;

ino_t inode_of(const Descriptor& file) {
  struct stat status {};
  ::fstat(file.get(), &status);
  return status.st_ino;
}

// The auxiliary vector follows the arguments and the environment on a new program's stack.
Address auxiliary_vector(pid_t tid) {
  const Address stack = registers_of(tid).rsp;
  Address at = stack + 8 * (load<std::uint64_t>(tid, stack) + 2);
  while (load<Address>(tid, at) != 0) at += 8;
  return at + 8;
}

// Hides the hardware's random number generator and the number of the current CPU.
void emulate_cpuid(Registers& registers) {
  const auto leaf = static_cast<unsigned>(registers.rax);
  const auto subleaf = static_cast<unsigned>(registers.rcx);
  unsigned a = 0, b = 0, c = 0, d = 0;
  InstructionTraps::disable();
  __cpuid_count(leaf, subleaf, a, b, c, d);
  if (leaf == 1) b &= 0x00ffffffU, c &= ~unsigned{bit_RDRND};
  if (leaf == 7 && subleaf == 0) b &= ~unsigned{bit_RDSEED};
  if (leaf == 0xb || leaf == 0x1f) d = 0;
  registers.rax = a, registers.rbx = b, registers.rcx = c, registers.rdx = d;
}

}  // namespace

TracedNode::TracedNode(Tracer& tracer, Child child, std::uint64_t seed)
    : tracer_(tracer),
      child_(std::move(child)),
      pipes_{inode_of(child_.in), inode_of(child_.out), inode_of(child_.err)},
      bytes_(seed, 0, 0),
      schedule_(seed, 1, 0),
      boot_ns_(bytes_.between(1000 * ns_per_second, 2000 * ns_per_second)),
      next_virtual_pid_(virtual_pid_min + static_cast<pid_t>(bytes_.below(1 << 22))) {
  Thread& main = threads_.emplace_back();
  main.tid = child_.pid;
  main.process = new_process(child_.pid);
}

TracedNode::~TracedNode() {
  for (const Thread& thread : threads_) ::kill(thread.process->pid, SIGKILL);
  for (const Thread& thread : threads_) {
    while (WIFSTOPPED(tracer_.wait(thread.tid))) trace(PTRACE_CONT, thread.tid);
  }
}

std::shared_ptr<TracedNode::Process> TracedNode::new_process(pid_t pid) {
  auto process = std::make_shared<Process>();
  process->pid = pid;
  process->virtual_pid = next_virtual_pid_++;
  return process;
}

maelstrom::NodeOutput TracedNode::run(Time now_us, std::string_view input) {
  now_ns_ = boot_ns_ + now_us * 1000;
  pending_input_ += input;
  stream_bytes_ = 0;
  watchdog_.reset(std::exchange(started_, true) ? step_cpu_s : start_cpu_s);
  fire_file_timers();
  fire_signal_timer();
  while (output_.failure.empty()) {
    offer_input();
    if (Thread* const thread = next_thread()) {
      run_thread(*thread);
    } else if (!fire_signal_timer()) {
      break;
    }
    std::string failure = watchdog_.check_pile_up();
    if (!failure.empty()) fail(std::move(failure), true);
    std::string cause = watchdog_.check_counts();
    if (!cause.empty()) give_up(std::move(cause));
  }
  collect_output();
  std::int64_t deadline_ns = next_timer_deadline();
  for (const Thread& thread : threads_) deadline_ns = std::min(deadline_ns, thread.deadline_ns);
  if (deadline_ns != no_deadline) output_.next_us = (deadline_ns - boot_ns_ + 999) / 1000;
  return std::exchange(output_, {});
}

// Input goes straight into the buffer of a blocked read, and otherwise into the pipe.
void TracedNode::offer_input() {
  for (Thread& thread : threads_) {
    if (pending_input_.empty() || !input_is_empty_) break;
    if (thread.state != State::on_input || thread.call.orig_rax != SYS_read) continue;
    const std::size_t size = std::min<std::size_t>(pending_input_.size(), thread.call.rdx);
    if (!write_memory(thread.tid, thread.call.rsi, pending_input_.data(), size)) break;
    pending_input_.erase(0, size);
    finish(thread, static_cast<std::int64_t>(size));
  }
  if (!feed(child_.in, pending_input_)) return;
  input_is_empty_ = false;
  ++changes_;
}

void TracedNode::give_up(std::string cause) {
  if (output_.failure.empty()) output_.needs_real_time = true;
  fail(std::move(cause), true);
}

void TracedNode::fail(std::string failure, bool hit_limit) {
  if (!output_.failure.empty()) return;
  output_.failure = std::move(failure);
  output_.hit_limit = hit_limit;
}

void TracedNode::wake_if_due(Thread& thread) {
  const bool changed = thread.blocked_at != changes_;
  if (thread.state == State::polling && changed) {
    for (const auto& [address, set] : thread.select_sets)
      write_memory(thread.tid, address, set.data(), set.size());
    thread.retry = {thread.call.rip, thread.call.rsp, thread.deadline_ns, false};
    restart(thread);
  } else if (thread.state == State::on_input && changed && has_input()) {
    thread.call.orig_rax == SYS_poll ? finish_input_poll(thread) : restart(thread);
  } else if (thread.deadline_ns <= now_ns_) {
    if (thread.state == State::polling) report_time_left(thread, thread.deadline_ns);
    finish(thread, thread.timeout_result);
  }
  if (thread.state == State::on_input) thread.blocked_at = changes_;
}

TracedNode::Thread* TracedNode::next_thread() {
  std::uint32_t ready_count = 0;
  for (Thread& thread : threads_) {
    wake_if_due(thread);
    if (thread.state != State::ready) continue;
    if (std::exchange(thread.runs_first, false)) return &thread;
    ++ready_count;
  }
  std::uint32_t skipped = ready_count > 1 ? schedule_.below(ready_count) : 0;
  for (Thread& thread : threads_) {
    if (thread.state == State::ready && skipped-- == 0) return &thread;
  }
  return nullptr;
}

void TracedNode::run_thread(Thread& thread) {
  yielded_ = false;
  for (int calls = 0; calls < calls_per_turn; ++calls) {
    thread.process->clock.set(thread.tid, now_ns_, wall_ns_);
    const bool may_die = thread.exiting || thread.signal != 0;
    std::optional<int> status =
        tracer_.resume(thread.tid, std::exchange(thread.signal, 0), may_die);
    for (; !status; status = tracer_.wait_or_tick(thread.tid)) {
      collect_output();  // the thread may be blocked in a write
      if (!output_.failure.empty()) return;
      std::string cause = watchdog_.tick(thread.process->pid, thread.tid);
      if (!cause.empty()) return give_up(std::move(cause));
    }
    watchdog_.note_stop();
    if (!WIFSTOPPED(*status)) return on_death(thread, *status);
    on_stop(thread, *status);
    if (thread.state != State::ready || yielded_ || !output_.failure.empty()) return;
  }
}

void TracedNode::on_stop(Thread& thread, int status) {
  const int event = status >> 16;
  const bool may_restart = std::exchange(thread.may_restart, false);
  if (event == PTRACE_EVENT_SECCOMP) {
    on_call(thread);
  } else if (event == PTRACE_EVENT_EXEC) {
    on_exec(thread);
  } else if (event != 0) {
    on_clone(thread, event);
  } else if (WSTOPSIG(status) != SIGSEGV || !emulate_instruction(thread)) {
    thread.signal = WSTOPSIG(status);
    if (may_restart) offer_restart(thread);
  }
}

void TracedNode::on_call(Thread& thread) {
  ++calls_;
  thread.call = registers_of(thread.tid);
  release_signals(thread);
  const auto handler = handlers().find(thread.call.orig_rax);
  if (handler != handlers().end()) (this->*handler->second)(thread);
  if (thread.has_signal) interrupt(thread);
}

void TracedNode::on_clone(Thread& parent, int event) {
  std::uint64_t tid = 0;
  if (trace(PTRACE_GETEVENTMSG, parent.tid, 0, std::bit_cast<std::uint64_t>(&tid)) != 0) return;
  const Registers call = registers_of(parent.tid);
  Thread& child = threads_.emplace_back();
  child.tid = static_cast<pid_t>(tid);
  child.process = parent.process;
  if (call.orig_rax != SYS_clone || (call.rdi & CLONE_THREAD) == 0) {
    watchdog_.note_fork(child.tid);
    child.process = new_process(child.tid);
    child.process->parent = parent.process->pid;
    child.process->stops_at_every_write = parent.process->stops_at_every_write;
    child.process->clock = parent.process->clock;
  }
  if (!WIFSTOPPED(tracer_.wait(child.tid))) return threads_.pop_back();
  if (event != PTRACE_EVENT_VFORK) return;
  parent.state = State::in_vfork;
  parent.vfork_child = child.tid;
}

void TracedNode::end_vfork(pid_t child) {
  for (Thread& thread : threads_) {
    if (thread.state == State::in_vfork && thread.vfork_child == child) thread.state = State::ready;
  }
}

void TracedNode::on_exec(Thread& thread) {
  const pid_t tid = thread.tid;
  threads_.remove_if(
      [&](const Thread& other) { return other.process == thread.process && other.tid != tid; });
  end_vfork(tid);
  thread.process->files.clear();
  delete_signal_timers(tid, true);
  ++changes_;
  tracer_.finish_call(tid);
  constexpr std::uint64_t code_segment_32 = 0x23;
  if (registers_of(tid).cs == code_segment_32) return give_up("is a 32-bit program");
  const Address vdso = thread.process->clock.install(tracer_, tid);
  if (vdso == 0) return give_up("cannot be given a virtual clock");
  // Makes the instruction cpuid fault, if the CPU has that feature.
  tracer_.inject_call(tid, SYS_arch_prctl, {ARCH_SET_CPUID, 0});
  for (Address at = auxiliary_vector(tid);; at += sizeof(Elf64_auxv_t)) {
    const auto [type, value] = load<std::array<std::uint64_t, 2>>(tid, at);
    if (type == AT_NULL) break;
    if (type == AT_SYSINFO_EHDR) store(tid, at + 8, vdso);
    if (type == AT_RANDOM) fill_random(tid, value, 16);
  }
}

void TracedNode::on_death(Thread& thread, int status) {
  const std::shared_ptr<Process> process = thread.process;
  const pid_t tid = thread.tid;
  const bool alone = thread.exiting && thread.call.orig_rax == SYS_exit && tid != process->pid;
  for (Thread& other : threads_) {
    if (other.process != process || other.tid == tid) continue;
    if (!alone) {
      tracer_.wait(other.tid);
    } else if (other.state == State::on_futex &&
               load<std::uint32_t>(other.tid, other.futex) != other.futex_value) {
      finish(other, 0);  // the kernel has cleared the word on which pthread_join waits
    }
  }
  threads_.remove_if(
      [&](const Thread& other) { return alone ? other.tid == tid : other.process == process; });
  end_vfork(tid);
  ++changes_;
  if (alone) return;
  delete_signal_timers(process->pid, false);
  if (process->pid == child_.pid) return on_program_end(status);
  deliver_signals(process->parent);
}

// The instructions rdtsc, rdtscp and cpuid fault in a traced process.
bool TracedNode::emulate_instruction(Thread& thread) {
  Registers registers = registers_of(thread.tid);
  const auto opcode = load<std::uint16_t>(thread.tid, registers.rip);
  const bool is_rdtscp =
      opcode == 0x010f && load<std::uint8_t>(thread.tid, registers.rip + 2) == 0xf9;
  if (opcode == 0xa20f) {
    emulate_cpuid(registers);
  } else if (opcode == 0x310f || is_rdtscp) {
    const auto cycles = static_cast<std::uint64_t>(thread.process->clock.read(thread.tid));
    registers.rax = cycles & 0xffffffffU;
    registers.rdx = cycles >> 32;
    if (is_rdtscp) registers.rcx = 0;
  } else {
    return false;
  }
  registers.rip += is_rdtscp ? 3 : 2;
  set_registers(thread.tid, registers);
  return true;
}

void TracedNode::finish(Thread& thread, std::int64_t result) {
  Registers registers = thread.call;
  registers.orig_rax = UINT64_MAX;  // the kernel skips the call
  registers.rax = static_cast<std::uint64_t>(result);
  set_registers(thread.tid, registers);
  thread.state = State::ready;
  thread.deadline_ns = no_deadline;
}

void TracedNode::restart(Thread& thread) {
  thread.call.rip -= 2;  // the length of the instruction `syscall`
  finish(thread, static_cast<std::int64_t>(thread.call.orig_rax));
}

void TracedNode::block(Thread& thread, State state, std::int64_t deadline_ns,
                       std::int64_t timeout_result) {
  if (deadline_ns <= now_ns_) return finish_empty_poll(thread, timeout_result);
  thread.state = state;
  thread.deadline_ns = deadline_ns;
  thread.timeout_result = timeout_result;
  thread.blocked_at = state == State::on_futex ? ++futex_waits_ : changes_;
  thread.empty_polls = 0;
}

// A program that polls in a loop never blocks, so its polls must take time.
void TracedNode::finish_empty_poll(Thread& thread, std::int64_t result) {
  constexpr int free_polls = 20;
  constexpr std::int64_t poll_ns = 1'000'000;
  yielded_ = true;
  if (thread.empty_polls < free_polls) {
    ++thread.empty_polls;
    return finish(thread, result);
  }
  thread.state = State::throttled;
  thread.deadline_ns = now_ns_ + poll_ns;
  thread.timeout_result = result;
}

}  // namespace netsplit::process
