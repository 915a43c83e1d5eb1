// Finds fair cycles in a state graph. A liveness property that must hold in the end is violated if
// a fair run visits a state that does not satisfy it again and again.
//
// The search refines strongly connected components, as in the emptiness check for Streett automata
// (Emerson and Lei, "Modalities for model checking: branching time logic strikes back", 1987).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace netsplit::check {

// States are numbered in the order of a breadth-first search, and are expanded in that order.
//
// Weak fairness: a run cannot stay forever in states that all have the same obligation, unless it
// keeps taking transitions that fulfil it.
// Strong fairness: a run that makes a choice again and again takes each outcome again and again.
class FairGraph {
 public:
  using StateId = std::uint32_t;
  using EdgeId = std::uint32_t;
  using Key = std::uint64_t;
  struct Edge {
    StateId source;
    StateId target;
    Key choice;   // 0 if the transition has only one outcome
    Key outcome;  // unique among the outcomes of all choices
    std::uint32_t first_fulfilled;
  };

  // Adds a transition of the state that is being expanded.
  void add_edge(StateId target, std::span<const Key> fulfilled, Key choice = 0, Key outcome = 0);
  // Completes that state. The next one is expanded from now on.
  void finish_state(std::span<const Key> obligations);

  StateId expanded() const { return static_cast<StateId>(first_edge_.size() - 1); }
  EdgeId first_edge(StateId state) const { return first_edge_[state]; }
  const Edge& edge(EdgeId id) const { return edges_[id]; }
  std::span<const Key> obligations(StateId state) const;
  std::span<const Key> fulfilled(EdgeId id) const;
  std::int64_t bytes_held() const;

 private:
  std::vector<Edge> edges_;
  std::vector<Key> fulfilled_;
  std::vector<Key> obligations_;
  std::vector<EdgeId> first_edge_{0};
  std::vector<std::uint32_t> first_obligation_{0};
};

// The edges that lie on a cycle of expanded states, grouped by their strongly connected component.
std::vector<std::vector<FairGraph::EdgeId>> cyclic_components(const FairGraph& graph);

struct FairCycle {
  FairGraph::StateId start = 0;
  // Leads from `start` back to it. Empty if `start` has no obligation, so that a run may end there.
  std::vector<FairGraph::EdgeId> edges;
};

struct FairCycleSearch {
  std::optional<FairCycle> cycle;
  // A cycle was unfair only because of obligations that no transition of its states can fulfil. The
  // graph then lacks transitions, and the absence of a fair cycle proves nothing.
  bool is_inconclusive = false;
};

// A fair cycle through the first possible state for which `is_bad` is set. States that have not
// been expanded are ignored, so a cycle in a part of a graph is also one in the whole graph.
// `prune` gets the edges of a strongly connected component, and may remove those that a run which
// stays in the component cannot take.
using PruneEdges = std::function<void(std::vector<FairGraph::EdgeId>&)>;
FairCycleSearch find_fair_cycle(const FairGraph& graph, const std::vector<bool>& is_bad,
                                const PruneEdges& prune = {});

}  // namespace netsplit::check
