// The cards: each partition's latest events, who reads them, and what the service has applied.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "core/protocols/partitioned_log/marks.h"
#include "core/protocols/parts/cards.h"

namespace netsplit::partitioned_log {

inline std::string event_name(const Event& event) { return "#" + std::to_string(event.parcel); }

template <class IsLost>
void add_partition_card(NodeId id, const Partition& partition, IsLost is_lost, viz::Views& views) {
  const Log<Event>& log = partition.disk.log;
  viz::CardWriter card(views, id, 1);
  for (LogIndex offset{std::max<std::int64_t>(1, log.last().value - card_entries_max + 1)};
       offset <= log.last(); offset = offset.next()) {
    const bool is_committed = offset <= partition.disk.committed;
    const viz::Cell entry = viz::entry(-1, event_name(log[offset]), is_committed);
    card.entry(is_committed && is_lost(log[offset]) ? viz::bad(entry) : entry);
  }
}

inline Phrase node_names(const RunView& world, const auto& nodes) {
  std::vector<Phrase> names;
  names.reserve(nodes.size());
  for (const NodeId node : nodes) names.emplace_back(world.name(node));
  return joined(names, ", ");
}

inline void add_consumer_card(const RunView& world, NodeId id, const Consumer& consumer,
                              viz::Views& views) {
  viz::CardWriter card(views, id, 1);
  if (consumer.owned.empty()) return card.note(phrase("No partition"));
  std::vector<NodeId> partitions;
  partitions.reserve(consumer.owned.size());
  for (const auto& [partition, work] : consumer.owned) partitions.push_back(partition);
  card.item(phrase("Reads {}", {node_names(world, partitions)}));
}

inline void add_service_card(NodeId id, const Tracking& service, viz::Views& views) {
  viz::CardWriter card(views, id, 1);
  const auto notes = viz::recent_items(service.disk.notes.entries);
  for (auto note = notes.end() - std::min(std::ssize(notes), card_entries_max); note != notes.end();
       ++note) {
    const auto is_same = [&](const Event& earlier) { return earlier.id == note->id; };
    const viz::Cell entry = viz::entry(-1, event_name(*note));
    card.entry(std::any_of(notes.begin(), note, is_same) ? viz::bad(entry) : entry);
  }
}

// `is_lost(event)` says whether a committed event will never be applied.
template <class P, class IsLost>
void add_cards(const View<P>& world, IsLost is_lost, viz::Views& views) {
  mark_redeliveries(world, views);
  mark_lost_events(world, is_lost, views);
  add_idle_bars(world, views);
  world.template for_each<Producer>([&](NodeId id, const Producer& producer) {
    viz::CardWriter card(views, id, 1);
    if (producer.disk.outbox.empty()) return card.note(phrase("Nothing to send"));
    card.item(phrase("Appends #{}", {producer.disk.outbox.front().parcel}));
  });
  world.template for_each<Partition>([&](NodeId id, const Partition& partition) {
    add_partition_card(id, partition, is_lost, views);
  });
  world.template for_each<Consumer>(
      [&](NodeId id, const Consumer& consumer) { add_consumer_card(world, id, consumer, views); });
  world.template for_each<Coordinator>([&](NodeId id, const Coordinator& group) {
    viz::CardWriter(views, id, 1)
        .note(group.members.empty() ? phrase("No members")
                                    : phrase("Members: {}", {node_names(world, group.members)}));
  });
  world.template for_each<Tracking>(
      [&](NodeId id, const Tracking& service) { add_service_card(id, service, views); });
}

}  // namespace netsplit::partitioned_log
