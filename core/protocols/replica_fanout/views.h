// What the window shows: the cost per hour, and what it is spent on.
#pragma once

#include <algorithm>
#include <string>

#include "core/protocols/replica_fanout/properties.h"
#include "core/sim/data_views.h"

namespace netsplit::replica_fanout {

// In steps of 0.0001 cents, as on the plot.
inline constexpr std::int64_t shown_nanocents = 100'000;

inline std::string cents_text(std::int64_t steps) {
  constexpr std::int64_t per_cent = 10'000;
  return std::to_string(steps / per_cent) + "." +
         std::to_string(per_cent + steps % per_cent).substr(1) + " ¢";
}

// The rows add up to the plot's cost. The origin is in the first zone.
template <class P>
void add_bill(const View<P>& world, viz::Views& views) {
  viz::DataView& table = views.table("The bill", {"", "copies of an update", "per hour"});
  if (world.counters().sent == 0) return;
  const std::int64_t replicas = world.template count<Replica>();
  const Params& p = world.params();
  std::int64_t crossing = 0;
  for (std::int64_t i = 1; i < p.zones; ++i) {
    const std::int64_t members = (i + 1) * replicas / p.zones - i * replicas / p.zones;
    crossing += p.relay ? std::min<std::int64_t>(members, 1) : members;
  }
  const std::int64_t total = cost_per_hour(world) / shown_nanocents;
  const std::int64_t processor = cpu_time(world) * nanocents_per_cpu_us;
  const std::int64_t spent = processor + static_cast<std::int64_t>(world.counters().nanocents);
  const std::int64_t traffic = total - total * processor / std::max<std::int64_t>(1, spent);
  viz::Row& between = table.row("between zones", {std::to_string(crossing), cents_text(traffic)});
  if (crossing >= p.zones) between.status = viz::Status::warning;
  table.row("within zones", {std::to_string(replicas - crossing), "0 ¢"});
  table.row("processor time", {"", cents_text(total - traffic)});
  table.row("total", {std::to_string(replicas), cents_text(total)}).total = true;
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  viz::DataView& plot = views.plot("Cost per hour", MeterUnit::nanocents);
  plot.axis_reach = 5 * cost_limit_nanocents;  // one scale with and without the savings
  plot.series("cost", cost_per_hour(world));
  plot.series("budget", cost_limit_nanocents).limit = true;
  add_bill(world, views);
}

}  // namespace netsplit::replica_fanout
