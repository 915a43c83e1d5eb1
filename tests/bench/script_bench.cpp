// Protocols in JavaScript beside their twins in C++: run as the window runs them, recorded and
// judged; and checked. By the processor's time.
#include <benchmark/benchmark.h>

#include <cstdint>
#include <string>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "tests/bench/yardsticks.h"
#include "tests/core/scenario_faults.h"
#include "tests/script/twin.h"

namespace netsplit::bench {
namespace {

// With an interpreter that has read the script and done nothing else.
Setup setup_of(const std::string& id, bool as_script) {
  const Scenario& scenario = *find_scenario(id);
  if (!as_script) return scenario.setup;
  script::run_scripts();
  Setup setup = script::test::twin_of(scenario).setup;
  make_session(setup).value()->step(nullptr);
  return setup;
}

void timed(benchmark::State& state, const std::string& id, bool as_script) {
  Setup setup = setup_of(id, as_script);
  std::int64_t events = 0;
  while (state.KeepRunning()) {
    ++setup.seed;
    const std::unique_ptr<Session> session = make_session(setup).value();
    Trace trace(session->node_count());
    while (session->step(&trace)) {
    }
    events += session->events();
  }
  state.SetItemsProcessed(events);
}

void checked(benchmark::State& state, const std::string& id, bool as_script) {
  const Setup setup = setup_of(id, as_script);
  check::CheckOptions options;
  options.faults = check::faults_of(setup);
  options.limits.states_max = 200'000;
  options.limits.stop_at_violation = false;
  std::uint64_t states = 0;
  while (state.KeepRunning()) states += explore_setup(setup, options).value().exploration.distinct;
  state.SetItemsProcessed(static_cast<std::int64_t>(states));
  state.counters["states"] = static_cast<double>(states);
}

[[maybe_unused]] const bool scripts_added = [] {
  for (const bool as_script : {false, true}) {
    const auto add = [&](const std::string& what, auto run, const std::string& id) {
      const std::string name = what + (as_script ? "/script/" : "/twin/") + id;
      return benchmark::RegisterBenchmark(name.c_str(), run, id, as_script);
    };
    for (const char* id : {"lock-gc-pause", "2pc-blocking", "raft-replication", "gossip"})
      add("run", timed, id)->MinTime(0.05)->Repetitions(rounds);
    for (const char* id : {"lock-gc-pause", "2pc-blocking", "raft-election"})
      add("check", checked, id)->Iterations(1)->Repetitions(3);
  }
  return true;
}();

}  // namespace
}  // namespace netsplit::bench
