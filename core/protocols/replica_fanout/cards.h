// The cards: the copies that were sent over a link with a price, and where each replica gets its
// copies from.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/link_view.h"
#include "core/protocols/replica_fanout/properties.h"

namespace netsplit::replica_fanout {

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  const LinkView links(world);
  const auto is_billed = [&](NodeId from, NodeId to) {
    return links.spec(from, to).nanocents_per_byte > 0;
  };
  std::size_t updates = 0;
  world.template for_each<Origin>([&](NodeId id, const Origin& origin) {
    updates = origin.disk.log.size();
    const auto& receivers = origin.out.acked;
    const auto billed = static_cast<std::uint64_t>(
        std::count_if(receivers.begin(), receivers.end(),
                      [&](const auto& receiver) { return is_billed(id, receiver.first); }));
    const viz::Status status = billed > 1 ? viz::Status::warning : viz::Status::plain;
    viz::CardWriter card(views, id, 2);
    card.value(viz::with_status(status, views.text(phrase("{}× cost", {billed}))));
    card.item(plural(updates, "{} update", "{} updates"));
    card.item(plural(billed * static_cast<std::uint64_t>(origin.out.shipped), "{} billed copy",
                     "{} billed copies"),
              status);
  });
  std::map<NodeId, NodeId> senders;
  viz::for_each_event<Batch>(
      world, views, EventKind::deliver,
      [&](const Event& event, const Batch&) { senders[event.node] = event.peer; });
  std::vector<Phrase> behind;
  world.template for_each<Replica>([&](NodeId id, const Replica& replica) {
    viz::CardWriter card(views, id, 1);
    const std::size_t lag = updates - std::min(updates, replica.disk.log.size());
    if (lag > 1) {
      behind.emplace_back(world.name(id));
      return card.item(phrase("{} behind", {lag}), viz::Status::bad);
    }
    if (!senders.contains(id)) return;
    if (is_billed(senders[id], id))
      card.item(phrase("Billed copy"), viz::Status::warning);
    else
      card.item(phrase("Free, via {}", {world.name(senders[id])}), viz::Status::good);
  });
  if (!behind.empty())
    views.summary = phrase("The updates have not reached {}.", {joined_with_and(behind)});
}

}  // namespace netsplit::replica_fanout
