// The cards: the orders that wait, the coordinator's votes, and each shard's lock.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "core/protocols/parts/cards.h"
#include "core/protocols/two_phase_commit/views.h"

namespace netsplit::two_phase_commit {

// An abort leaves no state behind, so it is read from the coordinator's last message. Returns false
// if that was no abort.
template <class P>
bool add_latest_abort(const View<P>& world, NodeId id, const viz::Views& views,
                      viz::CardWriter& card) {
  if (views.trace == nullptr || world.condition(id) == Condition::down) return false;
  std::optional<Transaction> aborted;
  EventIndex abort_event = no_event;
  viz::for_each_event<Abort>(world, views, EventKind::send, [&](const Event& event, Abort m) {
    if (event.node == id) std::tie(aborted, abort_event) = std::pair(m.transaction, event.index);
  });
  viz::for_each_event<Prepare>(world, views, EventKind::send, [&](const Event& event, Prepare) {
    if (event.index > abort_event) aborted.reset();
  });
  if (!aborted) return false;
  card.note(phrase("No commit record"));
  card.item(phrase("Abort order {}", {*aborted}));
  return true;
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  const std::int64_t shards = world.template count<Shard>();
  atomic_commit::add_shard_and_client_cards<Client, Shard, No>(world, views);
  world.template for_each<Coordinator>([&](NodeId id, const Coordinator& coordinator) {
    viz::CardWriter card(views, id, 2);
    if (coordinator.open.empty()) {
      if (!add_latest_abort(world, id, views, card))
        atomic_commit::add_logged_outcome(coordinator.disk, card);
      return;
    }
    const auto& [order, round] = *coordinator.open.rbegin();
    if (round.committed) {
      card.item(phrase("Commit order {}", {order}), viz::Status::good);
      if (!coordinator.disk.has(Record::committed, order))
        card.item(phrase("No commit record"), viz::Status::warning);
      return;
    }
    card.note(phrase("Votes for order {}", {order}));
    card.item({}, viz::bar(shards - std::ssize(round.awaited), shards));
  });
}

}  // namespace netsplit::two_phase_commit
