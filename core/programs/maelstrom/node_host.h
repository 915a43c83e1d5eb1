// The boundary between a test and the programs under test. The test decides what a node receives
// and when. A host (cli/process) runs the programs, in virtual or in real time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"

namespace netsplit::maelstrom {

// The most that a node may write without waiting for anything, and the longest line.
inline constexpr std::size_t output_bytes_max = std::size_t{16} << 20;

struct NodeOutput {
  std::string out;          // standard output; the last line may be incomplete
  std::string err;          // standard error
  Time next_us = never_us;  // when the node must run again, even without input
  // Why the node cannot continue, as a predicate: "exited with status 3". Empty if it can.
  std::string failure;
  bool hit_limit = false;  // the host stopped the node; another run would be as slow
  // The failure is a limit of virtual time and not an error of the program, such as a system call
  // that is not modelled, or a spin loop. Only a run in real time can judge such a program.
  bool needs_real_time = false;
};

// One running node. Destroying it kills the program and all its child processes.
class NodeProcess {
 public:
  virtual ~NodeProcess() = default;

  // Appends `input` to standard input and lets the node run until it waits.
  // Requires: `now_us` never decreases, and no earlier call reported a failure.
  virtual NodeOutput run(Time now_us, std::string_view input) = 0;
  // The test does not call run() on a paused node.
  virtual void set_paused(bool /*paused*/) {}
  // Sets the wall clock to `offset_us` + the test's time, in microseconds since 1970.
  virtual void set_wall_clock(Time /*offset_us*/) {}
};

struct Wakeup {
  Time now_us = 0;
  std::int32_t node = -1;  // a node that must run, or -1 if the requested time has come
};

// The nodes of one run. A host and its nodes are used by one thread, and the host outlives them.
class NodeHost {
 public:
  virtual ~NodeHost() = default;

  // `seed` determines the random bytes and the thread schedule that the program gets.
  virtual Result<std::unique_ptr<NodeProcess>> start(std::int32_t node, std::uint64_t seed) = 0;
  // Lets time pass until `until_us`, or until a node has output. Virtual time passes at once.
  virtual Wakeup wait(Time until_us) { return {until_us, -1}; }
};

}  // namespace netsplit::maelstrom
