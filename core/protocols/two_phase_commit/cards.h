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

// Requires: the bars of the shards' doubts have been added.
inline void add_shard_card(const RunView& world, NodeId id, const Shard& shard, viz::Views& views) {
  viz::CardWriter card(views, id, 2);
  if (!shard.lock.held()) {
    if (shard.disk.log.entries.empty()) return card.note(phrase("Unlocked"));
    const auto& [record, order] = shard.disk.log.entries.back();
    if (record == Record::prepared) return card.item(phrase("Order {} voted yes", {order}));
    card.item(record == Record::committed ? phrase("Order {} committed", {order})
                                          : phrase("Order {} aborted", {order}));
    return card.note(phrase("Unlocked"));
  }
  const auto doubt = std::find_if(views.bars.begin(), views.bars.end(), [&](const viz::Bar& bar) {
    return bar.node == id && bar.to_us == never_us;
  });
  const Phrase locked = phrase("Locked by #{}", {*shard.lock.owner});
  if (!shard.blocked() || doubt == views.bars.end()) {
    card.item(locked);
    return card.note(phrase("Voted yes"));
  }
  card.item(locked, viz::Status::warning);
  card.item(phrase("In doubt"),
            viz::with_status(doubt->status, viz::stopwatch(world.now_us() - doubt->from_us)));
}

// An abort leaves no state behind, so it is read from the coordinator's last message.
template <class P>
void add_latest_abort(const View<P>& world, NodeId id, const viz::Views& views,
                      viz::CardWriter& card) {
  if (views.trace == nullptr || world.condition(id) == Condition::down) return;
  std::optional<Transaction> aborted;
  EventIndex abort_event = no_event;
  viz::for_each_event<Abort>(world, views, EventKind::send, [&](const Event& event, Abort m) {
    if (event.node == id) std::tie(aborted, abort_event) = std::pair(m.transaction, event.index);
  });
  viz::for_each_event<Prepare>(world, views, EventKind::send, [&](const Event& event, Prepare) {
    if (event.index > abort_event) aborted.reset();
  });
  if (!aborted) return;
  card.note(phrase("No commit record"));
  card.item(phrase("Abort order {}", {*aborted}));
}

// The orders that have just timed out, the latest result, and the orders that wait.
inline void add_client_card(const RunView& world, NodeId id, const Client& client,
                            viz::Views& views) {
  constexpr std::int32_t orders_shown = 3;
  viz::CardWriter card(views, id, orders_shown);
  std::vector<const OperationRecord*> finished;
  for (std::int64_t i = viz::first_recent_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& order = world.history()[i];
    if (order.client == id && order.outcome != Outcome::pending) finished.push_back(&order);
  }
  const std::ptrdiff_t count = std::clamp<std::ptrdiff_t>(orders_shown - std::ssize(client.waiting),
                                                          0, std::ssize(finished));
  for (const OperationRecord* order : std::span(finished).last(static_cast<std::size_t>(count))) {
    if (order->completed_us == never_us)  // the client crashed while it waited
      card.item(phrase("Outcome unknown"), viz::Status::warning);
    else if (order->outcome == Outcome::unknown)
      card.item(phrase("#{} timed out", {order->result}), viz::Status::warning);
    else if (order != finished.back())
      continue;
    else if (order->outcome == Outcome::failed)
      card.item(phrase("Order {} aborted", {order->result}));
    else
      card.item(phrase("Order {} committed", {order->result}), viz::Status::good);
  }
  for (const Transaction order : client.waiting) {
    card.item(phrase("Order {} waits", {order}),
              client.waiting.size() > 1 ? viz::Status::warning : viz::Status::plain);
  }
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  std::int64_t shards = 0;
  world.template for_each<Shard>([&](NodeId id, const Shard& shard) {
    add_shard_card(world, id, shard, views);
    ++shards;
  });
  world.template for_each<Coordinator>([&](NodeId id, const Coordinator& coordinator) {
    viz::CardWriter card(views, id, 2);
    if (coordinator.open.empty()) return add_latest_abort(world, id, views, card);
    const auto& [order, round] = *coordinator.open.rbegin();
    if (round.committed) return card.item(phrase("Commit order {}", {order}), viz::Status::good);
    card.note(phrase("Votes for order {}", {order}));
    card.item({}, viz::bar(shards - std::ssize(round.awaited), shards));
  });
  world.template for_each<Client>(
      [&](NodeId id, const Client& client) { add_client_card(world, id, client, views); });
}

}  // namespace netsplit::two_phase_commit
