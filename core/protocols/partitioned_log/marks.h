// What the space-time diagram points out: the events that were delivered twice or lost, and the
// partitions that nobody consumes.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/partitioned_log/consumer.h"
#include "core/protocols/partitioned_log/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::partitioned_log {

// Marks each event that reached its destination again.
template <class P>
void mark_redeliveries(const View<P>& world, viz::Views& views) {
  PerEvent applied = counts_by_id(viz::recent_items(effects(world)));
  std::map<OrderedId, NodeId> consumers;  // that delivered each event last
  viz::for_each_event<Apply>(
      world, views, EventKind::deliver, [&](const netsplit::Event& event, const Apply& m) {
        const NodeId before = std::exchange(consumers[ordered(m.event.id)], event.peer);
        if (before == nobody) return;
        const std::vector<Phrase> values{world.name(event.peer), m.event.parcel};
        const Phrase cause = before == event.peer
                                 ? phrase("Consumer {} retried event #{}", values)
                                 : phrase("After a rebalance, {} redelivered event #{}", values);
        const bool is_applied = applied[ordered(m.event.id)] > 1;
        const std::string service = world.name(event.node);
        views.marks.push_back(
            {event.index, is_applied ? viz::Status::bad : viz::Status::good,
             views.text(is_applied ? phrase("applied again") : phrase("duplicate skipped")),
             views.text(
                 is_applied
                     ? phrase("{}, and the service {} applied it again.", {cause, service})
                     : phrase("{}, and the service {} skipped the duplicate.", {cause, service}))});
      });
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

}  // namespace netsplit::partitioned_log
