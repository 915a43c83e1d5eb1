// Finds the timer firings that cannot happen in a loop of a partially synchronous system. A timer
// of 5 s that a heartbeat resets every 100 ms is an example: the untimed model lets it fire, but
// 5 s never pass between two resets.
#pragma once

#include <vector>

#include "core/base/time.h"
#include "core/search/explorer/fair_cycles.h"

namespace netsplit::check {

struct LoopTiming {
  struct Firing {
    FairGraph::Key timer = 0;  // the timer's obligation; 0 if the edge fires no timer
    Time low_us = 0;
  };
  std::vector<Firing> firings;  // by edge
  std::vector<Time> stay_us;    // by state: until a pending timer or message must be due
};

// Removes the edges that fire a timer although it cannot have run for its least duration on any
// path within `edges`.
void remove_premature_timers(const FairGraph& graph, const LoopTiming& timing,
                             std::vector<FairGraph::EdgeId>& edges);

}  // namespace netsplit::check
