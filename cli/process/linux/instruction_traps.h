// The instructions rdtsc, rdtscp and cpuid trap in a traced program. The kernel reprograms the CPU
// whenever it switches between a thread that has these traps and one that does not. In a virtual
// machine, that makes a stop of the program four times as expensive, so the tracer's thread enables
// the same traps for itself.
#pragma once

namespace netsplit::process {

// Must be used by one thread. If that thread executes one of the instructions, for example to read
// the real clock, a signal handler disables the traps and the instruction runs normally.
class InstructionTraps {
 public:
  InstructionTraps();
  ~InstructionTraps() { disable(); }
  InstructionTraps(const InstructionTraps&) = delete;
  InstructionTraps& operator=(const InstructionTraps&) = delete;

  // This is cheap if the traps are already enabled.
  void enable() const;
  static void disable();

 private:
  bool can_recover_ = false;
};

}  // namespace netsplit::process
