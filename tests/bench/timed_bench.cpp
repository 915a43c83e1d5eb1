// What each reduction saves in a timed check of two independent orders.
#ifndef __EMSCRIPTEN__
#include <benchmark/benchmark.h>

#include <array>
#include <cstdio>
#include <fstream>
#include <iterator>
#include <string>
#include <utility>

#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "core/search/check_search.h"
#include "tests/bench/processor_time.h"

namespace netsplit::bench {
namespace {

constexpr const char* two_orders_file = "tests/cli/searches/two-orders.js";

Result<CheckPlan> plan_two_orders() {
  script::run_scripts();
  std::ifstream file(two_orders_file);
  if (!file) return Error{"run this benchmark in the repository's top folder"};
  Result<Scenario> scenario =
      parse_scenario(std::string(std::istreambuf_iterator<char>(file), {}), two_orders_file);
  if (!scenario) return scenario.failure();
  scenario.value().setup.parameters = {{"fix", 1}};
  CheckRequest request;
  request.timed = true;
  request.delays = 1;
  return plan_check(std::move(scenario).value(), request);
}

void timed_reductions(benchmark::State& state) {
  constexpr std::array<std::pair<const char*, check::TimedReductions>, 5> rows{{
      {"no reduction", {false, false, false, false}},
      {"and zone inclusion", {true, false, false, false}},
      {"and time shifts", {true, true, false, false}},
      {"and renamed calls", {true, true, true, false}},
      {"and late responses", {true, true, true, true}},
  }};
  Result<CheckPlan> plan = plan_two_orders();
  if (!plan) return state.SkipWithError(plan.error().c_str());
  double first_ms = 0;
  double first_states = 0;
  for ([[maybe_unused]] auto iteration : state) {
    for (const auto& [name, reductions] : rows) {
      plan.value().options.timed->reductions = reductions;
      const double begun_ms = processor_ms();
      const check::CheckReport report =
          explore_setup(plan.value().scenario.setup, plan.value().options).value();
      const double ms = processor_ms() - begun_ms;
      const auto states = static_cast<double>(report.exploration.distinct);
      if (first_states == 0) {
        first_ms = ms;
        first_states = states;
      }
      state.counters["states_ratio"] = first_states / states;
      state.counters["time_ratio"] = first_ms / ms;
      std::printf("%-20s%9.0f states (%4.1f times fewer)%7.0f ms (%4.1f times faster)\n", name,
                  states, first_states / states, ms, first_ms / ms);
    }
  }
}

BENCHMARK(timed_reductions)->Name("check/timed_reductions")->Iterations(1);

}  // namespace
}  // namespace netsplit::bench
#endif
