// The data on which a model check has evaluated each property, for the audit of its proof. The
// reductions preserve only what a property reads, so each property has its own set.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "core/search/check/checked_protocol.h"
#include "core/search/threads/guarded.h"

namespace netsplit::check {

class ReachedData {
 public:
  // The protocol must outlive this.
  explicit ReachedData(const CheckedProtocol& protocol);

  // Any thread may call this. Requires: the property has just judged the moment.
  void add(std::size_t property, const Moment& moment);
  void clear();

  std::uint64_t hash_of_node(const void* state) const;
  // Whether the check has seen a state that the property cannot tell from this world. `nodes` has
  // hash_of_node() of each node. Requires: the check has ended.
  bool contains(std::size_t property, std::span<const std::uint64_t> nodes,
                const WorldBase& world) const;

  // The messages in flight and the conditions of nodes are not compared: a model decides a
  // message's fate when it is sent, and begins a pause only when a handler is due.
  struct Read {
    std::uint64_t nodes = 0;  // a bit for each
    bool operations = false;
    bool facts = false;
    friend auto operator<=>(const Read&, const Read&) = default;
  };

 private:
  struct Seen {
    std::map<std::uint64_t, std::uint64_t> data_by_state;
    std::vector<std::set<Read>> reads;  // by property
    std::set<std::uint64_t> data;
  };

  const CheckedProtocol& protocol_;
  RecentHashes recent_;  // most states repeat the nodes of a recent state
  Guarded<Seen> seen_;
};

}  // namespace netsplit::check
