// The cards: each replica's value or its outdated keys, and the replica that each client uses.
#pragma once

#include <vector>

#include "core/protocols/anti_entropy/views.h"
#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/register_cards.h"

namespace netsplit::anti_entropy {

// As in Client::begin. Requires: there is a replica.
inline NodeId replica_of(NodeId client, const std::vector<ReplicaValue>& replicas) {
  return replicas[static_cast<std::size_t>(client.value) % replicas.size()].id;
}

inline void add_keys_card(const Started& one, const std::vector<Started>& replicas,
                          viz::Views& views) {
  const auto& cells = one.replica->disk.cells;
  std::uint64_t outdated = 0;
  for (std::size_t key = 0; key < cells.size(); ++key)
    outdated += newest_at(replicas, key).is_newer_than(cells[key]) ? 1 : 0;
  viz::CardWriter card(views, one.id, 1);
  if (outdated == 0) return card.item(phrase("Up to date"));
  card.item(plural(outdated, "{} key behind", "{} keys behind"), viz::Status::warning);
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  std::vector<ReplicaValue> replicas;
  world.template for_each<Replica>([&](NodeId id, const Replica& replica) {
    replicas.push_back({id, replica.disk.cells.empty() ? Cell{} : replica.disk.cells[0]});
  });
  if (replicas.empty()) return;
  mark_stale_reads(world, views);
  const std::vector<Started> started = started_replicas(world);
  if (world.params().keys == 1) {
    add_replica_cards(world, replicas, 0, views);
  } else {
    for (const Started& one : started) add_keys_card(one, started, views);
  }
  const OperationRecord* lost = lost_write(world, started);
  world.template for_each<Client>([&](NodeId id, const Client&) {
    viz::CardWriter card(views, id, 2);
    add_latest_outcome(world, id, views, card);
    if (lost != nullptr && lost->client == id)
      card.item(phrase("Write of {} lost", {lost->operation.argument}), viz::Status::bad);
    else if (replicas.size() > 1)
      card.note(phrase("Asks only {}", {world.name(replica_of(id, replicas))}));
    if (replicas.size() > 1) return;
    viz::for_each_timer<GiveUp>(world, id, [&](GiveUp, viz::Cell left) {
      card.item(phrase("Timeout in"), std::move(left));
    });
  });
}

}  // namespace netsplit::anti_entropy
