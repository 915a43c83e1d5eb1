#include "core/search/check/timed/run_graph.h"

#include <algorithm>

#include "core/search/check/model/intern_table.h"
#include "core/search/explorer/fair_cycles.h"

namespace netsplit::check {
namespace {

// An event with a higher variable counts as new, which can only add recurrent states.
constexpr Variable followed_variables = 15;
constexpr std::uint64_t same_variables = 0xfedc'ba98'7654'3210;

// Both sets have a bit for each variable.
std::uint32_t origins_of(std::uint32_t variables, std::uint64_t origins) {
  std::uint32_t found = 0;
  for (Variable i = 1; i <= followed_variables; ++i)
    found |= (variables >> i & 1) << (origins >> 4 * i & 15);
  return found & ~1U;
}

// The variable of the source's event that `event` continues, or no_variable if `event` is new.
// A node works through its inbox with one wake after another, all at the same instant. These count
// as one event, because zone inclusion could otherwise postpone each of them in turn.
Variable origin_of(const PendingEvent& event, Variable at, const TimedState& before,
                   const Zone& zone) {
  using Kind = PendingEvent::Kind;
  for (const PendingEvent& earlier : before.pending) {
    if (earlier.kind == Kind::crash || earlier.at == no_variable) continue;
    const bool is_next_wake = event.kind == Kind::wake && earlier.kind == Kind::wake &&
                              event.node == earlier.node && zone.bound(at, earlier.at) == 0 &&
                              zone.bound(earlier.at, at) == 0;
    if (earlier.at == at || is_next_wake) return earlier.at;
  }
  return no_variable;
}

}  // namespace

void RunGraph::add_step(std::uint64_t source, const TimedState& before, std::uint64_t target,
                        const TimedTransition& after, std::span<const Variable> kept) {
  std::uint64_t origins = 0;
  for (const PendingEvent& event : after.state.pending) {
    if (event.at == no_variable) continue;
    const Variable origin =
        origin_of(event, kept[static_cast<std::size_t>(event.at - 1)], before, after.zone);
    if (origin != no_variable && std::max(event.at, origin) <= followed_variables)
      origins |= static_cast<std::uint64_t>(origin) << 4 * event.at;
  }
  edges_.push_back({source, target, origins});
}

void RunGraph::add_cover(std::uint64_t source, std::uint64_t target) {
  edges_.push_back({source, target, same_variables});
}

void RunGraph::absorb(RunGraph& other) {
  edges_.insert(edges_.end(), other.edges_.begin(), other.edges_.end());
  other.edges_.clear();
}

// This includes what recurrent_states() needs.
std::int64_t RunGraph::bytes_held() const {
  return static_cast<std::int64_t>(edges_.capacity() * (sizeof(Edge) + sizeof(FairGraph::Edge)));
}

std::vector<std::uint64_t> RunGraph::recurrent_states() const {
  InternTable<FairGraph::StateId> numbers;
  std::vector<std::uint64_t> keys;
  for (const Edge& edge : edges_) {
    if (!keys.empty() && keys.back() == edge.source) continue;
    NETSPLIT_ASSERT(numbers.find(edge.source) == nullptr);
    numbers.add(edge.source, static_cast<FairGraph::StateId>(keys.size()));
    keys.push_back(edge.source);
  }
  FairGraph graph;
  for (std::size_t i = 0; i < edges_.size(); ++i) {
    const FairGraph::StateId* target = numbers.find(edges_[i].target);
    graph.add_edge(target != nullptr ? *target : UINT32_MAX, {});
    if (i + 1 == edges_.size() || edges_[i + 1].source != edges_[i].source) graph.finish_state({});
  }
  // For each state, the events that stay pending on every path inside its component.
  std::vector<std::uint32_t> waiting(keys.size(), UINT32_MAX);
  for (const std::vector<FairGraph::EdgeId>& component : cyclic_components(graph)) {
    for (bool has_changed = true; has_changed;) {
      has_changed = false;
      for (auto id = component.rbegin(); id != component.rend(); ++id) {
        const FairGraph::Edge& edge = graph.edge(*id);
        const std::uint32_t before = waiting[edge.source];
        waiting[edge.source] &= origins_of(waiting[edge.target], edges_[*id].origins);
        has_changed = has_changed || waiting[edge.source] != before;
      }
    }
  }
  std::vector<std::uint64_t> recurrent;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (waiting[i] == 0) recurrent.push_back(keys[i]);
  }
  return recurrent;
}

}  // namespace netsplit::check
