// One order of steps that commute is enough: the same states, at the same depths, as with all.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <vector>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/search/check/run_check.h"

namespace netsplit::test::commuting_steps_test {

using check::WorldModel;
using State = WorldModel::State;

namespace {

WorldModel model_of(const Scenario& scenario) {
  check::CheckOptions options;
  options.faults = {1, 1, 1};
  const check::CheckedProtocol& protocol = *find_protocol(scenario.setup.protocol)->checked;
  auto made = WorldModel::make(protocol, scenario.setup, options);
  REQUIRE_MESSAGE(made.ok(), made.error());
  return std::move(made).value();
}

// Level by level, as many as there are states for.
template <class Next>
std::vector<std::set<std::uint64_t>> levels_of(const WorldModel& model, Next next) {
  constexpr std::size_t states_max = 4'000;
  std::vector<std::set<std::uint64_t>> levels(1);
  std::set<std::uint64_t> seen;
  std::vector<State> level;
  const auto reach = [&](const State& state) {
    if (!seen.insert(state.fingerprint()).second) return;
    levels.back().insert(state.fingerprint());
    level.push_back(state);
  };
  model.for_each_start([&](const State& state, const auto&) { reach(state); });
  while (!level.empty() && seen.size() < states_max) {
    const std::vector<State> before = std::move(level);
    level.clear();
    levels.emplace_back();
    for (const State& state : before) next(state, reach);
  }
  return levels;
}

}  // namespace

TEST_CASE("commuting steps: one order finds every state, at its least depth, and tells the rest") {
  std::size_t taken = 0;
  std::size_t left_out = 0;
  for (const Scenario& scenario : library()) {
    std::int32_t nodes = 0;
    for (const NodeGroup& group : scenario.setup.nodes) nodes += group.count;
    if (nodes > check::checked_nodes_max) continue;
    INFO(scenario.id);
    const WorldModel model = model_of(scenario);
    WorldModel::Memory memory;
    const auto all = levels_of(model, [&](const State& state, const auto& reach) {
      model.for_each_transition(state, memory,
                                [&](const auto&, const State& next) { reach(next); });
    });
    std::size_t untold = 0;
    const auto needed = levels_of(model, [&](const State& state, const auto& reach) {
      std::vector<std::uint64_t> every;
      model.for_each_transition(state, memory, [&](const auto&, const State& next) {
        every.push_back(next.fingerprint());
      });
      std::vector<std::uint64_t> told;
      model.for_each_needed(
          state, memory,
          [&](const auto&, const auto& made, std::uint64_t print) {
            const State next = model.successor(state, made, memory);
            CHECK(next.fingerprint() == print);
            told.push_back(print);
            ++taken;
            reach(next);
          },
          [&](const auto& print) {
            told.push_back(print());
            ++left_out;
          });
      std::sort(every.begin(), every.end());
      std::sort(told.begin(), told.end());
      untold += every == told ? 0 : 1;
    });
    CHECK(untold == 0);
    CHECK(needed == all);
  }
  CHECK(left_out > taken / 10);
}

}  // namespace netsplit::test::commuting_steps_test
