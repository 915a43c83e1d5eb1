// What the cards of the built-in protocols share.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

#include "core/protocols/parts/notable_cases.h"
#include "core/sim/data_views.h"

namespace netsplit {

// More entries of a log would not fit into a card.
inline constexpr std::ptrdiff_t card_entries_max = 5;

// A small network always has cards, except while its plots are sampled. A larger one has them only
// if its scenario asks, because its nodes are too small to show more than a card's status.
// `former_name` is that of a released picture which the cards have replaced.
inline bool wants_cards(const RunView& world, viz::Views& views,
                        std::string_view former_name = {}) {
  constexpr std::int32_t small_network_nodes_max = 16;
  const bool is_named = wants_picture(views, "cards");
  const bool has_former_name = !former_name.empty() && wants_picture(views, former_name);
  return is_named || has_former_name ||
         (views.trace != nullptr && world.node_count() <= small_network_nodes_max);
}

inline std::string dollars(std::int64_t amount) { return "$" + std::to_string(amount); }

// The latest of the client's recent operations that `accepts(record)` is true for, or null.
template <class Accepts>
const OperationRecord* latest_operation(const RunView& world, NodeId client, Accepts accepts) {
  for (std::int64_t i = world.history().size() - 1; i >= viz::first_recent_operation(world); --i) {
    const OperationRecord& record = world.history()[i];
    if (record.client == client && accepts(record)) return &record;
  }
  return nullptr;
}

inline const OperationRecord* latest_operation(const RunView& world, NodeId client) {
  return latest_operation(world, client, [](const OperationRecord&) { return true; });
}

// How long the operation has taken. The stopwatch runs until the operation completes, which it
// never does if its client has crashed.
inline viz::Cell time_taken(const RunView& world, const OperationRecord& record) {
  const Time end_us = std::min(record.completed_us, world.now_us());
  return viz::stopwatch(end_us - record.invoked_us, record.completed_us == never_us);
}

}  // namespace netsplit
