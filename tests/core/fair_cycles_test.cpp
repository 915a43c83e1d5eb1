// The search for fair cycles, on graphs that are small enough to draw.
#include "core/search/explorer/fair_cycles.h"

#include <doctest/doctest.h>

#include <set>
#include <vector>

namespace netsplit::test::fair_cycles_test {
namespace {

using check::FairGraph;
using Key = FairGraph::Key;

struct Arrow {
  FairGraph::StateId target;
  std::vector<Key> fulfilled;
  Key choice = 0;
  Key outcome = 0;
};
struct Place {
  bool is_bad;
  std::vector<Key> obligations;
  std::vector<Arrow> arrows;
};

check::FairCycleSearch search(const std::vector<Place>& places) {
  FairGraph graph;
  std::vector<bool> is_bad;
  for (const Place& place : places) {
    for (const Arrow& arrow : place.arrows)
      graph.add_edge(arrow.target, arrow.fulfilled, arrow.choice, arrow.outcome);
    graph.finish_state(place.obligations);
    is_bad.push_back(place.is_bad);
  }
  return check::find_fair_cycle(graph, is_bad);
}

constexpr Key tick = 1;
constexpr Key reply = 2;
constexpr Key coin = 3;
const Place goal{false, {}, {}};

}  // namespace

TEST_CASE("fair cycles: a loop that postpones an enabled transition forever is unfair") {
  const auto result = search({{true, {tick, reply}, {{0, {tick}}, {1, {reply}}}}, goal});
  CHECK_FALSE(result.cycle.has_value());
  CHECK_FALSE(result.is_inconclusive);
}

TEST_CASE("fair cycles: weak fairness does not force a transition that is sometimes disabled") {
  const auto result = search(
      {{true, {tick, reply}, {{1, {tick}}, {2, {reply}}}}, {true, {tick}, {{0, {tick}}}}, goal});
  REQUIRE(result.cycle.has_value());
  CHECK(result.cycle->edges == std::vector<FairGraph::EdgeId>{0, 2});
}

TEST_CASE("fair cycles: the loop fulfils every obligation, even if a shorter cycle exists") {
  const auto result = search({{true, {tick, reply}, {{0, {tick}}, {0, {reply}}}}});
  REQUIRE(result.cycle.has_value());
  CHECK(std::set(result.cycle->edges.begin(), result.cycle->edges.end()).size() == 2);
}

TEST_CASE("fair cycles: a choice that is made forever takes each of its outcomes") {
  const Arrow heads{0, {tick}, coin, 10};
  CHECK_FALSE(search({{true, {tick}, {heads, {1, {tick}, coin, 11}}}, goal}).cycle.has_value());

  const auto both_return = search({{true, {tick}, {heads, {0, {tick}, coin, 11}}}});
  REQUIRE(both_return.cycle.has_value());
  CHECK(both_return.cycle->edges.size() == 2);
}

TEST_CASE("fair cycles: a loop can avoid a choice that would leave it") {
  const auto result =
      search({{true, {tick}, {{0, {tick}, coin, 10}, {1, {tick}, coin, 11}, {0, {tick}}}}, goal});
  REQUIRE(result.cycle.has_value());
  CHECK(result.cycle->edges == std::vector<FairGraph::EdgeId>{2});
}

TEST_CASE("fair cycles: only bad states on the cycle count, and so does a bad end") {
  CHECK_FALSE(
      search({{true, {tick}, {{1, {tick}}}}, {false, {tick}, {{1, {tick}}}}}).cycle.has_value());

  const auto deadlock = search({{false, {tick}, {{1, {tick}}}}, {true, {}, {}}});
  REQUIRE(deadlock.cycle.has_value());
  CHECK(deadlock.cycle->start == 1);
  CHECK(deadlock.cycle->edges.empty());
}

TEST_CASE("fair cycles: an obligation without any transition leaves the search inconclusive") {
  for (const bool is_bad : {true, false}) {
    const auto result = search({{is_bad, {tick, reply}, {{0, {reply}}}}});
    CHECK_FALSE(result.cycle.has_value());
    CHECK(result.is_inconclusive);
  }
}

}  // namespace netsplit::test::fair_cycles_test
