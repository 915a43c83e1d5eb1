#include "core/search/check/premature_timers.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

namespace netsplit::check {
namespace {

using TimerKey = FairGraph::Key;

struct TimerAge {
  Time oldest_us = 0;  // when the run leaves the state
  int unvisited_edges = 0;
  std::vector<FairGraph::StateId> successors;
};

// The longest path since the timer was set, by topological order. A state that keeps unvisited
// edges lies on or after a cycle along which the timer keeps running, so its age has no limit.
std::map<FairGraph::StateId, TimerAge> ages_of(const FairGraph& graph, const LoopTiming& timing,
                                               std::span<const FairGraph::EdgeId> edges,
                                               TimerKey timer) {
  std::map<FairGraph::StateId, TimerAge> ages;
  for (const FairGraph::EdgeId id : edges) {
    const FairGraph::Edge& edge = graph.edge(id);
    TimerAge& source = ages[edge.source];
    if (!std::ranges::contains(graph.obligations(edge.source), timer) ||
        std::ranges::contains(graph.fulfilled(id), timer))
      continue;
    source.successors.push_back(edge.target);
    ++ages[edge.target].unvisited_edges;
  }
  std::vector<FairGraph::StateId> ready;
  for (const auto& [state, age] : ages) {
    if (age.unvisited_edges == 0) ready.push_back(state);
  }
  while (!ready.empty()) {
    const FairGraph::StateId state = ready.back();
    ready.pop_back();
    TimerAge& age = ages[state];
    age.oldest_us =
        std::min(age.oldest_us + std::min(timing.stay_us[state], time_max_us), time_max_us);
    for (const FairGraph::StateId successor : age.successors) {
      TimerAge& next = ages[successor];
      next.oldest_us = std::max(next.oldest_us, age.oldest_us);
      if (--next.unvisited_edges == 0) ready.push_back(successor);
    }
  }
  return ages;
}

}  // namespace

void remove_premature_timers(const FairGraph& graph, const LoopTiming& timing,
                             std::vector<FairGraph::EdgeId>& edges) {
  std::set<TimerKey> timers;
  for (const FairGraph::EdgeId id : edges) timers.insert(timing.firings[id].timer);
  timers.erase(0);
  for (const TimerKey timer : timers) {
    std::map<FairGraph::StateId, TimerAge> ages = ages_of(graph, timing, edges, timer);
    std::erase_if(edges, [&](FairGraph::EdgeId id) {
      const TimerAge& age = ages[graph.edge(id).source];
      return timing.firings[id].timer == timer && age.unvisited_edges == 0 &&
             age.oldest_us < timing.firings[id].low_us;
    });
  }
}

}  // namespace netsplit::check
