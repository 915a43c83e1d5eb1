#include "core/history/transactions/dependency_graph.h"

#include <algorithm>
#include <utility>

namespace netsplit::check {

void DependencyGraph::seal() {
  first_.assign(static_cast<std::size_t>(nodes_) + 1, 0);
  for (const DependencyEdge& edge : edges_) ++first_[static_cast<std::size_t>(edge.from) + 1];
  for (std::size_t i = 1; i < first_.size(); ++i) first_[i] += first_[i - 1];
  std::vector<DependencyEdge> sorted(edges_.size());
  std::vector<std::size_t> next(first_.begin(), first_.end() - 1);
  for (const DependencyEdge& edge : edges_)
    sorted[next[static_cast<std::size_t>(edge.from)]++] = edge;
  edges_ = std::move(sorted);
}

std::vector<std::int32_t> DependencyGraph::components(Dependencies kinds) const {
  struct Frame {
    std::int32_t node;
    std::size_t edge;
  };
  const auto count = static_cast<std::size_t>(nodes_);
  std::vector<std::int32_t> component(count, -1);
  std::vector<std::int32_t> order(count, -1);
  std::vector<std::int32_t> low(count, 0);
  std::vector<std::int32_t> open;
  std::vector<Frame> frames;
  std::int32_t next_order = 0;
  std::int32_t next_component = 0;
  const auto enter = [&](std::int32_t node) {
    const auto at = static_cast<std::size_t>(node);
    order[at] = low[at] = next_order++;
    open.push_back(node);
    frames.push_back({node, first_[at]});
  };
  for (std::int32_t root = 0; root < nodes_; ++root) {
    if (order[static_cast<std::size_t>(root)] >= 0) continue;
    enter(root);
    while (!frames.empty()) {
      const std::int32_t node = frames.back().node;
      const auto at = static_cast<std::size_t>(node);
      if (frames.back().edge < first_[at + 1]) {
        const DependencyEdge& edge = edges_[frames.back().edge++];
        if ((edge.kind & kinds) == 0) continue;
        const auto to = static_cast<std::size_t>(edge.to);
        if (order[to] < 0) {
          enter(edge.to);
        } else if (component[to] < 0) {
          low[at] = std::min(low[at], order[to]);
        }
        continue;
      }
      frames.pop_back();
      if (!frames.empty()) {
        std::int32_t& above = low[static_cast<std::size_t>(frames.back().node)];
        above = std::min(above, low[at]);
      }
      if (low[at] != order[at]) continue;
      while (true) {
        const std::int32_t member = open.back();
        open.pop_back();
        component[static_cast<std::size_t>(member)] = next_component;
        if (member == node) break;
      }
      ++next_component;
    }
  }
  return component;
}

std::vector<DependencyEdge> CycleSearch::through(const DependencyEdge& first, Dependencies kinds,
                                                 bool apart,
                                                 const std::vector<std::int32_t>& components) {
  const auto component = [&](std::int32_t node) {
    return components[static_cast<std::size_t>(node)];
  };
  visits_.resize(static_cast<std::size_t>(graph_.size()) * 4);
  ++search_;
  queue_.clear();
  // The state of a visit: whether the last edge was one of read_write, and whether only edges that
  // go on have followed the first. Who reads a version and replaces it is not before itself.
  constexpr int replaced_last = 1;
  constexpr int still_first = 2;
  const auto visit = [&](std::int32_t node, int state, std::int32_t before, std::int64_t edge) {
    const std::int32_t place = node * 4 + state;
    Visit& at = visits_[static_cast<std::size_t>(place)];
    if (at.search == search_) return;
    at = {search_, before, edge};
    queue_.push_back(place);
  };
  const bool first_replaces = (first.kind & anti_dependencies) != 0;
  visit(first.to, still_first | (apart && first_replaces ? replaced_last : 0), -1, -1);
  for (std::size_t next = 0; next < queue_.size(); ++next) {
    const std::int32_t place = queue_[next];
    const std::int32_t node = place / 4;
    const int state = place % 4;
    if (node == first.from) {
      if ((state & still_first) != 0) continue;
      // Two edges of read_write would meet here.
      if (first_replaces && (state & replaced_last) != 0) continue;
      std::vector<DependencyEdge> cycle;
      for (std::int32_t at = place; at >= 0; at = visits_[static_cast<std::size_t>(at)].before) {
        const std::int64_t edge = visits_[static_cast<std::size_t>(at)].edge;
        if (edge >= 0) cycle.push_back(graph_.edges()[static_cast<std::size_t>(edge)]);
      }
      cycle.push_back(first);
      std::reverse(cycle.begin(), cycle.end());
      return cycle;
    }
    for (const DependencyEdge& edge : graph_.out(node)) {
      ++steps_;
      if (component(edge.to) != component(first.from)) continue;
      const bool replaces = (edge.kind & anti_dependencies) != 0;
      const bool goes_on = edge.kind == on;
      if (!goes_on && (edge.kind & kinds) == 0) continue;
      if (apart && replaces && (state & replaced_last) != 0) continue;
      const int after = goes_on ? state : apart && replaces ? replaced_last : 0;
      visit(edge.to, after, place, &edge - graph_.edges().data());
    }
  }
  return {};
}

}  // namespace netsplit::check
