// The cards: the first key at each replica, and the replica that each client uses.
#pragma once

#include <vector>

#include "core/protocols/anti_entropy/picture.h"
#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/register_cards.h"

namespace netsplit::anti_entropy {

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  const std::vector<ReplicaValue> replicas = first_key_values(world);
  if (replicas.empty()) return;
  if (!wants_picture(views, "sides")) mark_stale_reads(world, views);
  add_replica_cards(world, replicas, 0, views);
  world.template for_each<Client>([&](NodeId id, const Client&) {
    viz::CardWriter card(views, id, 2);
    add_latest_outcome(world, id, views, card);
    card.note(phrase("Asks only {}", {world.name(replica_of(id, replicas))}));
  });
}

}  // namespace netsplit::anti_entropy
