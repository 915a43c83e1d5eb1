// What the window shows: how stale the replica is.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/state_sync/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::state_sync {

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
  const NodeId source = world.template first<Source>();
  const NodeId copy = world.template first<Copy>();
  if (source == nobody || copy == nobody) return;
  const std::int64_t through = world.template as<Copy>(copy)->disk.through;
  const std::int64_t behind = world.template as<Source>(source)->behind(through);
  viz::DataView& plot = views.plot("Staleness of the replica", MeterUnit::time_us);
  plot.axis_reach = 3 * rounds_behind_limit * world.params().period_us;  // one scale for all runs
  plot.series("staleness", behind * world.params().period_us);
  plot.series("target", rounds_behind_limit * world.params().period_us).limit = true;
}

}  // namespace netsplit::state_sync
