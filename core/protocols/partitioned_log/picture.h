// The playground's picture: the partitions with their consumers' cursors, the events that were
// delivered twice, and the partitions that nobody consumes.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/partitioned_log/consumer.h"
#include "core/protocols/partitioned_log/properties.h"
#include "core/protocols/parts/notable_cases.h"
#include "core/sim/data_views.h"

namespace netsplit::partitioned_log {

inline constexpr std::int64_t pictured_entries_max = 32;
inline constexpr std::int64_t labelled_entries_max = 4;

// A number for each event, by producer and sequence number.
using PerEvent = std::map<std::pair<NodeId, std::uint32_t>, std::int64_t>;

inline PerEvent::key_type key_of(const Event& event) {
  return {event.id.producer, event.id.number};
}

struct Redelivery {
  Time at_us = 0;
  NodeId partition;
  LogIndex offset;
  viz::Mark mark;
};

template <class P>
PerEvent count_effects(const View<P>& world) {
  PerEvent applied;
  for (const Event& event : viz::recent_items(effects(world))) ++applied[key_of(event)];
  return applied;
}

// Marks each event that reached its destination again.
template <class P>
std::vector<Redelivery> mark_redeliveries(const View<P>& world, PerEvent& applied,
                                          viz::Views& views) {
  std::vector<Redelivery> all;
  std::map<PerEvent::key_type, NodeId> consumers;  // that delivered each event last
  viz::for_each_event<Apply>(
      world, views, EventKind::deliver, [&](const netsplit::Event& event, const Apply& m) {
        const NodeId before = std::exchange(consumers[key_of(m.event)], event.peer);
        if (before == nobody) return;
        const std::vector<Phrase> values{world.name(event.peer), m.event.parcel};
        const Phrase cause = before == event.peer
                                 ? phrase("Consumer {} retried event #{}", values)
                                 : phrase("After a rebalance, {} redelivered event #{}", values);
        const bool is_applied = applied[key_of(m.event)] > 1;
        const std::string service = world.name(event.node);
        views.marks.push_back(
            {event.index, is_applied ? viz::Status::bad : viz::Status::good,
             views.text(is_applied ? phrase("applied again") : phrase("duplicate skipped")),
             views.text(
                 is_applied
                     ? phrase("{}, and the service {} applied it again.", {cause, service})
                     : phrase("{}, and the service {} skipped the duplicate.", {cause, service}))});
        all.push_back({event.at_us, m.partition, m.offset, views.marks.back()});
      });
  return all;
}

// The loss of the batch or the crash of its consumer, or else the batch's own send.
inline EventIndex end_of_batch(const netsplit::Event& sent, const viz::Views& views) {
  for (EventIndex i = sent.index; i < std::min(views.events, views.trace->size()); ++i) {
    const netsplit::Event& event = (*views.trace)[i];
    if (event.kind == EventKind::crash && event.node == sent.peer) return i;
    if (event.kind == EventKind::lost && event.message == sent.message) return i;
  }
  return sent.index;
}

// Marks each batch that has handed out an event that will never be applied.
template <class P, class IsLost>
void mark_lost_events(const View<P>& world, IsLost is_lost, viz::Views& views) {
  if (world.params().commit != Commit::on_delivery) return;
  viz::for_each_event<Batch>(
      world, views, EventKind::send, [&](const netsplit::Event& sent, const Batch& batch) {
        const auto lost = std::find_if(batch.events.begin(), batch.events.end(), is_lost);
        if (lost == batch.events.end()) return;
        const Phrase sentence =
            phrase("The offset of event #{} is committed, but the event was never applied.",
                   {lost->parcel});
        views.marks.push_back({end_of_batch(sent, views), viz::Status::bad,
                               views.text(phrase("lost")), views.text(sentence)});
      });
}

// Adds a bad bar for each period in which no consumer fetched or delivered a partition's events.
template <class P>
void add_idle_bars(const View<P>& world, viz::Views& views) {
  if (views.trace == nullptr || views.events == 0) return;
  const Time patience_us = 2 * std::max(world.params().poll_us, world.params().retry_us);
  std::map<NodeId, std::set<Time>> consumed_us;  // by partition
  viz::for_each_event<Batch>(world, views, EventKind::deliver,
                             [&](const netsplit::Event& event, const Batch&) {
                               consumed_us[event.peer].insert(event.at_us);
                             });
  viz::for_each_event<Applied>(world, views, EventKind::deliver,
                               [&](const netsplit::Event& event, const Applied& m) {
                                 consumed_us[m.partition].insert(event.at_us);
                               });
  const EventIndex first = std::max(views.trace->first(), views.events - viz::recent_events_max);
  if (first >= views.trace->size()) return;
  world.template for_each<Partition>([&](NodeId id, const Partition&) {
    Time last_us = (*views.trace)[first].at_us;
    consumed_us[id].insert(never_us);
    for (const Time next_us : consumed_us[id]) {
      const Time from_us = std::exchange(last_us, next_us) + patience_us;
      if (from_us >= std::min(next_us, world.now_us())) continue;
      const Phrase sentence =
          phrase("No consumer is making progress on partition {}.", {world.name(id)});
      views.bars.push_back({id, from_us, next_us, viz::Status::bad,
                            views.text(phrase("not consumed")), views.text(sentence)});
    }
  });
}

// A cursor at the next event of each running consumer that owns the partition.
template <class P>
void add_cursors(const View<P>& world, NodeId id, const Partition& partition, viz::Views& views,
                 viz::Row& row) {
  world.template for_each<Consumer>([&](NodeId reader, const Consumer& consumer) {
    const auto work = consumer.owned.find(id);
    if (work == consumer.owned.end() || world.condition(reader) != Condition::up) return;
    const LogIndex done =
        work->second.done.value > 0 ? work->second.done : partition.disk.committed;
    row.cursors.push_back(
        {done.value + 1, views.text(phrase("consumer {}", {world.name(reader)}))});
  });
  if (!row.cursors.empty()) return;
  row.cursors.push_back({partition.disk.committed.value + 1, views.text(phrase("no consumer")),
                         viz::Status::warning});
}

// Names a consumer that the coordinator has dropped from the group.
template <class P>
void explain_rebalance(const View<P>& world, viz::Views& views, viz::DataView& view) {
  world.template for_each<Coordinator>([&](NodeId id, const Coordinator& coordinator) {
    if (coordinator.members.empty()) return;
    world.template for_each<Consumer>([&](NodeId consumer, const Consumer&) {
      if (coordinator.members.contains(consumer)) return;
      view.say(views.text(phrase("Rebalance: {} sends no heartbeats, so the coordinator “{}” "
                                 "reassigned its partitions.",
                                 {world.name(consumer), world.name(id)})),
               viz::Status::warning);
    });
  });
}

template <class Role, class P>
void name_role(const View<P>& world, Phrase role, viz::Views& views) {
  const viz::Cell name = viz::muted(views.text(std::move(role)));
  world.template for_each<Role>([&](NodeId id, const Role&) {
    views.states.push_back({id, name});
  });
}

// `is_lost(event)` says whether a committed event will never be applied.
template <class P, class IsLost>
void add_cursors_picture(const View<P>& world, IsLost is_lost, viz::Views& views) {
  viz::DataView& view = views.add(viz::Kind::log, views.text(phrase("Partitions and consumers")));
  view.say(views.text(
      phrase("Each consumer reads its partition in order; a filled event has been applied.")));
  name_role<Producer>(world, phrase("producer"), views);
  name_role<Partition>(world, phrase("log partition"), views);
  name_role<Consumer>(world, phrase("consumer"), views);
  name_role<Coordinator>(world, phrase("coordinator"), views);
  name_role<Tracking>(world, phrase("target service"), views);
  PerEvent applied = count_effects(world);
  const std::vector<Redelivery> redeliveries = mark_redeliveries(world, applied, views);
  mark_lost_events(world, is_lost, views);
  std::vector<NotableCase> cases;
  cases.reserve(redeliveries.size());
  for (const Redelivery& one : redeliveries) cases.push_back({one.at_us, 1, std::ssize(cases)});
  const auto subject = shown_subject(cases, world.now_us());
  const Redelivery* shown = subject ? &redeliveries[static_cast<std::size_t>(*subject)] : nullptr;
  // The log scrolls, and a label must not point at an event that has left the picture.
  const Partition* holder =
      shown != nullptr ? world.template as<Partition>(shown->partition) : nullptr;
  if (holder == nullptr || world.now_us() - shown->at_us >= case_kept_us ||
      holder->disk.log.last().value - shown->offset.value > labelled_entries_max)
    shown = nullptr;
  explain_rebalance(world, views, view);
  add_idle_bars(world, views);
  for (const viz::Bar& bar : views.bars)
    if (bar.to_us == never_us) view.say(bar.sentence, viz::Status::warning);
  world.template for_each<Partition>([&](NodeId id, const Partition& partition) {
    const Log<Event>& log = partition.disk.log;
    viz::Row& row = view.row(views.text(phrase("partition {}", {world.name(id)})));
    add_cursors(world, id, partition, views, row);
    row.first_index = std::max<std::int64_t>(1, log.last().value - pictured_entries_max + 1);
    for (LogIndex offset{row.first_index}; offset <= log.last(); offset = offset.next()) {
      const Event& event = log[offset];
      const std::string name = "#" + std::to_string(event.parcel);
      row.add(viz::entry(-1, name, applied[key_of(event)] > 0));
      if (shown != nullptr && shown->partition == id && shown->offset == offset) {
        row.cells.back() = viz::with_status(shown->mark.status, name);
        row.cursors.push_back({offset.value, shown->mark.label, shown->mark.status});
      } else if (offset <= partition.disk.committed && is_lost(event)) {
        row.cells.back() = viz::warning(name);
        view.say(views.text(phrase("The offset of event #{} is committed, but the event was never "
                                   "applied.",
                                   {event.parcel})),
                 viz::Status::warning);
      }
    }
  });
  if (shown != nullptr) view.say(shown->mark.sentence, shown->mark.status);
}

}  // namespace netsplit::partitioned_log
