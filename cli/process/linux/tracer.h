// The ptrace operations that virtual time needs, on threads that this thread traces.
#pragma once

#include <sched.h>
#include <sys/types.h>
#include <sys/user.h>

#include <array>
#include <cstdint>
#include <ctime>
#include <map>
#include <optional>

#include "cli/process/linux/instruction_traps.h"

namespace netsplit::process {

using Address = std::uint64_t;  // in a traced process
using Registers = user_regs_struct;

// Operations on a stopped thread. If the thread has been killed they fail without effect, and the
// next wait reports its death.
std::int64_t trace(int request, pid_t tid, std::uint64_t address = 0, std::uint64_t data = 0);
Registers registers_of(pid_t tid);
void set_registers(pid_t tid, const Registers& registers);
bool read_memory(pid_t tid, Address from, void* to, std::size_t size);
bool write_memory(pid_t tid, Address to, const void* from, std::size_t size);

// Zero if the address is invalid.
template <class T>
T load(pid_t tid, Address from) {
  T value{};
  read_memory(tid, from, &value, sizeof value);
  return value;
}
template <class T>
bool store(pid_t tid, Address to, const T& value) {
  return write_memory(tid, to, &value, sizeof value);
}

// What the nodes of one run share. While it exists, the calling thread stays on one CPU, which its
// children inherit: they take turns anyway, and a switch within a CPU is several times cheaper.
class Tracer {
 public:
  static constexpr std::int64_t tick_ms = 100;

  Tracer();
  ~Tracer();
  Tracer(const Tracer&) = delete;
  Tracer& operator=(const Tracer&) = delete;

  // The thread's next status, as from waitpid. Returns nothing at the next tick of real time.
  std::optional<int> wait_or_tick(pid_t tid);
  int wait(pid_t tid);
  // Continues a stopped thread with a signal or 0, and then is like wait_or_tick(). It is faster
  // without `may_die`, but the death of a process with several threads then waits for the tick.
  std::optional<int> resume(pid_t tid, int signal, bool may_die);

  // Lets a thread that is stopped within a system call finish the call, and returns its result.
  std::int64_t finish_call(pid_t tid);
  // Makes a thread that is stopped after a system call execute another one.
  std::int64_t inject_call(pid_t tid, std::uint64_t number, std::array<std::uint64_t, 6> arguments);

 private:
  std::map<pid_t, int> statuses_;  // that arrived during a wait for another thread
  std::optional<timer_t> ticker_;
  cpu_set_t allowed_cpus_{};
  int cpu_ = -1;
  InstructionTraps traps_;
};

}  // namespace netsplit::process
