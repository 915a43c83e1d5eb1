// netsplit-bench: runs the benchmarks, then says how they stand against their targets.
//
//   netsplit-bench [--results=FILE] [--native=FILE] [options of Google Benchmark]
//
// --results writes what the table is made of to a file; --native reads such a file and compares
// with it, so that the program in WebAssembly can be set against the native one.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tests/bench/yardsticks.h"

namespace netsplit::bench {
namespace {

// By "benchmark counter".
using Results = std::map<std::string, double>;

#ifdef __EMSCRIPTEN__
constexpr double network_frame_ms = 10;
#else
constexpr double network_frame_ms = 4;
#endif

const std::vector<Yardstick> yardsticks = {
#ifndef __EMSCRIPTEN__  // in wasm it is set against the native program, below
    {"PHOLD, 1,000 nodes", "times the baseline loop's rate", "phold/world/1000", "items_per_second",
     "phold/bare/1000", 1.2, false, 2},
    {"PHOLD, 1,000,000 nodes", "times the baseline loop's rate", "phold/world/1000000",
     "items_per_second", "phold/bare/1000000", 3, false, 2},
#endif
    {"PHOLD with a full trace and logical clocks, 5 nodes", "events a second", "phold/traced/5",
     "items_per_second", "", 1e6, false, 0},
    {"Seek in a run of a million events, median", "ms", "timeline/seek", "median_ms", "", 50, true,
     3},
    {"Keyframe memory for a run of a million events", "MiB", "timeline/seek", "keyframes_MiB", "",
     64, true, 1},
    {"Network frame, 1,000 nodes and 5,000 messages", "ms", "window/network/1000/5", "median_ms",
     "", network_frame_ms, true, 2},
    {"Space-time frame, 200,000 events", "ms", "space-time/whole", "median_ms", "", 4, true, 2},
    {"Space-time frame, causal past shaded", "ms", "space-time/shaded", "median_ms", "", 4, true,
     2},
    {"Space-time frame, a tenth of the run in view", "ms", "space-time/part", "median_ms", "", 4,
     true, 2},
    {"Space-time frame, logical time", "ms", "space-time/logical", "median_ms", "", 4, true, 2},
    {"Sweep of lock-fenced, all properties checked", "seeds a second", "sweep/lock-fenced",
     "items_per_second", "", 20e3, false, 0},
    {"Sweep of 2pc-recovery", "seeds a second", "sweep/2pc-recovery", "items_per_second", "", 20e3,
     false, 0},
    {"Sweep of paxos-commit", "seeds a second", "sweep/paxos-commit", "items_per_second", "", 10e3,
     false, 0},
    {"Step rate in a sweep of lock-fenced", "times the baseline loop's rate", "sweep/lock-fenced",
     "steps_per_second", "sweep/bare", 0.3, false, 2},
    {"Memory overhead per node, a million nodes", "bytes", "million/start", "bytes_per_node", "",
     300, true, 0},
    {"Gossip convergence, a million nodes", "s", "gossip/converge/1000000", "seconds", "", 60, true,
     1},
    {"Memory overhead per node during gossip", "bytes", "gossip/converge/1000000", "bytes_per_node",
     "", 300, true, 0},
    {"Raft, 5 servers under load, all properties checked", "events a second", "raft/judged/5",
     "items_per_second", "", 50e3, false, 0},
    {"Raft, 5 servers under load, simulation only", "times the baseline loop's rate",
     "raft/alone/5", "items_per_second", "phold/bare/1000", 0.3, false, 2},
    {"Model checking two-phase commit, 8 participants", "times the baseline loop's rate",
     "explorer/two-phase/8", "items_per_second", "explorer/bare/8", 0.45, false, 2},
    {"Model checking two-phase commit, 8 participants, two threads",
     "times the single-threaded rate", "explorer/two-threads/8", "items_per_second",
     "explorer/one-thread/8", 1.6, false, 2},
    {"Model checking two-phase commit, 9 participants", "MiB", "explorer/two-phase/9", "MiB", "",
     4096, true, 0},
    {"Model checks with a useful result within a second", "experiments", "check/library",
     "verdicts", "", 120, false, 0},
    {"All expected violations found within a second", "of the experiments that expect a violation",
     "check/library", "found_share", "", 0.95, false, 2},
    {"Small setups that are exhaustive within a minute and catch the bug", "of the protocols",
     "check/small-setups", "share", "", 0.9, false, 2},
    {"netsplit check on 2 million states of raft-election", "times the explorer's own rate",
     "check/long/command", "items_per_second", "check/long/explorer", 0.8, false, 2},
    {"Bugs that the fuzzer finds within a minute", "of those that need a fault", "fuzz/library",
     "found_share", "", 0.95, false, 2},
    {"Fuzzing until the first violation, median", "s", "fuzz/library", "median_seconds", "", 1,
     true, 3},
    {"Verifying a design until its bug is found, slowest", "s", "fuzz/design_corpus",
     "slowest_seconds", "", 2, true, 2},
    {"Model checking raft-election", "times the abstract two-phase commit model's rate",
     "check/raft-election", "items_per_second", "explorer/two-phase/8", 0.05, false, 3},
    {"Model checking 2pc-blocking", "times the abstract two-phase commit model's rate",
     "check/2pc-blocking", "items_per_second", "explorer/two-phase/8", 0.05, false, 3},
    {"Model checking paxos-duel", "times the abstract two-phase commit model's rate",
     "check/paxos-duel", "items_per_second", "explorer/two-phase/8", 0.05, false, 3},
    {"Model checking 2pc-blocking, two threads", "times the single-threaded rate",
     "check/2pc-blocking/two-threads", "items_per_second", "check/2pc-blocking", 1.6, false, 2},
    {"Simulating lock-gc-pause in JavaScript", "times the C++ version's rate",
     "run/script/lock-gc-pause", "items_per_second", "run/twin/lock-gc-pause", 1.0 / 25, false, 3},
    {"Simulating 2pc-blocking in JavaScript", "times the C++ version's rate",
     "run/script/2pc-blocking", "items_per_second", "run/twin/2pc-blocking", 1.0 / 25, false, 3},
    {"Simulating raft-replication in JavaScript", "times the C++ version's rate",
     "run/script/raft-replication", "items_per_second", "run/twin/raft-replication", 1.0 / 25,
     false, 3},
    {"Simulating gossip in JavaScript", "times the C++ version's rate", "run/script/gossip",
     "items_per_second", "run/twin/gossip", 1.0 / 25, false, 3},
    {"Model checking lock-gc-pause in JavaScript", "times the C++ version's rate",
     "check/script/lock-gc-pause", "items_per_second", "check/twin/lock-gc-pause", 1.0 / 3, false,
     2},
    {"Model checking 2pc-blocking in JavaScript", "times the C++ version's rate",
     "check/script/2pc-blocking", "items_per_second", "check/twin/2pc-blocking", 1.0 / 3, false, 2},
    {"Model checking raft-election in JavaScript", "times the C++ version's rate",
     "check/script/raft-election", "items_per_second", "check/twin/raft-election", 1.0 / 3, false,
     2},
    // stateright 0.31 takes 9 to 13 s for its 1 194 428 states, on a machine of this kind.
    {"Model checking Paxos, 3 clients", "states a second", "explorer/paxos/3", "items_per_second",
     "", 1'194'428 / 0.9, false, 0},
    {"Linearizability check, hard history", "ms", "judge/hard", "ms", "", 48, true, 3},
    {"Linearizability check, hard history", "times as fast as the textbook algorithm", "judge/hard",
     "items_per_second", "judge/hard/textbook", 5, false, 0},
    {"Linearizability check, easy history", "ms", "judge/easy", "ms", "", 0.1, true, 3},
    {"Linearizability check, key-value store with 50 clients", "ms", "judge/store50", "ms", "", 65,
     true, 2},
    {"Linearizability check, key-value store with 50 clients",
     "times as fast as the textbook algorithm", "judge/store50", "items_per_second",
     "judge/store50/textbook", 5, false, 1},
    {"History file, 100,000 register operations by 5 clients", "s", "judge/file/100000/5",
     "seconds", "", 1, true, 2},
    {"History file, 100,000 register operations by 50 clients", "s", "judge/file/100000/50",
     "seconds", "", 10, true, 2},
    {"History file, 1,000,000 register operations by 30 clients", "MiB", "judge/file/1000000/30",
     "MiB", "", 2048, true, 0},
    {"History file, 10,000 register operations by 50 clients that reuse 100 values", "s",
     "judge/repeated/100", "seconds", "", 3, true, 2},
    {"History file, 100,000 list-append transactions", "s", "judge/lists/100000", "seconds", "", 3,
     true, 2},
};

struct NativeYardstick {
  std::string sentence;
  std::string benchmark;
  double target;
};
const std::vector<NativeYardstick> native_yardsticks = {
    {"PHOLD with a full trace and logical clocks, 5 nodes", "phold/traced/5", 0.6},
    {"PHOLD, 1,000 nodes", "phold/world/1000", 0.5},
    {"PHOLD, 1,000,000 nodes", "phold/world/1000000", 0.5},
    {"Model checking two-phase commit, 8 participants", "explorer/two-phase/8", 0.7},
};

// Of several rounds the table takes the median, but of a rate the fastest round: what else a
// machine does makes a round slower, never faster, and does not fall on both sides of a pair alike.
class Reporter : public benchmark::ConsoleReporter {
 public:
  Reporter() : ConsoleReporter(OO_None) {}
  void ReportRuns(const std::vector<Run>& runs) override {
    std::vector<Run> shown;
    for (const Run& run : runs) {
      const bool aggregate = run.run_type == Run::RT_Aggregate;
      if (aggregate || run.repetitions <= 1) shown.push_back(run);
      std::string benchmark = run.run_name.function_name;
      if (!run.run_name.args.empty()) benchmark += '/' + run.run_name.args;
      for (const auto& [name, counter] : run.counters) {
        double& result = results[benchmark + ' ' + name];
        if (name.ends_with("_per_second")) {
          if (!aggregate) result = std::max(result, counter.value);
        } else if (!aggregate || run.aggregate_name == "median") {
          result = counter.value;
        }
      }
    }
    ConsoleReporter::ReportRuns(shown);
  }
  Results results;
};

// True when the number was measured.
bool value_of(const Results& results, const std::string& benchmark, const std::string& counter,
              double& value) {
  const auto at = results.find(benchmark + ' ' + counter);
  if (at == results.end()) return false;
  value = at->second;
  return true;
}

void print_targets(const Results& results) {
  std::printf("\n");
  for (const Yardstick& yardstick : yardsticks) {
    double value = 0;
    double over = 1;
    if (!value_of(results, yardstick.benchmark, yardstick.counter, value)) continue;
    if (!yardstick.over.empty() && !value_of(results, yardstick.over, yardstick.counter, over)) {
      continue;
    }
    value /= over;
    const bool reached = yardstick.at_most ? value <= yardstick.target : value >= yardstick.target;
    std::printf("%s: %.*f %s (target: at %s %g)%s\n", yardstick.sentence.c_str(), yardstick.digits,
                value, yardstick.unit.c_str(), yardstick.at_most ? "most" : "least",
                yardstick.target, reached ? "" : "  <- missed");
  }
}

void print_against_native(const Results& results, const Results& native) {
  for (const NativeYardstick& yardstick : native_yardsticks) {
    double here = 0;
    double there = 0;
    if (!value_of(results, yardstick.benchmark, "items_per_second", here)) continue;
    if (!value_of(native, yardstick.benchmark, "items_per_second", there)) continue;
    const double ratio = here / there;
    std::printf("%s, wasm: %.2f times the native rate (target: at least %g)%s\n",
                yardstick.sentence.c_str(), ratio, yardstick.target,
                ratio >= yardstick.target ? "" : "  <- missed");
  }
}

Results read(const std::string& path) {
  Results results;
  std::ifstream file(path);
  std::string benchmark;
  std::string counter;
  double value = 0;
  while (file >> benchmark >> counter >> value) results[benchmark + ' ' + counter] = value;
  return results;
}

int run(int argc, char** argv) {
  std::string results_path;
  std::string native_path;
  // Turns are taken at random, so that what else the machine does falls on both sides of a pair.
  std::string in_turns = "--benchmark_enable_random_interleaving=true";
  std::vector<char*> arguments{argv[0], in_turns.data()};
  for (int i = 1; i < argc; ++i) {
    const std::string_view argument = argv[i];
    if (argument.starts_with("--results=")) {
      results_path = argument.substr(10);
    } else if (argument.starts_with("--native=")) {
      native_path = argument.substr(9);
    } else {
      arguments.push_back(argv[i]);
    }
  }
  int count = static_cast<int>(arguments.size());
  benchmark::Initialize(&count, arguments.data());
  if (benchmark::ReportUnrecognizedArguments(count, arguments.data())) return 2;
  Reporter reporter;
  benchmark::RunSpecifiedBenchmarks(&reporter);
  print_targets(reporter.results);
  if (!native_path.empty()) print_against_native(reporter.results, read(native_path));
  if (!results_path.empty()) {
    std::ofstream file(results_path);
    for (const auto& [name, value] : reporter.results) file << name << ' ' << value << '\n';
    if (!file) {
      std::fprintf(stderr, "netsplit-bench: %s cannot be written\n", results_path.c_str());
      return 1;
    }
  }
  return 0;
}

}  // namespace
}  // namespace netsplit::bench

int main(int argc, char** argv) { return netsplit::bench::run(argc, argv); }
