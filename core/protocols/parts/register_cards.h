// What the cards of replicated registers share: each replica's value, and the outcome of a client's
// latest request.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/link_view.h"
#include "core/protocols/parts/register_pictures.h"

namespace netsplit {

// Returns the cards in the order of the replicas. A value stands out only if a newer one cannot
// reach its replica, because every write leaves some replica behind for a moment.
inline std::vector<viz::CardWriter> add_replica_cards(const RunView& world,
                                                      const std::vector<ReplicaValue>& replicas,
                                                      std::int32_t lines, viz::Views& views) {
  const LinkView links(world);
  std::vector<viz::CardWriter> cards;
  for (const ReplicaValue& replica : replicas) {
    const auto is_missed = [&](const ReplicaValue& other) {
      return other.cell.is_newer_than(replica.cell) && !links.connects(replica.id, other.id);
    };
    const viz::Cell value = value_text(replica.cell.value.value_or(nothing));
    const bool is_behind = std::any_of(replicas.begin(), replicas.end(), is_missed);
    cards.emplace_back(views, replica.id, lines).value(is_behind ? viz::warning(value) : value);
    const auto looks_older = [&](const ReplicaValue& other) {
      return is_missed(other) && other.cell.value < replica.cell.value;
    };
    if (lines > 0 && std::any_of(replicas.begin(), replicas.end(), looks_older))
      cards.back().item(phrase("An older write"), viz::Status::warning);
  }
  return cards;
}

inline const OperationRecord* latest_completed(const RunView& world, NodeId client) {
  return latest_operation(
      world, client, [](const OperationRecord& one) { return one.outcome != Outcome::pending; });
}

// Requires: the stale reads have been marked.
inline void add_latest_outcome(const RunView& world, NodeId client, const viz::Views& views,
                               viz::CardWriter& card) {
  if (latest_operation(world, client) == nullptr) return;
  const OperationRecord* last = latest_completed(world, client);
  if (last == nullptr) return card.note(phrase("No response yet"));
  if (last->completed_us == never_us)  // the client crashed while it waited
    return card.item(phrase("Outcome unknown"), viz::Status::warning);
  const bool is_read = last->operation.name == "read";
  if (last->outcome != Outcome::ok)
    return card.item(is_read ? phrase("Read timed out") : phrase("Write timed out"),
                     viz::Status::warning);
  if (!is_read) return card.item(phrase("Wrote {}", {last->operation.argument}));
  const auto is_stale = [&](const viz::Mark& mark) {
    return mark.event == last->completed_event && mark.status == viz::Status::bad;
  };
  if (std::any_of(views.marks.begin(), views.marks.end(), is_stale))
    return card.item(phrase("Read {}: stale", {value_text(last->result)}), viz::Status::bad);
  card.item(phrase("Read {}", {value_text(last->result)}));
}

}  // namespace netsplit
