// Between which nodes anything was sent in the run, as far as it is known: in a network of many
// links those are what a reader looks for.
#pragma once

#include <algorithm>
#include <cstdint>
#include <unordered_set>

#include "core/run/timeline.h"

namespace netsplit::ui {

class SpokenLinks {
 public:
  // Cost: proportional to the events since the last call, unless the branch changed.
  // With `accumulates`, the links of earlier runs and branches are kept.
  void follow(const Timeline& timeline, std::uint64_t generation, bool accumulates) {
    const Trace& trace = timeline.trace();
    if (generation != generation_ || timeline.branch() != branch_ || trace.size() < taken_) {
      if (!accumulates) pairs_.clear();
      taken_ = 0;
      generation_ = generation;
      branch_ = timeline.branch();
    }
    for (taken_ = std::max(taken_, trace.first()); taken_ < trace.size(); ++taken_) {
      const Event& event = trace[taken_];
      if (event.kind == EventKind::send) pairs_.insert(key(event.node, event.peer));
    }
  }
  // How strongly a link of so many is drawn, from 0 to 1: of many, those that nothing was ever sent
  // on stay in the background. Until anything is sent all are alike.
  float strength(NodeId a, NodeId b, std::size_t link_count) const {
    if (link_count <= quiet_links_min) return 1;
    const float quiet = link_count > tangle_min ? 0.12f : 0.3f;
    if (pairs_.empty()) return 2.3f * quiet;
    return is_used(a, b) ? 1 : quiet;
  }
  bool is_used(NodeId a, NodeId b) const { return pairs_.empty() || pairs_.contains(key(a, b)); }

 private:
  static constexpr std::size_t quiet_links_min = 16;
  static constexpr std::size_t tangle_min = 40;

  static std::uint64_t key(NodeId a, NodeId b) {
    const auto low = static_cast<std::uint32_t>(std::min(a.value, b.value));
    const auto high = static_cast<std::uint32_t>(std::max(a.value, b.value));
    return std::uint64_t{low} << 32 | high;
  }

  std::unordered_set<std::uint64_t> pairs_;  // the smaller node first
  EventIndex taken_ = 0;
  BranchId branch_ = -1;
  std::uint64_t generation_ = 0;
};

}  // namespace netsplit::ui
