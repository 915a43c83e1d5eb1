// What a check does where every run is too much: smaller bounds that are whole, and runs near the
// scenario's own.
#include <doctest/doctest.h>

#include <deque>
#include <map>
#include <set>
#include <tuple>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/search/check/near_runs.h"
#include "core/search/check/protocol_adapter.h"
#include "core/search/check/run_check.h"
#include "core/search/check/smaller_bounds.h"
#include "tests/core/errands.h"
#include "tests/core/relay.h"
#include "tests/core/support.h"

namespace netsplit::test::widening_test {

using check::CheckOptions;
using check::WorldModel;

namespace {

struct Less {
  bool operator()(const WorldModel::State& a, const WorldModel::State& b) const {
    return std::tie(a.nodes, a.network, a.history, a.faults) <
           std::tie(b.nodes, b.network, b.history, b.faults);
  }
};

constexpr std::uint64_t without_timers = (std::uint64_t{1} << 48) - 1;

Setup two_runners() {
  Setup setup = test::peers(2);
  setup.protocol = errands::Protocol::name;
  for (NodeGroup& group : setup.nodes) group.role = "runner";
  setup.parameters = {{"rounds", 0}};
  setup.script = {test::ask(0, "a", "wait"),
                  test::ask(0, "b", "go", {{"to", "a"}, {"number", "1"}})};
  return setup;
}

WorldModel model_of(const Setup& setup, const CheckOptions& options) {
  const auto& protocol = check::checked_protocol<errands::Protocol>();
  auto made = WorldModel::make(protocol, setup, options);
  REQUIRE_MESSAGE(made.ok(), made.error());
  return std::move(made).value();
}

}  // namespace

TEST_CASE("widening: within a bound on timers lies what so few can reach, and no more") {
  const Setup setup = two_runners();
  CheckOptions options;
  options.repeats = check::repeats_unbounded;
  const WorldModel model = model_of(setup, options);
  // The least number of timers that leads to each state.
  std::map<WorldModel::State, std::uint32_t, Less> least;
  std::deque<std::pair<WorldModel::State, std::uint32_t>> waiting;
  WorldModel::Memory memory;
  model.for_each_start(
      [&](const WorldModel::State& state, const auto&) { waiting.emplace_back(state, 0); });
  while (!waiting.empty()) {
    const auto [state, timers] = waiting.front();
    waiting.pop_front();
    if (!least.emplace(state, timers).second) continue;
    const std::uint32_t before = timers;
    model.for_each_transition(
        state, memory, [&](const WorldModel::Transition& act, const WorldModel::State& next) {
          if (act.kind == WorldModel::Transition::Kind::fire)
            waiting.emplace_back(next, before + 1);
          else
            waiting.emplace_front(next, before);
        });
  }
  std::size_t all = 0;
  for (std::uint32_t timers = 0; all < least.size(); ++timers) {
    CAPTURE(timers);
    const WorldModel within = model.within({}, false, timers);
    std::set<WorldModel::State, Less> seen;
    std::set<WorldModel::State, Less> reached;
    std::vector<WorldModel::State> open;
    const auto reach = [&](const WorldModel::State& state) {
      if (!seen.insert(state).second) return;
      open.push_back(state);
      WorldModel::State bare = state;
      bare.faults &= without_timers;
      reached.insert(bare);
    };
    within.for_each_start([&](const WorldModel::State& state, const auto&) { reach(state); });
    while (!open.empty()) {
      const WorldModel::State state = open.back();
      open.pop_back();
      within.for_each_transition(state, memory,
                                 [&](const auto&, const auto& next) { reach(next); });
    }
    all = 0;
    for (const auto& [state, needed] : least) all += needed <= timers ? 1 : 0;
    CHECK(reached.size() == all);
    within.absorb(memory);
    CHECK(check::Explorer<WorldModel>(within).run().distinct == seen.size());
    REQUIRE(timers < 20);
  }
}

TEST_CASE(
    "widening: a lost message is one that never arrives, as far as nodes and clients can tell") {
  const Setup setup = two_runners();
  CheckOptions options;
  options.repeats = check::repeats_unbounded;
  const auto seen_with = [&](std::uint32_t drops) {
    options.faults.drops = drops;
    const WorldModel model = model_of(setup, options);
    CHECK_FALSE(model.keeps_order());
    WorldModel::Memory memory;
    std::set<WorldModel::State, Less> all;
    std::set<WorldModel::State, Less> seen;  // without what is in flight
    std::vector<WorldModel::State> open;
    const auto reach = [&](const WorldModel::State& state) {
      if (!all.insert(state).second) return;
      open.push_back(state);
      WorldModel::State bare = state;
      bare.network = bare.faults = 0;
      seen.insert(bare);
    };
    model.for_each_start([&](const WorldModel::State& state, const auto&) { reach(state); });
    while (!open.empty()) {
      const WorldModel::State state = open.back();
      open.pop_back();
      model.for_each_transition(state, memory, [&](const auto&, const auto& next) { reach(next); });
    }
    return std::pair(all.size(), std::vector(seen.begin(), seen.end()));
  };
  const auto without = seen_with(0);
  const auto with = seen_with(2);
  CHECK(with.first > without.first);
  CHECK(with.second == without.second);
}

TEST_CASE("widening: bounds grow until nothing is left out, and say what they are") {
  const Setup setup = two_runners();
  CheckOptions options;
  const WorldModel model = model_of(setup, options);
  const auto explored = [&](const check::FaultBudget& faults, std::uint64_t states) {
    check::SmallerBounds smaller(model, faults, {});
    bool violated = false;
    CHECK(smaller.explore(
        states, check::run_in_order, {}, [](const auto&, const auto&) {}, violated));
    CHECK_FALSE(violated);
    std::vector<std::string> all;
    for (const check::WholeBound& one : smaller.whole()) all.push_back(in_words(one, 2).english());
    return all;
  };
  using Words = std::vector<std::string>;
  CHECK(explored({}, 10'000'000) == Words{"all runs with no faults"});
  CHECK(explored({}, 1).empty());
  CHECK(explored({0, 0, 1}, 10'000'000).back().ends_with("with at most 1 crash"));
  check::WholeBound bound;
  CHECK(in_words(bound, 2).english() == "all runs in which no timer fires, with no faults");
  bound.faults = {1, 0, 2};
  bound.expiries = 1;
  CHECK(in_words(bound, 2).english() ==
        "all runs with at most 1 timer firing in total and at most 2 crashes, at most 1 lost "
        "message");
  bound.any_expiries = bound.same_timer = true;
  CHECK(in_words(bound, 2).english() ==
        "all runs in which each timer fires at most 2 times, with at most 2 crashes, at most 1 "
        "lost message");
}

TEST_CASE("widening: a later turn continues an unfinished bound, and reaches the same result") {
  const WorldModel model = model_of(two_runners(), CheckOptions{});
  int batches = 0;
  const auto take_turn = [&](check::SmallerBounds& smaller, std::uint64_t states) {
    batches = 0;
    bool violated = false;
    CHECK(smaller.explore(
        states, check::run_in_order, [&](const check::Progress&) { return ++batches > 0; },
        [](const auto&, const auto&) {}, violated));
  };
  check::SmallerBounds fresh(model, {}, {});
  take_turn(fresh, 10'000'000);
  const int all_batches = batches;
  check::SmallerBounds resumed(model, {}, {});
  take_turn(resumed, 1);
  REQUIRE(resumed.whole().empty());
  take_turn(resumed, 10'000'000);
  CHECK(batches < all_batches);
  REQUIRE(resumed.whole().size() == 1);
  CHECK(resumed.whole()[0].states == fresh.whole()[0].states);
  CHECK(resumed.whole()[0].expiries == fresh.whole()[0].expiries);
}

TEST_CASE("widening: each message late, and each line at another moment, counted by hand") {
  Setup setup = test::peers(2);
  setup.protocol = relay::Protocol::name;
  for (int i = 0; i < 3; ++i) setup.script.push_back(test::tell(milliseconds(20 * i), 'a', 'b', i));
  const auto near = check::explore_near_runs(check::checked_protocol<relay::Protocol>(), setup,
                                             1'000'000, [] { return true; });
  CHECK(near.messages == 3);
  CHECK(near.lost);
  CHECK(near.any);
  CHECK(near.lines);
  // Each lost: three. The first behind the second, and the third; the second behind the third:
  // three. Each line has four other moments: before it those of the run, after it those of the run
  // without it.
  CHECK(near.runs == 3 + 3 + 3 * 4);
  CHECK(in_words(near).english() ==
        "The checker also tested safety in 18 simulated runs, which are not limited by the bounds. "
        "Each run follows the scenario, with one of these changes: a lost message, a delayed "
        "message, a moved schedule entry.");
  const auto first = check::explore_near_runs(check::checked_protocol<relay::Protocol>(), setup, 0,
                                              [] { return true; });
  CHECK_FALSE(first.lost);
  CHECK(in_words(first).empty());
}

TEST_CASE("widening: a later turn skips the earlier variations, and ends as a fresh search does") {
  const Setup& setup = find_scenario("lock-fenced")->setup;
  const check::CheckedProtocol& protocol = *find_protocol(setup.protocol)->checked;
  std::uint64_t simulated = 0;
  const auto count = [&] { return ++simulated > 0; };
  const auto first = check::explore_near_runs(protocol, setup, 2'000, count);
  REQUIRE(first.runs > first.messages);
  for (const std::uint64_t steps_max : {2'000u, 5'000u, 10'000'000u}) {
    CAPTURE(steps_max);
    const auto fresh = check::explore_near_runs(protocol, setup, steps_max, count);
    simulated = 0;
    const auto resumed =
        check::explore_near_runs(protocol, setup, steps_max, count, {first.runs, first.steps});
    CHECK(resumed.steps == fresh.steps);
    CHECK(in_words(resumed).english() == in_words(fresh).english());
    // The runs that lose one message are repeated, because the later runs depend on their traces.
    CHECK(simulated <= fresh.runs - first.runs + first.messages);
  }
}

TEST_CASE("widening: one late message is enough for a lock without tokens") {
  Setup setup = find_scenario("lock-delayed-packet")->setup;
  std::erase_if(setup.script, [](const Input& input) { return input.action == Action::delay; });
  const check::CheckedProtocol& protocol = *find_protocol(setup.protocol)->checked;
  const auto near = check::explore_near_runs(protocol, setup, 10'000'000, [] { return true; });
  REQUIRE(!near.found.empty());
  bool stale = false;
  for (const auto& one : near.found) {
    const auto session = protocol.session(one.setup);
    REQUIRE(session.ok());
    while (session.value()->step(nullptr)) {
    }
    const PropertyState& state = session.value()->properties()[one.property];
    CHECK(state.standing == PropertyStatus::violated);
    stale = stale || state.name == "no_stale_write";
  }
  CHECK(stale);
}

}  // namespace netsplit::test::widening_test
