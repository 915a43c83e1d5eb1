// What a byte sent costs in a long run of each protocol, against a run a quarter as long.
// A "growth" near 1 means that the cost is in proportion to the work; 4 means that it is quadratic.
#include <benchmark/benchmark.h>

#include <cstdint>
#include <ctime>
#include <string>

#include "core/scenario/registry.h"
#include "tests/scenarios/long_run.h"

namespace netsplit::bench {
namespace {

double seconds_per_unit_of_work(const Setup& setup) {
  const auto session = make_session(setup);
  const std::clock_t begun = std::clock();
  while (session.value()->step(nullptr)) {
  }
  const auto work =
      static_cast<double>(session.value()->counters().bytes + session.value()->steps());
  return static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC / work;
}

void growth_of(benchmark::State& state, const std::string& protocol) {
  constexpr std::int64_t rounds = 100;
  double growth = 0;
  for ([[maybe_unused]] auto iteration : state) {
    growth = seconds_per_unit_of_work(test::long_run(protocol, 4 * rounds)) /
             seconds_per_unit_of_work(test::long_run(protocol, rounds));
  }
  state.counters["growth"] = growth;
}

[[maybe_unused]] const bool added_lengths = [] {
  for (const ProtocolEntry& protocol : protocols()) {
    const std::string name = protocol.info->name;
    benchmark::RegisterBenchmark(("length/" + name).c_str(), growth_of, name)->Iterations(1);
  }
  return true;
}();

}  // namespace
}  // namespace netsplit::bench
