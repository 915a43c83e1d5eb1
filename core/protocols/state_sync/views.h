// What the window shows: the updates that queue on the link, and how stale the replica is.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/state_sync/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::state_sync {

template <class P>
void add_link_queue(const View<P>& world, viz::Views& views) {
  std::vector<std::pair<std::int64_t, std::size_t>> updates;  // last change, and record count
  world.template for_each_message<Update>([&](NodeId, NodeId, const Update& update) {
    updates.emplace_back(update.through, update.records.size());
  });
  std::sort(updates.begin(), updates.end());
  const bool whole = world.params().what == What::everything;
  viz::DataView& queue =
      views.add(viz::Kind::queue, whole ? "Full copies on the link" : "Deltas on the link");
  viz::Row& row = queue.row("");
  for (const auto& update : updates) row.add(viz::entry(-1, std::to_string(update.second)));
  if (updates.empty()) return;
  row.note = "Each cell counts records; " + std::to_string(queued(world)) + " bytes in flight";
  if (updates.size() > 1) row.status = viz::Status::warning;
}

// An update that has queued for longer than the staleness target is out of date when it arrives.
template <class P>
void mark_stale_updates(const View<P>& world, viz::Views& views) {
  viz::for_each_event<Update>(
      world, views, EventKind::deliver, [&](const Event& event, const Update&) {
        if (event.cause < views.trace->first()) return;
        const Time age_us = event.at_us - (*views.trace)[event.cause].at_us;
        if (age_us <= rounds_behind_limit * world.params().period_us) return;
        views.marks.push_back(
            {event.index, viz::Status::bad, views.text(phrase("stale update")),
             views.text(
                 phrase("An update took {} to reach {}, and was out of date when it arrived.",
                        {format_time_for_people(age_us), world.name(event.node)}))});
      });
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  mark_stale_updates(world, views);
  add_link_queue(world, views);
  const Source* source = nullptr;
  world.template for_each<Source>([&](NodeId, const Source& one) {
    if (source == nullptr) source = &one;
  });
  const Copy* copy = nullptr;
  world.template for_each<Copy>([&](NodeId, const Copy& one) {
    if (copy == nullptr) copy = &one;
  });
  if (source == nullptr || copy == nullptr) return;
  const std::int64_t behind = source->behind(copy->disk.through);
  views.all.back().say(source->disk.changes == copy->disk.through ? "The replica is up to date."
                       : behind == 0
                           ? "The latest changes have not arrived yet."
                           : "The replica is " +
                                 std::to_string(source->disk.changes - copy->disk.through) +
                                 " changes (" + format_duration(behind * world.params().period_us) +
                                 ") behind the source.",
                       behind > rounds_behind_limit ? viz::Status::bad : viz::Status::plain);
  viz::DataView& plot = views.plot("Staleness of the replica", MeterUnit::time_us);
  plot.axis_reach = 3 * rounds_behind_limit * world.params().period_us;  // one scale for all runs
  plot.series("staleness", behind * world.params().period_us);
  plot.series("target", rounds_behind_limit * world.params().period_us).limit = true;
}

}  // namespace netsplit::state_sync
