// What the window shows: what the origin sends to each zone, and what that costs.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/protocols/replica_fanout/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::replica_fanout {

// The sizes are those of the origin's latest message. The origin is in the first zone.
template <class P>
void add_zones(const View<P>& world, viz::Views& views) {
  viz::DataView& table = views.table("Sent by the origin", {"to", "copies", "bytes per update"});
  std::int64_t bytes = 0;
  std::int64_t updates = 0;
  viz::for_each_event<Batch>(world, views, EventKind::send, [&](const Event& e, const Batch& m) {
    if (m.texts.empty() || world.template as<Origin>(e.node) == nullptr) return;
    bytes = header_bytes + size_in_bytes(m);
    updates = std::ssize(m.texts);
  });
  if (updates == 0) return;
  std::int64_t replicas = 0;
  world.template for_each<Replica>([&](NodeId, const Replica&) { ++replicas; });
  const Params& p = world.params();
  std::int64_t crossing = 0;
  for (std::int64_t i = 0; i < p.zones; ++i) {
    const std::int64_t members = (i + 1) * replicas / p.zones - i * replicas / p.zones;
    const std::int64_t copies = p.relay ? std::min<std::int64_t>(members, 1) : members;
    if (i > 0) crossing += copies;
    const std::string count = std::to_string(copies);
    const std::string zone = "zone " + std::to_string(i + 1) + (i == 0 ? " (free)" : "");
    viz::Row& row = table.row(zone, {copies < members ? count + ", relayed" : count,
                                     viz::number(copies * bytes / updates)});
    if (i == 0) row.status = viz::Status::muted;
    if (i > 0 && copies > 1) row.status = viz::Status::warning;
  }
  table.row("billed", {std::to_string(crossing), viz::number(crossing * bytes / updates)}).total =
      true;
  if (updates > 1) table.say(std::to_string(updates) + " updates share one message.");
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  viz::DataView& plot = views.plot("Cost per hour", MeterUnit::nanocents);
  plot.axis_reach = 5 * cost_limit_nanocents;  // one scale with and without the savings
  plot.series("cost", cost_per_hour(world));
  plot.series("budget", cost_limit_nanocents).limit = true;
  add_zones(world, views);
}

}  // namespace netsplit::replica_fanout
