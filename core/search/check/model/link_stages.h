// What the script does to the links: which are cut at first, and after each of its lines. Without
// time a line happens at any moment, after those before it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/base/phrase.h"
#include "core/run/input.h"
#include "core/run/setup.h"
#include "core/run/topology.h"
#include "core/search/check/model/permutation.h"

namespace netsplit::check {

// "the network splits: a, b | everyone else", "the link between a and b is cut"
Phrase links_in_words(const Input& line, const Topology& topology);

// A state has room to count so many lines; what comes later is not explored.
inline constexpr std::size_t link_lines_max = 63;

class LinkStages {
 public:
  LinkStages() = default;
  LinkStages(const Setup& setup, std::int32_t node_count);

  // How many lines there are.
  std::size_t lines() const { return stages_.size(); }
  // The line after `stage` others.
  const Input& line(std::size_t stage) const { return stages_[stage].line; }
  // Is any link cut after so many lines?
  bool any_cut(std::size_t stage) const { return stage > 0 && stages_[stage - 1].any; }
  bool is_cut(std::size_t stage, NodeId from, NodeId to) const {
    return any_cut(stage) && stages_[stage - 1].cut[place(from, to)];
  }
  // Messages on a cut link wait there; else they are lost.
  bool holds() const { return holds_; }
  // Is the same cut of every node as of the one that takes its place?
  bool fits(const Permutation& renaming) const;

 private:
  struct Stage {
    Input line;
    std::vector<bool> cut;  // by from * nodes + to
    bool any = false;
  };
  std::size_t place(NodeId from, NodeId to) const {
    return static_cast<std::size_t>(from.value) * nodes_ + static_cast<std::size_t>(to.value);
  }

  std::size_t nodes_ = 0;
  bool holds_ = false;
  std::vector<Stage> stages_;
};

}  // namespace netsplit::check
