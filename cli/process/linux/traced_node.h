// A node program in virtual time. A seccomp filter stops the program at every system call that
// reads the time or random bytes, blocks, or may wake another thread. One thread runs at a time,
// until it blocks. When all threads are blocked, the node reports its earliest deadline to the
// test.
//
// traced_node.cpp schedules the threads, system_calls.cpp emulates the calls that never block, and
// blocking_calls.cpp emulates the others. The remaining files are output.cpp, timer_calls.cpp,
// signals.cpp and unmodelled_calls.cpp.
#pragma once

#include <csignal>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/process/linux/buffers.h"
#include "cli/process/linux/tracer.h"
#include "cli/process/linux/virtual_clock.h"
#include "cli/process/linux/virtual_timer.h"
#include "cli/process/linux/watchdog.h"
#include "cli/process/posix/child.h"
#include "core/base/rng.h"

namespace netsplit::process {

class TracedNode final : public maelstrom::NodeProcess {
 public:
  // Requires: the child is traced and stopped, and has not yet called execve.
  TracedNode(Tracer& tracer, Child child, std::uint64_t seed);
  ~TracedNode() override;

  maelstrom::NodeOutput run(Time now_us, std::string_view input) override;
  void set_wall_clock(Time offset_us) override;

  // The system calls at which the filter must stop the program.
  static std::vector<std::uint32_t> intercepted_calls();

 private:
  // Like Linux's timer slack, this keeps a loop of very short sleeps from taking too many steps.
  static constexpr std::int64_t sleep_ns_min = 50'000;
  static constexpr std::int64_t restart_result = -512;  // the kernel's ERESTARTSYS

  enum class FileKind : std::uint8_t { input, output, error, random, regular, timer, udp, stream };

  struct File {
    FileKind kind = FileKind::regular;
    ino_t inode = 0;
  };

  struct Process {
    pid_t pid = 0;
    pid_t virtual_pid = 0;
    pid_t parent = 0;
    bool stops_at_every_write = false;
    VirtualClock clock;
    std::map<int, File> files;  // a cache, by descriptor
  };

  enum class State : std::uint8_t {
    ready,
    sleeping,
    throttled,  // in a call that has its result, but must take time
    on_futex,
    on_input,  // in a read or a poll of standard input alone
    polling,   // in a call that is retried whenever a file or a child may have changed
    in_vfork,
  };

  // A blocking call that found nothing and will be executed again.
  struct Retry {
    Address instruction = 0, stack = 0;
    std::int64_t deadline_ns = no_deadline;
    bool will_succeed = false;
  };

  struct Thread {
    pid_t tid = 0;
    std::shared_ptr<Process> process;
    State state = State::ready;
    Registers call{};  // at the start of the current system call
    int signal = 0;    // to deliver when the thread continues
    bool exiting = false;
    std::int64_t deadline_ns = no_deadline;
    std::int64_t timeout_result = 0;
    std::uint64_t blocked_at = 0;  // the value of changes_, or of futex_waits_ for a futex
    Address futex = 0;
    std::uint32_t futex_value = 0, futex_bits = 0;
    Retry retry;
    std::vector<std::pair<Address, std::string>> select_sets;  // which a poll overwrites
    pid_t vfork_child = 0;
    int empty_polls = 0;
    bool runs_first = false;                 // so that no other thread takes its signal
    bool has_signal = false;                 // a signal was held back until the current call
    bool may_restart = false;                // a signal has just interrupted a restartable call
    std::optional<std::uint64_t> held_mask;  // its signal mask, while all signals are held back
  };

  struct FileTimer {
    VirtualTimer timer;
    clockid_t clock = 0;
    Descriptor writer;  // of the pipe that stands in for the timerfd
    ino_t inode = 0;
    bool readable = false;
    bool cancels_on_jump = false, cancelled = false;
  };

  struct SignalTimer {
    VirtualTimer timer;
    clockid_t clock = 0;
    pid_t pid = 0;
    pid_t tid = 0;  // the thread that gets the signal, or 0 for any
    int id = 0;
    int signal = SIGALRM;
    sigval value{};
    int overrun = 0;
    bool raises_signal = true, has_fired = false;
  };

  using Handler = void (TracedNode::*)(Thread&);
  static const std::map<std::uint64_t, Handler>& handlers();

  // Scheduling.
  void offer_input();
  Thread* next_thread();
  void wake_if_due(Thread& thread);
  void run_thread(Thread& thread);
  void on_stop(Thread& thread, int status);
  void on_call(Thread& thread);
  void on_clone(Thread& parent, int event);
  void on_exec(Thread& thread);
  void on_death(Thread& thread, int status);
  void end_vfork(pid_t child);
  bool emulate_instruction(Thread& thread);
  void fail(std::string failure, bool hit_limit);
  // Ends the node because of a limit of virtual time.
  void give_up(std::string cause);
  std::shared_ptr<Process> new_process(pid_t pid);

  // The ways in which a call ends. A call for which none is used is executed by the kernel.
  static void finish(Thread& thread, std::int64_t result);
  static void restart(Thread& thread);
  void block(Thread& thread, State state, std::int64_t deadline_ns, std::int64_t timeout_result);
  void finish_empty_poll(Thread& thread, std::int64_t result);

  // Calls that never block.
  void on_clock(Thread& thread);
  void on_usage(Thread& thread);
  void on_sysinfo(Thread& thread);
  void on_identity(Thread& thread);
  void on_getrandom(Thread& thread);
  void on_close(Thread& thread);
  void on_exit(Thread& thread);
  File file_of(Thread& thread, int descriptor);
  std::int64_t fill_random(pid_t tid, Address to, std::uint64_t size);

  // Output.
  void on_write(Thread& thread);
  void on_file_flags(Thread& thread);
  void collect_output();
  void stop_at_every_write(Thread& thread);
  void make_room_for_write(const Thread& thread);
  std::string* stream_with_room(FileKind kind, std::uint64_t size);

  // Calls that may block.
  void on_sleep(Thread& thread);
  void on_yield(Thread& thread);
  void on_futex(Thread& thread);
  void on_read(Thread& thread);
  void on_poll(Thread& thread);
  void on_wait(Thread& thread);
  void wait_on_futex(Thread& thread, bool absolute);
  std::int64_t wake_futex(const Thread& waker, Address futex, std::uint32_t wake_count,
                          std::uint32_t bits = UINT32_MAX, std::uint32_t requeue_count = 0);
  std::int64_t change_and_wake_futex(const Thread& waker);
  void read_stream(Thread& thread);
  std::int64_t try_call(Thread& thread, const Registers& call);
  bool has_input();
  bool polls_only_input(Thread& thread);
  static void finish_input_poll(Thread& thread);
  static bool is_retry(const Thread& thread);
  static std::int64_t deadline_after(const Thread& thread, std::int64_t timeout_ns);
  void report_time_left(const Thread& thread, std::int64_t deadline_ns) const;

  // Timers.
  void on_timerfd_create(Thread& thread);
  void on_timerfd(Thread& thread);
  void on_interval_timer(Thread& thread);
  void on_timer_create(Thread& thread);
  void on_timer(Thread& thread);
  void read_timer(Thread& thread, FileTimer& file, Buffer buffer);
  void make_unreadable(Thread& thread, FileTimer& file);
  void fire_file_timers();
  bool fire_signal_timer();
  void delete_signal_timers(pid_t pid, bool keeps_alarm);
  FileTimer* file_timer_with(ino_t inode);
  SignalTimer* signal_timer_with(pid_t pid, int id);
  std::int64_t next_timer_deadline() const;
  Instant instant_of(const Thread& thread) const;

  // Signals.
  void on_kill(Thread& thread);
  void deliver_signals(pid_t pid);
  void run_first(Thread& thread);
  void interrupt(Thread& thread);
  static void release_signals(Thread& thread);
  static void offer_restart(const Thread& thread);

  // Calls that virtual time does not model.
  static std::vector<std::uint64_t> unmodelled_calls();
  void on_unmodelled(Thread& thread);
  void on_connect(Thread& thread);
  void on_socket_option(Thread& thread);
  void on_execve(Thread& thread);
  void on_program_end(int status);

  Tracer& tracer_;
  Child child_;
  std::array<ino_t, 3> pipes_{};  // the inodes of the standard streams
  Rng bytes_, schedule_;
  std::int64_t boot_ns_;  // the monotonic time at the start of the test
  std::int64_t now_ns_ = 0, wall_ns_ = 0;
  pid_t next_virtual_pid_;
  std::list<Thread> threads_;
  std::list<FileTimer> file_timers_;
  std::list<SignalTimer> signal_timers_;
  std::uint64_t changes_ = 0;  // counts the events that may end a poll
  std::uint64_t calls_ = 0;
  std::uint64_t futex_waits_ = 0;
  std::uint64_t stream_bytes_ = 0;  // written to the program's own pipes in this call of run()
  bool yielded_ = false;
  bool started_ = false;
  std::string pending_input_;
  bool input_is_empty_ = true;    // the pipe is known to be empty
  std::string refusal_;           // describes the last call that was refused
  std::uint64_t refused_at_ = 0;  // the value of calls_
  maelstrom::NodeOutput output_;
  Watchdog watchdog_;
};

}  // namespace netsplit::process
