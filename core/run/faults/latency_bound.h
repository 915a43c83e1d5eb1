// The longest latency that the searches regard as normal for a link.
#pragma once

#include <algorithm>

#include "core/run/setup.h"

namespace netsplit::check {

// A latency without a maximum is explored up to its base plus this many times its spread.
inline constexpr Time latency_tail_spreads = 10;

inline Time latency_bound(const Latency& latency) {
  if (latency.model == LatencyModel::fixed) return latency.base_us;
  const Time spreads = latency.model == LatencyModel::uniform ? 1 : latency_tail_spreads;
  return latency.base_us + spreads * latency.spread_us;
}

// The greatest such bound among all links, before the schedule changes any.
inline Time latency_bound(const Setup& setup) {
  Time bound_us = latency_bound(setup.network.link.latency);
  for (const LinkException& exception : setup.links)
    bound_us = std::max(bound_us, latency_bound(exception.link.latency));
  return bound_us;
}

}  // namespace netsplit::check
