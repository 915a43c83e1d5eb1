// Which numbers all of some nodes hold, kept up as one of them changes: for tallies.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>

#include "core/sim/protocol.h"

namespace netsplit {

class Holders {
 public:
  // How many entries of the node's log have been counted. From now on the node is one of those
  // that must hold a number.
  std::size_t& counted(NodeId id) {
    const auto found = nodes_.try_emplace(id);
    if (found.second) {
      for (const auto& entry : holders_) disputed_.insert(entry.first);
    }
    return found.first->second.counted;
  }

  // True when that changes whether all hold the number. Requires: counted(id) has been called.
  bool set(NodeId id, std::int64_t number, bool holds) {
    std::set<std::int64_t>& held = nodes_[id].held;
    if (holds == held.contains(number)) return false;
    const bool before = all_hold(number);
    if (holds) {
      held.insert(number);
      ++holders_[number];
    } else {
      held.erase(number);
      if (--holders_[number] == 0) holders_.erase(number);
    }
    if (holders_.contains(number) && !all_hold(number)) {
      disputed_.insert(number);
    } else {
      disputed_.erase(number);
    }
    return before != all_hold(number);
  }

  bool all_hold(std::int64_t number) const {
    const auto found = holders_.find(number);
    return (found == holders_.end() ? 0 : found->second) == nodes_.size();
  }
  // The numbers that some nodes hold and others do not.
  const std::set<std::int64_t>& disputed() const { return disputed_; }

 private:
  struct Node {
    std::set<std::int64_t> held;
    std::size_t counted = 0;
  };
  std::map<NodeId, Node> nodes_;
  std::map<std::int64_t, std::size_t> holders_;
  std::set<std::int64_t> disputed_;
};

}  // namespace netsplit
