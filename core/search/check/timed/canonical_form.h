// Hashes a timed state so that the hash depends neither on the names nor on the order of the tasks
// and events, and not on which instance of a service is which. Equivalent states can still get
// different hashes, which costs only time.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "core/search/check/timed/transitions.h"

namespace netsplit::check {

class CanonicalForm {
 public:
  // A task or an event.
  struct Item {
    std::uint64_t hash = 0;  // without its names
    Names names;
    std::uint64_t queue = 0;  // if not 0, it keeps its place among the items of this queue
    std::size_t index = 0;
    std::uint64_t rank = 0;
  };
  // Reused, to save allocations.
  struct Scratch {
    std::vector<Item> tasks;
    std::vector<Item> pending;
    std::vector<Item> inbox;
    std::vector<Item> loose;
    std::vector<PendingEvent> events;
    std::vector<std::uint64_t> labels;  // by node
    // By name: a hash of the places that mention it. It is 0 between two uses.
    std::array<std::uint64_t, UINT8_MAX + 1> colours{};
  };

  CanonicalForm(const TimedSystem& system, TimedState& state, const HandlerCache::Tables& tables,
                Scratch& scratch)
      : system_(system), state_(state), tables_(tables), scratch_(scratch) {}

  // Orders the pending events, and returns a hash of the state without its faults and its zone. Two
  // states with the same hash have the same future, and their pending events correspond in order.
  std::uint64_t sort_and_hash();

 private:
  std::uint64_t hash_of_value(const NamedValue& value) const;
  std::uint64_t label(NodeId node) const;
  std::uint64_t hash_of_event(const PendingEvent& event) const;
  bool is_finished_client(NodeId node) const;
  bool has_ordered_inbox(NodeId node) const;
  void label_nodes();
  void list_items();
  void hash_nodes();
  void add_colours(std::uint64_t hash, const Names& names);
  void hash_names(const Names& names);
  void hash_items(std::vector<Item>& items);

  const TimedSystem& system_;
  TimedState& state_;
  const HandlerCache::Tables& tables_;
  Scratch& scratch_;
  Hasher hasher_;
  std::array<Name, UINT8_MAX + 1> renamed_{};
  Name renamed_count_ = 0;
};

}  // namespace netsplit::check
