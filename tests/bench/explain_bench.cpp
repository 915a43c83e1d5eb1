// Explaining a run of 100,000 events, compared with simulating it once.
#include <benchmark/benchmark.h>

#include <memory>

#include "core/explain/explanation.h"
#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "tests/bench/processor_time.h"

namespace netsplit::bench {
namespace {

void explain_raft(benchmark::State& state) {
  constexpr std::int64_t events = 100'000;
  Setup setup = find_scenario("play-raft")->setup;
  setup.until_us = hours(24);
  const std::unique_ptr<Session> initial = make_session(setup).value();
  for ([[maybe_unused]] auto iteration : state) {
    const double begun_ms = processor_ms();
    const std::unique_ptr<Session> run = initial->clone();
    Trace trace(run->node_count());
    while (trace.size() < events && run->step(&trace)) {
    }
    const double simulated_ms = processor_ms();
    const Explanation explanation =
        explain_run(*run, trace, nullptr, run->steps(), [&](Time) { return initial->clone(); });
    const double explain_ms = processor_ms() - simulated_ms;
    state.counters["events"] = static_cast<double>(trace.size());
    state.counters["explain_ms"] = explain_ms;
    state.counters["times_simulation"] = explain_ms / (simulated_ms - begun_ms);
    state.SetLabel(explanation.left_out.english());
  }
}

BENCHMARK(explain_raft)->Name("explain/raft")->Iterations(3)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace netsplit::bench
