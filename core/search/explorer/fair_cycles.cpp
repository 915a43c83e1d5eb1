#include "core/search/explorer/fair_cycles.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "core/base/assert.h"

namespace netsplit::check {

void FairGraph::add_edge(StateId target, std::span<const Key> fulfilled, Key choice, Key outcome) {
  edges_.push_back(
      {expanded(), target, choice, outcome, static_cast<std::uint32_t>(fulfilled_.size())});
  fulfilled_.insert(fulfilled_.end(), fulfilled.begin(), fulfilled.end());
}

void FairGraph::finish_state(std::span<const Key> obligations) {
  obligations_.insert(obligations_.end(), obligations.begin(), obligations.end());
  first_obligation_.push_back(static_cast<std::uint32_t>(obligations_.size()));
  first_edge_.push_back(static_cast<EdgeId>(edges_.size()));
}

std::span<const FairGraph::Key> FairGraph::obligations(StateId state) const {
  return std::span(obligations_)
      .subspan(first_obligation_[state], first_obligation_[state + 1] - first_obligation_[state]);
}

std::span<const FairGraph::Key> FairGraph::fulfilled(EdgeId id) const {
  const std::size_t first = edges_[id].first_fulfilled;
  const std::size_t end =
      id + 1 < edges_.size() ? edges_[id + 1].first_fulfilled : fulfilled_.size();
  return std::span(fulfilled_).subspan(first, end - first);
}

std::int64_t FairGraph::bytes_held() const {
  return static_cast<std::int64_t>(edges_.capacity() * sizeof(Edge) +
                                   (fulfilled_.capacity() + obligations_.capacity()) * sizeof(Key) +
                                   2 * first_edge_.capacity() * sizeof(EdgeId));
}

namespace {

using StateId = FairGraph::StateId;
using EdgeId = FairGraph::EdgeId;
using Key = FairGraph::Key;

constexpr std::uint32_t none = UINT32_MAX;

// The obligations that every state of these edges has, and that none of the edges fulfils.
std::vector<Key> unmet_obligations(const FairGraph& graph, std::span<const EdgeId> edges) {
  const std::span<const Key> first = graph.obligations(graph.edge(edges.front()).source);
  std::vector<Key> unmet(first.begin(), first.end());
  for (const EdgeId id : edges) {
    std::erase_if(unmet, [&](Key key) {
      return std::ranges::contains(graph.fulfilled(id), key) ||
             !std::ranges::contains(graph.obligations(graph.edge(id).source), key);
    });
  }
  return unmet;
}

// For each choice that these edges make without taking all its outcomes: a missing outcome.
std::map<Key, Key> missing_outcomes(const FairGraph& graph, std::span<const EdgeId> edges) {
  std::set<Key> taken;
  std::map<Key, StateId> choices;
  for (const EdgeId id : edges) {
    const FairGraph::Edge& edge = graph.edge(id);
    if (edge.choice == 0) continue;
    taken.insert(edge.outcome);
    choices.emplace(edge.choice, edge.source);
  }
  std::map<Key, Key> missing;
  for (const auto& [choice, state] : choices) {
    for (EdgeId id = graph.first_edge(state); id < graph.first_edge(state + 1); ++id) {
      const FairGraph::Edge& edge = graph.edge(id);
      if (edge.choice == choice && !taken.contains(edge.outcome))
        missing.emplace(choice, edge.outcome);
    }
  }
  return missing;
}

class CycleFinder {
 public:
  CycleFinder(const FairGraph& graph, const std::vector<bool>& is_bad)
      : graph_(graph),
        is_bad_(is_bad),
        is_active_(graph.first_edge(graph.expanded())),
        order_(graph.expanded(), none),
        low_(graph.expanded()),
        component_(graph.expanded()) {}

  std::vector<std::vector<EdgeId>> all_components() {
    std::vector<EdgeId> all;
    for (EdgeId id = 0; id < is_active_.size(); ++id) {
      if (graph_.edge(id).target < graph_.expanded()) all.push_back(id);
    }
    return components(all);
  }

  FairCycleSearch run(const PruneEdges& prune) {
    StateId start = 0;
    while (start < graph_.expanded() && !(is_bad_[start] && graph_.obligations(start).empty()))
      ++start;
    if (start < graph_.expanded()) return {FairCycle{start, {}}, false};

    FairCycleSearch result;
    std::vector<EdgeId> best;
    std::vector<std::vector<EdgeId>> candidates = all_components();
    while (!candidates.empty()) {
      std::vector<EdgeId> edges = std::move(candidates.back());
      candidates.pop_back();
      // Even if the component has no bad state, a missing transition may lead to one.
      if (const std::vector<Key> unmet = unmet_obligations(graph_, edges); !unmet.empty()) {
        result.is_inconclusive = result.is_inconclusive || !can_fulfil_any(edges, unmet);
        continue;
      }
      const auto bad = std::find_if(edges.begin(), edges.end(),
                                    [&](EdgeId id) { return is_bad_[graph_.edge(id).source]; });
      if (bad == edges.end() || graph_.edge(*bad).source >= start) continue;
      const std::map<Key, Key> missing = missing_outcomes(graph_, edges);
      const StateId first_bad = graph_.edge(*bad).source;
      const std::size_t size = edges.size();
      if (missing.empty() && prune) prune(edges);
      if (missing.empty() && edges.size() == size) {
        start = first_bad;
        best = std::move(edges);
        continue;
      }
      std::erase_if(edges, [&](EdgeId id) { return missing.contains(graph_.edge(id).choice); });
      for (std::vector<EdgeId>& part : components(edges)) candidates.push_back(std::move(part));
    }
    if (!best.empty()) result.cycle = FairCycle{start, fair_walk(best, start)};
    return result;
  }

 private:
  bool can_fulfil_any(std::span<const EdgeId> edges, std::span<const Key> obligations) const {
    for (const EdgeId inner : edges) {
      const StateId state = graph_.edge(inner).source;
      for (EdgeId id = graph_.first_edge(state); id < graph_.first_edge(state + 1); ++id) {
        for (const Key key : graph_.fulfilled(id)) {
          if (std::ranges::contains(obligations, key)) return true;
        }
      }
    }
    return false;
  }

  void activate(std::span<const EdgeId> edges, bool is_active) {
    for (const EdgeId id : edges) is_active_[id] = is_active;
  }

  // Groups the edges that lie on a cycle by their strongly connected component, in their order.
  std::vector<std::vector<EdgeId>> components(std::span<const EdgeId> edges) {
    activate(edges, true);
    for (const EdgeId id : edges)
      order_[graph_.edge(id).source] = order_[graph_.edge(id).target] = none;
    for (const EdgeId id : edges) {
      if (order_[graph_.edge(id).source] == none) number_components(graph_.edge(id).source);
    }
    activate(edges, false);
    std::map<StateId, std::vector<EdgeId>> by_root;
    for (const EdgeId id : edges) {
      const FairGraph::Edge& edge = graph_.edge(id);
      if (component_[edge.source] == component_[edge.target])
        by_root[component_[edge.source]].push_back(id);
    }
    std::vector<std::vector<EdgeId>> groups;
    groups.reserve(by_root.size());
    for (auto& [root, group] : by_root) groups.push_back(std::move(group));
    return groups;
  }

  // Tarjan's algorithm over the active edges, without recursion.
  void number_components(StateId root) {
    std::vector<std::pair<StateId, EdgeId>> path;  // with the next edge to follow
    std::vector<StateId> open;
    std::uint32_t visited = 0;
    const auto enter = [&](StateId state) {
      order_[state] = low_[state] = visited++;
      component_[state] = none;
      open.push_back(state);
      path.emplace_back(state, graph_.first_edge(state));
    };
    for (enter(root); !path.empty();) {
      const StateId state = path.back().first;
      if (const EdgeId id = path.back().second++; id < graph_.first_edge(state + 1)) {
        if (!is_active_[id]) continue;
        const StateId target = graph_.edge(id).target;
        if (order_[target] == none) {
          enter(target);
        } else if (component_[target] == none) {
          low_[state] = std::min(low_[state], order_[target]);
        }
        continue;
      }
      path.pop_back();
      if (!path.empty()) low_[path.back().first] = std::min(low_[path.back().first], low_[state]);
      for (; low_[state] == order_[state] && component_[state] == none; open.pop_back())
        component_[open.back()] = state;
    }
  }

  // Extends the walk by a shortest path over active edges that ends with a wanted edge.
  void walk_to(std::vector<EdgeId>& walk, StateId from,
               const std::function<bool(EdgeId)>& is_wanted) const {
    std::map<StateId, EdgeId> reached_by{{from, none}};
    std::vector<StateId> queue{from};
    for (std::size_t i = 0;; ++i) {
      NETSPLIT_ASSERT(i < queue.size());
      for (EdgeId id = graph_.first_edge(queue[i]); id < graph_.first_edge(queue[i] + 1); ++id) {
        if (!is_active_[id]) continue;
        if (is_wanted(id)) {
          const auto length = std::ssize(walk);
          for (; id != none; id = reached_by[graph_.edge(id).source]) walk.push_back(id);
          return std::reverse(walk.begin() + length, walk.end());
        }
        const StateId target = graph_.edge(id).target;
        if (reached_by.emplace(target, id).second) queue.push_back(target);
      }
    }
  }

  // A closed walk that is fair. Each round closes the walk and tests it; if it is unfair, the walk
  // continues to an edge that it lacks instead.
  std::vector<EdgeId> fair_walk(std::span<const EdgeId> component, StateId start) {
    activate(component, true);
    std::vector<EdgeId> walk;
    for (;;) {
      const StateId end = walk.empty() ? start : graph_.edge(walk.back()).target;
      std::vector<EdgeId> closed = walk;
      if (walk.empty() || end != start)
        walk_to(closed, end, [&](EdgeId id) { return graph_.edge(id).target == start; });
      const std::vector<Key> unmet = unmet_obligations(graph_, closed);
      const std::map<Key, Key> missing = missing_outcomes(graph_, closed);
      if (unmet.empty() && missing.empty()) return closed;
      walk_to(walk, end, [&](EdgeId id) {
        if (unmet.empty()) return graph_.edge(id).outcome == missing.begin()->second;
        return std::ranges::contains(graph_.fulfilled(id), unmet.front()) ||
               !std::ranges::contains(graph_.obligations(graph_.edge(id).target), unmet.front());
      });
    }
  }

  const FairGraph& graph_;
  const std::vector<bool>& is_bad_;
  std::vector<bool> is_active_;  // by edge
  // By state, for Tarjan's algorithm. A component is named after its root.
  std::vector<std::uint32_t> order_;
  std::vector<std::uint32_t> low_;
  std::vector<StateId> component_;
};

}  // namespace

std::vector<std::vector<FairGraph::EdgeId>> cyclic_components(const FairGraph& graph) {
  return CycleFinder(graph, {}).all_components();
}

FairCycleSearch find_fair_cycle(const FairGraph& graph, const std::vector<bool>& is_bad,
                                const PruneEdges& prune) {
  return CycleFinder(graph, is_bad).run(prune);
}

}  // namespace netsplit::check
