// Checks of the library's experiments: how many end with something worth knowing when each has a
// second, and how fast a protocol's own handlers are explored beside a model written by hand.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/library/library.h"
#include "core/report/check_report.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "tests/bench/yardsticks.h"
#include "tests/core/scenario_faults.h"
#include "tests/scenarios/small_setups.h"

#ifndef __EMSCRIPTEN__
#include "core/search/threads/threads.h"
#endif

namespace netsplit::bench {
namespace {

using Clock = std::chrono::steady_clock;

SearchControl stopping_at(Clock::time_point end) {
  SearchControl control;
  control.is_cancelled = [end] { return Clock::now() >= end; };
  return control;
}

constexpr std::chrono::seconds time_for_each{1};

check::CheckOptions usual_options(const Scenario& scenario) {
  check::CheckOptions options;
  options.faults = check::faults_of(scenario.setup);
  options.expected_violations = expected_violations(scenario);
  options.widening = true;
  return options;
}

struct Worth {
  bool expects = false;  // a violation that a run can show
  bool found = true;     // all that it expects
  bool whole = false;    // something was explored whole
};

Worth worth_of(const Scenario& scenario, const check::CheckReport& report) {
  Worth worth;
  worth.whole = report.exploration.stop == check::Stop::complete || !report.whole.empty() ||
                !report.near.empty();
  for (const check::CheckedProperty& one : report.properties) {
    const bool expected = expected_of(scenario, one.name) == PropertyStatus::violated &&
                          one.kind != PropertyKind::sometimes;
    worth.expects = worth.expects || expected;
    if (expected && one.standing != PropertyStatus::violated) worth.found = false;
    if (one.standing == PropertyStatus::violated && one.way) worth.whole = true;
  }
  return worth;
}

void library_checked(benchmark::State& state) {
  int checked = 0;
  int verdicts = 0;
  int naive = 0;
  int found = 0;
  for (auto _ : state) {
    for (const Scenario& scenario : library()) {
      const Clock::time_point begun = Clock::now();
      const auto report = explore_setup(scenario.setup, usual_options(scenario),
                                        stopping_at(begun + time_for_each));
      if (!report) continue;  // too many nodes
      const Worth worth = worth_of(scenario, report.value());
      ++checked;
      verdicts += (worth.expects ? worth.found : worth.whole) ? 1 : 0;
      naive += worth.expects ? 1 : 0;
      found += worth.expects && worth.found ? 1 : 0;
    }
  }
  state.counters["checked"] = checked;
  state.counters["verdicts"] = verdicts;
  state.counters["found_share"] = static_cast<double>(found) / std::max(naive, 1);
}

// Counts the protocols whose correct variant is explored exhaustively within a minute, and whose
// broken variant is caught.
void small_setups_checked(benchmark::State& state) {
  const auto run = [](const CheckingSetup& small) {
    const Clock::time_point end = Clock::now() + std::chrono::minutes(1);
    return explore_setup(small.scenario.setup, test::options_of(small), stopping_at(end)).value();
  };
  script::run_scripts();
  const std::vector<test::SmallSetupCase> cases = test::small_setup_cases();
  int passed = 0;
  double slowest_seconds = 0;
  for (auto _ : state) {
    for (const test::SmallSetupCase& one : cases) {
      if (one.caught_by.empty()) continue;
      const Clock::time_point begun = Clock::now();
      const bool holds = test::status_of(run(one.correct), one.caught_by) == PropertyStatus::holds;
      slowest_seconds =
          std::max(slowest_seconds, std::chrono::duration<double>(Clock::now() - begun).count());
      if (holds && test::status_of(run(one.broken), one.caught_by) == PropertyStatus::violated)
        ++passed;
    }
  }
  state.counters["protocols"] = static_cast<double>(cases.size());
  state.counters["passed"] = passed;
  state.counters["share"] = passed / static_cast<double>(cases.size());
  state.counters["slowest_seconds"] = slowest_seconds;
}

// With `as_command`, the additional searches of `netsplit check` run too.
void explored(benchmark::State& state, std::string_view id, const check::Executor& execute,
              std::uint64_t states_max = 400'000, bool as_command = false) {
  const Scenario& scenario = *find_scenario(id);
  check::CheckOptions options = usual_options(scenario);
  options.widening = as_command;
  options.limits.states_max = states_max;
  options.limits.stop_at_violation = false;
  SearchControl control;
  control.execute = execute;
  std::uint64_t states = 0;
  for (auto _ : state)
    states += explore_setup(scenario.setup, options, control).value().exploration.distinct;
  state.SetItemsProcessed(static_cast<std::int64_t>(states));
}

[[maybe_unused]] const bool has_check_benchmarks = [] {
  const auto add = [](const std::string& name, auto run) {
    return benchmark::RegisterBenchmark(name.c_str(), run)
        ->Iterations(1)
        ->Unit(benchmark::kMillisecond);
  };
  add("check/library", library_checked);
  add("check/small-setups", small_setups_checked);
  for (const bool as_command : {false, true}) {
    add(as_command ? "check/long/command" : "check/long/explorer", [as_command](
                                                                       benchmark::State& state) {
      explored(state, "raft-election", check::run_in_order, 2'000'000, as_command);
    })->Repetitions(3);
  }
  for (const std::string_view id : {"raft-election", "2pc-blocking", "paxos-duel"}) {
    const std::string name = "check/" + std::string(id);
    add(name, [id](benchmark::State& state) { explored(state, id, check::run_in_order); })
        ->Repetitions(rounds)
        ->UseRealTime();
#ifndef __EMSCRIPTEN__
    add(name + "/two-threads",
        [id](benchmark::State& state) { explored(state, id, on_threads(2)); })
        ->Repetitions(rounds)
        ->UseRealTime();
#endif
  }
  return true;
}();

}  // namespace
}  // namespace netsplit::bench
