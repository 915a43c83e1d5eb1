// What the window shows: the partitions with their committed offsets and consumers, and the order
// in which events took effect.
#pragma once

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/partitioned_log/cards.h"
#include "core/protocols/partitioned_log/consumer.h"
#include "core/protocols/partitioned_log/partition.h"
#include "core/protocols/partitioned_log/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::partitioned_log {

inline constexpr std::size_t effects_shown = 6;

inline bool is_gone(const RunView& world, NodeId id) {
  return world.condition(id) == Condition::down || world.condition(id) == Condition::absent;
}

// Returns a function that says whether a committed event is lost: it has not taken effect, and no
// consumer or message has it.
template <class P>
auto lost_event_test(const View<P>& world) {
  // Only the recent effects are looked at, so an older event cannot be called lost.
  const std::span<const Event> recent = viz::recent_items(effects(world));
  const Time judged_from_us =
      recent.size() < effects(world).size() ? recent[recent.size() / 2].stamp_us : INT64_MIN;
  PerEvent alive = counts_by_id(recent);
  world.template for_each_message<Apply>(
      [&](NodeId, NodeId, const Apply& m) { ++alive[ordered(m.event.id)]; });
  world.template for_each_message<Batch>([&](NodeId, NodeId, const Batch& m) {
    for (const Event& event : m.events) ++alive[ordered(event.id)];
  });
  world.template for_each<Consumer>([&](NodeId id, const Consumer& consumer) {
    if (is_gone(world, id)) return;
    for (const auto& [partition, work] : consumer.owned)
      for (const Event& event : work.left) ++alive[ordered(event.id)];
  });
  return [alive = std::move(alive), judged_from_us](const Event& event) {
    return event.stamp_us >= judged_from_us && !alive.contains(ordered(event.id));
  };
}

template <class P>
void add_partitions(const View<P>& world, viz::Views& views) {
  const auto is_lost = lost_event_test(world);
  std::map<NodeId, std::string> readers;  // by partition
  world.template for_each<Consumer>([&](NodeId id, const Consumer& consumer) {
    if (is_gone(world, id)) return;
    for (const auto& [partition, work] : consumer.owned) {
      std::string& names = readers[partition];
      names += (names.empty() ? "← " : ", ") + world.name(id);
    }
  });
  viz::DataView& log = views.add(viz::Kind::log, "Partitions, by offset");
  log.say("Entries are filled up to the committed offset. Each parcel has its own colour.",
          viz::Status::muted);
  world.template for_each<Partition>([&](NodeId id, const Partition& partition) {
    viz::Row& row = log.row(id);
    row.note = readers[id];
    const std::span<const Event> entries = viz::recent_items(partition.disk.log.entries);
    row.first_index = std::ssize(partition.disk.log.entries) - std::ssize(entries) + 1;
    for (const Event& event : entries) {
      const std::int64_t offset = row.first_index + std::ssize(row.cells);
      const bool committed = offset <= partition.disk.committed.value;
      const Phrase label = phrase("#{} {}", {event.parcel, status_phrase(event.status)});
      row.add(viz::entry(event.parcel, views.text(label), committed));
      if (!committed || !is_lost(event)) continue;
      row.cells.back().status = viz::Status::bad;
      log.say("Offset " + std::to_string(offset) + " of " + world.name(id) +
                  " is committed, but was never applied.",
              viz::Status::bad);
    }
  });
}

// Replays what tracking did, and compares it with the order in which events were published.
template <class P>
void add_effects(const View<P>& world, viz::Views& views) {
  const bool by_timestamp = world.params().latest_by == LatestBy::timestamp;
  viz::DataView& table = views.table("Events in the order applied", {"parcel", "event", "result"});
  table.owner = tracking_of(world).first;
  PerEvent published_us, deliveries, applied, seen;
  const auto& history = world.history();
  for (std::int64_t i = viz::first_recent_operation(world); i < history.size(); ++i)
    published_us[{history[i].client, history[i].number}] = history[i].invoked_us;
  viz::for_each_event<Apply>(
      world, views, EventKind::deliver,
      [&](const netsplit::Event&, const Apply& m) { ++deliveries[ordered(m.event.id)]; });
  const auto precedes = [&](const Event& a, const Event& b) {
    if (a.id.producer == b.id.producer) return a.id.number < b.id.number;
    return published_us[ordered(a.id)] < published_us[ordered(b.id)];
  };
  const std::span<const Event> events = viz::recent_items(effects(world));
  bool shows_timestamps = by_timestamp;    // or they contradict the order of publication
  std::map<std::int64_t, Event> previous;  // by parcel
  for (const Event& event : events) {
    ++applied[ordered(event.id)];
    const Event before =
        std::exchange(previous.try_emplace(event.parcel, event).first->second, event);
    shows_timestamps |= precedes(before, event) && event.stamp_us < before.stamp_us;
  }
  if (shows_timestamps) table.columns.insert(table.columns.begin() + 2, "timestamp");
  std::map<std::int64_t, Event> current;  // by parcel
  for (const Event& event : events) {
    viz::Row& row =
        table.row(std::to_string(event.parcel), {viz::entry(event.parcel, text_of(event.status))});
    if (shows_timestamps) row.add(format_time_for_people(event.stamp_us));
    Event& before = current.try_emplace(event.parcel, event).first->second;
    const bool discarded = by_timestamp && event.stamp_us < before.stamp_us;
    if (++seen[ordered(event.id)] > 1) {
      row.add("applied again").status = viz::Status::bad;
    } else if (discarded) {
      row.add("discarded").status = precedes(before, event) ? viz::Status::bad : viz::Status::good;
    } else if (precedes(event, before)) {
      row.add("out of order").status = viz::Status::bad;
    } else if (deliveries[ordered(event.id)] > applied[ordered(event.id)]) {
      row.add("duplicate ignored").status = viz::Status::good;
    } else {
      row.add("applied");
    }
    if (!discarded) before = event;
    if (table.rows.size() > effects_shown) table.rows.pop_front();
  }
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  if (wants_cards(world, views, "cursors")) add_cards(world, lost_event_test(world), views);
  if (!views.wants("log")) return;
  add_partitions(world, views);
  add_effects(world, views);
}

}  // namespace netsplit::partitioned_log
