// The cards: the value at each replica, and how many replicas each client reaches. With the
// optional view "quorum_sets", the replicas also show the quorums of the latest read and of the
// write before.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/protocols/parts/cards.h"
#include "core/protocols/parts/register_cards.h"
#include "core/protocols/quorum_register/pictures.h"

namespace netsplit::quorum_register {

template <class P>
void add_quorum_sets(const View<P>& world, const std::vector<ReplicaValue>& replicas,
                     const viz::Views& views, std::vector<viz::CardWriter>& cards) {
  const OperationRecord* read = nullptr;
  for (std::int64_t i = first_pictured_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& one = world.history()[i];
    const bool is_later = read == nullptr || one.completed_event > read->completed_event;
    if (one.operation.name == "read" && one.outcome == Outcome::ok && is_later) read = &one;
  }
  const OperationRecord* write =
      read != nullptr ? write_before(world, read->operation.key, read->invoked_us) : nullptr;
  if (write == nullptr) return;
  const auto is_stale = [&](const viz::Mark& mark) {
    return mark.event == read->completed_event && mark.status == viz::Status::bad;
  };
  if (!matches_write_set(world, *read) &&
      std::none_of(views.marks.begin(), views.marks.end(), is_stale))
    return;
  const auto asked = responses_to<Held>(world, views, *read, world.params().read_quorum);
  const auto stored = responses_to<Stored>(world, views, *write, world.params().write_quorum);
  for (std::size_t i = 0; i < replicas.size(); ++i) {
    const bool is_asked = asked.contains(replicas[i].id);
    if (is_asked && stored.contains(replicas[i].id))
      cards[i].item(phrase("In both sets"), viz::Status::good);
    else if (is_asked)
      cards[i].item(phrase("In the read set"));
    else if (stored.contains(replicas[i].id))
      cards[i].item(phrase("In the write set"));
  }
}

template <class P>
void add_cards(const View<P>& world, viz::Views& views) {
  const auto& history = world.history();
  const std::int64_t key =
      history.size() > history.first() ? history[history.size() - 1].operation.key : 0;
  const std::vector<ReplicaValue> replicas = preference_list(world, key);
  if (!wants_picture(views, "quorums")) mark_operations(world, views);
  const bool has_sets = wants_picture(views, "quorum_sets");
  std::vector<viz::CardWriter> cards = add_replica_cards(world, replicas, has_sets ? 1 : 0, views);
  if (has_sets) add_quorum_sets(world, replicas, views, cards);
  const LinkView links(world);
  world.template for_each<Client>([&](NodeId id, const Client&) {
    viz::CardWriter card(views, id, 2);
    add_latest_outcome(world, id, views, card);
    const auto reached = std::count_if(replicas.begin(), replicas.end(), [&](const auto& replica) {
      return links.connects(id, replica.id) && world.condition(replica.id) == Condition::up;
    });
    const bool can_read = reached >= world.params().read_quorum;
    const bool can_write = reached >= world.params().write_quorum;
    if (!can_read && !can_write)
      card.item(phrase("No quorum: {} of {}", {reached, replicas.size()}), viz::Status::warning);
    else if (can_read != can_write)
      card.item(can_read ? phrase("No write quorum") : phrase("No read quorum"),
                viz::Status::warning);
    else
      card.note(phrase("Reaches {} of {}", {reached, replicas.size()}));
  });
}

}  // namespace netsplit::quorum_register
